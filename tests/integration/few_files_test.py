#!/usr/bin/python3
"""usage: few_files_test.py PATH/TO/paxosstored

More clients come than the node may have open files: it keeps those that its storage and the other nodes need.
"""

import os
import socket
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from live import resp  # noqa: E402
from timeouts import ANSWER  # noqa: E402
from real_nodes import RealNodes  # noqa: E402

FILES, CLIENTS = 200, 300
VALUE = "x" * 20_000


class FewFiles(unittest.TestCase):
    binary = None

    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="few-files-")
        self.addCleanup(folder.cleanup)
        limited = os.path.join(folder.name, "limited")
        with open(limited, "w", encoding="utf-8") as file:
            file.write(f'#!/bin/sh\nulimit -n {FILES}\nexec "{self.binary}" "$@"\n')
        os.chmod(limited, 0o755)
        self.nodes = RealNodes(limited, folder.name, settings='store { segment_size: "1MiB" }')
        self.addCleanup(self.nodes.end)

    def test_clients_leave_the_storage_its_files(self):
        self.nodes.start(1, 2, 3)
        self.nodes.ask(1, ("SET", "k", "v"))
        with resp.Client(self.nodes.port, timeout=ANSWER) as first:
            for _ in range(CLIENTS):
                self.addCleanup(socket.create_connection(("127.0.0.1", self.nodes.port)).close)
            for i in range(500):  # needs new files of the log
                while (reply := first.pipeline([("SET", f"k{i}", VALUE)])[0]) != "OK":
                    self.assertIn("timed out", str(reply))  # on a slow machine
        self.nodes.kill(2)
        self.nodes.start(2)
        self.nodes.ask(2, ("GET", "k"))
        self.nodes.kill(3)
        self.nodes.ask(2, ("SET", "k", "node 1 has taken the new connection"))
        self.assertNotIn("open files", self.nodes.log(1).split("ready: ", 1)[1])

    def test_more_clients_than_files_are_not_allowed_later_either(self):
        self.nodes.start(1, 2, 3)
        self.nodes.ask(1, ("SET", "k", "v"))
        self.assertIsInstance(self.nodes.try_once(1, ("CONFIG", "SET", "maxclients", 10_000))[0], resp.RespError)


if __name__ == "__main__":
    FewFiles.binary = os.path.abspath(sys.argv.pop(1))
    unittest.main()
