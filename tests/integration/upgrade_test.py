#!/usr/bin/python3
"""usage: upgrade_test.py PATH/TO/paxosstored PATH/TO/paxosctl [PATH/TO/older/paxosstored]

A cluster is upgraded node by node under load to a program with a newer data format. Each node can go back until the last
one has the new program. The newer program is today's. The older one is another build, or today's, which then reads and writes only
the oldest data format.
"""

import os
import re
import shutil
import subprocess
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
from real_nodes import RealNodes  # noqa: E402

OLDEST = 12  # storage::kOldestDataFormat
LOOKED = 3  # seconds in which a node would have raised its format, if it did


class Load(threading.Thread):
    """Writes one key after the other, each at the next node that takes it."""

    def __init__(self, nodes):
        super().__init__(daemon=True)
        self.nodes, self.written, self.stopped = nodes, [], threading.Event()

    def run(self):
        turn = 0
        while not self.stopped.wait(0.005):
            turn += 1
            try:
                if self.nodes.try_once(turn % 3 + 1, ("SET", f"key{turn}", turn)) == ["OK"]:
                    self.written.append(turn)
            except OSError:
                pass

    def stop(self):
        self.stopped.set()
        self.join()
        return self.written


class Upgrade(unittest.TestCase):
    paxosstored = paxosctl = older = None

    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="upgrade-")
        self.addCleanup(folder.cleanup)
        self.nodes = RealNodes(self.paxosstored, folder.name, "shop", 'store { segment_size: "1MiB" }')
        self.addCleanup(self.nodes.end)

    def start(self, number, program):
        self.nodes.binary = self.older if program == OLD and self.older else self.paxosstored
        self.nodes.start(number, flags=("--play-data-format", str(program)) if self.nodes.binary != self.older else ())

    def exchange(self, number, program):
        """As an operator does it."""
        self.wait(lambda: self.health().returncode == 0, "the cluster is not well")
        self.nodes.stop(number)
        self.start(number, program)
        self.wait(lambda: self.health().returncode == 0, "the cluster is not well")

    def health(self):
        return subprocess.run([self.paxosctl, "health", self.nodes.config(1)], capture_output=True, text=True, check=False)

    def wait(self, condition, otherwise):
        deadline = time.monotonic() + TIMEOUT
        while not condition():
            self.assertLess(time.monotonic(), deadline, f"{otherwise}\n{self.health().stdout}{self.nodes.log(1)[-2000:]}")
            time.sleep(0.1)

    def format_on_disk(self, number):
        with open(os.path.join(self.nodes.data(number), "IDENTITY"), encoding="utf-8") as file:
            return int(file.read().split("format ")[1])

    def formats(self):
        return [self.format_on_disk(number) for number in (1, 2, 3)]

    def info(self, number):
        lines = self.nodes.ask(number, ("INFO", "server"))[0].splitlines()
        return dict(line.split(":", 1) for line in lines if ":" in line)

    def waits_for(self, number, nodes):
        wanted = {"data_format": str(OLD if nodes else NEW), "newest_data_format": str(NEW), "newest_data_format_awaits": nodes}
        self.wait(lambda: wanted.items() <= self.info(number).items(), f"node {number} does not wait for '{nodes}'")

    def test_each_node_can_go_back_until_the_last_one_has_the_new_program(self):
        for number in (1, 2, 3):
            self.start(number, OLD)
        load = Load(self.nodes)
        load.start()
        self.exchange(1, NEW)
        self.waits_for(1, "2,3")
        self.exchange(2, NEW)
        self.waits_for(1, "3")
        self.assertIn(f"Node 2 keeps data format {OLD} until node 3 runs a version that reads {NEW}.\n", self.health().stdout)
        self.exchange(1, OLD)
        self.waits_for(2, "1,3")
        self.exchange(1, NEW)
        self.nodes.stop(3)  # whoever is down may come back with the old program
        time.sleep(LOOKED)
        self.assertEqual(self.formats(), [OLD] * 3)
        self.start(3, NEW)
        self.wait(lambda: self.formats() == [NEW] * 3, "the format does not rise")
        self.waits_for(1, "")
        self.assertIn(f"all nodes read data format {NEW}", self.nodes.log(1))
        written = load.stop()
        self.assertGreater(len(written), 100)
        for number in (1, 2, 3):
            self.assertEqual(self.nodes.ask(number, *[("GET", f"key{i}") for i in written]), list(map(str, written)))

    def test_the_old_program_refuses_the_new_format_and_changes_nothing(self):
        for number in (1, 2, 3):
            self.start(number, NEW)
        self.nodes.ask(1, ("SET", "key", "value"))
        self.wait(lambda: self.formats() == [NEW] * 3, "the format does not rise")
        self.nodes.stop(2)
        before = self.files(2)
        self.start(2, OLD)
        self.assertEqual(self.nodes.running[2].wait(TIMEOUT), 1)
        self.assertIn(f"has data format {NEW}, and the newest supported format is {OLD}: start the version that wrote it; "
                      "nothing has been changed", self.nodes.log(2))
        self.assertEqual(self.files(2), before)
        self.start(2, NEW)
        self.assertEqual(self.nodes.ask(2, ("GET", "key")), ["value"])

    def test_an_old_program_on_an_empty_disk_is_not_called_well(self):
        for number in (1, 2, 3):
            self.start(number, NEW)
        self.wait(lambda: self.health().returncode == 0 and self.formats() == [NEW] * 3, "the format does not rise")
        self.nodes.stop(2)
        shutil.rmtree(self.nodes.data(2))
        self.start(2, OLD)
        self.wait(lambda: f"does not read data format {NEW}: upgrade it" in self.health().stdout, "nobody says so")
        self.assertEqual(self.health().returncode, 1)

    def test_tokens_are_given_once_all_nodes_know_them(self):
        if OLD != OLDEST:
            self.skipTest("the older program knows tokens")
        for number in (1, 2, 3):
            self.start(number, OLD if number == 3 else NEW)
        self.nodes.ask(1, ("SET", "key", "value"))
        self.assertEqual(int(self.nodes.ask(1, ("CLIENT", "TOKEN"))[0]), 0)
        self.exchange(3, NEW)
        self.wait(lambda: int(self.nodes.ask(1, ("CLIENT", "TOKEN"))[0]) != 0, "no token is given")

    def files(self, number):
        found = {}
        for folder, _, names in os.walk(self.nodes.data(number)):
            for name in names:
                path = os.path.join(folder, name)
                with open(path, "rb") as file:
                    found[path] = (os.stat(path).st_mtime_ns, file.read())
        return found


def format_of(program):
    return int(re.search(r"data format (\d+)", subprocess.check_output([program, "--version"], text=True))[1])


if __name__ == "__main__":
    if len(sys.argv) > 3 and os.path.exists(sys.argv[3]):
        Upgrade.older = os.path.abspath(sys.argv.pop(3))
    Upgrade.paxosctl = os.path.abspath(sys.argv.pop(2))
    Upgrade.paxosstored = os.path.abspath(sys.argv.pop(1))
    OLD = format_of(Upgrade.older) if Upgrade.older else OLDEST
    NEW = max(format_of(Upgrade.paxosstored), OLD + 1)
    unittest.main()
