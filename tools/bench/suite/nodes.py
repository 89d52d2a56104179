"""Nodes of ours on this machine, with the settings that a node has by default."""

import os
import shutil

from live import config
from live.cluster import Cluster


class Nodes:
    name = "paxosstore"
    protocol = "resp"
    commands = ("set", "insert", "get", "incr")

    def __init__(self, folder, first_port, binary, count=3, settings="", shards=1, initial_members=0):
        """`initial_members`: only so many are members at first; 0: all."""
        self._initial_members = initial_members or count
        settings += "".join(f"\ninitial_members: {i + 1}" for i in range(initial_members))
        self._cluster = Cluster(folder)
        self._cluster.create(count, first_port, binary, small_segments=False)
        nodes = self._cluster.nodes
        for i, node in enumerate(nodes):
            node.peer_port = nodes[0].peer_port + i * shards
        for node in nodes:
            with open(node.config_file, "w", encoding="utf-8") as file:
                file.write(f"{config.text(node, nodes, small_segments=False)}shards: {shards}\n{settings}")

    def start(self):
        self._cluster.start(self._cluster.nodes[self._initial_members:])
        self._cluster.start(self._cluster.nodes[:self._initial_members])

    def ports(self):
        return [node.port for node in self._cluster.nodes]

    def kill(self, number):
        self._cluster.kill(self._cluster.node(number))

    def lose(self, number):
        """The node is killed, and its disk is empty."""
        node = self._cluster.node(number)
        self._cluster.kill(node)
        shutil.rmtree(os.path.join(node.folder, "data"))

    def restart(self, number):
        self._cluster.start([self._cluster.node(number)])

    def pids(self):
        return [pid for pid in (node.process.pid() for node in self._cluster.nodes) if pid is not None]

    def stop(self):
        self._cluster.stop()
