"""Checks which directories may include which others. The table below encodes the layers of the design."""

import re

from lint_rules.tree import Finding

# In MAY_INCLUDE, the longest directory that is a prefix of a path applies. A directory may always include itself.
# The values name directories or single headers.
_CORE = ("core/base", "core/runtime", "core/paxos", "core/paxoslog")
_DATA = (*_CORE, "core/elements", "core/model")
_PEERS = (*_DATA, "core/messages", "core/cluster", "core/peers")
_CONTEXT = (*_PEERS, "core/replica/protocol", "core/replica/context")
_ELEMENTS = (*_CONTEXT, "core/replica/objects", "core/replica/elements")
# Of the store, the sources of the simulator library use only these macros.
_RUNTIME = ("core/base/check.h", "core/base/planted_bug.h", "core/base/status_macros.h", "sim/lib/runtime")
_KERNEL = (*_RUNTIME, "sim/lib/kernel")
_MACHINES = (*_KERNEL, "sim/lib/network", "sim/lib/disk", "sim/lib/machines")
_RUN = (*_MACHINES, "sim/lib/faults", "sim/lib/trace", "sim/lib/run")
_LIBRARY = (*_RUN, "sim/lib/streams", "sim/lib/shrink", "sim/lib/check", "sim/lib/process", "sim/lib/system", "sim/lib/test")
_SIM = ("core", "storage", "sim")
# These folders use processes, sockets or real time. Within sim/, only a layer that names one of them may include it.
_OUTSIDE_RUNS = ("sim/lib/os", "sim/lib/campaign", "sim/lib/commands",
                 "sim/store/run/subject", "sim/store/run/bugs", "sim/store/real", "sim/store/real/calibrate")
