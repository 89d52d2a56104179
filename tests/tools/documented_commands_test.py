#!/usr/bin/env python3
"""usage: documented_commands_test.py PATH/TO/paxsim [UNITTEST ARGUMENT...]

What documents show is true: each program, subcommand and flag exists; what paxsim is asked is done; and transcripts (`$ ` before each
command) are repeated and compared, line by line. REWRITE_GOLDEN=1 writes what is printed now into the documents. Runs from the source
root, for about a minute on two cores.
"""

import dataclasses
import functools
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor

sys.dont_write_bytecode = True
sys.path[:0] = ["tools", "tests", os.path.dirname(os.path.abspath(__file__))]

from nightly import NIGHTLY  # noqa: E402
from ports import free_port  # noqa: E402
from shown_commands import PROGRAM, abridged, all_sessions, documents, rewrite  # noqa: E402

ROOT = os.getcwd()
PORT = free_port()  # of node 1, where a transcript starts a cluster; only README.md does
OF_OTHERS = {"systemctl", "redis-server", "until"}  # may be shown, and is not looked into
# Documents say thousands, and minutes. Here a few do.
SMALLER = ((r"--seeds \d+", "--seeds 3"), (r"--time \w+", "--time 1s"), (r"(paxsim campaign(?!.* --(?:seeds|time)).*)", r"\1 --seeds 3"),
           (r"(paxsim explore)$", r"\1 --writers 1"),
           (r"(--gtest_filter=\S+)", r"\1 --gtest_list_tests | grep -q ."))
if not NIGHTLY:  # An exploration that stops early exits with 3.
    SMALLER += ((r"^(paxsim explore(?!.*(?:--bug|--states-max|\|)).*)", r"\1 --states-max 5000 || [ $? = 3 ]"),)
# What is run though no transcript shows it. `paxsim bugs` takes minutes and has its own tests.
RUN = re.compile(r"paxsim (?!bugs)\w+ [^-]|paxsim (campaign|explore)\b|.*--gtest_filter")
# A word in capitals stands for something else, but for files that are there (see `give_files`) or come to be.
STANDS_FOR = re.compile(r"(?<![\w.])(?!(?:DIR|OUT|HISTORY)\b)[A-Z]+(?![\w.=])|\[|\.\.\.")
VARIES = re.compile(r"[\d.]+ (?:µs|ms)\b|commit \w+\+?|(?<=\.cc:)\d+")


def shell(command, folder=ROOT):
    ran = subprocess.run(["bash", "-c", command], cwd=folder, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                         stderr=subprocess.STDOUT, text=True, check=False)
    return ran.returncode, ran.stdout


@functools.cache
def help_of(program):
    return shell(f"{program} --help")[1]


def without_folder(command):
    """Programs that are built are on the PATH: those of the build that is tested."""
    return re.sub(r"build/\w+/(?:bin|tests)/", "", command)


def what_is_missing(command):
    """The first program, subcommand or flag of a command that does not exist, or None."""
    for part in re.split(rf"\s(?={PROGRAM})", re.sub(" [|<>] .*", "", command)):
        program, *words = without_folder(part).split() or [""]
        if program in OF_OTHERS or STANDS_FOR.search(program) or os.path.exists(program) and not shutil.which(program):
            continue  # the last: a folder or a source, which nobody runs
        if not re.match(PROGRAM, part) or not shutil.which(program):
            return program
        while words and "\nSubcommands:" in help_of(program) and re.match("[a-z]", words[0]):
            if not re.search(rf"(?m)^  {words[0]} ", help_of(program)):
                return f"{program} {words[0]}"
            program += " " + words.pop(0)
        for flag in re.findall(r"(?<![^\s[])--?[a-zA-Z][\w-]*", " ".join(words)):
            if not re.search(rf"(?<![\w-]){flag}(?![\w-])", help_of(program)):
                return f"{program} {flag}"
    return None


def as_run_here(command):
    command = without_folder(command)
    for shown, smaller in SMALLER:
        command = re.sub(shown, smaller, command)
    preset = os.path.basename(os.path.dirname(BIN))
    command = command.replace("tools/cluster", f"{ROOT}/tools/cluster --port {PORT} --dir out/cluster --preset {preset}")
    return re.sub(r"redis-cli -p 700(\d)", lambda node: f"redis-cli --no-raw -p {PORT - 1 + int(node[1])}", command)


def give_files(folder):
    """What commands in documents take for given."""
    os.symlink(f"{ROOT}/scenarios", f"{folder}/scenarios")
    os.symlink(f"{ROOT}/scenarios/steady.textproto", f"{folder}/my.textproto")
    with open(f"{folder}/HISTORY", "w", encoding="utf-8") as history:
        history.write("{:process 1, :type :invoke, :f :write, :value 1}\n{:process 1, :type :ok, :f :write, :value 1}\n")


