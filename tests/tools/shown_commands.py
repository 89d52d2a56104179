"""The commands that documents show, and what these say that they print."""

import os
import re
import textwrap
from dataclasses import dataclass, field

# What people run: programs of this project, and those of others that its documents need.
PROGRAM = r"(?:(?:build/\w+/bin/)?pax(?:sim|os(?:ctl|store))[\w-]*|build/\w+/tests/\w+|tools/[\w./]+|redis-cli)(?=\s|$)"
SETTINGS = r"^(?:[A-Z_]+=\S+ )*"  # of the environment
BLOCK = re.compile(r"^```\w*\n(.*?)^```$|((?:^ {4}[^\n]*\n)+)", re.MULTILINE | re.DOTALL)


@dataclass
class Shown:
    """A command, and the lines that follow it in a transcript."""

    command: str
    output: list = field(default_factory=list)


@dataclass
class Session:
    """Commands that belong together: those of a block, or one of a sentence. A transcript has a `$ ` before each."""

    document: str
    steps: list
    transcript: bool = False


def command_in(line):
    """It ends with the line, or where two spaces lead to what is said about it."""
    return re.sub(SETTINGS, "", line).split("  ")[0].strip()


def session_of_block(document, lines):
    if not any(line.startswith("$ ") for line in lines):
        shown = any(re.match(SETTINGS + PROGRAM, line) for line in lines)
        return Session(document, [Shown(command_in(line)) for line in lines if shown and line])
    steps = []
    for line in lines:
        if line.startswith("$ "):
            steps.append(Shown(command_in(line[2:])))
        elif steps:
            steps[-1].output.append(line)
    return Session(document, steps, transcript=True)


def sessions_of(document, text):
    for fenced, indented in BLOCK.findall(text):
        yield session_of_block(document, (fenced or textwrap.dedent(indented)).splitlines())
    for code in re.findall(r"`([^`]+)`", BLOCK.sub("", text)):
        yield session_of_block(document, [" ".join(code.split())])


def documents():
    """(path, text) of each, from the source root."""
    for folder, folders, names in os.walk("."):
        folders[:] = [name for name in folders if name not in ("build", "out") and not name.startswith(".")]
        for name in sorted(names):
            if name.endswith(".md"):
                path = os.path.join(folder, name)[2:]
                with open(path, encoding="utf-8") as file:
                    yield path, file.read()


def all_sessions():
    """Returns the sessions of all documents, except those that tests/sim/examples and tests/tools/packaging repeat."""
    elsewhere = ("sim/examples/tutorial/", "docs/INSTALL.md")
    found = [session for path, text in documents() for session in sessions_of(path, text) if not path.startswith(elsewhere)]
    return [session for session in found if session.steps]


def abridged(printed, shown):
    """Of what was printed what the document shows: its first lines, "...", and its last, or all."""
    if "..." not in shown:
        return printed
    before, after = shown.index("..."), len(shown) - shown.index("...") - 1
    return printed[:before] + ["..."] + printed[len(printed) - after:]


def rewrite(document, command, old, new):
    with open(document, encoding="utf-8") as file:
        before, after = re.split(rf"(?m)(?<=^\$ ){re.escape(command)}", file.read(), maxsplit=1)
    with open(document, "w", encoding="utf-8") as file:
        file.write(before + command + after.replace("\n".join(old), "\n".join(new), 1))
