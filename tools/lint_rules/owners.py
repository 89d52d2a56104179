"""Checks that only the owning layer of core/replica uses the fields of each part of an Object
(core/replica/objects/object_parts.h)."""

import re

from lint_rules.tree import Finding

_PARTS = "core/replica/objects/object_parts.h"
_OWNED = re.compile(r"// Owned by (\w+)/.*?\nstruct (\w+)Part \{(.*?)\n\};", re.S)
# These files define the queries and the invariants of Object, which span all parts.
_WHOLE = {"core/replica/objects/object.h", "core/replica/objects/invariants.cc"}


class StateOwner:
    name = "state-owner"
    about = "only the layer that owns a part of an Object names its fields"

    def check(self, tree):
        for owner, part, body in _OWNED.findall(tree.text(_PARTS)) if _PARTS in tree.files else ():
            fields = "|".join(re.findall(r"(\w+)(?: = [^;]*)?[,;]", re.sub(r"//.*", "", body)))
            use = re.compile(rf"(?:\.|->){part.lower()}\.(?:{fields})\b")
            for path in tree.cpp():
                if not path.startswith("core/") or path.startswith(f"core/replica/{owner}/") or path in _WHOLE:
                    continue
                for number, line in tree.lines(path):
                    if use.search(line):
                        yield Finding(path, number, self.name, f"this state belongs to core/replica/{owner}",
                                      "use a method of Object, or move the code to the owner")


RULES = [StateOwner()]
