"""The job and the producer's loop that the programs for RQ and Celery share (see job_queues_test.py)."""

import os
import pathlib
import sys
import time


def run(number):
    if number == 0:
        pathlib.Path("begun").touch()
        while not os.path.exists("restarted"):
            time.sleep(0.05)
    with open("done", "a", encoding="ascii") as done:
        done.write(f"{number} {os.environ['WORKER']}\n")
    return number


def produce(enqueue, connection_errors):
    """Enqueues each number of the standard input, and tries again for as long as the node is down."""
    for line in sys.stdin:
        while True:
            try:
                enqueue(int(line))
                break
            except connection_errors:
                time.sleep(0.1)
