# Arguments: a file, the producer's Redis URL, and those of the servers. Each line of input has the first and last number
# of the jobs to push. Each job appends its number to the file.
require "sidekiq"

class Note
  include Sidekiq::Worker

  def perform(number)
    File.write(ENV["NOTES"], "#{number}\n", mode: "a")
  end
end

Sidekiq.logger.level = Logger::FATAL

if $PROGRAM_NAME == __FILE__
  ENV["NOTES"], ENV["REDIS_URL"], *urls = ARGV
  urls.each { |url| spawn({ "REDIS_URL" => url }, "sidekiq", "-c", "20", "--require", File.expand_path(__FILE__)) }
  $stdin.each_line { |line| Note.perform_bulk(Range.new(*line.split.map(&:to_i)).zip) }
end
