"""Real nodes that join and leave by paxosctl. REQUIRES: tools/ and tests/ are on the path."""

import functools
import os
import pathlib
import subprocess
import tempfile
import time
import unittest

from timeouts import TIMEOUT
from ports import free_port
from real_nodes import RealNodes

PEER_PORTS = 8  # of each machine, one for each shard
SMALL = 'store { segment_size: "1MiB" }'


@functools.cache
def _first_port():
    """Nine machines need many ports. So the tests of a process use the same ones, one after the other."""
    return free_port(9, PEER_PORTS)


class Machines(RealNodes):
    """Nine machines, each with its files in a folder of its own. The first ones found the cluster."""

    def __init__(self, binary, folder, settings, zones):
        self.zones = zones
        super().__init__(binary, folder, settings=settings, count=9, port=_first_port(), peer_ports=PEER_PORTS)

    def config(self, number):
        os.makedirs(self.node(number).folder, exist_ok=True)  # paxosctl writes the file of a machine that joins.
        return super().config(number)

    def ports(self, number):
        """For nodes, and for clients."""
        return self.node(number).peer_port, self.node(number).port

    def address(self, number):
        return f"127.0.0.1:{self.ports(number)[1]}"

    def configure(self, cluster, settings=""):
        for number, zone in enumerate(self.zones, 1):
            self.node(number).zone = zone
            secret = pathlib.Path(self.config(number)).with_name("cluster.secret")
            secret.touch(0o600)
            secret.write_text("k" * 32, "utf-8")
        super().configure(cluster, f"{SMALL} {settings}", range(1, len(self.zones) + 1))


class MachinesTest(unittest.TestCase):
    binary = paxosctl = None

    def found(self, settings, zones=(None,) * 3):
        """`zones`: of each initial member."""
        folder = self.enterContext(tempfile.TemporaryDirectory(prefix="machines-"))
        self.nodes = Machines(self.binary, folder, settings, zones)
        self.addCleanup(self.nodes.end)
        self.nodes.start(*range(1, len(zones) + 1))
        self.token = pathlib.Path(folder, "token")
        self.ctl("cluster", "token", self.nodes.config(1), "--out", self.token)

    def run_ctl(self, *words):
        return subprocess.run([self.paxosctl, *map(str, words)], capture_output=True, text=True, errors="replace", check=False)

    def ctl(self, *words, code=0):
        done = self.run_ctl(*words)
        if done.returncode != code:
            self.fail(f"exit code {done.returncode}, not {code}\n{done.stdout}{done.stderr}{self.evidence()}")
        return done.stderr if code == 2 else done.stdout

    def evidence(self):
        """What the running nodes say. Their folders are gone after the test."""
        text = ""
        for number in self.nodes.running if hasattr(self, "nodes") else ():
            try:
                said = " ".join(" ".join(map(str, self.nodes.try_once(number, ("CLUSTER", "MEMBERS"), ("INFO",)))).split())
            except OSError as error:
                said = error
            text += f"\n--- node {number}: {said}\n{self.nodes.log(number)[-3000:]}"
        return text

    def wait_until(self, condition):
        deadline = time.monotonic() + TIMEOUT
        while not condition():
            if time.monotonic() > deadline:
                self.fail(f"it does not come true{self.evidence()}")
            time.sleep(0.05)

    def files(self, verb, machine, node, asked=1, code=0, zone=None):
        peer_port, resp_port = self.nodes.ports(machine)
        return self.ctl(
            *("cluster", verb, self.nodes.address(asked), "--token", self.token, "--node", node, "--host", "127.0.0.1"),
            *("--peer-port", peer_port, "--resp-port", resp_port),
            *("--data-dir", self.nodes.data(machine), "--out", self.nodes.config(machine)),
            *(("--zone", zone) if zone else ()),
            code=code,
        )

    def join(self, node, asked=1, zone=None):
        self.files("join", node, node, asked, zone=zone)
        self.nodes.start(node)
        self.nodes.ask(node, ("PING",))

    def add(self, node, asked=1):
        self.join(node, asked)
        return self.ctl("cluster", "add", self.nodes.address(asked), self.nodes.address(node))

    def remove(self, node, asked, code=0):
        return self.ctl("cluster", "remove", self.nodes.address(asked), node, code=code)