_CAMPAIGN = (*_RUN, "sim/lib/check", "sim/lib/os", "sim/lib/shrink", "sim/lib/campaign")
# An installed header counts as part of the folder of sim/lib that implements it. All others count as part of sim/lib/test.
_INSTALLED = {
    "kernel": "buggify check_guard counts decisions determinism_hash event_queue io_errors judge observers sim_executor sim_random",
    "network": "sim_network",
    "disk": "sim_disk sim_disk_file sim_disk_writeback detail/sim_disk_syncs",
    "machines": "disk_faults host milestone simulation",
    "streams": "stream_options",
    "faults": "families fault injector planner",
    "check": "evidence register_history search steps detail/frontier",
    "trace": "recorder story_text trace",
    "run": "case performance run_result",
    "shrink": "minimise",
    "os": "os",
    "campaign": "campaign catalogue run_record statistics",
    "commands": "commands",
    "process": "node process show detail/guard",
    "system": "computer",
    "properties": "generators properties rapidcheck",
}
MAY_INCLUDE = {
    "core/base": ("sim/lib/runtime",),
    "core/runtime": ("core/base", "sim/lib/runtime"),
    "core/paxos": ("core/base",),
    "core/paxoslog": _CORE,
    "core/elements": ("core/base", "core/runtime"),
    "core/model": _DATA,
    "core/messages": _DATA,
    "core/wire": (*_DATA, "core/messages"),
    "core/cluster": (*_DATA, "core/messages"),
    "core/peers": _PEERS,
    "core/replica/protocol": (*_DATA, "core/messages"),
    "core/replica/context": _CONTEXT,
    "core/replica/objects": _CONTEXT,
    "core/replica/elements": _ELEMENTS,
    "core/replica/requests": _ELEMENTS,
    "core/replica/rows": (*_ELEMENTS, "core/replica/requests"),
    "core/replica/ranges": _ELEMENTS,
    "core/replica/repair": (*_ELEMENTS, "core/replica/ranges"),
    "core/replica/membership": (*_ELEMENTS, "core/replica/requests", "core/replica/ranges",
                                "core/replica/repair"),
    "core/replica": _PEERS,
    "core/forward": (*_PEERS, "core/replica"),
    "storage": ("core",),
    "net": ("core", "storage"),
    # The shard host and the settings use no sockets, so the simulator can use them too.
    "net/node/host": ("core", "storage"),
    "net/node/settings": ("core", "storage"),
    # These parts of the simulator know nothing of PaxosStore.
    "sim/lib/runtime": _RUNTIME,
    "sim/lib/kernel": _KERNEL,
    "sim/lib/network": _KERNEL,
    "sim/lib/disk": _KERNEL,
    "sim/lib/machines": _MACHINES,
    "sim/lib/streams": _MACHINES,
    "sim/lib/faults": _MACHINES,
    "sim/lib/trace": _RUN,
    "sim/lib/run": _RUN,
    "sim/lib/shrink": _RUN,
    "sim/lib/process": (*_RUN, "sim/lib/streams"),
    "sim/lib/system": (*_RUN, "sim/lib/streams", "sim/lib/process"),
    "sim/lib/test": (*_LIBRARY, "sim/lib/os"),
    "sim/lib/posix": _LIBRARY,
    "sim/lib/properties": _LIBRARY,
    "sim/lib/check": _RUNTIME,
    "sim/lib/os": _RUNTIME,
    "sim/lib/campaign": (*_RUN, "sim/lib/os"),
    "sim/lib/reports": _CAMPAIGN,
    "sim/lib/commands": (*_CAMPAIGN, "sim/lib/reports"),
    "sim/lib/package": (*_LIBRARY, "sim/lib/commands"),
    "sim": ("core", "storage"),
    "sim/store/shards": ("core", "storage", "sim", "net/node/host"),
    "sim/store/shards/guest": ("core", "storage", "sim", "net/node/settings"),
    # The judge of whole nodes knows their configuration format and RESP, and none of their code.
    "sim/store/nodes": (*_SIM, "net/node/config.pb.h", "net/node/settings"),
    # The check of the settings calls their parser, and judges its result.
    "sim/store/nodes/mistakes": (*_SIM, "net/node/config.h", "net/node/config.pb.h", "net/node/settings"),
    "sim/store/clients": (*_SIM, "net/resp", "net/tls/tls_stream.h"),
    "sim/store/nodes/operator": (*_SIM, "net/client", "net/resp", "net/tls/tls_stream.h"),
    "sim/store/run/subject": (*_SIM, "sim/lib/os", "sim/lib/campaign"),
    "sim/store/run/bugs": (*_SIM, "sim/lib/os", "sim/lib/campaign", "sim/store/run/subject"),
    "sim/store/real": (*_SIM, "sim/lib/os", "sim/lib/campaign", "net"),
    "sim/store/real/calibrate": (*_SIM, "sim/lib/os", "sim/store/real", "net"),
    "scenarios": ("core", "storage", "net", "sim"),
    "reports": ("core", "storage", "net", "sim", "scenarios"),
    "tools/paxosstored": ("core", "storage", "net"),
    "tools": ("core", "storage", "net", "sim", "scenarios", "reports"),
    "tests": ("core", "storage", "net", "sim", "scenarios", "reports", "tools"),
}
_TOPS = {folder.split("/")[0] for folder in MAY_INCLUDE}


def _place_of(path):
    """Returns `path`, or for an installed header a path in the folder that implements it."""
    installed = re.fullmatch(r"(?:sim/include/)?paxsim/(.*)\.h", path)
    if not installed:
        return path
    if installed[1].startswith("runtime/"):
        return f"sim/lib/{installed[1]}.h"
    folder = next((folder for folder, names in _INSTALLED.items() if installed[1] in names.split()), "test")
    return f"sim/lib/{folder}/{installed[1]}.h"


def layer_of(path):
    """Returns the key of MAY_INCLUDE that `path` belongs to, or "" if there is none."""
    owners = [folder for folder in MAY_INCLUDE if path.startswith(folder + "/")]
    return max(owners, key=len, default="")


