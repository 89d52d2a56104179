"""Keys with new names are created and deleted, or expire, and the nodes keep nothing of them.

usage: tombstones_test.py PAXOSSTORED [KEYS]

With KEYS, such as 1000000, the names lie in all slots, and the test prints what node 1 holds after each round.
"""

import binascii
import itertools
import os
import sys
import tempfile
import time
import unittest

TESTS = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
sys.path[:0] = [TESTS, os.path.join(os.path.dirname(TESTS), "tools")]
from nightly import NIGHTLY  # noqa: E402
from timeouts import SLOWNESS, TIMEOUT  # noqa: E402
from real_nodes import RealNodes  # noqa: E402

ROUNDS = 4 if NIGHTLY else 2
SLOTS = 16384
# With a sanitizer, the nodes need seconds to answer a thousand proposals. With the default timers they
# would do little but resend (docs/OPERATIONS.md, "Overload").
TIMERS = f'tombstone_lifetime: "{SLOWNESS}s" resend_after: "{60 * SLOWNESS}ms" settle_after: "{500 * SLOWNESS}ms"'


class Tombstones(unittest.TestCase):
    binary, keys, slots = None, 2000 * ROUNDS, 128

    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="tombstones-")
        self.addCleanup(folder.cleanup)
        self.nodes = RealNodes(self.binary, folder.name, settings='store { segment_size: "1MiB" }')
        for number in self.nodes.numbers:
            with open(self.nodes.config(number), "r+", encoding="utf-8") as file:
                text = file.read().replace("consensus {", "consensus { " + TIMERS)
                file.seek(0)
                file.write(text)
        self.addCleanup(self.nodes.end)
        self.nodes.start(1, 2, 3)
        self.nodes.ask(1, ("RPUSH", "kept", "element"))

    def info(self, number):
        lines = self.nodes.ask(number, ("INFO", "everything"))[0].splitlines()
        return dict(line.split(":", 1) for line in lines if ":" in line)

    def await_removal(self):
        """Waits for as long as the number of records falls."""
        least, deadline = None, None
        while True:
            records = sum(int(self.info(number)["stored_objects"]) for number in self.nodes.numbers)
            tombstones = sum(int(self.info(number)["tombstones"]) for number in self.nodes.numbers)
            if records <= 3 * (self.slots + 1) and tombstones == 0:
                return
            if least is None or records < least:
                least, deadline = records, time.monotonic() + TIMEOUT
            self.assertLess(time.monotonic(), deadline, f"{records} records and {tombstones} tombstones stay")
            time.sleep(0.2)

    def describe(self):
        files = [os.path.join(folder, name) for folder, _, names in os.walk(self.nodes.data(1)) for name in names]
        with open(f"/proc/{self.nodes.running[1].pid}/statm", encoding="ascii") as statm:
            memory = int(statm.read().split()[1]) * os.sysconf("SC_PAGE_SIZE")
        disk = sum(os.path.getsize(file) for file in files if os.path.exists(file))
        return f"{self.info(1)['stored_objects']} records, {memory >> 20} MiB of memory, {disk >> 20} MiB of disk"

    def test_only_a_default_object_for_each_slot_stays(self):
        names = (f"session:{i}" for i in itertools.count())
        names = (name for name in names if binascii.crc_hqx(name.encode(), 0) % SLOTS < self.slots)
        for number in range(ROUNDS):
            for _ in range(self.keys // ROUNDS // 1000):
                deleted, expiring = list(itertools.islice(names, 500)), list(itertools.islice(names, 500))
                self.nodes.ask(1 + number % 3, *[("SET", name, "v") for name in deleted],
                               *[("SET", name, "v", "PX", 1) for name in expiring], *[("DEL", name) for name in deleted])
            self.await_removal()
            if self.slots == SLOTS:
                print(f"after {(number + 1) * self.keys // ROUNDS} keys: {self.describe()}", flush=True)
        self.nodes.kill(1, 2, 3)
        self.nodes.start(1, 2, 3)
        replies = self.nodes.ask(2, ("GET", deleted[0]), ("SET", deleted[0], "again", "NX"), ("LRANGE", "kept", 0, -1))
        self.assertEqual(replies, [None, "OK", ["element"]])
        self.assertEqual(sorted(self.nodes.ask(3, ("KEYS", "*"))[0]), ["kept", deleted[0]])


if __name__ == "__main__":
    Tombstones.binary = os.path.abspath(sys.argv.pop(1))
    if len(sys.argv) > 1 and sys.argv[1].isdigit():
        Tombstones.keys, Tombstones.slots = int(sys.argv.pop(1)), SLOTS
    unittest.main()
