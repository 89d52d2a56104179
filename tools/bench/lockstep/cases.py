"""The workloads of tools/bench/instructions, and how one of them is measured."""

import collections
import dataclasses
import itertools
import os
import random
import re
import tempfile

from live.cluster import ClusterError
from lockstep import callgrind
from lockstep.cluster import DUMP_COUNTS, MICROSECOND, MILLISECOND, START_COUNTING, SteppedCluster

KEYS = 10_000
OBJECTS = 100  # The elements of hashes, lists and sorted sets are spread over this many objects.
CLIENTS, PIPELINE = 64, 16
WAVE = CLIENTS * PIPELINE
TIME_PER_OPERATION = 10 * MICROSECOND


def key(number):
    return f"key:{number:012}"


def value(draw):
    return draw.randbytes(50).hex()


# Each command has a function that makes a request for the nth key or element, and a pattern for its reply.
COMMANDS = {
    "SET": (lambda n, draw: ("SET", key(n), value(draw)), rb"\+OK"),
    "GET": (lambda n, draw: ("GET", key(n)), rb"\$100\r"),
    "HSET": (lambda n, draw: ("HSET", key(n % OBJECTS), key(n), value(draw)), rb":[01]\r"),
    "LPUSH": (lambda n, draw: ("LPUSH", key(n % OBJECTS), value(draw)), rb":\d"),
    "ZADD": (lambda n, draw: ("ZADD", key(n % OBJECTS), str(draw.randrange(10**9)), key(n)), rb":[01]\r"),
    "ZADD 100": (lambda n, draw: ("ZADD", key(0), *(word for i in range(100 * n, 100 * n + 100) for word in (str(i), key(i)))), rb":100\r"),
    "ZREMRANGEBYRANK": (lambda n, draw: ("ZREMRANGEBYRANK", key(0), "1", "10000"), rb":10000\r"),
}
LONG_COMMANDS = {"ZADD 100", "ZREMRANGEBYRANK"}  # The nodes may apply their entries in slices, which takes many turns.


def known_keys(draw, written):
    return (draw.choice(written) for _ in itertools.count())


def new_keys(draw, _written):
    return (draw.randrange(KEYS, 10**12) for _ in itertools.count())


def least_recent_keys(_draw, written):
    return itertools.cycle(written)


@dataclasses.dataclass(frozen=True)
class Case:
    command: str = "SET"
    fill: str = None  # This command writes the initial data, unless `command` does.
    choose: object = known_keys
    keys: int = KEYS  # This many keys or elements are written first.
    clients: int = CLIENTS
    pipeline: int = PIPELINE
    warm_up: int = WAVE
    operations: int = 3 * WAVE
    nodes: int = 3
    serving: int = 1  # The clients are spread over this many nodes.
    fault: object = None  # This method of the cluster is called before the warm-up.
    cached_keys: int = 10**9
    segment_size: str = "16MiB"
    measures_memory: bool = False

    def survivors(self):
        return self.nodes - (self.fault is SteppedCluster.kill_last)

    def settings(self):
        """Returns the nodes' settings, including those whose defaults depend on the machine. Anti-entropy is put off,
        because its cost depends on time, and one of its steps would distort a short window."""
        return (f'threads: 1 store {{ segment_size: "{self.segment_size}" }}\n'
                f'consensus {{ resident_max: "2GiB" resident_objects_max: {self.cached_keys} anti_entropy_every: "60m" }}')


