#!/usr/bin/python3
"""usage: backup_test.py PATH/TO/paxosstored PATH/TO/paxosctl

`paxosctl backup`, `restore`, `export` and `recover` on real nodes.
"""

import ctypes
import json
import os
import pathlib
import shutil
import socket
import struct
import subprocess
import sys
import tempfile
import threading
import unittest
from unittest import mock

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from nightly import NIGHTLY  # noqa: E402
from timeouts import TIMEOUT  # noqa: E402
from real_nodes import RealNodes  # noqa: E402

# "%" is a prefix: each of these keys exists alone, and under a shared tag.
WRITES = """SET %s v PXAT 9999999999999; HSET %h f v g w; PEXPIREAT %h 9999999999998; RPUSH %l a b a; SADD %set m n
    ZADD %z 0.1 a -inf b 1e300 c; XADD %x 1-1 f v; XADD %x 2-1 f v f w; XADD %x 3-1 f v; XADD %x 4-1 f v; XADD %x 5-1 f v
    XGROUP CREATE %x g 0; XREADGROUP GROUP g ann COUNT 4 STREAMS %x >; XCLAIM %x g bob 0 2-1; XGROUP CREATECONSUMER %x g idle
    XTRIM %x MAXLEN 4; XDEL %x 3-1; XGROUP CREATE %empty g $ MKSTREAM
    TABLE.CREATE %t id INT64 KEY who TEXT NOT NULL INDEX paid BOOL; TABLE.UPSERT %t id 7 who NULL; TABLE.CREATE %none id BYTES KEY"""
READS = """GET %s; PEXPIRETIME %s; HGETALL %h; PEXPIRETIME %h; LRANGE %l 0 -1; PEXPIRETIME %l; SMEMBERS %set
    ZRANGE %z 0 -1 WITHSCORES; XINFO STREAM %x FULL; XINFO STREAM %empty FULL; TABLE.DESCRIBE %t; TABLE.SCAN %t; TABLE.DESCRIBE %none"""

# Scripts that make what no single command of a client can. `long(n, c)` is a string of n million bytes.
# They ignore errors, so that they can be repeated after a timeout.
LARGEST = [("hash", "call('HSET', key, 'f', long(16.7, 'v'))"), ("set", "call('SADD', key, long(11, 'm'))"),
           ("stream", "call('XADD', key, '1-1', 'f', long(11, 'v'))"),
           # The second key of a restored object is written together with the first.
           ("{two}a", "call('MSET', '{two}y', 1, '{two}z', 1)"), ("{two}a", "call('SET', key, long(9, 'a'))"),
           ("{two}b", "call('SET', key, long(11, 'b'))"),
           # A restored element is written together with its key's name, and a row with its index entry.
           ("{name}", "call('RPUSH', key, long(7, 'v'))"), ("{name}", "call('RENAME', key, key .. long(11, 'k'))"),
           ("table", "call('TABLE.CREATE', key, 'id', 'INT64', 'KEY', 'a', 'TEXT', 'INDEX', 'b', 'TEXT')"),
           ("table", "call('TABLE.UPSERT', key, 'id', 1, 'a', long(6, 'a'))"),
           ("table", "call('TABLE.UPSERT', key, 'id', 1, 'b', long(6, 'b'))")]
LUA_NAMES = "local call, key = redis.pcall, KEYS[1] local function long(n, c) return c:rep(1000):rep(n * 1000) end "
LARGEST_READS = [("HGETALL", "hash"), ("SMEMBERS", "set"), ("XRANGE", "stream", "-", "+"), ("MGET", "{two}a", "{two}b"), ("TABLE.SCAN", "table"),
                 ("EVAL", LUA_NAMES + "return call('LRANGE', key .. long(11, 'k'), 0, -1)", 1, "{name}")]
if not NIGHTLY:
    del LARGEST[1:], LARGEST_READS[1:]


def commands(text):
    return [line.replace("%", prefix).split() for prefix in ("", "{tag}") for line in text.replace("\n", ";").split(";")]


def decompressed(backup):
    """Returns the contents of all blocks of a backup (net/admin/backup_file.h)."""
    zstd, at, blocks = ctypes.CDLL("libzstd.so.1"), backup.index(b"\n") + 1, []
    while backup[at] == ord("z"):
        length, size = struct.unpack_from("<II", backup, at + 1)
        blocks.append(ctypes.create_string_buffer(size))
        zstd.ZSTD_decompress(blocks[-1], ctypes.c_size_t(size), backup[at + 9:at + 5 + length], ctypes.c_size_t(length - 4))
        at += length + 13
    return b"".join(block.raw for block in blocks)


