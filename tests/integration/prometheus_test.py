#!/usr/bin/python3
"""usage: prometheus_test.py PATH/TO/paxosstored

Tests the files in tools/monitoring with Debian's Prometheus, and INFO with redis_exporter. Run tools/setup --nightly first.
"""

import json
import os
import re
import shutil
import subprocess
import sys
import unittest
import urllib.parse

import yaml

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from monitored_nodes import ROOT, MonitoredTest, alert_rules, http_get  # noqa: E402
from ports import free_port  # noqa: E402
from timeouts import TIMEOUT  # noqa: E402

FILES = ROOT / "tools/monitoring"
LOAD = [("SET", "a", 1), ("GET", "a"), ("GET", "none"), ("HINCRBY", "h", "f", 1)]


def without_variables(query):
    return query.replace("$cluster", "main").replace("$instance", ".*").replace("$__rate_interval", "1m")


class PrometheusTest(MonitoredTest):
    def start_prometheus(self):
        """Starts Prometheus with the example configuration. Only addresses, the path of the rules and intervals differ."""
        config = yaml.safe_load((FILES / "prometheus.yml").read_text())
        config["global"] = {"scrape_interval": "1s", "evaluation_interval": "1s"}
        config["rule_files"] = [str(FILES / os.path.basename(path)) for path in config["rule_files"]]
        config["scrape_configs"][0]["static_configs"][0]["targets"] = [f"127.0.0.1:{port}" for port in self.ports.values()]
        (self.folder / "prometheus.yml").write_text(yaml.safe_dump(config))
        self.prometheus = free_port(1)
        self.spawn("prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=tsdb", "--log.level=warn",
                   f"--web.listen-address=127.0.0.1:{self.prometheus}")
        self.until(lambda: http_get(self.prometheus, "/-/ready")[0] == 200)

    def query(self, query):
        """Returns the labels of the resulting series that have a number as their value."""
        status, body = http_get(self.prometheus, "/api/v1/query?" + urllib.parse.urlencode({"query": without_variables(query)}))
        self.assertEqual(status, 200, f"{query}: {body}")
        return [series["metric"] for series in json.loads(body)["data"]["result"] if series["value"][1] != "NaN"]

    def require_data(self, query, labels=()):
        for series in self.until(lambda: self.nodes.ask(1, *LOAD) and self.query(query), f"no data for {query}"):
            self.assertLessEqual(set(labels), set(series), query)

    def alerts(self, selector=""):
        return {series["alertname"].removeprefix("PaxosStore") for series in self.query(f"ALERTS{{{selector}}}")}

    def test_rules_fire_only_when_they_should(self):
        subprocess.run(["promtool", "test", "rules", ROOT / "tests/tools/monitoring/alerts_test.yml"], check=True)

    def test_queries_return_data_and_an_outage_raises_alerts(self):
        self.start_all()
        self.start_prometheus()
        dashboard = json.loads((FILES / "dashboard.json").read_text())
        for variable in dashboard["templating"]["list"]:
            if variable["type"] == "query":
                query, label = re.fullmatch(r"label_values\((.*), (\w+)\)", variable["query"]).groups()
                self.require_data(query, [label])
        for panel in dashboard["panels"]:
            for target in panel["panels"] if panel["type"] == "row" else panel["targets"]:
                self.require_data(target["expr"], re.findall(r"{{(\w+)}}", target.get("legendFormat", "")))
        for rule in alert_rules():
            for selector in re.findall(r"\b(?:paxosstore_\w+|up)(?:{.*?})?", rule["expr"]):
                self.require_data(selector)
            # With "bool", a comparison keeps all series. So there is a result if the labels of the operands match.
            self.require_data(re.sub(r" (<|>=?|==) ", r" \1 bool ", rule["expr"]),
                              re.findall(r"\$labels\.(\w+)", rule["annotations"]["summary"]))

        # The speed and the free space of the test machine are unknown.
        self.until(lambda: self.alerts() - {"SlowDisk", "SlowCommands", "DiskFillingUp"} == {"CertificateExpiring"})
        self.nodes.kill(3)
        self.until(lambda: {"NodeDown", "NoRedundancy", "PeerNotVoting"} <= self.alerts())
        self.nodes.kill(2)
        self.until(lambda: "NoMajority" in self.alerts('alertstate="firing"'), timeout=2 * TIMEOUT)
        self.start_all()
        self.until(lambda: not {"NodeDown", "NoRedundancy", "PeerNotVoting", "NoMajority"} & self.alerts())

    def test_promtool_and_redis_exporter_accept_what_a_node_serves(self):
        self.start_all()
        self.nodes.try_once(1, *LOAD, ("LLEN", "h"))
        subprocess.run(["promtool", "check", "metrics"], input=http_get(self.ports[1], "/metrics")[1], text=True, check=True)
        port = free_port(1)
        self.spawn("prometheus-redis-exporter", f"-redis.addr=127.0.0.1:{self.nodes.node(1).port}", f"-web.listen-address=127.0.0.1:{port}")
        lines = self.until(lambda: http_get(port, "/metrics"))[1].splitlines()
        expected = {"redis_up 1", 'redis_commands_total{cmd="get"} 2', "redis_keyspace_hits_total 2", "redis_keyspace_misses_total 1",
                    'redis_errors_total{err="WRONGTYPE"} 1', 'redis_commands_failed_calls_total{cmd="llen"} 1',
                    'redis_db_keys{db="db0"} 2', "redis_expired_keys_total 0", "redis_evicted_keys_total 0"}
        self.assertEqual(expected - set(lines), set())


if __name__ == "__main__":
    if not all(map(shutil.which, ("prometheus", "promtool", "prometheus-redis-exporter"))):
        print("skipped: run tools/setup --nightly to install Prometheus and redis_exporter")
        sys.exit(77)
    MonitoredTest.binary = sys.argv.pop(1)
    unittest.main()
