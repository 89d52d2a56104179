"""Measures the cases of tools/bench/growth on a node with data of given sizes, and compares two such measurements."""

import collections
import os
import shlex
import statistics
import string
import tempfile

from live.cluster import ClusterError
from lockstep import callgrind
from lockstep.cluster import MILLISECOND, START_COUNTING, SteppedCluster
from lockstep.session import ErrorReply, Session

SMALL = {"value": 40, "keys": 40, "waiters": 10, "watchers": 10, "subscribers": 10}
SCALE = 100
LOGARITHM = 3  # log(4000) / log(40) is 2.25, but an index grows by whole levels.
DATABASES = (1, 0)  # All keys of database 1 share one object. In database 0, each key is an object.
RUNS = 5
IDLE_BYTES = 100  # A node writes about this much during a read, mostly to the driver.
# Nothing is flushed or evicted. Otherwise the small data would be in memory and the large data in files, which looks like growth.
SETTINGS = """threads: 1 store { segment_size: "64MiB" } engines { lsm { memtable_size: "1GiB" } }
consensus { resident_max: "2GiB" backlog_max: "4GiB" anti_entropy_every: "60m" }"""
# The default scheduler of valgrind writes to a pipe, which would count as written bytes.
CALLGRIND = [*callgrind.COMMAND, "--separate-callers=0", "--collect-systime=no", "--fair-sched=yes"]

Case = collections.namedtuple("Case", "grows_with text")
Cost = collections.namedtuple("Cost", "instructions written_bytes traffic")


def parse(text):
    return [Case(*line.split(None, 1)) for line in text.splitlines() if line and not line.startswith("#")]


def commands_of(case):
    return [shlex.split(command) for command in case.text.split(";")]


def names_in(case):
    return {words[0].lower() for words in commands_of(case)}


def excesses(case, database, varied, small, large):
    """Returns the figures of `large` that are too high. The sizes `varied` are SCALE times those of `small`."""
    grows_with = case.grows_with.replace("tag", "keys" if database != 0 else "1").split(",")
    allowed = LOGARITHM * max(SCALE if set(grows_with) & set(varied) else 1, large.traffic / small.traffic)
    small = small._replace(written_bytes=max(small.written_bytes, IDLE_BYTES))
    return [figure for figure in ("instructions", "written_bytes") if getattr(large, figure) > allowed * getattr(small, figure)]


def _name(number):
    return f"{number:05}"


def _data(sizes):
    """Returns the commands that create the keys which growth_cases.txt describes."""
    names = [_name(number + 1) for number in range(sizes["value"])]
    text = "\0" * (256 * len(names))
    return [
        *(("SET", f"other:{number}", "v", "EX", 9000) for number in range(sizes["keys"])),
        ("SET", "short", 1), ("SET", "plain", text), ("SET", "bits", text), ("HSET", "wide", "f", text),
        ("SADD", "few", "v", *names[:2]), ("ZADD", "zfew", 1, "v", 2, names[0]),
        ("RPUSH", "list", *names), ("SADD", "set", *names),
        *(("HSET", "hash", name, 1) for name in names),
        *(("ZADD", "zset", name, name) for name in names),
        *(("ZADD", "lex", 0, name) for name in names),
        *(("XADD", "stream", name, "f", "v") for name in names),
        ("XGROUP", "CREATE", "stream", "g", 0),
        ("XREADGROUP", "GROUP", "g", "c", "COUNT", len(names) - 1, "STREAMS", "stream", ">"),
        ("XREADGROUP", "GROUP", "g", "d", "STREAMS", "stream", ">"),
        ("TABLE.CREATE", "table", "id", "TEXT", "KEY", "v", "TEXT", "INDEX"),
        *(("TABLE.INSERT", "table", "id", name, "v", name) for name in names),
    ]


def _add_idle_clients(cluster, sizes, database):
    kinds = {"waiters": ["BLPOP {} 0", "BZPOPMIN {} 0", "XREAD BLOCK 0 STREAMS {} $"], "watchers": ["WATCH {}"],
             "subscribers": ["SUBSCRIBE {}"]}
    for kind, commands in kinds.items():
        for number in range(sizes[kind]):
            session = Session(cluster)
            session.send("SELECT", database)
            session.send(*commands[number % len(commands)].format(f"{kind}:{number}").split())
            if number % 50 == 0:
                cluster.idle(MILLISECOND, steps=1)
    cluster.idle(100 * MILLISECOND, steps=10)


def _run(cluster, session, case, size, run):
    """Runs the case once, and waits until its changes are applied to the engine."""
    node, = cluster.nodes
    instructions, written, traffic = node.instructions(), node.written_bytes(), session.traffic
    values = {"N": _name(size), "M": _name(size // 2), "m": size // 2, "i": run}
    for words in commands_of(case):
        values["reply"] = session.call(*(string.Template(word).substitute(values) for word in words))
        if not values["reply"]:
            raise ErrorReply(f"{words[0]} has found nothing")
    cluster.idle(30 * MILLISECOND, steps=1)
    written = node.written_bytes() - written
    return Cost(node.instructions() - instructions, written, session.traffic - traffic)


def _cost(cluster, session, case, size):
    """The first run may convert a value or fill a cache, and the median leaves out a step of background work. Neither
    matters beside a linear cost, so a case with a large value, or one that covers all keys, runs once."""
    first = _run(cluster, session, case, size, 1)
    if "keys" in case.grows_with or (case.grows_with == "value" and size > SMALL["value"]):
        return first
    return Cost(*map(statistics.median, zip(*(_run(cluster, session, case, size, 2 + run) for run in range(RUNS)))))


def measure(varied, chosen, binary, preload, parent):
    """Runs the cases `chosen` with the sizes `varied` scaled up. Returns {(case, database): Cost}, and the names of all
    commands that the node describes as reading or writing keys."""
    sizes = {name: size * (SCALE if name in varied else 1) for name, size in SMALL.items()}
    costs, sessions = {}, {}
    with tempfile.TemporaryDirectory(dir=parent) as folder, SteppedCluster(folder) as cluster:
        cluster.start(1, SETTINGS, [*CALLGRIND, binary], {"PATH": os.defpath, "LD_PRELOAD": preload})
        for database in DATABASES:
            sessions[database] = Session(cluster)
            sessions[database].call_all([("SELECT", database), *_data(sizes)])
            _add_idle_clients(cluster, sizes, database)
        if f"blocked_clients:{len(DATABASES) * sizes['waiters']}\r" not in sessions[0].call("INFO"):
            raise ClusterError("not all waiters are blocked")
        names = {name for name, _, flags, first_key, *_ in sessions[0].call("COMMAND")
                 if (first_key != "0" or {"write", "readonly", "movablekeys"} & set(flags)) and not name.endswith("subscribe")}
        cluster.command(START_COUNTING)
        # A large write can force a flush, so the cases with a constant cost come first.
        for case in sorted(chosen, key=lambda case: case.grows_with not in ("1", "tag")):
            for database, session in sessions.items():
                try:
                    costs[case, database] = _cost(cluster, session, case, sizes["value"])
                except ErrorReply as error:
                    if database != 0 or not str(error).startswith("CROSSSLOT"):
                        raise ClusterError(f"{case.text}: in database {database}: {error}") from None
    return costs, names
