"""A PaxosStore cluster as a system under test. Its nodes have the default settings unless others are given."""

import shutil
import time

from live import resp
from live.cluster import Cluster, ClusterError


class Nodes(Cluster):
    name = "paxosstore"
    protocol = "resp"
    commands = ("set", "insert", "get", "incr")

    def __init__(self, folder, first_port, binary, count=3, settings="", shards=1, initial_members=0):
        """Only the first `initial_members` nodes are initial members; 0 means all nodes."""
        super().__init__(folder)
        self._initial_members = initial_members or count
        self.create(count, first_port, binary, peer_ports=shards)
        self.configure(f"shards: {shards}\n{settings}" + "".join(f"\ninitial_members: {i + 1}" for i in range(initial_members)))

    def start(self):
        super().start(self.nodes[self._initial_members:])
        super().start(self.nodes[:self._initial_members])

    def await_declarations(self):
        """Waits until the setting single_objects is in effect at all nodes."""
        deadline = time.monotonic() + 30
        for port in self.ports():
            while "single_objects_state:agreed" not in resp.ask(port, "INFO", "consensus"):
                if time.monotonic() > deadline:
                    raise ClusterError("the nodes do not agree on single_objects")
                time.sleep(0.05)

    def restart(self, number):
        super().start([self.node(number)])

    def crash(self, number, lose_disk=False):
        self.kill(self.node(number))
        if lose_disk:
            shutil.rmtree(self.node(number).data)

    def ports(self):
        return [node.port for node in self.nodes]

    def pids(self):
        return [pid for pid in (node.process.pid() for node in self.nodes) if pid is not None]
