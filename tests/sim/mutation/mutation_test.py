#!/usr/bin/env python3
"""usage: mutation_test.py BUILD_DIRECTORY COMPILER COMPILER_FLAGS [UNITTEST ARGUMENT...]

Tests which mutants are found, and uses the installed paxsim-mutate on the project in example/. Runs from the source root.
"""

import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
sys.path[:0] = ["sim/lib"]

from mutation.mutants import Rules, find_mutants, instrument  # noqa: E402
from mutation.results import load_results  # noqa: E402

RULES = Rules(ignore=[r"log->"], test_only=["BUG"], macro=["TRY"])
AWKWARD = r"""
#include <compare>
#define TWICE(x) if (x) { x; }
namespace n {
struct Flag { unsigned bits : 3; explicit operator bool() const { return bits > 0; } Flag(); };
Flag::Flag() : bits{1} { if (bits >= 2u) bits = 0; }
template <class T, class U = T> struct Pair { T a; U b; };
template <class... T> constexpr bool All(T&&... x) { return (... && x); }
constexpr int Min(int a, int b) { return a < b ? a : b; }
static_assert(Min(1, 2) == 1);
int calls = 0;
int* Next() { return &++calls; }
}
int main() {
  using namespace n;
  int array[Min(2, 3)] = {1'0, '}'};
  Pair<Pair<int>, Pair<int>> pairs{{1, 2}, {3, 4}};
  auto&& text = R"x(if (a) { ")x";
  struct Local { void Declared(); };
  if constexpr (sizeof(text) > 1 && All(true)) Next();
  if (int* p = Next()) ++*p; else Next();
  if (const Flag flag; flag && (1 <=> calls) < 0) [[likely]] Next();
  if (calls == 0) Next(); else if (*Next() <= 5) Next();
  for (auto&& one : array) do Next(); while (one<0||one>1000);
  switch (calls) { case 1 < 2: Next(); break; default: [&](auto&& x) -> void { if (x) Next(); }(pairs.b.a >> 1); }
  const auto next = [] { return ++calls; };
  return next() < next() ? calls : 0;
}
"""


