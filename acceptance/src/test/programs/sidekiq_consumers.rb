# Arguments: a file, a number of jobs, and Redis URLs. Pushes the jobs, and runs a server for each URL until it is killed.
# Each job appends its number to the file.
require "sidekiq"

class Note
  include Sidekiq::Worker

  def perform(number)
    File.write(ENV["NOTES"], "#{number}\n", mode: "a")
  end
end

Sidekiq.logger.level = Logger::FATAL

if $PROGRAM_NAME == __FILE__
  ENV["NOTES"], jobs, *urls = ARGV
  ENV["REDIS_URL"] = urls.first
  Note.perform_bulk((1..jobs.to_i).zip)
  urls.each { |url| spawn({ "REDIS_URL" => url }, "sidekiq", "-c", "20", "--require", File.expand_path(__FILE__)) }
  Process.waitall
end
