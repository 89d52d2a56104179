#!/usr/bin/python3
"""usage: stalled_disk_test.py PATH/TO/paxosstored PATH/TO/paxosctl

The disk of one node stands still while clients write much through another.
"""

import os
import pathlib
import re
import struct
import subprocess
import sys
import tempfile
import time
import unittest
import unittest.mock

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from timeouts import TIMEOUT, SLOWNESS  # noqa: E402
from real_nodes import RealNodes  # noqa: E402

MIB = 1 << 20
BACKLOG_MAX = 8 * MIB
VALUE = "v" * 200_000
WRITES = 30 * BACKLOG_MAX // len(VALUE)
SYNCS_STALL_UNTIL = 40  # its offset in sim/store/real/preloaded/machine_state.h


@unittest.skipIf(SLOWNESS > 1, "sanitizers allow no library before theirs")
class StalledDisk(unittest.TestCase):
    binary = paxosctl = None

    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="stalled-disk-")
        self.addCleanup(folder.cleanup)
        self.nodes = RealNodes(self.binary, folder.name)
        self.addCleanup(self.nodes.end)
        config = pathlib.Path(self.nodes.config(3))
        config.write_text(config.read_text().replace("consensus { ", f'consensus {{ backlog_max: "{BACKLOG_MAX}" '))
        self.machine = pathlib.Path(folder.name, "machine")
        self.machine.write_bytes(bytes(4096))
        library = os.path.join(os.path.dirname(self.binary), "paxsim-machine.so")
        self.nodes.start(1, 2)
        with unittest.mock.patch.dict(os.environ, LD_PRELOAD=library, PAXSIM_MACHINE_STATE=str(self.machine)):
            self.nodes.start(3)
        self.nodes.ask(3, ("HSET", "warm", "up", 1))
        # Once, after the bootstrap, the node's own thread syncs this file.
        deadline = time.monotonic() + TIMEOUT
        while "founding" not in pathlib.Path(self.nodes.data(3), "shard-0", "OWNER").read_text():
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.05)
        self.nodes.ask(3, ("GET", "warm:after"))

    def stall_until(self, nanoseconds):
        with self.machine.open("r+b") as state:
            state.seek(SYNCS_STALL_UNTIL)
            state.write(struct.pack("q", nanoseconds))

    def memory(self):
        status = pathlib.Path(f"/proc/{self.nodes.running[3].pid}/status").read_text()
        return int(re.search(r"VmRSS:\s+(\d+) kB", status)[1]) << 10

    def health(self):
        return subprocess.run([self.paxosctl, "health", self.nodes.config(1)], capture_output=True, text=True, check=False)

    def test_its_memory_is_bounded_and_it_catches_up(self):
        before = self.memory()
        self.stall_until(2**63 - 1)
        for i in range(WRITES // 2):
            self.nodes.ask(1, ("SET", f"k{i % 20}", f"{i}{VALUE}"), ("HSET", "hash", i % 20, f"{i}{VALUE}"))
        self.assertLess(self.memory() - before, 5 * BACKLOG_MAX)
        self.assertIn("its disk is too slow", self.health().stdout)
        self.nodes.ask(1, ("SET", "k0", "last"), ("HSET", "hash", 0, "last"))
        self.stall_until(0)
        deadline = time.monotonic() + TIMEOUT
        while self.health().returncode != 0:
            self.assertLess(time.monotonic(), deadline, self.health().stdout)
            time.sleep(0.2)
        self.nodes.kill(1)
        self.assertEqual(self.nodes.ask(3, ("GET", "k0"), ("HGET", "hash", 0)), ["last", "last"])


if __name__ == "__main__":
    StalledDisk.binary, StalledDisk.paxosctl = os.path.abspath(sys.argv.pop(1)), sys.argv.pop(1)
    unittest.main()
