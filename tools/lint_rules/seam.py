"""Checks that deterministic code uses threads, files, clocks, the environment and randomness only through
paxsim/runtime."""

import re

from lint_rules.tree import Finding

# The rules cover core/, storage/ and the runtime that they share with the simulator (SEAM), except for the files that call
# the operating system or serve only the command lines of programs (WORLD).
SEAM = ("core", "storage", "sim/lib/runtime", "sim/include/paxsim/runtime")
WORLD = ("storage/posix/", "sim/lib/runtime/standard_streams.cc", "sim/lib/runtime/command_line.cc",
         "sim/include/paxsim/runtime/command_line.h", "sim/lib/runtime/progress_line.cc",
         "sim/include/paxsim/runtime/progress_line.h")
# The simulator may open files and measure time, but its randomness and iteration order must depend only on its seed.
DETERMINISTIC = SEAM + ("sim",)

_EXECUTOR = "a shard is one thread: post to paxsim/runtime/executor.h"
_CLOCK = "ask a Clock, and keep times as paxsim/runtime/time.h has them"
_DISK = "go through paxsim/runtime/disk.h"
_NETWORK = "go through paxsim/runtime/network.h"
_RANDOM = "draw from paxsim/runtime/random.h"
_ORDER = "take absl::flat_hash_map for look-ups alone, boost::container::flat_map or absl::btree_map to go through"
_WORDS = "return a Status or tell the observer; logging belongs to net/ and tools/"
_OPTIONS = "pass it in an options struct"

# Each entry is (directories, pattern of the forbidden headers, what to do instead).
_HEADERS = [
    (SEAM, r"thread|mutex|shared_mutex|atomic|stdatomic\.h|condition_variable|future|stop_token|semaphore|latch|barrier"
           r"|pthread\.h|absl/synchronization/.*|boost/(thread|lockfree|atomic)[/.].*", _EXECUTOR),
    (SEAM, r"chrono|ctime|time\.h|sys/time\.h|absl/time/.*|boost/(chrono|date_time)[/.].*", _CLOCK),
    (SEAM, r"filesystem|fstream|fcntl\.h|unistd\.h|dirent\.h|sys/(stat|mman|uio|file)\.h|boost/filesystem[/.].*", _DISK),
    (SEAM, r"sys/(socket|epoll)\.h|netinet/.*|arpa/.*|netdb\.h|poll\.h|boost/(asio|beast)[/.].*", _NETWORK),
    (SEAM, r"iostream|syslog\.h|spdlog/.*", _WORDS),
    (DETERMINISTIC, r"random|sys/random\.h|absl/random/.*|boost/random[/.].*", _RANDOM),
    (DETERMINISTIC, r"unordered_map|unordered_set", _ORDER),
]

# Each entry is (directories, pattern of the forbidden free functions and types, what to do instead).
_CALLS = [
    (SEAM, r"std::(thread|jthread|mutex|atomic|async|this_thread)|pthread_\w+|fork|sleep|usleep|nanosleep", _EXECUTOR),
    (SEAM, r"time|clock|clock_gettime|gettimeofday|localtime|gmtime|mktime|absl::Now|std::chrono", _CLOCK),
    (SEAM, r"fopen|open|openat|creat|unlink|mkdir|fsync|fdatasync|mmap|std::filesystem", _DISK),
    (SEAM, r"socket|accept4|epoll_\w+|recvfrom|sendto|getaddrinfo", _NETWORK),
    (SEAM, r"getenv|secure_getenv|setenv|system", _OPTIONS),
    (SEAM, r"std::(cout|cerr|clog)|printf|fprintf|puts|fputs", _WORDS),
    (DETERMINISTIC, r"rand|srand|rand_r|random|drand48|lrand48|getrandom|getentropy|arc4random"
                    r"|std::(random_device|mt19937|mt19937_64|default_random_engine|shuffle|sample|\w+_distribution)", _RANDOM),
    (DETERMINISTIC, r"std::hash", "hash bytes by a function of our own: std::hash may differ between builds"),
]

_FLOAT = re.compile(r"\b(float|double)\b")


def _inside(path, folders):
    return path.startswith(tuple(folder + "/" for folder in folders)) and not path.startswith(WORLD)


class ForbiddenInclude:
    name = "seam-include"
    about = "core/ and storage/ include no header that reaches outside the seam; sim/ none that brings chance or hashed order"

    def check(self, tree):
        table = [(folders, re.compile(rf"(?:{headers})$"), advice) for folders, headers, advice in _HEADERS]
        for path in tree.cpp(*DETERMINISTIC):
            for number, line in tree.lines(path):
                include = re.match(r'\s*#\s*include\s*[<"]([^>"]+)[>"]', line)
                for folders, headers, advice in table if include else ():
                    if _inside(path, folders) and headers.match(include.group(1)):
                        yield Finding(path, number, self.name, f"includes <{include.group(1)}>", advice)


class ForbiddenCall:
    name = "seam-call"
    about = "core/ and storage/ call nothing of the operating system; sim/ has no chance but its seed's"

    def check(self, tree):
        # Match only free functions. x.time() and T::open() are members, and `Type name(` is a declaration.
        table = [
            (folders, re.compile(rf"(?<![\w.:>])(?:(?:std)?::)?({names})\b"), advice) for folders, names, advice in _CALLS
        ]
        for path in tree.cpp(*DETERMINISTIC):
            for number, line in tree.lines(path):
                for folders, names, advice in table if not line.lstrip().startswith("#") else ():
                    for use in names.finditer(line) if _inside(path, folders) else ():
                        if self._is_use(line, use):
                            yield Finding(path, number, self.name, f"uses {use.group(1)}", advice)

    @staticmethod
    def _is_use(line, use):
        if "::" in use.group(1):
            return True
        before = re.search(r"([\w>&*]+)\s+$", line[: use.start()])
        declares = before and before.group(1) not in ("return", "else", "case", "do") and not before.group(1) in "&*>"
        return not declares and re.match(r"\s*\(", line[use.end() :]) is not None


class FloatingPoint:
    name = "seam-float"
    about = "core/ and storage/ decide nothing with floating point"

    def check(self, tree):
        for path in tree.cpp(*SEAM):
            for number, line in tree.lines(path):
                kind = _FLOAT.search(line)
                if kind and _inside(path, SEAM):
                    yield Finding(path, number, self.name, f"uses {kind.group(1)}",
                                  "use integers, a probability as a ratio of two")


class TestSwitch:
    name = "test-switch"
    about = "the node and paxosctl cannot switch on a planted bug or a buggify point, or lower a threshold"
    _macros = ("core/base/planted_bug.h", "core/base/planted_bug.cc", "core/base/buggify.h", "core/base/sometimes.h",
               "core/base/threshold.h", "sim/include/paxsim/runtime/hooks.h")

    def check(self, tree):
        for path in tree.cpp(*SEAM, "net", "tools/paxosctl", "tools/paxosstored"):
            for number, line in tree.lines(path) if path not in self._macros else ():
                if use := re.search(r"internal_(planted_bug|buggify|sometimes|threshold)", line):
                    yield Finding(path, number, self.name, f"uses {use[0]}", "use only PLANTED_BUG, BUGGIFY, THRESHOLD and SOMETIMES")


RULES = [ForbiddenInclude(), ForbiddenCall(), FloatingPoint(), TestSwitch()]
