#!/usr/bin/env python3
"""usage: ninja ... | progress.py WHAT : a bar with the time left, instead of a line for each step.

Warnings and errors are shown as they come. Where the output is no terminal, a line tells each tenth.
"""

import re
import sys
import time

WIDTH = 30
_STEP = re.compile(r"^\[(\d+)/(\d+)\] (.*)$")


def bar(done, total):
    full = WIDTH * done // total
    return "█" * full + "░" * (WIDTH - full)


def left(done, total, seconds):
    """Returns the estimated remaining time as text, or "". The estimate is rounded coarsely, because steps differ in
    length."""
    if seconds < 5 or done == total:
        return ""
    rest = seconds * (total - done) / done
    return f", about {max(1, round(rest / 60))} min left" if rest > 90 else f", about {max(5, round(rest / 5) * 5)} s left"


def main():
    what, started, shown, told, open_line = sys.argv[1], time.monotonic(), sys.stdout.isatty(), 0, False
    for line in sys.stdin:
        step = _STEP.match(line)
        if not step:
            if line.startswith("ninja: ") and ("Entering" in line or "no work" in line):
                continue
            print(("\n" if open_line else "") + line, end="", flush=True)
            open_line = False
            continue
        done, total = int(step[1]), int(step[2])
        text = f"    {bar(done, total)} {what}: {done} of {total}{left(done, total, time.monotonic() - started)}"
        if shown:
            print("\r" + text + "\x1b[K", end="", flush=True)
            open_line = True
        elif done * 10 // total > told:
            told = done * 10 // total
            print(text, flush=True)
    if open_line:
        print()


if __name__ == "__main__":
    main()
