#!/usr/bin/python3
"""usage: six_nodes_test.py PATH/TO/paxosstored

Six nodes in three zones, each key on three of them: every node serves every key, also while a whole zone is dead.
"""

import collections
import os
import re
import sys
import tempfile
import time
import unittest

import redis

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from real_nodes import RealNodes, Waiter  # noqa: E402

ALL = range(1, 7)
ZONE = {1: "a", 2: "b", 3: "c", 4: "a", 5: "b", 6: "c"}
KEYS = 48


class SixNodes(unittest.TestCase):
    binary = None

    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="six-nodes-")
        self.addCleanup(folder.cleanup)
        self.nodes = RealNodes(self.binary, folder.name, settings='store { segment_size: "1MiB" }', count=6)
        self.addCleanup(self.nodes.end)
        self.nodes.start(*ALL)
        for key in range(KEYS):  # once all groups of nodes have met
            self.nodes.ask(1, ("SET", f"warm{key}", "up"))
        self.nodes.ask(1, ("FLUSHALL",))

    def test_every_node_serves_every_key(self):
        for key in range(KEYS):
            self.nodes.ask(1 + key % 6, ("SET", f"k{key}", key), ("EXPIRE", f"k{key}", 1000))
        for node in ALL:
            read = self.nodes.ask(node, *(("GET", f"k{key}") for key in range(KEYS)))
            self.assertEqual(read, [str(key) for key in range(KEYS)])
            self.nodes.ask(node, *(("INCR", f"n{key}") for key in range(KEYS)))
        self.assertEqual(self.nodes.ask(3, *(("GET", f"n{key}") for key in range(KEYS))), ["6"] * KEYS)
        for node in ALL:
            names = self.nodes.ask(node, ("KEYS", "*"))[0]
            self.assertEqual(len(set(names)), 2 * KEYS)
            self.assertEqual(self.nodes.ask(node, ("DBSIZE",)), [2 * KEYS])
            scanned, cursor = [], "0"
            while True:
                cursor, found = self.nodes.ask(node, ("SCAN", cursor, "COUNT", 7))[0]
                scanned += found
                if cursor == "0":
                    break
            self.assertEqual(sorted(scanned), sorted(names))
        self.nodes.ask(6, ("FLUSHALL",))
        self.assertEqual(self.nodes.ask(2, ("KEYS", "*")), [[]])

    def test_a_large_answer_crosses_the_network_once(self):
        def bytes_sent():
            return sum(int(re.search(r"peer_bytes_sent:(\d+)", self.nodes.ask(node, ("INFO",))[0])[1]) for node in ALL)

        values = [f"{i}" * (1 << 20) for i in range(10)]
        self.nodes.ask(1, *(("RPUSH", "large", value) for value in values))
        for node in ALL:  # afterwards no replica is behind
            self.nodes.ask(node, ("LLEN", "large"), *(("GET", f"k{key}") for key in range(KEYS)))
        before = bytes_sent()
        for node in ALL:
            self.assertTrue(self.nodes.ask(node, ("LRANGE", "large", 0, -1)) == [values])
        self.assertLess(bytes_sent() - before, 4 * len("".join(values)), "three nodes pass it on")

    def test_clients_that_route_by_themselves_find_the_nodes(self):
        for node in ALL:
            self.nodes.await_down(node)
        slots = self.nodes.ask(1, ("CLUSTER", "SLOTS"))[0]
        for node in ALL:
            self.assertEqual(self.nodes.ask(node, ("CLUSTER", "SLOTS"))[0], slots)
        self.assertEqual(sum(last - first + 1 for first, last, *_ in slots), 16384)
        firsts = collections.Counter()
        for first, last, *members in slots:
            numbers = [member[1] - self.nodes.port + 1 for member in members]
            self.assertEqual(sorted(ZONE[number] for number in numbers), ["a", "b", "c"])
            firsts[numbers[0]] += last - first + 1
        self.assertLess(max(firsts.values()) - min(firsts.values()), 8, firsts)
        client = redis.cluster.RedisCluster("127.0.0.1", self.nodes.port + 2, decode_responses=True)
        self.addCleanup(client.close)
        for key in range(KEYS):
            self.assertTrue(client.set(f"r{key}", key))
        self.assertEqual([client.get(f"r{key}") for key in range(KEYS)], [str(key) for key in range(KEYS)])
        self.nodes.kill(1)
        for node in ALL[1:]:
            self.nodes.await_down(node, [1])
        # A new one: Debian's redis-py may fail by itself when it reads the topology again.
        client = redis.cluster.RedisCluster("127.0.0.1", self.nodes.port + 2, decode_responses=True)
        self.addCleanup(client.close)
        self.assertEqual([client.get(f"r{key}") for key in range(KEYS)], [str(key) for key in range(KEYS)])
        self.nodes.start(1)
        self.nodes.await_down(2)
        self.assertEqual(self.nodes.ask(2, ("CLUSTER", "SLOTS"))[0], slots)

    def test_who_waits_anywhere_is_served_from_anywhere(self):
        for queue in ("q1", "q2", "q3"):
            waiters = [Waiter(self.nodes, node, "BLPOP", queue, "0") for node in ALL]
            time.sleep(0.3)
            for node in ALL:
                self.nodes.ask(node, ("RPUSH", queue, f"from{node}"))
            got = sorted(waiter.answer()[1] for waiter in waiters)
            self.assertEqual(got, [f"from{node}" for node in ALL])
        self.assertEqual(self.nodes.ask(1, ("BLPOP", "q1", "0.2")), [None])


if __name__ == "__main__":
    SixNodes.binary = sys.argv.pop(1)
    unittest.main()
