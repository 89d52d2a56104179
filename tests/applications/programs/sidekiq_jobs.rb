# The job and the producer for Sidekiq (see job_queues_test.py). Sidekiq reads REDIS_URL by itself.
require "sidekiq"

class NumberJob
  include Sidekiq::Worker

  def perform(number)
    if number == 0
      File.write("begun", "")
      sleep 0.05 until File.exist?("restarted")
    end
    File.write("done", "#{number} #{ENV["WORKER"]}\n", mode: "a")
  end
end

unless Sidekiq.server?
  $stdin.each_line do |line|
    # Job 1 goes through the scheduler, which uses a script.
    line.to_i == 1 ? NumberJob.perform_in(1, 1) : NumberJob.perform_async(line.to_i)
  rescue Redis::BaseConnectionError
    sleep 0.1
    retry
  end
end
