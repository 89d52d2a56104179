"""The task and the producer for Celery. The store is both the broker and the result backend."""

import os

import celery
import kombu.exceptions
import redis

import jobs

app = celery.Celery("celery_jobs", broker=os.environ["REDIS_URL"], backend=os.environ["REDIS_URL"])
run = app.task(jobs.run)


@app.task
def total(numbers):
    return sum(numbers)


if __name__ == "__main__":
    jobs.produce(run.delay, (kombu.exceptions.OperationalError, redis.ConnectionError))
    assert celery.chord([total.s([1, 2]), total.s([3, 4])])(total.s()).get() == 10
