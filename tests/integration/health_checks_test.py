#!/usr/bin/python3
"""usage: health_checks_test.py PATH/TO/paxosstored PATH/TO/paxosctl

/readyz, /stopz and `paxosctl health` do not report success while real nodes restore lost disks.
"""

import os
import pathlib
import shutil
import subprocess
import sys
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from monitored_nodes import MonitoredTest, http_get  # noqa: E402

RESTORING = (503, "the node has not restored all its data yet\n")


class HealthChecks(MonitoredTest):
    def restart(self, number, consensus="", wipe=False):
        """Restarts a node with further settings, and waits until it reaches a majority and knows the declarations."""
        self.nodes.kill(number)
        if wipe:
            shutil.rmtree(self.nodes.data(number))
        file = pathlib.Path(self.nodes.config(number))
        usual = file.read_text("utf-8")
        file.write_text(usual.replace("consensus { ", f"consensus {{ {consensus} "), "utf-8")
        self.nodes.start(number)
        self.until(lambda: self.get(number, "/readyz") in ((200, "ok\n"), RESTORING))
        file.write_text(usual, "utf-8")

    def get(self, number, path):
        return http_get(self.ports[number], path)

    def test_a_node_is_ready_only_when_it_has_all_its_keys_again(self):
        self.start_all()
        self.nodes.ask(1, *(("SET", f"k{i}", i) for i in range(2000)))
        self.restart(3, 'inventory_rate: 1 anti_entropy_every: "60m"', wipe=True)
        self.assertEqual(self.get(3, "/readyz"), RESTORING)
        self.assertEqual(self.get(1, "/stopz")[0], 503)
        self.restart(3)
        self.until(lambda: self.get(3, "/readyz")[0] == 200)
        self.assertEqual(self.metrics(3)["paxosstore_keys"], 2000)

    def test_no_node_may_be_stopped_right_after_another_one(self):
        self.start_all()
        self.until(lambda: self.get(1, "/stopz") == (200, "ok\n"))
        for take_away in self.nodes.pause, self.nodes.kill:
            take_away(3)
            self.assertRegex(str(self.get(1, "/stopz")), "503.*node 3: down")
        self.nodes.start(3)
        self.until(lambda: all(self.get(number, "/stopz")[0] == 200 for number in self.ports))

    def test_missing_elements_count_after_a_restart_and_are_named_when_no_node_has_them(self):
        def health():
            return subprocess.run([PAXOSCTL, "health", self.nodes.config(2)], capture_output=True, text=True, check=False)

        self.start_all()
        for field in range(100):
            self.nodes.ask(1, ("HSET", "big hash", field, "v" * 100_000))
        for number, wipe in (3, True), (3, False), (2, True):
            self.restart(number, 'copy_rate: "64KiB"', wipe)
            self.assertEqual(self.get(number, "/readyz"), RESTORING)
            self.start_all()
            self.until(lambda: self.metrics(number)["paxosstore_objects_recovering"] == 0)
            self.assertEqual(self.get(number, "/readyz"), RESTORING)
        self.until(lambda: health().returncode == 1)
        self.nodes.kill(1)
        self.until(lambda: "The object 'big hash' is not served: no reachable replica has all its elements" in health().stdout)
        self.assertEqual(health().returncode, 2)
        self.assertNotIn("big", self.get(2, "/stopz")[1])


if __name__ == "__main__":
    MonitoredTest.binary, PAXOSCTL = sys.argv.pop(1), sys.argv.pop(1)
    unittest.main()
