"""Runs tasks in parallel, with a progress line, and keeps their results in files that survive an interruption."""

import concurrent.futures
import json
import shlex
import subprocess
import sys
import threading
import time

from mutation import Error

# This event is set after an error or Ctrl-C. A long task should then save its work and return.
stopping = threading.Event()


def output_of(*command, cwd=None):
    """Returns what a command prints. Raises Error if it fails."""
    ran = subprocess.run(command, cwd=cwd, capture_output=True, text=True, errors="replace", check=False)
    if ran.returncode != 0:
        raise Error(f"{shlex.join(map(str, command))[:300]} failed:\n{(ran.stdout + ran.stderr)[-4000:]}")
    return ran.stdout


def in_parallel(title, task, items, jobs, detail=lambda: ""):
    """Calls `task` for each item. The progress line ends with `detail()`; outside a terminal it is printed twice a minute."""
    began = shown = time.monotonic()
    with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
        try:
            for done, future in enumerate(concurrent.futures.as_completed([pool.submit(task, item) for item in items]), 1):
                future.result()
                now, is_last = time.monotonic(), done == len(items)
                if is_last or now - shown > (0.1 if sys.stderr.isatty() else 30):
                    shown = now
                    left = (now - began) * (len(items) - done) / done
                    line = f"{title}: {done} of {len(items)}{detail()}, " + (f"{now - began:.0f} s" if is_last else f"{left:.0f} s left")
                    sys.stderr.write(f"\r{line}\x1b[K" + "\n" * is_last if sys.stderr.isatty() else line + "\n")
        except BaseException:
            stopping.set()
            pool.shutdown(cancel_futures=True)
            raise


def append_record(path, record):
    # The line break comes first, so that a line that a crash has cut off does not damage the next one.
    with open(path, "ab", buffering=0) as file:
        file.write(b"\n" + json.dumps(record).encode())


def read_records(*paths):
    """Yields the complete records of those files that exist."""
    for path in paths:
        for line in path.read_bytes().splitlines() if path.exists() else []:
            try:
                yield json.loads(line)
            except ValueError:
                continue
