#!/usr/bin/python3
"""usage: node_js_test.py PATH/TO/paxosstored FOLDER

What users of Node.js run, unchanged, at three nodes: ioredis, node-redis, the queues of BullMQ, the locks of Redlock.
npm puts them into FOLDER once. Without npm or its packages the test is skipped.
"""

import os
import shutil
import subprocess
import sys
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from timeouts import TIMEOUT  # noqa: E402
from real_nodes import RealNodesTest  # noqa: E402

CLIENTS = os.path.join(HERE, "clients")
SKIPPED = 77


def install(folder):
    """Why that is not possible; nothing if it is done."""
    if shutil.which("npm") is None:
        return "there is no npm"
    os.makedirs(folder, exist_ok=True)
    shutil.copy(os.path.join(CLIENTS, "package.json"), folder)
    try:
        done = subprocess.run(["npm", "install", "--no-audit", "--no-fund", "--no-package-lock"], cwd=folder, capture_output=True,
                              text=True, timeout=60, check=False)
    except subprocess.TimeoutExpired:
        return "npm does not get the clients in a minute"
    return None if done.returncode == 0 else "npm cannot install the clients:\n" + done.stderr[-1000:]


class NodeJs(RealNodesTest):
    installed = None  # the folder

    def run_script(self, name):
        modules = os.path.join(self.installed, "node_modules")
        done = subprocess.run(["node", os.path.join(CLIENTS, name), str(self.nodes.port)], capture_output=True, text=True,
                              env={**os.environ, "NODE_PATH": modules}, timeout=TIMEOUT, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_ioredis(self):
        self.run_script("ioredis.js")

    def test_node_redis(self):
        self.run_script("node_redis.js")

    def test_the_queues_of_bullmq(self):
        self.run_script("bullmq.js")

    def test_the_locks_of_redlock(self):
        self.run_script("redlock.js")


if __name__ == "__main__":
    NodeJs.binary, NodeJs.installed = sys.argv[1:3]
    del sys.argv[1:3]
    obstacle = install(NodeJs.installed)
    if obstacle is not None:
        print(obstacle)
        sys.exit(SKIPPED)
    unittest.main()
