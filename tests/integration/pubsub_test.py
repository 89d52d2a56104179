#!/usr/bin/python3
"""usage: pubsub_test.py PATH/TO/paxosstored [PATH/TO/older/paxosstored]

Pub/sub between three nodes: a subscriber gets every message, or is disconnected. With the program of an earlier release as
the second argument, a cluster of both programs is tested too.
"""

import os
import signal
import subprocess
import sys
import tempfile
import time
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from live import resp  # noqa: E402
from timeouts import TIMEOUT  # noqa: E402
from real_nodes import RealNodes  # noqa: E402

LONG = "x" * 100_000


class PubSub(unittest.TestCase):
    binary = older = None

    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="pubsub-")
        self.addCleanup(folder.cleanup)
        self.nodes = RealNodes(self.binary, folder.name)
        self.addCleanup(self.nodes.end)
        self.hosts, self.password = {}, None

    def add_settings(self, number, text):
        with open(self.nodes.config(number), "a", encoding="utf-8") as file:
            file.write(text + "\n")

    def add_user(self, *numbers):
        """These nodes get the same salt."""
        self.password = "open"
        line = subprocess.run([self.binary, "--hash-password"], input="open\n", capture_output=True, text=True, check=True).stdout
        for number in numbers:
            self.add_settings(number, line)

    def wait_until(self, condition):
        deadline = time.monotonic() + TIMEOUT
        while not (result := condition()):
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.01)
        return result

    def connect(self, number):
        def attempt():
            try:
                return resp.Client(self.nodes.port + number - 1, self.hosts.get(number, "127.0.0.1"), TIMEOUT)
            except ConnectionRefusedError:
                return None

        client = self.wait_until(attempt)
        self.addCleanup(client.close)
        if self.password:
            client.call("AUTH", self.password)
        return client

    def subscribe(self, number):
        client = self.connect(number)
        self.wait_until(lambda: client.pipeline([("SUBSCRIBE", "news")]) == [["subscribe", "news", 1]])
        return client

    def start(self, *numbers):
        self.nodes.start(*numbers)
        for number in numbers:
            client = self.connect(number)
            self.wait_until(lambda: "peers_up:2" in client.call("INFO", "replication"))

    def publish(self, client, count, padding=""):
        replies = client.pipeline([("PUBLISH", "news", f"{i} {padding}") for i in range(count)])
        self.assertEqual([reply for reply in replies if not isinstance(reply, int)], [])

    def receive(self, subscriber, count):
        """The numbers of the next messages; fewer if the subscriber is disconnected."""
        numbers = []
        try:
            while len(numbers) < count:
                numbers.append(int(subscriber.receive()[2].split()[0]))
        except ConnectionError:
            pass
        return numbers

    def assert_receives(self, subscriber, count):
        self.assertEqual(self.receive(subscriber, count), list(range(count)))

    def test_the_client_port_may_have_another_address(self):
        self.hosts[2] = "127.0.0.2"
        self.add_settings(2, 'resp { listen: "127.0.0.2" }')
        self.start(1, 2, 3)
        subscriber = self.subscribe(2)
        self.publish(self.connect(1), 10)
        self.assert_receives(subscriber, 10)

    def test_a_burst_arrives_whole_even_if_its_node_is_stopped_right_after_it(self):
        self.start(1, 2, 3)
        subscribers = [self.subscribe(2), self.subscribe(3)]
        self.publish(self.connect(1), 400, LONG)
        self.nodes.stop(1)
        for subscriber in subscribers:
            self.assert_receives(subscriber, 400)

    def test_a_stalled_node_blocks_nobody_and_disconnects_its_subscribers(self):
        self.add_settings(2, "peers { silent_heartbeats: 600 }")  # so that only the gap can disconnect them
        self.start(1, 2, 3)
        subscriber = self.subscribe(2)
        self.nodes.pause(2)
        self.publish(self.connect(1), 800, LONG)
        self.nodes.running[2].send_signal(signal.SIGCONT)
        numbers = self.receive(subscriber, 800)
        self.assertEqual(numbers, list(range(len(numbers))))
        self.assertLess(len(numbers), 800)
        self.wait_until(lambda: "disconnected 1 subscriber(s)" in self.nodes.log(2))
        self.assertEqual(resp.info(self.nodes.port + 1, TIMEOUT)["disconnected_subscribers"], "1")

    def test_a_node_without_a_majority_has_no_subscribers(self):
        self.start(1, 2, 3)
        subscriber, other = self.subscribe(1), self.connect(1)
        self.nodes.kill(2, 3)
        self.assertEqual(self.receive(subscriber, 1), [])
        self.assertRaisesRegex(resp.RespError, "CLUSTERDOWN", other.call, "SUBSCRIBE", "news")
        self.assertIn("disconnected_subscribers:1", other.call("INFO", "stats"))
        self.assertIn("disconnected 1 subscriber(s): this node cannot reach a quorum", self.nodes.log(1))

    def await_count(self, client, count):
        self.wait_until(lambda: client.call("PUBSUB", "NUMSUB", "news") == ["news", count])

    def test_counts_follow_clients_and_nodes_that_come_and_go(self):
        self.start(1, 2, 3)
        first, _, _ = (self.subscribe(number) for number in (2, 2, 3))
        self.await_count(self.connect(1), 3)
        self.nodes.kill(1)
        self.start(1)
        client = self.connect(1)
        self.await_count(client, 3)
        self.assertEqual(client.call("PUBLISH", "news", "x"), 3)
        first.close()
        self.await_count(client, 2)
        self.nodes.kill(3)
        self.await_count(client, 1)

    def test_a_paused_node_blocks_no_subscriber_and_learns_the_counts_later(self):
        for number in (1, 2, 3):
            self.add_settings(number, "peers { silent_heartbeats: 600 }")
        self.start(1, 2, 3)
        self.nodes.pause(3)
        self.subscribe(2)
        self.await_count(self.connect(1), 1)
        self.nodes.running[3].send_signal(signal.SIGCONT)
        self.await_count(self.connect(3), 1)

    def test_messages_travel_to_and_from_an_older_program(self):
        """Node 1 has the older program."""
        if self.older is None:
            self.skipTest("no older program is given")
        self.add_user(1, 2, 3)
        self.nodes.binary = self.older
        self.nodes.start(1)
        self.nodes.binary = self.binary
        self.start(2, 3)
        for publisher, subscriber, count in ((1, 2, 10), (2, 1, 400)):
            with self.subscribe(subscriber) as client:
                self.publish(self.connect(publisher), count, LONG)
                self.assert_receives(client, count)


if __name__ == "__main__":
    PubSub.binary = sys.argv.pop(1)
    if len(sys.argv) > 1 and os.path.isfile(sys.argv[1]):
        PubSub.older = sys.argv.pop(1)
    unittest.main()
