"""Starts and stops a local cluster. One directory holds the configurations, data, logs and pid files of its nodes."""

import fcntl
import json
import os
import shutil
import signal
import time
from contextlib import contextmanager

from live import config, ports, resp
from live.process import Process

START_TIMEOUT = 300.0  # In seconds. A starting node first reads back its data.
STOP_TIMEOUT = 60.0
LOG_TAIL = 15


class ClusterError(Exception):
    """An operation on the cluster failed. The message tells the user what went wrong and what to do."""


class Node:
    def __init__(self, number, port, peer_port, zone, folder):
        self.number = number
        self.port = port
        self.peer_port = peer_port
        self.metrics_port = None
        self.zone = zone
        self.folder = os.path.join(folder, f"node-{number}")
        self.data = os.path.join(self.folder, "data")
        self.config_file = os.path.join(self.folder, "node.textproto")
        self.log = os.path.join(self.folder, "node.log")
        self.process = Process(os.path.join(self.folder, "node.pid"))

    def configure(self, members, settings=config.SMALL_SEGMENTS, name="local"):
        os.makedirs(self.folder, exist_ok=True)
        with open(self.config_file, "w", encoding="utf-8") as file:
            os.fchmod(file.fileno(), 0o600)  # The settings may contain password hashes.
            file.write(config.text(self, members, name, settings))

    def launch(self, binary, flags=(), detached=True):
        """Starts the node's process and returns its Popen, without waiting until the node answers."""
        return self.process.start([os.path.abspath(binary), "--config", self.config_file, *flags], self.log, self.folder, detached)

    def answers(self):
        try:
            return resp.ask(self.port, "PING", timeout=1.0) == "PONG"
        except (OSError, resp.RespError):
            return False

    def serves(self):
        """Returns whether the node reports that it can reach a quorum."""
        try:
            return resp.info(self.port).get("quorum_reachable", "1") == "1"
        except (OSError, resp.RespError):
            return False

    def log_tail(self):
        try:
            with open(self.log, encoding="utf-8", errors="replace") as file:
                return "".join(file.readlines()[-LOG_TAIL:])
        except OSError:
            return ""


class Cluster:
    """The local cluster in `folder`. It has no nodes until `create` has been called for that directory, in this process
    or an earlier one."""

    def __init__(self, folder):
        self.folder = os.path.abspath(folder)
        self._file = os.path.join(self.folder, "cluster.json")
        self.nodes = []
        self.binary = None
        try:
            with open(self._file, encoding="utf-8") as file:
                self._shape(**json.load(file))
        except FileNotFoundError:
            pass
        except (ValueError, TypeError) as error:
            raise ClusterError(f"{self._file} is damaged ({error}); remove {self.folder} to begin anew") from error

    def _shape(self, nodes, port, binary, peer_ports=1):
        first = port + config.PEER_PORT_OFFSET
        self.nodes = [Node(i + 1, port + i, first + i * peer_ports, zone, self.folder)
                      for i, zone in enumerate(config.zones(nodes))]
        self.port = port
        self.binary = binary

    def exists(self):
        return bool(self.nodes)

    def node(self, number):
        if not 1 <= number <= len(self.nodes):
            raise ClusterError(f"there is no node {number}: nodes are 1 to {len(self.nodes)}")
        return self.nodes[number - 1]

    @contextmanager
    def alone(self):
        """Locks the cluster's directory for a `with` block, so that no other tools/cluster starts or stops its nodes.
        Raises ClusterError if the directory is already locked."""
        os.makedirs(self.folder, exist_ok=True)
        with open(os.path.join(self.folder, "lock"), "w", encoding="utf-8") as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError as error:
                raise ClusterError(f"another tools/cluster is at work on {self.folder}; wait for it") from error
            yield

    def create(self, nodes, port, binary, peer_ports=1):
        """Assigns folders and ports to the nodes; a node needs one peer port for each shard. An existing cluster of the same
        shape keeps its data. Call `configure` next."""
        if self.exists() and (len(self.nodes), self.port) != (nodes, port):
            raise ClusterError(f"{self.folder} holds a cluster of {len(self.nodes)} nodes from port {self.port}; start that one, "
                               "give another --dir, or --fresh to throw its data away")
        self._shape(nodes, port, binary, peer_ports)
        os.makedirs(self.folder, exist_ok=True)
        with open(self._file, "w", encoding="utf-8") as file:
            json.dump({"nodes": nodes, "port": port, "binary": binary, "peer_ports": peer_ports}, file)

    def configure(self, settings=config.SMALL_SEGMENTS):
        """Writes the configuration file of each node."""
        for node in self.nodes:
            node.configure(self.nodes, settings)

    def wipe(self):
        """Deletes the cluster and all of its data. The cluster must be stopped."""
        for node in self.nodes:
            shutil.rmtree(node.folder, ignore_errors=True)
        if self.exists():
            os.remove(self._file)
        self.nodes = []

    def start(self, nodes):
        """Starts those of `nodes` that are not running, and returns them. Waits until all of `nodes` answer and, if the
        whole cluster is running, reach a quorum. On failure, stops the nodes that it started."""
        asleep = [node for node in nodes if node.process.pid() is None]
        for node in asleep:
            self._check_ports(node)
        try:
            for node in asleep:
                node.launch(self.binary)
            self._wait(nodes, Node.answers, "does not answer")
            if all(node.process.pid() for node in self.nodes):
                self._wait(nodes, Node.serves, "does not reach the others")
        except BaseException:
            self.stop(asleep)
            raise
        return asleep

    def _check_ports(self, node):
        for port in (node.port, node.peer_port):
            try:
                ports.check_free(port)
            except OSError as error:
                raise ClusterError(f"node {node.number} wants port {port}, which somebody else uses ({error.strerror}); "
                                   "choose another --port") from error

    @staticmethod
    def _wait(nodes, ready, otherwise):
        deadline = time.monotonic() + START_TIMEOUT
        for node in nodes:
            while not ready(node):
                what = None
                if node.process.pid() is None:
                    what = "ended at once"
                elif time.monotonic() > deadline:
                    what = f"{otherwise} after {START_TIMEOUT:.0f} s"
                if what:
                    raise ClusterError(f"node {node.number} {what}; the end of {node.log}:\n{node.log_tail()}")
                time.sleep(0.05)

    def kill(self, node):
        """Kills the node with SIGKILL and waits for it to exit. Returns False if it was not running or did not exit in
        time."""
        return node.process.send(signal.SIGKILL) and node.process.wait_gone(STOP_TIMEOUT)

    def replace(self, node, port):
        """Replaces the stopped `node` as if by a new machine: restarts it with an empty disk and on new ports, which
        only its own configuration file names."""
        shutil.rmtree(node.folder)
        node.port, node.peer_port = port, port + config.PEER_PORT_OFFSET + len(self.nodes)
        node.configure(self.nodes)
        self.start([node])

    def stop(self, nodes=None, timeout=None):
        """Sends SIGTERM to `nodes` (default: all) and waits for them; a node that exceeds the timeout is killed.
        Returns {node number: "stopped", "killed" or "not running"}."""
        nodes = self.nodes if nodes is None else nodes
        asked = {node.number for node in nodes if node.process.send(signal.SIGTERM)}
        return {n.number: n.process.end(timeout or STOP_TIMEOUT) if n.number in asked else "not running" for n in nodes}
