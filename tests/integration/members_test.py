#!/usr/bin/python3
"""usage: members_test.py PATH/TO/paxosstored PATH/TO/paxosctl

"Adding and removing nodes" of docs/OPERATIONS.md, on real nodes with two shards and a secret.
"""

import os
import pathlib
import re
import shutil
import socketserver
import sys
import threading
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from live import resp, writer  # noqa: E402
from machines import MachinesTest  # noqa: E402
from timeouts import TIMEOUT  # noqa: E402

SHARDS = 2
FIELDS = 300


class Members(MachinesTest):
    def setUp(self):
        self.found(f"shards: {SHARDS} threads: {SHARDS}")
        self.nodes.ask(1, *[("HSET", f"h{i % 4}", i, i) for i in range(4 * FIELDS)])

    def check_hashes(self, node):
        self.assertEqual([len(fields) for fields in self.nodes.ask(node, *[("HKEYS", f"h{i}") for i in range(4)])], [FIELDS] * 4)

    def test_all_founders_are_exchanged_under_load(self):
        load = writer.Writer("w", [self.nodes.ports(i)[1] for i in (3, 4)])
        load.start()
        self.addCleanup(load.stop)
        self.assertIn("Four members", self.add(4))
        self.add(5)
        self.nodes.kill(1)
        self.remove(1, asked=4)
        self.remove(2, asked=2)
        self.add(6, asked=5)
        self.assertIn("removed: 1,2,3", self.remove(3, asked=6))
        self.nodes.start(1)  # it knows nothing of all that
        for node in (1, 2, 3):
            self.assertEqual(self.nodes.running[node].wait(TIMEOUT), 0)
            self.assertIn("was removed from the cluster", self.nodes.log(node))
        load.stop()
        self.nodes.kill(4, 5, 6)
        self.nodes.start(4, 6)  # the file of node 4 names neither 5 nor 6
        self.check_hashes(6)
        self.assertGreater(load.steps, 0)
        self.assertIsNone(load.gave_up)
        self.assertEqual(writer.lost(load, self.nodes.ports(6)[1]), [])
        self.assertRegex(self.ctl("health", self.nodes.config(4), code=1), r"5 +down")
        self.nodes.await_down(4, [5])
        self.assertEqual({slots[2][1] for slots in self.nodes.ask(4, ("CLUSTER", "SLOTS"))[0]}, {self.nodes.ports(i)[1] for i in (4, 6)})
        self.nodes.start(5)
        self.nodes.await_down(4)
        self.assertEqual({slots[2][1] for slots in self.nodes.ask(4, ("CLUSTER", "SLOTS"))[0]}, {self.nodes.ports(i)[1] for i in (4, 5, 6)})

    def test_the_list_of_members_is_no_key(self):
        self.add(4)
        self.assertEqual(self.nodes.try_once(4, *[("HLEN", f"h{i}") for i in range(4)]), [FIELDS] * 4, "it serves at once")
        self.assertEqual(self.nodes.ask(4, ("DBSIZE",), ("KEYS", "*m*"), ("GET", "{members}0"), ("FLUSHALL",)), [4, [], None, "OK"])
        self.remove(2, asked=4)
        self.nodes.stop(1, 3, 4)
        self.assertNotIn("members", self.ctl("export", "--allow-minority", self.nodes.data(4)))
        made = self.ctl("recover", self.nodes.data(4), "--cluster", "new", "--to", self.nodes.data(9), "--yes")
        self.assertRegex(made, r"(?s)node-1.*node-3.*node-4")

    def test_a_change_that_was_broken_off_goes_on_or_is_taken_back(self):
        def add_to_first_shard(node):
            self.join(node)
            peer_port, resp_port = self.nodes.ports(node)
            blank = self.nodes.ask(node, ("CLUSTER", "PREPARE", 0))[0]
            step = ("CLUSTER", "CHANGE", 0, node - 4, "add", node, "127.0.0.1", peer_port, resp_port, "", blank)
            self.wait_until(lambda: "not agreed on the change yet" in str(self.nodes.try_once(1, step)))
            self.wait_until(lambda: "run its command again" in self.run_ctl("cluster", "status", self.nodes.address(1)).stdout)

        add_to_first_shard(4)
        self.ctl("cluster", "add", self.nodes.address(2), self.nodes.address(4))
        add_to_first_shard(5)
        self.nodes.kill(5)
        self.remove(5, asked=4)
        self.assertIn("removed: 5", self.ctl("cluster", "status", self.nodes.address(3)))

    def test_a_node_that_one_shard_has_removed_goes_on_for_the_others(self):
        self.add(4)
        self.wait_until(lambda: "not agreed on the change yet" in str(self.nodes.try_once(1, ("CLUSTER", "CHANGE", 0, 1, "remove", 4))))
        self.wait_until(lambda: "run its command again" in self.run_ctl("cluster", "status", self.nodes.address(1)).stdout)
        self.nodes.kill(4)
        self.files("replace", 5, node=4)
        for _ in range(2):  # on an empty disk, and on its own
            self.nodes.start(5)
            self.wait_until(lambda: {"shards_held:1", "shards_incomplete:0"} <= set(self.nodes.ask(5, ("INFO",))[0].split()))
            self.nodes.kill(3)
            self.nodes.ask(1, *[("SET", f"k{i}", "with node 4") for i in range(20)])
            self.nodes.start(3)
            self.nodes.kill(5)
        self.nodes.start(5)
        self.remove(4, asked=1)
        self.assertEqual(self.nodes.running[5].wait(TIMEOUT), 0)

    def test_a_node_that_holds_nothing_does_not_hand_its_founding_on(self):
        def bootstrap_id(node):
            return re.findall("founding.*", pathlib.Path(self.nodes.data(node), "shard-0", "OWNER").read_text("utf-8"))

        self.join(4)
        self.wait_until(lambda: bootstrap_id(4))
        self.nodes.kill(1, 2, 3)
        for node in (1, 2, 3):
            shutil.rmtree(self.nodes.data(node))
        self.nodes.start(2)
        self.wait_until(lambda: re.search("connects:[1-9]", self.nodes.ask(2, ("INFO",))[0]))
        self.nodes.start(1, 3)
        for node in (1, 3):
            self.nodes.ask(node, ("PING",))
        self.wait_until(lambda: bootstrap_id(1) and bootstrap_id(1) == bootstrap_id(2) == bootstrap_id(3))
        self.assertNotEqual(bootstrap_id(1), bootstrap_id(4))

    def test_a_dead_machine_is_replaced_and_an_added_one_loses_its_disk(self):
        self.add(4)
        self.assertIn("still answers", self.files("replace", 5, node=2, code=2))
        self.nodes.kill(2)
        self.files("replace", 5, node=2)
        self.nodes.start(5)
        self.wait_until(lambda: self.run_ctl("health", self.nodes.config(1)).returncode == 0)
        self.nodes.kill(4)
        shutil.rmtree(self.nodes.data(4))
        self.nodes.start(4)
        self.wait_until(lambda: self.run_ctl("health", self.nodes.config(1)).returncode == 0)
        self.nodes.kill(1)
        self.check_hashes(4)
        self.check_hashes(5)

    def test_no_node_may_be_taken_down_while_two_do_not_reach_each_other(self):
        self.wait_until(lambda: self.run_ctl("health", self.nodes.config(1)).returncode == 0)
        self.nodes.stop(1, 2, 3)
        for node, keys in ((1, "k"), (2, "kn"), (3, "n")):  # a change of the secret that has left out a step
            pathlib.Path(self.nodes.config(node)).with_name("cluster.secret").write_text("\n".join(key * 32 for key in keys), "utf-8")
        self.nodes.start(1, 2, 3)
        self.wait_until(lambda: all("voters:" + votes in self.nodes.ask(i, ("INFO",))[0] for i, votes in enumerate("232", 1)))
        self.wait_until(lambda: "Node 3 can count on only 2 of 3 votes" in self.ctl("health", self.nodes.config(1), code=1))

    def test_a_node_that_comes_back_empty_is_not_well(self):
        self.join(4)
        self.wait_until(lambda: "quorum_reachable:1" in self.nodes.ask(4, ("INFO",))[0])
        empty = self.nodes.ask(4, ("INFO",))[0].encode()
        answers = {b"INFO": empty}  # it has started between two questions of health
        older = {b"INFO": empty.replace(b"shards_held:0\r\n", b""), b"MEMBERS": self.nodes.ask(4, ("CLUSTER", "MEMBERS"))[0].encode()}
        self.ctl("cluster", "add", self.nodes.address(1), self.nodes.address(4))
        self.wait_until(lambda: self.run_ctl("health", self.nodes.config(1)).returncode == 0)
        self.nodes.kill(4)

        class Replay(socketserver.BaseRequestHandler):
            def handle(self):
                asked = self.request.recv(1000)
                self.request.sendall(b"".join(b"$%d\r\n%s\r\n" % (len(text), text) for word, text in answers.items() if word in asked))

        socketserver.TCPServer.allow_reuse_address = True
        node = self.enterContext(socketserver.TCPServer(("127.0.0.1", self.nodes.ports(4)[1]), Replay))
        threading.Thread(target=node.serve_forever, daemon=True).start()
        self.addCleanup(node.shutdown)
        self.assertIn("has not received its slot assignment", self.ctl("health", self.nodes.config(1), code=1))
        answers.update(older)  # a program that does not tell in INFO what it holds
        self.assertIn("has not received its slot assignment", self.ctl("health", self.nodes.config(1), code=1))

    def wait_until_healthy(self):
        self.wait_until(lambda: self.run_ctl("health", self.nodes.config(1)).returncode == 0)

    def test_clients_are_sent_to_a_node_that_is_back_at_its_first_address(self):
        def ports():
            return {node[1] for _, _, *nodes in self.nodes.ask(1, ("CLUSTER", "SLOTS"))[0] for node in nodes}

        self.nodes.kill(2)
        self.files("replace", 5, node=2)
        self.nodes.start(5)
        self.wait_until(lambda: self.nodes.ports(5)[1] in ports())
        self.nodes.kill(5)
        shutil.rmtree(self.nodes.data(2))
        self.nodes.start(2)
        self.wait_until(lambda: self.nodes.ports(2)[1] in ports())

    def test_founders_that_join_found_no_new_cluster_on_empty_folders(self):
        self.nodes.kill(1, 2, 3)
        self.nodes.configure("test", f"joins: true shards: {SHARDS}")
        for node in (1, 2, 3):
            shutil.rmtree(self.nodes.data(node))
        self.nodes.start(1, 2, 3)
        for node in (1, 2, 3):
            self.wait_until(lambda node=node: "awaited_nodes:\r" in self.nodes.ask(node, ("INFO",))[0])
        self.assertIsInstance(self.nodes.try_once(1, ("HLEN", "h0"))[0], resp.RespError)

    def test_a_program_that_does_not_read_the_format_is_not_added(self):
        self.wait_until(lambda: "newest_data_format_awaits:\r" in self.nodes.ask(1, ("INFO",))[0])
        self.files("join", 4, node=4)
        self.nodes.start(4, flags=("--play-data-format", "12"))
        self.wait_until(lambda: "peers_up:0" not in self.nodes.ask(4, ("INFO",))[0])
        self.assertIn("upgrade it first", self.ctl("cluster", "add", self.nodes.address(1), self.nodes.address(4), code=2))

    def test_mistakes_are_refused(self):
        self.assertIn("fewer than three", self.remove(3, asked=1, code=2))
        self.assertIn("is already a member", self.files("join", 4, node=2, code=2))
        self.assertIn("as host:port", self.ctl("cluster", "status", "nowhere", code=2))
        self.join(4)
        self.assertEqual(self.nodes.ask(4, ("HLEN", "h0")), [FIELDS], "it passes requests on")
        self.assertIn("holds no slots", self.remove(4, asked=1, code=2))
        for step in (("CHANGE", 0, 0, "add", 4, "a b", 1, 1, "", 2), ("CHANGE", 0, 0, "swap", 2), ("PREPARE", SHARDS), ("STEPBACK", -1)):
            self.assertRegex(str(self.nodes.try_once(1, ("CLUSTER", *step))[0]), "^ERR")
        self.token.write_text(self.token.read_text("utf-8")[:-9], "utf-8")
        self.assertIn("truncated", self.files("join", 5, node=5, code=2))


if __name__ == "__main__":
    Members.binary, Members.paxosctl = sys.argv.pop(1), sys.argv.pop(1)
    unittest.main()