class AnswerLosingProxy(threading.Thread):
    """Forwards connections to a node, and cuts the first one that carries `trigger` when the node answers an EXEC."""

    def __init__(self, port, trigger):
        super().__init__(daemon=True)
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port, self.trigger, self.lost = port, trigger, 0
        self.start()

    def run(self):
        try:
            while True:
                client = self.listener.accept()[0]
                node, doomed = socket.create_connection(("127.0.0.1", self.port)), threading.Event()
                threading.Thread(target=self.to_node, args=(client, node, doomed), daemon=True).start()
                threading.Thread(target=self.to_client, args=(client, node, doomed), daemon=True).start()
        except OSError:
            pass

    def to_node(self, client, node, doomed):
        tail = b""
        try:
            while data := client.recv(1 << 16):
                if self.trigger in tail + data and not self.lost:
                    doomed.set()
                tail = data[-len(self.trigger):]
                node.sendall(data)
            node.shutdown(socket.SHUT_WR)
        except OSError:
            pass

    def to_client(self, client, node, doomed):
        with client, node:
            while data := node.recv(1 << 16):
                if doomed.is_set() and b"*" in data:
                    self.lost += 1
                    return client.shutdown(socket.SHUT_RDWR)
                client.sendall(data)
        return None


class Backups(unittest.TestCase):
    paxosstored = paxosctl = None

    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="backup-")
        self.addCleanup(folder.cleanup)
        self.nodes = RealNodes(self.paxosstored, folder.name)
        self.addCleanup(self.nodes.end)
        self.file = pathlib.Path(folder.name, "backup")
        self.start_empty_cluster()

    def start_empty_cluster(self):
        self.nodes.end()
        for number in (1, 2, 3):
            shutil.rmtree(self.nodes.data(number), ignore_errors=True)
        self.nodes.start(1, 2, 3)
        for number in (1, 2, 3):
            self.nodes.ask(number, ("CLUSTER", "BACKUP", 0))  # once all have met

    def ctl(self, *words, code=0):
        done = subprocess.run([self.paxosctl, *map(str, words)], capture_output=True, text=True, check=False, timeout=4 * TIMEOUT)
        self.assertEqual(done.returncode, code, done.stderr)
        return done

    def address(self, number):
        return f"127.0.0.1:{self.nodes.port + number - 1}"

    def test_everything_about_a_value_survives(self):
        self.nodes.ask(1, *commands(WRITES), ("SET", "", "no name"), ("SET", "long", "x" * (10 << 20)))
        for i in range(6):
            self.nodes.ask(1, ("RPUSH", "large", str(i) * (3 << 20)))
        reads = [*commands(READS), ("GET", ""), ("GET", "long"), ("LRANGE", "large", 0, -1)]
        before = self.nodes.ask(1, *reads)
        checksum = self.ctl("backup", self.address(1), self.file).stdout.split()[-1]
        self.assertIn("already exists", self.ctl("backup", self.address(1), self.file, code=2).stderr)
        self.start_empty_cluster()
        for _ in range(2):  # the second restore replaces the keys
            self.assertIn(checksum, self.ctl("restore", self.address(2), self.file).stdout)
        for read, got, wanted in zip(reads, self.nodes.ask(3, *reads), before):
            self.assertTrue(got == wanted, f"{read}: {str(got)[:1000]}, not {str(wanted)[:1000]}")

    def recover_from(self, *numbers):
        """Starts a new cluster from the directories of these stopped nodes."""
        new = self.file.with_name("recovered")
        self.ctl("recover", *map(self.nodes.data, numbers), "--cluster", "new", "--to", new, "--yes")
        for number in (1, 2, 3):
            shutil.rmtree(self.nodes.data(number))
            (new / f"node-{number}").rename(self.nodes.data(number))
        self.nodes.configure("new")
        self.nodes.start(1, 2, 3)

    # On a busy machine, one such write takes longer than the usual timeouts.
    @mock.patch("real_nodes.REQUESTS", 'consensus { request_timeout: "60s" } peers { silent_heartbeats: 100 }\n')
    def test_the_largest_values_survive_restore_and_recover_and_reach_an_empty_node(self):
        self.nodes.configure("test")
        self.start_empty_cluster()
        for key, script in LARGEST:
            self.nodes.ask(1, ("EVAL", LUA_NAMES + script, 1, key))
        before = [self.nodes.ask(1, read) for read in LARGEST_READS]
        self.assertGreater(min(len(str(reply)) for reply in before), 7e6)
        self.ctl("backup", self.address(1), self.file)
        self.start_empty_cluster()
        self.ctl("restore", self.address(2), self.file)
        self.nodes.stop(1, 2, 3)
        self.recover_from(1, 2)
        # A log entry has to fit into a message, so it must not grow with the object.
        records = self.ctl("log", "dump", "--json", "--object", "hash", self.nodes.data(1)).stdout.splitlines()
        self.assertLess(max(json.loads(record)["bytes"] for record in records), 2 << 20)
        self.nodes.ask(3, ("SET", "all", "have met"))
        self.nodes.stop(3)
        shutil.rmtree(self.nodes.data(3))
        self.nodes.start(3)
        for read, wanted in zip(LARGEST_READS, before):
            self.assertTrue(self.nodes.ask(3, read) == wanted, read)

    def test_only_a_restore_may_exceed_a_lowered_limit_of_arguments(self):
        self.nodes.configure("test", 'resp { bulk_max: "1KiB" }')
        self.start_empty_cluster()
        self.nodes.ask(1, ("SETRANGE", "long", 5000, "x"))
        self.ctl("backup", self.address(1), self.file)
        self.nodes.ask(1, ("DEL", "long"))
        self.ctl("restore", self.address(1), self.file)
        self.assertEqual(self.nodes.ask(2, ("STRLEN", "long")), [5001])
        self.assertIn("invalid bulk length", str(self.nodes.try_once(1, ("CLUSTER", "RESTORE"), ("RESET",), ("ECHO", "x" * 2000))[2]))

    def test_the_key_with_the_empty_name_hides_no_others_from_recover(self):
        self.nodes.ask(3, ("SET", "", "v"), ("MSET", *[word for i in range(20) for word in (f"z{i}", "v")]))
        self.nodes.stop(3)
        self.nodes.ask(1, *[("SET", f"key{i}", i) for i in range(5000)])
        self.nodes.stop(1, 2)
        self.recover_from(1, 3)
        self.assertEqual(len(self.nodes.ask(2, ("KEYS", "*"))[0]), 5021)

    def test_the_key_with_the_empty_name_is_exported_once(self):
        self.nodes.ask(1, ("SET", "", "v"))
        self.nodes.stop(1, 2, 3)
        self.assertEqual(self.ctl("export", self.nodes.data(1), self.nodes.data(2)).stdout.count("SET"), 1)

    def test_a_backup_at_a_node_that_missed_writes_has_them_but_its_folder_alone_is_refused(self):
        self.nodes.ask(1, ("SET", "deleted", "v"))
        self.nodes.stop(3)
        self.nodes.ask(1, ("DEL", "deleted"), *[("SET", f"key{i}", i) for i in range(1000)])
        self.nodes.stop(1)
        for folders in ((3,), (3, 3)):
            refused = self.ctl("export", *map(self.nodes.data, folders), code=2)
            self.assertEqual((refused.stdout, "--allow-minority" in refused.stderr), ("", True))
        self.assertIn("writes may be missing", self.ctl("export", "--allow-minority", self.nodes.data(3)).stderr)
        self.assertEqual(self.ctl("export", self.nodes.data(1), self.nodes.data(3)).stdout.count("SET"), 1000)
        self.nodes.start(3)
        self.nodes.ask(3, ("PING",))
        self.ctl("backup", self.address(3), self.file)
        self.start_empty_cluster()
        self.ctl("restore", self.address(1), self.file)
        self.assertEqual(self.nodes.ask(2, ("GET", "deleted"), *[("GET", f"key{i}") for i in range(1000)]), [None, *map(str, range(1000))])

    def test_the_keys_of_a_tag_are_of_one_moment(self):
        self.nodes.ask(1, ("MSET", "{t}0", "token", *[word for i in range(3000) for word in (f"{{t}}other{i}", "v")]))
        for i in range(200 if NIGHTLY else 6):  # The dump takes several pages.
            self.nodes.ask(1, ("SET", f"{{t}}large{i}", "v" * (1 << 20)))
        stop = threading.Event()

        def rename():
            names = ["{t}0", "{t}z"]
            while not stop.is_set():
                self.nodes.try_once(2, ("RENAME", *names))
                names.reverse()
        renamer = threading.Thread(target=rename)
        renamer.start()
        self.addCleanup(renamer.join)
        self.addCleanup(stop.set)
        for _ in range(10):
            self.ctl("backup", self.address(1), self.file)
            self.assertEqual(decompressed(self.file.read_bytes()).count(b"token"), 1)
            self.file.unlink()

    def test_a_backup_is_compressed_verified_and_restored_through_pipes(self):
        def pipe(*words, given=b"", code=0):
            done = subprocess.run([self.paxosctl, *words, "-"], input=given, capture_output=True, check=False, timeout=4 * TIMEOUT)
            self.assertEqual(done.returncode, code, done.stderr)
            return done
        self.nodes.ask(1, *commands(WRITES), *[("RPUSH", "large", str(i) * (1 << 20)) for i in range(4)])
        reads = [*commands(READS), ("LRANGE", "large", 0, -1)]
        before = self.nodes.ask(1, *reads)
        backup = pipe("backup", self.address(1))
        self.assertLess(len(backup.stdout), 100_000)
        self.nodes.end()
        self.assertIn(backup.stderr.split()[-1], pipe("verify-backup", given=backup.stdout).stdout)
        pipe("verify-backup", given=backup.stdout[:-13], code=1)
        self.start_empty_cluster()
        self.assertIn(b"the restore is incomplete", pipe("restore", self.address(2), given=backup.stdout[:-13], code=2).stderr)
        pipe("restore", self.address(2), given=backup.stdout)
        self.assertTrue(self.nodes.ask(3, *reads) == before)

    def test_small_objects_share_the_commands_of_a_restore(self):
        self.nodes.ask(1, *[write for i in range(1000) for write in (("SET", f"s{i}", i), ("HSET", f"h{i}", "f", i))])
        self.ctl("backup", self.address(1), self.file)
        self.start_empty_cluster()
        self.ctl("restore", self.address(1), self.file)
        stats = self.nodes.ask(1, ("INFO", "stats"))[0]
        self.assertLess(int(stats.split("total_commands_processed:")[1].split()[0]), 1000)
        self.assertEqual(len(self.nodes.ask(2, ("KEYS", "*"))[0]), 2000)

    def test_a_restore_that_loses_an_answer_does_nothing_twice(self):
        items = [f"item{i}" for i in range(12_000)]
        self.nodes.ask(1, ("RPUSH", "list", *items))
        self.ctl("backup", self.address(1), self.file)
        proxy = AnswerLosingProxy(self.nodes.port, b"item6000")  # in a batch that does not begin with DEL
        self.addCleanup(proxy.listener.close)
        self.ctl("restore", f"127.0.0.1:{proxy.listener.getsockname()[1]}", self.file)
        self.assertEqual(proxy.lost, 1)
        self.assertTrue(self.nodes.ask(2, ("LRANGE", "list", 0, -1)) == [items])

    def test_a_damaged_or_incomplete_file_restores_nothing(self):
        self.nodes.ask(1, *[("SET", f"key{i}", "v") for i in range(20)])
        self.ctl("backup", self.address(1), self.file)
        self.nodes.ask(1, ("FLUSHALL",))
        sound = self.file.read_bytes()
        flipped = [sound[:at] + bytes([sound[at] ^ 1]) + sound[at + 1:] for at in (0, *range(len(sound) - 50, len(sound)))]
        for damaged in (*flipped, sound[:-1], sound[:-13], sound + b"x", b""):
            self.file.write_bytes(damaged)
            self.ctl("restore", self.address(1), self.file, code=2)
        self.assertEqual(self.nodes.ask(1, ("KEYS", "*")), [[]])

    def test_an_export_leaves_out_or_names_a_value_that_was_never_chosen(self):
        self.nodes.ask(1, ("SET", "key", "first"))
        self.nodes.ask(1, ("SET", "key", "chosen"))  # node 1 owns the next entry, and accepts its value at once
        for number in (2, 3):
            self.nodes.ask(number, ("GET", "key"))
            self.nodes.pause(number)
        self.assertIn("UNKNOWN", str(self.nodes.try_once(1, ("SET", "key", "lost"))[0]))
        self.nodes.kill(1, 2, 3)
        for folders in (("--allow-minority", self.nodes.data(1)), (self.nodes.data(1), self.nodes.data(2))):
            done = self.ctl("export", *folders)
            self.assertIn("lost", done.stdout)
            self.assertIn("key: its last write may not have been chosen", done.stderr)
        self.assertIn("chosen", self.ctl("export", *map(self.nodes.data, (1, 2, 3))).stdout)


if __name__ == "__main__":
    Backups.paxosstored, Backups.paxosctl = (os.path.abspath(sys.argv.pop(1)) for _ in range(2))
    unittest.main()
