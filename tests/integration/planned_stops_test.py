#!/usr/bin/python3
"""usage: planned_stops_test.py PATH/TO/paxosstored PATH/TO/paxosctl

A node is stopped or removed under load. No element is lost, and no command ends with an unknown outcome.
"""

import contextlib
import itertools
import os
import socket
import sys
import threading
import time
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from live import resp  # noqa: E402
from machines import MachinesTest  # noqa: E402
from timeouts import TIMEOUT  # noqa: E402

PATIENT = f'resp {{ drain_max: "{TIMEOUT:.0f}s" }}'
LARGE = "x" * 1_000_000


class Looper(threading.Thread):
    """Sends `batch(i)` for i = 0, 1 ... until an error, the end of the connection, or `finish`."""

    def __init__(self, port, batch):
        super().__init__(daemon=True)
        self.client, self.batch = resp.Client(port, timeout=TIMEOUT), batch
        self.done, self.errors, self.over = [], [], False
        self.start()

    def run(self):
        with self.client, contextlib.suppress(OSError):
            for i in itertools.count():
                for reply in self.client.pipeline(self.batch(i)):
                    (self.errors if isinstance(reply, resp.RespError) else self.done).append(reply)
                if self.errors or self.over:
                    return

    def finish(self):
        self.over = True
        self.join()


class PlannedStops(MachinesTest):
    def port(self, node):
        return self.nodes.ports(node)[1]

    def begin(self, settings=PATIENT):
        self.found(settings)
        for node in (1, 2, 3):
            self.nodes.ask(node, ("RPUSH", "warm", "up"))

    def check_queue(self, queue, node, operation):
        """Workers at `node` take the jobs that are pushed at node 2, while `operation` ends that node."""
        workers = [Looper(self.port(node), lambda _: [("BLPOP", queue, 0)]) for _ in range(8)]
        pusher = Looper(self.port(2), lambda i: [("RPUSH", queue, i)])
        self.wait_until(lambda: sum(len(worker.done) for worker in workers) > 50)
        operation()
        self.assertNotIn("stopping without them", self.nodes.log(node))
        for client in [pusher, *workers]:
            client.finish()
        self.assertEqual(pusher.errors, [])
        self.assertEqual([error for worker in workers for error in worker.errors if "not done:" not in str(error)], [])
        jobs = [job for worker in workers for _, job in worker.done] + self.nodes.ask(2, ("LRANGE", queue, 0, -1))[0]
        self.assertEqual(sorted(map(int, jobs)), list(range(len(pusher.done))))

    def test_a_stop_loses_no_job(self):
        self.begin()
        for attempt in range(3):
            self.check_queue(f"q{attempt}", 1, lambda: self.nodes.stop(1))
            self.nodes.start(1)
            self.nodes.ask(1, ("GET", "k"))

    def test_a_command_of_many_requests_is_finished(self):
        self.begin()
        keys = 20_000
        for first in range(0, keys, 1000):
            self.nodes.ask(1, ("MSET", *(word for i in range(first, first + 1000) for word in (f"k{i}", 1))))
        with resp.Client(self.port(1), timeout=TIMEOUT) as client:
            client.send("FLUSHALL")
            self.wait_until(lambda: self.nodes.ask(2, ("DBSIZE",))[0] < keys)
            self.nodes.stop(1)
            self.assertEqual(client.receive(), "OK")

    def stop_with_unread_replies(self):
        """Returns a connection to node 1 that has asked for 20 large elements, and has read nothing."""
        for _ in range(20):
            self.nodes.ask(1, ("RPUSH", "q", LARGE))
        client = self.enterContext(socket.create_connection(("127.0.0.1", self.port(1)), timeout=TIMEOUT))
        client.sendall(resp.encode(("LPOP", "q")) * 20)
        self.wait_until(lambda: self.nodes.ask(2, ("LLEN", "q")) == [0])
        self.nodes.running[1].terminate()
        self.wait_until(lambda: "finishing the requests in progress" in self.nodes.log(1))
        return client

    def accepts_clients(self, node):
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.port(node))) == 0

    def test_a_busy_client_gets_no_error_and_a_reply_to_all_that_was_done(self):
        self.begin()
        client = Looper(self.port(1), lambda _: [("INCR", "n")])
        self.wait_until(lambda: client.done)
        self.nodes.stop(1)
        client.finish()
        self.assertEqual(client.errors, [])
        self.assertEqual(self.nodes.ask(2, ("GET", "n")), [str(len(client.done))])

    def test_replies_wait_for_a_slow_client(self):
        self.begin()
        client = self.stop_with_unread_replies()
        self.wait_until(lambda: not self.accepts_clients(1))
        time.sleep(0.5)
        client.sendall(resp.encode(("SET", "late", 1)))
        replies = client.makefile("rb").read()
        self.assertEqual(replies.count(LARGE.encode()), 20)
        self.assertTrue(replies.endswith(b"x\r\n"), "the late command gets no reply")
        self.assertEqual(self.nodes.running.pop(1).wait(TIMEOUT), 0)
        self.assertEqual(self.nodes.ask(2, ("EXISTS", "late")), [0])

    def test_a_client_that_never_reads_holds_a_node_up_only_until_the_limit(self):
        self.begin('resp { drain_max: "1s" }')
        self.stop_with_unread_replies()
        self.assertEqual(self.nodes.running.pop(1).wait(TIMEOUT), 0)
        self.assertIn("stopping without them", self.nodes.log(1))


if __name__ == "__main__":
    MachinesTest.binary, MachinesTest.paxosctl = sys.argv.pop(1), sys.argv.pop(1)
    unittest.main()
