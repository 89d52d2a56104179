#!/usr/bin/python3
"""usage: threads_test.py PATH/TO/paxosstored

A node spreads its clients over four threads, and is one server to them.
"""

import concurrent.futures
import contextlib
import hashlib
import http.client
import os
import shutil
import subprocess
import sys
import tempfile
import time
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from live import config, resp  # noqa: E402
from timeouts import TIMEOUT  # noqa: E402
from ports import free_port  # noqa: E402
from real_nodes import RealNodes  # noqa: E402

THREADS = 4
SETTINGS = f"shards: {THREADS} threads: {THREADS} " + 'store { segment_size: "1MiB" }'


def fields(line):
    return dict(pair.split("=", 1) for pair in line.split())


def info(client):
    return dict(line.split(":", 1) for line in client.call("INFO").splitlines() if ":" in line)


def send(client, *command):
    """Without waiting for its reply."""
    client.socket.sendall(resp.encode(["PING"]) + resp.encode(command))
    client.receive()


def take(client, count):
    return [client.receive() for _ in range(count)]


class Nodes(RealNodes):
    """Node i serves clients at `ports[i]`, and Prometheus at the next port."""

    def configure(self, cluster, settings=""):
        self.ports = {i: free_port(THREADS) for i in self.numbers}  # as many for peers as it has shards
        for number, port in self.ports.items():
            node = self.node(number)
            node.port, node.metrics_port, node.peer_port = port, port + 1, port + config.PEER_PORT_OFFSET
        super().configure(cluster, f"{SETTINGS} {settings}")


class ThreadsTest(unittest.TestCase):
    binary = None

    @classmethod
    def make(cls, nodes, settings):
        folder = cls.enterClassContext(tempfile.TemporaryDirectory(prefix="threads-"))
        cls.nodes = Nodes(cls.binary, folder, settings=settings, count=nodes)
        cls.addClassCleanup(cls.nodes.end)

    def until(self, condition):
        deadline = time.monotonic() + TIMEOUT
        while not (result := condition()):
            self.assertLess(time.monotonic(), deadline, self.nodes.log(1))
            time.sleep(0.01)
        return result

    def connect(self, node=1):
        def attempt():
            with contextlib.suppress(ConnectionRefusedError):
                return resp.Client(self.nodes.ports[node], timeout=TIMEOUT)
            return None

        return self.enterContext(self.until(attempt))

    def stop(self, node=1):
        process = self.nodes.running[node]
        self.nodes.stop(node)
        self.assertEqual(process.returncode, 0, self.nodes.log(node))


