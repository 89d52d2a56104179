"""A live picture of a cluster under load, below the lines that a script prints. Without a terminal only the lines appear."""

import sys
import threading
import time

_EVERY = 0.2
_WIDTH = 22  # The width of a node's bar, in characters.
_HISTORY = 60
_LEVELS = " ▁▂▃▄▅▆▇█"


class Picture:
    def __init__(self, cluster, load):
        self._cluster, self._load = cluster, load
        self._lock = threading.Lock()
        self._lines = 0  # The number of lines that the picture occupies on the screen now.
        self._before, self._rates, self._history = dict(load.served), {}, []
        self._over = threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)
        if sys.stdout.isatty():
            self._thread.start()

    def say(self, text):
        with self._lock:
            self._clear()
            print(text, flush=True)

    def end(self):
        self._over.set()
        if self._thread.is_alive():
            self._thread.join()
        with self._lock:
            self._clear()

    def _run(self):
        while not self._over.wait(_EVERY):
            served = dict(self._load.served)
            for node in self._cluster.nodes:
                now = max(0, served.get(node.port, 0) - self._before.get(node.port, 0)) / _EVERY
                self._rates[node.port] = self._rates.get(node.port, now) * 0.7 + now * 0.3
            self._before = served
            self._history = (self._history + [sum(self._rates.values())])[-_HISTORY:]
            with self._lock:
                self._clear()
                self._draw()

    def _clear(self):
        if self._lines:
            print(f"\x1b[{self._lines}A\x1b[J", end="", flush=True)
        self._lines = 0

    def _draw(self):
        most = max([1.0, *self._rates.values()])
        rows = []
        for zone in sorted({node.zone for node in self._cluster.nodes}):
            for node in (node for node in self._cluster.nodes if node.zone == zone):
                rate = self._rates.get(node.port, 0)
                bar = "█" * round(rate / most * _WIDTH)
                state = f"{bar:<{_WIDTH}} {rate:6,.0f}/s" if node.process.pid() else "\x1b[31mdead\x1b[0m"
                rows.append(f"    zone {zone}  node {node.number}  {state}")
        top = max([1.0, *self._history])
        line = "".join(_LEVELS[round(rate / top * (len(_LEVELS) - 1))] for rate in self._history)
        rows.append(f"    all  {line} {self._history[-1]:,.0f}/s, longest wait {self._load.longest * 1000:.0f} ms")
        print("\n".join(rows), flush=True)
        self._lines = len(rows)


def pause(seconds, load):
    """Sleeps for `seconds` while the load runs. Raises RuntimeError as soon as a client has given up."""
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        if load.gave_up:
            raise RuntimeError(load.gave_up)
        time.sleep(0.05)
