"""How long tests wait: PAXOSSTORE_SLOWNESS times as long, where sanitizers make everything slow."""

import os

SLOWNESS = int(os.environ.get("PAXOSSTORE_SLOWNESS", "1"))
# These two limits only end a test that hangs, so they are far above what a slow machine needs.
TIMEOUT = 120.0 * SLOWNESS  # for something to happen
ANSWER = 30.0 * SLOWNESS  # for one answer of a node
REQUESTS = f'consensus {{ request_timeout: "{3 * SLOWNESS}s" }}\n'  # as long the nodes try, in their configuration
BUSY_PEERS = f"peers {{ silent_heartbeats: {6 * SLOWNESS} }}"  # where one command takes long, its node is not given up sooner
