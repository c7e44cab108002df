# Arguments: a Redis URL, and a divisor of the production sizes. Prints the durations of the calls.
require "benchmark"
require "sidekiq"
require "sidekiq/api"

DIVISOR = ARGV[1].to_i

$stdout.sync = true

Sidekiq.redis = { url: ARGV[0] }

def timed(name, &call)
  puts "#{name}: #{(Benchmark.realtime(&call) * 1000).round} ms"
end

{ "large" => [1_000, 50_000], "small" => [100_000, 1] }.each do |name, (jobs, bytes)|
  queue = Sidekiq::Queue.new("#{name}-#{Process.pid}")
  arguments = Array.new(jobs / DIVISOR) { ["x" * bytes] }
  timed("push_bulk #{name}") { Sidekiq::Client.push_bulk("class" => "Job", "queue" => queue.name, "args" => arguments) }
  oldest = Sidekiq.redis { |redis| redis.lindex("queue:#{queue.name}", -1) }
  timed("delete #{name}") { Sidekiq::JobRecord.new(oldest, queue.name).delete }
  raise "#{queue.name} has #{queue.size} jobs" unless queue.size == arguments.size - 1
end
