"""A few real nodes in a folder, for tests that break them by hand. REQUIRES: tools/ and tests/ are on the path."""

import os
import re
import signal
import tempfile
import threading
import time
import unittest

from live import resp
from live.cluster import Cluster
from timeouts import ANSWER, TIMEOUT, REQUESTS
from ports import free_port


class RealNodes:
    """Lets a test address the nodes of a live.cluster.Cluster by number, and start them without waiting for them.

    The nodes are children of the test: `running` maps the number of each started node to its Popen."""

    def __init__(self, binary, folder, cluster="test", settings="", count=3, port=None, peer_ports=1):
        self.binary, self.folder, self.port = binary, folder, port or free_port(count, peer_ports)
        self.numbers = range(1, count + 1)
        self.running = {}
        self._cluster = Cluster(folder)
        self._cluster.create(count, self.port, binary, peer_ports)
        self.node = self._cluster.node
        for number in self.numbers:
            self.node(number).data = self.data(number)
        self.configure(cluster, settings)

    def data(self, number):
        return os.path.join(self.folder, f"d{number}")

    def config(self, number):
        return self.node(number).config_file

    def log(self, number):
        with open(self.node(number).log, encoding="utf-8", errors="replace") as file:
            return file.read()

    def configure(self, cluster, settings="", members=None):
        """Writes the configuration files of the nodes with the numbers `members`, by default of all nodes."""
        nodes = [self.node(number) for number in members or self.numbers]
        for node in nodes:
            node.configure(nodes, REQUESTS + settings, cluster)

    def start(self, *numbers, flags=()):
        for number in numbers:
            self.running[number] = self.node(number).launch(self.binary, flags, detached=False)

    def stop(self, *numbers):
        outcomes = self._cluster.stop([self.node(number) for number in numbers], TIMEOUT)
        for number in numbers:
            self.running.pop(number).wait()
        assert "killed" not in outcomes.values(), f"a node did not stop within {TIMEOUT:.0f} s: {outcomes}"

    def kill(self, *numbers):
        for number in numbers:
            node = self.running.pop(number)
            node.kill()
            node.wait()

    def pause(self, number):
        """Sends SIGSTOP and waits until it has taken effect, because until then threads of the node keep running."""
        node = self.running[number]
        node.send_signal(signal.SIGSTOP)
        os.waitid(os.P_PID, node.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)

    def end(self):
        self.kill(*list(self.running))

    def try_once(self, number, *commands):
        """Replies, errors among them; an OSError if the node does not answer."""
        with resp.Client(self.node(number).port, timeout=ANSWER) as client:
            return client.pipeline(commands)

    def ask(self, number, *commands):
        """Replies, once none of them is an error."""
        deadline = time.monotonic() + TIMEOUT
        while True:
            replies = None
            try:
                replies = self.try_once(number, *commands)
                if not any(isinstance(reply, resp.RespError) for reply in replies):
                    return replies
            except OSError:
                pass
            if time.monotonic() > deadline:
                raise AssertionError(f"node {number} answers {str(replies)[-300:]}\n{self.log(number)[-2000:]}")
            time.sleep(0.05)

    def await_tokens(self):
        """Waits until all nodes accept CLIENT ONCE with a token. Each node of a new cluster starts with an old data
        format, and upgrades it within a second of meeting the others."""
        deadline = time.monotonic() + TIMEOUT
        for number in self.running:
            while not re.search(r"\bdata_format:(\d+)\s+newest_data_format:\1\b", info := self.ask(number, ("INFO",))[0]):
                assert time.monotonic() < deadline, info
                time.sleep(0.05)

    def await_down(self, number, down=()):
        """Until node `number` tells clients that exactly these nodes are down."""
        deadline = time.monotonic() + TIMEOUT
        while True:
            lines = self.ask(number, ("CLUSTER", "NODES"))[0].splitlines()
            if [int(line.split()[0], 16) for line in lines if "fail" in line] == list(down):
                return
            assert time.monotonic() < deadline, lines
            time.sleep(0.05)


class Waiter(threading.Thread):
    """One command on a connection of its own; `reply` is what came, or the error."""

    def __init__(self, nodes, number, *command):
        super().__init__(daemon=True)
        self.client = resp.Client(nodes.node(number).port, timeout=TIMEOUT)
        self.command, self.reply = command, None
        self.start()

    def run(self):
        try:
            self.reply = self.client.pipeline([self.command])[0]
        except OSError as error:
            self.reply = error
        finally:
            self.client.close()

    def answer(self):
        self.join(TIMEOUT)
        assert not self.is_alive(), f"{self.command} has no answer"
        return self.reply


class RealNodesTest(unittest.TestCase):
    """All tests of a class share three nodes. REQUIRES: `binary` is set."""

    binary = None
    settings = ""

    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory(prefix="three-nodes-")
        cls.addClassCleanup(cls.folder.cleanup)
        cls.nodes = RealNodes(cls.binary, cls.folder.name, settings=cls.settings)
        cls.addClassCleanup(cls.nodes.end)  # also if they never serve
        cls.nodes.start(1, 2, 3)
        cls.nodes.ask(1, ("RPUSH", "warm", "up"))  # once all have met
