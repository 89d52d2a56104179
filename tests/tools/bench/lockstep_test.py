"""Tests how tools/bench/instructions reads a profile and judges budgets, and how tools/bench/growth judges costs."""

import json
import os
import sys
import unittest

sys.dont_write_bytecode = True
TOOLS = os.path.abspath(os.path.join(__file__, "..", "..", "..", "..", "tools"))
sys.path[:0] = [TOOLS, os.path.join(TOOLS, "bench")]

from lockstep import growth, report  # noqa: E402
from lockstep.callgrind import Cost, Profile  # noqa: E402

PROFILE = """\
events: Ir sysCount sysTime
fl=(1) /usr/include/absl/functional/any_invocable.h
fn=(1) Closure
10 5
fi=(2) core/model/command.h
+1 20
fi=(3) net/resp/request_parser.cc
-1 10
cfi=(4) ???
cfn=(2) operator new(unsigned long)'Closure
calls=3 0
* 100 1
fl=(4)
fn=(2)
0 40
cfn=(3) malloc'operator new(unsigned long)
calls=3 0
0 60 1
fn=(3)
0 60 1
fn=(4) read'UncountedAwaitTurn()
0 1000 9
"""


class ProfileTest(unittest.TestCase):
    def test_each_cost_is_charged_once_to_the_source_file_that_caused_it(self):
        self.assertEqual(list(Profile(PROFILE.splitlines()).costs()), [
            Cost("resp", "Closure", "Closure", 35, 0, 0),
            Cost("resp", "Closure", "operator new(unsigned long)", 40, 3, 0),
            Cost("resp", "Closure", "malloc", 60, 0, 1)])


class BudgetTest(unittest.TestCase):
    def violations(self, **figures):
        return "".join(report.violations({"set": figures}, {"set": {"instructions": 1000}}))

    def test_the_margin_is_five_percent(self):
        self.assertEqual(self.violations(instructions=1050), "")
        self.assertIn("exceed", self.violations(instructions=1051))

    def test_a_figure_without_a_budget_fails(self):
        self.assertIn("no budget", self.violations(messages=1))

    def test_the_budgets_of_the_slow_path_stay_near_the_best_case_with_the_same_keys(self):
        with open(os.path.join(TOOLS, "bench", "instructions.json"), encoding="utf-8") as file:
            budgets = json.load(file)
        margin = 1 + report.MARGIN_PERCENT / 100
        for case, best in [("set-spread", "set"), ("set-six", "set"), ("set-dead", "set-new"), ("set-slow", "set-new")]:
            self.assertLessEqual(budgets[case]["messages"] * margin, 0.5, case)
            self.assertLessEqual(budgets[case]["instructions"] * margin, 2 * budgets[best]["instructions"], case)

    def test_counting_nothing_fails(self):
        self.assertIn("broken", self.violations(instructions=0))


class GrowthTest(unittest.TestCase):
    def test_a_cost_may_follow_a_logarithm_the_traffic_or_the_documented_size(self):
        constant, linear = growth.parse("# A comment\n1 HLEN hash\n\nvalue SORT list")
        for case, varied, large, expected in [
                (constant, "value", (25, 25, 10), []),
                (constant, "value", (40, 10, 10), ["instructions"]),
                (constant, "value", (10, 400, 10), ["written_bytes"]),
                (constant, "value", (1000, 1000, 1000), []),
                (linear, "value", (2500, 10, 10), []),
                (linear, "value", (10_000, 10, 1000), ["instructions"]),
                (linear, "keys", (40, 10, 10), ["instructions"])]:
            self.assertEqual(growth.excesses(case, 0, [varied], growth.Cost(10, 10, 10), growth.Cost(*large)), expected, large)


if __name__ == "__main__":
    unittest.main()
