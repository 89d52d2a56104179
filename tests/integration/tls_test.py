#!/usr/bin/python3
"""usage: tls_test.py PATH/TO/paxosstored PATH/TO/paxosctl

Follows docs/TLS.md with real nodes, and with certificates from the commands in that guide.
"""

import contextlib
import os
import pathlib
import select
import shutil
import signal
import socket
import ssl
import subprocess
import sys
import tempfile
import time
import unittest

import redis

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from live import certificates  # noqa: E402
from real_nodes import RealNodes  # noqa: E402
from timeouts import TIMEOUT  # noqa: E402

HOST = "127.0.0.1"
MEMBERS = (1, 2, 3)
DAY = 86_400


def run(*command, **options):
    return subprocess.run(list(map(str, command)), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          text=True, errors="replace", timeout=TIMEOUT * 2, check=False, **options)


class Tls(unittest.TestCase):
    binary = paxosctl = None

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="tls-")))
        self.nodes = RealNodes(self.binary, str(self.folder), count=4, peer_ports=2)
        self.addCleanup(self.nodes.end)
        self.ca = certificates.create(self.folder, self.nodes.numbers)
        self.address = f"{HOST}:{self.nodes.port}"
        self.configure(certificates.settings())

    def configure(self, tls, members=MEMBERS):
        self.nodes.configure("test", 'shards: 2 threads: 2 store { segment_size: "1MiB" }\n' + tls, members)

    def wait_until(self, condition, number=1):
        deadline = time.monotonic() + TIMEOUT
        while not condition():
            self.assertLess(time.monotonic(), deadline, self.nodes.log(number)[-3000:])
            time.sleep(0.02)

    def await_log(self, number, words, times=1):
        self.wait_until(lambda: self.nodes.log(number).count(words) >= times, number)

    def await_health(self, tls=True):
        flags = ("--tls", "--cacert", self.ca) if tls else ()
        self.wait_until(lambda: run(self.paxosctl, *flags, "health", self.nodes.config(1)).returncode == 0)

    def ctl(self, *arguments):
        done = run(self.paxosctl, *arguments, "--cacert", self.ca)
        self.assertEqual(done.returncode, 0, done.stdout)

    def client(self, number):
        client = redis.Redis(HOST, self.nodes.node(number).port, ssl=True, ssl_ca_certs=self.ca, ssl_check_hostname=True,
                             socket_timeout=TIMEOUT)
        self.addCleanup(client.connection_pool.disconnect)
        return client

    def reload(self, number, words="reloaded the certificates"):
        before = self.nodes.log(number).count(words)
        self.nodes.running[number].send_signal(signal.SIGHUP)
        self.await_log(number, words, before + 1)

    def test_clients_and_tools_work_and_a_node_joins(self):
        self.nodes.start(*MEMBERS)
        self.await_health()
        self.assertEqual(run("redis-cli", "--tls", "--cacert", self.ca, "-p", self.nodes.port, "set", "k", "v").stdout, "OK\n")
        large = os.urandom(600_000)
        self.client(2).set("large", large)
        self.assertTrue(self.client(2).mget(["large"] * 16) == [large] * 16)
        self.ctl("backup", self.address, self.folder / "backup")
        self.client(3).delete("k")
        self.ctl("restore", self.address, self.folder / "backup")

        new = self.nodes.node(4)
        os.remove(new.config_file)
        self.ctl("cluster", "token", self.nodes.config(1), "--out", self.folder / "token")
        join = ("cluster", "join", self.address, "--token", self.folder / "token", "--node", 4, "--host", HOST,
                "--data-dir", new.data, "--resp-port", new.port, "--peer-port", new.peer_port, "--out", new.config_file)
        wrong = run(self.paxosctl, *join, "--certificate-file", "../node-1/node.crt", "--key-file", "../node-1/node.key",
                    env={**os.environ, "PAXOSCTL_CACERT": self.ca})
        self.assertIn("names node 1, not node 4", wrong.stdout)
        self.ctl(*join)
        self.nodes.start(4)
        self.await_log(4, "ready:")
        self.ctl("cluster", "add", self.address, f"{HOST}:{new.port}")
        self.assertEqual(self.client(4).get("k"), b"v")

    def test_a_running_cluster_switches_tls_on(self):
        self.configure("")
        self.nodes.start(*MEMBERS)
        self.nodes.ask(1, ("SET", "k", "v"))
        self.reload(1, "no certificates to reload")
        for modes in ('clients: "optional" peers: "optional"', ""):
            self.configure(certificates.settings(modes))
            for number in MEMBERS:
                self.nodes.stop(number)
                self.nodes.start(number)
                self.await_health(tls=not modes)
                self.assertEqual(self.client(number).get("k"), b"v")
        self.assertIn("), without TLS", self.nodes.log(1))
        self.assertNotIn("), without TLS", self.nodes.log(3))

        self.configure("")
        self.nodes.stop(3)
        self.nodes.start(3)
        self.await_log(3, "it does not use TLS, which is required between nodes")
        self.await_log(1, "is not reachable: it does not use TLS")

    def test_the_ca_is_replaced_without_a_restart(self):
        self.nodes.start(*MEMBERS)
        self.await_health()
        early = self.client(1)
        connection = early.client_id()
        old = pathlib.Path(self.ca).read_bytes()
        self.ca = certificates.create(self.folder / "new", MEMBERS)
        new = pathlib.Path(self.ca).read_bytes()
        for trusted, renews in ((old + new, False), (old + new, True), (new, False)):
            for number in MEMBERS:
                if renews:
                    shutil.copytree(self.folder / f"new/node-{number}", self.folder / f"node-{number}", dirs_exist_ok=True)
                (self.folder / f"node-{number}/ca.crt").write_bytes(trusted)
                self.reload(number)
        shutil.copy(self.folder / "node-2/node.key", self.folder / "node-1")
        self.reload(1, "node.key: the key does not belong to the certificate")
        self.nodes.stop(3)
        self.nodes.start(3)
        self.await_health()
        self.assertEqual(early.client_id(), connection)
        info = early.info("server")
        self.assertEqual(info["tls_failed_reloads"], 1)
        self.assertAlmostEqual(info["tls_certificate_expiry"], time.time() + 365 * DAY, delta=DAY)
        self.assertAlmostEqual(info["tls_ca_expiry"], time.time() + 3650 * DAY, delta=DAY)

    def test_clients_are_told_what_is_wrong(self):
        self.configure(certificates.settings('peers: "off"') + 'resp { listen: "0.0.0.0" }', members=(1,))
        self.nodes.start(1)
        self.await_log(1, "ready:")
        self.assertIn("requires TLS", run("redis-cli", "-p", self.nodes.port, "ping").stdout)
        self.await_log(1, "it does not use TLS")
        self.assertEqual(self.client(1).info("server")["tls_refused_clients"], 1)
        status = (self.paxosctl, "cluster", "status")
        self.assertIn("--tls --cacert", run(*status, self.address, env={**os.environ, "REDISCLI_AUTH": "any"}).stdout)
        self.assertIn("not signed by a trusted CA", run(*status, self.address, "--tls").stdout)
        for host in ("localhost", "127.0.0.2"):
            self.assertIn("does not name this host", run(*status, f"{host}:{self.nodes.port}", "--cacert", self.ca).stdout)
        self.assertRegex(run(self.paxosctl, "health", self.nodes.config(1)).stdout, "not asked: .*requires TLS.*\n.*is unknown")
        connect = ("openssl", "s_client", "-connect", self.address, "-cipher", "DEFAULT:@SECLEVEL=0")
        self.assertIn("alert protocol version", run(*connect, "-tls1_1").stdout)
        self.assertIn("Cipher is ECDHE", run(*connect, "-tls1_2").stdout)

        certificates.create(self.folder / "new", (1,), names="DNS:localhost,IP:10.0.0.1")
        shutil.copytree(self.folder / "new/node-1", self.folder / "node-1", dirs_exist_ok=True)
        self.reload(1, "does not name the node's host 127.0.0.1")
        self.assertIn("Node 1 has refused its new certificates", run(self.paxosctl, "health", self.address, "--cacert", self.ca).stdout)

    def test_clients_that_leave_without_reading_keep_few_sockets_open(self):
        self.configure(certificates.settings(), members=(1,))
        self.nodes.start(1)
        self.await_log(1, "ready:")
        client = self.client(1)
        client.set("large", bytes(300_000))
        context = ssl.create_default_context(cafile=self.ca)
        descriptors = f"/proc/{self.nodes.running[1].pid}/fd"
        before = len(os.listdir(descriptors))
        for _ in range(64):
            raw = socket.socket()
            raw.settimeout(TIMEOUT)
            raw.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1)
            raw.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, 200)  # This keeps the node's send buffer small.
            raw.connect((HOST, self.nodes.port))
            deaf = self.enterContext(context.wrap_socket(raw, server_hostname=HOST))
            deaf.sendall(b"GET large\r\n")
            select.select([deaf], [], [], TIMEOUT)
            deaf.shutdown(socket.SHUT_WR)
        self.wait_until(lambda: client.info("clients")["connected_clients"] == 1)
        self.assertLess(len(os.listdir(descriptors)) - before, 32)

    def test_a_stopping_node_delivers_its_replies(self):
        self.configure(certificates.settings(), members=(1,))
        self.nodes.start(1)
        self.await_log(1, "ready:")
        large = os.urandom(600_000)
        client = self.client(1)
        client.set("large", large)
        reader, deaf = (client.connection_pool.get_connection("MGET") for _ in range(2))
        deaf.send_command("CLIENT", "ID")
        deaf_id = deaf.read_response()
        for connection in (reader, deaf):
            connection.send_command("MGET", *["large"] * 20)
            self.assertTrue(connection.can_read(TIMEOUT))
        # The node exits while the last record for this client still waits for room.
        client.client_kill_filter(_id=deaf_id)
        self.nodes.running[1].terminate()
        self.await_log(1, "SIGTERM")
        self.assertTrue(reader.read_response() == [large] * 20)
        self.assertEqual(self.nodes.running[1].wait(TIMEOUT), 0)

    def greet_peer_port(self, hello, certificate=None, key=None):
        context = ssl.create_default_context(cafile=self.ca)
        if certificate:
            context.load_cert_chain(self.folder / certificate, self.folder / key)
        with socket.create_connection((HOST, self.nodes.node(1).peer_port), TIMEOUT) as raw, contextlib.suppress(OSError):
            with context.wrap_socket(raw, server_hostname=HOST) as connection:
                connection.sendall(hello)
                connection.recv(1)

    def test_peers_are_refused_with_the_reason(self):
        # Record the hello that node 2 sends to node 1, in order to send it with other certificates.
        self.configure("")
        with socket.create_server((HOST, self.nodes.node(1).peer_port)) as listener:
            listener.settimeout(TIMEOUT)
            self.nodes.start(2)
            with listener.accept()[0] as connection:
                hello = connection.recv(4096)
            self.nodes.kill(2)
        self.configure(certificates.settings())
        self.nodes.start(1)
        self.await_log(1, "ready:")
        certificates.create(self.folder / "foreign", (2,))
        run("sh", "-c", "openssl req -new -key node-2/node.key -subj /CN=expired | "
            "openssl x509 -req -CA ca.crt -CAkey ca.key -days 0 -out expired.crt", cwd=self.folder)
        for files, reason in (((), "it has sent no certificate"),
                              (("expired.crt", "node-2/node.key"), "its certificate has expired"),
                              (("foreign/node-2/node.crt", "foreign/node-2/node.key"), "is not signed by a trusted CA"),
                              (("node-3/node.crt", "node-3/node.key"), "its certificate names node 3, not node 2"),
                              (("node-2/node.crt", "node-2/node.key"), "connection from node 2 at")):
            self.greet_peer_port(hello, *files)
            self.await_log(1, reason)
        self.assertEqual(self.client(1).info("server")["tls_refused_peers"], 4)

    def test_a_wrong_configuration_names_its_field(self):
        os.chmod(self.folder / "node-1/node.key", 0o644)
        for tls, error in ((certificates.settings(), "tls.key_file: .*chmod o="),
                           (certificates.settings().replace("ca.crt", "none"), "tls.ca_file: .*none: cannot be read"),
                           (certificates.settings('peers: "on"'), "tls.peers: .*required"),
                           ('tls { key_file: "-----BEGIN" }', "tls.key_file: expected a path"),
                           ("tls {} tls {}", "Merge them into one"),
                           ("tls {}", "tls.certificate_file: is missing")):
            self.configure(tls)
            done = run(self.binary, "--config", self.nodes.config(1), "--check-config")
            self.assertEqual(done.returncode, 2)
            self.assertRegex(done.stdout, error)


if __name__ == "__main__":
    Tls.binary, Tls.paxosctl = map(os.path.abspath, sys.argv[1:3])
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
