#!/usr/bin/env python3
"""usage: symbols_test.py --compiler CXX [--deciding LIB...] [--programs LIB...] [--trusted LIB...] [--node PROGRAM]

Checks that no library that decides reaches outside the seam.

--deciding are the static libraries of core/ and storage/ (but storage/posix). --programs are the other libraries of the node
and of paxosctl (but the adapters), which may also use --trusted. --node is the production binary.
"""

import argparse
import os
import re
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, HERE)

import symbols  # noqa: E402

ARGS = argparse.Namespace(compiler="g++", deciding=[], programs=[], trusted=[], node=None)
ALLOWED = symbols.read_allowed(os.path.join(HERE, "allowed_symbols.txt"))
ALLOWED_IN_PROGRAMS = ALLOWED + symbols.read_allowed(os.path.join(HERE, "allowed_symbols_of_programs.txt"))

# Each reaches outside in a way that a rule about names may miss. (The name that must be reported, the program.)
OFFENDERS = [
    ("getenv", "#include <cstdlib>\n#define ASK(x) get##x\nconst char* f() { return ASK(env)(\"HOME\"); }"),
    ("clock_gettime", "#include <ctime>\nlong f() { timespec t; clock_gettime(CLOCK_REALTIME, &t); return t.tv_sec; }"),
    ("std::chrono::_V2::steady_clock::now()", "#include <chrono>\nlong f() { return std::chrono::steady_clock::now()"
                                              ".time_since_epoch().count(); }"),
    ("pthread_mutex_lock", "#include <mutex>\nstd::mutex m;\nvoid f() { std::lock_guard lock(m); }"),
    ("open", "#include <fcntl.h>\nint f(const char* name) { return open(name, O_RDONLY); }"),
    ("socket", "#include <sys/socket.h>\nint f() { return socket(AF_INET, SOCK_STREAM, 0); }"),
    ("pthread_create", "#include <pthread.h>\nvoid f(void* (*g)(void*)) { pthread_t t; pthread_create(&t, nullptr, g, nullptr); }"),
    ("std::basic_filebuf<char, std::char_traits<char> >::close()", "#include <fstream>\nvoid f(std::filebuf& b) { b.close(); }"),
    ("rand", "#include <cstdlib>\nint f() { return std::rand(); }"),
    ("std::cout", "#include <iostream>\nvoid f() { std::cout << 1; }"),
    ("paxosstore::net::Connect()", "namespace paxosstore::net { void Connect(); }\nvoid f() { paxosstore::net::Connect(); }"),
]


class SymbolsTest(unittest.TestCase):
    maxDiff = None

    def library_of(self, name, program):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        source, lib = os.path.join(folder.name, "a.cc"), os.path.join(folder.name, f"lib{name}.a")
        with open(source, "w", encoding="utf-8") as file:
            file.write(program + "\n")
        subprocess.run([ARGS.compiler, "-std=c++20", "-O2", "-c", source, "-o", source + ".o"], check=True)
        subprocess.run(["ar", "rc", lib, source + ".o"], check=True)
        return lib

    def assert_none(self, found, list_name):
        listing = "\n".join(f"{library} wants {name}" for library, names in found.items() for name in names)
        self.assertEqual(listing, "", f"\nGo through core/runtime, or, if it only computes, add it to tests/seam/{list_name}")

    def test_whatever_reaches_outside_is_reported(self):
        for name, program in OFFENDERS:
            with self.subTest(name=name):
                library = self.library_of("core_bad", program)
                self.assertIn(name, symbols.forbidden([library], ALLOWED).get("core_bad", []))
                if name != "pthread_mutex_lock":
                    self.assertIn(name, symbols.forbidden([library], ALLOWED_IN_PROGRAMS).get("core_bad", []))

    def test_what_another_of_the_libraries_defines_is_no_offence(self):
        user = self.library_of("core_user", "namespace paxosstore { int Two(); }\nint f() { return paxosstore::Two(); }")
        maker = self.library_of("core_maker", "namespace paxosstore { int Two() { return 2; } }")
        self.assertEqual(symbols.forbidden([user, maker], ALLOWED), {})
        self.assertEqual(symbols.forbidden([user], ALLOWED), {"core_user": ["paxosstore::Two()"]})

    def test_a_section_of_the_list_is_for_its_library_alone(self):
        program = '#include <cstdio>\nvoid f(int n) { fprintf(stderr, "%d", n); }'
        self.assertEqual(symbols.forbidden([self.library_of("paxsim_runtime", program)], ALLOWED), {})
        self.assertIn("core_other", symbols.forbidden([self.library_of("core_other", program)], ALLOWED))

    def test_the_libraries_that_decide_reach_nothing_outside_the_seam(self):
        if not ARGS.deciding:
            self.skipTest("no libraries given")
        self.assert_none(symbols.forbidden(ARGS.deciding, ALLOWED), "allowed_symbols.txt")

    def test_the_node_and_paxosctl_reach_outside_only_through_the_adapters(self):
        if not ARGS.programs:
            self.skipTest("no libraries given")
        found = symbols.forbidden(ARGS.programs, ALLOWED_IN_PROGRAMS, ARGS.deciding + ARGS.trusted)
        self.assert_none(found, "allowed_symbols_of_programs.txt")

    def test_the_node_does_not_hold_the_simulator(self):
        if not ARGS.node:
            self.skipTest("no node given")
        names = symbols.defined(ARGS.node)
        self.assertTrue(any("paxosstore::" in n for n in names), "the node's symbols cannot be read")
        strangers = [n for n in names if re.search(r"\b(paxosstore::sim::|paxsim::(Sim|EventQueue|Decisions|Judge|\w+Model))", n)]
        self.assertEqual(strangers, [])


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--compiler", default=ARGS.compiler)
    for libraries in ("--deciding", "--programs", "--trusted"):
        parser.add_argument(libraries, nargs="*", default=[])
    parser.add_argument("--node")
    ARGS = parser.parse_args()
    unittest.main(argv=sys.argv[:1])
