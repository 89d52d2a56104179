"""Records which runs of a campaign reach each mutant, and tries mutants on those runs. Each run has its own process."""

import base64
import dataclasses
import hashlib
import math
import os
import pathlib
import random
import re
import shlex
import signal
import subprocess
import sys
import tempfile
import threading
import zlib

from mutation import Error
from mutation.mutants import digest
from mutation.work import append_record, in_parallel, output_of, read_records, stopping

CLEAN_SECONDS_MAX = 1200  # the processor time of a run without a mutant
SLOWDOWN_MAX = 10  # A run hangs if a mutant makes it this many times slower, and it also exceeds --run-limit.
COMPARE_ONE_IN = 50  # One run in so many is repeated with the original program.


@dataclasses.dataclass
class Outcome:
    failure: str  # empty if the run passed
    hash: str  # the trace hash; empty if the process did not get that far
    seconds: float  # processor time


@dataclasses.dataclass
class Run:
    """A run that passes without a mutant."""

    arguments: str  # such as "run crashes --seed 7"
    clean: Outcome
    counts: bytes  # how often the run reaches each mutant, up to 255


def _file_digest(path):
    return hashlib.sha256(pathlib.Path(path).read_bytes()).hexdigest()


class Campaign:
    """The runs that `binary campaign` makes with the flags `flags.campaign`. `mutants` are all those of the binary, in its order."""

    def __init__(self, binary, mutants, flags):
        self._binary, self._flags = binary, flags
        self._index = {mutant.id: index for index, mutant in enumerate(mutants)}
        commands = [shlex.split(line)[1:] for line in output_of(binary, "campaign", "--list", *flags.campaign).splitlines()]
        self._listed = [shlex.join(command) for command in commands]
        scenarios = sorted({command[1] for command in commands})
        self._files = digest([_file_digest(path) for path in [binary, *scenarios] if os.path.isfile(path)])
        self.version = digest(self._files, self._listed)  # A result is valid for one version.
        self._runs = []

    def _execute(self, binary, arguments, seconds=CLEAN_SECONDS_MAX, **variables):
        memory = f"ulimit -d {self._flags.memory << 20};" if self._flags.memory else ""
        script = f"ulimit -c 0; ulimit -S -t {seconds}; {memory} exec {shlex.quote(str(binary))} {arguments}"
        environment = {name: value for name, value in os.environ.items() if not name.startswith("PAXSIM_MUTANT")} | variables
        # The process has its own session, so that Ctrl-C does not look like a crash.
        with tempfile.TemporaryFile() as output, subprocess.Popen(
                script, shell=True, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True) as process:
            # A deadlock uses no processor time.
            timer = threading.Timer(30 * seconds, os.killpg, (process.pid, signal.SIGXCPU))
            timer.start()
            _, status, usage = os.wait4(process.pid, 0)
            timer.cancel()
            process.returncode = code = os.waitstatus_to_exitcode(status)
            output.seek(max(0, output.seek(0, os.SEEK_END) - (4 << 20)))
            text = output.read().decode(errors="replace")
        if -code in (signal.SIGKILL, signal.SIGTERM, signal.SIGINT):
            raise Error(f"`{arguments}` was killed from outside; if memory ran out, lower --memory or --jobs, and repeat the command")
        reported = re.search(r"(?m)^FAILED: (.*)", text)
        last_line = text.strip().rpartition("\n")[2]
        failure = reported[1] if reported else f"crash: {signal.strsignal(-code)}" if code < 0 else f"exit code {code}: {last_line}"
        if signal.strsignal(signal.SIGXCPU) in failure:
            failure = f"hang: the run did not end within {seconds} s of processor time"
        if failure.startswith("linearizability is undecided") or (code == 3 and "\nUNDECIDED: " in text):
            failure = ""
        trace = re.search(r"events, hash (\w+)", text)
        return Outcome(failure[:300] if code else "", trace[1] if trace else "", usage.ru_utime + usage.ru_stime)

    def record(self, plain, folder):
        """Makes each run once without a mutant, unless `folder` has its record. `plain` is the original program."""
        path = folder / f"reach-{self._files}.jsonl"
        compared = set(self._listed[::COMPARE_ONE_IN])

        def record_one(arguments):
            with tempfile.NamedTemporaryFile() as counts:
                counts.truncate(len(self._index))
                clean = self._execute(self._binary, arguments, PAXSIM_MUTANT_COUNTS=counts.name)
                packed = base64.b64encode(zlib.compress(counts.read())).decode()
            if (arguments in compared or clean.failure) and self._execute(plain, arguments).hash != clean.hash:
                raise Error(f"`{arguments}` has another trace in {self._binary} than in {plain}; find the first difference with "
                            "--check-determinism --rerun-with, and fix it or use --exclude")
            append_record(path, [arguments, vars(clean), packed])

        done = {record[0] for record in read_records(path)}
        in_parallel("recording runs", record_one, [arguments for arguments in self._listed if arguments not in done], self._flags.jobs)
        runs = {arguments: Run(arguments, Outcome(**clean), zlib.decompress(base64.b64decode(packed)))
                for arguments, clean, packed in read_records(path)}
        for run in map(runs.get, self._listed):
            if run.clean.failure:
                print(f"left out, because it fails without a mutant: {run.arguments}: {run.clean.failure}", file=sys.stderr)
            else:
                self._runs.append(run)
        if not self._runs:
            path.unlink(missing_ok=True)
            raise Error("no run passes without a mutant; fix the failures above (a build with a sanitizer needs --memory 0)")

    def unreached(self):
        """Returns the ids of the mutants that no run reaches."""
        return [name for name, index in self._index.items() if not any(run.counts[index] for run in self._runs)]

    def _reaching(self, mutant):
        """Returns the runs that reach `mutant`, in a random order that favours short runs and those that reach it often."""
        index, draws = self._index[mutant.id], random.Random(mutant.id)
        return sorted((run for run in self._runs if run.counts[index]),
                      key=lambda run: draws.expovariate(math.sqrt(run.counts[index])) * run.clean.seconds)

    def judge(self, mutant, runs_max, result):
        """Tries `mutant` until a run fails or `runs_max` runs have passed, and updates `result`. Repeats no run that it lists."""
        runs = self._reaching(mutant)
        result.reaching, result.state = len(runs), "survived" if runs else "unreached"
        for run in [run for run in runs if run.arguments not in result.passed]:
            if len(result.passed) >= runs_max:
                return
            if stopping.is_set():
                result.state = "not run"
                return
            seconds = max(self._flags.run_limit, math.ceil(SLOWDOWN_MAX * run.clean.seconds))
            outcome = self._execute(self._binary, run.arguments, seconds, PAXSIM_MUTANT=mutant.id)
            if outcome.failure and not outcome.hash and self._execute(self._binary, run.arguments).failure:
                raise Error(f"`{run.arguments}` now fails without a mutant too; if its files have changed, repeat the command")
            result.seconds += outcome.seconds
            if outcome.failure or not result.changed:
                result.replay = f"PAXSIM_MUTANT={mutant.id} {shlex.quote(str(self._binary))} {run.arguments}"
            if outcome.failure:
                result.state, result.failure = "killed", outcome.failure
                return
            result.passed.append(run.arguments)
            result.changed += outcome.hash != run.clean.hash
