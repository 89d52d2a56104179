#!/usr/bin/python3
"""usage: large_values_test.py PATH/TO/paxosstored

Values of 300 KB, more than the nodes may hold in memory; and values that would be longer than the nodes can send.
"""

import os
import random
import re
import sys
import tempfile
import time
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from live import resp  # noqa: E402
from timeouts import TIMEOUT, SLOWNESS  # noqa: E402
from real_nodes import RealNodes  # noqa: E402

MIB = 1 << 20
RESIDENT_MAX = 128 * MIB
VALUE = random.Random(1).randbytes(MIB).hex()
VALUE_BYTES = 300_000
VALUES = 2 * RESIDENT_MAX // VALUE_BYTES


class ThreeNodes(unittest.TestCase):
    binary = None

    def start(self, consensus):
        folder = tempfile.TemporaryDirectory(prefix="large-values-")
        self.addCleanup(folder.cleanup)
        self.nodes = RealNodes(self.binary, folder.name)
        self.addCleanup(self.nodes.end)
        for number in (1, 2, 3):
            with open(self.nodes.config(number), encoding="utf-8") as file:
                text = file.read()
            with open(self.nodes.config(number), "w", encoding="utf-8") as file:
                file.write(text.replace("consensus { ", f"consensus {{ {consensus} "))
        self.nodes.start(1, 2, 3)
        self.nodes.ask(1, ("SET", "k", "v"))


class Resends(ThreeNodes):
    def bytes_sent(self):
        return int(re.search(r"peer_bytes_sent:(\d+)", self.nodes.ask(1, ("INFO",))[0])[1])

    def test_a_value_is_not_sent_again_while_it_is_being_written(self):
        self.start('resend_after: "5ms"')
        # A node that is still joining the new cluster may drop a value, and then needs it again.
        self.nodes.await_tokens()
        for number in (3, 2, 1):
            self.nodes.ask(number, ("SET", "k", "v"))
        # The count is cumulative, because the slower node's copy may leave after the reply.
        before = self.bytes_sent()
        for writes in range(1, 6):
            self.nodes.ask(1, ("SET", "k", "x" * (10 * MIB)))
            self.assertLess((self.bytes_sent() - before) / (10 * MIB), 2 * writes + 0.5, "two other nodes need it")


class LargeValues(ThreeNodes):
    def memory(self, number):
        with open(f"/proc/{self.nodes.running[number].pid}/status", encoding="utf-8") as status:
            return int(re.search(r"VmRSS:\s+(\d+) kB", status.read())[1]) << 10

    @unittest.skipIf(SLOWNESS > 1, "sanitizers take memory of their own")
    def test_memory_is_bounded_by_bytes(self):
        self.start(f'resident_max: "{RESIDENT_MAX}"')
        before = [self.memory(number) for number in (1, 2, 3)]
        for i in range(VALUES):
            self.nodes.ask(1, ("SET", f"k{i}", VALUE[i:i + VALUE_BYTES]))
            if i % 50 == 0 or i + 1 == VALUES:
                taken = [self.memory(number) - before[number - 1] for number in (1, 2, 3)]
                self.assertLess(max(taken), 1.2 * RESIDENT_MAX, f"after {i + 1} values: {taken}")

    def test_a_hash_with_the_longest_values_is_copied(self):
        self.start('resend_after: "5ms"')
        self.nodes.kill(3)
        for field in range(2):
            self.nodes.ask(1, ("HSET", "hash", field, VALUE * 5))
        self.nodes.ask(1, ("HSET", "hash", "short", "v"))
        self.nodes.start(3)
        self.assertEqual(self.nodes.ask(3, ("HGET", "hash", "short")), ["v"])

    def test_a_large_hash_is_copied_while_it_is_written(self):
        self.start('copy_rate: "4MiB"')
        self.nodes.kill(3)
        for field in range(200):
            self.nodes.ask(1, ("HSET", "hash", field, VALUE[:100_000]))
        self.nodes.start(3)
        deadline = time.monotonic() + TIMEOUT
        with resp.Client(self.nodes.port, timeout=TIMEOUT) as writer:
            while not re.search(r"copied_by_\w+:[1-9]", self.nodes.ask(3, ("INFO",))[0]):
                self.assertLess(time.monotonic(), deadline, "each pass is outrun by the writer")
                for _ in range(100):
                    writer.call("HSET", "hash", "hot", VALUE[:1000])

    def test_long_keys_that_expire_together_are_removed(self):
        self.start("")
        self.nodes.ask(1, ("SET", "{t}a", "stays"), ("SET", "{t}b", "stays"))
        at = int((time.time() + 3 * SLOWNESS) * 1000)
        for first in range(0, 1200, 100):
            self.nodes.ask(1, *[("SET", f"{{t}}{i}{VALUE[:10_000]}", "v", "PXAT", at) for i in range(first, first + 100)])
        deadline = time.monotonic() + TIMEOUT
        while self.nodes.ask(1, ("DBSIZE",)) != [3]:
            self.assertLess(time.monotonic(), deadline, "one entry cannot remove them all")
            time.sleep(0.2)

    def test_no_command_makes_a_value_too_long(self):
        self.start("")
        limit = int(self.nodes.ask(1, ("CONFIG", "GET", "proto-max-bulk-len"))[0][1])
        self.assertEqual(self.nodes.ask(1, ("SETRANGE", "most", limit - 1, "x")), [limit])
        too_long = [("APPEND", "most", "x"), ("SETRANGE", "most", limit, "x"), ("SETRANGE", "k", 1 << 28, "x")]
        for reply in self.nodes.try_once(1, *too_long):
            self.assertIn("string exceeds maximum allowed size", str(reply))
        self.assertEqual(self.nodes.ask(1, ("STRLEN", "most"), ("GET", "k"), ("SET", "k", "w")), [limit, "v", "OK"])


if __name__ == "__main__":
    ThreeNodes.binary = os.path.abspath(sys.argv.pop(1))
    unittest.main()
