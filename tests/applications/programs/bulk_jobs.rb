# Adds, lists and removes 5,000 jobs with the bulk operations of Sidekiq, which reads REDIS_URL by itself.
require "sidekiq"
require "sidekiq/api"

jobs = { "class" => "NumberJob", "args" => Array.new(5000) { |number| [number] } }
Sidekiq::Client.push_bulk(jobs)
Sidekiq::Client.push_bulk(jobs.merge("at" => Time.now.to_f + 3600))
[Sidekiq::Queue.new, Sidekiq::ScheduledSet.new].each do |queue|
  raise "jobs are missing" unless queue.to_a.size == 5000
  queue.clear
end
