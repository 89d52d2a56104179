"""Decides which mutants are built and which are run: by path, by a git diff, as a random sample, or from a file of labels."""

import fnmatch
import os
import pathlib
import re
import sys

from mutation import Error
from mutation.build import read_source
from mutation.mutants import Rules, digest, find_mutants
from mutation.work import output_of

SOURCES, HEADERS = (".c", ".cc", ".cpp", ".cxx"), (".h", ".hh", ".hpp", ".hxx")
CONTEXT_LINES = 8


def _matches(path, patterns):
    return any(fnmatch.fnmatch(path, pattern) or path.startswith(pattern.rstrip("/") + "/") for pattern in patterns)


def _files(flags):
    suffixes = SOURCES + HEADERS * flags.headers
    for source in flags.sources:
        if not source.exists():
            raise Error(f"{source} does not exist; name source files or their folders")
        if source.is_file():
            yield source
        for folder, folders, names in os.walk(source):
            if "CMakeCache.txt" in names or pathlib.Path(folder).resolve() == flags.out.resolve():
                folders.clear()
            else:
                yield from (os.path.join(folder, name) for name in names if name.endswith(suffixes))


def _changed_lines(revision):
    """Returns {path: numbers of its new or changed lines} for `git diff revision`."""
    diff = output_of("git", "-c", "core.quotePath=false", "diff", "-U0", "--relative", "--no-prefix", "--no-color", "--no-ext-diff",
                     revision, "--")
    changed, lines = {}, set()
    for path, first, count in re.findall(r"(?m)^\+\+\+ ([^\t\n]+)|^@@ \S+ \+(\d+),?(\d*)", diff):
        if path:
            lines = changed.setdefault(path, set())
        else:
            lines.update(range(int(first), int(first) + int(count or 1)))
    return changed


def scan(flags):
    """Returns {path: text} and the mutants to build. The paths are relative to the current directory."""
    changed = _changed_lines(flags.diff) if flags.diff else None
    sources, mutants = {}, []
    for path in sorted(set(map(os.path.relpath, _files(flags)))):
        if _matches(path, flags.exclude) or flags.diff and path not in changed:
            continue
        sources[path] = read_source(path)
        try:
            found = find_mutants(path, sources[path], Rules(flags.ignore, flags.test_only, flags.macro))
        except ValueError as error:
            raise Error(f"{path}: {error}; if an #if causes that, leave the file out with --exclude") from error
        mutants += [one for one in found if not flags.diff or changed[path].intersection(range(one.line, one.last_line + 1))]
    return sources, mutants


def select(mutants, flags, results, labels):
    """Returns the mutants to run or list, in random order. Adding a mutant does not change the order of the others."""
    if gone := labels.keys() - {mutant.id for mutant in mutants}:
        print(f"{flags.labels}: these mutants no longer exist: {' '.join(sorted(gone))}", file=sys.stderr)
    if flags.only:
        mutants = [one for one in mutants if one.id in flags.only or _matches(one.path, flags.only)]
        if not mutants:
            raise Error("--only matches no mutant; --list shows their ids and paths")
    if flags.labels:
        mutants = [one for one in mutants if one.id in labels]
    if flags.list:
        mutants = [one for one in mutants if one.id not in results]
    mutants = sorted(mutants, key=lambda one: digest(flags.seed, one.id))[:flags.sample]
    index, count = flags.shard
    return [one for one in mutants[index - 1::count] if one.id in results or not flags.survivors]


def listing(mutants, sources):
    """Yields the lines of a file for read_labels, with the code around each mutant."""
    yield "# Replace each ? at the start of a line by harmful or harmless, and pass this file to --labels."
    for mutant in mutants:
        yield f"\n? {mutant}\n    in {mutant.function or 'a lambda'}"
        for number, line in enumerate(sources[mutant.path].split("\n"), 1):
            if abs(number - mutant.line) <= CONTEXT_LINES:
                yield f"  {'>' if number == mutant.line else ' '} {line}".rstrip()


def read_labels(path):
    """Returns {id: "harmful" or "harmless"}. Lines that begin with white space or # are comments."""
    labels = {}
    for number, line in enumerate(read_source(path).split("\n"), 1):
        if match := re.match(r"(harmful|harmless) +(\w+)", line):
            labels[match[2]] = match[1]
        elif re.match(r"[^\s#]", line):
            raise Error(f"{path}:{number}: expected harmful or harmless and an id; label all mutants before running any")
    return labels
