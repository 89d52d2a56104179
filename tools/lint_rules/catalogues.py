"""Checks that planted bugs and rare branches match their catalogues. The code refers to them only by the hash of their
names (paxsim/runtime/hash.h), so the compiler cannot check this."""

import re

from lint_rules.tree import Finding, line_of

# Maps each catalogue to two patterns: one for its entries, and one for their uses in the code.
_CATALOGUES = {
    "core/base/planted_bugs.def": (r"\bPAXOSSTORE_BUG\((\w+)", r'\b(?:PLANTED_BUG|MUTATE)\(\s*(\w+)\b|\b(?:RULE|TRIGGER|STEP)\([^;]*?,\s*(k\w+)\)|\bBugNamed\("(\w+)"\)'),
    "core/base/buggify.def": (r"\bPAXOSSTORE_BUGGIFY\((\w+)", r"\bBUGGIFY\((\w+)\)"),
    "core/base/sometimes.def": (r"\bPAXOSSTORE_SOMETIMES\((\w+)", r"\bSOMETIMES\((\w+)\)|\bSOMETIMES_IF\([^;]*?,\s*(\w+)\);"),
    "sim/store/run/thresholds.def": (r"\bPAXOSSTORE_(?:THRESHOLD|SETTING)\((\w+)", r"\b(?:THRESHOLD|CROSSES|IS_LOWERED)\(\s*(\w+)"),
}
# These headers define the macros, so a match in them is not a use.
_HEADERS = {"core/base/planted_bug.h", "core/base/buggify.h", "core/base/sometimes.h", "core/base/threshold.h"}


class Catalogues:
    name = "catalogue"
    about = "planted bugs, buggify points, thresholds and rare branches that the code names are in their catalogue, and the other way round"

    def check(self, tree):
        for catalogue, (entry, use) in _CATALOGUES.items():
            if catalogue not in tree.files:
                continue
            listed = {found.group(1): line_of(tree.text(catalogue), found.start())
                      for found in re.finditer(entry, tree.text(catalogue)) if found.group(1) != "name"}
            used = set()
            for path in tree.cpp():
                if path in _HEADERS:
                    continue
                for found in re.finditer(use, tree.text(path)):
                    name = found.group(found.lastindex)
                    if not path.startswith("tests/"):
                        used.add(name)
                    if name.startswith("k") and name not in listed:
                        yield Finding(path, line_of(tree.text(path), found.start()), self.name,
                                      f"{name} is not in {catalogue}", "list it there, in words")
            for name in listed.keys() - used:
                yield Finding(catalogue, listed[name], self.name, f"nothing is guarded by {name}", "strike it out")


RULES = [Catalogues()]
