"""Node 3 misses writes to one hash, returns, and catches up by itself: no client asks for the hash meanwhile."""

import collections
import concurrent.futures
import hashlib
import time

from live import resp
from live.cluster import ClusterError

TIMEOUT = 120
KEY = "hash"
FIELDS_A_WRITE = 100  # 12 KB
# Writes that the node misses. Entries are sent while they fit into one piece (`copy_piece_size`, 128 KiB). The engine knows
# the changes of 1,024 entries. For an image the node loses its disk; without these writes a small hash would come as entries.
MISSED = {"entries": 5, "changes": 100, "image": 100}

# In seconds: until the node answers, from then until the copy begins, and from then until it is on the disk.
Return = collections.namedtuple("Return", "starting waiting copying total bytes")


def field(number):
    return f"f{number:07}"


def value(number, version):
    """100 bytes, different for each."""
    return hashlib.shake_128(f"{number} {version}".encode()).hexdigest(50)


def counters(port):
    """The numbers in INFO, with those of the engine that keeps the hash."""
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
        """Raises ClusterError if the node takes another way, or does not hold the hash afterwards."""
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
        """Counters begin at 0 with the process."""
        up = copying = None
        while time.monotonic() < began + TIMEOUT:
            if restart.done():
                restart.result()  # raises why it did not start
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
        """A read would fetch what is missing. So the engine is asked first, and the read must not copy anything."""
        if before["elements"] < self._size:  # it counts overwritten ones too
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
