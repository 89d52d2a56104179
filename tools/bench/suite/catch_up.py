"""Node 3 misses writes to one hash, returns, and catches up by itself: no client asks for the hash meanwhile."""

import collections
import concurrent.futures
import hashlib
import time

from live import resp
from live.cluster import ClusterError

TIMEOUT = 120
KEY = "hash"
FIELDS_A_WRITE = 100  # One write then has about 12 KB.
# The number of writes that the node misses, for each way to catch up. Log entries are sent only if they fit into one
# piece of a copy (`copy_piece_size`, 128 KiB). The engine remembers the changes of 1,024 entries. For a full image the
# node also loses its disk; without the missed writes, a small hash would still arrive as entries.
MISSED = {"entries": 5, "changes": 100, "image": 100}

# The result of one catch-up. `starting` is the time until the node answers, `waiting` from then until the copy begins,
# and `copying` from then until the copy is on disk, all in seconds. `bytes` is what the node received from its peers.
Return = collections.namedtuple("Return", "starting waiting copying total bytes")


def field(number):
    return f"f{number:07}"


def value(number, version):
    """Returns a value of 100 bytes that differs for each field number and version."""
    return hashlib.shake_128(f"{number} {version}".encode()).hexdigest(50)


def counters(port):
    """Returns the numeric fields of the node's INFO, including those of the LSM engine, which stores the hash."""
    said = resp.info(port, timeout=TIMEOUT)
    said.update(pair.split("=") for pair in said["engine_lsm"].split(","))
    return {name: int(text) for name, text in said.items() if text.isdigit()}


class Hash:
    def __init__(self, nodes, size):
        self._nodes, self._size = nodes, size
        self._port = nodes.ports()[2]
        self._changing = range(0, size, size // FIELDS_A_WRITE)
        self._version = 0
        with resp.Client(nodes.ports()[0], timeout=TIMEOUT) as client:
            for first in range(0, size, 1000):
                self._write(client, range(first, min(first + 1000, size)))

    def catch_up(self, way):
        """Makes node 3 miss writes and catch up by `way`, a key of MISSED, and returns a Return. Raises ClusterError if
        the node catches up in another way, or does not hold the hash afterwards."""
        self._nodes.crash(3, lose_disk=way == "image")
        with resp.Client(self._nodes.ports()[0], timeout=TIMEOUT) as client:
            for _ in range(MISSED[way]):
                self._version += 1
                self._write(client, self._changing)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            result, now = self._watch(way, time.monotonic(), pool.submit(self._nodes.restart, 3))
        self._check_way(way, now)
        self._check_data(way, now)
        return result

    def _write(self, client, numbers):
        client.call("HSET", KEY, *(word for number in numbers for word in (field(number), value(number, self._version))))

    def _failure(self, way, what):
        return ClusterError(f"{self._size:,} fields by {way}: node 3 {what}")

    def _watch(self, way, began, restart):
        """Polls node 3 until its copy is on disk, and returns a Return and the node's counters. The counters start at 0
        when the process starts."""
        up = copying = None
        while time.monotonic() < began + TIMEOUT:
            if restart.done():
                restart.result()  # Raises the error if the node failed to start.
            time.sleep(0.002 if copying is None else min(0.002 + (time.monotonic() - began - copying) / 100, 0.05))
            try:
                now = counters(self._port)
            except ConnectionRefusedError:
                if up:
                    raise self._failure(way, "has ended") from None
                continue
            seconds = time.monotonic() - began
            up = up or seconds
            if now["copies"]:
                copying = copying or seconds
            if any(now[f"copied_by_{one}"] for one in MISSED) and not now["unflushed_bytes"]:
                restart.result()
                return Return(up, copying - up, seconds - copying, seconds, now["peer_bytes_received"]), now
        raise self._failure(way, f"has {'not finished its' if copying else 'begun no'} copy after {TIMEOUT} s")

    def _check_way(self, way, now):
        taken = {one: now[f"copied_by_{one}"] for one in MISSED}
        if taken != {one: int(one == way) for one in MISSED}:
            raise self._failure(way, f"took another way: it counts the copies {taken}")

    def _check_data(self, way, before):
        """Checks that node 3 holds the current hash. A read would fetch missing data, so the engine's counters are
        checked first, and the reads must not cause a copy."""
        if before["elements"] < self._size:  # The counter includes overwritten elements.
            raise self._failure(way, f"has only {before['elements']:,} fields in its engine")
        numbers = range(self._size) if way == "image" else self._changing
        with resp.Client(self._port, timeout=TIMEOUT) as client:
            for first in range(0, len(numbers), 1000):
                some = numbers[first:first + 1000]
                for number, read in zip(some, client.call("HMGET", KEY, *map(field, some))):
                    if read != value(number, self._version if number in self._changing else 0):
                        raise self._failure(way, f"has {read!r} in {field(number)}, which is not what was written last")
        after = counters(self._port)
        if after["reads"] == before["reads"]:
            raise self._failure(way, "did not answer the reads itself")
        if any(after[name] != before[name] for name in ("copies", "copied_bytes", "engine_writes")):
            raise self._failure(way, "was still behind when it was read")
