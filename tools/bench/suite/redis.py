"""Runs redis-server with every write synced, as a single server or as a Redis Cluster."""

import os
import subprocess
import time

from live import resp
from suite.server import Server


class Redis(Server):
    probe = ("PING",)  # A member of a Redis Cluster accepts no write before the cluster is created.

    def __init__(self, folder, port, flags=""):
        command = "exec redis-server --port {port} --dir {dir} --save '' --appendonly yes --appendfsync always "
        super().__init__("redis", command + flags, folder, port)


class RedisCluster:
    """A Redis Cluster of three masters with two replicas each, so each key has three copies. A write is acknowledged
    before a replica has it."""

    def __init__(self, folder, first_port):
        self._servers = [Redis(os.path.join(folder, f"r{i}"), first_port + i,
                               f"--cluster-enabled yes --cluster-port {first_port + 9 + i} --repl-diskless-sync-delay 0")
                         for i in range(9)]

    def start(self):
        for server in self._servers:
            server.start()
        subprocess.run(["redis-cli", "--cluster", "create", *(f"127.0.0.1:{port}" for port in self.ports()), "--cluster-replicas", "2",
                        "--cluster-yes"], stdout=subprocess.DEVNULL, check=True, timeout=60)
        for _ in range(300):
            if all("cluster_state:ok" in resp.ask(port, "CLUSTER", "INFO") and resp.info(port).get("master_link_status") != "down"
                   for port in self.ports()):
                return
            time.sleep(0.1)
        raise OSError("the Redis Cluster does not serve")

    def ports(self):
        return [server.ports()[0] for server in self._servers]

    def pids(self):
        return [pid for server in self._servers for pid in server.pids()]

    def stop(self):
        for server in self._servers:
            server.stop()
