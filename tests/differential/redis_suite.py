#!/usr/bin/python3
"""usage: redis_suite.py PATH/TO/paxosstored PATH/TO/paxosctl

Runs the tests on data that Redis has for itself, unchanged, at three nodes. What fails has to stand in
redis_suite_known.txt, with the reason. Afterwards the copies of all three nodes hold the same data.

The tests come with Debian's source package of Redis. PAXOSSTORE_REDIS_SOURCE names a folder that has them already. Without
both, or without tclsh, this is skipped. Takes about ten minutes.
"""

import glob
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, ".."), os.path.join(HERE, "..", "integration")]

from real_nodes import RealNodes  # noqa: E402

SKIPPED = 77
UNITS = ("type/string", "type/incr", "type/hash", "type/list", "type/list-2", "type/list-3", "type/set", "type/zset", "type/stream",
         "type/stream-cgroups", "expire", "scan", "sort", "multi", "bitops", "bitfield", "keyspace", "dump")
# What needs another kind of server is marked in the tests themselves.
TAGS = "-needs:repl -needs:debug -needs:save -needs:config-maxmemory -external:skip -cluster:skip"
COLOURS = re.compile(r"\x1b\[[0-9;]*m")


def fetch(folder):
    """The unpacked source package; nothing if it cannot be had."""
    parts = os.path.join(folder, "parts")
    os.makedirs(parts)
    os.makedirs(os.path.join(folder, "lists", "partial"))
    for path in glob.glob("/etc/apt/sources.list.d/*.sources"):
        with open(path, encoding="utf-8") as file, open(os.path.join(parts, os.path.basename(path)), "w", encoding="utf-8") as copy:
            copy.write(re.sub(r"(?m)^Types:.*", "Types: deb-src", file.read()))
    apt = ["apt-get", "-o", "Dir::Etc::sourcelist=/dev/null", "-o", f"Dir::Etc::sourceparts={parts}",
           "-o", f"Dir::State::lists={folder}/lists"]
    for words in (["update"], ["--download-only", "source", "redis"]):
        if subprocess.run(apt + words, cwd=folder, capture_output=True, check=False).returncode != 0:
            return None
    archives = glob.glob(os.path.join(folder, "redis_*.orig.tar.gz"))
    if not archives:
        return None
    subprocess.run(["tar", "xzf", archives[0]], cwd=folder, check=True)
    return glob.glob(os.path.join(folder, "redis-*"))[0]


def known_failures():
    """{unit: [pattern]}"""
    known = {}
    with open(os.path.join(HERE, "redis_suite_known.txt"), encoding="utf-8") as file:
        for line in file:
            if line.strip() and not line.startswith("#"):
                unit, pattern, _ = line.split("|")
                known.setdefault(unit.strip(), []).append(pattern.strip())
    return known


def run_unit(source, port, unit, known):
    """(passed, unexpected failures)"""
    done = subprocess.run(
        ["./runtest", "--host", "127.0.0.1", "--port", str(port), "--singledb", "--ignore-encoding", "--ignore-digest", "--durable",
         "--tags", TAGS, "--single", f"unit/{unit}", "--clients", "1", "--timeout", "600"],
        cwd=source, capture_output=True, text=True, errors="replace", check=False)
    lines = COLOURS.sub("", done.stdout).splitlines()
    failed = [line for line in lines if line.startswith(("[err]", "[exception]", "*** [TIMEOUT]"))]
    new = [line for line in failed if not any(pattern in line for pattern in known.get(unit, []))]
    passed = sum(line.startswith("[ok]") for line in lines)
    print(f"{unit:20} {passed:4} passed, {len(failed)} failed" + "".join(f"\n    new: {line[:200]}" for line in new), flush=True)
    return passed, new


def copies_differ(nodes, paxosctl):
    """What each node holds is written out, from its folder alone."""
    time.sleep(3)  # the last entries are on their way
    nodes.stop(1, 2, 3)
    copies = [subprocess.run([paxosctl, "export", "--allow-minority", nodes.data(i)], capture_output=True, check=True).stdout for i in (1, 2, 3)]
    print(f"the nodes hold {len(copies[0])}, {len(copies[1])} and {len(copies[2])} bytes")
    return len(set(copies)) > 1


def main(paxosstored, paxosctl):
    if shutil.which("tclsh") is None:
        print("there is no tclsh")
        return SKIPPED
    with tempfile.TemporaryDirectory(prefix="redis-suite-") as folder:
        source = os.environ.get("PAXOSSTORE_REDIS_SOURCE") or fetch(folder)
        if source is None:
            print("Debian's source package of Redis cannot be had")
            return SKIPPED
        nodes = RealNodes(paxosstored, folder)
        try:
            nodes.start(1, 2, 3)
            nodes.ask(1, ("RPUSH", "warm", "up"))
            known, passed, new = known_failures(), 0, []
            for unit in UNITS:
                of_unit, new_ones = run_unit(source, nodes.port, unit, known)
                passed += of_unit
                new += new_ones
            differ = copies_differ(nodes, paxosctl)
        finally:
            nodes.end()
    print(f"{passed} tests of Redis passed; {len(new)} new failures; the nodes hold {'different' if differ else 'the same'} data")
    return 1 if new or differ else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
