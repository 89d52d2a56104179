#!/usr/bin/python3
"""usage: moves_test.py PATH/TO/paxosstored PATH/TO/paxosctl

"Zones, and slots that move" of docs/OPERATIONS.md, on real nodes.
"""

import os
import pathlib
import re
import shutil
import sys
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from live import resp, writer  # noqa: E402
from machines import MachinesTest  # noqa: E402
from timeouts import TIMEOUT, SLOWNESS  # noqa: E402
from real_nodes import Waiter  # noqa: E402

KEYS = 400


class Moves(MachinesTest):
    def begin(self, settings, zones):
        self.found(settings, zones)
        self.nodes.ask(1, *[("HSET", f"h{i}", "f", i) for i in range(KEYS)])

    def check_keys(self, node):
        self.assertEqual(self.nodes.ask(node, *[("HGET", f"h{i}", "f") for i in range(KEYS)]), [str(i) for i in range(KEYS)])
        self.assertEqual(len(self.nodes.ask(node, ("KEYS", "h*"))[0]), KEYS)

    def cluster(self, verb, *words, asked=2, code=0):
        return self.ctl("cluster", verb, self.nodes.address(asked), *words, code=code)

    def replicas_on_disk(self, node):
        data = self.nodes.data(node)
        folders = [os.path.join(data, name) for name in os.listdir(data) if name.startswith("shard-")]
        return sum(bool(set(os.listdir(folder)) - {"LOCK", "OWNER", "route"}) for folder in folders)

    def keys_at(self, *nodes):
        return [int(re.search(r"\nkeys:(\d+)", self.nodes.ask(node, ("INFO",))[0])[1]) for node in nodes]

    def holders(self, asked, slot):
        ranges = self.nodes.ask(asked, ("CLUSTER", "SLOTS"))[0]
        return next({int(node[2], 16) for node in nodes} for first, last, *nodes in ranges if first <= slot <= last)

    def test_three_nodes_become_six_in_three_zones_and_three_again(self):
        self.begin("shards: 2 threads: 2", "abc")
        load = writer.Writer("w", [self.nodes.ports(i)[1] for i in (1, 4)])
        load.start()
        self.addCleanup(load.stop)
        waiters = [Waiter(self.nodes, 1, "BLPOP", f"queue{i}", 0) for i in range(8)]
        self.assertIn("--zone", self.files("join", 4, node=4, code=2))
        for node, zone in zip((4, 5, 6), "abc"):
            self.join(node, zone=zone)
        self.cluster("add", *map(self.nodes.address, (4, 5, 6)))
        self.assertEqual([self.holders(6, slot) for slot in range(0, 16384, 4096)], [{4, 5, 6}, {2, 3, 4}, {1, 3, 5}, {1, 2, 6}])
        for i, waiter in enumerate(waiters):
            self.nodes.ask(5, ("RPUSH", f"queue{i}", "job"))
            self.assertEqual(waiter.answer(), [f"queue{i}", "job"])
        self.wait_until(lambda: self.run_ctl("health", self.nodes.config(1)).returncode == 0)
        self.nodes.kill(3, 6)
        self.check_keys(4)
        self.assertIn("other nodes hold slots", self.ctl("export", "--allow-minority", self.nodes.data(3), code=2))
        self.assertEqual(self.ctl("export", "--allow-minority", self.nodes.data(3), self.nodes.data(6)).count("HSET"), KEYS)
        self.nodes.start(3, 6)
        self.cluster("remove", "1,2,3")
        for node in (1, 2, 3):
            self.assertEqual(self.nodes.running[node].wait(TIMEOUT), 0)
        load.stop()
        self.assertIsNone(load.gave_up)
        self.assertEqual(writer.lost(load, self.nodes.ports(6)[1]), [])
        self.check_keys(5)

    def test_slots_move_to_another_region_and_back(self):
        self.begin("", ["eu/a", "eu/b", "eu/c"])
        for node, zone in zip((4, 5, 6), "abc"):
            self.join(node, zone=f"us/{zone}")
        abroad = list(map(self.nodes.address, (4, 5, 6)))
        self.assertIn("would hold no slots", self.cluster("add", *abroad, code=2))
        self.assertIn("within 0-16383", self.cluster("move-slots", *abroad, "--slots", "9-16384", code=2))
        self.assertIn("slots 9000: nodes 1,2,3 -> 4,5,6", self.cluster("move-slots", *abroad, "--slots", 9000, "--dry-run"))
        self.assertEqual(self.holders(1, 9000), {1, 2, 3})
        self.cluster("move-slots", *abroad, "--slots", "8192-16383")
        self.assertIn("No slots need to move", self.cluster("rebalance"))
        self.wait_until(lambda: self.holders(1, 9000) == {4, 5, 6} and self.holders(4, 0) == {1, 2, 3})
        self.check_keys(1)
        # Each region serves its own slots without the other one: those of "b" are 3300, of "c" 7365, of "a" 15495.
        self.nodes.kill(1, 2, 3)
        self.nodes.ask(4, ("SET", "a", "us"))
        self.nodes.start(1, 2, 3)
        self.nodes.kill(4, 5, 6)
        self.nodes.ask(1, ("SET", "b", "eu"))
        self.assertIn("CLUSTERDOWN", str(self.nodes.try_once(1, ("GET", "a"))))
        self.wait_until(lambda: "cannot reach a quorum" in str(self.nodes.try_once(1, ("GET", "a"))))
        self.assertEqual(self.nodes.ask(1, ("MGET", "b", "c"), ("WATCH", "b")), [["eu", None], "OK"])
        self.nodes.start(4, 5, 6)
        self.cluster("move-slots", 1, 2, 3, "--groups", 1)
        self.assertIn("still answers", self.files("join", 7, node=4, code=2, zone="us/a"))
        with resp.Client(self.nodes.ports(4)[1], timeout=TIMEOUT) as listener:
            listener.call("SUBSCRIBE", "news")
            self.nodes.ask(2, ("PUBLISH", "news", "also for nodes that hold nothing"))
            self.wait_until(lambda: listener.call("PING")[0] == "message")
        self.nodes.kill(4, 5, 6)
        self.check_keys(3)
        self.assertEqual(self.nodes.ask(2, ("MGET", "a", "b"), ("DBSIZE",)), [["us", "eu"], KEYS + 2])

    def test_the_slots_of_a_dead_node_go_to_the_other_one_of_its_zone(self):
        self.begin("", "abcabc")
        self.nodes.kill(4)
        self.cluster("remove", 4)
        self.assertEqual(self.keys_at(1), [KEYS])
        self.nodes.kill(2, 5)
        self.check_keys(3)

    def test_no_change_counts_on_an_empty_disk_and_health_judges_every_group(self):
        def health():
            return self.run_ctl("health", self.nodes.config(2))

        self.begin("shards: 2 threads: 2", "abc")
        for node, zone in zip((4, 5, 6), "abc"):
            self.join(node, zone=zone)
        self.cluster("move-slots", *map(self.nodes.address, (4, 5, 6)), "--slots", "16000-16383")
        self.wait_until(lambda: health().returncode == 0)
        self.nodes.kill(1, 4)
        shutil.rmtree(self.nodes.data(4))
        self.nodes.start(4)  # It cannot rejoin without node 1, which keeps the configuration.
        self.wait_until(lambda: "until it has heard from node 1" in health().stdout)
        remove = ("cluster", "remove", self.nodes.address(2), 1, "--timeout", 2)
        self.wait_until(lambda: "node 4" in self.run_ctl(*remove).stderr)
        self.assertEqual(self.holders(2, 0), {1, 2, 3})
        self.check_keys(2)
        self.wait_until(lambda: health().returncode == 1)
        self.nodes.kill(5)  # Nodes 4 and 6 are connected to the others, but only one of them votes.
        self.wait_until(lambda: "The cluster does not serve 384 of 16384 slots." in health().stdout)
        self.assertIn("nodes 4,5,6 can vote: 384 slots", health().stdout)
        self.assertEqual(health().returncode, 2)

    def test_any_zone_may_be_down_while_slots_move(self):
        self.begin("", "abc")
        self.files("join", 4, node=4, zone="a")
        file = pathlib.Path(self.nodes.config(4))
        file.write_text(file.read_text("utf-8").replace("consensus {", "consensus { inventory_rate: 1"), "utf-8")
        self.nodes.start(4)
        move = ("cluster", "move-slots", self.nodes.address(2), self.nodes.address(4), "--slots", "0-8191", "--timeout", 1)
        self.wait_until(lambda: "node 4 has transferred" in self.run_ctl(*move).stderr)
        for zone, asked in (((1, 4), 2), ((2,), 4)):
            self.nodes.kill(*zone)
            self.check_keys(asked)
            self.nodes.ask(3, ("SET", "b", asked))  # Its slot is 3300.
            self.wait_until(lambda: "The cluster serves." in self.run_ctl("health", self.nodes.config(3)).stdout)
            self.nodes.start(*zone)
        self.cluster("move-slots", 1, "--slots", "0-8191", asked=3)  # The move is given up.
        self.wait_until(lambda: self.holders(3, 0) == {1, 2, 3})
        self.assertEqual(self.nodes.ask(1, ("GET", "b")), ["4"])

    def test_a_node_that_holds_nothing_follows_machines_that_are_replaced(self):
        self.begin("", "abc")
        self.join(4, zone="a")
        self.wait_until(lambda: re.search(r"\n *4 +a .* holds no slots", self.run_ctl("cluster", "status", self.nodes.address(1)).stdout))
        for node, machine in ((1, 5), (2, 6)):
            self.nodes.kill(node)
            self.files("replace", machine, node=node, asked=3)
            self.nodes.start(machine)
            self.wait_until(lambda: self.run_ctl("health", self.nodes.config(3)).returncode == 0)
        self.wait_until(lambda: "peers_up:3" in self.nodes.ask(4, ("INFO",))[0])
        self.nodes.kill(3)
        self.check_keys(4)

    def test_export_warns_of_an_unfinished_takeover_and_refuses_a_newer_format(self):
        self.begin("", "abc")
        self.files("join", 4, node=4, zone="d")
        file = pathlib.Path(self.nodes.config(4))
        file.write_text(file.read_text("utf-8").replace("consensus {", "consensus { inventory_rate: 1"), "utf-8")
        self.nodes.start(4)
        self.wait_until(lambda: "transfer" in self.run_ctl("cluster", "add", *map(self.nodes.address, (1, 4)), "--timeout", 1).stderr)
        self.nodes.stop(4)
        done = self.run_ctl("export", "--allow-minority", self.nodes.data(4))
        self.assertEqual((done.returncode, "keys may be missing" in done.stderr), (1, True), done.stderr)
        identity = pathlib.Path(self.nodes.data(4), "IDENTITY")
        identity.write_text(re.sub(r"format \d+", "format 99", identity.read_text("utf-8")), "utf-8")
        self.assertIn("format 99", self.ctl("export", "--allow-minority", self.nodes.data(4), code=2))

    def test_export_warns_of_an_incomplete_node_beside_a_whole_one_of_its_zone(self):
        self.begin("", "abcabc")
        self.wait_until(lambda: self.run_ctl("health", self.nodes.config(1)).returncode == 0)
        self.nodes.kill(2, 4)  # node 4 will wait for node 2
        shutil.rmtree(self.nodes.data(4))
        self.nodes.start(4)
        self.wait_until(lambda: "until it has heard from node 2" in self.run_ctl("health", self.nodes.config(1)).stdout)
        self.nodes.stop(1, 4)
        done = self.run_ctl("export", "--allow-minority", self.nodes.data(1), self.nodes.data(4))
        self.assertEqual((done.returncode, "keys may be missing" in done.stderr), (1, True), done.stderr)

    def test_a_repeated_move_gives_nothing_up_for_a_node_that_has_died(self):
        self.begin("", "abc")
        self.files("join", 4, node=4, zone="a")
        file = pathlib.Path(self.nodes.config(4))
        file.write_text(file.read_text("utf-8").replace("consensus {", "consensus { inventory_rate: 1"), "utf-8")
        self.nodes.start(4)
        move = ("cluster", "move-slots", self.nodes.address(2), self.nodes.address(4), "--slots", "0-16383", "--timeout", 1)
        self.wait_until(lambda: "node 4 has transferred" in self.run_ctl(*move).stderr)
        self.nodes.kill(4)
        self.assertIn("node 4 is down", self.run_ctl(*move[:3], 4, *move[4:-1], 3 * SLOWNESS).stderr)
        self.assertEqual(self.keys_at(1), [KEYS])

    def test_a_folder_with_several_sets_of_shards_is_refused(self):
        self.begin("", "abcabc")
        self.nodes.stop(1)
        identity = pathlib.Path(self.nodes.data(1), "IDENTITY")
        with_sets = identity.read_text("utf-8").replace(", groups '1'", "")
        identity.write_text(with_sets, "utf-8")
        self.nodes.start(1)
        self.assertEqual(self.nodes.running[1].wait(TIMEOUT), 1)
        self.assertIn("has several sets of shards", self.nodes.log(1))
        self.assertIn("has several sets of shards", self.ctl("export", "--allow-minority", self.nodes.data(1), code=2))
        self.assertEqual(identity.read_text("utf-8"), with_sets)

    def test_two_zones_of_six_nodes_become_a_new_cluster(self):
        self.begin("", "abcabc")
        self.nodes.stop(1, 2, 3, 4, 5, 6)
        made = os.path.join(self.nodes.folder, "made")
        order = ("--cluster", "new", "--to", made, "--yes")
        self.assertIn("--nodes: is required", self.ctl("recover", *map(self.nodes.data, (1, 4)), *order, code=2))
        self.assertIn("other nodes hold slots", self.ctl("recover", *map(self.nodes.data, (1, 2)), *order, code=2))
        self.assertIn("No acknowledged write is lost", self.ctl("recover", *map(self.nodes.data, (1, 4, 2, 5)), *order, "--nodes", "1,2,3"))
        self.nodes.zones = "abc"
        self.nodes.configure("new")
        for node in (1, 2, 3):
            shutil.rmtree(self.nodes.data(node))
            os.rename(os.path.join(made, f"node-{node}"), self.nodes.data(node))
        self.nodes.start(1, 2, 3)
        self.check_keys(1)

    def test_a_folder_from_before_a_move_does_not_stand_for_slots_that_came_later(self):
        self.begin("", "abcabc")
        old = os.path.join(self.nodes.folder, "old")
        self.nodes.stop(4)
        shutil.copytree(self.nodes.data(4), old)
        self.nodes.start(4)
        self.cluster("move-slots", 4, 5, 6, "--slots", "0-15999")
        self.nodes.stop(1, 2, 3, 4, 5, 6)
        self.assertIn("other nodes hold slots", self.ctl("export", "--allow-minority", old, self.nodes.data(1), code=2))
        self.assertEqual(self.ctl("export", "--allow-minority", old, *map(self.nodes.data, (2, 5))).count("HSET"), KEYS)
        self.assertIn("not a majority", self.ctl("export", *map(self.nodes.data, (1, 2, 5)), code=2))
        self.assertEqual(self.ctl("export", *map(self.nodes.data, (1, 2, 4, 5))).count("HSET"), KEYS)
        order = ("--cluster", "new", "--to", os.path.join(self.nodes.folder, "made"), "--yes", "--nodes", "1,2,3")
        self.assertIn("are lost permanently", self.ctl("recover", old, *map(self.nodes.data, (1, 2, 5)), *order, code=1))

    def test_a_move_right_after_the_founding_does_not_split_the_cluster(self):
        def bootstrap_id(node):
            return re.findall("founding.*", pathlib.Path(self.nodes.data(node), "shard-0", "OWNER").read_text("utf-8"))

        self.begin('peers { heartbeat_every: "60s" }', "abcabc")  # so the id of the bootstrap spreads slowly
        self.wait_until(lambda: bootstrap_id(1))
        self.cluster("move-slots", 4, 5, 6, "--slots", "0-16383")
        self.nodes.stop(1, 2, 3, 4, 5, 6)
        self.nodes.start(1, 2, 3, 4, 5, 6)
        self.wait_until(lambda: all(map(bootstrap_id, range(1, 7))))
        self.assertEqual([bootstrap_id(node) for node in range(1, 7)], [bootstrap_id(1)] * 6)
        self.check_keys(1)

    def test_of_five_members_none_goes_while_the_next_one_has_no_room(self):
        self.begin("shards: 2 threads: 2", "abcde")
        self.files("join", 6, node=6, zone="a")
        file = pathlib.Path(self.nodes.config(6))
        usual = file.read_text("utf-8")
        file.write_text(usual.replace("store {", 'store { free_min: "1000GiB"'), "utf-8")
        self.nodes.start(6)
        self.nodes.ask(6, ("PING",))
        self.assertIn("disk is full", self.run_ctl("cluster", "add", self.nodes.address(2), self.nodes.address(6), "--timeout", 2).stderr)
        self.assertEqual(self.holders(2, 0) | self.holders(2, 16383), {1, 2, 3, 4, 5})
        self.assertEqual(self.replicas_on_disk(1), 2)
        self.nodes.stop(6)
        file.write_text(usual, "utf-8")
        self.nodes.start(6)
        self.nodes.ask(6, ("PING",))
        self.assertIn("1,2,3,4,5 -> 2,3,4,5,6", self.cluster("add", self.nodes.address(6)))
        self.check_keys(6)


if __name__ == "__main__":
    Moves.binary, Moves.paxosctl = sys.argv.pop(1), sys.argv.pop(1)
    unittest.main()
