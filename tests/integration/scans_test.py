#!/usr/bin/python3
"""usage: scans_test.py PATH/TO/paxosstored PATH/TO/paxosctl

Every scan command ends and keeps Redis's guarantee, although each of its calls goes to another node.
"""

import os
import sys
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from machines import MachinesTest  # noqa: E402

CALLS_MAX = 400


class Scans(MachinesTest):
    def setUp(self):
        self.found("shards: 2 threads: 2")

    def scan(self, *command, count=10, between=lambda items: None):
        """Returns all items of a scan whose calls go to the nodes in turn. `between` gets each page."""
        cursor, items = "0", []
        for call in range(CALLS_MAX):
            cursor, page = self.nodes.ask(call % 3 + 1, (*command, cursor, "COUNT", count))[0]
            self.assertLess(int(cursor), 2**53)
            items += page
            if cursor == "0":
                return items
            between(page)
        self.fail(f"{command} has not ended after {CALLS_MAX} calls")

    def test_scan_returns_each_key_once(self):
        keys = ["", *(f"key{i}" for i in range(300)), *(f"{{small}}{i}" for i in range(20))]
        tagged = [f"{{large}}{i}" for i in range(3500)]
        self.nodes.ask(1, *[("SET", key, "v") for key in keys], ("MSET", *[word for key in tagged for word in (key, "v")]))
        self.assertEqual(sorted(self.scan("SCAN")), sorted(keys + tagged))

    def test_scans_of_collections_return_each_element_once(self):
        names = sorted(str(i) for i in range(300))
        self.nodes.ask(1, ("SADD", "set", *names), ("ZADD", "zset", *[word for name in names for word in (1, name)]),
                       ("HSET", "hash", *[word for name in names for word in (name, "v")]))
        self.assertEqual(sorted(self.scan("SSCAN", "set")), names)
        self.assertEqual(sorted(self.scan("ZSCAN", "zset")[::2]), names)
        self.assertEqual(sorted(self.scan("HSCAN", "hash")[::2]), names)

    def test_hscan_reads_a_hash_of_several_pieces(self):
        many = {str(i): "v" for i in range(20_000)}
        large = {str(i): str(i) * (3 << 20) for i in range(4)}
        self.nodes.ask(1, ("HSET", "many", *[word for pair in many.items() for word in pair]),
                       *[("HSET", "large", *pair) for pair in large.items()])
        for key, fields, count in (("many", many, 5000), ("large", large, 2)):
            items = self.scan("HSCAN", key, count=count)
            self.assertTrue(sorted(zip(items[::2], items[1::2])) == sorted(fields.items()), key)

    def test_a_scan_ends_while_each_returned_name_is_replaced_by_a_later_one(self):
        names = [f"job{i:06}" for i in range(200)]
        later = (f"job{i:06}" for i in range(200, 1_000_000))
        self.nodes.ask(1, *[("SET", name, "v") for name in names])
        found = self.scan("SCAN", between=lambda page: self.nodes.ask(
            1, ("PING",), *[command for key in page for command in (("DEL", key), ("SET", next(later), "v"))]))
        self.assertLessEqual(set(names), set(found))
        self.nodes.ask(1, *[("HSET", "hash", name, "v") for name in names])
        found = self.scan("HSCAN", "hash", between=lambda page: self.nodes.ask(
            1, *[command for field in page[::2] for command in (("HDEL", "hash", field), ("HSET", "hash", next(later), "v"))]))
        self.assertLessEqual(set(names), set(found))

    def test_a_cursor_outlives_other_scans_and_a_restart(self):
        self.nodes.ask(1, *[("SET", f"key{i}", "v") for i in range(100)], ("HSET", "hash", "a", 1, "b", 2))
        cursor = self.nodes.ask(1, ("SCAN", 0))[0][0]
        second_page = self.nodes.ask(1, ("SCAN", cursor))
        self.nodes.ask(1, *[("HSCAN", "hash", 0, "COUNT", 1)] * 200)
        self.nodes.stop(1)
        self.nodes.start(1)
        self.assertLessEqual(set(second_page[0][1]), set(self.nodes.ask(1, ("SCAN", cursor, "COUNT", 100))[0][1]))
        self.assertFalse(set(self.nodes.ask(1, ("SCAN", cursor))[0][1]) & set(self.nodes.ask(1, ("SCAN", 0, "COUNT", 1))[0][1]))

    def test_an_invalid_cursor_is_an_error(self):
        self.nodes.ask(1, *[("SET", f"key{i}", "v") for i in range(20)], ("HSET", "hash", "a", 1, "b", 2), ("SADD", "set", "a"),
                       ("ZADD", "zset", 1, "a"))
        of_scan, of_hscan = (reply[0] for reply in self.nodes.ask(1, ("SCAN", 0, "COUNT", 1), ("HSCAN", "hash", 0, "COUNT", 1)))
        for command, foreign in ((("SCAN",), (12345, of_hscan)), (("HSCAN", "hash"), (12345, of_scan)),
                                 (("SSCAN", "set"), (of_scan,)), (("ZSCAN", "zset"), (of_hscan,))):
            for cursor in ("x", "-1", "1.5", 2**64, 2**64 - 1, *foreign):
                self.assertEqual(str(self.nodes.try_once(2, (*command, cursor))[0]), "ERR invalid cursor", (command, cursor))


if __name__ == "__main__":
    Scans.binary, Scans.paxosctl = (os.path.abspath(sys.argv.pop(1)) for _ in range(2))
    unittest.main()
