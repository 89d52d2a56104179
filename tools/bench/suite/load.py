"""Runs the load generators, ours and redis-benchmark."""

import csv
import itertools
import json
import subprocess

from suite import machine


class LoadError(Exception):
    """A measurement failed. The message is for the user."""


class Generator:
    def __init__(self, binary):
        self.binary = binary
        self._inserts = itertools.count(1)

    def run(self, system, command, clients, seconds, pipeline=1, keys=10000, value_bytes=100, spread=False, warmup=0.3, fill=False,
            rate=0, reads=50, in_turn=False):
        """Runs one measurement of `system`. Returns the generator's JSON report, extended by the processor usage of the
        servers and of other programs."""
        words = [self.binary, "--json", "--protocol", system.protocol, "--ports", ",".join(map(str, system.ports())),
                 "--command", command, "--clients", str(clients), "--pipeline", str(pipeline), "--keys", str(keys),
                 "--value-bytes", str(value_bytes), "--seconds", str(seconds), "--warmup", str(warmup),
                 "--rate", str(rate), "--reads", str(reads)]
        words += ["--seed", str(next(self._inserts))] if command == "insert" else []
        words += ["--spread"] if spread else []
        words += ["--in-turn"] if in_turn else []
        words += [] if fill else ["--no-fill"]
        with machine.Usage(system.pids()) as usage:
            out = subprocess.run(words, capture_output=True, text=True, check=False,
                                 timeout=seconds + warmup + 60 + (keys / 5000 if fill else 0))
        if not out.stdout.strip():
            raise LoadError(f"{' '.join(words)}: {out.stderr.strip()}")
        result = json.loads(out.stdout)
        # The processor time includes the warm-up, which is accurate enough. Other load on the machine affects this
        # figure little.
        requests = result["per_second"] * usage.seconds
        result["server_cpu_us_per_request"] = usage.own * usage.seconds / requests * 1e6 if requests else None
        result["server_cores"] = usage.own
        result["other_cores"] = max(0.0, usage.all - usage.own - result["generator_cores"])
        return result


def redis_benchmark(port, requests, clients=64, pipeline=1, value_bytes=100, tests=("-t", "set,get,incr"), keys=10000):
    """Runs redis-benchmark and returns {its name for the command: {"per_second": .., "p50_ms": .., "p99_ms": ..}}.
    `tests` is either "-t" with a list of tests, or the words of one command."""
    words = ["redis-benchmark", "-p", str(port), "-c", str(clients), "-n", str(requests), "-P", str(pipeline),
             "-d", str(value_bytes), "-r", str(keys), "--csv", *tests]
    out = subprocess.run(words, capture_output=True, text=True, check=False, timeout=300)
    rows = list(csv.DictReader(line for line in out.stdout.splitlines() if line.startswith('"')))
    if out.returncode or not rows:
        raise LoadError(f"{' '.join(words)}: {(out.stderr or out.stdout).strip()[:500]}")
    return {row["test"]: {"per_second": float(row["rps"]), "p50_ms": float(row["p50_latency_ms"]), "p99_ms": float(row["p99_latency_ms"])}
            for row in rows}
