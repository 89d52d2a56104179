"""Real nodes that take turns on a virtual clock. preload.cc is the nodes' side of this driver."""

import contextlib
import os
import pathlib
import re
import socket
import struct
import subprocess
import time

from live import config
from live.cluster import ClusterError, Node

RUN, WAKE_THREAD, START_COUNTING, DUMP_COUNTS, LOG_TOTALS = range(5)  # These are the kinds of `Command` in preload.cc.
MICROSECOND, MILLISECOND, SECOND = 10**3, 10**6, 10**9
ROUND = 200 * MICROSECOND  # A write takes two rounds.
ROUNDS_MAX = 5000
SLOW_TURNS_EVERY = 5 * MILLISECOND
HANG_SECONDS = 300
# This pattern matches one reply that is not an array. The content of a bulk string must not contain a dollar sign.
REPLY = re.compile(rb"(?:\$\d+\r\n[^$]*|\$-1|[-+:][^\r]*)\r\n")


def build_preload(folder):
    """Compiles preload.cc and returns the library's path. CMake does not do this, because any build can be measured."""
    library = os.path.join(folder, "preload.so")
    subprocess.run(["g++", "-std=c++20", "-O1", "-Wall", "-Wextra", "-shared", "-fPIC", "-Wl,-z,now", "-o", library,
                    os.path.join(os.path.dirname(__file__), "preload.cc")], check=True)
    return library


def encode(words):
    return (f"*{len(words)}\r\n" + "".join(f"${len(word)}\r\n{word}\r\n" for word in words)).encode()


class SteppedNode:
    def __init__(self, node, command, environment):
        self.node = node
        self.pause = 0  # The node skips its turns for this long after each one that it takes.
        self._next_turn = 0
        self._wake_ups = 0
        self._socket, theirs = socket.socketpair()
        self._socket.settimeout(HANG_SECONDS)
        with theirs, open(node.log, "wb") as log:
            self._process = subprocess.Popen([*command, "--config", node.config_file], cwd=os.path.dirname(node.folder), stdin=theirs,
                                             stdout=log, stderr=log, env={**environment, "LOCKSTEP_SEED": str(node.number)})
        self._proc = pathlib.Path(f"/proc/{self._process.pid}")

    def close(self):
        self._process.kill()
        self._process.wait()
        self._socket.close()

    def await_loop(self):
        """Waits until the event loop has nothing to do."""
        try:
            self._wake_ups, = struct.unpack("q", self._socket.recv(8))
        except (OSError, struct.error):
            raise ClusterError(f"node {self.node.number} has ended or hangs; the end of its log:\n{self.node.log_tail()}") from None

    def await_threads(self):
        """Waits until all threads sleep. Two equal readings prove that no thread woke another one between the files."""
        deadline, before = time.monotonic() + HANG_SECONDS, None
        while time.monotonic() < deadline:
            status = b"".join((task / "status").read_bytes() for task in (self._proc / "task").iterdir())
            switches = re.findall(rb"ctxt_switches:\t(\d+)", status)
            if re.search(rb"State:\t[^S]", status):
                switches = None
                time.sleep(0.0002)
            elif switches == before:
                return
            before = switches
        raise ClusterError(f"a thread of node {self.node.number} never sleeps")

    def command(self, kind, now):
        self._socket.sendall(struct.pack("qq", kind, now))
        self.await_loop()

    def take_turn(self, now):
        """Lets the node handle its input, and then finish the disk operations that it began in its previous turn."""
        if now < self._next_turn:
            return
        self._next_turn = now + self.pause
        begun = self._wake_ups
        self.command(RUN, now)
        for _ in range(begun):
            self.command(WAKE_THREAD, now)
            self.await_threads()
        if begun:
            self.command(RUN, now)

    def uses_disk(self):
        return self._wake_ups > 0

    def instructions(self):
        """Returns how many instructions all threads have executed while counting. This is much faster than a dump."""
        with open(self.node.log, "rb") as log:
            log.seek(0, os.SEEK_END)
            self.command(LOG_TOTALS, 0)
            return sum(map(int, re.findall(rb"\nevents-\d+: (\d+)", log.read())))

    def written_bytes(self):
        """Returns the bytes that the node has written to files and to the driver. Linux does not count `send` here."""
        return int(re.search(r"wchar: (\d+)", (self._proc / "io").read_text())[1])

    def resident_bytes(self):
        return int(re.search(r"Anonymous: +(\d+) kB", (self._proc / "smaps_rollup").read_text())[1]) * 1024


class SteppedCluster(contextlib.ExitStack):
    """A cluster in the empty directory `folder`. Leaving the `with` block kills its nodes."""

    def __init__(self, folder):
        super().__init__()
        self.nodes = []
        self._folder = folder
        self._now = SECOND

    def start(self, count, settings, command, environment):
        members = [Node(i + 1, 7001 + i, 8001 + i, zone, self._folder) for i, zone in enumerate(config.zones(count))]
        for member in members:
            member.configure(members, settings)
            self.nodes.append(self.enter_context(contextlib.closing(SteppedNode(member, command, environment))))
        for node in self.nodes:
            node.await_loop()
            node.await_threads()
        # The nodes connect, bootstrap the cluster, agree on the data format and prepare their segments.
        self.idle(2 * SECOND, steps=40)

    def kill_last(self):
        self.nodes.pop().close()

    def slow_down_last(self):
        self.nodes[-1].pause = SLOW_TURNS_EVERY

    def command(self, kind):
        for node in self.nodes:
            node.command(kind, self._now)

    def _round(self):
        """Node 1, which serves the clients, runs after each other node, so that their answers arrive one at a time."""
        self._now += ROUND
        self.nodes[0].take_turn(self._now)
        for node in self.nodes[1:]:
            node.take_turn(self._now)
            self.nodes[0].take_turn(self._now)

    def idle(self, duration, steps):
        """Lets time pass. The clock jumps only after messages and disk operations have finished, so none seems late."""
        for _ in range(steps):
            self._now += duration // steps
            self._round()
            self._round()
            while any(node.uses_disk() for node in self.nodes):
                self._round()

    def connect(self, node):
        client = self.enter_context(socket.socket(socket.AF_UNIX))
        with contextlib.chdir(self._folder):  # The full path might be too long for a socket address.
            client.connect(str(node.node.port))
        client.setblocking(False)
        return client

    def exchange(self, batches):
        """Sends the commands of {client: commands}, runs the nodes until all are answered, and returns the replies."""
        for client, commands in batches.items():
            client.sendall(b"".join(map(encode, commands)))
        waiting, replies = dict.fromkeys(batches, b""), []
        for _ in range(ROUNDS_MAX):
            self._round()
            for client in list(waiting):
                with contextlib.suppress(BlockingIOError):
                    waiting[client] += client.recv(1 << 16)
                    if len(complete := REPLY.findall(waiting[client])) == len(batches[client]):
                        replies += complete
                        del waiting[client]
            if not waiting:
                return replies
        raise ClusterError(f"{len(waiting)} clients lack replies; the end of the log of node 1:\n{self.nodes[0].node.log_tail()}")
