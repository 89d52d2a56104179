#!/usr/bin/python3
"""usage: full_disk_test.py PATH/TO/paxosstored

Three nodes share a small disk that somebody fills: none ends, reads are answered, and all goes on when there is room. Three
nodes fill their disks, and a third of it all is deleted: there is room again. With each storage engine. Exit 77, skipped,
where no disk may be mounted.
"""

import os
import random
import subprocess
import sys
import tempfile
import time
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from nightly import only_nightly  # noqa: E402
from timeouts import TIMEOUT, SLOWNESS  # noqa: E402
from real_nodes import RealNodes  # noqa: E402

SKIPPED = 77
VALUE = "x" * 2000
INCOMPRESSIBLE = random.Random(1).randbytes(1 << 20).hex()
VALUE_BYTES = 2000
LEFT = 56 << 20  # bytes, when somebody else takes the rest
# A slow build gets smaller disks to fill, with everything on them in proportion.
SMALLER = 1 if SLOWNESS == 1 else 2
BINARY = None


def mount(folder, size="240m"):
    return subprocess.run(["mount", "-t", "tmpfs", "-o", f"size={size}", "tmpfs", folder], capture_output=True, check=False).returncode == 0


class NodesOnDisk(RealNodes):
    """Only the data is on the disks that the test fills. Configurations and logs are not."""

    def data(self, number):
        return f"{self.folder}/disk/d{number}/data"


class Nodes(unittest.TestCase):
    def setUp(self):
        self.nodes = NodesOnDisk(BINARY, self.enterContext(tempfile.TemporaryDirectory(prefix="full-disk-")))
        self.disk, self.fields = f"{self.nodes.folder}/disk", 0
        os.mkdir(self.disk)

    def mount(self, folder, size):
        self.assertTrue(mount(folder, size))
        self.addCleanup(lambda: subprocess.run(["umount", "-l", folder], check=True))

    def start_all(self, settings):
        self.nodes.configure("full", settings)
        self.addCleanup(self.nodes.end)
        self.nodes.start(1, 2, 3)

    def ask(self, *commands):
        """Their replies, once the node answers at all."""
        deadline = time.monotonic() + TIMEOUT
        while True:
            try:
                return self.nodes.try_once(1, *commands)
            except OSError:
                self.assertLess(time.monotonic(), deadline, "no answer")
                time.sleep(0.05)


class FullDisk(Nodes):
    def setUp(self):
        super().setUp()
        self.mount(self.disk, "240m")

    def free(self):
        stat = os.statvfs(self.disk)
        return stat.f_bavail * stat.f_frsize

    def fill(self):
        with open(os.path.join(self.disk, "ballast"), "ab", buffering=0) as ballast:
            try:
                while ballast.write(b"\1" * (1 << 16)):
                    pass
            except OSError:
                return True

    def write_until(self, enough):
        """Writes fields until `enough(replies)`."""
        deadline = time.monotonic() + TIMEOUT
        while True:
            new = range(self.fields, self.fields + 100)
            replies = self.ask(*[("HSET", f"h{i % 20}", f"f{i}", VALUE) for i in new])
            self.fields = new.stop
            if enough(replies):
                return
            self.assertLess(time.monotonic(), deadline, replies[-1])

    def check(self, engine):
        for number in (1, 2, 3):
            os.mkdir(f"{self.disk}/d{number}")
        self.start_all(f'store {{ segment_size: "1MiB" free_min: "8MiB" }}\nengines {{ otherwise: "{engine}" }}\n')
        self.write_until(lambda replies: replies[0] == 1)
        self.assertEqual(self.ask(("HSET", "early", "f", "v"))[0], 1)
        self.write_until(lambda _: self.free() < LEFT or self.fields > 15_000)  # one of them compresses
        # What the nodes give back meanwhile is taken as well.
        self.write_until(lambda replies: self.fill() and "the disk of this node is full" in str(replies[-1])
                         and "disk_full:1" in self.ask(("INFO", "consensus"))[0])
        time.sleep(1.5)  # the engines have had something to write meanwhile
        self.nodes.kill(2)
        self.nodes.start(2)
        self.assertEqual(self.ask(("HGET", "early", "f"))[0], "v")
        self.assertEqual(self.ask(("HDEL", "early", "f"))[0], 1)
        os.remove(os.path.join(self.disk, "ballast"))
        self.write_until(lambda replies: replies[-1] == 1)
        self.assertEqual([node.poll() for node in self.nodes.running.values()], [None] * 3)

    def test_bitcask(self):
        self.check("bitcask")

    @only_nightly
    def test_main_delta(self):
        self.check("main_delta")

    @only_nightly
    def test_lsm(self):
        self.check("lsm")


