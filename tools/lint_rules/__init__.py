"""The lint rules. Each is an object with a name, a one-sentence description (`about`) and a `check` method.

ALL is what tools/lint runs. To add a rule, write it in one of the files here, add it to ALL, and show it firing in
tests/tools/lint_test.py; the test fails for a rule that has no case there.
"""

from lint_rules import catalogues, files, formatting, hashed, includes, joined, owners, seam, thresholds

ALL = (seam.RULES + hashed.RULES + includes.RULES + files.RULES + joined.RULES + catalogues.RULES
       + thresholds.RULES + owners.RULES + formatting.RULES)
