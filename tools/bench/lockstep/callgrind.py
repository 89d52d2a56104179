"""Reads a profile of callgrind, and charges each cost to the nearest function of this project on the stack."""

import collections
import functools
import re

COMMAND = ["valgrind", "--quiet", "--tool=callgrind", "--instr-atstart=no", "--separate-callers=6", "--separate-recs=1",
           "--collect-systime=yes", "--vgdb=no", "--callgrind-out-file=node-%q{LOCKSTEP_SEED}/profile"]
DUMP = "profile.1"

# A source file belongs to the first layer whose pattern matches its path. Other files, such as core/base, are libraries.
LAYERS = {
    "resp": r"net/resp/",
    "server": r"net/server/",
    "forward": r"core/forward/",
    "model": r"core/(model/|elements/|paxoslog/request_window)",
    "rows": r"core/(replica/rows/|paxoslog/row\.)",
    "requests": r"core/replica/requests/",
    "wire": r"core/(wire/|messages/|paxos/value\.)|net/transport/",
    "protocol": r"core/(replica/protocol|paxoslog|paxos)/",
    "members": r"core/(replica/membership|peers|cluster)/",
    "objects": r"core/replica/",
    "hints": r"storage/entries/hint_",
    "cleaner": r"storage/entries/cleaner",
    "engines": r"storage/(engines|engine_log|lsm|bitcask|main_delta)/",
    "storage": r"storage/",
    "loop": r"net/(asio|node|system)/",
}
_ALLOCATOR = re.compile(r"operator new|(malloc|calloc|realloc|aligned_alloc|posix_memalign)$")

# `function` is the function of this project that is charged. `callee` is the function that actually ran.
Cost = collections.namedtuple("Cost", "layer function callee instructions allocations syscalls")


@functools.cache
def _layer_of_file(path):
    if path.startswith("/usr/include/"):
        return None
    return next((layer for layer, pattern in LAYERS.items() if re.search(rf"(^|/)({pattern})", path)), None)


class Profile:
    """The format is described at https://valgrind.org/docs/manual/cl-format.html. A stack is a tuple of function
    names, with the innermost first."""

    def __init__(self, lines):
        self._instructions, self._syscalls = collections.Counter(), collections.Counter()  # These count by stack.
        self._callers = collections.defaultdict(collections.Counter)  # This counts the calls of a stack by calling stack.
        self._files = collections.defaultdict(collections.Counter)  # This counts the instructions of a function by file.
        self._read(lines)
        self._layers = {function: self._layer_of(files) for function, files in self._files.items()}

    def _read(self, lines):
        files, stacks = {}, {}
        file = stack = callee = None
        for line in (lines := iter(lines)):
            if re.match(r"[-+*\d]", line):
                instructions, syscalls, *_ = *map(int, line.split()[1:]), 0, 0
                self._instructions[stack] += instructions
                self._syscalls[stack] += syscalls
                self._files[stack[0]][file] += instructions
            elif calls := re.match(r"calls=(\d+)", line):
                self._callers[callee][stack] += int(calls[1])
                next(lines)  # The next line repeats the cost of the callee.
            elif named := re.match(r"(c?)fn=(\S+) ?(.*)", line):
                callee = stacks.setdefault(named[2], tuple(named[3].split("'")))
                stack = stack if named[1] else callee
            elif named := re.match(r"(c?)f[lie]=(\S+) ?(.*)", line):
                path = files.setdefault(named[2], named[3])
                file = file if named[1] else path

    @staticmethod
    def _layer_of(files):
        """Inlining mixes files in a function. Source files decide before headers, so a closure belongs to its author."""
        ours = [(path.endswith(".cc"), count, path) for path, count in files.items() if _layer_of_file(path)]
        return _layer_of_file(max(ours)[2]) if ours else None

    def _owner(self, stack):
        """Returns (layer, function). A stack that holds only library code is extended by its most frequent caller."""
        seen = set()
        while True:
            seen.add(stack)
            for function in stack:
                if self._layers.get(function):
                    return self._layers[function], function
            callers = [caller for caller, _ in self._callers[stack].most_common() if caller not in seen]
            if not callers:
                return "loop", stack[-1]
            stack = callers[0]

    def costs(self):
        for stack, instructions in self._instructions.items():
            if any("Uncounted" in function for function in stack):
                continue
            allocates = _ALLOCATOR.match(stack[0]) and not any(map(_ALLOCATOR.match, stack[1:]))
            callee = next((function for function in stack if function != "syscall"), stack[0])
            yield Cost(*self._owner(stack), callee, instructions, self._callers[stack].total() if allocates else 0, self._syscalls[stack])