def run(command, expect=0):
    """Runs a shell command in the copy of the example, and returns what it prints."""
    ran = subprocess.run(command, shell=True, cwd=TOP, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if expect is not None and ran.returncode != expect:
        raise AssertionError(f"{command} exits with {ran.returncode}:\n{ran.stdout[-6000:]}")
    return ran.stdout


class Mutants(unittest.TestCase):
    def test_each_statement_has_these_mutants(self):
        for code, changes in {
            "if (a) x.f<int>(1)->g();": ["never taken: a", "always taken: a", "dropped call: x.f<int>(1)->g()"],
            "x = a ? 1 : 2;": ["never taken: a", "always taken: a"],
            "return a || b && c;": [f"dropped operand of {rest}" for rest in ("||: a", "||: b && c", "&&: b", "&&: c")],
            "while (f<T>(a) + 1 >= b == c) {}": ["> instead of >=: f<T>(a) + 1 >= b"],
            "if (auto p = f()) return;": ["never taken: auto p = f()"],
            "TRY(f([] { g(); }));": ["dropped call: TRY(f([] { g(); }))", "dropped call: g()"],
            "T x(1); std::map<A, B> m(2); T&& y = f(); return (x); // f();": [],
            "assert(a < b); OTHER(a && b); if (a) log->warn(a < b); constexpr bool c = A < B;": [],
            "if (a && BUG(k)) f(); else g();": ["dropped call: g()"],
            "if (a || BUG(k)) return;": ["never taken: a || BUG(k)", "always taken: a || BUG(k)"],
        }.items():
            self.assertEqual([one.change for one in find_mutants("a.cc", f"void F() {{ {code}\n}}", RULES)], changes, code)

    def test_ids_are_distinct_and_survive_other_edits(self):
        before = {one.id for one in find_mutants("a.cc", "void F() { f(1); f(1); }", RULES)}
        after = find_mutants("a.cc", "void E() { f(1); }\nvoid F(int x) {\n  f(2);\n  f( 1 );\n  f(1);\n}", RULES)
        self.assertEqual([one.line for one in after if one.id in before], [4, 5])
        self.assertEqual(len({one.id for one in after}), 4)

    def test_awkward_code_compiles_and_does_the_same_while_it_is_counted(self):
        mutants = find_mutants("a.cc", AWKWARD, RULES)
        self.assertEqual(len(mutants), 35)
        counted = (pathlib.Path("sim/lib/mutation/switch.h").read_text() + instrument(AWKWARD, mutants, "a.cc")
                   + "".join(f"unsigned {one.variable} = 1;" for one in mutants) + "int paxsim_reach_mutant(unsigned*) noexcept { return 0; }")
        for source in AWKWARD, counted:
            (TOP / "awkward.cc").write_text(source)
            run(f"{COMPILER} -std=c++20 -w awkward.cc -o awkward && ./awkward", expect=11)


class Command(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        shutil.copytree("tests/sim/mutation/example", TOP, dirs_exist_ok=True)
        run(f"git init -q && git add src && git -c user.name=A -c user.email=a@example.org commit -q -m First && "
            f"cmake --install {BUILD} --component paxsim --prefix prefix && "
            f"cmake -B build -G Ninja -DCMAKE_PREFIX_PATH={TOP}/prefix -DCMAKE_CXX_COMPILER={COMPILER} '-DCMAKE_CXX_FLAGS={FLAGS}'")

    def setUp(self):
        self.out = TOP / "build/mutation"
        run("git checkout -q src && rm -rf build/mutation")

    def mutate(self, flags, expect=1, test="Bank.Balance"):
        memory = "--memory 0" * ("sanitize" in FLAGS)
        return run(f"prefix/bin/paxsim-mutate build/bank {flags} {memory} -- {test} --seeds 8", expect)

    def test_it_tells_killed_surviving_and_unreached_mutants_apart(self):
        ids = {change: name for name, change in re.findall(r"(?m)^\? (\w+) \S+ (.*)", self.mutate("src --headers --list", 0))}
        said = self.mutate("src --headers --runs 3 --run-limit 1")
        self.assertIn("9 mutants: 7 killed (77.8 %), 1 survived, 1 unreached", said)
        self.assertIn("fails without a mutant: run Bank.Balance --seed 7", said)
        self.assertRegex(said, r"does not compile.*Limit\(\) < amount")
        results = {change: load_results(self.out).get(name) for change, name in ids.items()}
        self.assertEqual(results["dropped operand of ||: amount == -1"].state, "unreached")
        self.assertIn("survived 3 of the 5 runs", str(results["dropped call: Count()"]))
        self.assertIn("SIGSEGV", results["never taken: !number"].failure)
        self.assertRegex(results[">= instead of >: rest > 0"].failure, "^hang")
        boundary = results[">= instead of >: amount > limit"]
        self.assertEqual(boundary.reaching, 1)
        self.assertIn("seed 5", run(boundary.replay, 1))
        page = (self.out / "report.html").read_text()
        for part in '<li class="survived">  Count();', '<li class="unreached">  if (amount', "amount &gt; limit", boundary.replay:
            self.assertIn(part, page)
        self.assertEqual(run("git status --porcelain src"), "")

    def test_shards_add_up_and_an_interrupted_command_repeats_only_what_is_missing(self):
        self.mutate("src/account.cc --sample 4 --shard 1/2", None)
        self.assertIn("2 not run", self.mutate("src/account.cc --sample 4 --report"))
        self.mutate("src/account.cc --sample 4 --shard 2/2", None)
        self.assertEqual(len(load_results(self.out)), 4)
        objects = run("ls --full-time build/mutation/objects")
        run("truncate -s -9 build/mutation/results-2-of-2.jsonl build/mutation/reach-*")
        self.assertIn("recording runs: 1 of 1,", self.mutate("src/account.cc --sample 4", None))
        self.assertEqual((self.out / "results-1-of-1.jsonl").read_text().count('"id"'), 1)
        self.assertEqual(run("ls --full-time build/mutation/objects"), objects)

    def test_a_better_test_gets_only_the_survivors_although_their_lines_have_moved(self):
        self.assertIn("5 mutants: 3 killed", self.mutate("src/account.cc"))
        run("sed -i '1i int Sign(int x) { return x ? 1 : 0; }' src/account.cc")
        said = self.mutate("src/account.cc --survivors", test="Bank.Count")
        self.assertIn("running mutants: 2 of 2,", said)
        self.assertIn("5 mutants: 4 killed", said)
        self.assertIn("7 mutants: 2 killed", self.mutate("src/account.cc", test="Bank.Count"))

    def test_a_diff_selects_its_lines(self):
        self.assertIn("No mutant", self.mutate("src --diff HEAD", 0))
        run("sed -i 's/!number/number == 0/' src/digits.c")
        self.assertIn("2 mutants: 2 killed", self.mutate("src --diff HEAD", 0))

    def test_a_fresh_sample_is_labelled_first_and_its_harmful_mutants_get_all_runs(self):
        labels = TOP / "labels.txt"
        labels.write_text(self.mutate("src/account.cc --list", 0))
        self.assertIn("  >   Count();\n      return balance - amount;", labels.read_text())
        self.assertIn("labels.txt:3: expected harmful or harmless", self.mutate("src/account.cc --labels labels.txt", 2))
        run("sed -i 's/^?/harmful/' labels.txt")
        said = self.mutate("src/account.cc --labels labels.txt --runs 1")
        self.assertIn("5 harmful mutants: 3 killed (60.0 %)", said)
        self.assertIn("survived 5 of the 5 runs", said)
        self.assertNotIn("after they had run", said)
        run("sed -i 's/^harmful/harmless/' labels.txt")
        self.assertIn("after they had run", self.mutate("src/account.cc --labels labels.txt --report", 0))
        self.assertNotIn("dropped call", self.mutate("src --list", 0))


if __name__ == "__main__":
    BUILD, COMPILER, FLAGS = sys.argv[1:4]
    del sys.argv[1:4]
    with tempfile.TemporaryDirectory() as folder:
        TOP = pathlib.Path(folder)
        unittest.main()
