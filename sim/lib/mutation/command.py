"""Finds the one-line bugs that a campaign would miss. It builds a copy of PROGRAM in which each mutant of the sources can be switched on,
records which runs reach each mutant, and tries the mutant on those runs. The same command continues after an interruption.
"""

import argparse
import copy
import fcntl
import json
import os
import pathlib
import re
import signal
import sys

from mutation import Error
from mutation.build import Builder, build_folder_of
from mutation.mutants import Mutant
from mutation.page import page
from mutation.results import Result, count_states, load_results, save_result, summary
from mutation.runs import SLOWDOWN_MAX, Campaign
from mutation.selection import listing, read_labels, scan, select
from mutation.work import in_parallel, read_records


def _positive(text):
    if not text.isdigit() or int(text) == 0:
        raise argparse.ArgumentTypeError(f"{text} is not a positive number")
    return int(text)


def _shard(text):
    match = re.fullmatch(r"(\d+)/(\d+)", text)
    if not match or not 1 <= int(match[1]) <= int(match[2]):
        raise argparse.ArgumentTypeError(f"{text} is not of the form INDEX/COUNT, such as 1/8 ... 8/8")
    return int(match[1]), int(match[2])


def _parse(arguments):
    parser = argparse.ArgumentParser(
        "paxsim-mutate", "%(prog)s PROGRAM SOURCE... [FLAG...] [-- ARGUMENTS OF THE CAMPAIGN]", __doc__, allow_abbrev=False,
        epilog="The campaign takes scenarios, --seeds, --first-seed and the flags that change its runs. "
               "Exit codes: 0 all selected mutants were killed or are labelled harmless, 1 some were not, 2 an error, 130 interrupted.")
    repeated = {"action": "append", "default": []}
    add = parser.add_argument
    add("program", metavar="PROGRAM", type=pathlib.Path, help="a program with the simulator's commands, in a build folder of CMake and Ninja")
    add("sources", metavar="SOURCE", type=pathlib.Path, nargs="+", help="a file or a folder to mutate")
    add("--out", metavar="DIR", type=pathlib.Path, help="for the copy, the results and report.html; default: mutation in the build folder")
    add("--jobs", metavar="N", type=_positive, default=len(os.sched_getaffinity(0)), help="the number of processes")
    add("--list", action="store_true", help="only print selected mutants that have never run, with their code, as a file for --labels")
    add("--report", action="store_true", help="only report the results that DIR has, from all shards")
    add = parser.add_argument_group("what is built").add_argument
    add("--diff", metavar="REVISION", help="only the lines that `git diff REVISION` shows as new")
    add("--exclude", metavar="PATH", **repeated, help="leave out this file, folder or glob pattern")
    add("--headers", action="store_true", help="also mutate the headers in the folders, which compiles all their users")
    add("--ignore", metavar="REGEX", **repeated, help="leave out statements and functions that begin like this, such as logging")
    add("--test-only", metavar="REGEX", **repeated, help="these macros are false in production; leave out the code that they guard")
    add("--macro", metavar="REGEX", **repeated, help="treat these macros like functions")
    add("--no-build", action="store_true", help="use the last instrumented build, even if the sources have changed")
    add = parser.add_argument_group("what is run").add_argument
    add("--sample", metavar="N", type=_positive, help="only N random mutants")
    add("--seed", metavar="N", type=int, default=1, help="decides the sample; default: 1")
    add("--only", metavar="ID|PATH", **repeated, help="only this mutant, or those of this file or folder")
    add("--labels", metavar="FILE", help="only the mutants of this file; the harmful ones get all runs that reach them")
    add("--survivors", action="store_true", help="keep the kills of earlier builds, and try only their surviving and unreached mutants")
    add("--shard", metavar="I/N", type=_shard, default=(1, 1), help="only this part of the selected mutants, such as 3/8")
    add("--runs", metavar="N", type=_positive, default=30, help="the most runs for one mutant; default: 30")
    add("--run-limit", metavar="SECONDS", type=_positive, default=5,
        help=f"a run hangs after this much processor time, and {SLOWDOWN_MAX} times that without the mutant; default: 5")
    add("--memory", metavar="GIB", type=int, default=8, help="a run cannot allocate more; 0: no limit; default: 8")
    own = arguments.index("--") if "--" in arguments else len(arguments)
    flags = parser.parse_intermixed_args(arguments[:own])
    flags.campaign = arguments[own + 1:]
    flags.out = flags.out or pathlib.Path(os.path.relpath(build_folder_of(flags.program) / "mutation"))
    flags.binary, flags.plain = (flags.out / "bin" / (flags.program.name + ending) for ending in ("", ".plain"))
    return flags


