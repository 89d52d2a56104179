#!/usr/bin/python3
"""usage: scripts_test.py PATH/TO/paxosstored

Lua scripts at three nodes: each is one step, wherever it runs, also while a node is killed.
"""

import hashlib
import os
import sys
import tempfile
import time
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from live import resp  # noqa: E402
from real_nodes import RealNodes  # noqa: E402
from timeouts import BUSY_PEERS, TIMEOUT  # noqa: E402

# Reads, and writes what depends on it: two of them that overlap would give the same number twice.
NEXT = """local n = tonumber(redis.call('GET', KEYS[1]) or '0') + 1
redis.call('SET', KEYS[1], n)
redis.call('RPUSH', KEYS[2], n)
return n"""


class Scripts(unittest.TestCase):
    binary = None

    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="scripts-")
        self.addCleanup(folder.cleanup)
        self.nodes = RealNodes(self.binary, folder.name, settings=BUSY_PEERS)
        self.addCleanup(self.nodes.end)
        self.nodes.start(1, 2, 3)
        self.nodes.ask(1, ("SET", "warm", "up"))  # once all have met

    def test_a_script_that_the_store_stops_has_no_effect(self):
        source = "redis.call('decrby',KEYS[1],10) string.rep('x',1e8) redis.call('incrby',KEYS[2],10)"
        transfer = ("EVAL", source, 2, "{a}1", "{a}2")
        self.nodes.ask(1, ("MSET", "{a}1", 100, "{a}2", 0))
        self.assertIn("not enough memory", str(self.nodes.try_once(1, transfer)[0]))
        self.assertEqual(self.nodes.ask(2, ("MGET", "{a}1", "{a}2")), [["100", "0"]])
        reply = self.nodes.try_once(1, ("MULTI",), ("INCR", "{a}1"), transfer, ("INCR", "{a}2"), ("EXEC",))[-1]
        self.assertIn("not enough memory", str(reply))
        self.assertEqual(self.nodes.ask(2, ("MGET", "{a}1", "{a}2")), [["101", "1"]])

    def test_random_numbers_and_times_do_not_repeat(self):
        source = "local t = redis.call('time') return {t[1] * 1e6 + t[2], math.random(1e15)}"
        for command, keys, nodes in (("EVAL", [], [1]), ("EVAL", ["k"], [1, 2, 3]), ("EVAL_RO", ["k"], [3, 2, 1])):
            calls = [(command, source, len(keys), *keys)] * 50
            times, numbers = zip(*(reply for node in nodes for reply in self.nodes.ask(node, *calls)))
            self.assertEqual(list(times), sorted(set(times)), (command, keys))
            self.assertGreater(times[0], 1e15)
            self.assertEqual(len(set(numbers)), len(numbers), (command, keys))

    def test_a_node_that_has_not_seen_a_script_says_so(self):
        name = hashlib.sha1(NEXT.encode()).hexdigest()
        call = ("EVALSHA", name, "2", "{m}last", "{m}all")
        self.assertEqual(self.nodes.ask(1, ("SCRIPT", "LOAD", NEXT), call), [name, 1])
        self.assertIn("NOSCRIPT", str(self.nodes.try_once(2, call)[0]))
        self.assertEqual(self.nodes.ask(2, ("EVAL", NEXT, *call[2:]), call), [2, 3])


class Messages(unittest.TestCase):
    def test_a_request_publishes_once_wherever_it_is_sent_and_retried(self):
        folder = tempfile.TemporaryDirectory(prefix="scripts-")
        self.addCleanup(folder.cleanup)
        # Three of these nodes have no replica of the key, and forward its requests.
        nodes = RealNodes(Scripts.binary, folder.name, settings='store { segment_size: "1MiB" }', count=6)
        self.addCleanup(nodes.end)
        nodes.start(*nodes.numbers)
        script = ("EVAL", "local n = redis.call('incr', KEYS[1]) redis.call('publish', 'c', n) return n", 1, "k")
        nodes.await_tokens()
        for node in nodes.numbers:
            nodes.await_down(node)
            nodes.ask(node, ("GET", "k"))
        with resp.Client(nodes.node(1).port, timeout=TIMEOUT) as subscriber:
            subscriber.call("SUBSCRIBE", "c")
            for node in nodes.numbers:
                other = node % 6 + 1
                once = ("CLIENT", "ONCE", node, 1, int(time.time() * 1e6))
                transaction = (("MULTI",), ("SET", "{k}other", 1), script, ("PUBLISH", "c", "plain"), ("EXEC",))
                self.assertEqual(nodes.try_once(node, script), [2 * node - 1])
                self.assertEqual(nodes.try_once(node, once, *transaction)[-1][:2], ["OK", 2 * node])
                self.assertEqual([subscriber.receive()[2] for _ in range(3)], [str(2 * node - 1), str(2 * node), "plain"])
                retry = nodes.try_once(other, (*once, "AGAIN"), *transaction, ("PUBLISH", "c", "end"))
                self.assertEqual(retry[-2], ["OK", 2 * node, 0])
                self.assertEqual(subscriber.receive()[2], "end")


if __name__ == "__main__":
    Scripts.binary = sys.argv.pop(1)
    unittest.main()
