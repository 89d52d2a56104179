#!/usr/bin/python3
"""usage: random_changes_test.py PATH/TO/paxosstored PATH/TO/paxosctl [SEED [CHANGES]]

An operator changes a real cluster at random, under load. Each command is killed early, a fault strikes, and the command is
given again. The simulator has an operator of its own: it sees neither paxosctl, nor addresses, nor threads.

The seed chooses the changes and the faults. The timing is the machine's, so a failure may need several runs.
"""

import collections
import itertools
import os
import random
import re
import shutil
import subprocess
import sys
import threading
import time
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "..", "tools"), os.path.join(HERE, "..")]

from live import resp  # noqa: E402
from machines import MachinesTest  # noqa: E402
from timeouts import TIMEOUT  # noqa: E402

ZONES = "abc"
LISTS = [f"list{i}" for i in range(40)]
IDLE = [f"idle{i}" for i in range(200)]  # nobody asks for them before the end
Node = collections.namedtuple("Node", "machine zone")


class Appender(threading.Thread):
    """Appends numbers to lists at any node, each number once."""

    def __init__(self, nodes):
        super().__init__(daemon=True)
        self.nodes, self.stopped = nodes, threading.Event()
        self.acknowledged = []  # (list, its new length, number)

    def run(self):
        numbers = map(str, itertools.count())
        while not self.stopped.wait(0.01):
            commands = [("RPUSH", key, next(numbers)) for key in random.sample(LISTS, 4)]
            try:
                replies = self.nodes.try_once(random.choice(self.nodes.numbers), *commands)
            except OSError:
                continue
            self.acknowledged += [(key, reply, number) for (_, key, number), reply in zip(commands, replies) if not isinstance(reply, resp.RespError)]

    def stop(self):
        self.stopped.set()
        self.join()


