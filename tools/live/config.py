"""A node's configuration file, as net/node/config.proto has it."""

import os

HOST = "127.0.0.1"
# Where the nodes speak to each other: far enough above the clients' ports to stay clear of them.
PEER_PORT_OFFSET = 1000


def zones(nodes):
    """The name of each node's zone; None where a cluster of so many nodes has no zones."""
    return ["abc"[i % 3] if nodes > 5 else None for i in range(nodes)]


def _quoted(text):
    return '"' + text.replace("\\", "\\\\").replace('"', '\\"') + '"'


def text(node, nodes, small_segments=True):
    """The file of `node`, one of `nodes`. Segments are written full of zeros beforehand: small ones suit a machine that
    holds all nodes."""
    lines = [
        f"# Node {node.number} of a local cluster, written anew by each start; paxosstored --help names all fields.",
        'cluster: "local"',
        f"self: {node.number}",
        f"data_dir: {_quoted(os.path.join(node.folder, 'data'))}",
    ]
    for other in nodes:
        zone = f' zone: "{other.zone}"' if other.zone else ""
        lines.append(f'nodes {{ id: {other.number} host: "{HOST}" peer_port: {other.peer_port} resp_port: {other.port}{zone} }}')
    if small_segments:
        lines.append('store { segment_size: "16MiB" }')
    return "\n".join(lines) + "\n"
