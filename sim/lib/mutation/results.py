"""The result of each mutant, and the summary of many."""

import collections
import dataclasses
import time

from mutation.work import append_record, read_records

STATES = ("killed", "survived", "unreached", "not run")


@dataclasses.dataclass
class Result:
    version: str = ""  # Campaign.version
    label: str = ""  # the label that the mutant had when it ran for the first time
    state: str = "not run"
    reaching: int = 0  # the number of runs that reach the mutant
    passed: list = dataclasses.field(default_factory=list)  # the arguments of the runs that it has survived
    changed: int = 0  # how many of those had another trace hash than without it
    failure: str = ""
    replay: str = ""  # the run that killed it; for a survivor, a run whose trace it changed, if there is one
    seconds: float = 0  # processor time

    def __str__(self):
        if self.state == "killed":
            return f"killed by run {len(self.passed) + 1} of the {self.reaching} that reach it: {self.failure}"
        if self.state == "survived":
            return f"survived {len(self.passed)} of the {self.reaching} runs that reach it, and changed the trace of {self.changed}"
        return self.state


def save_result(folder, shard, mutant, result):
    append_record(folder / "results-{}-of-{}.jsonl".format(*shard), {"id": mutant.id, "time": time.time(), "result": vars(result)})


def load_results(folder):
    """Returns the latest Result of each id, from the files of all shards."""
    records = sorted(read_records(*folder.glob("results-*.jsonl")), key=lambda record: record["time"])
    return {record["id"]: Result(**record["result"]) for record in records}


def count_states(mutants, results):
    return collections.Counter(results.get(mutant.id, Result()).state for mutant in mutants)


def summary(mutants, results, labels):
    """Returns the lines that sum up the results of `mutants`. `labels` maps ids to labels, and may be empty."""
    lines = []
    groups = {f"{label} mutants": [one for one in mutants if labels.get(one.id) == label] for label in sorted(set(labels.values()))}
    for title, group in ({"mutants": mutants} | groups).items():
        counts = count_states(group, results)
        lines.append(f"{len(group)} {title}: {counts['killed']} killed ({100 * counts['killed'] / max(len(group), 1):.1f} %)"
                     + "".join(f", {counts[state]} {state}" for state in STATES[1:] if counts[state]))
    known = {mutant.id: results[mutant.id] for mutant in mutants if mutant.id in results}
    if late := [name for name, result in known.items() if labels.get(name, result.label) != result.label]:
        lines.append(f"These mutants got their label after they had run: {' '.join(late)}")
    if (versions := len({result.version for result in known.values()})) > 1:
        lines.append(f"The results come from {versions} versions of the program or of its campaign.")
    if oracles := collections.Counter(result.failure.partition(":")[0] for result in known.values() if result.failure):
        lines.append("Killed by: " + ", ".join(f"{oracle} ({count})" for oracle, count in oracles.most_common()))
    return lines + [f"The mutants took {sum(result.seconds for result in known.values()):.0f} s of processor time."]