CASES = {
    "set": Case(),
    "set-new": Case(choose=new_keys),
    "set-cold": Case(choose=least_recent_keys, cached_keys=2000),
    "set-lone": Case(keys=WAVE, clients=1, pipeline=1, warm_up=20, operations=200),
    "set-long": Case(segment_size="2MiB", warm_up=33 * WAVE, operations=11 * WAVE),
    "set-six": Case(nodes=6),
    "set-spread": Case(serving=3),
    "set-dead": Case(choose=new_keys, fault=SteppedCluster.kill_last),
    "set-slow": Case(choose=new_keys, fault=SteppedCluster.slow_down_last, warm_up=0, operations=6 * WAVE),
    "get": Case("GET", fill="SET"),
    "hset": Case("HSET", keys=2000, operations=2 * WAVE),
    "lpush": Case("LPUSH", keys=2000, operations=2 * WAVE),
    "zadd": Case("ZADD", keys=2000, operations=2 * WAVE),
    "zremrange": Case("ZREMRANGEBYRANK", fill="ZADD 100", keys=200, warm_up=0, operations=1),
    # The number of keys grows fourfold, so tables that double are equally full at both readings.
    "memory": Case(choose=new_keys, keys=0, warm_up=25 * WAVE, operations=75 * WAVE, segment_size="64MiB", measures_memory=True),
}

# This is what one node did in the measured window: a list of callgrind.Cost, and the growth of INFO's counters and of its memory.
NodeResult = collections.namedtuple("NodeResult", "costs counters resident_bytes")


class _Clients:
    def __init__(self, cluster, draw, serving):
        self._cluster, self._draw = cluster, draw
        self._sockets = [cluster.connect(cluster.nodes[i % serving]) for i in range(CLIENTS)]
        self._observers = [cluster.connect(node) for node in cluster.nodes]

    def run(self, command, numbers, clients=CLIENTS, pipeline=PIPELINE):
        """Sends a command for each number, in waves, and then waits for the work that the nodes have put off."""
        make, expected = COMMANDS[command]
        requests = (make(number, self._draw) for number in numbers)
        while wave := list(itertools.islice(requests, clients * pipeline)):
            batches = (wave[first:first + pipeline] for first in range(0, len(wave), pipeline))
            for reply in self._cluster.exchange(dict(zip(self._sockets, batches))):
                if not re.match(expected, reply):
                    raise ClusterError(f"{command} was answered with {reply!r}")
            self._cluster.idle(len(wave) * TIME_PER_OPERATION, steps=1)
        self._cluster.idle(30 * MILLISECOND, steps=3)
        if command in LONG_COMMANDS:
            self._cluster.idle(300 * MILLISECOND, steps=300)

    def counters(self):
        observers = self._observers[:len(self._cluster.nodes)]
        texts = (self._cluster.exchange({observer: [("INFO",)]})[0].decode() for observer in observers)
        return [collections.Counter({name: int(count) for name, count in re.findall(r"\n(\w+):(\d+)\r", text)}) for text in texts]


def _costs(node):
    with open(os.path.join(node.node.folder, callgrind.DUMP), encoding="utf-8") as file:
        return list(callgrind.Profile(file).costs())


def measure(case, binary, preload, parent):
    """Runs `case` on a new cluster in a directory below `parent`, and returns a NodeResult for each node."""
    environment = {"PATH": os.defpath, "LD_PRELOAD": preload}
    if case.measures_memory:
        environment["MALLOC_CONF"] = "dirty_decay_ms:0"  # By default, jemalloc keeps free pages for ten seconds.
    draw = random.Random(1)
    written = draw.sample(range(case.keys), case.keys)
    numbers = case.choose(draw, written)
    with tempfile.TemporaryDirectory(dir=parent) as folder, SteppedCluster(folder) as cluster:
        cluster.start(case.nodes, case.settings(), [binary] if case.measures_memory else [*callgrind.COMMAND, binary], environment)
        clients = _Clients(cluster, draw, case.serving)
        clients.run(case.fill or case.command, written)
        if case.fault:
            case.fault(cluster)
        clients.run(case.command, itertools.islice(numbers, case.warm_up), case.clients, case.pipeline)
        counters, resident = clients.counters(), [node.resident_bytes() for node in cluster.nodes]
        cluster.command(START_COUNTING)
        clients.run(case.command, itertools.islice(numbers, case.operations), case.clients, case.pipeline)
        cluster.command(DUMP_COUNTS)
        return [NodeResult([] if case.measures_memory else _costs(node), after - before, node.resident_bytes() - size)
                for node, before, after, size in zip(cluster.nodes, counters, clients.counters(), resident)]
