"""Turns the measurements of all rounds into the tables that tools/bench/store prints."""

import dataclasses
import statistics

from live import table
from suite import peers


def _median(values):
    values = [value for value in values if value is not None]
    return statistics.median(values) if values else None


def medians(results):
    """Summarizes the rounds of one row and system, mostly as the median of each figure."""
    return {
        "per_second": _median([r["per_second"] for r in results]),
        "per_second_lowest": min(r["per_second"] for r in results),
        "per_second_highest": max(r["per_second"] for r in results),
        "p50_us": _median([r["latency_us"]["p50"] for r in results]),
        "p99_us": _median([r["latency_us"]["p99"] for r in results]),
        "p99.9_us": _median([r["latency_us"]["p99.9"] for r in results]),
        "server_cpu_us_per_request": _median([r["server_cpu_us_per_request"] for r in results]),
        "other_cores": _median([r["other_cores"] for r in results]),
        "failed": sum(r["failed"] for r in results),
        "rounds": len(results),
    }


def _ratio(ours, theirs):
    """Formats the median, minimum and maximum of the throughput ratios. Ratios are taken per round, because within a
    round both systems ran under the same conditions."""
    ratios = [a["per_second"] / b["per_second"] for a, b in zip(ours, theirs) if b["per_second"]]
    return f"{statistics.median(ratios):.2f} ({min(ratios):.2f}-{max(ratios):.2f})" if ratios else "-"


def _rates(measured, names):
    ours, *others = names
    rows = [["a second", *names, *(f"{ours} : {other}" for other in others), "RedisRaft", "others' cores"]]
    for row, results in measured.items():
        rows.append([row.label(), *(table.count(medians(results[name])["per_second"]) if name in results else "-" for name in names),
                     *(_ratio(results.get(ours, []), results.get(other, [])) for other in others), table.count(peers.REDIS_RAFT.get(row)),
                     f"{_median([r['other_cores'] for rounds in results.values() for r in rounds]):.1f}"])
    return table.text(rows)


def _costs(measured, names):
    figures = {"p50": ("p50_us", table.micros), "p99": ("p99_us", table.micros), "CPU us/op": ("server_cpu_us_per_request", table.count)}
    rows = [["", *(f"{title} {name}" for title in figures for name in names)]]
    for row, results in measured.items():
        rows.append([row.label(), *(show(medians(results[name])[key]) if name in results else "-"
                                    for key, show in figures.values() for name in names)])
    return table.text(rows)


def _redis_benchmark(runs):
    rows = [["redis-benchmark -c 64", "per second", "p50", "p99"]]
    rows += [[test, table.count(r["per_second"]), f"{r['p50_ms']:.2f} ms", f"{r['p99_ms']:.2f} ms"] for test, r in runs.items()]
    return table.text(rows) if len(rows) > 1 else ""


def _errors(measured):
    lines = []
    for row, results in measured.items():
        for name, result in ((name, result) for name, rounds in results.items() for result in rounds):
            lines += [f"{name}, {row.label()}: {count} x {error}" for error, count in result["errors"].items()]
            lines += [f"{name}, {row.label()}: {result['absent']} reads found no key"] if result["absent"] else []
    return "ERRORS, none of which count above:\n  " + "\n  ".join(lines) if lines else ""


def text(measured, names, redis_runs):
    """Returns all tables as text. `measured` is {row: {name of a system: [result of each round]}}. The first of `names`
    is compared with the others."""
    parts = [_rates(measured, names), _costs(measured, names), _redis_benchmark(redis_runs), _errors(measured)]
    return "\n\n".join(part for part in parts if part)


def as_json(measured):
    return [{"system": name, **dataclasses.asdict(row), "median": medians(rounds), "rounds": rounds}
            for row, results in measured.items() for name, rounds in results.items()]
