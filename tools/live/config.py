"""Generates a node's configuration file, in the format that net/node/config.proto defines."""

HOST = "127.0.0.1"
# Peer ports are this far above the client ports, so that the two ranges do not overlap.
PEER_PORT_OFFSET = 1000
# A node fills each segment with zeros in advance, so small segments suit a disk that holds all nodes.
SMALL_SEGMENTS = 'store { segment_size: "16MiB" }\n'


def zones(nodes):
    """Returns the zone name of each node of a cluster with `nodes` nodes. Up to five nodes have no zones, so each name
    is None."""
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
