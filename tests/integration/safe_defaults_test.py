#!/usr/bin/python3
"""usage: safe_defaults_test.py PATH/TO/paxosstored PATH/TO/paxosctl

Checks protected mode, the users of a configuration, the permissions of files, and that no secret is printed.
"""

import os
import pathlib
import socket
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from real_nodes import RealNodes  # noqa: E402
from timeouts import TIMEOUT  # noqa: E402

PASSWORD = "Tr0ub4dor"


def run(*words, text_in=None, **variables):
    """Returns the exit code of a command, and all that it has printed."""
    done = subprocess.run(words, input=text_in, env=os.environ | variables, capture_output=True, text=True, timeout=TIMEOUT)
    return done.returncode, done.stdout + done.stderr


def outer_address():
    """Returns an address of this machine that is not on loopback, or None. No packet is sent."""
    with socket.socket(type=socket.SOCK_DGRAM) as probe:
        if probe.connect_ex(("192.0.2.1", 9)) != 0 or probe.getsockname()[0].startswith("127."):
            return None
        return probe.getsockname()[0]


class SafeDefaults(unittest.TestCase):
    binary = paxosctl = None

    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="safe-defaults-")
        self.addCleanup(folder.cleanup)
        self.addCleanup(os.umask, os.umask(0))
        self.folder = pathlib.Path(folder.name)
        self.nodes = RealNodes(self.binary, folder.name, count=1)
        self.addCleanup(self.nodes.end)
        self.address = f"127.0.0.1:{self.nodes.port}"
        self.hash = run(self.binary, "--hash-password", text_in=PASSWORD)[1].split('"')[3]
        self.secret_file = pathlib.Path(self.nodes.config(1)).with_name("cluster.secret")
        run(self.binary, "--new-secret", self.secret_file)
        self.key = self.secret_file.read_text().strip()

    def start_with_users(self):
        rights = {"root": "", "app": 'key_prefixes: "app:"', "reader": 'role: "read"'}
        users = " ".join(f'users {{ name: "{name}" hash: "{self.hash}" {more} }}' for name, more in rights.items())
        self.nodes.configure("test", f'resp {{ {users} }} log {{ level: "debug" }}')
        self.nodes.start(1)
        self.nodes.ask(1, ("AUTH", "app", PASSWORD), ("SET", "app:k", "v"))

    def control(self, user, *words):
        return run(self.paxosctl, *words, PAXOSCTL_USER=user, REDISCLI_AUTH=PASSWORD)

    def assert_no_secret(self, text):
        for secret in (PASSWORD, self.hash[-20:], self.key[-20:], "paxosstore-join-"):
            self.assertNotIn(secret, text)

    def assert_private(self, *paths):
        self.assertEqual([path for path in paths if path.stat().st_mode & 0o077], [])

    def test_a_node_without_a_password_serves_only_loopback_unless_told_otherwise(self):
        cases = (("", "only clients on loopback", b"^-DENIED .*--hash-password"), ("protected_mode: false", "anyone who", b"PONG"))
        for setting, warning, reply in cases:
            self.nodes.configure("test", f'resp {{ listen: "0.0.0.0" {setting} }}')
            self.nodes.start(1)
            self.nodes.ask(1, ("PING",))
            self.assertIn(warning, self.nodes.log(1))
            if outer_address() is None:
                self.skipTest("this machine has only loopback addresses")
            with socket.create_connection((outer_address(), self.nodes.port), TIMEOUT) as remote:
                remote.sendall(b"PING\r\n")
                self.assertRegex(remote.recv(1000), reply)
            self.nodes.kill(1)

    def test_a_host_name_that_means_loopback_is_refused_if_other_nodes_are_remote(self):
        config = pathlib.Path(self.nodes.config(1))
        peers, resp = (block + ' { listen: "0.0.0.0" }' for block in ("peers", "resp"))
        for third, settings, is_refused in (("192.0.2.1", peers, True), ("192.0.2.1", resp, True), ("192.0.2.1", peers + resp, False),
                                            ("127.0.0.1", "", False)):
            nodes = "".join(f'nodes {{ id: {i} host: "{host}" peer_port: 8{i}00 resp_port: 700{i} }}'
                            for i, host in enumerate(("localhost", "localhost", third), 1))
            config.write_text(f'cluster: "c" self: 1 data_dir: "{self.folder}/d" {nodes} {settings}', "utf-8")
            code, said = run(self.binary, "--config", config, "--check-config")
            self.assertEqual((code, "/etc/hosts" in said), (2 if is_refused else 0, is_refused), said)

    def test_a_backup_needs_an_administrator_and_is_private(self):
        self.start_with_users()
        backup = self.folder / "backup"
        self.assertIn("The only node is healthy", self.control("reader", "health", self.nodes.config(1))[1])
        self.assertRegex(self.control("nobody", "health", self.nodes.config(1))[1], "not asked: the password .*\n.*is unknown")
        for user in ("app", "reader"):
            code, said = self.control(user, "backup", self.address, backup)
            self.assertEqual(code, 2)
            self.assertIn("needs the role admin", said)
        code, said = self.control("root", "backup", self.address, backup)
        self.assertEqual(code, 0, said)
        self.assert_private(backup)
        for user, key in (("app", "other"), ("reader", "app:k")):
            self.assertIn("NOPERM", str(self.nodes.try_once(1, ("AUTH", user, PASSWORD), ("SET", key, "v"))[1]))

    def test_data_is_private_also_if_an_older_version_left_it_open(self):
        data = pathlib.Path(self.nodes.data(1))

        def run_node():
            self.nodes.start(1)
            self.nodes.ask(1, ("HSET", "h", "f", "v"))
            self.nodes.stop(1)

        run_node()
        self.assert_private(data, *data.rglob("*"))
        (data / "SINGLE_OBJECTS").touch()  # A node with declarations has this file too.
        run("chmod", "-R", "a+rX", data)
        run_node()
        self.assert_private(data, *data.rglob("*"))
        # A directory that also holds other files keeps its permissions.
        (data / "notes").touch()
        run("chmod", "-R", "a+rX", data)
        run_node()
        self.assertEqual({path for path in (data, *data.rglob("*")) if path.stat().st_mode & 0o077}, {data, data / "notes"})

    def test_a_running_node_shows_no_secret(self):
        self.start_with_users()
        login = ("AUTH", "root", PASSWORD)
        self.nodes.ask(1, login, ("CONFIG", "SET", "slowlog-log-slower-than", 0))
        logins = [("AUTH", PASSWORD, "root"), ("AUTH", self.hash), ("HELLO", 2, "AUTH", "root", PASSWORD)]
        reports = [("SLOWLOG", "GET", -1), ("CONFIG", "GET", "*"), ("INFO", "everything"), ("CLIENT", "LIST")]
        replies = self.nodes.try_once(1, *logins, *reports)
        self.assertIn("auth", str(replies[len(logins)]))
        self.assertIn("failed login", self.nodes.log(1))
        self.assert_no_secret(str(replies) + self.nodes.log(1))

    def test_errors_in_a_configuration_are_explained_without_secrets(self):
        user = f'hash: "{self.hash}"'
        mistakes = {
            f'hash "{self.hash}"': 'Expected ":"',
            f'"{self.hash}"': "Expected identifier",
            f"hash: {PASSWORD}": "Expected string",
            f'hash: "{PASSWORD}"': "--hash-password",
            f"{user} {PASSWORD}": "has no field",
            f'password: "{PASSWORD}"': 'has no field named "password"',
            f'{user} role: "{PASSWORD}"': "role: is not one of",
            f'{user} role: "admin" key_prefixes: "a"': "cannot limit an administrator",
            f'{user} key_prefixes: ""': "key_prefixes: is empty",
            f'{user} key_prefixes: "a*"': "not a pattern",
            f'{user} name: ""': "name: is empty",
            f"{user} }} users {{ {user}": "earlier user",
        }
        settings = {f"resp {{ users {{ {text} }} }}": error for text, error in mistakes.items()}
        settings[f"resp {{ protected_mode: {PASSWORD} }}"] = "protected_mode"
        settings[f'peers {{ secret_file: "{self.key}" }}'] = "not the key"
        settings[f"a{self.key}"] = "has no field"
        for text, error in settings.items():
            self.nodes.configure("test", text)
            code, said = run(self.binary, "--config", self.nodes.config(1), "--check-config")
            self.assertEqual(code, 2, text)
            self.assertIn(error, said)
            self.assert_no_secret(said)

    def test_a_token_in_the_wrong_place_is_not_printed(self):
        token = self.folder / "token"
        self.assert_no_secret(run(self.paxosctl, "cluster", "token", self.nodes.config(1), "--out", token)[1])
        self.assert_private(token, self.secret_file)
        self.assert_no_secret(run(self.binary, "--config", token)[1])
        machine = ("--node", "2", "--host", "h", "--data-dir", "d", "--out", self.folder / "out")
        said = run(self.paxosctl, "cluster", "join", self.address, "--token", token.read_text(), *machine)[1]
        self.assertIn("not the token itself", said)
        self.assert_no_secret(said)


if __name__ == "__main__":
    SafeDefaults.binary, SafeDefaults.paxosctl = sys.argv[1:3]
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
