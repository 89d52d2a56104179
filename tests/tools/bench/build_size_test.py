#!/usr/bin/env python3
"""usage: build_size_test.py BUILD_FOLDER

Keeps the build of tools/run short. It counts the bytes of the object files, which follow the compiler's time but do not depend
on the machine. They grow when code is compiled twice, when macros or templates expand to more, and when batches are split.
"""

import pathlib
import re
import subprocess
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
TARGETS = ["paxsim_library", "paxsim", "paxosstored"]
# The budget is relative, so it grows in proportion to new code. Lower it after an improvement, and do not raise it.
OBJECT_BYTES_PER_LINE_MAX = 1350
REPEATED_PERCENT_MAX = 30


def ninja_tool(*arguments):
    return subprocess.check_output(["ninja", "-C", BUILD, "-t", *arguments], text=True)


class BuildSizeTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        objects = re.findall(r" -o (\S+\.o) -c ", ninja_tool("commands", *TARGETS))
        cls.sizes = {name: (BUILD / name).stat().st_size for name in objects}
        # This maps each object file to the files of the source tree that it is compiled from.
        cls.inputs = {}
        for record in ninja_tool("deps", *objects).strip().split("\n\n"):
            paths = [line.strip() for line in record.split("\n")[1:]]
            cls.inputs[record.split(":")[0]] = {p for p in paths if p.startswith(f"{ROOT}/") and not p.startswith(f"{BUILD}/")}

    def largest(self, objects):
        return "".join(f"\n{self.sizes[name]:12,} {name}" for name in sorted(objects, key=self.sizes.get, reverse=True)[:30])

    def test_object_code_grows_only_with_the_sources(self):
        lines = sum(pathlib.Path(path).read_bytes().count(b"\n") for path in set().union(*self.inputs.values()))
        total = sum(self.sizes.values())
        print(f"{total:,} bytes of objects from {lines:,} lines: {total // lines} for each line")
        self.assertLessEqual(total // lines, OBJECT_BYTES_PER_LINE_MAX,
                             "Find what has grown with `nm -C --size-sort`. The largest objects are:" + self.largest(self.sizes))

    def test_a_new_setting_or_counter_repeats_little(self):
        for header in "shard_options.h", "shard_counters.def":
            with self.subTest(header):
                repeated = [name for name, paths in self.inputs.items() if f"{ROOT}/core/replica/context/{header}" in paths]
                percent = 100 * sum(map(self.sizes.get, repeated)) / sum(self.sizes.values())
                print(f"{header} repeats {percent:.1f} % of the build")
                self.assertTrue(0 < percent <= REPEATED_PERCENT_MAX,
                                "Include it in sources instead of headers, or list its users as SEPARATE (cmake/Library.cmake):"
                                + self.largest(repeated))

    def test_precompiled_headers_hide_no_setting_or_counter(self):
        headers = re.findall(r" -o (\S+\.gch) -c ", ninja_tool("commands", *TARGETS))
        self.assertEqual(re.findall(r"shard_options\.h|shard_counters\.def", ninja_tool("deps", *headers)), [])


if __name__ == "__main__":
    BUILD = pathlib.Path(sys.argv.pop(1)).resolve()
    unittest.main()