def run_session(session):
    """(command, what is wrong, the lines shown, the lines to be shown) of each step that does something else."""
    wrong, planted = [], False
    with tempfile.TemporaryDirectory() as folder:
        give_files(folder)
        for step in session.steps:
            if not session.transcript and (not RUN.match(without_folder(step.command)) or STANDS_FOR.search(step.command)):
                continue
            if step.command.startswith("cat "):  # a file that the reader is to have
                with open(os.path.join(folder, step.command[4:]), "w", encoding="utf-8") as file:
                    file.write("\n".join(step.output) + "\n")
            code, printed = shell(as_run_here(step.command), folder)
            planted = "--bug" in step.command or planted and "replay" in step.command
            lines = abridged(printed.splitlines(), step.output)
            if step.output and VARIES.sub("", "\n".join(lines)) != VARIES.sub("", "\n".join(step.output)):
                wrong.append((step.command, f"prints\n{printed}", step.output, lines))
            elif not step.output and code != (planted and "shrink" not in step.command):
                wrong.append((step.command, f"exits with {code}\n{printed[-1000:]}", [], []))
        if any("tools/cluster" in step.command for step in session.steps):
            shell(as_run_here("tools/cluster stop"), folder)
    return wrong


def in_pieces(sessions):
    """Explorations without a bug take most of the time, and leave no file. So each runs by itself, and they come first."""
    explorations, others = [], []
    for session in sessions:
        alone = [step for step in session.steps if not session.transcript and re.match(r"paxsim explore(?!.*--bug)", without_folder(step.command))]
        explorations += [dataclasses.replace(session, steps=[step]) for step in alone]
        others.append(dataclasses.replace(session, steps=[step for step in session.steps if step not in alone]))
    return explorations + others


def joined(sessions, document):
    """Makes one session of the transcripts of `document`, whose later commands use the files of earlier ones."""
    parts = [session for session in sessions if session.document == document and session.transcript]
    whole = dataclasses.replace(parts[0], steps=[step for part in parts for step in part.steps])
    return [whole] + [session for session in sessions if session not in parts]


def scenarios():
    return {name[:-10] for folder, _, names in os.walk("scenarios") if folder not in ("scenarios/regressions", "scenarios/examples")
            for name in names if name.endswith(".textproto")}


class Documents(unittest.TestCase):
    text = dict(documents())

    def test_programs_and_flags_exist(self):
        for session in all_sessions():
            for step in [] if session.transcript else session.steps:
                with self.subTest(document=session.document, command=step.command):
                    self.assertIsNone(what_is_missing(step.command), "does not exist, or its --help does not tell. If it is a program "
                                      "of others, and another test does what is shown: add it to OF_OTHERS.")

    def test_commands_do_what_they_show(self):
        different = in_pieces({str(session.steps): session for session in joined(all_sessions(), "docs/DEBUGGING.md")}.values())
        if not NIGHTLY and "REWRITE_GOLDEN" not in os.environ:
            # This guide shrinks and explains a large failure. paxsim_debugging_test runs the same commands on a small one.
            different = [session for session in different if session.document != "docs/DEBUGGING.md"]
        with ThreadPoolExecutor(os.cpu_count()) as threads:
            for session, wrong in zip(different, threads.map(run_session, different)):
                for command, what, old, new in wrong:
                    if old and "REWRITE_GOLDEN" in os.environ:
                        rewrite(session.document, command, old, new)
                        continue
                    with self.subTest(document=session.document, command=command):
                        self.fail(f"{what}\nMend the document. Output is written into it, after a review, by:\n"
                                  "REWRITE_GOLDEN=1 ctest --test-dir build/dev -R documented_commands_test")

    def test_the_table_of_scenarios_is_complete(self):
        told = re.findall(r"(?m)^\| `(\w+)` \|", self.text["scenarios/README.md"])
        self.assertEqual(scenarios() - set(told), set())

    def test_the_table_of_flags_is_true(self):
        rows = re.findall(r"(?m)^\| (`--.*?) \| (`.*?) \|", self.text["tools/README.md"])
        self.assertTrue(rows)
        for flags, subcommands in rows:
            for subcommand in re.findall(r"\w+", subcommands):
                self.assertIsNone(what_is_missing(f"paxsim {subcommand} {flags.replace('`', ' ')}"))

    def test_the_readme_counts_right(self):
        (bugs,) = re.findall(r"(?m)^(\d+) bugs\.$", self.text["docs/PLANTED_BUGS.md"])  # which another test compares with the catalogue
        readme = " ".join(self.text["README.md"].split())
        self.assertIn(f" {len(scenarios())} scenarios ", readme)
        self.assertIn(f" {bugs} planted bugs", readme)
        self.assertIn(f" {re.search(r'[(]([0-9]+)[)] seeds', help_of('tools/run'))[1]} seeds in the simulator", readme)

    def test_a_campaign_needs_no_other_program(self):
        with tempfile.TemporaryDirectory() as folder:
            shutil.copy(os.path.join(BIN, "paxsim"), folder)
            code, said = shell("./paxsim campaign steady --seeds 1", folder)
            self.assertEqual(code, 0, said)


if __name__ == "__main__":
    BIN = os.path.dirname(os.path.abspath(sys.argv.pop(1)))
    os.environ["PATH"] = os.pathsep.join([BIN, os.path.join(os.path.dirname(BIN), "tests"), f"{ROOT}/sim/lib/mutation", os.environ["PATH"]])
    unittest.main()
