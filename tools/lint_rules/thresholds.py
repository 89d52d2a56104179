"""Checks that each limit of the node and of paxosctl is a THRESHOLD (core/base/threshold.h), so that the simulator crosses it."""

import re

from lint_rules.tree import Finding, line_of

FIXED = "tools/lint_rules/fixed_limits.txt"
_PRODUCT = ("core", "storage", "net", "tools/paxosctl", "tools/paxosstored")
# The simulator replaces this code.
_NOT_SIMULATED = ("net/asio/", "net/system/", "storage/posix/")
_NUMBERS = re.compile(r"\bconstexpr (?:size_t|ptrdiff_t|u?int(?:32_t|64_t)?|Duration) (k\w+ =[^;]*);")
_COMPARED = re.compile(r"(?: [<>]=? (?:\w+ \* )?|std::min\b[^;?]*?, )(?:\w+::)*(k[A-Z]\w*)")
_LIMIT_NAME = re.compile(r"(Max|AtOnce|Kept|Page)$")
_LAYOUT_NAME = re.compile(r"Format|Version$|(Header|Lead|Prefix)Bytes$|NumbersMax$")


def _limits(tree):
    """Yields (path, name, line) for each numeric constant that is named like a limit, or with which an amount is compared."""
    compared = {path: set(_COMPARED.findall(tree.code(path))) for path in tree.cpp(*_PRODUCT) if not path.startswith(_NOT_SIMULATED)}
    anywhere = set().union(*compared.values())
    for path, here in compared.items():
        for found in _NUMBERS.finditer(tree.code(path)):
            for name in re.findall(r"(k\w+) =", found[1]):
                is_limit = _LIMIT_NAME.search(name) or name in (anywhere if path.endswith(".h") else here)
                if is_limit and not _LAYOUT_NAME.search(name):
                    yield path, name, line_of(tree.code(path), found.start())


class UndeclaredThreshold:
    name = "threshold"
    about = "a constant that limits a size, count or age is a THRESHOLD, or is listed with the reason why it is fixed"

    def check(self, tree):
        lines = tree.text(FIXED).split("\n") if FIXED in tree.files else []
        fixed = {(line.split()[0], name): number for number, line in enumerate(lines, start=1)
                 if not line.startswith("#") for name in line.split()[1:]}
        unused = dict(fixed)
        for path, name, line in _limits(tree):
            unused.pop((path, name), None)
            if (path, name) not in fixed:
                yield Finding(path, line, self.name, f"the simulator cannot lower the limit {name}",
                              f"declare it with THRESHOLD (core/base/threshold.h), or list it in {FIXED}")
        for (path, name), number in unused.items():
            yield Finding(FIXED, number, self.name, f"{path} has no fixed limit {name}", "remove the name")


RULES = [UndeclaredThreshold()]
