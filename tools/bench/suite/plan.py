"""What tools/bench/store measures: the rows of its table, in their order."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Row:
    command: str
    clients: int
    pipeline: int = 1
    spread: bool = False
    keys: int = 10000
    value_bytes: int = 100
    in_turn: bool = False

    def label(self):
        words = ["SET new keys" if self.command == "insert" else self.command.upper(), f"{self.clients} client" + "s" * (self.clients > 1)]
        words[-1] += " in turn" if self.in_turn else ""
        words += [f"pipelined by {self.pipeline}"] if self.pipeline > 1 else []
        words += ["over all nodes"] if self.spread else []
        words += ["one key"] if self.keys == 1 else []
        words += [f"{self.value_bytes // 1024} KiB"] if self.value_bytes > 1024 else []
        return ", ".join(words)

    def suits(self, system):
        """Returns whether `system` can run this row. etcd has no pipelines and no INCR. A server given with --server is
        only expected to serve SET and GET on one port."""
        if self.pipeline > 1 and system.protocol != "resp":
            return False
        return self.command in system.commands and (not self.spread or len(system.ports()) > 1)


# The rows that insert new keys come last, because anti-entropy keeps comparing those keys in the background afterwards.
ROWS = (
    *(Row(command, clients, pipeline) for command in ("set", "get") for clients, pipeline in ((1, 1), (16, 1), (64, 1), (256, 1), (64, 16))),
    Row("incr", 64), Row("incr", 64, keys=1),
    Row("get", 64, spread=True), Row("set", 64, spread=True),
    Row("set", 1, keys=1), Row("set", 3, spread=True, keys=1, in_turn=True),
    Row("set", 64, keys=1000, value_bytes=10 << 10), Row("get", 64, keys=1000, value_bytes=10 << 10),
    Row("insert", 1), Row("insert", 64),
)