class OneNode(ThreadsTest):
    """Each test has a new node, and `clients[i]` is on its thread i."""

    @classmethod
    def setUpClass(cls):
        cls.make(1, 'resp { in_flight_max: 32 wait_max: "3600s" }')

    def setUp(self):
        shutil.rmtree(self.nodes.data(1), ignore_errors=True)
        self.nodes.start(1)
        self.addCleanup(lambda: self.nodes.running and self.stop())
        self.clients = []
        for thread in range(THREADS):
            self.clients.append(self.connect())
            self.assertEqual(fields(self.clients[-1].call("CLIENT", "INFO"))["thread"], str(thread))
        for _ in range(2):  # until all shards serve, and until the server has noticed it
            self.until(lambda: self.clients[0].pipeline([("DEL", *range(40))]) == [0])

    def listed(self, client, *words):
        lines = client.call("CLIENT", "LIST", *words).splitlines()
        return [(int(line["id"]), int(line["thread"])) for line in map(fields, lines)]

    def assert_closed(self, client):
        self.assertRaises(ConnectionResetError, take, client, 1)

    def test_clients_are_listed_killed_and_replaced(self):
        a, b, c, d = self.clients
        self.assertEqual(self.connect().call("CLIENT", "ID"), 5)
        self.assertEqual(self.listed(c), [(1, 0), (2, 1), (3, 2), (4, 3), (5, 0)])
        self.assertEqual(self.listed(b, "ID", 4, 1), [(1, 0), (4, 3)])
        self.assertEqual(b.call("CLIENT", "KILL", fields(c.call("CLIENT", "INFO"))["addr"]), "OK")
        self.assert_closed(c)
        self.assertRaisesRegex(resp.RespError, "No such client", b.call, "CLIENT", "KILL", "1.2.3.4:5")
        self.assertEqual(self.listed(self.connect(), "ID", 3, 6), [(6, 2)])
        a.call("SUBSCRIBE", "news")
        self.assertEqual(self.listed(b, "TYPE", "pubsub"), [(1, 0)])
        self.assertEqual(d.call("CLIENT", "KILL", "TYPE", "normal", "SKIPME", "no"), 4)
        self.assertEqual(self.connect().call("CLIENT", "KILL", "TYPE", "pubsub"), 1)
        for client in (a, b, d):
            self.assert_closed(client)

    def test_unblock_ends_only_its_waiter(self):
        *waiters, other = self.clients
        for client in waiters:
            send(client, "BLPOP", "queue", 0)
        self.until(lambda: info(other)["blocked_clients"] == "3")
        self.assertEqual([other.call("CLIENT", "UNBLOCK", number, "ERROR") for number in (3, 4, 99)], [1, 0, 0])
        self.assertRaisesRegex(resp.RespError, "UNBLOCKED", take, waiters[2], 1)
        other.call("RPUSH", "queue", "x", "x")
        self.assertEqual([take(client, 1) for client in waiters[:2]], [[["queue", "x"]]] * 2)

    def test_counters_are_those_of_all_threads(self):
        self.clients[2].call("CONFIG", "RESETSTAT")
        for client in self.clients:
            client.pipeline([("PING",), ("NONSENSE",)])
        said = info(self.clients[1])
        self.assertEqual([said[name] for name in ("connected_clients", "total_commands_processed", "total_error_replies")], ["4", "9", "4"])
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.nodes.ports[1] + 1, timeout=TIMEOUT)) as prometheus:
            prometheus.request("GET", "/metrics")
            lines = prometheus.getresponse().read().decode().splitlines()
        self.assertLessEqual({"paxosstore_clients 4", "paxosstore_commands_total 9", "paxosstore_errors_total 4"}, set(lines))

    def test_settings_hold_for_all_threads(self):
        self.clients[3].call("CONFIG", "SET", "maxclients", 5, "hz", 77)
        for client in self.clients:
            self.assertEqual(client.call("CONFIG", "GET", "hz", "maxclients"), ["hz", "77", "maxclients", "5"])
        self.assertEqual(self.connect().call("PING"), "PONG")
        self.assertRaisesRegex(resp.RespError, "max number of clients", take, self.connect(), 1)
        self.clients[1].call("QUIT")
        self.assert_closed(self.clients[1])
        self.assertEqual(info(self.connect())["rejected_connections"], "1")

    def test_scripts_are_known_to_all_threads(self):
        a, b, c, d = self.clients
        names = [b.call("SCRIPT", "LOAD", "return 1"), hashlib.sha1(b"return 2").hexdigest()]
        c.call("EVAL", "return 2", 1, "key")
        for client in self.clients:
            self.assertEqual([client.call("EVALSHA", name, 1, "key") for name in names], [1, 2])
        self.assertEqual(a.call("SCRIPT", "EXISTS", *names), [1, 1])
        d.call("SCRIPT", "FLUSH")
        self.assertRaisesRegex(resp.RespError, "NOSCRIPT", b.call, "EVALSHA", names[0], 1, "key")

    def test_a_scan_goes_on_at_another_thread(self):
        keys = [f"key{i:02}" for i in range(40)]
        self.clients[1].call("MSET", *[word for key in keys for word in (key, 1)])
        cursor, found = 0, []
        for client in self.clients * len(keys):
            cursor, more = client.call("SCAN", cursor, "COUNT", 3)
            found += more
            if cursor == "0":
                break
        self.assertEqual(sorted(found), keys)

    def test_there_is_one_slow_log(self):
        self.clients[1].call("CONFIG", "SET", "slowlog-log-slower-than", 0)
        self.clients[2].call("SLOWLOG", "RESET")
        for i, client in enumerate(self.clients):
            client.call("SET", i, 1)
        self.assertEqual([entry[3] for entry in self.clients[3].call("SLOWLOG", "GET")], [["set", key] for key in "3210"])

    def test_a_monitor_sees_all_threads_in_order(self):
        monitor = self.clients.pop(2)
        monitor.call("MONITOR")
        for i, client in enumerate(self.clients * 20):
            client.call("ECHO", i)
        self.assertEqual([line.split()[-1] for line in take(monitor, 60)], [f'"{i}"' for i in range(60)])

    def test_messages_reach_all_threads_in_order(self):
        publishers = [self.connect() for _ in range(THREADS)]
        a, b, c, d = self.clients
        for client in (a, b, c):
            client.call("SUBSCRIBE", "news")
        for client in (c, d):
            client.call("PSUBSCRIBE", "other*")
        asked = [("PUBSUB", "CHANNELS"), ("PUBSUB", "NUMSUB", "news"), ("PUBSUB", "NUMPAT")]
        self.assertEqual(publishers[1].pipeline(asked), [["news"], ["news", 3], 1])
        self.assertEqual(publishers[1].pipeline([("PUBLISH", "news", i) for i in range(200)]), [3] * 200)
        for i, publisher in enumerate(publishers * 10, 200):
            self.assertEqual(publisher.call("PUBLISH", "news", i), 3)
        for client in (a, b, c):
            self.assertEqual(take(client, 240), [["message", "news", str(i)] for i in range(240)])
        self.assertEqual(publishers[0].pipeline([("MULTI",), ("PUBLISH", "others", "x"), ("EXEC",)])[2], [2])
        self.assertEqual(d.call("PUNSUBSCRIBE"), ["pmessage", "other*", "others", "x"])
        self.assertEqual(take(d, 1), [["punsubscribe", "other*", 0]])
        self.assertEqual(publishers[0].call("PUBLISH", "others", "x"), 1)

    def test_pipelines_of_a_full_node_keep_their_order(self):
        def count(number, client):
            return client.pipeline([("INCR", f"{number}:{i % 10}") for i in range(100)])

        clients = self.clients + [self.connect() for _ in range(THREADS)]
        with concurrent.futures.ThreadPoolExecutor(len(clients)) as pool:
            for replies in pool.map(count, range(len(clients)), clients):
                self.assertEqual(replies, [i // 10 + 1 for i in range(100)])

    def test_all_threads_answer_before_the_node_stops(self):
        for i, client in enumerate(self.clients):
            send(client, "BLPOP", i, 0)
        other = self.connect()
        self.until(lambda: info(other)["blocked_clients"] == "4")
        self.stop()
        for client in self.clients:
            self.assertRaises(resp.RespError, take, client, 1)
            self.assert_closed(client)


class ThreeNodes(ThreadsTest):
    @classmethod
    def setUpClass(cls):
        made = subprocess.run([cls.binary, "--hash-password"], input="open\n", capture_output=True, text=True, check=True)
        cls.make(3, made.stdout)

    def log_in_at_each_thread(self, node):
        clients = [self.connect(node) for _ in range(THREADS)]
        for client in clients:
            self.assertRaisesRegex(resp.RespError, "NOAUTH", client.call, "PING")
            self.assertRaisesRegex(resp.RespError, "WRONGPASS", client.call, "AUTH", "shut")
            client.call("AUTH", "open")
        self.assertEqual(len({fields(client.call("CLIENT", "INFO"))["thread"] for client in clients}), THREADS)
        return clients

    def test_messages_of_users_reach_another_node_in_order(self):
        self.nodes.start(1, 2, 3)
        publishers, listeners = self.log_in_at_each_thread(1), self.log_in_at_each_thread(2)
        for client in listeners:
            client.call("SUBSCRIBE", "news")
        self.until(lambda: publishers[0].call("PUBSUB", "NUMSUB", "news") == ["news", THREADS])
        for i, client in enumerate(publishers * 10):
            self.assertEqual(client.call("PUBLISH", "news", i), THREADS)
        for client in listeners:
            self.assertEqual(take(client, 40), [["message", "news", str(i)] for i in range(40)])
        for node in (1, 2):
            self.stop(node)


if __name__ == "__main__":
    ThreadsTest.binary = sys.argv.pop(1)
    unittest.main()
