#!/usr/bin/python3
"""usage: unauthenticated_test.py PATH/TO/paxosstored

Clients without the password flood a node. They get little done, and clients with the password are served.
"""

import contextlib
import os
import select
import socket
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
from real_nodes import RealNodes  # noqa: E402


class Unauthenticated(unittest.TestCase):
    binary = None

    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="unauthenticated-")
        self.addCleanup(folder.cleanup)
        user = subprocess.run([self.binary, "--hash-password"], input="open\n", capture_output=True, text=True, check=True).stdout
        self.nodes = RealNodes(self.binary, folder.name, settings=user)
        self.addCleanup(self.nodes.end)
        self.began = time.monotonic()
        self.nodes.start(1, 2, 3)
        while "ready: clients are served" not in self.nodes.log(1):
            self.assertLess(self.elapsed(), TIMEOUT)
            time.sleep(0.02)

    def elapsed(self):
        """An upper bound of the node's age. A slow machine only loosens the limits that follow from it."""
        return time.monotonic() - self.began

    def stranger(self, sent=b""):
        connection = socket.create_connection(("127.0.0.1", self.nodes.port), TIMEOUT)
        self.addCleanup(connection.close)
        connection.sendall(sent)
        return connection

    def log_in(self):
        client = resp.Client(self.nodes.port, timeout=TIMEOUT)
        self.addCleanup(client.close)
        self.assertEqual(client.call("AUTH", "open"), "OK")
        return client

    def counter(self, client, name):
        return int(client.call("INFO", "stats").split(name + ":")[1].split()[0])

    def test_streams_of_commands_are_throttled(self):
        user = self.log_in()
        strangers = [self.stranger() for _ in range(100)]
        for stranger in strangers:
            stranger.setblocking(False)
        for i in range(20):
            for stranger in strangers:
                with contextlib.suppress(BlockingIOError):
                    stranger.send(b"x\r\n" * 1000)
            self.assertEqual(self.log_in().call("ECHO", i), str(i))
        commands = self.counter(user, "total_commands_processed")
        self.assertLess(commands, 2000 + 1100 * self.elapsed())

    def test_the_right_password_overtakes_waiting_wrong_ones(self):
        strangers = [self.stranger(b"AUTH wrong%d\r\n" % i) for i in range(300)]
        self.log_in()
        answered = select.select(strangers, [], [], 0)[0]
        self.assertLess(sum(stranger.recv(100).startswith(b"-WRONGPASS") for stranger in answered), 150)

    def test_abandoned_logins_and_protocol_errors_do_not_fill_the_log(self):
        for _ in range(500):
            self.stranger(b"AUTH x\r\n").close()
            self.stranger(b"*1\r\nx\r\n").close()
        user = self.log_in()
        while self.counter(user, "failed_logins") < 500:
            self.assertLess(self.elapsed(), TIMEOUT)
            time.sleep(0.02)
        for text in ("failed login", "Protocol error"):
            self.assertIn(self.nodes.log(1).count(text), range(1, 2 + int(self.elapsed() / 10)))

    def test_strangers_at_the_peer_port_do_not_fill_the_log(self):
        for version in range(100, 300):
            with socket.create_connection(("127.0.0.1", self.nodes.port + config.PEER_PORT_OFFSET), TIMEOUT) as stranger:
                stranger.sendall(b"PSX1" + version.to_bytes(16, "little"))
                stranger.recv(1000)
        self.assertIn(self.nodes.log(1).count("has not identified itself"), range(1, 18 + int(2 * self.elapsed())))

    def test_idle_connections_do_not_keep_users_out(self):
        user = self.log_in()
        user.call("CONFIG", "SET", "maxclients", 10)
        strangers = [self.stranger(b"PING\r\n") for _ in range(9)]
        for stranger in strangers:
            self.assertIn(b"NOAUTH", stranger.recv(100))
        self.log_in()
        self.assertEqual(strangers[0].recv(100), b"")
        self.assertEqual(self.counter(user, "evicted_unauthenticated_clients"), 1)


if __name__ == "__main__":
    Unauthenticated.binary = sys.argv.pop(1)
    unittest.main()
