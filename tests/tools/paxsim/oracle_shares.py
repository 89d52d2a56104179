#!/usr/bin/env python3
"""Checks that each oracle has judged enough of a stock campaign. Usage: oracle_shares.py SUMMARY_JSON

oracle_shares.txt has the minimum shares. A small campaign is checked only for the oracles that it should have met often,
and against half of the shares of cases, because a single run can have most of its cases.
"""
import json
import pathlib
import sys

TABLE = pathlib.Path(__file__).with_suffix(".txt")
# From this size on, a campaign must give every oracle a case. Some of 1,000 seeds are canaries.
FULL_RUNS = 950
# A share is left to chance if it rests on fewer runs than these.
RUNS_FOR_SHARE = 15


def read_minimums():
    """Returns {name: (percent of the cases, percent of the runs or None)}."""
    rows = (line.split(maxsplit=2) for line in TABLE.read_text().splitlines() if not line.startswith("#"))
    return {name: (float(cases), None if runs == "-" else int(runs)) for cases, runs, name in rows}


def find_problems(oracles, runs, minimums):
    """Yields a sentence for each oracle of a report that lacks a minimum, or is below it."""
    for name in sorted(oracles.keys() | minimums.keys()):
        row = oracles.get(name, {"judged": 0, "exempt": {}, "runs": 0})
        share = 100 * row["judged"] / max(row["judged"] + sum(row["exempt"].values()), 1)
        seen = f'"{name}" has judged {share:.4g} % of its cases, in {row["runs"]} of {runs} runs'
        if name not in minimums:
            # An oracle that counts only by rule appears under its own name if no rule had a case.
            if row["judged"] or not any(other.startswith(name + ": ") for other in minimums):
                yield f"{seen}; count its cases, and add it to {TABLE.name}"
            continue
        cases_min, runs_min = minimums[name]
        if runs_min is None:
            continue
        expected_runs = runs * runs_min // 100
        if runs >= FULL_RUNS and row["judged"] == 0:
            yield f"{seen}; count its cases, or let the swarm draw what it needs"
        elif expected_runs >= RUNS_FOR_SHARE and row["runs"] < expected_runs:
            yield f"{seen}; the minimum is {runs_min} % of the runs"
        elif row["runs"] >= RUNS_FOR_SHARE and share < (cases_min if runs >= FULL_RUNS else cases_min // 2):
            yield f"{seen}; the minimum is {cases_min:g} % of the cases, so narrow these exemptions: {row['exempt']}"


if __name__ == "__main__":
    report = json.loads(pathlib.Path(sys.argv[1]).read_text())
    sys.exit("\n".join(find_problems(report["oracles"], report["all"]["runs"], read_minimums())) or 0)