class RandomChanges(MachinesTest):
    seed, changes = 1, 5

    def test_nothing_is_lost_and_each_zone_has_one_replica(self):
        self.draw = random.Random(self.seed)
        self.found(f"shards: {self.draw.randint(1, 2)}", ZONES * 2)
        self.members = {node: Node(node, zone) for node, zone in enumerate(ZONES * 2, 1)}
        self.new_ids = itertools.count(7)
        self.nodes.ask(1, *[("HSET", key, "name", key) for key in IDLE], *[("RPUSH", key, "first") for key in LISTS])
        self.nodes.ask(1, *[("LTRIM", key, 0, 0) for key in LISTS])  # `ask` may have repeated them
        load = Appender(self.nodes)
        load.start()
        self.addCleanup(load.stop)
        self.faults = self.shuffled(self.restart_node, self.restart_all, self.lose_disk, self.replace_machine)
        changes = self.shuffled(self.add_node, self.remove_node, self.move_slots, self.rebalance, self.replace_machine)
        for change in itertools.islice(changes, self.changes):
            change()
            self.await_rest()
        load.stop()
        dead = self.draw.choice(ZONES)
        self.nodes.kill(*(self.members.pop(node).machine for node in self.of_zone(dead)))
        self.check_keys(load.acknowledged)

    def shuffled(self, *kinds):
        """Without end; each once before any comes again."""
        while True:
            yield from self.draw.sample(kinds, len(kinds))

    def add_node(self):
        machine = self.new_machine("join", next(self.new_ids), self.draw.choice(ZONES))
        self.change(("add", self.nodes.address(machine)), *self.rivals())

    def remove_node(self):
        node = self.draw.choice([node for node, (_, zone) in self.members.items() if len(self.of_zone(zone)) > 1])
        machine = self.members.pop(node).machine
        self.change(("remove", node), *self.rivals())
        self.wait_until(lambda: self.nodes.running[machine].poll() == 0)
        del self.nodes.running[machine]

    def any_move(self):
        first = self.draw.randrange(15000)
        nodes = [self.draw.choice(self.of_zone(zone)) for zone in self.draw.sample(ZONES, self.draw.randint(1, 3))]
        return "move-slots", *nodes, "--slots", f"{first}-{first + 1000}"

    def move_slots(self):
        self.change(self.any_move())

    def rebalance(self):
        self.change(("rebalance",), *self.rivals())

    def rivals(self):
        """Moves of other operators, who will give up. A change that evens out the zones clears up after them."""
        return [self.any_move() for _ in range(self.draw.randint(0, 2))]

    def replace_machine(self):
        node = self.draw.choice(sorted(self.members)[:-1])  # the newest may not have been added yet
        machine, zone = self.members.pop(node)
        self.nodes.kill(machine)
        self.new_machine("replace", node, zone)

    def of_zone(self, zone):
        return [node for node in self.members if self.members[node].zone == zone]

    def any_machine(self):
        return self.draw.choice(list(self.members.values())).machine

    def new_machine(self, verb, node, zone):
        """It may have the address of one that is gone."""
        machine = self.draw.choice([machine for machine in self.nodes.numbers if machine not in self.nodes.running])
        print(f"{verb}: node {node} of zone {zone} on machine {machine}", flush=True)
        for folder in (self.nodes.data(machine), os.path.dirname(self.nodes.config(machine))):
            shutil.rmtree(folder, ignore_errors=True)
        self.files(verb, machine, node, self.any_machine(), zone=zone if verb == "join" else None)
        self.nodes.start(machine)
        self.nodes.ask(machine, ("PING",))
        self.members[node] = Node(machine, zone)
        return machine

    def restart_node(self):
        machine = self.any_machine()
        self.nodes.kill(machine)
        self.nodes.start(machine)

    def restart_all(self):
        machines = list(self.nodes.running)
        self.nodes.kill(*machines)
        self.nodes.start(*machines)

    def lose_disk(self):
        machine = self.any_machine()
        print(f"machine {machine} loses its disk", flush=True)
        self.nodes.kill(machine)
        shutil.rmtree(self.nodes.data(machine))
        self.nodes.start(machine)

    def command(self, verb, *words):
        return ["cluster", verb, self.nodes.address(self.any_machine()), *map(str, words)]

    def change(self, words, *rivals):
        self.break_off(words, *rivals)
        self.finish(*words)

    def break_off(self, *changes):
        after, fault = self.draw.random() / 2, next(self.faults)
        print(*changes, f"killed after {after:.2f} s; {fault.__name__}", flush=True)
        quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
        operators = [subprocess.Popen([self.paxosctl, *self.command(*words)], **quiet) for words in changes]
        time.sleep(after)
        for operator in operators:
            operator.kill()
            operator.wait()
        fault()

    def finish(self, *words):
        command = self.command(*words)
        deadline = time.monotonic() + TIMEOUT
        while (done := self.run_ctl(*command)).returncode == 1 and time.monotonic() < deadline:  # "try again"
            time.sleep(0.1)
        if done.returncode:
            self.fail(f"exit code {done.returncode}\n{done.stdout}{done.stderr}{self.evidence()}")

    def await_rest(self):
        def keys_of(node):
            return int(re.search(r"\nkeys:(\d+)", self.nodes.ask(self.members[node].machine, ("INFO",))[0])[1])

        file = self.nodes.config(self.any_machine())
        self.wait_until(lambda: self.run_ctl("health", file).returncode == 0)
        self.wait_until(lambda: all(sum(map(keys_of, self.of_zone(zone))) == len(IDLE + LISTS) for zone in ZONES))

    def check_keys(self, acknowledged):
        asked = self.any_machine()
        self.assertEqual(self.nodes.ask(asked, *[("HGET", key, "name") for key in IDLE]), IDLE)
        lists = dict(zip(LISTS, self.nodes.ask(asked, *[("LRANGE", key, 0, -1) for key in LISTS])))
        print(f"{len(acknowledged)} writes were acknowledged")
        self.assertTrue(acknowledged)
        self.assertEqual([(key, number) for key, length, number in acknowledged if lists[key][length - 1 : length] != [number]], [], "lost")
        self.assertEqual([key for key, numbers in lists.items() if len(set(numbers)) < len(numbers)], [], "a write acted twice")


if __name__ == "__main__":
    RandomChanges.binary, RandomChanges.paxosctl = sys.argv[1:3]
    for name, value in zip(("seed", "changes"), sys.argv[3:]):
        setattr(RandomChanges, name, int(value))
    unittest.main(argv=sys.argv[:1])
