#!/usr/bin/python3
"""usage: rejoining_test.py [Short | Long]

Checks every state of rejoining.pml with Spin, and that the check fails when a rule is taken out.
"""

import pathlib
import subprocess
import tempfile
import unittest

MODEL = pathlib.Path(__file__).resolve().with_name("rejoining.pml")
DEFAULTS = {"DAMAGES": 0, "DAMAGED": 0b001, "RESTARTS": 0, "GENERATION_MAX": 5, "NEW_CLUSTER": 0, "BUG": 0}
ONE_NODE_ONCE = {"SPARES": 1, "REPLACED": 0x0}
ONE_NODE_TWICE = {"SPARES": 2, "REPLACED": 0x00}
TWO_NODES = {"SPARES": 2, "REPLACED": 0x10}


class Model(unittest.TestCase):
    def search(self, parameters):
        """Returns the verifier's report, and the steps that lead to a violation if there is one."""
        spin = ["spin"] + [f"-D{name}={value}" for name, value in (DEFAULTS | parameters).items()]
        with tempfile.TemporaryDirectory(prefix="rejoining-") as folder:
            def run(*command):
                return subprocess.run(command, cwd=folder, check=True, stdout=subprocess.PIPE, text=True).stdout

            pathlib.Path(folder, MODEL.name).symlink_to(MODEL)
            run(*spin, "-a", MODEL.name)
            run("gcc", "-O0" if "BUG" in parameters else "-O1", "-w", "-DSAFETY", "-DNOREDUCE", "-DNOFAIR", "-DCOLLAPSE",
                "-DMEMLIM=2048", "-o", "pan", "pan.c")
            # A state without a next step is no error (-E), but reaching the depth limit is one (-b).
            report = run("./pan", "-E", "-b", "-n", "-w22")
            return report + run("./pan", "-r", "-n") if "assertion violated" in report else report

    def check(self, bugs=(), **parameters):
        report = self.search(parameters)
        self.assertTrue("errors: 0" in report and "not completed" not in report, report)
        print(parameters, *(line.strip() for line in report.splitlines() if "states, stored" in line))
        for bug in bugs:
            with self.subTest(bug):
                violated = "has_value" if "CHECK_READS" in parameters else "disk_of"
                self.assertRegex(self.search(parameters | {"BUG": bug}), f"assertion violated.*{violated}")


class Short(Model):
    def test_a_replaced_machine_forms_no_majority_with_a_wiped_node(self):
        self.check(["FencesForgotten"], **TWO_NODES, CHECK_READS=1)

    def test_a_machine_that_was_replaced_while_it_refilled_forms_no_majority(self):
        self.check(["RefillingDiskNotFenced"], **ONE_NODE_TWICE, DAMAGES=1, CHECK_READS=1)

    def test_a_generation_belongs_to_one_disk(self):
        self.check(["NoGenerationReserved"], **ONE_NODE_ONCE, DAMAGES=1, DAMAGED=0b111, RESTARTS=1, GENERATION_MAX=4)


class Long(Model):
    def test_three_machines_of_one_node(self):
        self.check(["RefillingDiskNotFenced", "GenerationGrantedTwice"], **ONE_NODE_TWICE, DAMAGES=1, RESTARTS=1)
        self.check(**ONE_NODE_TWICE, DAMAGES=1, RESTARTS=1, CHECK_READS=1)

    def test_two_machines_each_of_two_nodes(self):
        for reads in ({}, {"CHECK_READS": 1}):
            self.check(**TWO_NODES, DAMAGES=1, RESTARTS=1, GENERATION_MAX=4, **reads)

    def test_two_empty_disks_of_one_node_in_a_new_cluster(self):
        self.check(["SecondDiskBootstraps", "ReplacedDiskBootstraps"], **ONE_NODE_ONCE, NEW_CLUSTER=1, GENERATION_MAX=2)


if __name__ == "__main__":
    unittest.main()