class DeletedThird(Nodes):
    """Each node has a disk of its own."""

    def setUp(self):
        super().setUp()
        for number in (1, 2, 3):
            os.mkdir(f"{self.disk}/d{number}")
            self.mount(f"{self.disk}/d{number}", f"{300 // SMALLER}m")

    def write(self, put):
        """Those of the next numbers that were taken."""
        new = range(self.fields, self.fields + 200)
        self.fields = new.stop
        start = random.randrange(len(INCOMPRESSIBLE) - VALUE_BYTES)
        value = INCOMPRESSIBLE[start:start + VALUE_BYTES]
        replies = self.ask(*[put(i, value) for i in new])
        self.answer = replies[-1]
        return [i for i, reply in zip(new, replies) if reply in (1, "OK")]

    def state(self):
        """For who has to find out why there is no room."""
        lines = [f"last answer: {self.answer}"]
        for number in (1, 2, 3):
            folder = f"{self.disk}/d{number}"
            files = [os.path.join(path, name) for path, _, names in os.walk(folder) for name in names]
            lines.append(f"node {number}: {os.statvfs(folder).f_bavail * os.statvfs(folder).f_frsize >> 20} MiB free")
            lines += sorted(f"  {os.path.getsize(file):>10} {os.path.relpath(file, folder)}" for file in files)
            lines += self.nodes.try_once(number, ("INFO", "consensus"))
        return "\n".join(lines)

    def check(self, engine, put, delete):
        segment, reserve = f'segment_size: "{8 // SMALLER}MiB"', f'free_min: "{48 // SMALLER}MiB"'
        self.start_all(f'store {{ {segment} {reserve} }}\nengines {{ otherwise: "{engine}" bitcask {{ {segment} }} }}\n')
        while not (written := self.write(put)):
            time.sleep(0.05)  # a new cluster begins once its nodes have met
        while taken := self.write(put):
            written += taken
        deleted = written[::3]
        self.assertEqual(set(self.ask(*[delete(i) for i in deleted])), {1})
        again, deadline = 0, time.monotonic() + TIMEOUT
        while again < len(deleted) / 2:
            if time.monotonic() > deadline:
                self.fail(f"of {len(deleted)} that were deleted, there is room for {again}\n{self.state()}")
            taken = len(self.write(put))
            again += taken
            if not taken:
                time.sleep(0.2)
        self.assertEqual([node.poll() for node in self.nodes.running.values()], [None] * 3)

    def check_hashes(self, engine):
        self.check(engine, lambda i, value: ("HSET", f"h{i % 50}", f"f{i}", value), lambda i: ("HDEL", f"h{i % 50}", f"f{i}"))

    def test_strings(self):
        self.check("lsm", lambda i, value: ("SET", f"k{i}", value), lambda i: ("DEL", f"k{i}"))

    def test_bitcask(self):
        self.check_hashes("bitcask")

    @only_nightly
    def test_main_delta(self):
        self.check_hashes("main_delta")

    @only_nightly
    def test_lsm(self):
        self.check_hashes("lsm")


if __name__ == "__main__":
    BINARY = os.path.abspath(sys.argv.pop(1))
    with tempfile.TemporaryDirectory() as probe:
        if not mount(probe):
            print("skipped: no disk may be mounted here")
            sys.exit(SKIPPED)
        subprocess.run(["umount", probe], check=True)
    unittest.main()
