# Arguments: the addresses of the sentinels. See FailoverClients for the output.
require "sidekiq"

class Note
  include Sidekiq::Worker

  def perform(number)
    $stdout.write("done #{number}\n")
  end
end

$stdout.sync = true
ENV["SENTINELS"] ||= ARGV.join(" ")
sentinels = ENV["SENTINELS"].split.map { |address| %i[host port].zip(address.split(":")).to_h }
Sidekiq.logger.level = Logger::FATAL
Sidekiq.redis = { url: "redis://mymaster", sentinels: sentinels, size: 12 }

if $PROGRAM_NAME == __FILE__
  spawn("sidekiq", "-c", "4", "--require", File.expand_path(__FILE__))
  (1..100_000).each do |number|
    sleep 0.05
    Note.perform_async(number)
    $stdout.write("sent #{number}\n")
  rescue Redis::BaseError => e
    $stdout.write("error #{e}\n")
  end
end
