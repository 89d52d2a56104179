#!/usr/bin/python3
"""usage: redis_py_test.py PATH/TO/paxosstored

What users of Python write with redis-py, the client from Redis's makers, at three nodes and with its defaults.
"""

import os
import sys
import threading
import time
import unittest

import redis

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from timeouts import TIMEOUT  # noqa: E402
from real_nodes import RealNodesTest  # noqa: E402


class RedisPy(RealNodesTest):
    def setUp(self):
        self.one, self.other = (redis.Redis(port=self.nodes.port + i, decode_responses=True) for i in (0, 1))
        self.addCleanup(self.one.close)
        self.addCleanup(self.other.close)
        self.one.flushall()

    def test_each_type(self):
        self.one.mset({"a": 1, "b": 2})
        self.assertEqual(self.other.mget("a", "b", "c"), ["1", "2", None])
        self.one.hset("hash", mapping={"f": "1", "g": "2"})
        self.assertEqual(self.other.hgetall("hash"), {"f": "1", "g": "2"})
        self.one.sadd("set", "x", "y")
        self.assertEqual(self.other.smembers("set"), {"x", "y"})
        self.one.zadd("scores", {"ann": 1.5, "bob": 1})
        self.assertEqual(self.other.zrange("scores", 0, -1, withscores=True), [("bob", 1.0), ("ann", 1.5)])
        self.assertEqual(sorted(self.one.scan_iter(count=2)), ["a", "b", "hash", "scores", "set"])
        self.assertEqual({self.one.randomkey() for _ in range(200)}, {"a", "b", "hash", "scores", "set"})

    def test_a_transaction_is_tried_again_when_a_watched_key_changes(self):
        self.one.set("{t}n", 1)
        calls = []

        def double(pipe):
            value = int(pipe.get("{t}n"))
            calls.append(value)
            if len(calls) == 1:
                self.other.set("{t}n", 10)
            pipe.multi()
            pipe.set("{t}n", 2 * value)
            pipe.get("{t}n")

        self.assertEqual(self.one.transaction(double, "{t}n"), [True, "20"])
        self.assertEqual(calls, [1, 10])

    def test_a_lock_is_held_by_one_and_given_back_by_its_holder_alone(self):
        lock, rival = self.one.lock("lock", timeout=1), self.other.lock("lock", timeout=1)
        self.assertTrue(lock.acquire())
        self.assertFalse(rival.acquire(blocking=False))
        self.assertTrue(lock.extend(30))
        lock.release()
        self.assertTrue(rival.acquire(blocking=False))
        with self.assertRaises(redis.exceptions.LockError):
            lock.release()

    def test_a_stream_with_a_group_gives_each_entry_to_one_consumer(self):
        self.one.xgroup_create("jobs", "workers", id="0", mkstream=True)
        got = []

        def work(client, name):
            while len(got) < 100:
                for _, entries in client.xreadgroup("workers", name, {"jobs": ">"}, count=3, block=200):
                    for number, fields in entries:
                        got.append(fields["n"])
                        client.xack("jobs", "workers", number)

        workers = [threading.Thread(target=work, args=(client, name), daemon=True)
                   for client, name in ((self.one, "ann"), (self.other, "bob"))]
        for worker in workers:
            worker.start()
        for i in range(100):
            self.one.xadd("jobs", {"n": i})
        for worker in workers:
            worker.join(TIMEOUT)
        self.assertEqual(sorted(map(int, got)), list(range(100)))
        self.assertEqual(self.one.xpending("jobs", "workers")["pending"], 0)

    def test_a_message_reaches_who_listens_at_any_node(self):
        listeners = [client.pubsub() for client in (self.one, self.other)]
        for listener in listeners:
            self.addCleanup(listener.close)
            listener.subscribe("news")
            listener.psubscribe("ne*")
            self.assertEqual([listener.get_message(timeout=TIMEOUT)["type"] for _ in range(2)], ["subscribe", "psubscribe"])
        self.assertEqual(self.one.pubsub_numsub("news"), [("news", 2)])
        self.one.publish("news", "hello")
        for listener in listeners:
            heard = {}
            deadline = time.monotonic() + TIMEOUT
            while len(heard) < 2 and time.monotonic() < deadline:
                message = listener.get_message(timeout=0.1)
                if message is not None:
                    heard[message["type"]] = message["data"]
            self.assertEqual(heard, {"message": "hello", "pmessage": "hello"})

    def test_a_command_with_a_name_takes_effect_once(self):
        def add(client, *again):
            with client.pipeline(transaction=False) as pipe:
                pipe.execute_command("CLIENT", "ONCE", 7, 1, *again)
                pipe.incrby("count", 5)
                return pipe.execute()[1]

        self.assertEqual(add(self.one), 5)
        self.assertEqual(add(self.other, "AGAIN"), 5)
        self.assertEqual(self.one.get("count"), "5")

    def test_a_read_waits_for_an_entry_from_another_node(self):
        threading.Timer(0.3, self.other.xadd, ("news", {"n": 1})).start()
        began = time.monotonic()
        (_, entries), = self.one.xread({"news": "$"}, block=int(TIMEOUT * 1000))
        self.assertEqual(entries[0][1], {"n": "1"})
        self.assertGreater(time.monotonic() - began, 0.2)


if __name__ == "__main__":
    RedisPy.binary = sys.argv.pop(1)
    unittest.main()
