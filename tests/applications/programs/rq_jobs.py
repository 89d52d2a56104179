"""The producer for RQ."""

import os

import redis
import rq

import jobs

queue = rq.Queue(connection=redis.Redis.from_url(os.environ["REDIS_URL"]))
jobs.produce(lambda number: queue.enqueue(jobs.run, number), redis.ConnectionError)
