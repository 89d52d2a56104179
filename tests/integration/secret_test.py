#!/usr/bin/python3
"""usage: secret_test.py PATH/TO/paxosstored

"The cluster's secret" of docs/OPERATIONS.md, on real nodes.
"""

import os
import pathlib
import socket
import subprocess
import sys
import tempfile
import time
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from timeouts import TIMEOUT  # noqa: E402
from real_nodes import RealNodes  # noqa: E402

OLD, NEW = "o" * 32 + "\n", "n" * 32 + "\n"


class Secret(unittest.TestCase):
    binary = None

    def setUp(self):
        folder = self.enterContext(tempfile.TemporaryDirectory(prefix="secret-"))
        self.nodes = RealNodes(self.binary, folder, settings='store { segment_size: "1MiB" }')
        self.addCleanup(self.nodes.end)
        self.file = pathlib.Path(self.nodes.config(1)).with_name("cluster.secret")  # a node reads it when it starts

    def write(self, text, mode=0o600):
        for number in self.nodes.numbers:
            file = pathlib.Path(self.nodes.config(number)).with_name(self.file.name)
            file.write_text(text, encoding="utf-8")
            file.chmod(mode)

    def run_node(self, *words):
        return subprocess.run([self.binary, *words], capture_output=True, text=True, timeout=TIMEOUT, check=False)

    def complaint(self):
        checked = self.run_node("--config", self.nodes.config(1), "--check-config")
        self.assertEqual(checked.returncode, 2 if checked.stderr else 0)
        return checked.stderr

    def test_a_running_cluster_gets_a_secret_and_changes_it(self):
        self.nodes.start(1, 2, 3)
        for node in (1, 2, 3):
            self.nodes.ask(node, ("SET", "step", "none"))
        for text in (OLD + "unproven\n", OLD, OLD + NEW, NEW):
            self.write(text)
            for node in (1, 2, 3):
                self.nodes.stop(node)
                self.nodes.ask(node % 3 + 1, ("SET", "step", f"{node} {text}"))  # needs both of the others
                self.nodes.start(node)
                self.assertEqual(self.nodes.ask(node, ("GET", "step")), [f"{node} {text}"])
        self.assertNotIn("refused this node", self.nodes.log(1))
        self.nodes.stop(3)
        self.write(OLD)
        self.nodes.start(3)
        deadline = time.monotonic() + TIMEOUT
        while "it has a different secret" not in self.nodes.log(3):
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.05)
        self.assertIn("CLUSTERDOWN", str(self.nodes.try_once(3, ("GET", "step"))))
        self.assertNotIn(OLD.strip(), self.nodes.log(3))

    def test_a_stranger_cannot_flood_the_log_with_invalid_text(self):
        self.write(OLD)
        self.nodes.start(1, 2, 3)
        self.nodes.ask(1, ("SET", "k", "v"))
        # This is a valid frame with a Hello whose field `refusal` is the byte 0xff.
        frame = bytes.fromhex("50535831 04000000 05000000 7d1df5f0 ca4dd027 12032a01 ff")
        before = self.nodes.log(1).count("\n")
        for _ in range(200):
            with socket.create_connection(("127.0.0.1", self.nodes.node(1).peer_port), TIMEOUT) as stranger:
                stranger.sendall(frame)
                while stranger.recv(4096):
                    pass
        self.nodes.stop(1)
        self.assertLess(self.nodes.log(1).count("\n") - before, 100, self.nodes.log(1)[-1000:])

    def test_nodes_beyond_loopback_need_one(self):
        config = pathlib.Path(self.nodes.config(1))
        config.write_text(config.read_text("utf-8").replace("127.0.0.1", "192.0.2.1"), "utf-8")
        self.assertIn(f"paxosstored --new-secret {self.file}", self.complaint())
        self.assertEqual(self.run_node("--new-secret", self.file).returncode, 0)
        self.assertEqual(self.complaint(), "")
        key = self.file.read_bytes()
        self.assertEqual(self.run_node("--new-secret", self.file).returncode, 1)
        self.assertEqual(self.file.read_bytes(), key)

    def test_a_bad_file_is_named(self):
        for text, mode, words in (("# ours\nhunter2\n", 0o600, ":2: a key has at least 32"), ("", 0o600, ": has no key"),
                                  (OLD + NEW + OLD, 0o600, ":3: more than two keys"), (OLD, 0o644, ": is accessible to all users")):
            self.write(text, mode)
            self.assertIn(f"{self.file}{words}", self.complaint())
        self.nodes.configure("test", 'peers { secret_file: "gone" }')
        self.assertIn(str(self.file.with_name("gone")), self.complaint())


if __name__ == "__main__":
    Secret.binary = sys.argv.pop(1)
    unittest.main()
