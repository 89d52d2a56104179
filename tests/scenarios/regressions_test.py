#!/usr/bin/env python3
"""Checks that each regression passes, and that its run still reaches the bug for which it is kept.

The regressions are the files of scenarios/regressions, and the rows of STOCK_CASES below. scenarios/README.md describes them.
Run this from the source root.
"""

import argparse
import concurrent.futures
import dataclasses
import json
import os
import pathlib
import re
import subprocess
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, "tests")

from nightly import NIGHTLY  # noqa: E402

# Each row has a planted bug, a stock scenario that must find it, and a seed with which it does. A search for a new seed takes
# minutes if the bug is rare, so only the nightly form checks the rows whose seed is above FREQUENT_SEED_MAX.
STOCK_CASES = [
    ("AnyEmptyDiskJoins", "new_member_loses_its_disk", 43),
    ("BadSectorEndsSalvage", "bad_sectors", 9),
    ("ChosenPutsOffRead", "lost_questions", 7),
    ("ClientTakesExpiredForNo", "late_first_attempt", 1),
    ("CommandOverflowsQueue", "whole_nodes", 48),
    ("CopyEndsWithOnePass", "away_for_long", 2),
    ("DeadlinesAskedOnce", "one_object_cut_off", 1),
    ("DelegatedOutOfOrder", "delegation", 2),
    ("DeliveredNotPending", "consumer_groups", 1),
    ("EarlierGenerationBelieved", "wiped_disk_rejoins", 20),
    ("EmptyDiskTakenForNew", "first_entries_forgotten", 1),
    ("ExpiredKeyTold", "expiring_keys", 1),
    ("ExpiryInWholeSeconds", "expiring_keys", 1),
    ("FixedBackoff", "lockstep", 1),
    ("FullDiskEndsEngine", "full_disk", 2),
    ("FullDiskEndsLog", "full_disk", 2),
    ("GroupSkipsEntries", "consumer_groups", 1),
    ("LargeSentOnce", "large_values", 10),
    ("LongWriteStarves", "large_removal", 1),
    ("NameNotSynced", "cleaning_under_crashes", 2),
    ("NoJointQuorum", "zone_fails_while_slots_move", 1),
    ("OpenedEarly", "failing_syncs", 1),
    ("OwnerNeverYields", "hot_key_before_upgrade", 1),
    ("PromiseNotLive", "cleaning_under_crashes", 1),
    ("ReceiptKeepsCount", "consumer_groups", 1),
    ("RecoverBlamesIdleNode", "whole_nodes", 19),
    ("ResendsIgnoreLoad", "overload", 1),
    ("RestoreStopsAtRedirection", "whole_nodes", 570),
    ("SlotReusedAtOnce", "cleaning_under_crashes", 1),
    ("TakenBackUnderNewId", "delegation", 2),
    ("TimeoutNotInLog", "waiting_in_zones", 52),
    ("UnreadOwnerTakenForMissing", "whole_nodes", 31),
    ("ViewsKeptOverChange", "members_come_and_go", 5),
    ("WaitersForgotten", "one_object_cut_off", 14),
]
FREQUENT_SEED_MAX = 15
HEADER = re.compile(r"(# paxsim run (\S+)(?: --seed (\d+))?)\n# Kept for: (simulator bug, )?(planted bug|rare branch|text) (.+)\n")


@dataclasses.dataclass
class Regression:
    name: str
    scenario: str
    seed: int
    kind: str  # "planted bug", "rare branch" or "text"
    target: str  # The name of that bug or branch, or the text.
    file: pathlib.Path  # The file that holds the seed.
    line: str  # The text of that file which holds the seed.
    template: str  # The same text, with {} in place of the seed.


class RunFailed(Exception):
    """A run has failed without a planted bug, or paxsim could not run it."""


def read_files():
    """Returns the regressions of scenarios/regressions. Exits if one of the store could pass without reaching its fix."""
    catalogue = pathlib.Path("core/base/sometimes.def").read_text(encoding="utf-8")
    fixes = set(re.findall(r"\(k(\w+),", catalogue.split("// --- fixes")[1].split("// ---")[0]))
    regressions = []
    for file in sorted(pathlib.Path("scenarios/regressions").iterdir()):
        header = HEADER.match(file.read_text(encoding="utf-8"))
        if not header or header[2] != str(file):
            sys.exit(f"{file}: write its first two lines as scenarios/README.md shows")
        line, path, seed, of_simulator, kind, target = header.groups()
        if not (of_simulator or kind == "planted bug" or (kind == "rare branch" and target in fixes)):
            sys.exit(f'{file}: a bug of the store needs a planted bug, or a rare branch under "fixes" in core/base/sometimes.def')
        regressions.append(Regression(file.stem, path, int(seed or 1), kind, target, file, line, f"# paxsim run {path} --seed {{}}"))
    if unused := fixes - {regression.target for regression in regressions}:
        sys.exit(f'core/base/sometimes.def: add regressions for {sorted(unused)}, or move them out of "fixes"')
    return regressions