def _allowed(layer, included):
    if included.startswith("sim/lib/runtime/") and {"core", "core/runtime"} & set(MAY_INCLUDE[layer]):
        return True
    if layer.split("/")[0] == "sim" and layer_of(included) in _OUTSIDE_RUNS:
        return layer_of(included) in (layer, *MAY_INCLUDE[layer])
    return any((included + "/").startswith(folder + "/") for folder in (layer, *MAY_INCLUDE[layer]))


class IncludeDirection:
    name = "include-direction"
    about = "core <- storage <- net, sim <- scenarios, reports <- tools; the folders of core and of core/replica are layers too"

    def check(self, tree):
        for path in tree.cpp():
            layer = layer_of(_place_of(path))
            for number, line in tree.lines(path) if layer else ():
                include = re.match(r'\s*#\s*include\s*(?:"|<(?=paxsim/))([^">]+)', line)
                if include:
                    yield from self._judge(path, number, layer, include.group(1))

    def _judge(self, path, number, layer, included):
        if "/" not in included or included.startswith("."):
            yield Finding(path, number, self.name, f'includes "{included}"', "write the path from the root of the tree")
        elif (path.startswith(("sim/store/", "sim/examples/")) and included.startswith(("sim/lib/", "sim/include/"))
              or path.startswith("sim/include/") and included.split("/")[0] in _TOPS):
            yield Finding(path, number, self.name, f'includes "{included}", which users of the library do not have',
                          "include <paxsim/...>, and move what is missing to sim/include/paxsim")
        elif _place_of(included).split("/")[0] in _TOPS and not _allowed(layer, _place_of(included)):
            known = ", ".join(MAY_INCLUDE[layer]) or "nothing else"
            yield Finding(path, number, self.name, f'{layer} includes "{included}"',
                          f"{layer} knows only itself and {known}: declare the interface it needs on its own side")


class PosixDoor:
    name = "posix-door"
    about = "the rest of storage/ does not know storage/posix: it is handed a Disk"

    def check(self, tree):
        for path in tree.cpp("core", "storage", "sim"):
            for number, line in tree.lines(path) if not path.startswith("storage/posix/") else ():
                if re.match(r'\s*#\s*include\s*"storage/posix/', line):
                    yield Finding(path, number, self.name, "includes storage/posix", "take a Disk* (core/runtime/runtime.h)")


class IndependentReference:
    name = "independent-reference"
    about = "the reference model and the checker of histories use no evaluation code of core/model"

    # The model may use only the standard library, Lua and the plain data of a reply. The checker also reads commands.
    _MODEL_MAY_INCLUDE = re.compile(r'<\w+>|<lua5\.1/lua\.hpp>|"sim/store/model/reference/\w+\.h"|"core/model/reply\.h"')
    _CHECKER_MAY_INCLUDE = re.compile(r'"core/model/(reply|command|command_table)\.h"|"(?!core/model/).*"|<.*>')
    # The allowed headers also declare these evaluation functions, so calls to them are checked separately.
    _EVALUATES = re.compile(r"\b(Evaluate|ContentOf|RemoveExpired|Bulks|FirstBulk)\s*\(|(->|\.)evaluate\b")
    _ADVICE = "a mistake in shared code would be on both sides of the comparison: write it anew in sim/store/model/reference"

    def check(self, tree):
        for path in tree.cpp("sim"):
            if not path.startswith(("sim/store/model/reference/", "sim/store/model/history/", "sim/lib/check/")) or "/export/" in path:
                continue
            allowed = self._MODEL_MAY_INCLUDE if path.startswith("sim/store/model/reference/") else self._CHECKER_MAY_INCLUDE
            for number, line in tree.lines(path):
                include = re.match(r'\s*#\s*include\s*([<"][^>"]+[>"])', line)
                if include and not allowed.fullmatch(include.group(1)):
                    yield Finding(path, number, self.name, f"includes {include.group(1)}", self._ADVICE)
                elif self._EVALUATES.search(line):
                    yield Finding(path, number, self.name, "calls code of the store's commands", self._ADVICE)


RULES = [IncludeDirection(), PosixDoor(), IndependentReference()]
