#!/usr/bin/python3
"""usage: single_objects_test.py PATH/TO/paxosstored PATH/TO/paxosctl

Prefixes and databases that are declared to be one object, on real nodes.
"""

import itertools
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from timeouts import TIMEOUT  # noqa: E402
from real_nodes import RealNodes, Waiter  # noqa: E402

DECLARED = 'single_objects { prefixes: "rq:" }'


def commands(text):
    return [line.split() for line in text.split(";")]


class SingleObjectsTest(unittest.TestCase):
    def create(self, settings, count=3):
        folder = tempfile.TemporaryDirectory(prefix="single-objects-")
        self.addCleanup(folder.cleanup)
        nodes = RealNodes(PAXOSSTORED, folder.name, settings="shards: 2 threads: 2 " + settings, count=count, peer_ports=2)
        self.addCleanup(nodes.end)
        return nodes

    def cluster(self, settings, count=3):
        nodes = self.create(settings, count)
        nodes.start(*nodes.numbers)
        self.await_info(nodes, "single_objects_state:agreed", *nodes.numbers)
        return nodes

    def await_info(self, nodes, line, *numbers):
        deadline = time.monotonic() + TIMEOUT
        for number in numbers:
            while line not in nodes.ask(number, ("INFO",))[0].splitlines():
                self.assertLess(time.monotonic(), deadline, line + "\n" + nodes.log(number))
                time.sleep(0.02)

    def restart(self, nodes, settings, *numbers):
        nodes.configure("test", "shards: 2 threads: 2 " + settings)
        nodes.kill(*numbers)
        nodes.start(*numbers)

    def ctl(self, *words, code=0):
        done = subprocess.run([PAXOSCTL, *words], capture_output=True, text=True, timeout=TIMEOUT, check=False)
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stdout + done.stderr

    def health(self, nodes):
        return subprocess.run([PAXOSCTL, "health", nodes.config(1)], capture_output=True, text=True, timeout=TIMEOUT, check=False).stdout

    def test_commands_work_on_all_keys_of_one_object(self):
        nodes = self.cluster(DECLARED)
        waiter = Waiter(nodes, 2, "BLPOP", "rq:high", "rq:low", 0)
        self.assertEqual(nodes.ask(1, *commands("WATCH rq:a; MULTI; SET rq:a 1; RPUSH rq:low job; EXEC"))[-1], ["OK", 1])
        self.assertEqual(waiter.answer(), ["rq:low", "job"])
        get = "EVAL return(redis.call('GET',ARGV[1]))..#KEYS"
        for text, expected in ((f"{get} 1 rq:b rq:a", "11"),
                               (f"SELECT 1; SET rq:a 2; {get} 0 rq:a", "20"),
                               ("SELECT 1; COPY rq:a {x}b DB 1; MGET {x}b c", ["2", None]),
                               ("SELECT 1; RESET; MGET rq:a {x}b", ["1", None]),
                               ("SELECT 1; HSET h f v; HSCAN h 0", ["0", ["f", "v"]]),
                               ("SADD rq:s a; SORT rq:s ALPHA GET rq:*", ["1"])):
            self.assertEqual(nodes.ask(3, *commands(text))[-1], expected, text)
        for text, error in (("RENAME rq:a b", "CROSSSLOT .* single_objects"), (f"{get} 1 rq:a b", "single_objects"),
                            ("WATCH rq:a; SELECT 1; MULTI; GET rq:a; EXEC", "CROSSSLOT"), ("MULTI; SELECT 1; EXEC", "EXECABORT"),
                            ("SELECT 16", "out of range"), ("SELECT 1; COPY h g DB 0", "out of range")):
            self.assertRegex(str(nodes.try_once(3, *commands(text))[-1]), error)
        nodes.ask(1, *commands("HSET rq:h f 1; RPUSH rq:l a; ZADD rq:z 1 a; SET rq:n 100"))
        for between, expected in (("HSET rq:other f 1; HGET rq:h f; INCR rq:a", ["PONG"]), ("HSET rq:h f 2; HSET rq:h f 1", None),
                                  ("LSET rq:l 0 b", None), ("ZINCRBY rq:z 1 a", None), ("SADD rq:s b; SREM rq:s a", None),
                                  ("RENAME rq:h rq:g; RENAME rq:g rq:h", None), ("INCRBY rq:n 50; DECRBY rq:n 50", None),
                                  ("SET rq:none v; DEL rq:none", None), ("SET rq:other v; DEL rq:other", ["PONG"])):
            self.assertEqual(nodes.ask(1, *commands(f"WATCH rq:h rq:l rq:z rq:s rq:n rq:none; {between}; MULTI; PING; EXEC"))[-1],
                             expected, between)

    def test_each_database_lists_counts_and_flushes_only_its_own_keys(self):
        nodes = self.cluster(DECLARED, count=1)
        keys = [sorted(["a", *(f"rq:{i}" for i in range(1500))]), sorted(f"k{i}" for i in range(2500))]
        for database, names in enumerate(keys):
            nodes.ask(1, ("SELECT", database), ("MSET", *(word for name in names for word in (name, "v"))))
        nodes.ask(1, *commands("SELECT 1; EXPIRE k1 9999; SET soon v PX 1"))
        for database, names in enumerate(keys):
            self.await_info(nodes, "db1:keys=2500,expires=1,avg_ttl=0", 1)
            _, listed, size, any_key = nodes.ask(1, *commands(f"SELECT {database}; KEYS *; DBSIZE; RANDOMKEY"))
            self.assertEqual((sorted(listed), size, any_key in names), (names, len(names), True))
            cursor, scanned = None, []
            while cursor != "0":
                cursor, page = nodes.ask(1, ("SELECT", database), ("SCAN", cursor or 0))[1]
                scanned += page
            self.assertEqual(sorted(scanned), names)
        self.await_info(nodes, "db0:keys=1501,expires=0,avg_ttl=0", 1)
        for text, sizes in (("FLUSHDB", [0, 2500]), ("SET a v; SELECT 1; FLUSHDB", [1, 0]), ("SELECT 1; SET a v; FLUSHALL", [0, 0])):
            self.assertEqual(nodes.ask(1, *commands(text + "; SELECT 0; DBSIZE; SELECT 1; DBSIZE"))[-3::2], sizes, text)

    def test_databases_need_no_declaration(self):
        nodes = self.cluster("", count=6)
        nodes.await_tokens()
        for database in range(16):
            self.assertEqual(nodes.try_once(1, ("SELECT", database)), ["OK"])
            nodes.ask(database % 6 + 1, ("SELECT", database), ("FLUSHDB",), ("MSET", "a", database, "b", 1))
        for number in nodes.numbers:
            for database in range(16):
                self.assertEqual(nodes.ask(number, ("SELECT", database), ("GET", "a"))[1], str(database))
        for number in nodes.numbers:
            deadline = time.monotonic() + TIMEOUT  # A replica counts a key when it learns that its entry is chosen.
            while (size := nodes.ask(number, ("DBSIZE",))) != [2]:
                self.assertLess(time.monotonic(), deadline, size)

    def test_a_database_keeps_its_keys_when_its_declaration_is_removed(self):
        nodes = self.cluster("single_objects { databases: 1 }", count=1)
        nodes.ask(1, *commands("SELECT 1; SET a v"))
        self.restart(nodes, "", 1)
        self.await_info(nodes, "single_objects_state:agreed", 1)
        self.assertEqual(nodes.ask(1, *commands("SELECT 1; GET a")), ["OK", "v"])

    def test_a_failed_select_leaves_the_connection_without_a_database(self):
        nodes = self.cluster("", count=1)
        nodes.ask(1, ("SET", "a", "v"))
        for select in ("SELECT 16", "SELECT x", "SELECT", "MULTI; SELECT 1; EXEC"):
            for command in ("FLUSHDB", "FLUSHALL", "DEL a", "GET a", "KEYS *", "SCAN 0", "HSCAN a 0", "RANDOMKEY", "DBSIZE",
                            "WATCH a", "MULTI; DEL a; EXEC"):
                for repair in ("SELECT 0", "RESET"):
                    refused, _, value = nodes.try_once(1, *commands(f"{select}; {command}; {repair}; GET a"))[-3:]
                    self.assertRegex(str(refused), "last SELECT|EXECABORT", (select, command))
                    self.assertEqual(value, "v")

    def test_a_change_needs_all_members_and_hides_no_key(self):
        nodes = self.cluster("")
        nodes.ask(1, ("SET", "rq:old", "v"))
        self.restart(nodes, DECLARED, 1, 2)
        self.await_info(nodes, "single_objects_state:refused", 1, 2)
        self.assertIn('the key "rq:old" of database 0 exists', nodes.log(1))
        self.assertIn("single_objects of node 2 are refused", self.health(nodes))
        self.assertEqual(nodes.ask(1, ("GETDEL", "rq:old")), ["v"])
        self.await_info(nodes, "single_objects_awaits:3", 1)
        self.assertIn("single_objects of node 1 take effect when node 3 runs", self.health(nodes))
        self.assertIn("not done", str(nodes.try_once(1, ("SET", "rq:early", "v"))))
        self.restart(nodes, DECLARED, 3)
        nodes.ask(3, ("SET", "rq:new", "v"))
        nodes.pause(3)
        shutil.rmtree(nodes.data(3))
        self.restart(nodes, "", 1, 2, 3)
        for number in nodes.numbers:
            self.assertEqual(nodes.ask(number, ("GET", "rq:new")), ["v"])
        nodes.ask(1, ("DEL", "rq:new"))
        self.await_info(nodes, "single_objects:{ }", 1, 2, 3)

    def test_existing_keys_are_moved_into_a_new_prefix(self):
        nodes = self.cluster("")
        names, jobs = [f"rq:{i}" for i in range(700)], [f"{i:0100}" for i in range(5000)]
        nodes.ask(1, ("MSET", *(word for name in names for word in (name, name))))
        nodes.ask(1, ("RPUSH", "rq:jobs", *jobs), *commands("MSET {rq:t}a 1 {rq:t}b 2; SET other 3; SET rq: v PXAT 4102444800000"))
        move = ("move-keys", f"127.0.0.1:{nodes.node(1).port}")
        self.restart(nodes, DECLARED, 1, 2)
        self.await_info(nodes, "single_objects_state:refused", 1, 2)
        self.assertIn("node 3 runs with single_objects { }", self.ctl(*move, code=2))
        self.restart(nodes, DECLARED, 3)
        self.await_info(nodes, "single_objects_state:refused", 3)
        for _ in range(2):
            self.assertIn(DECLARED, self.ctl(*move))
        self.assertEqual(nodes.ask(2, ("MGET", *names), *commands(
            "LRANGE rq:jobs 0 -1; RENAME {rq:t}a rq:a; MGET rq:a {rq:t}b other; PEXPIRETIME rq:; CLUSTER MOVEKEYS COUNT")),
            [names, jobs, "OK", ["1", "2", "3"], 4102444800000, 1])
        self.await_info(nodes, "db0:keys=705,expires=1,avg_ttl=0", 1)

    def test_a_scan_never_misses_keys_that_move(self):
        def scan(cursor):
            found = []
            for call in itertools.count():
                reply = nodes.try_once(call % 3 + 1, ("SCAN", cursor, "COUNT", 20))[0]
                if not isinstance(reply, list):
                    return str(reply)
                cursor, found = reply[0], found + reply[1]
                if cursor == "0":
                    return sorted(found)

        for declared in (DECLARED, "single_objects { databases: 0 }"):
            nodes = self.cluster("")
            names = sorted(["", "{}", "{prefix}", "{rq:}a", *(f"{prefix}{i}" for prefix in ("rq:", "k") for i in range(100))])
            nodes.ask(1, *(("SET", name, "v") for name in names))
            nodes.await_tokens()
            self.restart(nodes, declared, 1, 2, 3)
            self.await_info(nodes, "single_objects_state:refused", 1, 2, 3)
            cursors = ["0"]
            while (cursor := nodes.ask(1, ("SCAN", cursors[-1], "COUNT", 20))[0][0]) != "0":
                cursors.append(cursor)
            self.ctl("move-keys", f"127.0.0.1:{nodes.node(2).port}")
            for cursor in reversed(cursors[1:]):
                self.assertIn("start again with cursor 0", scan(cursor))
            self.assertEqual(scan("0"), names)

    def test_a_named_request_does_not_act_again_at_the_new_object(self):
        nodes = self.cluster("", count=1)
        for client, settings in enumerate((DECLARED, ""), start=1):
            once = ["CLIENT", "ONCE", client, 1, *nodes.ask(1, ("CLIENT", "TOKEN"))]
            if offered := re.search(r"use token (\d+)", str(nodes.try_once(1, once, ("RPUSH", "rq:jobs", "a"))[1])):
                once[-1] = offered[1]
            nodes.ask(1, once, ("RPUSH", "rq:jobs", "a"))
            self.assertEqual(nodes.ask(1, ("LPOP", "rq:jobs")), ["a"])
            self.restart(nodes, settings, 1)
            self.await_info(nodes, "single_objects_state:agreed", 1)
            _, retry, length = nodes.try_once(1, (*once, "AGAIN"), ("RPUSH", "rq:jobs", "a"), ("LLEN", "rq:jobs"))
            self.assertEqual(length, 0)
            self.assertIn("UNKNOWN not done", str(retry))

    def test_a_change_ends_commands_that_wait_at_the_old_object(self):
        nodes = self.cluster("", count=1)
        nodes.ask(1, ("SET", "rq:", "v"))
        self.restart(nodes, DECLARED, 1)
        self.await_info(nodes, "single_objects_state:refused", 1)
        waiter = Waiter(nodes, 1, "BLPOP", "rq:jobs", 0)
        self.await_info(nodes, "blocked_clients:1", 1)
        nodes.ask(1, ("DEL", "rq:"))
        self.assertIn("UNBLOCKED", str(waiter.answer()))

    def test_copies_keep_each_key_in_its_database(self):
        nodes = self.cluster(DECLARED, count=1)
        nodes.ask(1, *commands("MSET rq:a 1 b 2; SADD rq:s a; XGROUP CREATE rq:x g 0 MKSTREAM; SELECT 1; MSET b 3 c 4"))
        reads, expected = commands("MGET rq:a b c; TYPE rq:x; SELECT 1; MGET b c"), [["1", "2", None], "stream", "OK", ["3", "4"]]
        file = os.path.join(nodes.folder, "backup")
        self.ctl("backup", f"[127.0.0.1]:{nodes.node(1).port}", file)  # IPv6 needs the brackets, but not every host has it.
        other = self.cluster("", count=1)
        restore = ("restore", f"127.0.0.1:{other.node(1).port}", file)
        for databases in ("[]", "1", "[0, 1]"):
            self.assertEqual(other.ask(1, ("KEYS", "*")), [[]])
            self.restart(other, f"single_objects {{ databases: {databases} }}", 1)
            self.await_info(other, "single_objects_state:agreed", 1)
            self.ctl(*restore)
            self.assertEqual(other.ask(1, *reads, ("FLUSHALL",))[:-1], expected)
        nodes.stop(1)
        self.assertIn("SELECT\n$1\n1\n", self.ctl("export", nodes.data(1)))
        recovered = self.create("", count=1)
        self.ctl("recover", nodes.data(1), "--to", os.path.join(nodes.folder, "new"), "--cluster", "new", "--yes")
        os.rename(os.path.join(nodes.folder, "new", "node-1"), recovered.data(1))
        recovered.configure("new", "shards: 2")
        recovered.start(1)
        self.assertEqual(recovered.ask(1, *reads), expected)

    def test_a_rule_chooses_the_engine_of_a_declared_object(self):
        rules = 'rules { prefix: "rq" engine: "bitcask" } rules { prefix: "{db}1" engine: "main_delta" } otherwise: "lsm"'
        nodes = self.cluster(f"{DECLARED} engines {{ {rules} }}", count=1)
        for write, used in (("HSET rq:h f v", {"bitcask"}), ("SELECT 1; HSET h f v", {"bitcask", "main_delta"})):
            nodes.ask(1, *commands(write))
            deadline = time.monotonic() + TIMEOUT  # An entry reaches its engine some time after the reply.
            while (found := set(re.findall(r"engine_(\w+):.*applied_bytes=[1-9]", nodes.ask(1, ("INFO", "engines"))[0]))) != used:
                self.assertLess(time.monotonic(), deadline, found)
                time.sleep(0.02)

    def test_a_wrong_declaration_is_named(self):
        for fields, error in (('prefixes: "a" prefixes: "ab"', "prefixes: .* overlaps"), ("databases: 16", "databases: .* 0 to 15"),
                              ('prefixes: ""', "prefixes: is empty")):
            nodes = self.create(f"single_objects {{ {fields} }}", count=1)
            nodes.start(1)
            self.assertNotEqual(nodes.running[1].wait(TIMEOUT), 0)
            self.assertRegex(nodes.log(1), r"single_objects\." + error)


if __name__ == "__main__":
    PAXOSSTORED, PAXOSCTL = sys.argv[1:3]
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
