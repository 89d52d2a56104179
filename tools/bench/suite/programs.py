"""Finds or builds the binaries that a benchmark runs."""

import os
import subprocess
import sys

TOOLS = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))


def binaries(given, rivals=False):
    """Returns the directory of paxosstored and paxosstore-load. If `given` is empty, builds them first, and with
    `rivals` also installs the systems that they are compared with."""
    if given:
        return os.path.abspath(given)
    if rivals:
        subprocess.run([os.path.join(TOOLS, "setup"), "--bench"], check=True)
    subprocess.run([os.path.join(TOOLS, "build"), "release", "paxosstored", "paxosctl", "paxosstore-load"],
                   stdout=sys.stderr, check=True)
    return os.path.join(os.path.dirname(TOOLS), "build", "release", "bin")
