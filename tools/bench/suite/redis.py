"""redis-server, syncing every write: one alone, or a Redis Cluster."""

import os
import subprocess
import time

from live import resp


class Redis:
    name = "redis"
    protocol = "resp"

    def __init__(self, folder, port, flags=()):
        self._folder, self._port, self._flags, self._process = folder, port, flags, None

    def start(self):
        os.makedirs(self._folder)
        self._process = subprocess.Popen(
            ["redis-server", "--port", str(self._port), "--save", "", "--appendonly", "yes", "--appendfsync", "always",
             "--dir", self._folder, *self._flags], stdout=subprocess.DEVNULL)
        for _ in range(100):
            try:
                with resp.Client(self._port) as client:
                    client.call("PING")
                    return
            except OSError:
                time.sleep(0.05)
        raise OSError("redis-server does not answer")

    def ports(self):
        return [self._port]

    def pids(self):
        return [self._process.pid]

    def stop(self):
        if self._process is not None:
            self._process.kill()
            self._process.wait()


class RedisCluster:
    """Three masters with two replicas each, so three copies of each key. A write is answered before a replica has it."""

    def __init__(self, folder, first_port):
        self._servers = [Redis(os.path.join(folder, f"r{i}"), first_port + i,
                               ("--cluster-enabled", "yes", "--cluster-port", str(first_port + 9 + i), "--repl-diskless-sync-delay", "0"))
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
        return [server.pids()[0] for server in self._servers]

    def stop(self):
        for server in self._servers:
            server.stop()
