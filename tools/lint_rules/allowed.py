"""Applies the exceptions to the lint rules. They are all listed in one file, so that each of them is visible."""

import os

from lint_rules.tree import Finding

LIST = "tools/lint_rules/allowed.txt"


def _entries(tree):
    """Yields (line number, rule, path, reason) for each entry in the tree's list of exceptions."""
    if not os.path.exists(os.path.join(tree.root, LIST)):
        return
    for number, line in enumerate(tree.text(LIST).split("\n"), start=1):
        if line.strip() and not line.startswith("#"):
            rule, path, reason = (line.split(None, 2) + ["", ""])[:3]
            yield number, rule, path, reason


def without_exceptions(tree, findings, whole):
    """Returns `findings` without the allowed ones. Adds a finding for each exception that gives no reason and, if
    `whole` (all rules ran), for each exception that is unused."""
    left = list(findings)
    for number, rule, path, reason in _entries(tree):
        kept = [f for f in left if (f.rule, f.path) != (rule, path)]
        if not reason:
            left.append(Finding(LIST, number, "allowed", f"gives no reason for {rule} in {path}", "write RULE PATH why"))
        elif whole and len(kept) == len(left):
            left.append(Finding(LIST, number, "allowed", f"allows {rule} in {path}, which has none", "remove the line"))
        else:
            left = kept
    return left
