#!/usr/bin/python3
"""usage: greedy_clients_test.py PATH/TO/paxosstored

Short requests that ask for gigabytes. Each is refused, changes nothing, and leaves the node serving.
"""

import os
import re
import resource
import select
import socket
import struct
import sys
import time
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from live import resp  # noqa: E402
from timeouts import BUSY_PEERS, TIMEOUT, SLOWNESS  # noqa: E402
from real_nodes import RealNodesTest  # noqa: E402

LONG = "x" * (1 << 20)
OFTEN = 10_000  # times LONG: more than a node may take here
LAST_BYTE = (10 << 20) - 1


class GreedyClients(RealNodesTest):
    settings = BUSY_PEERS

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        for node in cls.nodes.running.values() if SLOWNESS == 1 else ():  # sanitizers reserve terabytes
            resource.prlimit(node.pid, resource.RLIMIT_AS, (4 << 30,) * 2)

    def replies(self, *commands):
        with resp.Client(self.nodes.port, timeout=TIMEOUT) as client:
            return client.pipeline(commands)

    def refused(self, why, *commands):
        self.assertIn(why, str(self.replies(*commands)[-1])[:200], str(commands[-1][:3])[:100])

    def test_replies_that_repeat_something(self):
        for command in (("SET", "{r}1", LONG), ("HSET", "hash", "f", LONG), ("SADD", "set", LONG), ("ZADD", "sorted", 1, LONG),
                        ("RPUSH", "{r}list", *[1] * OFTEN), ("XADD", "stream", "*", "f", LONG)):
            self.nodes.ask(1, command)  # together they take too long for a sanitizer
        for command in (("MGET", *["{r}1"] * OFTEN), ("MGET", "other", *["{r}1"] * OFTEN), ("HMGET", "hash", *["f"] * OFTEN),
                        ("HRANDFIELD", "hash", -OFTEN, "WITHVALUES"), ("SRANDMEMBER", "set", -OFTEN), ("ZRANDMEMBER", "sorted", -OFTEN),
                        ("SORT_RO", "{r}list", "GET", "{r}*"), ("SORT_RO", "{r}list", "BY", "{r}*", "ALPHA", "LIMIT", 0, 1),
                        ("XREAD", "STREAMS", *["stream"] * OFTEN, *[0] * OFTEN), ("COMMAND", "INFO", *["client"] * 30 * OFTEN)):
            self.refused("the reply would be too long", command)

    def test_commands_that_find_out_after_they_have_changed_something(self):
        # With the DEL this can be repeated: a slow node may still be reconnecting after the test before.
        self.nodes.ask(1, ("DEL", "one", "many"), ("XADD", "one", 1, "f", LONG), ("XGROUP", "CREATE", "one", "g", 0),
                       *[("XADD", "many", "*", "f", "v")] * OFTEN, ("XGROUP", "CREATE", "many", "g", 0))
        self.refused("would write or return more", ("XCLAIM", "one", "g", "c", 0, *[1] * OFTEN, "FORCE"))
        self.refused("would write or return more", ("XREADGROUP", "GROUP", "g", LONG, "STREAMS", "many", ">"))
        self.assertEqual([pending[0] for pending in self.nodes.ask(2, ("XPENDING", "one", "g"), ("XPENDING", "many", "g"))], [0, 0])

    def test_transactions(self):
        self.nodes.ask(1, ("SET", "string", LONG), ("HSET", "fields", "f", LONG))
        for commands in ([("GET", "string")] * OFTEN, [("HGETALL", "fields")] * OFTEN,
                         [("SETRANGE", f"{{m}}{i}", LAST_BYTE, "x") for i in range(OFTEN)]):
            self.refused("would write or return more", ("MULTI",), *commands, ("EXEC",))
        self.assertEqual(self.nodes.ask(2, ("EXISTS", "{m}0"), ("STRLEN", "string")), [0, len(LONG)])
        self.refused("too large", ("MULTI",), *[("EVAL", "return ('x'):rep(1e7)", 0)] * 5)

    def test_a_transaction_counts_a_repeated_script_once(self):
        self.nodes.await_tokens()
        up, down = self.replies(*[("SCRIPT", "LOAD", f"return redis.call('{name}', KEYS[1], ARGV[1]) --{LONG}")
                                  for name in ("INCRBY", "DECRBY")])
        calls = [("EVALSHA", up, 1, "sum", 3), ("PING",), ("EVALSHA", down, 1, "sum", 2)] * 40
        self.assertEqual(self.replies(("MULTI",), *calls, ("EXEC",))[-1][-3:], [42, "PONG", 40])

    def test_the_object_of_a_refused_transaction_goes_on(self):
        with resp.Client(self.nodes.port, timeout=TIMEOUT) as other:
            other.pipeline([("MULTI",), *[("SETRANGE", f"{{p}}{i}", LAST_BYTE, "x") for i in range(100)]])
            refusal, counted = other.pipeline([("EXEC",), ("INCR", "{p}n")])
        self.assertEqual(("would write or return more" in str(refusal), counted), (True, 1), refusal)
        self.assertEqual(self.nodes.ask(3, ("GET", "{p}n"), ("EXISTS", "{p}0")), ["1", 0])

    def test_a_listener_with_many_patterns_is_closed(self):
        with resp.Client(self.nodes.port, timeout=TIMEOUT) as listener:
            listener.pipeline([("PSUBSCRIBE", f"[c{i}]") for i in range(OFTEN)])
            self.assertEqual(self.replies(("PUBLISH", "c", LONG)), [256], "so many fill the 256 MiB that may wait for a client")

    def test_a_client_that_is_gone_behind_much_input_waits_no_longer(self):
        def blocked():
            return int(re.search(r"blocked_clients:(\d+)", self.nodes.ask(1, ("INFO", "clients"))[0])[1])

        deadline = time.monotonic() + TIMEOUT
        while True:
            with socket.create_connection(("127.0.0.1", self.nodes.port), timeout=min(SLOWNESS, 3)) as gone:
                gone.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
                gone.sendall(resp.encode(("BLPOP", "queue", 0)))
                while blocked() == 0 and not select.select([gone], [], [], 0.05)[0]:
                    self.assertLess(time.monotonic(), deadline)
                with self.assertRaises(TimeoutError):
                    while True:  # until the node reads no more
                        gone.sendall(resp.encode(("ECHO", LONG)))
                if blocked() == 1:
                    break
                # On a busy machine the node may lose its quorum for a moment, and must then refuse the BLPOP.
                refusal = gone.recv(200)
                self.assertRegex(refusal, rb"^-(CLUSTERDOWN|OVERLOADED) not done")
                self.assertLess(time.monotonic(), deadline, refusal)
        deadline = time.monotonic() + TIMEOUT
        while blocked() > 0:
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.1)


if __name__ == "__main__":
    GreedyClients.binary = sys.argv.pop(1)
    unittest.main()
