"""The routine jobs of an operator, as tools/bench/scale measures them. Each job checks its own result."""

import os
import pathlib
import subprocess
import time

from live import resp
from suite import machine
from suite.load import LoadError

# For each type of keys, the words of the command that writes a key, without the key's name.
WRITES = {"strings": ("SET", "v" * 100), "hashes": ("HSET", *(word for i in range(5) for word in (f"field{i}", "v" * 20)))}
KEYS_OF_CLIENTS = 10_000
PIPELINE = 1000
MISSED_WRITES = 100
TIMEOUT = 7200


def _await(what, is_done):
    """Polls at growing intervals, so that polling adds little to the cost of a job."""
    began = time.monotonic()
    while not is_done():
        waited = time.monotonic() - began
        if waited > TIMEOUT:
            raise LoadError(f"waited {TIMEOUT} s for {what}")
        time.sleep(0.1 + waited / 50)


class Jobs:
    """The jobs on `nodes`, of which the first three are members. The data is `keys` keys of the type `kind`."""

    def __init__(self, nodes, programs, kind, keys, backup_file):
        self.nodes = nodes
        self._paxosctl = os.path.join(programs, "paxosctl")
        self._kind, self._keys, self._backup_file = kind, keys, backup_file

    def _address(self, number):
        return f"127.0.0.1:{self.nodes.node(number).port}"

    def _client(self):
        return resp.Client(self.nodes.node(1).port, timeout=TIMEOUT)

    def _figure(self, number, name):
        return int(resp.info(self.nodes.node(number).port, timeout=TIMEOUT)[name])

    def _control(self, *words, check=True):
        done = subprocess.run([self._paxosctl, *words], capture_output=True, text=True, timeout=TIMEOUT, check=False)
        if check and done.returncode:
            raise LoadError(f"paxosctl {' '.join(words)}: {done.stderr.strip()[-500:]}")
        return done.returncode == 0

    def _await_keys(self, number):
        _await(f"all keys at node {number}", lambda: self._figure(number, "keys") >= self._keys)

    def _write(self, numbers):
        # The commands are made from a template, because a client library would be slower than the nodes.
        command, *values = WRITES[self._kind]
        template = resp.encode((command, "data:" + "#" * 11, *values)).replace(b"#" * 11, b"%011d")
        with self._client() as client, client.socket.makefile("rb") as replies:
            for first in range(0, len(numbers), PIPELINE):
                batch = numbers[first:first + PIPELINE]
                client.socket.sendall(b"".join(template % number for number in batch))
                for _ in batch:
                    if not (reply := replies.readline()).startswith((b"+", b":")):
                        raise LoadError(f"{command} was answered with {reply!r}")

    def load(self):
        self._write(range(self._keys))

    def footprint(self):
        """Returns the bytes of node 1 in memory and on disk."""
        node = self.nodes.node(1)
        return machine.memory_of(node.process.pid()), sum(file.stat().st_size for file in pathlib.Path(node.data).rglob("*"))

    def await_health(self):
        _await("a healthy cluster", lambda: self._control("health", self._address(1), check=False))

    def scan(self):
        found, cursor = 0, None
        with self._client() as client:
            while cursor != "0":
                cursor, keys = client.call("SCAN", cursor or 0, "COUNT", PIPELINE)
                found += sum(key.startswith("data:") for key in keys)
        if found != self._keys:
            raise LoadError(f"SCAN returned {found:,} of {self._keys:,} keys")

    def miss_writes(self):
        """Kills node 3, writes a few keys, and starts the node again. Returns the seconds that the start took."""
        self.nodes.crash(3)
        self._write(range(self._keys, self._keys + MISSED_WRITES))
        self._keys += MISSED_WRITES
        began = time.monotonic()
        self.nodes.restart(3)
        return time.monotonic() - began

    def lose_disk(self):
        self.nodes.crash(3, lose_disk=True)
        self.nodes.restart(3)

    def await_refill(self):
        self._await_keys(3)
        self.await_health()

    def backup(self):
        self._control("backup", self._address(1), self._backup_file)

    def restore(self):
        self._control("restore", self._address(1), self._backup_file)
        self._await_keys(1)

    def flush(self):
        """Removes all keys, and waits until the tombstones are gone, except for those that may stay beside new keys."""
        with self._client() as client:
            client.call("FLUSHALL")
        _await("the removal of the tombstones",
               lambda: all(self._figure(number, "tombstones") * 15 <= self._figure(number, "keys") for number in (1, 2, 3)))

    def add(self):
        self._control("cluster", "add", self._address(1), self._address(4))
        self._await_keys(4)
