"""usage: bulk_jobs.py URL rq|celery. Adds and removes 5,000 jobs with the bulk operations of a library."""

import sys

import celery
import redis
import rq

import jobs

URL, LIBRARY = sys.argv[1:]
COUNT = 5000

if LIBRARY == "rq":
    queue = rq.Queue(connection=redis.Redis.from_url(URL))
    queue.enqueue_many([queue.prepare_data(jobs.run, (number,)) for number in range(COUNT)])
    assert len(rq.job.Job.fetch_many(queue.job_ids, queue.connection)) == COUNT
    assert queue.empty() == COUNT
else:
    app = celery.Celery(broker=URL, backend=URL)
    run = app.task(jobs.run)
    celery.group([run.s(number) for number in range(COUNT)]).delay()
    assert app.control.purge() == COUNT
