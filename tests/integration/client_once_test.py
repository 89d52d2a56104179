#!/usr/bin/python3
"""usage: client_once_test.py PATH/TO/paxosstored

For every command, CLIENT ONCE either keeps its promise or is refused.
"""

import itertools
import os
import sys
import tempfile
import time
import unittest
from concurrent.futures import ThreadPoolExecutor

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from live import resp  # noqa: E402
from real_nodes import RealNodes  # noqa: E402
from timeouts import TIMEOUT  # noqa: E402

PUBLISHES = "EVAL redis.call('publish','c','m') 0"
CLIENTS = itertools.count(1)


class ClientOnceTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory(prefix="client-once-")
        cls.addClassCleanup(folder.cleanup)
        cls.nodes = RealNodes(PAXOSSTORED, folder.name)
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.start(1, 2, 3)
        cls.nodes.await_tokens()
        for number in cls.nodes.numbers:
            cls.nodes.ask(number, ("KEYS", "*"))

    def send(self, text, node=1):
        return self.nodes.try_once(node, *(line.split() for line in text.split(";")))

    def once(self):
        return f"CLIENT ONCE {next(CLIENTS)} 1 {self.send('CLIENT TOKEN')[0]}"

    def test_every_write_is_remembered_or_refused(self):
        special = {"xreadgroup": "GROUP g c STREAMS @ >", "xgroup": "CREATE @ g 0 MKSTREAM", "lmpop": "1 @ LEFT",
                   "zmpop": "1 @ MIN", "blmpop": "0.001 1 @ LEFT", "bzmpop": "0.001 1 @ MIN",
                   "eval": "return(redis.call('incr',KEYS[1])) 1 @", "evalsha": "unknown 1 @",
                   **dict.fromkeys(("zunionstore", "zinterstore", "zdiffstore"), "@ 1 @")}
        writes = [(name, arity) for name, arity, flags, *_ in self.send("COMMAND")[0] if "write" in flags or name in special]
        self.assertGreater(len(writes), 80)
        for name, arity in writes:
            with self.subTest(name):
                once, command = self.once(), f"{name} {special.get(name, '@ ' * (abs(arity) - 1))}".replace("@", name)
                first = self.send(f"{once}; {command}")[-1]
                self.send(f"SET {name} 77")
                self.assertEqual(str(self.send(f"{once} AGAIN; {command}", node=2)[-1]), str(first))
                if "cannot be used" not in str(first):  # A name that is remembered keeps any command from running.
                    self.send(f"{once} AGAIN; DEL {name}", node=3)
                self.assertEqual(self.send(f"GET {name}"), ["77"])

    def test_what_no_object_remembers_is_refused_without_effect(self):
        self.send("SET kept v")
        with resp.Client(self.nodes.node(1).port, timeout=TIMEOUT) as subscriber:
            subscriber.call("SUBSCRIBE", "c")
            for text in ("WATCH kept; MULTI; DEL kept; EXEC", "DEL kept other", "PUBLISH c m", "SPUBLISH c m", PUBLISHES,
                         "MULTI; GET kept; PUBLISH c m; EXEC", f"MULTI; {PUBLISHES}; EXEC", "CONFIG SET hz 20", "SCRIPT FLUSH",
                         "MULTI; DEL kept; CONFIG SET hz 20; EXEC", "CLIENT KILL ID 999999"):
                with self.subTest(text):
                    self.assertRegex(str(self.send(f"{self.once()}; {text}")[-1]), "not done: CLIENT ONCE|CROSSSLOT")
            self.assertEqual(self.send("GET kept; PUBLISH c end")[0], "v")
            self.assertEqual(subscriber.receive()[2], "end")

    def test_an_aborted_exec_does_not_commit_when_it_is_repeated(self):
        transaction = f"{self.once()}; MULTI; SET watched stale; EXEC"
        self.send(f"WATCH watched; SET watched new; {transaction}")
        self.assertEqual(self.send(f"WATCH watched; {transaction}; GET watched", node=2)[-1], "new")

    def test_a_name_does_not_pass_on_to_a_later_command(self):
        for text in ("HSCAN none 0", "KEYS none", "PUBLISH d m", "SUBSCRIBE d; GET none; UNSUBSCRIBE d"):
            pipeline = f"{self.once()}; {text}; INCR unnamed"
            self.assertEqual(self.send(pipeline)[-1] + 1, self.send(pipeline)[-1], text)

    def test_a_command_does_not_run_without_the_name_that_was_meant_for_it(self):
        for once, text in itertools.product(("CLIENT ONCE 1", "CLIENT ONCE -5 1"), ("INCR none", "MULTI; INCR none; EXEC")):
            self.assertIsNone(self.send(f"{once}; {text}; GET none")[-1], (once, text))

    def test_a_cancelled_wait_is_not_answered_as_if_it_were_done(self):
        with resp.Client(self.nodes.node(1).port, timeout=TIMEOUT) as waiter, ThreadPoolExecutor() as pool:
            number = waiter.call("CLIENT", "ID")
            replies = pool.submit(waiter.pipeline, [self.once().split(), ("BLPOP", "queue", 0)])
            while not replies.done():
                self.send(f"CLIENT UNBLOCK {number}")
                time.sleep(0.02)
            self.assertIn("UNBLOCKED not done", str(replies.result()[1]))


if __name__ == "__main__":
    PAXOSSTORED = sys.argv.pop(1)
    unittest.main()
