#!/usr/bin/env python3
"""usage: real_run_test.py PATH/TO/paxsim PATH/TO/paxosstored

paxsim real: nodes are killed under load, and pass; a system that forgets does not; Ctrl-C leaves nothing behind.
"""

import os
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.dirname(HERE))

from nightly import only_nightly  # noqa: E402
from timeouts import TIMEOUT, REQUESTS, SLOWNESS  # noqa: E402

PAXSIM = PAXOSSTORED = None
# Clients are patient: a slow machine is no fault.
WORKLOAD = f"""workload {{ clients: 4 attempt_timeout: "{4 * SLOWNESS}s" mix: ["get 1", "set 1"]
                         transactions: "1/4" pipelines: "1/4" }}\n"""
KILLS = REQUESTS + WORKLOAD + """
event { at: "1s" kill_process: 1 }
event { at: "2s" start: 1 }
event { at: "3s" pause: 2 }
event { at: "3500ms" resume: 2 }
event { at: "4s" crash_zone { node: 1 node: 2 node: 3 } }
event { at: "4s" when { does: "promises" } crash: 2 }
phases { faults: "5s" grace: "1s" calm: "1s" }
"""
ZONES = REQUESTS + f"""
level: "nodes"
cluster {{ nodes: 6 }}
node {{ password: "secret" }}
workload {{ clients: 4 objects: 10 attempt_timeout: "{4 * SLOWNESS}s"
           lists_of_ten: 2 sets_of_ten: 2 sorted_sets_of_ten: 2 streams_of_ten: 2 listings: "1/32"
           resp {{ resp2: "1/2" split_bytes: "1/8" counts: "1/16" split_commands: "1/8" messages: "1/32" }} }}
event {{ at: "2s" crash_zone {{ node: 1 node: 4 }} }}
phases {{ faults: "4s" grace: "2s" calm: "2s" }}
"""


def two_disks_lost(seconds_apart):
    return REQUESTS + WORKLOAD + f"""
repair: true
storage_damage: true
event {{ at: "1s" wipe_disk: 1 }}
event {{ at: "{1 + seconds_apart}s" wipe_disk: 2 }}
event {{ at: "2s" start: 1 }}
phases {{ faults: "{3 + seconds_apart}s" grace: "1s" calm: "1s" }}
"""


class RealRun(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="real-run-")
        self.addCleanup(folder.cleanup)
        self.folder = folder.name

    def command(self, scenario, *flags):
        path = os.path.join(self.folder, "test.textproto")
        with open(path, "w", encoding="utf-8") as file:
            file.write(scenario)
        return [PAXSIM, "real", path, "--binary", PAXOSSTORED, *flags]

    def run_real(self, scenario, *flags):
        ran = subprocess.run(self.command(scenario, *flags), capture_output=True, text=True, timeout=8 * TIMEOUT, check=False,
                             env={**os.environ, "TMPDIR": self.folder})
        return ran.returncode, ran.stdout + ran.stderr

    def test_kills_lose_nothing(self):
        code, said = self.run_real(KILLS)
        self.assertEqual(code, 0, said)
        self.assertRegex(said, r"(?m)^passed$")
        self.assertRegex(said, r"kill process +1 ")
        self.assertIn("not done: crash: its trigger cannot be observed", said)
        self.assertEqual(os.listdir(self.folder), ["test.textproto"])

    def test_every_type_of_data_outlives_a_zone(self):
        code, said = self.run_real(ZONES)
        self.assertEqual(code, 0, said)
        self.assertRegex(said, r"crash zone +1 ")
        self.assertIn("not done: the clients' oracles that need a time limit", said)

    def test_a_system_that_forgets_is_found_out(self):
        server = shlex.join([sys.executable, os.path.join(HERE, "forgetful_server.py")])
        kept = os.path.join(self.folder, "kept")
        code, said = self.run_real(WORKLOAD + 'phases { faults: "2s" grace: "1s" calm: "1s" }', "--one-machine", "--dir", kept,
                                   "--system", server + " {host} {port}")
        self.assertEqual(code, 1, said)
        self.assertIn("FAILED: ", said)
        self.assertIn("not done: transactions, pipelines", said)
        self.assertTrue(os.path.exists(os.path.join(kept, "node-3", "node.log")), said)

    @only_nightly
    def test_nodes_that_lost_their_disks_in_turn_are_compared(self):
        code, said = self.run_real(two_disks_lost(seconds_apart=15 * SLOWNESS))
        self.assertEqual(code, 0, said)
        self.assertRegex(said, r"wipe disk +2 ")
        self.assertRegex(said, r"; [1-9]\d* reads of all keys")

    @only_nightly
    def test_silence_that_the_scenario_allows_is_said(self):
        code, said = self.run_real(two_disks_lost(seconds_apart=0) + 'may_fail: "progress after healing"')
        self.assertEqual(code, 0, said)
        self.assertNotIn("every node answered", said)
        self.assertRegex(said, "allowed +progress after healing: node")

    @unittest.skipIf(shutil.which("etcd") is None, "etcd is not installed (tools/setup --bench)")
    def test_etcd_survives_the_same_faults(self):
        code, said = self.run_real(KILLS, "--system", "etcd")
        self.assertEqual(code, 0, said)
        self.assertRegex(said, r"(?m)^passed$")
        self.assertRegex(said, r"kill process +1 ")

    def test_what_etcd_cannot_store_is_refused_at_once(self):
        code, said = self.run_real("workload { hashes_of_ten: 3 }", "--system", "etcd")
        self.assertEqual(code, 2, said)
        self.assertIn("etcd has only strings", said)

    def test_an_interrupted_run_leaves_nothing(self):
        run = subprocess.Popen(self.command(KILLS), env={**os.environ, "TMPDIR": self.folder}, stderr=subprocess.DEVNULL,
                               stdout=subprocess.DEVNULL)
        time.sleep(2)
        run.send_signal(signal.SIGINT)
        self.assertEqual(run.wait(TIMEOUT), 128 + signal.SIGINT)
        self.assertEqual(os.listdir(self.folder), ["test.textproto"])


if __name__ == "__main__":
    PAXSIM, PAXOSSTORED = (os.path.abspath(path) for path in sys.argv[1:3])
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
