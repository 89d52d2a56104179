#!/usr/bin/python3
"""usage: load_generator_test.py PATH/TO/paxosstored PATH/TO/paxosstore-load

The benchmarks rest on the generator's word. Here the nodes tell what it really did.
"""

import os
import re
import subprocess
import sys
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from timeouts import TIMEOUT  # noqa: E402
from real_nodes import RealNodesTest  # noqa: E402

CLIENTS = 90  # each has its turn once


class LoadGenerator(RealNodesTest):
    generator = None

    def commands_by_node(self):
        infos = [self.nodes.ask(node, ("GET", "ready"), ("INFO",))[1] for node in self.nodes.numbers]
        return [int(re.search(r"total_commands_processed:(\d+)", info)[1]) for info in infos]

    def test_a_low_rate_is_spread_over_all_nodes(self):
        before = self.commands_by_node()
        ports = ",".join(str(self.nodes.port + i) for i in range(3))
        options = f"--ports {ports} --spread --clients {CLIENTS} --rate 50 --requests {CLIENTS} --warmup 0 --command get --no-fill"
        subprocess.run([self.generator, *options.split()], timeout=TIMEOUT, check=True)
        shares = [now - then for now, then in zip(self.commands_by_node(), before)]
        self.assertGreaterEqual(min(shares), CLIENTS / 3, shares)


if __name__ == "__main__":
    LoadGenerator.binary, LoadGenerator.generator = sys.argv.pop(1), sys.argv.pop(1)
    unittest.main()
