#!/usr/bin/python3
"""usage: released_data_test.py PATH/TO/paxosstored PATH/TO/paxosctl

Today's programs serve the data directories and restore the backups that releases have written. With WRITE_RELEASE=1, the test
first writes these files for the version of the programs. See tests/data/releases/README.md.
"""

import contextlib
import hashlib
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import time
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from backup_test import READS, WRITES  # noqa: E402
from real_nodes import RealNodes  # noqa: E402
from timeouts import TIMEOUT  # noqa: E402

DATA = pathlib.Path(HERE).parent / "data"
# The small sizes make the engines write their tables and parts, and not only their logs.
SETTINGS = """single_objects { prefixes: "jobs:" databases: 1 }
store { segment_size: "256KiB" zero_chunk_size: "64KiB" spare_segments: 1 }
engines {
  rules { prefix: "bitcask" engine: "bitcask" } rules { prefix: "delta" engine: "main_delta" }
  bitcask { segment_size: "64KiB" } lsm { memtable_size: "64KiB" } main_delta { deltas_max: "64KiB" }
}"""
# Each place is a database and a prefix of keys.
PLACES = [(0, ""), (0, "{lsm}"), (0, "{bitcask}"), (0, "{delta}"), (0, "jobs:"), (1, "")]


def in_all_places(text):
    return [line.strip().replace("%", prefix) for database, prefix in PLACES
            for line in re.split("[;\n]", f"SELECT {database}; {text}")]


def ask(nodes, number, lines):
    return nodes.ask(number, *(line.split() for line in lines))


def run(*command):
    return subprocess.check_output(command, text=True, timeout=4 * TIMEOUT)


def version():
    return run(PAXOSSTORED, "--version").split()[1]


def checksum_of_messages(protocol, count=None):
    lines = (DATA / f"formats/wire-{protocol}.txt").read_bytes().splitlines()[:count]
    return {"protocol": protocol, "count": len(lines), "sha256": hashlib.sha256(b"\n".join(lines)).hexdigest()}


@contextlib.contextmanager
def cluster(settings, release=None, files=()):
    """Starts three nodes in a new folder, into which it first unpacks `files` of a release."""
    with tempfile.TemporaryDirectory(prefix="released-") as folder, contextlib.ExitStack() as stack:
        nodes = RealNodes(PAXOSSTORED, folder, settings=settings)
        stack.callback(nodes.end)
        if release:
            run("tar", "-xf", release / "data.tar.xz", "-C", folder, *files)
        nodes.start(1, 2, 3, flags=["--any-size"])
        deadline = time.monotonic() + TIMEOUT
        for number in nodes.numbers:
            while "single_objects_state:agreed" not in nodes.ask(number, ("INFO",))[0]:
                assert time.monotonic() < deadline, nodes.log(number)
                time.sleep(0.05)
            nodes.ask(number, ("CLUSTER", "BACKUP", 0))  # This succeeds when all nodes have met.
        yield nodes


def write_release():
    release = DATA / "releases" / version()
    assert not (release / "expected.json").exists(), f"{release} is already written"
    release.mkdir(exist_ok=True)
    with cluster(SETTINGS) as nodes:
        ask(nodes, 1, in_all_places(WRITES + "; SET %deleted v"))
        for i in range(24):
            ask(nodes, 1, in_all_places(f"HSET %large {i} {'x' * 8000}"))
        ask(nodes, 2, [*in_all_places("DEL %deleted; HDEL %large 3"), "SET s only-in-database-1"])
        reads = in_all_places(READS + "; EXISTS %deleted; HLEN %large; HSTRLEN %large 0; HSTRLEN %large 23")
        for number in nodes.numbers:
            replies = ask(nodes, number, reads)
        run(PAXOSCTL, "backup", f"127.0.0.1:{nodes.port}", f"{nodes.folder}/backup")
        nodes.kill(3)  # One directory is left as after a crash.
        nodes.stop(1, 2)
        run("tar", "-cJf", release / "data.tar.xz", "-C", nodes.folder, "--owner=0", "--group=0", "--sort=name", "backup", "d1", "d2", "d3")
    messages = checksum_of_messages(int(re.search(r"protocol between nodes:.* (\d+)", run(PAXOSSTORED, "--version"))[1]))
    rows = ",\n".join(map(json.dumps, zip(reads, replies)))
    (release / "expected.json").write_text(
        f'{{"settings": {json.dumps(SETTINGS)},\n"messages": {json.dumps(messages)},\n"replies": [\n{rows}]}}\n', "utf-8")


def releases():
    return [(path.parent, json.loads(path.read_bytes())) for path in sorted(DATA.glob("releases/*/expected.json"))]


class ReleasedData(unittest.TestCase):
    def check_keys(self, nodes, expected):
        reads = [line for line, _ in expected["replies"]]
        for number in nodes.numbers:
            self.assertEqual(list(map(list, zip(reads, ask(nodes, number, reads)))), expected["replies"])
        self.assertEqual(ask(nodes, 1, in_all_places("RPUSH %l c")), ["OK", 4] * len(PLACES))
        self.assertEqual(ask(nodes, 2, ["RPOPLPUSH jobs:l jobs:other", "SELECT 1", "RPOPLPUSH l other"]), ["c", "OK", "c"])

    def test_this_minor_version_has_its_files(self):
        if f"## {version()} (not released yet)" in (DATA.parent.parent / "CHANGELOG.md").read_text():
            self.skipTest("the formats of this version may still change")
        self.assertIn(re.sub(r"\d+$", "0", version()), [release.name for release, _ in releases()])

    def test_data_directories_are_served(self):
        for release, expected in releases():
            with self.subTest(release.name), cluster(expected["settings"], release, ["d1", "d2", "d3"]) as nodes:
                self.check_keys(nodes, expected)

    def test_data_directories_need_no_repair(self):
        """A cluster would hide a file that one node cannot read, by copying its contents from another node."""
        for release, _ in releases():
            with self.subTest(release.name), tempfile.TemporaryDirectory() as folder:
                run("tar", "-xf", release / "data.tar.xz", "-C", folder)
                for name in "d1", "d2", "d3":
                    run(PAXOSCTL, "log", "verify", f"{folder}/{name}")
                    run(PAXOSCTL, "engine", "stats", f"{folder}/{name}")

    def test_backups_are_restored(self):
        for release, expected in releases():
            with self.subTest(release.name), cluster(expected["settings"], release, ["backup"]) as nodes:
                run(PAXOSCTL, "restore", f"127.0.0.1:{nodes.port}", f"{nodes.folder}/backup")
                self.check_keys(nodes, expected)

    def test_the_messages_of_a_release_were_not_rewritten(self):
        """core_wire_test compares the code with these messages, but REWRITE_GOLDEN could change them."""
        for _, expected in releases():
            messages = expected["messages"]
            self.assertEqual(checksum_of_messages(messages["protocol"], messages["count"]), messages)


if __name__ == "__main__":
    PAXOSSTORED, PAXOSCTL = map(os.path.abspath, sys.argv[1:3])
    if os.environ.get("WRITE_RELEASE"):
        write_release()
    unittest.main(argv=[sys.argv[0], *sys.argv[3:]])
