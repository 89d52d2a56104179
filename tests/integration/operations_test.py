#!/usr/bin/python3
"""usage: operations_test.py PATH/TO/paxosstored PATH/TO/paxosctl

What docs/OPERATIONS.md tells operators to do, done on real nodes; and what happens to those who forget it.
"""

import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from live.resp import RespError  # noqa: E402
from timeouts import TIMEOUT, SLOWNESS  # noqa: E402
from real_nodes import RealNodes  # noqa: E402

KEYS = 500
SMALL = 'store { segment_size: "1MiB" }'
# `paxosctl health`
MAY_TAKE_ONE_DOWN, SERVES, DOES_NOT_SERVE = 0, 1, 2

# A key of each type, as (how it is written, how it is read, what that gives); "%" is the key.
EACH_TYPE = [("SET % v", "GET %", "v"), ("HSET % f v", "HGETALL %", ["f", "v"]), ("RPUSH % a b", "LRANGE % 0 -1", ["a", "b"]),
             ("SADD % m", "SMEMBERS %", ["m"]), ("ZADD % 2 m", "ZRANGE % 0 -1 WITHSCORES", ["m", "2"]),
             ("XADD % 1-1 f v", "XRANGE % - +", [["1-1", ["f", "v"]]])]
# Keys that share a tag are stored in another way than those that are alone.
TYPED = [(write.replace("%", key).split(), read.replace("%", key).split(), value)
         for i, (write, read, value) in enumerate(EACH_TYPE) for key in (f"typed{i}", f"{{shared}}{i}")]

HEARD = 2 * SLOWNESS  # seconds after which the nodes have told each other how they are


def segment_number(path):
    """Of the segment that was last in this slot; 0 if none was (storage/FORMAT.md)."""
    with open(path, "rb") as slot:
        slot.seek(64 + 12)
        return int.from_bytes(slot.read(4), "little")


