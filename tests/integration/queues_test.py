#!/usr/bin/python3
"""usage: queues_test.py PATH/TO/paxosstored

Three nodes as a queue: who waits at one of them gets what was pushed at another, once, also while a node is killed.
"""

import collections
import os
import socket
import sys
import tempfile
import threading
import time
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from live import resp  # noqa: E402
from timeouts import TIMEOUT  # noqa: E402
from real_nodes import RealNodes, Waiter  # noqa: E402


class Queues(unittest.TestCase):
    binary = None

    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="queues-")
        self.addCleanup(folder.cleanup)
        self.nodes = RealNodes(self.binary, folder.name)
        self.addCleanup(self.nodes.end)
        self.nodes.start(1, 2, 3)
        self.nodes.ask(1, ("RPUSH", "warm", "up"))  # once all have met

    def test_an_element_comes_from_another_node(self):
        waiter = Waiter(self.nodes, 1, "BLPOP", "queue", "0")
        time.sleep(0.3)
        self.nodes.ask(2, ("RPUSH", "queue", "a"))
        self.assertEqual(waiter.answer(), ["queue", "a"])
        self.assertEqual(self.nodes.ask(3, ("EXISTS", "queue")), [0])

    def test_who_asks_again_gets_the_element_that_was_taken_for_it(self):
        self.nodes.ask(1, ("RPUSH", "queue", "a"))
        for node, again in ((1, ()), (2, ("AGAIN",))):
            self.assertEqual(self.nodes.ask(node, ("CLIENT", "ONCE", 5, 1, *again), ("BLPOP", "queue", 0))[1], ["queue", "a"])

    def test_waiting_ends_in_time(self):
        began = time.monotonic()
        self.assertIsNone(Waiter(self.nodes, 2, "BLPOP", "queue", "0.3").answer())
        self.assertGreaterEqual(time.monotonic() - began, 0.3)

    def test_nothing_is_taken_for_a_client_that_has_gone(self):
        waiter = Waiter(self.nodes, 1, "BLPOP", "queue", "0")
        time.sleep(0.3)
        waiter.client.send("SET", "k", "x" * 500_000)
        waiter.client.socket.shutdown(socket.SHUT_RDWR)
        waiter.answer()
        time.sleep(0.3)
        self.nodes.ask(2, ("RPUSH", "queue", "a"))
        time.sleep(0.3)
        self.assertEqual(self.nodes.ask(3, ("LRANGE", "queue", "0", "-1")), [["a"]])

    def test_a_client_that_has_closed_its_side_is_not_told_that_there_is_nothing(self):
        self.nodes.ask(2, ("RPUSH", "queue", "a"))
        with socket.create_connection(("127.0.0.1", self.nodes.port)) as half:
            half.sendall(resp.encode(("BLPOP", "queue", 0)))
            half.shutdown(socket.SHUT_WR)
            self.assertRegex(half.makefile().read(), r"^-UNBLOCKED not done|\na\n")

    def test_another_client_can_unblock_it(self):
        waiter = Waiter(self.nodes, 1, "BRPOP", "queue", "0")
        time.sleep(0.3)
        lines = self.nodes.ask(1, ("CLIENT", "LIST"))[0].splitlines()
        blocked = next(line for line in lines if "cmd=brpop" in line)
        number = blocked.split()[0].removeprefix("id=")
        self.assertEqual(self.nodes.ask(1, ("CLIENT", "UNBLOCK", number, "ERROR")), [1])
        self.assertIn("UNBLOCKED", str(waiter.answer()))

    def test_a_node_without_a_majority_sends_its_clients_elsewhere(self):
        commands = [("BLPOP", "queue", 0), ("XREAD", "BLOCK", 0, "STREAMS", "stream", "$")]
        waiters = [Waiter(self.nodes, 1, *command) for command in commands]
        time.sleep(0.3)
        for other in (2, 3):  # to node 1 this looks like a network partition
            self.nodes.pause(other)
        self.nodes.await_down(1, [2, 3])
        slots, shards, nodes, info = self.nodes.ask(1, *(("CLUSTER", what) for what in ("SLOTS", "SHARDS", "NODES", "INFO")))
        self.assertEqual({holders[0][1] - self.nodes.port + 1 for _, _, *holders in slots}, {2, 3})
        roles = {(int(node[1], 16) == 1, node[9], node[13]) for shard in shards for node in shard[3]}
        self.assertEqual(roles, {(False, "master", "online"), (False, "replica", "online"), (True, "replica", "failed")})
        self.assertRegex(nodes, r"myself,master - 0 0 1 connected\n(.* master,fail\? .* disconnected \d+-\d+.*\n){2}")
        self.assertIn("cluster_state:fail", info)
        for waiter in waiters:
            self.assertRegex(str(waiter.answer()), "^CLUSTERDOWN not done")

    def test_every_job_is_done_once_while_a_node_is_killed(self):
        jobs = 300
        done = collections.Counter()
        over = threading.Event()

        def work(number):
            client = None
            while not over.is_set():
                try:
                    client = client or resp.Client(self.nodes.port + number - 1, timeout=TIMEOUT)
                    reply = client.pipeline([("BLPOP", "jobs", "0.2")])[0]
                    if isinstance(reply, list):
                        done[reply[1]] += 1
                except OSError:
                    client = None
                    time.sleep(0.05)

        workers = [threading.Thread(target=work, args=(number,)) for number in (1, 1, 2, 2)]
        for worker in workers:
            worker.start()
        for i in range(jobs):
            self.nodes.ask(1, ("RPUSH", "jobs", str(i)))
            if i == jobs // 3:
                self.nodes.kill(3)
            if i == 2 * jobs // 3:
                self.nodes.start(3)
        deadline = time.monotonic() + TIMEOUT
        while sum(done.values()) < jobs and time.monotonic() < deadline:
            time.sleep(0.05)
        over.set()
        for worker in workers:
            worker.join()
        self.assertEqual({job for job, times in done.items() if times > 1}, set(), "done twice")
        self.assertEqual(len(done), jobs, "some were lost")


if __name__ == "__main__":
    Queues.binary = sys.argv.pop(1)
    unittest.main()
