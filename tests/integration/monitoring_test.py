#!/usr/bin/python3
"""usage: monitoring_test.py PATH/TO/paxosstored

Checks the values of /metrics, /readyz and INFO on real nodes. prometheus_test.py has the tests that need Prometheus.
"""

import os
import re
import shutil
import sys
import unittest

import yaml

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from live import resp  # noqa: E402
from monitored_nodes import ROOT, MonitoredTest, alert_rules, http_get, metric_names  # noqa: E402
from ports import free_port  # noqa: E402
from timeouts import TIMEOUT  # noqa: E402


def statistics_after(port, commands):
    """Runs the commands, and returns the fields of INFO that do not depend on time."""
    with resp.Client(port, timeout=TIMEOUT) as client, resp.Client(port, timeout=TIMEOUT) as other:
        client.call("CONFIG", "RESETSTAT")
        for command in commands.split(";"):
            client.pipeline([command.split()])
        info = re.sub(r"usec\w*=[\d.]+,", "", other.call("INFO", "all"))
    return dict(re.findall(r"^(keyspace_\w+|errorstat_\w+|cmdstat_(?!config|info)\w+):(\S+)", info, re.MULTILINE))


class MonitoringTest(MonitoredTest):
    def test_info_counts_as_redis_does(self):
        port = free_port(1)
        self.spawn("redis-server", "--port", str(port), "--bind", "127.0.0.1", "--save", "")
        self.start_all()
        self.until(lambda: resp.ask(port, "PING", timeout=TIMEOUT))
        commands = """SET a x; GET a; GET b; MGET a b c; EXISTS a a b; TTL a; INCR a; GET; ECHO; NOSUCH; PING; DISCARD;
            HSET h f v; HGET h other; HGETALL none; GET h; SADD {t}a 1; SADD {t}b 2; SUNION {t}a {t}b {t}c;
            RPUSH l 1; BLPOP l 0; BLPOP a 0; LLEN l; MULTI; SET a y; GET a; PING; EXEC; DEL a b"""
        expected = statistics_after(port, commands)
        self.assertEqual(expected["cmdstat_get"], "calls=4,rejected_calls=1,failed_calls=1")
        self.maxDiff = None
        self.assertEqual(statistics_after(self.nodes.node(1).port, commands), expected)
        script = "for i = 1, 3 do redis.call('HLEN', KEYS[1]) end"
        self.nodes.ask(2, ("EVAL", script, 1, "h"), ("EVAL_RO", script, 1, "none"), ("KEYS", "*"))
        self.assertEqual([self.metrics(2)[f"paxosstore_keyspace_{what}_total"] for what in ("hits", "misses")], [3, 3])

    def test_writes_and_expired_keys_count_once(self):
        self.start_all()
        stage = 'paxosstore_write_stage_duration_seconds_{}{{stage="{}"}}'.format
        for family, command in ("string", "SET s{} v"), ("hash", "HSET h{} f v"):
            before = {number: self.metrics(number) for number in self.ports}
            self.nodes.ask(1, *(command.format(i).split() for i in range(20)))

            def added(name, number=1):
                return self.metrics(number)[name] - before[number].get(name, 0)

            total = f'paxosstore_command_duration_seconds_%s{{family="{family}",access="write"}}'
            self.assertEqual([added(name) for name in (total % "count", stage("count", "queue"), stage("count", "consensus"))], [20] * 3)
            self.assertTrue(0 < added(stage("sum", "consensus")) <= added(total % "sum"))
            self.until(lambda: all(added(stage("count", "sync"), number) >= 20 for number in self.ports))
        self.nodes.ask(1, *(("SET", key, "v", "PX", 50) for key in ("read", "unread", "{t}a", "{t}b")))
        self.until(lambda: self.nodes.ask(2, ("GET", "read")) == [None])
        self.until(lambda: sum(self.metrics(number)["paxosstore_expired_keys_total"] for number in self.ports) == 4)

        samples = self.metrics(1)
        self.assertTrue(0 < samples["paxosstore_disk_free_bytes"] <= shutil.disk_usage(self.folder).total)
        served = metric_names(http_get(self.ports[1], "/metrics")[1])
        for path in "tools/monitoring/alerts.yml", "tools/monitoring/dashboard.json", "docs/MONITORING.md":
            self.assertEqual(metric_names((ROOT / path).read_text(encoding="utf-8")) - served, set(), path)

    def test_readiness_and_redundancy_follow_the_peers(self):
        def state():
            samples = self.metrics(1)
            return [http_get(self.ports[1], "/readyz")[0], samples["paxosstore_spare_replicas"],
                    *(samples[f'paxosstore_peer_voting{{peer="{peer}"}}'] for peer in (2, 3))]

        # Two nodes are a connected majority, but a new cluster does not serve before all have met.
        self.nodes.start(1, 2)
        self.until(lambda: self.metrics(1).get('paxosstore_peer_connected{peer="2"}'))
        self.assertEqual(http_get(self.ports[1], "/readyz"), (503, "the node reaches no majority for some or all keys\n"))
        self.start_all()
        self.until(lambda: state() == [200, 1, 1, 1])
        self.nodes.kill(3)
        self.until(lambda: state() == [200, 0, 1, 0])
        self.nodes.kill(2)
        self.until(lambda: state() == [503, -1, 0, 0])
        self.assertEqual(http_get(self.ports[1], "/healthz"), (200, "ok\n"))
        self.nodes.start(3)
        self.until(lambda: state() == [200, 0, 0, 1])


class AlertsTest(unittest.TestCase):
    def test_each_alert_has_a_test_and_instructions(self):
        alerts = {rule["alert"] for rule in alert_rules()}
        tests = yaml.safe_load((ROOT / "tests/tools/monitoring/alerts_test.yml").read_text())["tests"]
        self.assertEqual({case["alertname"] for test in tests for case in test["alert_rule_test"] if case["exp_alerts"]}, alerts)
        self.assertEqual(set(re.findall(r"### (PaxosStore\w+)", (ROOT / "docs/MONITORING.md").read_text(encoding="utf-8"))), alerts)


if __name__ == "__main__":
    MonitoredTest.binary = sys.argv.pop(1)
    unittest.main()
