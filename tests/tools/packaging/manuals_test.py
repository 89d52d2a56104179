#!/usr/bin/env python3
"""usage: manuals_test.py BINARY_DIRECTORY

Checks the manual pages and bash completions that tools/packaging/manuals.py derives from the programs. Runs from the source root.
"""

import gzip
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
sys.path[:0] = ["tools/packaging"]

import manuals  # noqa: E402


class Manuals(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.share = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (cls.share / "paxosstore").symlink_to(pathlib.Path.cwd())
        manuals.main(cls.share, *(f"{BIN}/{name}" for name in manuals.SUMMARIES))

    def test_every_option_has_an_entry_with_its_description(self):
        for line in "paxosstored", "paxosctl cluster join", "paxsim campaign":
            name, *words = line.split()
            page = gzip.decompress((self.share / f"man/man1/{name}.1.gz").read_bytes()).decode().replace("\\-", "-")
            flags = re.findall(r"(?m)^  (--[\w-]+)", subprocess.check_output([f"{BIN}/{name}", *words, "--help"], text=True))
            self.assertGreater(len(flags), 5)
            for flag in flags:
                self.assertRegex(page, rf"\.TP\n\\fB{flag}\b.*\\fR\n[^.\n]")

    def test_a_long_term_is_not_cut_at_the_column_of_descriptions(self):
        term = "--fail-upon TEXT=all Needs: --known"
        self.assertEqual(manuals.rows_of(f"  {term}\n{'':30}one\n  {'--x N':28}two\n{'':30}lines\n"),
                         [(term, "one"), ("--x N", "two\nlines")])

    def test_completions(self):
        for line, expected in (("paxosstored --check", "--check-config"), ("paxosctl clu", "cluster"),
                               ("paxosctl cluster reb", "rebalance"), ("paxosctl cluster join host:1 --da", "--data-dir"),
                               ("paxosctl backup --da", ""), ("paxsim campaign --resume everyth", "everything"),
                               ("paxsim run --trace everyth", "")):
            words = line.split()
            script = (f"source {self.share}/bash-completion/completions/{words[0]}; COMP_WORDS=({line}) COMP_CWORD={len(words) - 1}; "
                      f"_{words[0]} {words[0]} {words[-1]} {words[-2]}; echo ${{COMPREPLY[*]}}")
            self.assertEqual(subprocess.check_output(["bash", "-c", script], text=True).strip(), expected, line)


if __name__ == "__main__":
    BIN = sys.argv.pop(1)
    unittest.main()
