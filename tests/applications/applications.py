"""Runs the programs in programs/ against three real nodes."""

import contextlib
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest

HERE = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(HERE.parents[1] / "tools"), str(HERE.parent), str(HERE.parent / "integration")]

from real_nodes import RealNodes  # noqa: E402
from timeouts import TIMEOUT  # noqa: E402

PROGRAMS = HERE / "programs"


class ApplicationTest(unittest.TestCase):
    binary = npm_folder = None

    def start_cluster(self, declaration=""):
        """Starts three nodes that have `declaration` in their block single_objects."""
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="applications-")))
        self.programs = []
        settings = f"single_objects {{ {declaration} }}" if declaration else ""
        self.nodes = RealNodes(self.binary, str(self.folder), settings=settings)
        self.addCleanup(self.nodes.end)
        self.nodes.start(1, 2, 3)
        self.nodes.await_tokens()
        if declaration:
            self.wait_until(lambda: all("single_objects_state:agreed" in self.info(node) for node in (1, 2, 3)))

    def info(self, node):
        return self.nodes.ask(node, ("INFO",))[0]

    def url(self, node, database=0):
        return f"redis://127.0.0.1:{self.nodes.node(node).port}/{database}"

    def launch(self, command, **variables):
        """Starts a program with these environment variables. It is killed with its children when the test ends."""
        environment = {**os.environ, "NODE_PATH": os.path.join(self.npm_folder, "node_modules"),
                       "PYTHONPATH": str(PROGRAMS), "PYTHONDONTWRITEBYTECODE": "1", **variables}
        with open(self.folder / f"program{len(self.programs)}.log", "wb") as log:
            program = subprocess.Popen(command, cwd=self.folder, env=environment, stdin=subprocess.PIPE, bufsize=0,
                                       stdout=log, stderr=log, start_new_session=True)
        self.programs.append(self.enterContext(program))
        self.addCleanup(kill_group, program)
        return program

    def finish(self, program):
        self.wait_until(lambda: program.poll() == 0)

    def wait_until(self, condition):
        """Fails with the output of all programs if one of them fails first, or if the time runs out."""
        deadline = time.monotonic() + 3 * TIMEOUT
        while not condition():
            if any(program.poll() for program in self.programs) or time.monotonic() > deadline:
                self.fail("".join(f"\n--- {program.args}, exit code {program.poll()}\n"
                                  + (self.folder / f"program{i}.log").read_text()[-3000:]
                                  for i, program in enumerate(self.programs)))
            time.sleep(0.05)


def kill_group(program):
    with contextlib.suppress(ProcessLookupError):
        os.killpg(program.pid, signal.SIGKILL)


def main():
    if not shutil.which("npm") or not shutil.which("sidekiq"):
        sys.exit("the libraries for this test are missing: run tools/setup --nightly")
    ApplicationTest.binary = os.path.abspath(sys.argv.pop(1))
    folder = ApplicationTest.npm_folder = os.path.abspath(sys.argv.pop(1))
    os.makedirs(folder, exist_ok=True)
    shutil.copy(PROGRAMS / "package.json", folder)
    subprocess.run(["npm", "install", "--ignore-scripts", "--omit=optional", "--prefer-offline", "--no-audit", "--no-fund"],
                   cwd=folder, check=True)
    unittest.main()
