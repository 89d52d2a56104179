"""What every benchmark script does around its measurements: arguments, a temporary folder, and the exit code."""

import argparse
import contextlib
import os
import shutil
import signal
import subprocess
import sys
import tempfile

ROOT = os.path.abspath(os.path.join(__file__, "..", "..", "..", ".."))
OUT = os.path.join(ROOT, "out", "bench")


class Parser(argparse.ArgumentParser):
    """A parser that knows --bin, and whose --help prints `doc`. The first line of `doc` is the usage."""

    def __init__(self, doc):
        super().__init__(usage=doc.split("\n", 1)[0].removeprefix("usage: "))
        self._doc = doc
        self.add_argument("--bin")

    def format_help(self):
        return self._doc


def say(words):
    print(words, file=sys.stderr, flush=True)


@contextlib.contextmanager
def exit_on(*errors):
    """Ends the script with exit code 1 on ^C, on one of `errors`, and if a program or a system call fails."""
    try:
        yield
    except KeyboardInterrupt:
        sys.exit(1)
    except (*errors, subprocess.SubprocessError, OSError) as error:
        sys.exit(f"{os.path.basename(sys.argv[0])}: {error}")


@contextlib.contextmanager
def folder_in(parent):
    """Yields a new folder, and removes it afterwards."""
    # Turn SIGTERM into an exception, like ^C, so that `finally` blocks clean up.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    os.makedirs(parent, exist_ok=True)
    folder = tempfile.mkdtemp(prefix="run-", dir=parent)
    try:
        yield folder
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def program(name, folder, preset="release"):
    """Returns the path of a program in `folder`. Without a folder, builds the program with `preset` first."""
    if not folder:
        subprocess.run([os.path.join(ROOT, "tools", "build"), preset, name], stdout=sys.stderr, check=True)
    return os.path.join(os.path.abspath(folder or os.path.join(ROOT, "build", preset, "bin")), name)
