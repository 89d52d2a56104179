#!/usr/bin/python3
"""usage: old_folders_test.py PATH/TO/paxosstored

Today's nodes on the data folders of earlier builds, and on those of later ones: all keys are there, or the node refuses
with a sentence and leaves every file as it was.
"""

import os
import pathlib
import subprocess
import sys
import tarfile
import tempfile
import time
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from timeouts import TIMEOUT  # noqa: E402
from real_nodes import RealNodes  # noqa: E402

FOLDERS = os.path.join(HERE, "..", "data", "folders")
# Who runs there now.
LOCK = "LOCK"


class OldFolders(unittest.TestCase):
    binary = None

    def unpack(self, build, settings=""):
        folder = tempfile.TemporaryDirectory(prefix="old-folders-")
        self.addCleanup(folder.cleanup)
        self.folder = folder.name
        with tarfile.open(os.path.join(FOLDERS, build + ".tar.xz")) as archive:
            archive.extractall(self.folder)
        self.nodes = RealNodes(self.binary, self.folder, "t21100", 'store { segment_size: "1MiB" }\n' + settings)
        self.addCleanup(self.nodes.end)

    def files(self, number):
        """{path: contents} of a data folder."""
        found = {}
        for folder, _, names in os.walk(os.path.join(self.folder, f"d{number}")):
            for name in names:
                if name != LOCK:
                    with open(os.path.join(folder, name), "rb") as file:
                        found[os.path.relpath(os.path.join(folder, name), self.folder)] = file.read()
        return found

    def refused(self, number):
        """What the node says instead of starting. No file may be another afterwards."""
        before = self.files(number)
        pathlib.Path(self.nodes.node(number).log).unlink(missing_ok=True)
        self.nodes.start(number)
        code = self.nodes.running[number].wait(TIMEOUT)
        said = self.nodes.log(number)
        self.assertEqual(code, 1, said)
        after = self.files(number)
        self.assertEqual([name for name in before | after if before.get(name) != after.get(name)], [])
        return said

    def ask_all(self, commands):
        return self.nodes.ask(1, *commands)

    def identity(self, number):
        with open(os.path.join(self.folder, f"d{number}", "IDENTITY"), encoding="utf-8") as file:
            return file.read()

    def set_format(self, number, old, new):
        text = self.identity(number)
        self.assertIn(old, text)
        with open(os.path.join(self.folder, f"d{number}", "IDENTITY"), "w", encoding="utf-8") as file:
            file.write(text.replace(old, new))

    def test_an_unknown_format_is_no_damage(self):
        self.unpack("d546ae4")
        for number in (1, 2, 3):
            said = self.refused(number)
            self.assertIn(f"/d{number}/shard-0: log-000001: is a log segment of format 2, and this version reads 3", said)
            self.assertIn("start the version that wrote it", said)

    def test_the_last_format_is_read_and_no_older_program_may_open_it_any_more(self):
        self.unpack("5821e22")
        old = self.identity(1)
        self.nodes.start(1, 2, 3)
        keys = self.ask_all([("GET", f"key{i}") for i in range(1000)])
        self.assertEqual(keys, [f"value{i}" for i in range(1000)])
        fields = self.ask_all([("HGET", f"hash{i}", "f") for i in range(20)])
        self.assertEqual(fields, [f"v{i}" for i in range(20)])
        deadline = time.monotonic() + TIMEOUT
        while "format 13" not in self.identity(1):
            self.assertLess(time.monotonic(), deadline, "the format does not rise")
            time.sleep(0.1)
        self.nodes.stop(1, 2, 3)
        # Builds of before format 4 demand exactly the text that they would write themselves.
        self.assertEqual(self.identity(1), old.replace("\n", ", format 13\n"))
        self.assertIn("had format 3, which this program reads but does not write: it has format 6 now", self.nodes.log(1))
        self.set_format(1, "format 13", "format 14")
        self.assertIn("has data format 14, and this version reads 3 to 13", self.refused(1))

    def test_a_node_says_which_formats_it_has(self):
        said = subprocess.run([self.binary, "--version"], capture_output=True, text=True, check=True).stdout
        name, version = said.splitlines()[0].split(" ", 1)
        self.assertEqual(name, "paxosstored")
        self.assertRegex(version, r"\(commit .+, data format 13\)$")
        self.assertRegex(said, r"(?m)^files: log segment 3, .*\nprotocol between nodes: 4 to 6$")
        self.unpack("5821e22")
        self.nodes.start(1, 2, 3)
        self.assertIn(f"paxosstore_version:{version}\r\n", self.ask_all([("INFO", "server")])[0])
        self.assertIn(f" paxosstored {version}: node 1 ", self.nodes.log(1).splitlines()[0])

    def test_every_engine_reads_what_it_wrote_before_a_crash(self):
        rules = " ".join(f'rules {{ prefix: "{name[0]}" engine: "{name}" }}' for name in ("bitcask", "lsm", "main_delta"))
        self.unpack("d82e9c6", f"engines {{ {rules} }}\n")
        self.nodes.start(1, 2, 3)
        names = [f"{engine}{i}" for engine in "blm" for i in range(20)]
        found = dict(zip(names, self.ask_all([("HGETALL", name) for name in names])))
        for name, flat in found.items():
            i = int(name[1:])
            fields = {f"f{f}": f"v{i}-{f}-2" for f in range(10) if f != 3} | ({} if i % 2 else {"late": "yes"})
            self.assertEqual(dict(zip(flat[::2], flat[1::2])), {} if i == 7 else fields, name)


if __name__ == "__main__":
    OldFolders.binary = os.path.abspath(sys.argv.pop(1))
    unittest.main()
