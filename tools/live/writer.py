"""A client that never stops writing, and remembers what was acknowledged and when."""

import threading
import time

from live import resp

_TIMEOUT = 2.0


class Writer:
    """Writes in a background thread to the first of `ports`, and moves to the next port after an error. Each step sets
    a new key and one hot key. A step with an unknown outcome is repeated at the next port, which is safe because SET is
    idempotent."""

    def __init__(self, name, ports):
        self.name = name
        self._ports = list(ports)
        self._stop = threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)
        self.times = []  # The monotonic time at which each step was acknowledged.
        self.steps = 0  # The number of acknowledged steps. The keys 0..steps-1 must all exist.
        self.errors = []  # A message for each failed attempt.
        self.gave_up = None

    def key(self, step):
        return f"{self.name}:{step}"

    @property
    def hot_key(self):
        return f"{self.name}:latest"

    def start(self):
        self._thread.start()

    def stop(self):
        self._stop.set()
        self._thread.join()

    def _run(self):
        client, failures = None, 0
        while not self._stop.is_set():
            try:
                client = client or resp.Client(self._ports[0], timeout=_TIMEOUT)
                client.call("SET", self.key(self.steps), self.steps)
                client.call("SET", self.hot_key, self.steps)
                self.times.append(time.monotonic())
                self.steps += 1
                failures = 0
            except (OSError, resp.RespError) as error:
                self.errors.append(f"port {self._ports[0]}: {error}")
                client, failures = self._leave(client), failures + 1
                if failures > 100:
                    self.gave_up = self.errors[-1]
                    return
        self._leave(client)

    def _leave(self, client):
        if client:
            client.close()
        self._ports.append(self._ports.pop(0))
        self._stop.wait(0.01 if len(self.errors) > 3 else 0)
        return None

    def pause_before(self, moment, seconds):
        """Returns the longest time without an acknowledgement in the `seconds` before `moment`."""
        return self._longest_pause(moment - seconds, moment)

    def pause_after(self, moment, seconds):
        """Returns the longest time without an acknowledgement in the `seconds` after `moment`, including the step in
        progress at `moment`."""
        last = max((t for t in self.times if t <= moment), default=moment)
        return self._longest_pause(last, moment + seconds)

    def _longest_pause(self, begin, end):
        times = [begin] + [t for t in self.times if begin <= t <= end] + [end]
        return max(b - a for a, b in zip(times, times[1:]))


def lost(writer, port):
    """Returns the keys of the acknowledged writes that are missing or stale when read at `port`."""
    acknowledged = writer.steps
    missing = []
    with resp.Client(port, timeout=10.0) as client:
        for first in range(0, acknowledged, 500):
            steps = range(first, min(first + 500, acknowledged))
            replies = client.pipeline([("GET", writer.key(step)) for step in steps])
            missing += [f"{writer.key(s)} ({reply})" for s, reply in zip(steps, replies) if reply != str(s)]
        latest = client.call("GET", writer.hot_key)
        if acknowledged and (latest is None or int(latest) < acknowledged - 1):
            missing.append(f"{writer.hot_key} ({latest}, acknowledged {acknowledged - 1})")
    return missing
