"""Clients that write continuously, and route each write by CLUSTER SLOTS, as cluster-aware Redis clients do."""

import binascii
import collections
import itertools
import random
import threading
import time

from live import resp

SLOTS = 16384
_TIMEOUT = 2.0
_REST = 0.2  # An unreachable node is tried last for this many seconds.
_REFRESH = 0.5  # Seconds between reloads of the slot map, so that a restarted node is used again.
_ACK_TIMEOUT = 60.0


def slot(key):
    """Returns the slot of a key that has no {tag}."""
    return binascii.crc_hqx(key.encode(), 0) % SLOTS


def orders(port):
    """Asks the node at `port` for the slot map. Returns, for each slot, the ports of its nodes in the order in which to
    try them."""
    by_slot = [None] * SLOTS
    with resp.Client(port, timeout=_TIMEOUT) as client:
        for first, last, *nodes in client.call("CLUSTER", "SLOTS"):
            by_slot[first:last + 1] = [tuple(node[1] for node in nodes)] * (last + 1 - first)
    return by_slot


class Load:
    """Runs `clients` threads, each with one write in progress at a time. A write with an unknown outcome is repeated at
    the next node, which is safe because SET is idempotent."""

    def __init__(self, port, clients):
        self._orders = orders(port)
        self._stop = threading.Event()
        self._looked = 0.0  # When the slot map was last reloaded.
        self._resting = {}  # Maps an unreachable port to the time until which it is tried last.
        self.served = collections.Counter()  # The number of acknowledged writes at each port.
        self.longest = 0.0  # The longest latency of a write since the last call of `fresh`, in seconds.
        self.acknowledged = [0] * clients  # The number of acknowledged writes of each client.
        self.gave_up = None
        self.held = False  # While this is true, the clients begin no write.
        self._threads = [threading.Thread(target=self._run, args=(i,), daemon=True) for i in range(clients)]
        for thread in self._threads:
            thread.start()

    def fresh(self):
        """Resets `served` and `longest`."""
        self.served, self.longest = collections.Counter(), 0.0

    def stop(self):
        self._stop.set()
        for thread in self._threads:
            thread.join()

    @staticmethod
    def key(client, step):
        return f"load{client}:{step}"

    def _run(self, number):
        connections = {}
        for step in itertools.count():
            key, began = self.key(number, step), time.monotonic()
            while not self._write(connections, key, step):
                if self._stop.is_set():
                    return
                if time.monotonic() - began > _ACK_TIMEOUT:
                    self.gave_up = f"{key} was not acknowledged within {_ACK_TIMEOUT:.0f} s"
                    return
                time.sleep(0.002)
            self.longest = max(self.longest, time.monotonic() - began)
            self.acknowledged[number] = step + 1
            if time.monotonic() > self._looked + _REFRESH:
                self._look_again(gone=None)
            while self.held and not self._stop.is_set():
                time.sleep(0.05)
            if self._stop.is_set():
                return

    def _write(self, connections, key, value):
        now = time.monotonic()
        for port in sorted(self._orders[slot(key)], key=lambda port: self._resting.get(port, 0) > now):
            try:
                if port not in connections:
                    connections[port] = resp.Client(port, timeout=_TIMEOUT)
                connections[port].call("SET", key, value)
                self.served[port] += 1
                return True
            except resp.RespError:
                continue
            except OSError:
                self._resting[port] = time.monotonic() + _REST
                if port in connections:
                    connections.pop(port).close()
                self._look_again(port)
        return False

    def _look_again(self, gone):
        """Reloads the slot map from any port except `gone`, because a node may have a new address. Reloads are
        rate-limited."""
        now = time.monotonic()
        if now < self._looked + _REST:
            return
        self._looked = now
        for port in {port for order in self._orders for port in order} - {gone}:
            try:
                self._orders = orders(port)
                return
            except (OSError, resp.RespError):
                continue


def missing(load, port, sample=20000):
    """Returns the acknowledged writes that cannot be read at `port`. Checks at most `sample` writes, chosen at
    random."""
    steps = [(client, step) for client, count in enumerate(load.acknowledged) for step in range(count)]
    if len(steps) > sample:
        steps = random.sample(steps, sample)
    lost = []
    with resp.Client(port, timeout=_ACK_TIMEOUT) as client:
        for first in range(0, len(steps), 500):
            part = steps[first:first + 500]
            replies = client.pipeline([("GET", load.key(*one)) for one in part])
            lost += [f"{load.key(*one)} ({reply})" for one, reply in zip(part, replies) if reply != str(one[1])]
    return lost
