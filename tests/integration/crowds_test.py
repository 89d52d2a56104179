#!/usr/bin/python3
"""usage: crowds_test.py PATH/TO/paxosstored

Many clients that pipeline their commands, on the same keys, at all of six nodes: three hold a key, three pass requests on.
"""

import concurrent.futures
import os
import sys
import tempfile
import time
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from live import resp  # noqa: E402
from timeouts import BUSY_PEERS, TIMEOUT  # noqa: E402
from real_nodes import RealNodes  # noqa: E402


class Crowds(unittest.TestCase):
    binary = None

    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory(prefix="crowds-")
        cls.addClassCleanup(folder.cleanup)
        cls.nodes = RealNodes(cls.binary, folder.name, settings=BUSY_PEERS, count=6)
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.start(*cls.nodes.numbers)
        for node in cls.nodes.numbers:
            cls.nodes.ask(node, *[("RPUSH", f"warm{i}", "up") for i in range(40)])  # all shards have met
        cls.nodes.await_tokens()

    def connect(self, number=0):
        return resp.Client(self.nodes.port + number % 6, timeout=TIMEOUT)

    def at_once(self, clients, work, *args):
        """What `work(client, number, *args)` returns for each of them."""
        def run(number):
            with self.connect(number) as client:
                return work(client, number, *args)

        with concurrent.futures.ThreadPoolExecutor(clients) as pool:
            return list(pool.map(run, range(clients)))

    def test_increments_by_compare_and_set_add_up_to_the_successes(self):
        def increment(client, _, read, write):
            successes = 0
            while successes < 10:
                _, seen = client.pipeline([("WATCH", read[1]), read])
                done = client.pipeline([("MULTI",), (*write, int(seen or 0) + 1), ("EXEC",)])[2]
                self.assertNotIsInstance(done, resp.RespError)
                successes += done is not None
            return successes

        for read, write in ((("GET", "n"), ("SET", "n")), (("HGET", "h", "n"), ("HSET", "h", "n"))):
            with self.subTest(read):
                successes = sum(self.at_once(12, increment, read, write))
                self.assertEqual(self.nodes.ask(1, read), [str(successes)])

    def test_a_pipeline_may_be_larger_than_all_buffers(self):
        value = "x" * 100_000
        with self.connect() as client:
            self.assertEqual(client.pipeline([("ECHO", value)] * 400), [value] * 400)

    def test_a_name_that_is_used_for_another_request_is_an_error(self):
        for number in range(6):
            name = ("CLIENT", "ONCE", 7, number + 1)
            with self.connect(number) as client:
                replies = client.pipeline([name, ("INCR", "k"), name, ("MULTI",), ("INCR", "k"), ("INCR", "k"), ("EXEC",), ("GET", "k")])
            self.assertIn("used for another request", str(replies[-2]))
            self.assertEqual(replies[-1], str(number + 1))

    def test_a_first_attempt_that_comes_after_its_retry_does_nothing(self):
        def named(node, client, token, command, *again):
            with self.connect(node) as connection:
                return connection.pipeline([("CLIENT", "ONCE", client, 1, *token, *again), command])[1]

        def fetch():
            return self.nodes.ask(1, ("CLIENT", "TOKEN"))

        for key, token in (("without", []), ("with", fetch())):
            self.assertEqual(named(2, 7, token, ("INCRBY", key, 1000), "AGAIN"), 1000)
            for other in range(32):
                named(other, 100 + other, token and fetch(), ("INCR", key))
            self.assertIn("UNKNOWN not done by this attempt", str(named(1, 7, token, ("INCRBY", key, 1000))))
            self.assertEqual(self.nodes.ask(3, ("GET", key)), ["1032"])

        token = fetch()
        self.nodes.ask(1, ("SET", "large", "x" * 300_000))
        self.assertEqual(len(named(2, 7, token, ("GETSET", "large", "retry"), "AGAIN")), 300_000)
        self.nodes.ask(3, ("SET", "large", "later"))
        self.assertIn("UNKNOWN", str(named(1, 7, token, ("GETSET", "large", "retry"))))
        self.assertEqual(self.nodes.ask(3, ("GET", "large")), ["later"])

    def test_keys_are_found_behind_very_many_that_have_expired(self):
        script = "for i = 1, 21000 do redis.call('set', '{e}a' .. i, 1, 'px', 1) end redis.call('set', KEYS[1], 1)"
        self.nodes.ask(1, ("EVAL", script, 1, "{e}z"))
        time.sleep(0.01)
        self.assertEqual(self.nodes.ask(1, ("KEYS", "{e}*")), [["{e}z"]])


if __name__ == "__main__":
    Crowds.binary = sys.argv.pop(1)
    unittest.main()