def _load_or_build(flags):
    """Returns {path: text} and the mutants of the instrumented program."""
    path = flags.out / "mutants.json"
    if flags.no_build or flags.report:
        for sources, mutants in read_records(path):
            return sources, [Mutant(**fields) for fields in mutants]
        raise Error(f"{flags.out} has no instrumented build; run the command without --no-build and --report")
    sources, mutants = scan(flags)
    if mutants and not flags.list:
        path.unlink(missing_ok=True)
        mutants = Builder(flags.program, sources, mutants, flags.out).build(flags.binary, flags.plain, flags.jobs)
        path.write_text(json.dumps([sources, [vars(mutant) for mutant in mutants]]))
    return sources, mutants


def _judge(campaign, selected, results, labels, flags, runs_max):
    done = []

    def judge_one(mutant):
        earlier = results.get(mutant.id, Result(label=labels.get(mutant.id, "")))
        result = copy.deepcopy(earlier) if earlier.version == campaign.version else Result(campaign.version, earlier.label)
        campaign.judge(mutant, runs_max, result)
        if result != earlier:
            save_result(flags.out, flags.shard, mutant, result)
        results[mutant.id] = result
        done.append(mutant)

    killed = {name for name, one in results.items() if one.state == "killed" and (flags.survivors or one.version == campaign.version)}
    in_parallel("running mutants", judge_one, [mutant for mutant in selected if mutant.id not in killed], flags.jobs,
                lambda: "".join(f", {count} {state}" for state, count in sorted(count_states(done, results).items())))


def _judge_in_rounds(campaign, selected, results, labels, flags):
    """Doubles the runs of harmful survivors from round to round, so that an interrupted measurement has treated them equally."""
    runs_max = flags.runs
    while selected:
        _judge(campaign, selected, results, labels, flags, runs_max)
        selected = [one for one in selected
                    if labels.get(one.id) == "harmful" and results[one.id].state == "survived" and results[one.id].reaching > runs_max]
        runs_max = max(1, 2 * runs_max)


def _report(sources, mutants, selected, labels, flags):
    """Prints the mutants that were missed and the summary, writes the page, and returns the exit code."""
    results = load_results(flags.out)
    missed = False
    for mutant in sorted(selected, key=lambda one: (one.path, one.line)):
        result, is_harmless = results.get(mutant.id, Result()), labels.get(mutant.id) == "harmless"
        missed |= result.state != "killed" and not is_harmless
        if result.state != "not run" and (flags.only or (result.state == "killed") == is_harmless):
            print(f"{mutant}\n  {'labelled harmless, ' * is_harmless}{result}" + f"\n  replay: {result.replay}" * bool(result.replay))
    lines = summary(selected, results, labels)
    unreached = {name: Result(state="unreached") for names in read_records(flags.out / "unreached.json") for name in names}
    (flags.out / "report.html").write_text(page(lines, sources, mutants, unreached | results, labels), "utf-8", "replace")
    print(*lines, f"The page: {flags.out / 'report.html'}", sep="\n")
    return int(missed)


def _execute(flags):
    labels = read_labels(flags.labels) if flags.labels else {}
    runs = not (flags.list or flags.report)
    flags.binary.parent.mkdir(parents=True, exist_ok=True)
    with open(flags.out / "lock", "wb") as lock:
        if runs:
            fcntl.flock(lock, fcntl.LOCK_EX)  # Of the shards that share a folder, the first builds and records for all.
        sources, mutants = _load_or_build(flags)
        results = load_results(flags.out)
        selected = select(mutants, flags, results, labels)
        if flags.list or not selected:
            print("\n".join(listing(selected, sources)) if selected else "No mutant is selected.")
            return 0
        if runs:
            campaign = Campaign(flags.binary, mutants, flags)
            campaign.record(flags.plain, flags.out)
            (flags.out / "unreached.json").write_text(json.dumps(campaign.unreached()))
    if runs:
        _judge_in_rounds(campaign, selected, results, labels, flags)
    return _report(sources, mutants, selected, labels, flags)


def main(arguments):
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    sys.stdout.reconfigure(errors="replace")
    try:
        return _execute(_parse(arguments))
    except re.error as error:
        print(f"paxsim-mutate: --ignore, --test-only and --macro need regular expressions: {error.msg}", file=sys.stderr)
    except (Error, OSError) as error:
        print(f"paxsim-mutate: {error}", file=sys.stderr)
    except KeyboardInterrupt:
        print("\ninterrupted; the same command continues, and with --report it shows the results so far", file=sys.stderr)
        return 130
    return 2
