"""A node's configuration file, as net/node/config.proto has it."""

HOST = "127.0.0.1"
# Where the nodes speak to each other: far enough above the clients' ports to stay clear of them.
PEER_PORT_OFFSET = 1000
# A node fills each segment with zeros in advance, so small segments suit a disk that holds all nodes.
SMALL_SEGMENTS = 'store { segment_size: "16MiB" }\n'


def zones(nodes):
    """The name of each node's zone; None where a cluster of so many nodes has no zones."""
    return ["abc"[i % 3] if nodes > 5 else None for i in range(nodes)]


def _quoted(text):
    return '"' + text.replace("\\", "\\\\").replace('"', '\\"') + '"'


def text(node, nodes, name, settings):
    """Returns the file of `node`, one of the `nodes` of the cluster `name`. `settings` is appended as it is."""
    lines = [
        f"# Node {node.number} of a local cluster, written anew by each start; paxosstored --help names all fields.",
        f"cluster: {_quoted(name)}",
        f"self: {node.number}",
        f"data_dir: {_quoted(node.data)}",
    ]
    for other in nodes:
        more = f' zone: "{other.zone}"' if other.zone else ""
        more += f" metrics_port: {other.metrics_port}" if other.metrics_port else ""
        lines.append(f'nodes {{ id: {other.number} host: "{HOST}" peer_port: {other.peer_port} resp_port: {other.port}{more} }}')
    return "\n".join([*lines, settings, ""])