class Operations(unittest.TestCase):
    paxosstored = paxosctl = None

    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="operations-")
        self.addCleanup(folder.cleanup)
        self.nodes = RealNodes(self.paxosstored, folder.name, "shop", SMALL)
        self.addCleanup(self.nodes.end)

    def ctl(self, *words, **options):
        return subprocess.run([self.paxosctl, *words], capture_output=True, text=True, check=False, **options)

    def health(self, wanted):
        """Asks until the verdict is `wanted`; what was printed."""
        deadline = time.monotonic() + TIMEOUT
        while True:
            said = self.ctl("health", self.nodes.config(1))
            if said.returncode == wanted:
                return said.stdout
            self.assertLess(time.monotonic(), deadline, said.stdout + said.stderr)

    def write(self, number, prefix=""):
        self.nodes.ask(number, *[("SET", f"{prefix}key{i}", f"{prefix}value{i}") for i in range(KEYS)])
        self.nodes.ask(number, *[("HSET", f"{prefix}cart{i}", "item", i) for i in range(20)])
        self.nodes.ask(number, *[("HSET", f"{prefix}cart{i}", "price", 10 * i) for i in range(20)])
        if not prefix:
            self.nodes.ask(number, ("TABLE.CREATE", "orders", "id", "INT64", "KEY", "who", "TEXT", "NOT", "NULL", "paid", "BOOL"),
                           ("TABLE.UPSERT", "orders", "id", 7, "who", "Ada"), ("SET", "", "no name"),
                           ("SET", "session", "s", "EX", 10_000), *[write for write, _, _ in TYPED])

    def check(self, number, prefix=""):
        values = self.nodes.ask(number, *[("GET", f"{prefix}key{i}") for i in range(KEYS)])
        self.assertEqual(values, [f"{prefix}value{i}" for i in range(KEYS)])
        prices = self.nodes.ask(number, *[("HGET", f"{prefix}cart{i}", "price") for i in range(20)])
        self.assertEqual(prices, [str(10 * i) for i in range(20)])
        if not prefix:
            row, unnamed, left = self.nodes.ask(number, ("TABLE.GET", "orders", 7), ("GET", ""), ("TTL", "session"))
            self.assertEqual(row, ["id", 7, "who", "Ada", "paid", None])
            self.assertEqual(unnamed, "no name")
            self.assertGreater(left, 9_000)
            self.assertEqual(self.nodes.ask(number, *[read for _, read, _ in TYPED]), [value for _, _, value in TYPED])

    def test_one_node_after_the_other_may_be_taken_down(self):
        self.nodes.start(1, 2, 3)
        self.write(1)
        for number in (1, 2, 3):
            self.assertIn("any one node may be taken down now", self.health(MAY_TAKE_ONE_DOWN))
            self.nodes.stop(number)
            self.assertIn("Take no other node down now", self.health(SERVES))
            self.write(number % 3 + 1, f"without{number}-")
            self.nodes.start(number)
        self.health(MAY_TAKE_ONE_DOWN)
        self.nodes.stop(1, 2)
        self.health(DOES_NOT_SERVE)

    def test_a_node_that_stood_still_serves_at_once(self):
        self.nodes.configure("shop", "peers { silent_heartbeats: 60 }")
        self.nodes.start(1, 2, 3)
        self.health(MAY_TAKE_ONE_DOWN)
        for seconds in (7, 7.5):  # at least once the next heartbeat is far
            self.nodes.pause(1)
            time.sleep(seconds)
            self.nodes.running[1].send_signal(signal.SIGCONT)
            for _ in range(100):
                self.assertEqual(self.nodes.try_once(1, ("SET", "k", "v")), ["OK"])
                time.sleep(0.01)

    def test_a_replaced_machine_gets_everything_back(self):
        self.nodes.start(1, 2, 3)
        self.write(1)
        self.nodes.kill(3)
        shutil.rmtree(self.nodes.data(3))
        self.nodes.start(3)
        self.health(MAY_TAKE_ONE_DOWN)
        self.nodes.stop(1)
        self.check(3)
        self.nodes.ask(2, ("SET", "new", "v"))
        time.sleep(HEARD)
        self.assertRegex(self.nodes.log(3), "[0-9]+ objects were missing or stale")

    def test_an_old_folder_is_not_believed(self):
        self.nodes.start(1, 2, 3)
        self.write(1)
        self.nodes.stop(2)
        shutil.copytree(self.nodes.data(2), self.nodes.data("-backup"))
        self.nodes.start(2)
        self.write(2, "later-")
        self.health(MAY_TAKE_ONE_DOWN)
        time.sleep(HEARD)  # the others have heard how long its log is
        self.nodes.stop(2)
        shutil.rmtree(self.nodes.data(2))
        shutil.copytree(self.nodes.data("-backup"), self.nodes.data(2))
        self.nodes.start(2)
        self.health(MAY_TAKE_ONE_DOWN)
        self.assertIn("the data directory is stale", self.nodes.log(2))
        self.nodes.stop(3)
        self.check(2)
        self.check(2, "later-")
        self.nodes.ask(1, ("SET", "new", "v"))

    def end_of_log(self, number):
        shard = os.path.join(self.nodes.data(number), "shard-0")
        return max((os.path.join(shard, name) for name in os.listdir(shard) if name.startswith("log-")), key=segment_number)

    def test_a_missing_end_of_the_log_is_noticed(self):
        self.nodes.start(1, 2, 3)
        self.write(1)
        time.sleep(HEARD)
        self.nodes.stop(3)
        self.nodes.ask(1, *[("SET", f"key{i}", "x" * 5000) for i in range(KEYS)])
        self.nodes.stop(1, 2)
        os.remove(self.end_of_log(1))
        self.check_that_node_1_has_forgotten("x" * 5000)

    def test_an_older_end_of_the_log_is_noticed(self):
        self.nodes.start(1, 2, 3)
        self.write(1)
        time.sleep(HEARD)
        self.nodes.stop(3)
        end = self.end_of_log(1)
        shutil.copy(end, self.nodes.folder)
        self.nodes.ask(1, ("SET", "key1", "new"))
        time.sleep(HEARD)
        self.nodes.stop(1, 2)
        self.assertEqual(self.end_of_log(1), end)
        shutil.copy(os.path.join(self.nodes.folder, os.path.basename(end)), end)
        self.check_that_node_1_has_forgotten("new")

    def check_that_node_1_has_forgotten(self, value):
        self.nodes.start(1, 3)  # neither knows what has been acknowledged since node 3 went
        time.sleep(HEARD)
        # A slow build gets so much time that node 3 does not even try any more.
        refusal = "no quorum answered" if SLOWNESS == 1 else "cannot reach a quorum"
        self.assertIn(refusal, str(self.nodes.try_once(3, ("SET", "key1", "y"))[0]))
        self.nodes.start(2)
        self.health(MAY_TAKE_ONE_DOWN)
        self.assertEqual(self.nodes.ask(3, ("GET", "key1")), [value])

    def damage(self, number):
        with open(os.path.join(self.nodes.data(number), "shard-0", "log-000001"), "r+b") as log:
            log.seek(3000)  # in what was written first
            byte = log.read(1)[0]
            log.seek(3000)
            log.write(bytes([byte ^ 1]))

    def test_keys_that_most_nodes_have_forgotten_are_recovered(self):
        self.nodes.start(1, 2, 3)
        self.write(1)
        time.sleep(HEARD)
        self.nodes.kill(2, 3)
        self.damage(2)
        self.damage(3)
        self.nodes.start(2, 3)
        time.sleep(HEARD)
        self.assertNotEqual(self.nodes.try_once(2, ("GET", "key1"))[0], "value1")
        self.assertEqual(self.ctl("recover-keys", self.nodes.config(1), stdin=subprocess.DEVNULL).returncode, 2)
        said = self.ctl("recover-keys", self.nodes.config(1), "--yes")
        self.assertEqual(said.returncode, 0, said.stdout + said.stderr)
        self.check(2)
        self.health(MAY_TAKE_ONE_DOWN)
        self.assertIn("No key is recovering", self.ctl("recover-keys", self.nodes.config(1)).stdout)

    def recover(self, *left, damaged=False):
        target = os.path.join(self.nodes.folder, "recovered")
        said = self.ctl("recover", *[self.nodes.data(number) for number in left], "--cluster", "shop-2", "--to", target, "--yes")
        self.assertEqual(said.returncode, 1 if damaged else 0, said.stdout + said.stderr)
        for number in (1, 2, 3):
            shutil.rmtree(self.nodes.data(number), ignore_errors=True)
            shutil.copytree(os.path.join(target, f"node-{number}"), self.nodes.data(number))
        self.nodes.configure("shop-2", SMALL)
        return said.stdout

    def test_a_lost_majority_is_recovered_from(self):
        self.nodes.start(1, 2, 3)
        self.write(1)
        self.check(2)  # what it does not have yet it gets now; otherwise it might be lost with the others
        self.nodes.kill(1, 2, 3)
        shutil.copytree(self.nodes.data(3), self.nodes.data("-old"))
        for number in (1, 3):
            shutil.rmtree(self.nodes.data(number))
        self.nodes.start(1, 2, 3)
        time.sleep(HEARD)
        self.assertIn("not done", str(self.nodes.try_once(2, ("SET", "key1", "x"))[0]))
        self.nodes.kill(1, 2, 3)
        self.assertIn("the directories hold the complete data of 1 of them", self.recover(2))
        self.nodes.start(1, 2, 3)
        self.check(1)
        self.health(MAY_TAKE_ONE_DOWN)
        self.write(3, "after-")
        # A disk of before turns up.
        self.nodes.stop(3)
        shutil.rmtree(self.nodes.data(3))
        shutil.copytree(self.nodes.data("-old"), self.nodes.data(3))
        self.nodes.start(3)
        self.assertEqual(self.nodes.running.pop(3).wait(TIMEOUT), 1)
        self.assertIn("the data directory belongs to node 3 of cluster 'shop'", self.nodes.log(3))

    def test_recover_says_beforehand_that_elements_are_in_none_of_the_folders(self):
        for number in self.nodes.numbers:
            file = pathlib.Path(self.nodes.config(number))
            file.write_text(file.read_text("utf-8").replace("consensus { ", 'consensus { copy_rate: "64KiB" '), "utf-8")
        self.nodes.start(1, 2, 3)
        self.health(MAY_TAKE_ONE_DOWN)
        self.nodes.stop(3)
        for i in range(100):
            self.nodes.ask(1, ("HSET", "big", i, "v" * 100_000))
        self.nodes.start(3)
        self.nodes.stop(2)
        shutil.rmtree(self.nodes.data(2))
        self.nodes.start(2)
        deadline = time.monotonic() + TIMEOUT
        while len(re.findall(r"(?m)^ *[23] +3 .*1 objects to restore", self.ctl("health", self.nodes.config(1)).stdout)) < 2:
            self.assertLess(time.monotonic(), deadline)
        self.nodes.stop(1, 2, 3)
        said = self.ctl("recover", self.nodes.data(2), self.nodes.data(3), "--cluster", "new", "--to", self.nodes.data(9),
                        stdin=subprocess.DEVNULL)
        self.assertIn("1 objects are partly or completely lost", said.stdout)
        self.assertNotIn("No acknowledged write is lost", said.stdout)
        left = int(re.search(r"big: key big has (\d+) elements instead of 100", said.stdout)[1])
        self.assertGreater(left, 0)
        said = self.ctl("recover", self.nodes.data(2), self.nodes.data(3), "--cluster", "new", "--to", self.nodes.data(9), "--yes")
        self.assertEqual(said.returncode, 1, said.stderr)
        for number in self.nodes.numbers:
            shutil.rmtree(self.nodes.data(number))
            os.rename(os.path.join(self.nodes.data(9), f"node-{number}"), self.nodes.data(number))
        self.nodes.configure("new", SMALL)
        self.nodes.start(1, 2, 3)
        self.assertTrue(self.nodes.ask(1, ("HLEN", "big"), ("HVALS", "big")) == [left, ["v" * 100_000] * left])

    def test_what_is_recovered_may_have_another_number_of_nodes(self):
        self.nodes.start(1, 2, 3)
        self.write(1)
        self.nodes.stop(1, 2, 3)
        target = os.path.join(self.nodes.folder, "recovered")
        said = self.ctl("recover", *[self.nodes.data(number) for number in (1, 2, 3)], "--cluster", "alone", "--nodes", "1",
                        "--to", target, "--yes")
        self.assertEqual(said.returncode, 0, said.stdout + said.stderr)
        shutil.rmtree(self.nodes.data(1))
        shutil.copytree(os.path.join(target, "node-1"), self.nodes.data(1))
        self.nodes.configure("alone", SMALL)
        with open(self.nodes.config(1), encoding="utf-8") as file:
            lines = [line for line in file if not re.match(r"nodes { id: [23] ", line)]
        with open(self.nodes.config(1), "w", encoding="utf-8") as file:
            file.writelines(lines)
        self.nodes.start(1)
        self.check(1)

    def test_who_can_vote_on_no_key_is_no_voter(self):
        self.nodes.start(1, 2, 3)
        self.write(1)
        self.nodes.kill(1, 2, 3)
        for number in (1, 3):
            shutil.rmtree(self.nodes.data(number))
        self.nodes.start(1, 2, 3)
        time.sleep(HEARD)
        self.assertIsInstance(self.nodes.try_once(2, ("SET", "another", "x"))[0], RespError)
        self.assertIn("quorum_reachable:0", self.nodes.try_once(2, ("INFO", "consensus"))[0])
        self.health(DOES_NOT_SERVE)

    def test_of_a_damaged_copy_everything_counts_that_can_be_read(self):
        self.nodes.start(1, 2, 3)
        self.write(1)
        self.nodes.stop(2)
        self.nodes.ask(1, *[("SET", f"key{i}", "newer") for i in range(KEYS)])
        self.nodes.kill(1, 3)
        self.damage(1)
        said = self.ctl("export", "--allow-minority", self.nodes.data(1))
        self.assertEqual(said.returncode, 1, said.stderr)
        self.assertIn("is damaged", said.stderr)
        self.assertIn("the directories hold the complete data of 1 of them", self.recover(1, 2, damaged=True))
        self.nodes.start(1, 2, 3)
        self.assertEqual(set(self.nodes.ask(1, *[("GET", f"key{i}") for i in range(KEYS)])), {"newer"})

    def test_a_backup_says_if_the_node_was_not_complete(self):
        self.nodes.start(1, 2, 3)
        self.write(1)
        self.nodes.stop(1)
        self.nodes.kill(3)
        shutil.rmtree(self.nodes.data(3))
        self.nodes.start(3)
        self.health(DOES_NOT_SERVE)  # node 3 waits for node 1, and node 2 is alone
        self.nodes.ask(3, ("PING",))
        self.nodes.stop(3)
        said = self.ctl("export", "--allow-minority", self.nodes.data(3))
        self.assertEqual(said.returncode, 1, said.stderr)
        self.assertIn("had not finished recovering", said.stderr)

    def test_a_backup_that_may_be_wrong_is_not_called_done(self):
        self.nodes.start(1, 2, 3)
        self.nodes.ask(1, ("SET", "long", "x" * 100_000))
        self.health(MAY_TAKE_ONE_DOWN)
        self.nodes.stop(1, 2, 3)
        with open("/dev/full", "wb") as full:
            done = subprocess.run([self.paxosctl, "export", "--allow-minority", self.nodes.data(1)], stdout=full, stderr=subprocess.DEVNULL, check=False)
        self.assertEqual(done.returncode, 2)
        identity = pathlib.Path(self.nodes.data(2), "IDENTITY")
        identity.write_text(identity.read_text("utf-8").replace("shop", "club"), "utf-8")
        said = self.ctl("export", "--allow-minority", self.nodes.data(1), self.nodes.data(2))
        self.assertEqual((said.returncode, "belongs to a different cluster" in said.stderr), (2, True), said.stderr)
        identity.unlink()
        said = self.ctl("export", "--allow-minority", self.nodes.data(2))
        self.assertEqual((said.returncode, "that all keys are present" in said.stderr), (1, True), said.stderr)

    def test_backups_of_different_hours_become_one_cluster(self):
        self.nodes.start(1, 2, 3)
        for number in (1, 2, 3):
            self.write(number, f"hour{number}-")
            self.health(MAY_TAKE_ONE_DOWN)
            self.nodes.stop(number)
            shutil.copytree(self.nodes.data(number), self.nodes.data(f"-hour{number}"))
            self.nodes.start(number)
        self.nodes.end()
        for number in (1, 2, 3):
            shutil.rmtree(self.nodes.data(number))
            shutil.copytree(self.nodes.data(f"-hour{number}"), self.nodes.data(number))
        self.recover(1, 2, 3)
        self.nodes.start(1, 2, 3)
        for number in (1, 2, 3):
            self.check(1, f"hour{number}-")

    def test_keys_go_out_as_commands_and_come_in_again(self):
        self.nodes.start(1, 2, 3)
        self.write(1)
        self.assertRegex(self.nodes.ask(1, ("INFO", "keyspace"))[0], r"keys=\d+,expires=1,")
        refused = self.ctl("export", "--allow-minority", self.nodes.data(3))
        self.assertEqual(refused.returncode, 2)
        self.assertIn("a running node is using this directory", refused.stderr)
        self.nodes.stop(3)
        commands = subprocess.run([self.paxosctl, "export", "--allow-minority", self.nodes.data(3)], capture_output=True, check=True)
        self.assertTrue(re.search(rb"\d+ objects, \d+ commands", commands.stderr), commands.stderr)
        self.nodes.end()
        for number in (1, 2, 3):
            shutil.rmtree(self.nodes.data(number))
        self.nodes.start(1, 2, 3)
        self.nodes.ask(1, ("GET", "key1"))
        port = str(self.nodes.port)
        said = subprocess.run(["redis-cli", "-p", port, "--pipe"], input=commands.stdout, capture_output=True, check=True)
        self.assertIn(b"errors: 0", said.stdout)
        self.check(2)


if __name__ == "__main__":
    Operations.paxosstored, Operations.paxosctl = (os.path.abspath(sys.argv.pop(1)) for _ in range(2))
    unittest.main()
