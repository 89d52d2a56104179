"""Figures of RedisRaft, for orientation only: three nodes, log synced, values of 100 bytes, measured by the authors of this
project on another two-core machine. Operations a second."""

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
