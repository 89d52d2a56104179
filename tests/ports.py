"""Ports for clusters of tests that run side by side. REQUIRES: tools/ is on the path.

That nobody listens on a port does not make it free: another test may be about to start its node, or may have killed it
for a while. So a process reserves ports, ten at a time, by taking a name in the kernel's abstract namespace of sockets.
The name is free again when the process ends, however it does. integration/node_process.cc takes the same names.
"""

import atexit
import contextlib
import socket

from live.ports import check_free, of_cluster

BLOCK = 10
# Above those of tools/run and the benchmarks; with the peers' ports, below what the kernel takes for outgoing connections.
FIRST_PORTS = range(26000, 31700, BLOCK)
_reserved = contextlib.ExitStack()
atexit.register(_reserved.close)


def _reserve(ports):
    """All of them, or none and an OSError."""
    with contextlib.ExitStack() as names:
        for block in sorted({port // BLOCK for port in ports}):
            names.enter_context(socket.socket(socket.AF_UNIX)).bind(f"\0paxosstore-test-ports-{block}")
        check_free(*ports)
        _reserved.push(names.pop_all())


def free_port(nodes=3, shards=1):
    """Node 1's port. No other test gets a port of this cluster while this process lives."""
    for port in FIRST_PORTS:
        with contextlib.suppress(OSError):
            _reserve(of_cluster(port, nodes, shards))
            return port
    raise AssertionError("no free ports")
