"""Prints the table that `tools/cluster status` shows."""

from live import resp, table

# Each column is (field of a node's INFO, title).
_COLUMNS = [
    ("incarnation", "starts"),
    ("uptime_in_seconds", "up s"),
    ("peers_up", "peers up"),
    ("keys", "keys"),
    ("reads", "reads"),
    ("writes", "writes"),
    ("catch_ups", "caught up"),
]


def _row(node):
    pid = node.process.pid()
    if pid is None:
        return [node.number, node.port, "-", "stopped"] + ["-"] * len(_COLUMNS)
    try:
        said = resp.info(node.port)
        return [node.number, node.port, pid, "answers"] + [said.get(key, "-") for key, _ in _COLUMNS]
    except (OSError, resp.RespError):
        return [node.number, node.port, pid, "silent"] + ["-"] * len(_COLUMNS)


def show(cluster):
    rows = [["node", "port", "pid", "state"] + [title for _, title in _COLUMNS]]
    print(table.text(rows + [_row(node) for node in cluster.nodes], right_from=0))
    print(f"logs and data: {cluster.folder}/node-*")
