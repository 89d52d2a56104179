"""A client of a SteppedCluster that looks blocking: it lets the nodes run whenever its socket is not ready."""

import io

from live.cluster import ClusterError
from lockstep.cluster import MILLISECOND, ROUNDS_MAX


class ErrorReply(ClusterError):
    pass


class Session(io.RawIOBase):
    """Words and replies are strings in Latin-1, so they can hold any bytes. `traffic` counts the bytes in both directions."""

    def __init__(self, cluster):
        self._cluster, self._socket = cluster, cluster.connect(cluster.nodes[0])
        self._input = io.BufferedReader(self)
        self.traffic = 0

    def _transfer(self, function, buffer):
        for _ in range(ROUNDS_MAX):
            try:
                count = function(buffer)
            except BlockingIOError:
                self._cluster.idle(0, steps=1)
            else:
                self.traffic += count
                return count
        raise ClusterError("a client gets no reply")

    def readable(self):
        return True

    def readinto(self, buffer):
        return self._transfer(self._socket.recv_into, buffer)

    def send(self, *words):
        rest = (f"*{len(words)}\r\n" + "".join(f"${len(word)}\r\n{word}\r\n" for word in map(str, words))).encode("latin-1")
        while rest:
            rest = rest[self._transfer(self._socket.send, rest):]

    def receive(self):
        line = self._input.readline().decode("latin-1") or "-the connection is closed\r\n"
        kind, text = line[0], line[1:-2]
        if kind == "-":
            raise ErrorReply(text)
        if kind in "+:":
            return text
        if text == "-1":
            return None
        if kind == "$":
            return self._input.read(int(text) + 2)[:-2].decode("latin-1")
        return [self.receive() for _ in range(int(text))]

    def call(self, *words):
        self.send(*words)
        return self.receive()

    def call_all(self, commands, pipeline=100):
        for first in range(0, len(commands), pipeline):
            for words in (batch := commands[first:first + pipeline]):
                self.send(*words)
            for _ in batch:
                self.receive()
            self._cluster.idle(30 * MILLISECOND, steps=1)
