"""The throughput of RedisRaft in operations per second, as a rough reference only. The authors of this project measured
it on another two-core machine, with three nodes, a synced log and values of 100 bytes."""

from suite.plan import Row

REDIS_RAFT = {
    Row("insert", 1): 1669,
    Row("insert", 64): 21389,
    Row("set", 1): 2100,
    Row("set", 64): 20726,
    Row("set", 64, 16): 28119,
    Row("get", 1): 8204,
    Row("get", 64): 52592,
    Row("get", 64, 16): 78521,
}
