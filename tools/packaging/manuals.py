#!/usr/bin/env python3
"""usage: manuals.py SHARE_DIRECTORY PROGRAM...

Writes a manual page and a bash completion for each program, from what the program and its subcommands print for --help.
"""

import dataclasses
import gzip
import os
import pathlib
import re
import subprocess
import sys
import time

SUMMARIES = {
    "paxosstored": "run a node of a PaxosStore cluster",
    "paxosctl": "inspect, change, back up and restore a PaxosStore cluster",
    "paxsim": "run PaxosStore in a deterministic simulator",
}
# CLI11 prints descriptions from this column on. The description of a longer term begins on the next line.
COLUMN = 30
TABLE = re.compile(r"\n*(Positionals|Options|Subcommands):\n((?:  .*\n)+)")


@dataclasses.dataclass
class Command:
    """The help text of a program or of a subcommand. Each table is a list of (term, description)."""

    name: str  # such as "paxosctl cluster add"
    about: str
    usage: str
    tables: dict
    footer: str

    def terms(self, table):
        return [term for term, _ in self.tables.get(table, [])]


def rows_of(table):
    rows = []
    for row in re.findall(r"(?m)^  \S.*\n(?:   .*\n)*", table):
        first, *rest = row.splitlines()
        is_long_term = first[COLUMN - 1:COLUMN] != " " or re.fullmatch(r"  \S+( (\S*[A-Z]{2}\S*|N\S*|\.\.\.|\w+:|--\S+))*", first)
        cut = len(first) if is_long_term else COLUMN
        rows.append((first[:cut].strip(), "\n".join(line.strip() for line in [first[cut:], *rest] if line.strip())))
    return rows


def commands_of(program, *words):
    """Yields the command that `words` name, and then all commands below it."""
    text = subprocess.check_output([program, *words, "--help"], text=True)
    about, usage, rest = re.split(r"(?m)^Usage: (.*)\n", text, maxsplit=1)
    tables = {}
    while table := TABLE.match(rest):
        tables[table[1]] = rows_of(table[2])
        rest = rest[table.end():]
    command = Command(" ".join([os.path.basename(program), *words]), about, usage, tables, rest)
    yield command
    for word in command.terms("Subcommands"):
        yield from commands_of(program, *words, word)


def escaped(text):
    """Returns roff input that prints `text` literally, so that examples can be copied from the page."""
    text = text.translate(str.maketrans({"\\": r"\e", "-": r"\-", "'": r"\(aq", "`": r"\(ga", "~": r"\(ti", "^": r"\(ha"}))
    return re.sub(r"(?m)^\.", r"\\&.", text)


def paragraphs(text):
    """Yields roff input for `text`. Indented lines are examples, and keep their layout."""
    for example, prose in re.findall(r"(?m)((?:^ .*\n?)+)|((?:^\S.*\n?)+)", text):
        yield f".PP\n.nf\n{escaped(example.rstrip())}\n.fi" if example else f".PP\n{escaped(prose.rstrip())}"


def options(command):
    for term, description in command.tables.get("Positionals", []) + command.tables["Options"]:
        if term != "-h,--help" or " " not in command.name:
            yield f".TP\n\\fB{escaped(term)}\\fR\n" + escaped(description)


def manual_page(commands, version):
    top, *subcommands = commands
    date = time.strftime("%Y-%m-%d", time.gmtime(int(os.environ.get("SOURCE_DATE_EPOCH", time.time()))))
    lines = [f'.TH {top.name.upper()} 1 {date} "PaxosStore {version}"', ".nh", ".ad l",
             ".SH NAME", f"{top.name} \\- {SUMMARIES[top.name]}", ".SH SYNOPSIS", escaped(top.usage),
             ".SH DESCRIPTION", *paragraphs(top.about), *paragraphs(top.footer), ".SH OPTIONS", *options(top)]
    if subcommands:
        lines.append(".SH COMMANDS")
    for command in subcommands:
        lines += [f'.SS "{escaped(command.usage)}"', *paragraphs(command.about), *options(command), *paragraphs(command.footer)]
    lines += [".SH SEE ALSO", *(f".BR {name} (1)," for name in SUMMARIES if name != top.name), ".I /usr/share/doc/paxosstore/README.md"]
    return "\n".join(lines) + "\n"


def completion(commands, scenarios):
    """Returns a script that completes subcommands, options and the names of scenarios, and otherwise file names."""

    def array(words_of):
        return "(\n" + "".join(f"    ['{command.name}']='{' '.join(words_of(command))}'\n" for command in commands) + "  )"

    def flags(command, with_value=False):
        return [flag for term in command.terms("Options") if not with_value or re.match(r"\S+ (?!Needs:|Excludes:)", term)
                for flag in re.findall(r"--[\w-]+", term.split()[0])]

    def operands(command):
        return scenarios if "SCENARIO" in command.usage else command.terms("Subcommands")

    name = commands[0].name
    return f"""# Bash completion for {name}, generated from its --help.
_{name}() {{
  local -A flags={array(flags)}
  local -A with_value={array(lambda command: flags(command, with_value=True))}
  local -A operands={array(operands)}
  local command={name} word
  for word in "${{COMP_WORDS[@]:1:COMP_CWORD-1}}"; do
    [[ $word =~ ^[a-z-]+$ && ${{flags[$command $word]-}} ]] && command+=" $word"
  done
  COMPREPLY=()
  if [[ $2 == -* ]]; then
    mapfile -t COMPREPLY < <(compgen -W "${{flags[$command]}}" -- "$2")
  elif [[ " ${{with_value[$command]}} " != *" $3 "* ]]; then
    mapfile -t COMPREPLY < <(compgen -W "${{operands[$command]}}" -- "$2")
  fi
}}
complete -o default -F _{name} {name}
"""


def main(share, *programs):
    pages, completions = pathlib.Path(share, "man/man1"), pathlib.Path(share, "bash-completion/completions")
    for folder in pages, completions:
        folder.mkdir(parents=True, exist_ok=True)
    scenarios = sorted(path.stem for path in pathlib.Path(share, "paxosstore/scenarios").rglob("*.textproto"))
    for program in programs:
        commands = list(commands_of(program))
        version = re.search(r"\d+\.\d+\.\d+", subprocess.check_output([program, "--version"], text=True))[0]
        (pages / f"{commands[0].name}.1.gz").write_bytes(gzip.compress(manual_page(commands, version).encode(), mtime=0))
        (completions / commands[0].name).write_text(completion(commands, scenarios), "utf-8")


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    main(*sys.argv[1:])
