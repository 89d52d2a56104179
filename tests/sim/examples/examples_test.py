#!/usr/bin/env python3
"""usage: examples_test.py BUILD_DIRECTORY COMPILER COMPILER_FLAGS [UNITTEST ARGUMENT...]

Installs the simulator library into an empty prefix, builds copies of the examples against it outside the source tree, and uses them
as a user would. REWRITE_GOLDEN=1 writes what the tutorial's commands print now into its README.md. Runs from the source root.
"""

import glob
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree as xml

sys.dont_write_bytecode = True
sys.path[:0] = ["tests", "tests/tools"]

from nightly import NIGHTLY, only_nightly  # noqa: E402
from shown_commands import abridged, rewrite, sessions_of  # noqa: E402

TUTORIAL = "sim/examples/tutorial/README.md"
FOREIGN = ("libraft", "sqlite", "leveldb")


def read(path):
    with open(path, encoding="utf-8") as file:
        return file.read()


def run(command, folder=".", expect=0):
    """Runs a shell command in a folder of the temporary directory, and returns what it prints."""
    ran = subprocess.run(["bash", "-c", command], cwd=os.path.join(TOP, folder), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                         stderr=subprocess.STDOUT, text=True, check=False)
    if expect is not None and ran.returncode != expect:
        raise AssertionError(f"{command} exits with {ran.returncode}:\n{ran.stdout[-6000:]}")
    return ran.stdout


def build(source, folder, targets=""):
    run(f"cmake -S {source} -B {folder} -G Ninja -DCMAKE_PREFIX_PATH={TOP}/prefix -DCMAKE_CXX_COMPILER={COMPILER} "
        f"'-DCMAKE_CXX_FLAGS=-Wall -Wextra -Werror {FLAGS}' && ninja -C {folder} {targets}")


def setUpModule():
    run(f"cmake --install {BUILD} --component paxsim --prefix prefix")
    shutil.copytree("sim/examples", f"{TOP}/source")


class Library(unittest.TestCase):
    def test_the_installed_headers_are_few_and_complete_and_keep_to_their_own_names(self):
        headers = run("find * -type f", "prefix/include").split()
        self.assertIn("paxsim/test.h", headers)
        self.assertLessEqual(len(headers), 90)
        for header in headers:
            self.assertRegex(header, r"^paxsim/")
            code = re.sub(r"//.*", "", read(f"{TOP}/prefix/include/{header}"))
            self.assertLessEqual(set(re.findall(r'#include (?:"(?!absl/)|<(?=paxsim/))(.*)[">]', code)), set(headers), header)
            self.assertEqual(re.findall(r"#\s*define (?!PAXSIM_).*|using namespace.*|.*paxosstore.*", code), [], header)

    def test_the_library_contains_nothing_of_the_store(self):
        symbols = run("nm --demangle prefix/lib*/libpaxsim*.a")
        self.assertIn("paxsim::Simulation::Crash", symbols)
        self.assertEqual(re.findall(r"\b(?:paxosstore::(?!internal_planted_bug|PlantedBug)|google::protobuf)\w*", symbols), [])

    @only_nightly
    def test_the_properties_of_the_guide_build_against_it(self):
        os.mkdir(f"{TOP}/properties")
        with open(f"{TOP}/properties/guide.cc", "w", encoding="utf-8") as file:
            file.writelines(re.findall(r"(?s)```cpp\n(.*?)```", read("sim/lib/properties/README.md")))
        with open(f"{TOP}/properties/CMakeLists.txt", "w", encoding="utf-8") as file:
            file.write(read("sim/examples/tutorial/CMakeLists.txt").replace("step1.cc step2.cc step3.cc", "guide.cc")
                       .replace("paxsim::main", "paxsim::main paxsim::rapidcheck"))
        build("properties", "properties/build")
        run("RC_PARAMS=seed=1 properties/build/tutorial")

    def test_programs_that_were_written_for_releases_build_and_pass(self):
        projects = glob.glob("tests/data/releases/*/CMakeLists.txt")
        self.assertTrue(projects)
        for number, project in enumerate(projects):
            build(os.path.dirname(os.path.abspath(project)), f"release-{number}")
            run(f"RC_PARAMS='seed=1 max_success=20' release-{number}/api_user")

    def test_the_guide_shows_the_first_test_and_the_examples_are_short(self):
        first = read("sim/examples/tutorial/step1.cc")
        self.assertIn(first, read("sim/README.md"))
        self.assertLessEqual(first.count("\n"), 40)
        for name in FOREIGN:
            self.assertLessEqual(sum(read(path).count("\n") for path in glob.glob(f"sim/examples/{name}/*.[ch]*")), 400, name)


