#!/usr/bin/python3
"""usage: lettuce_test.py PATH/TO/paxosstored

What lettuce, a client for Java, asks when it connects to a cluster, and what it needs of the answers. Lettuce itself does not
run here: the needs were read from its source. It takes the topology from CLUSTER NODES of every node.
"""

import os
import re
import sys
import tempfile
import unittest

import redis

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from live import resp  # noqa: E402
from timeouts import TIMEOUT  # noqa: E402
from real_nodes import RealNodes  # noqa: E402

# Single spaces, and no carriage return. The three numbers are times and an epoch.
NODE = re.compile(r"(?P<id>\S+) (?P<host>[^\s:]+):(?P<port>\d+)(@\S+)? (?P<flags>\S+) - \d+ \d+ \d+ (dis)?connected(?P<slots>( \d+(-\d+)?)*)")


class MapParser(resp.Parser):
    """Also reads the maps of RESP3. Debian's redis-py rejects the header of a map, and quotes it in the exception."""

    def read_response(self, disable_decoding=False):
        try:
            return super().read_response(disable_decoding)
        except redis.InvalidResponse as error:
            if not (header := re.search(r"b'%(\d+)'$", str(error))):
                raise
        return {self.read_response(): self.read_response() for _ in range(int(header[1]))}


class Lettuce(unittest.TestCase):
    binary = None

    def test_three_nodes(self):
        self.check_cluster(3)

    def test_six_nodes_in_zones(self):
        self.check_cluster(6)

    def check_cluster(self, count):
        folder = tempfile.TemporaryDirectory(prefix="lettuce-")
        self.addCleanup(folder.cleanup)
        nodes = RealNodes(self.binary, folder.name, settings='store { segment_size: "1MiB" }', count=count)
        self.addCleanup(nodes.end)
        nodes.start(*nodes.numbers)
        for number in nodes.numbers:
            nodes.ask(number, ("DBSIZE",))  # once all groups of nodes have met
        for number in nodes.numbers:
            nodes.await_down(number)
        ports = [nodes.port + number - 1 for number in nodes.numbers]
        views = []
        for port in ports:
            for protocol in (2, 3):
                with self.subTest(port=port, protocol=protocol), resp.Client(port, timeout=TIMEOUT, parser=MapParser) as client:
                    self.shake_hands(client, protocol)
                    self.check_info(client)
                    views.append(self.topology(client, port))
        for view in views:  # it may pick the view of any node
            self.assertEqual(view, views[0])
            self.assertEqual(sorted(address for address, _ in view.values()), [("127.0.0.1", port) for port in ports])
            self.assertEqual(sorted(slot for _, slots in view.values() for slot in slots), list(range(16384)))
        nodes.kill(1)
        nodes.await_down(2, [1])
        with resp.Client(ports[1], timeout=TIMEOUT) as client:
            slots = dict(self.topology(client, ports[1]).values())
        self.assertEqual(slots[("127.0.0.1", ports[0])], [], "it would go on sending them to the dead node")
        self.assertEqual(sum(map(len, slots.values())), 16384)

    def shake_hands(self, client, protocol):
        if protocol == 3:
            hello = client.call("HELLO", 3, "SETNAME", "app")
            self.assertEqual([type(hello[name]) for name in ("id", "version", "mode", "role")], [int, str, str, str])
        else:
            self.assertEqual(client.call("PING"), "PONG")
        self.assertEqual(client.call("READONLY"), "OK")
        # These may fail, but the connection has to stay.
        client.pipeline([("CLIENT", "SETINFO", "lib-name", "Lettuce"), ("CLIENT", "MAINT_NOTIFICATIONS", "on"),
                         ("CLIENT", "SETNAME", "lettuce#ClusterTopologyRefresh")])

    def check_info(self, client):
        """Either field may be missing. What is there has to be a number."""
        for line in client.call("INFO").split("\r\n"):
            name, _, value = line.partition(":")
            if name in ("connected_clients", "master_repl_offset"):
                self.assertRegex(value, r"^-?\d+$")

    def topology(self, client, port):
        """{id: (address, slots)}"""
        view, own = {}, []
        for line in filter(None, client.call("CLUSTER", "NODES").split("\n")):
            node = NODE.fullmatch(line)
            self.assertTrue(node, repr(line))
            self.assertNotIn(node["id"], view)
            flags = set(node["flags"].split(","))
            self.assertEqual(flags - {"myself", "fail"}, {"master"})
            if "myself" in flags:
                own.append((node["id"], int(node["port"])))
            ranges = [[int(end) for end in text.split("-")] for text in node["slots"].split()]
            view[node["id"]] = (node["host"], int(node["port"])), [slot for ends in ranges for slot in range(ends[0], ends[-1] + 1)]
        self.assertEqual(own, [(client.call("CLUSTER", "MYID"), port)])
        return view


if __name__ == "__main__":
    Lettuce.binary = sys.argv.pop(1)
    unittest.main()
