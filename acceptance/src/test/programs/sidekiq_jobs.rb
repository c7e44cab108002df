# Arguments: Redis URLs. The first is for the producer, and the second for the server, which requires this file.
require "sidekiq"
require "sidekiq/api"

JOBS = 50
POLL_SECONDS = 0.05

Sidekiq.options[:poll_interval_average] = 0.1

class Record
  include Sidekiq::Worker

  def perform(value)
    Sidekiq.redis { |redis| redis.rpush("recorded", value) }
  end
end

class Failing
  include Sidekiq::Worker
  sidekiq_options retry: 1
  sidekiq_retry_in { 3600 }

  def perform
    raise "not yet"
  end
end

def await
  sleep POLL_SECONDS until yield
end

def expect(actual, expected)
  raise "expected #{expected.inspect}, got #{actual.inspect}" unless actual == expected
end

def recorded
  Sidekiq.redis { |redis| redis.lrange("recorded", 0, -1) }.map(&:to_i).sort
end

def check_jobs
  Sidekiq::Client.push_bulk("class" => Record, "args" => (1..JOBS).map { |number| [number] })
  Record.perform_in(0.5, 0)
  Record.perform_in(3600, -1)
  Failing.perform_async
  await { Sidekiq::RetrySet.new.size == 1 }
  Sidekiq::RetrySet.new.first.retry
  await { Sidekiq::RetrySet.new.size == 1 }
  Sidekiq::RetrySet.new.first.kill
  await { recorded.size > JOBS }
  expect recorded, (0..JOBS).to_a
  expect Sidekiq::DeadSet.new.map { |job| job["error_message"] }, ["not yet"]
  await { Sidekiq::ProcessSet.new.size == 1 }
end

if $PROGRAM_NAME == __FILE__
  ENV["REDIS_URL"] = ARGV[0]
  server = spawn({ "REDIS_URL" => ARGV[1] }, "sidekiq", "--require", File.expand_path(__FILE__))
  begin
    check_jobs
  ensure
    Process.kill("TERM", server)
    Process.wait(server)
  end
  stats = Sidekiq::Stats.new
  expect [stats.processed, stats.failed, stats.enqueued, stats.scheduled_size, stats.dead_size], [JOBS + 3, 2, 0, 1, 1]
end
