#!/usr/bin/python3
"""usage: job_queues_test.py PATH/TO/paxosstored NPM_FOLDER

RQ, Celery, Sidekiq and BullMQ run every job exactly once while the node of their producer and of two workers is restarted.
"""

import contextlib
import subprocess
import sys
import threading

sys.dont_write_bytecode = True

from applications import PROGRAMS, ApplicationTest, main  # noqa: E402


class JobQueues(ApplicationTest):
    """A producer enqueues each number that it reads. A job appends its number and its worker's name to the file `done`.
    Job 0 first creates the file `begun`, and then waits for the file `restarted`."""

    def done(self, worker=None):
        records = [line.split() for line in (self.folder / "done").read_text().split("\n")[:-1]]
        return sorted(int(number) for number, name in records if worker in (None, name))

    def enqueue(self):
        self.producer.stdin.write(b"%d\n" % self.enqueued)
        self.enqueued += 1

    @contextlib.contextmanager
    def jobs_arriving(self):
        def feed():
            while not over.wait(0.02):
                if self.enqueued - len(self.done()) < 20:
                    self.enqueue()

        over, feeder = threading.Event(), threading.Thread(target=feed)
        feeder.start()
        try:
            yield
        finally:
            over.set()
            feeder.join()

    def await_more_jobs_of(self, *workers):
        goals = {worker: len(self.done(worker)) + 5 for worker in workers}
        self.wait_until(lambda: all(len(self.done(worker)) >= goal for worker, goal in goals.items()))

    def begin(self, producer, worker, database=0):
        """Starts the workers a and b at node 1, and c at node 2. Worker a runs job 0."""
        def start_worker(name, node):
            url = self.url(node, database)
            self.launch(worker, REDIS_URL=url, RQ_REDIS_URL=url, WORKER=name)

        (self.folder / "done").touch()
        self.producer, self.enqueued = self.launch(producer, REDIS_URL=self.url(1, database)), 0
        start_worker("a", 1)
        self.enqueue()
        self.wait_until((self.folder / "begun").exists)
        start_worker("b", 1)
        start_worker("c", 2)

    def stop_under_load(self):
        with self.jobs_arriving():
            self.await_more_jobs_of("b", "c")
            self.nodes.stop(1)

    def restart_and_check(self, workers=("a", "b", "c")):
        with self.jobs_arriving():
            self.nodes.start(1)
            self.nodes.ask(1, ("GET", "k"))
            (self.folder / "restarted").touch()
            self.await_more_jobs_of(*workers)
        self.producer.stdin.close()
        self.finish(self.producer)
        self.wait_until(lambda: len(set(self.done())) == self.enqueued)
        self.assertEqual(self.done(), list(range(self.enqueued)))

    def test_rq(self):
        self.start_cluster('prefixes: "rq:"')
        self.begin([sys.executable, PROGRAMS / "rq_jobs.py"], [sys.executable, "-m", "rq.cli", "worker"])
        with self.jobs_arriving():
            self.await_more_jobs_of("b", "c")
        # RQ does not retry while it starts or ends a job, with any server. So worker b has to be blocked at the stop.
        self.wait_until(lambda: len(self.done()) == self.enqueued - 1 and "blocked_clients:1" in self.info(1))
        self.nodes.stop(1)
        self.restart_and_check()
        self.wait_until(lambda: self.nodes.ask(3, ("ZCARD", "rq:finished:default")) == [self.enqueued])

    def stop_under_celery(self, *flags):
        self.start_cluster("")
        self.begin([sys.executable, PROGRAMS / "celery_jobs.py"],
                   [sys.executable, "-m", "celery", "--app", "celery_jobs", "worker", "--concurrency", "2", *flags], database=1)
        self.stop_under_load()

    def test_celery(self):
        self.stop_under_celery()
        # With its default settings, a worker of Celery 5.2 may stop polling after it has reconnected, also to Redis.
        self.restart_and_check(workers=("c",))

    def test_celery_workers_without_mingle_and_gossip_resume(self):
        self.stop_under_celery("--without-mingle", "--without-gossip")
        self.restart_and_check()

    def test_sidekiq(self):
        self.start_cluster("")
        program = PROGRAMS / "sidekiq_jobs.rb"
        self.begin(["ruby", program], ["sidekiq", "--require", program], database=1)
        self.stop_under_load()
        self.restart_and_check()

    def test_bullmq(self):
        self.start_cluster('prefixes: "bull:"')
        program = ["node", PROGRAMS / "bullmq_jobs.js"]
        self.begin(program, program)
        self.stop_under_load()
        self.restart_and_check()
        self.wait_until(lambda: self.nodes.ask(3, ("ZCARD", "bull:jobs:completed")) == [self.enqueued])

    def test_bullmq_needs_only_the_rights_to_its_prefix(self):
        self.start_cluster('prefixes: "bull:"')
        users = subprocess.check_output([self.binary, "--hash-password"], input="open", text=True)
        self.nodes.stop(1)
        self.nodes.configure("test", 'single_objects { prefixes: "bull:" }' + users.replace("hash:", 'key_prefixes: "bull:" hash:'))
        self.nodes.start(1)
        self.nodes.ask(1, ("AUTH", "open"), ("GET", "bull:k"))
        program, url = ["node", PROGRAMS / "bullmq_jobs.js"], self.url(1).replace("//", "//default:open@")
        self.launch(program, REDIS_URL=url, WORKER="a")
        self.launch(program, REDIS_URL=url).stdin.write(b"1\n2\n3\n")
        self.wait_until(lambda: self.nodes.ask(3, ("ZCARD", "bull:jobs:completed")) == [3])
        self.assertNotIn("NOPERM", self.nodes.ask(1, ("AUTH", "open"), ("INFO", "errorstats"))[1])


if __name__ == "__main__":
    main()
