#!/usr/bin/python3
"""usage: large_object_test.py PATH/TO/paxosstored

A large object survives the loss of the only disk that is up to date. It has 40 MB by default, and 200 MB in the nightly tests.
"""

import os
import re
import shutil
import sys
import tempfile
import time
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from nightly import NIGHTLY  # noqa: E402
from timeouts import TIMEOUT  # noqa: E402
from real_nodes import RealNodes  # noqa: E402

MEGABYTES = 200 if NIGHTLY else 40
FIELDS_PER_MEGABYTE = 10
GATHERED_MAX = 8 << 20  # ElementCopy::kGatheredMax


class LargeObjectTest(unittest.TestCase):
    def setUp(self):
        folder = self.enterContext(tempfile.TemporaryDirectory(prefix="large-object-"))
        self.nodes = RealNodes(PAXOSSTORED, folder)
        members = [self.nodes.node(number) for number in self.nodes.numbers]
        for node in members:  # The low rate keeps a copy running until a request waits for it.
            node.configure(members, 'shards: 1 consensus { copy_rate: "3MiB" }', "test")
        self.addCleanup(self.nodes.end)
        self.expected = {}

    def write(self, megabytes, letter):
        for field in range(megabytes * FIELDS_PER_MEGABYTE):
            self.nodes.ask(1, ("HSET", "large", field, letter * 100_000))
            self.expected[field] = letter

    def counter(self, number, name):
        return int(re.search(rf"\b{name}:(\d+)", self.nodes.ask(number, ("INFO",))[0])[1])

    def await_while_copying(self, is_done):
        copied = None
        while not is_done():
            if copied != (copied := [self.counter(number, "copied_bytes") for number in self.nodes.running]):
                deadline = time.monotonic() + TIMEOUT
            self.assertLess(time.monotonic(), deadline, "no node copies anything")
            time.sleep(0.02)

    def test_two_nodes_in_the_middle_of_a_copy_rebuild_it(self):
        nodes = self.nodes
        nodes.start(1, 2, 3)
        nodes.await_tokens()
        self.write(MEGABYTES, "a")
        # Each node misses more than it can gather in memory.
        for away, letter in ((2, "b"), (3, "c")):
            nodes.stop(away)
            self.write(12 if away == 2 else 10, letter)
            nodes.start(away)
            self.await_while_copying(lambda: self.counter(away, "copied_bytes") > GATHERED_MAX + 500_000)
        nodes.kill(1)
        shutil.rmtree(nodes.data(1))
        nodes.start(1)
        nodes.ask(1, ("PING",))
        for number in (2, 3, 1):
            self.await_while_copying(lambda: nodes.try_once(number, ("HLEN", "large")) == [len(self.expected)])
            for field, letter in self.expected.items():
                self.assertTrue(nodes.ask(number, ("HGET", "large", field)) == [letter * 100_000], f"field {field} at node {number}")


if __name__ == "__main__":
    PAXOSSTORED = os.path.abspath(sys.argv.pop(1))
    unittest.main()
