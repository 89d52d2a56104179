#!/usr/bin/python3
"""usage: demo.py BINARY : six real nodes in three zones under load; a node dies, a zone dies, a machine is replaced. A part of
tools/run.

Exit 0 iff every step did what it says. Leaves no process and no file behind.
"""

import os
import shlex
import signal
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))

from live import resp  # noqa: E402
from live.cluster import Cluster, ClusterError  # noqa: E402
from live.picture import Picture, pause  # noqa: E402
from live.ports import free_ports  # noqa: E402
from live.routed import Load, missing  # noqa: E402

COLOUR = sys.stdout.isatty() and not os.environ.get("NO_COLOR")
NODES, CLIENTS = 6, 4
# Seconds of load: USUAL with all nodes up, DOWN with some nodes dead, and AFTER for the warm-up.
USUAL, DOWN, AFTER = 3.0, 4.0, 2.0
# A client's wait counts as an outage if it exceeds both WAIT_MAX seconds and WAIT_TIMES_USUAL times the longest wait
# with all nodes up.
WAIT_MAX = 1.0
WAIT_TIMES_USUAL = 5
# Repair yields to clients, and their writes hide whether it advances. So they pause if it takes longer than this many seconds.
REPAIR_UNDER_LOAD = 30.0
# Repair is stuck if no count changes for STUCK_AFTER seconds, plus the time in which a node compares all its keys at the rate
# COMPARED_LEAST per second. A comparison that finds no difference changes no count.
STUCK_AFTER, COMPARED_LEAST = 60.0, 100
LACKS = ("objects_recovering", "objects_behind", "shards_incomplete")
SHARES_OF = 8000  # The shares of the load are judged after at least this many writes, because fewer are uneven by chance.
UNEVEN_MAX = 3.0  # The shares of the load may differ by less than this many percentage points.


class Failed(Exception):
    """A step of the demonstration did not have the announced result."""


def expect(condition, text):
    if not condition:
        raise Failed(text)


def _paint(code, text):
    return f"\x1b[{code}m{text}\x1b[0m" if COLOUR else text


class Stage:
    """Prints the text of the demonstration, above the live picture if there is one."""

    def __init__(self):
        self.say = lambda text: print(text, flush=True)

    def step(self, text):
        self.say("\n" + _paint("1;36", f"--> {text}"))

    def note(self, text):
        self.say("    " + _paint("2", text))

    def good(self, text):
        self.say(f"    {_paint('32', '✓')} {text}")

    def redis_cli(self, node, *words):
        """Runs a redis-cli command, prints it with its answer, and returns the answer."""
        said = subprocess.run(["redis-cli", "-p", str(node.port), *words], capture_output=True, text=True, timeout=20, check=False)
        answer = (said.stdout + said.stderr).strip()
        self.say(f"    $ redis-cli -p {node.port} {shlex.join(words)}\n    {_paint('1', answer)}")
        return answer


def write_and_read(stage, nodes):
    stage.step("Every node serves every key, whichever three hold it")
    expect(stage.redis_cli(nodes[0], "SET", "greeting", "hello") == "OK", "the write was not acknowledged")
    expect(stage.redis_cli(nodes[4], "GET", "greeting") == "hello", "the read did not see the write")
    expect(stage.redis_cli(nodes[1], "INCR", "visits") in ("1", "(integer) 1"), "the counter did not start at 1")
    expect(stage.redis_cli(nodes[5], "INCR", "visits") in ("2", "(integer) 2"), "the counter did not go on at 2")


def shares(load, nodes):
    """Returns {node number: percentage of the writes that the node served}."""
    served = dict(load.served)
    total = max(1, sum(served.values()))
    return {node.number: 100.0 * served.get(node.port, 0) / total for node in nodes}