def stock_case(bug, scenario, seed):
    template = f'("{bug}", "{scenario}", {{}})'
    return Regression(bug, scenario, seed, "planted bug", bug, pathlib.Path(__file__), template.format(seed), template)


def run(*command, may_fail=False):
    ran = subprocess.run(command, capture_output=True, text=True, errors="replace", check=False)
    if ran.returncode not in ((0, 1) if may_fail else (0,)):
        raise RunFailed(f"{' '.join(command)} exits with {ran.returncode}\n{ran.stdout[-1000:]}{ran.stderr}")
    return ran


def reaches(paxsim, regression, seed):
    """Returns whether the run with `seed` reaches the regression's bug. Raises RunFailed."""
    plain = [paxsim, "run", regression.scenario, "--seed", str(seed)]
    if regression.kind == "text":
        return regression.target in run(*plain, "--verbose").stdout
    if regression.kind == "planted bug":
        fails = run(*plain, "--bug", regression.target, may_fail=True).returncode == 1
        if fails or seed == regression.seed:
            run(*plain)
        return fails
    one_run = ["--first-seed", str(seed), "--seeds", "1", "--canary", "0", "--rerun", "0", "--jobs", "1"]
    campaign = run(paxsim, "campaign", regression.scenario, *one_run, "--json", may_fail=True)
    if campaign.returncode == 1:  # Either the run has failed, or one of the scenario's events has not happened.
        run(*plain)
        return False
    return json.loads(campaign.stdout)["sometimes"][regression.target] > 0


def find_seed(flags, regression):
    """Returns a seed that reaches the regression's bug, preferably its present one, or None. A failing run ends the search."""
    others = [seed for seed in range(1, flags.seeds + 1) if seed != regression.seed] if flags.reseed else []
    return next((seed for seed in [regression.seed, *others] if reaches(flags.paxsim, regression, seed)), None)


def report(flags, regression, search):
    """Prints the result of a finished search, and stores its seed if that is new. Returns whether it has found one."""
    try:
        seed = search.result()
    except RunFailed as failure:
        print(f"FAILED: {regression.name}: {failure}", flush=True)
        return False
    if seed is None:
        advice = "raise --seeds, or change the scenario" if flags.reseed else f"run {sys.argv[0]} {flags.paxsim} --reseed"
        print(f"FAILED: {regression.name} does not reach its {regression.kind} {regression.target}: {advice}", flush=True)
        return False
    if seed != regression.seed:
        text = regression.file.read_text(encoding="utf-8")
        regression.file.write_text(text.replace(regression.line, regression.template.format(seed), 1), encoding="utf-8")
    print(f"ok: {regression.name}, {'seed' if seed == regression.seed else 'new seed'} {seed}", flush=True)
    return True


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("paxsim", help="the path of the binary")
    parser.add_argument("names", nargs="*", help="only these regressions: file names without the extension, or bugs of STOCK_CASES")
    parser.add_argument("--reseed", action="store_true", help="find and store a new seed for each one that no longer reaches its bug")
    parser.add_argument("--seeds", type=int, default=1000, help="the last seed that --reseed tries (default: 1000)")
    parser.add_argument("--jobs", type=int, default=os.cpu_count(), help="the number of processes (default: one for each core)")
    flags = parser.parse_intermixed_args()

    with_rare = NIGHTLY or flags.reseed or flags.names
    regressions = read_files() + [stock_case(*row) for row in STOCK_CASES if with_rare or row[2] <= FREQUENT_SEED_MAX]
    if unknown := set(flags.names) - {regression.name for regression in regressions}:
        parser.error(f"there are no regressions named {sorted(unknown)}")
    with concurrent.futures.ThreadPoolExecutor(flags.jobs) as pool:
        searches = {pool.submit(find_seed, flags, each): each for each in regressions if each.name in flags.names or not flags.names}
        results = [report(flags, searches[search], search) for search in concurrent.futures.as_completed(searches)]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
