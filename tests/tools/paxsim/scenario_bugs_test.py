#!/usr/bin/env python3
"""usage: scenario_bugs_test.py PATH/TO/paxsim [BUG...]

Each planted bug of CASES must make its scenario fail, and the same seed must pass without the bug.
The stock campaign needs hundreds of seeds for some of these bugs, more than its own test tries.

The seed that last found a bug is tried first. If a change of the code has given it
another schedule, the first seeds of the scenario are searched. That takes minutes for a rare
bug, so the short form tries only the bugs that seed 1 has found. Runs from the source root.
"""
import subprocess
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, "tests")

from nightly import NIGHTLY  # noqa: E402

SEEDS_MAX = 300
# Each row has the bug, the scenario, and the seed that last found it.
CASES = [
    ("AnyEmptyDiskJoins", "new_member_loses_its_disk", 43),
    ("BadSectorEndsSalvage", "bad_sectors", 9),
    ("ChosenPutsOffRead", "lost_questions", 9),
    ("ClientTakesExpiredForNo", "late_first_attempt", 1),
    ("CommandOverflowsQueue", "whole_nodes", 10),
    ("CopyEndsWithOnePass", "away_for_long", 2),
    ("DeadlinesAskedOnce", "one_object_cut_off", 1),
    ("DeliveredNotPending", "consumer_groups", 1),
    ("EarlierGenerationBelieved", "wiped_disk_rejoins", 20),
    ("EmptyDiskTakenForNew", "first_entries_forgotten", 1),
    ("ExpiredKeyTold", "expiring_keys", 1),
    ("ExpiryInWholeSeconds", "expiring_keys", 1),
    ("FixedBackoff", "lockstep", 2),
    ("FullDiskEndsEngine", "full_disk", 2),
    ("FullDiskEndsLog", "full_disk", 2),
    ("GroupSkipsEntries", "consumer_groups", 1),
    ("LargeSentOnce", "large_values", 2),
    ("LatePieceDiscarded", "slow_copies", 1),
    ("LongReadSkipsWatch", "regressions/long_read_skips_watch", 1),
    ("NameNotSynced", "cleaning_under_crashes", 2),
    ("NoJointQuorum", "zone_fails_while_slots_move", 1),
    ("OpenedEarly", "failing_syncs", 1),
    ("OwnerNeverYields", "hot_key", 1),
    ("PatienceGrowsForEver", "regressions/forwarded_request_ends_in_time", 5),
    ("RecoverKeepsCounts", "regressions/recover_without_elements", 5),
    ("PromiseNotLive", "cleaning_under_crashes", 1),
    ("ReceiptKeepsCount", "consumer_groups", 1),
    ("RecoverBlamesIdleNode", "whole_nodes", 219),
    ("RestoreStopsAtRedirection", "whole_nodes", 570),
    ("SlotReusedAtOnce", "cleaning_under_crashes", 2),
    ("TimeoutNotInLog", "waiting_in_zones", 52),
    ("SurveyMissesNewMember", "scenarios/regressions/member_added_during_a_survey.textproto", 37),
    ("UnreadOwnerTakenForMissing", "whole_nodes", 139),
    ("ViewsKeptOverChange", "members_come_and_go", 5),
    ("WaitersForgotten", "one_object_cut_off", 10),
]


def run(paxsim, scenario, seed, *flags):
    command = [paxsim, "run", scenario, "--seed", str(seed), *flags]
    code = subprocess.run(command, capture_output=True, check=False).returncode
    if code not in (0, 1):
        sys.exit(f"{' '.join(command)}: exit {code}")
    return code


def main(paxsim, *only):
    good = True
    for bug, scenario, kept in CASES:
        wanted = bug in only if only else NIGHTLY or kept == 1
        if not wanted:
            continue
        seeds = [kept] + [seed for seed in range(1, SEEDS_MAX + 1) if seed != kept]
        found = next((seed for seed in seeds if run(paxsim, scenario, seed, "--bug", bug)), None)
        if found is None:
            print(f"FAILED: {SEEDS_MAX} seeds of {scenario} do not find {bug}", flush=True)
            good = False
        elif run(paxsim, scenario, found):
            print(f"FAILED: seed {found} of {scenario} fails without {bug}", flush=True)
            good = False
        else:
            print(f"ok: {bug} is found by seed {found} of {scenario}", flush=True)
    return 0 if good else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
