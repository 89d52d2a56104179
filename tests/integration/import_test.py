#!/usr/bin/python3
"""usage: import_test.py PATH/TO/paxosstored PATH/TO/paxosctl

The procedures of docs/MIGRATION.md, with real nodes and a real redis-server.
"""

import contextlib
import os
import pathlib
import select
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time
import unittest

import redis

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from ports import free_port  # noqa: E402
from real_nodes import RealNodes  # noqa: E402
from timeouts import TIMEOUT  # noqa: E402

SMALL = """SET s v PXAT 4102444800123; HSET h f v; SADD set a b; RPUSH l a b; ZADD z 0.1 a -inf b 1e21 c; MSET {t}a 1 {t}b 2 rq:a 3;
    XADD x 1 f a; XADD x 2 f b; XADD x 3 f c; XADD x 4 f d; XGROUP CREATE x g 0; XGROUP CREATE x late $; XGROUP CREATECONSUMER x g idle;
    XREADGROUP GROUP g c COUNT 3 STREAMS x >; XCLAIM x g d 0 2 IDLE 500000 RETRYCOUNT 7; XDEL x 3; XTRIM x MINID 2;
    XGROUP CREATE empty g 0 MKSTREAM; PEXPIREAT x 4102444800456"""


def run(client, text):
    for command in text.split(";"):
        client.execute_command(*command.split())


def contents(client):
    """Returns all data of a database. It shares no code with --verify."""
    def stream(key):
        info = client.xinfo_stream(key)
        groups = [(group["name"], group["last-delivered-id"], group["entries-read"], group["consumers"],
                   [(one["message_id"], one["consumer"], one["times_delivered"], one["time_since_delivered"] >= 500000)
                    for one in client.xpending_range(key, group["name"], "-", "+", 9999)]) for group in client.xinfo_groups(key)]
        return client.xrange(key), groups, [info[field] for field in ("last-generated-id", "entries-added", "max-deleted-entry-id")]

    read = {b"string": client.get, b"hash": client.hgetall, b"set": client.smembers, b"stream": stream,
            b"list": lambda key: client.lrange(key, 0, -1), b"zset": lambda key: client.zrange(key, 0, -1, withscores=True)}
    return {key: (read[client.type(key)](key), client.execute_command("PEXPIRETIME", key)) for key in client.keys()}


class Interposer(threading.Thread):
    """Forwards connections to a server, and calls `action` before it forwards the first request that contains `trigger`."""

    def __init__(self, port, trigger, action):
        super().__init__(daemon=True)
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port, self.trigger, self.action = port, trigger, action
        self.start()

    def run(self):
        with contextlib.suppress(OSError):
            while True:
                client, server = self.listener.accept()[0], socket.create_connection(("127.0.0.1", self.port))
                for ends in (client, server), (server, client):
                    threading.Thread(target=self.forward, args=ends, daemon=True).start()

    def forward(self, source, target):
        with contextlib.suppress(OSError), source:
            while data := source.recv(1 << 16):
                if self.action and self.trigger in data:
                    action, self.action = self.action, None
                    action()
                target.sendall(data)
            target.shutdown(socket.SHUT_WR)


class ImportTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="import-")
        self.addCleanup(folder.cleanup)
        self.nodes = RealNodes(PAXOSSTORED, folder.name, settings='single_objects { prefixes: "rq:" }')
        self.addCleanup(self.nodes.end)
        self.start_nodes()
        self.store = self.nodes.node(1).port
        self.source = self.start_redis("dump.rdb")

    def start_nodes(self):
        self.nodes.start(*self.nodes.numbers)
        for number in self.nodes.numbers:
            self.nodes.ask(number, ("GET", "rq:a"), ("SELECT", 1), ("GET", "a"))

    def start_redis(self, file):
        port = free_port(1)
        server = subprocess.Popen(["redis-server", "--port", str(port), "--bind", "127.0.0.1", "--save", "", "--databases", "20",
                                   "--dir", self.nodes.folder, "--dbfilename", file], stdout=subprocess.DEVNULL)
        self.addCleanup(server.wait)
        self.addCleanup(server.kill)
        deadline = time.monotonic() + TIMEOUT
        while True:
            try:
                self.client(port).dbsize()
                return port
            except redis.ConnectionError:
                self.assertLess(time.monotonic(), deadline)
                time.sleep(0.02)

    def client(self, port, database=0):
        client = redis.Redis("127.0.0.1", port, database, socket_timeout=TIMEOUT)
        self.addCleanup(client.connection_pool.disconnect)
        return client

    def ctl(self, *flags, url="redis://127.0.0.1:{}", code=0, env=None):
        done = subprocess.run([PAXOSCTL, "import", url.format(self.source), f"127.0.0.1:{self.store}", *flags],
                              capture_output=True, text=True, errors="replace", timeout=TIMEOUT, check=False, env=env)
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stdout + done.stderr

    def interpose(self, port, trigger, action):
        proxy = Interposer(port, trigger, action)
        self.addCleanup(proxy.listener.close)
        return proxy.listener.getsockname()[1]

    def save(self):
        """Returns an RDB file of the source, alone in its folder, under a name that a configuration file would have to quote."""
        self.client(self.source).save()
        folder = pathlib.Path(tempfile.mkdtemp(dir=self.nodes.folder))
        return pathlib.Path(self.nodes.folder, "dump.rdb").rename(folder / 'my "dump".rdb')

    def test_all_data_comes_from_a_file_and_goes_back(self):
        for database in 0, 15:
            writes = self.client(self.source, database).pipeline(transaction=False)
            run(writes, SMALL)
            writes.mset({b"": b"", b"\xff\0\r\n": bytes(range(256)) * 2000, **{f"k{i}": database for i in range(300)}})
            for i in range(768):
                run(writes, f"HSET H {i} {i:0200}; SADD S m{i}; RPUSH L {i:0200}; ZADD Z {i / 7} {i}; XADD X * f {i}")
            run(writes, "XGROUP CREATE X g 0; XREADGROUP GROUP g c COUNT 600 STREAMS X >")
            writes.execute()
        expected = {database: contents(self.client(self.source, database)) for database in (0, 15)}
        file = self.save()
        saved = file.read_bytes()
        self.assertIn("is only in the source", self.ctl("--verify", url=str(file), code=1))
        self.assertIn("634 keys copied, 0 problems", self.ctl(url=str(file)))
        self.assertIn("634 keys compared, 0 problems", self.ctl("--verify"))
        self.assertIn("must be stopped", self.ctl())
        self.assertIn("634 keys compared, 0 problems", self.ctl("--verify", url=str(file)))
        self.assertTrue({path: path.read_bytes() for path in file.parent.iterdir()} == {file: saved})
        self.nodes.stop(*self.nodes.numbers)
        self.source = self.start_redis("none.rdb")
        exported = subprocess.run([PAXOSCTL, "export", self.nodes.data(1), self.nodes.data(2)], capture_output=True, check=True).stdout
        subprocess.run(["redis-cli", "-p", str(self.source), "--pipe"], input=exported, capture_output=True, check=True)
        self.start_nodes()
        self.ctl("--verify")
        for port in self.store, self.source:
            for database, data in expected.items():
                self.assertEqual(contents(self.client(port, database)), data)

    def test_verify_names_each_difference(self):
        run(self.client(self.source), SMALL)
        self.ctl()
        run(self.client(self.store), "PERSIST s; HSET h f w; SREM set a; LMOVE l l LEFT RIGHT; ZADD z 0.2 a; XACK x g 2; DEL {t}a;"
                                     "SET {t}b 3; SET empty v; SET extra v")
        run(self.client(self.store, 4), "SET extra v")
        output = self.ctl("--verify", code=1)
        for text in (*(f"key {key} has different values" for key in "h set l z x {t}b".split()), "key s has different expiry times",
                     "key empty has different types", "key {t}a is only in the source", "0: key extra is only in the cluster",
                     "4: key extra is only in the cluster", "11 problems"):
            self.assertIn(text, output)

    def test_what_cannot_be_copied_is_named(self):
        source = self.client(self.source)
        run(source, f"SET fits v; SETRANGE huge {10 << 20} x; PFADD visitors a; SET {'n' * 20000} v")
        source.rpush("list", *["x" * 1000] * 600, "x" * (11 << 20))
        source.execute_command("FUNCTION", "LOAD", "#!lua name=l\nredis.register_function('f', function() return 1 end)")
        run(self.client(self.source, 16), "SET a v")
        for output in self.ctl(code=1), self.ctl(url=str(self.save()), code=1):
            for text in "key huge is not", "key list is not", "16 KiB", "HyperLogLog", "functions", "database 16", "2 keys copied, 6 problems":
                self.assertIn(text, output)
        self.assertEqual(sorted(self.client(self.store).keys()), [b"fits", b"visitors"])

    def test_a_writer_is_noticed(self):
        source, done = self.client(self.source), threading.Event()
        source.mset({f"k{i}": i for i in range(5000)})

        def write():
            while not done.wait(0.001):
                source.incr("counter")

        writer = threading.Thread(target=write)
        writer.start()
        self.addCleanup(writer.join)
        self.addCleanup(done.set)
        self.assertIn("was written meanwhile", self.ctl(code=1))

    def test_a_snapshot_does_not_hide_a_write(self):
        source = self.client(self.source)
        run(source, "SET a 1; SAVE")
        self.source = self.interpose(self.source, b"SCAN", lambda: run(source, "SET a 2; SAVE"))
        self.assertIn("saved a snapshot meanwhile", self.ctl(code=1))
        self.ctl("--verify")

    def test_a_stream_that_vanishes_while_it_is_read_does_not_end_the_import(self):
        source = self.client(self.source)
        run(source, SMALL + "; DEL empty")
        self.source = self.interpose(self.source, b"XPENDING", lambda: source.pexpireat("x", 1))
        self.assertIn("9 keys copied, 1 problems", self.ctl(code=1))  # The problem is that PEXPIREAT counts as a write.

    def test_a_file_that_cannot_be_loaded_is_refused_with_the_reason(self):
        run(self.client(self.source), "SET key value")
        file = self.save()
        sound = file.read_bytes()
        for content, reason in ((sound[:-12], "Unexpected EOF"), (sound.replace(b"value", b"walue"), "Wrong RDB checksum"),
                                (b"REDIS0999" + sound[9:], "RDB format version 999"), (b"not an RDB file", "Wrong signature"),
                                (b"", "Unexpected EOF")):
            file.write_bytes(content)
            self.assertIn(reason, self.ctl(url=str(file), code=2))
        self.assertEqual(self.client(self.store).keys(), [])

    def test_valkey_server_stands_in_for_a_missing_or_failing_redis_server(self):
        run(self.client(self.source), "SET key value")
        file = self.save()
        only_folder = {"url": str(file), "env": {**os.environ, "PATH": str(file.parent)}}
        self.assertIn("needs redis-server or valkey-server on PATH", self.ctl(code=2, **only_folder))
        file.with_name("redis-server").write_text("#!/bin/sh\necho too old\n")
        file.with_name("redis-server").chmod(0o700)
        self.assertIn("too old", self.ctl(code=2, **only_folder))
        file.with_name("redis-server").write_text("#!/bin/sh\necho '* Ready to accept connections'\n")
        self.assertIn("has not read the file", self.ctl(code=2, **only_folder))
        file.with_name("valkey-server").symlink_to(shutil.which("redis-server"))
        self.assertIn("1 keys copied", self.ctl(**only_folder))

    def test_the_temporary_server_is_private_and_ends_with_paxosctl(self):
        run(self.client(self.source), "SET key value")
        file = self.save()
        for stop in None, signal.SIGINT, signal.SIGKILL:
            writing, go_on = threading.Event(), threading.Event()
            self.addCleanup(go_on.set)
            port = self.interpose(self.store, b"RESTORE", lambda writing=writing, go_on=go_on: (writing.set(), go_on.wait()))
            ctl = subprocess.Popen([PAXOSCTL, "import", file, f"127.0.0.1:{port}", "--timeout", "86400"], stdout=subprocess.DEVNULL,
                                   preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL))
            self.addCleanup(ctl.kill)
            self.assertTrue(writing.wait(TIMEOUT))
            server = int(pathlib.Path(f"/proc/{ctl.pid}/task/{ctl.pid}/children").read_text())
            ended = os.pidfd_open(server)
            self.addCleanup(os.close, ended)
            # The server shows its address in its command line.
            host, port = pathlib.Path(f"/proc/{server}/cmdline").read_text().strip("\0 ").split()[1].split(":")
            self.assertEqual(host, "127.0.0.1")
            self.assertRaises(redis.AuthenticationError, self.client(int(port)).dbsize)
            if stop:
                ctl.send_signal(stop)
            else:
                go_on.set()
            self.assertEqual(ctl.wait(TIMEOUT), -stop if stop else 0)
            self.assertTrue(select.select([ended], [], [], TIMEOUT)[0])

    def test_the_url_has_a_login_and_a_database(self):
        run(self.client(self.source, 2), "SET a v; COPY a b DB 3; ACL SETUSER ann on >p@ss ~* +@all; CONFIG SET requirepass other")
        self.assertIn("NOAUTH", self.ctl(code=2))
        self.assertNotIn("secret", self.ctl(url="redis://:secret@127.0.0.1:{}", code=2))
        self.assertIn("1 keys copied", self.ctl(url="redis://ann:p%40ss@127.0.0.1:{}/2"))
        self.assertIn("2 keys copied", self.ctl(env={**os.environ, "PAXOSCTL_SOURCE_AUTH": "other"}))
        self.assertIn("RDB", self.ctl(url="dump.rdb", code=2))


if __name__ == "__main__":
    PAXOSSTORED, PAXOSCTL = sys.argv[1:3]
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