class Demonstration:
    def __init__(self, cluster, stage, load):
        self.cluster, self.stage, self.load = cluster, stage, load
        self.usual = self.longest = 0.0

    def usual_load(self):
        self.stage.step(f"{CLIENTS} clients write without pause; each asks the node that serves the key first")
        pause(AFTER, self.load)  # Warm up: the first writes find cold caches and have to open connections.
        self.load.fresh()
        pause(USUAL, self.load)
        self.usual = self.load.longest
        self.stage.good(f"{sum(self.load.served.values()) / USUAL:,.0f} writes a second, each synced in two zones at least; "
                        f"longest wait {self.usual * 1000:.0f} ms")

    def without(self, victims, what):
        """Kills the nodes `victims`, and checks for a while that no client waits too long."""
        self.stage.step(f"kill -9 of {what}")
        self.load.fresh()
        for victim in victims:
            expect(self.cluster.kill(victim), f"node {victim.number} was not there to be killed")
        pause(DOWN, self.load)
        longest = self.load.longest
        self.longest = max(self.longest, longest)
        self.stage.good(f"all keys are served; the longest wait of a client was {longest * 1000:.0f} ms")
        expect(longest < max(WAIT_MAX, self.usual * WAIT_TIMES_USUAL), f"a wait of {longest:.1f} s is a gap")

    def load_is_even(self, victim):
        while sum(dict(self.load.served).values()) < SHARES_OF:
            pause(0.2, self.load)
        part = shares(self.load, self.cluster.nodes)
        others = {node.number: part[node.number] for node in self.cluster.nodes if node.zone != victim.zone}
        self.stage.good("its load went in equal parts to the other zones: " +
                        ", ".join(f"node {number} {share:.0f} %" for number, share in sorted(part.items()) if number != victim.number))
        expect(max(others.values()) - min(others.values()) < UNEVEN_MAX, f"the load is uneven: {part}")

    def bring_back(self, victims):
        began = time.monotonic()
        self.cluster.start(victims)
        self.complete("restarted, and every node has all of its keys again", began)

    def replace(self, victim, port):
        self.stage.step(f"The machine of node {victim.number} is lost for good; a new one takes its place, with an empty disk and "
                        "another address")
        self.cluster.kill(victim)
        began = time.monotonic()
        self.cluster.replace(victim, port)
        self.stage.note(f"clients on port {victim.port} now; nobody has told the other nodes")
        self.complete("they have found it, and given it all of its keys", began)

    def complete(self, what, began):
        """Waits until every node reports that it holds all of its keys. Reads cannot show this, because a quorum
        answers them."""
        counts, changed = {}, time.monotonic()
        while True:
            now = {node.number: count for node in self.cluster.nodes if (count := repair_counts(node))}
            if len(now) == NODES and not any(count[name] for count in now.values() for name in LACKS):
                break
            if counts | now != counts:
                counts, changed = counts | now, time.monotonic()
            limit = STUCK_AFTER + max((count["keys"] for count in counts.values()), default=0) / COMPARED_LEAST
            expect(time.monotonic() - changed < limit, f"the repair has made no progress for {limit:.0f} s: {now}")
            self.load.held = time.monotonic() - began > REPAIR_UNDER_LOAD
            pause(0.2, self.load)
        part = f", the first {REPAIR_UNDER_LOAD:.0f} s" if self.load.held else ""
        self.load.held = False
        self.stage.good(f"{what}, after {time.monotonic() - began:.1f} s{part} under load")

    def nothing_lost(self):
        self.stage.step("Was anything lost?")
        self.load.stop()
        for node in (self.cluster.nodes[0], self.cluster.nodes[2], self.cluster.nodes[4]):
            lost = missing(self.load, node.port)
            expect(not lost, f"{len(lost)} acknowledged writes are not there, read from node {node.number}: {', '.join(lost[:5])}")
        self.stage.good(f"{sum(self.load.acknowledged):,} writes were acknowledged, and all that were looked for are there")
        self.stage.good(f"the longest wait of a client through all of this: {self.longest * 1000:.0f} ms")


def repair_counts(node):
    """Returns the fields of INFO that change while the node is repaired, or None if it does not answer."""
    try:
        info = resp.info(node.port)
        return {name: int(info[name]) for name in ("keys", *LACKS)}
    except (OSError, resp.RespError, KeyError):
        return None


def demonstrate(cluster, stage):
    stage.step("Six real nodes on this machine, as if in three data centres; each key is on one node of each")
    cluster.start(cluster.nodes)
    for node in cluster.nodes:
        stage.note(f"node {node.number} in zone {node.zone}: pid {node.process.pid()}, clients on port {node.port}")
    write_and_read(stage, cluster.nodes)
    load = Load(cluster.nodes[0].port, CLIENTS)
    picture = Picture(cluster, load)
    stage.say = picture.say
    show = Demonstration(cluster, stage, load)
    try:
        show.usual_load()
        first = cluster.nodes[0]
        show.without([first], f"node {first.number}")
        show.load_is_even(first)
        show.bring_back([first])
        zone = [node for node in cluster.nodes if node.zone == "b"]
        show.without(zone, "a whole zone, nodes " + " and ".join(str(node.number) for node in zone))
        show.bring_back(zone)
        show.replace(cluster.nodes[2], cluster.port + NODES)
        show.nothing_lost()
    finally:
        load.stop()
        picture.end()


def main():
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    with tempfile.TemporaryDirectory(prefix="paxosstore-demo-") as folder:
        cluster, stage = Cluster(folder), Stage()
        try:
            cluster.create(NODES, free_ports(3 * NODES), sys.argv[1])  # The replacement needs ports too.
            cluster.configure()
            demonstrate(cluster, stage)
        except (Failed, RuntimeError, ClusterError, OSError, resp.RespError, subprocess.TimeoutExpired) as error:
            print(f"\n    {_paint('31', '✗')} {error}", file=sys.stderr)
            return 1
        except KeyboardInterrupt:
            return 130
        finally:
            ended = cluster.stop()
        Stage().step("Everything stopped")
        for number, how in ended.items():
            print(f"    {_paint('32', '✓') if how == 'stopped' else _paint('31', '✗')} node {number}: {how}")
        return 0 if set(ended.values()) == {"stopped"} else 1


if __name__ == "__main__":
    if len(sys.argv) != 2 or sys.argv[1] in ("-h", "--help"):
        print(__doc__, end="")
        sys.exit(2)
    sys.exit(main())
