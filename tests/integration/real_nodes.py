"""A few real nodes in a folder, for tests that break them by hand. REQUIRES: tools/ and tests/ are on the path."""

import os
import subprocess
import tempfile
import threading
import time
import unittest

from live import config, resp
from timeouts import ANSWER, TIMEOUT, REQUESTS
from ports import free_port


class RealNodes:
    """Three nodes, or six in three zones. Node i has its data in folder/d<i>, its configuration in folder/n<i>.textproto, its log in folder/n<i>.log."""

    def __init__(self, binary, folder, cluster="test", settings="", count=3, port=None):
        self.binary, self.folder, self.port = binary, folder, port or free_port(count)
        self.numbers = range(1, count + 1)
        self.running = {}
        self.configure(cluster, settings)

    def data(self, number):
        return os.path.join(self.folder, f"d{number}")

    def config(self, number):
        return os.path.join(self.folder, f"n{number}.textproto")

    def log(self, number):
        with open(os.path.join(self.folder, f"n{number}.log"), encoding="utf-8", errors="replace") as file:
            return file.read()

    def configure(self, cluster, settings=""):
        nodes = ""
        for i, zone in zip(self.numbers, config.zones(len(self.numbers))):
            peer_port = self.port + config.PEER_PORT_OFFSET + i - 1
            nodes += f'nodes {{ id: {i} host: "127.0.0.1" peer_port: {peer_port} resp_port: {self.port + i - 1} '
            nodes += f'zone: "{zone}" }}\n' if zone else "}\n"
        for number in self.numbers:
            with open(self.config(number), "w", encoding="utf-8") as file:
                file.write(f'cluster: "{cluster}"\nself: {number}\ndata_dir: "{self.data(number)}"\n{nodes}{REQUESTS}{settings}\n')

    def start(self, *numbers, flags=()):
        for number in numbers:
            with open(os.path.join(self.folder, f"n{number}.log"), "ab") as log:
                self.running[number] = subprocess.Popen([self.binary, "--config", self.config(number), *flags], stderr=log)

    def stop(self, *numbers):
        for number in numbers:
            self.running[number].terminate()
        for number in numbers:
            self.running.pop(number).wait(TIMEOUT)

    def kill(self, *numbers):
        for number in numbers:
            node = self.running.pop(number)
            node.kill()
            node.wait()

    def end(self):
        self.kill(*list(self.running))

    def try_once(self, number, *commands):
        """Replies, errors among them; an OSError if the node does not answer."""
        with resp.Client(self.port + number - 1, timeout=ANSWER) as client:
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
        self.client = resp.Client(nodes.port + number - 1, timeout=TIMEOUT)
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