class Tutorial(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        run("git init -q && git -c user.name=A -c user.email=a@example.org commit -q --allow-empty -m First", "source/tutorial")
        build("source/tutorial", "tutorial")

    def test_a_failure_names_the_commit_of_the_user_and_can_be_explained_and_debugged(self):
        commit = run("git rev-parse --short=7 HEAD", "source/tutorial").strip()
        self.assertIn(f"tutorial (commit {commit}), with paxsim", run("./tutorial --version", "tutorial"))
        run("./tutorial shrink Tutorial.Step1 --seed 272 --out small.json", "tutorial")
        self.assertEqual(json.loads(read(f"{TOP}/tutorial/small.json"))["commit"], commit)
        self.assertIn("> failing", run("./tutorial why small.json", "tutorial"))
        self.assertIn("Stopped at the violation", run("./tutorial debug small.json --batch", "tutorial"))

    def test_its_commands_print_what_it_shows(self):
        for session in sessions_of(TUTORIAL, read(TUTORIAL)):
            for step in session.steps if session.transcript else []:
                printed = run(step.command, "tutorial", expect=None)
                lines = abridged(printed.splitlines(), step.output)
                if "REWRITE_GOLDEN" in os.environ:
                    rewrite(TUTORIAL, step.command, step.output, lines)
                else:
                    self.assertEqual(lines, step.output, f"{step.command} prints\n{printed}")

    def test_a_failing_test_prints_a_command_that_repeats_it(self):
        printed = run("./tutorial --gtest_filter=Tutorial.Step1", "tutorial", expect=1)
        self.assertIn("linearizability", run(re.search(r"replay: (.*)", printed)[1], "tutorial", expect=1))
        self.assertIn("linearizability", read(f"{TOP}/tutorial/run.html"))

    def test_the_last_step_passes(self):
        run(f"PAXSIM_SEEDS={1000 if NIGHTLY else 100} ./tutorial --gtest_filter=Tutorial.Step3", "tutorial")

    def test_shards_of_a_campaign_merge_into_one_report(self):
        for shard in (1, 2):
            run(f"./tutorial campaign Tutorial.Step1 --first-seed 201 --seeds 100 --shard {shard}/2 --out shards", "tutorial", expect=None)
        run("./tutorial merge shards", "tutorial", expect=1)
        self.assertIn("linearizability", json.dumps(json.loads(read(f"{TOP}/tutorial/shards/summary.json"))))
        self.assertTrue(xml.parse(f"{TOP}/tutorial/shards/junit.xml").findall(".//failure"))
        self.assertNotIn("Paxos", read(f"{TOP}/tutorial/shards/report.html"))


class Subproject(unittest.TestCase):
    """Uses the library from its sources. Compiling it again takes minutes, so only the nightly test does that."""

    WAYS = {"fetched": "include(FetchContent)\nFetchContent_Declare(paxsim SOURCE_DIR {})\nFetchContent_MakeAvailable(paxsim)",
            "added": "add_subdirectory({} paxsim)"}

    @classmethod
    def setUpClass(cls):
        for way, lines in cls.WAYS.items():
            shutil.copytree("sim/examples/tutorial", f"{TOP}/{way}")
            with open(f"{TOP}/{way}/CMakeLists.txt", "w", encoding="utf-8") as file:
                file.write(re.sub(r"find_package.*", lines.format(os.getcwd()), read("sim/examples/tutorial/CMakeLists.txt")))
            run(f"cmake -B build -G Ninja -DCMAKE_CXX_COMPILER={COMPILER} -DCMAKE_CXX_FLAGS= -DCMAKE_EXPORT_COMPILE_COMMANDS=ON", way)

    def test_it_needs_nothing_of_the_store(self):
        for way in self.WAYS:
            self.assertNotRegex(read(f"{TOP}/{way}/build/CMakeCache.txt"), r"(?im)^\w*(protobuf|openssl|spdlog|lua|fuse|zstd|python)")
            link = run("ninja -C build -t commands tutorial", way).splitlines()[-1]
            self.assertEqual(set(re.findall(r"\w*paxsim\w*\.a", link)), {"libpaxsim.a", "libpaxsim_main.a"})

    def test_the_user_gets_one_include_directory_and_none_of_our_flags(self):
        for way in self.WAYS:
            commands = json.loads(read(f"{TOP}/{way}/build/compile_commands.json"))
            command = next(entry["command"] for entry in commands if entry["file"].endswith("step1.cc"))
            self.assertEqual(re.findall(r" -(?:I|isystem )(\S+)", command), [os.path.abspath("sim/include")])
            self.assertNotRegex(command, r" -([WOfg]|DPAXOSSTORE|include)")

    @only_nightly
    def test_the_tutorial_builds_and_finds_its_bug(self):
        run("ninja -C build", "fetched")
        self.assertIn("linearizability", run("build/tutorial --gtest_filter=Tutorial.Step1", "fetched", expect=1))
        run("PAXSIM_SEEDS=10 build/tutorial --gtest_filter=Tutorial.Step3", "fetched")


class OtherPeoplesCode(unittest.TestCase):
    """Each find is a test with a signature and a budget of seeds, which also checks that its seed repeats bit for bit."""

    @classmethod
    def setUpClass(cls):
        build("source", "examples", " ".join(FOREIGN) if NIGHTLY else "leveldb")

    def test_a_library_runs_on_the_simulated_disk(self):
        self.assertIn("PASSED  ] 1 test", run("PAXSIM_SEEDS=3 bin/leveldb --gtest_filter=LevelDb.KeepsSyncWritesOnExt4", "examples"))

    @only_nightly
    def test_leveldb(self):
        run("bin/leveldb", "examples")

    @only_nightly
    def test_sqlite(self):
        run("bin/sqlite", "examples")

    @only_nightly
    def test_libraft_and_its_lost_write_shrunk_and_drawn(self):
        test, seed = re.search(r"replay: \S+ run (\S+Replaced) --seed (\d+)", run("bin/libraft", "examples")).groups()
        run(f"bin/libraft shrink {test} --seed {seed} --out lost.failure.json", "examples")
        kinds = [event["kind"] for event in json.loads(read(f"{TOP}/examples/lost.failure.json"))["faults"]]
        self.assertLessEqual(len([kind for kind in kinds if kind not in ("restart", "unblock")]), 15)
        self.assertIn("bit for bit", run("bin/libraft replay lost.failure.json --trace lost.html", "examples", expect=1))
        self.assertIn("AppendEntries", read(f"{TOP}/examples/lost.html"))


if __name__ == "__main__":
    BUILD, COMPILER, FLAGS = os.path.abspath(sys.argv.pop(1)), sys.argv.pop(1), sys.argv.pop(1)
    with tempfile.TemporaryDirectory() as TOP:
        unittest.main()
