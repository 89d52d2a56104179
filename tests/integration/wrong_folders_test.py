#!/usr/bin/python3
"""usage: wrong_folders_test.py PATH/TO/paxosstored PATH/TO/paxosctl

Folders and files in the wrong place. Each of these has once replaced or lost what clients had written.
"""

import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from live.resp import RespError  # noqa: E402
from timeouts import TIMEOUT  # noqa: E402
from real_nodes import RealNodes  # noqa: E402


class WrongFolders(unittest.TestCase):
    binary = paxosctl = None

    def cluster(self, value, times=1, name="shop", count=3):
        """Stopped nodes, on which k was written so many times."""
        folder = tempfile.TemporaryDirectory(prefix="wrong-folders-")
        self.addCleanup(folder.cleanup)
        nodes = RealNodes(self.binary, folder.name, name, 'store { segment_size: "1MiB" }', count)
        self.addCleanup(nodes.end)
        nodes.start(*nodes.numbers)
        for _ in range(times):
            nodes.ask(1, ("SET", "k", value))
        self.await_bootstrap(nodes)
        nodes.stop(*nodes.numbers)
        return nodes

    @staticmethod
    def shard(nodes, number):
        return pathlib.Path(nodes.data(number), "shard-0")

    def await_bootstrap(self, nodes):
        """Until all have the same id."""
        deadline = time.monotonic() + TIMEOUT
        while True:
            lines = {(self.shard(nodes, i) / "OWNER").read_text(encoding="utf-8").splitlines()[1] for i in nodes.numbers}
            if len(lines) == 1 and lines.pop().startswith("founding"):
                return
            self.assertLess(time.monotonic(), deadline, lines)
            time.sleep(0.05)

    def await_log(self, nodes, number, words):
        deadline = time.monotonic() + TIMEOUT
        while words not in nodes.log(number):
            self.assertLess(time.monotonic(), deadline, nodes.log(number))
            time.sleep(0.05)

    def assert_refuses(self, nodes, number, words):
        nodes.start(number)
        self.assertEqual(nodes.running[number].wait(TIMEOUT), 1)
        self.assertIn(words, nodes.log(number))

    def test_folders_of_two_foundings_are_not_merged(self):
        nodes, earlier = self.cluster("new"), self.cluster("old", times=5)
        done = subprocess.run([self.paxosctl, "export", nodes.data(1), earlier.data(3)], capture_output=True, text=True, check=False)
        self.assertEqual((done.returncode, "belongs to a different cluster" in done.stderr), (2, True), done.stdout)

    def test_folders_without_an_id_get_one_although_their_nodes_found_nothing(self):
        nodes = self.cluster("v")
        nodes.configure("shop", "joins: true")
        for number in (1, 2):
            (self.shard(nodes, number) / "OWNER").unlink()  # as those of older programs
        (self.shard(nodes, 3) / "OWNER").unlink()
        (self.shard(nodes, 3) / "OWNER").symlink_to("/proc/self/mem")  # cannot be read
        nodes.start(1, 2, 3)
        for number in nodes.numbers:
            self.assertEqual(nodes.ask(number, ("GET", "k")), ["v"])
        self.await_bootstrap(nodes)

    def test_a_shard_that_is_lost_everywhere_begins_anew_if_the_operator_says_so(self):
        nodes = self.cluster("v")
        for number in nodes.numbers:
            shutil.rmtree(self.shard(nodes, number))
        nodes.start(1, 2, 3)
        for number in nodes.numbers:
            self.await_log(nodes, number, "recover-keys to continue without it")
            nodes.ask(number, ("PING",))
        subprocess.run([self.paxosctl, "recover-keys", nodes.config(1), "--yes"], capture_output=True, check=True)
        self.assertEqual(nodes.ask(1, ("GET", "k")), [None])

    def test_folders_of_two_copies_of_a_cluster_are_reported_as_diverged(self):
        nodes = self.cluster("v")
        for number in nodes.numbers:
            shutil.copytree(nodes.data(number), nodes.data(number) + "-copy")
        for value, exchanged in (("one", nodes.numbers), ("two", [3])):
            nodes.start(1, 2, 3)
            nodes.ask(1, ("SET", "split", value, "NX"))
            for number in nodes.numbers:
                self.assertEqual(nodes.ask(number, ("GET", "split")), [value])
            nodes.stop(1, 2, 3)
            for data in map(nodes.data, exchanged):
                for old, new in (("", "-aside"), ("-copy", ""), ("-aside", "-copy")):
                    os.rename(data + old, data + new)
        nodes.start(1, 2, 3)
        self.await_log(nodes, 3, 'has a different value for version 1 of "split"')
        health = subprocess.run([self.paxosctl, "health", nodes.config(1)], capture_output=True, text=True, check=False)
        self.assertNotEqual(health.returncode, 0)
        self.assertIn("objects have diverged", health.stdout)
        nodes.ask(1, ("DEL", "split"), ("SET", "split", "right"))
        self.assertEqual(nodes.ask(3, ("GET", "split")), ["right"])

    def test_a_file_of_another_log_is_refused(self):
        nodes, other = self.cluster("own"), self.cluster("foreign", times=5, name="other")
        shutil.copy(self.shard(other, 1) / "log-000001", self.shard(nodes, 1))
        self.assert_refuses(nodes, 1, "different logs: (log-000001) and (log-000002")

    def test_missing_folders_of_a_shard_found_nothing(self):
        nodes = self.cluster("v")
        for number in nodes.numbers:
            self.shard(nodes, number).rename(pathlib.Path(nodes.folder, f"unmounted-{number}"))
        for _ in range(2):
            nodes.start(1, 2, 3)
            for number in nodes.numbers:
                nodes.ask(number, ("PING",))
            time.sleep(1)
            self.assertIsInstance(nodes.try_once(1, ("GET", "k"))[0], RespError)
            nodes.stop(1, 2, 3)
        for number in nodes.numbers:
            shutil.rmtree(self.shard(nodes, number))
            pathlib.Path(nodes.folder, f"unmounted-{number}").rename(self.shard(nodes, number))
        nodes.start(1, 2, 3)
        self.assertEqual(nodes.ask(1, ("GET", "k")), ["v"])

    def test_a_single_node_does_not_start_without_it(self):
        nodes = self.cluster("v", count=1)
        shutil.rmtree(self.shard(nodes, 1))
        self.assert_refuses(nodes, 1, "shard-0 is missing or empty")
        (self.shard(nodes, 1) / "lost+found").mkdir(parents=True)
        self.assert_refuses(nodes, 1, "shard-0 is missing or empty")
        os.remove(os.path.join(nodes.data(1), "STARTED"))
        nodes.start(1)
        self.assertEqual(nodes.ask(1, ("GET", "k")), [None])

    def test_only_its_own_files_leave_the_quarantine(self):
        nodes = self.cluster("v")
        others = [self.shard(nodes, 1) / name for name in ("damaged-notes.txt", "damaged-log-000001.tar.gz", "damaged-log-1")]
        own = self.shard(nodes, 1) / "damaged-log-000001.2"
        for file in (*others, own):
            file.write_text("evidence", encoding="utf-8")
        nodes.start(1, 2, 3)
        deadline = time.monotonic() + TIMEOUT
        while own.exists():
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.05)
        self.assertEqual(sorted(self.shard(nodes, 1).glob("damaged-*")), sorted(others))


if __name__ == "__main__":
    WrongFolders.binary, WrongFolders.paxosctl = sys.argv.pop(1), sys.argv.pop(1)
    unittest.main()
