"""Finds TCP ports on this machine that no process uses."""

import contextlib
import socket

from live import config


def of_cluster(port, nodes, shards=1):
    """Returns all ports of a cluster whose node 1 serves clients at `port`."""
    peers = port + config.PEER_PORT_OFFSET
    return [*range(port, port + nodes), *range(peers, peers + nodes * shards)]


def check_free(*ports):
    """Raises OSError if a node could not listen on one of the ports."""
    for port in ports:
        with socket.socket() as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)  # The nodes ignore closed connections too.
            probe.bind((config.HOST, port))


def free_ports(count):
    """Returns the first of `count` consecutive free ports whose peer ports are free too."""
    for first in range(17000, 24000, count):
        with contextlib.suppress(OSError):
            check_free(*of_cluster(first, count))
            return first
    raise OSError("no free ports from 17000 to 24000")
