"""Three real nodes with metrics ports, for the tests of monitoring. REQUIRES: tools/ and tests/ are on the path."""

import contextlib
import http.client
import pathlib
import re
import subprocess
import tempfile
import time
import unittest

import yaml

from ports import free_port
from real_nodes import RealNodes
from timeouts import TIMEOUT

ROOT = pathlib.Path(__file__).resolve().parents[2]


def alert_rules():
    return yaml.safe_load((ROOT / "tools/monitoring/alerts.yml").read_text())["groups"][0]["rules"]


def metric_names(text):
    return set(re.findall(r"\b(?:paxosstore|process)_\w+", text))


def http_get(port, path):
    """Returns the status and the body of the response."""
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=TIMEOUT)) as connection:
        connection.request("GET", path)
        response = connection.getresponse()
        return response.status, response.read().decode()


class MonitoredTest(unittest.TestCase):
    """Each test gets three nodes that have two threads and a certificate for one day. REQUIRES: `binary` is set."""

    binary = None

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="monitoring-")))
        self.nodes = RealNodes(self.binary, str(self.folder), peer_ports=2)
        self.addCleanup(self.nodes.end)
        self.ports = dict(zip(self.nodes.numbers, range(first := free_port(), first + 3)))
        for number, port in self.ports.items():
            self.nodes.node(number).metrics_port = port
        certificate, key = self.folder / "node.crt", self.folder / "node.key"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-days", "1", "-subj", "/CN=localhost",
                        "-addext", "subjectAltName=IP:127.0.0.1", "-out", certificate, "-keyout", key], check=True, capture_output=True)
        # With a declaration, the nodes send requests of their own, which must not appear in the statistics.
        self.nodes.configure("test", f"""shards: 2 threads: 2 store {{ segment_size: "1MiB" }} single_objects {{ prefixes: "jobs:" }}
            tls {{ certificate_file: "{certificate}" key_file: "{key}" ca_file: "{certificate}" clients: "optional" peers: "off" }}""")

    def start_all(self):
        self.nodes.start(*(number for number in self.ports if number not in self.nodes.running))
        self.until(lambda: all(self.metrics(number).get("paxosstore_spare_replicas") == 1 for number in self.ports))
        self.nodes.await_tokens()
        self.until(lambda: all("single_objects_state:agreed" in self.nodes.ask(number, ("INFO",))[0] for number in self.ports))

    def spawn(self, *command):
        """Runs a program until the test ends."""
        process = self.enterContext(subprocess.Popen(command, cwd=self.folder, stdout=subprocess.DEVNULL))
        self.addCleanup(process.kill)

    def until(self, condition, what="", timeout=TIMEOUT):
        """Returns the first true result of `condition`. A port that is not open yet counts as false."""
        deadline = time.monotonic() + timeout
        while True:
            with contextlib.suppress(ConnectionError):
                if result := condition():
                    return result
            self.assertLess(time.monotonic(), deadline, what or self.nodes.log(1))
            time.sleep(0.1)

    def metrics(self, number):
        """Returns the samples of a node by their names with labels. A starting node has none."""
        page = http_get(self.ports[number], "/metrics")[1]
        return {name: float(value) for name, value in re.findall(r"^(\w.*) (-?[\d.]+)$", page, re.MULTILINE)}
