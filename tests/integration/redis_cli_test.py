#!/usr/bin/python3
"""usage: redis_cli_test.py PATH/TO/paxosstored

What people type first: Debian's redis-cli at three nodes, with and without RESP3.
"""

import os
import subprocess
import sys
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from timeouts import TIMEOUT  # noqa: E402
from real_nodes import RealNodesTest  # noqa: E402


class RedisCli(RealNodesTest):
    def command(self, node, *words):
        return ["redis-cli", "-p", str(self.nodes.port + node - 1), *words]

    def cli(self, *words, node=1, said=None):
        done = subprocess.run(self.command(node, *words), input=said, capture_output=True, text=True, timeout=TIMEOUT,
                              check=True)
        return done.stdout.strip()

    def setUp(self):
        self.assertEqual(self.cli("flushall"), "OK")

    def test_one_command(self):
        self.assertEqual(self.cli("set", "greeting", "hello"), "OK")
        self.assertEqual(self.cli("get", "greeting", node=3), "hello")
        self.assertEqual(self.cli("-3", "hset", "h", "f", "v", node=2), "1")
        self.assertEqual(self.cli("-3", "--json", "hgetall", "h"), '{"f":"v"}')

    def test_a_transaction_that_is_typed(self):
        typed = "MULTI\nSET {t}n 1\nINCR {t}n\nEXEC\n"
        self.assertEqual(self.cli(said=typed).split(), ["OK", "QUEUED", "QUEUED", "OK", "2"])

    def test_a_script(self):
        self.assertEqual(self.cli("eval", "return redis.call('INCRBY', KEYS[1], ARGV[1])", "1", "n", "5"), "5")

    def test_all_keys_and_large_ones(self):
        self.assertEqual(self.cli("mset", *(word for i in range(50) for word in (f"k{i}", "v"))), "OK")
        self.assertEqual(sorted(self.cli("--scan", "--pattern", "k1*").split()), sorted(f"k{i}" for i in [1, *range(10, 20)]))
        self.assertIn("Biggest string found", self.cli("--bigkeys"))

    def test_many_commands_through_a_pipe(self):
        commands = "".join(f"*3\r\n$3\r\nSET\r\n$5\r\nk{i:04}\r\n$1\r\nv\r\n" for i in range(2000))
        self.assertIn("errors: 0, replies: 2000", self.cli("--pipe", said=commands))
        self.assertEqual(self.cli("exists", "k0000", "k1999", node=2), "2")

    def test_waiting_and_listening(self):
        with subprocess.Popen(self.command(2, "blpop", "queue", "0"), stdout=subprocess.PIPE, text=True) as waits, \
             subprocess.Popen(self.command(3, "subscribe", "news"), stdout=subprocess.PIPE, text=True) as listens:
            self.assertEqual([listens.stdout.readline().strip() for _ in range(3)], ["subscribe", "news", "1"])
            self.cli("rpush", "queue", "job")
            self.assertEqual(waits.communicate(timeout=TIMEOUT)[0].split(), ["queue", "job"])
            self.cli("publish", "news", "hello")
            self.assertEqual([listens.stdout.readline().strip() for _ in range(3)], ["message", "news", "hello"])
            listens.kill()


if __name__ == "__main__":
    RedisCli.binary = sys.argv.pop(1)
    unittest.main()
