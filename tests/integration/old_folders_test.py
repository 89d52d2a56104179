#!/usr/bin/python3
"""usage: old_folders_test.py PATH/TO/paxosstored PATH/TO/paxosctl

Today's programs on data folders of formats that they do not support: they refuse with a sentence and leave every file as it was.
"""

import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from real_nodes import RealNodes  # noqa: E402
from timeouts import TIMEOUT  # noqa: E402

# This file names the process that runs in a folder.
LOCK = "LOCK"


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (crc & 1) * 0x82F63B78
    return crc ^ 0xFFFFFFFF


class OldFolders(unittest.TestCase):
    paxosstored = paxosctl = None

    def setUp(self):
        folder = self.enterContext(tempfile.TemporaryDirectory(prefix="old-folders-"))
        self.nodes = RealNodes(self.paxosstored, folder, settings='store { segment_size: "1MiB" }')
        self.addCleanup(self.nodes.end)
        self.nodes.start(1, 2, 3)
        self.nodes.ask(1, ("SET", "key", "value"))
        self.data = pathlib.Path(self.nodes.data(1))

    def files(self):
        return {path: path.read_bytes() for path in self.data.rglob("*") if path.is_file() and path.name != LOCK}

    def refused(self, code, *command):
        """Returns what the program says instead of working. It must not change any file."""
        before = self.files()
        done = subprocess.run(command, capture_output=True, text=True, timeout=TIMEOUT, check=False)
        self.assertEqual(done.returncode, code, done.stderr)
        after = self.files()
        self.assertEqual([path for path in before | after if before.get(path) != after.get(path)], [])
        return done.stderr

    def refused_by_node(self):
        return self.refused(1, self.paxosstored, "--config", self.nodes.config(1))

    def test_a_folder_of_an_older_or_newer_format_is_refused_untouched(self):
        self.nodes.stop(1)
        identity = self.data / "IDENTITY"
        sound = identity.read_text("utf-8")
        for named, why in ((", format 11", "has data format 11, and the oldest supported format is 12"),
                           ("", "has data format 3, and the oldest supported format is 12"),
                           (", format 16", "has data format 16, and the newest supported format is 15")):
            identity.write_text(re.sub(r", format \d+", named, sound), "utf-8")
            self.assertIn(why, self.refused_by_node())
            self.assertIn(why, self.refused(2, self.paxosctl, "export", "--allow-minority", self.data))
        identity.write_text(sound, "utf-8")
        self.nodes.start(1)
        self.assertEqual(self.nodes.ask(1, ("GET", "key")), ["value"])

    def test_a_file_of_an_unknown_format_is_no_damage(self):
        self.nodes.stop(1)
        with open(self.data / "shard-0" / "log-000001", "r+b") as segment:
            checked = (2).to_bytes(4, "little") + segment.read(64)[16:]
            segment.seek(8)
            segment.write(crc32c(checked).to_bytes(4, "little") + checked)
        said = self.refused_by_node()
        self.assertIn("/shard-0: log-000001: is a log segment of format 2, and this version reads 3", said)
        self.assertIn("start the version that wrote it", said)

    def test_a_node_says_which_formats_it_has(self):
        said = subprocess.run([self.paxosstored, "--version"], capture_output=True, text=True, check=True).stdout
        name, version = said.splitlines()[0].split(" ", 1)
        self.assertEqual(name, "paxosstored")
        self.assertRegex(version, r"\(commit .+, data format 15\)$")
        self.assertRegex(said, r"(?m)^files: log segment 3, .*\nprotocol between nodes: 7 to 9$")
        self.assertIn(f" paxosstored {version}: node 1 ", self.nodes.log(1))
        self.assertIn(f"paxosstore_version:{version}\r\n", self.nodes.ask(1, ("INFO", "server"))[0])


if __name__ == "__main__":
    OldFolders.paxosstored, OldFolders.paxosctl = os.path.abspath(sys.argv.pop(1)), os.path.abspath(sys.argv.pop(1))
    unittest.main()
