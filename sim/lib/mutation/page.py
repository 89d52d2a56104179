"""Writes the page that shows each source with its mutants. It is one file without scripts."""

import collections
import pathlib
from html import escape

from mutation.results import STATES, Result, count_states

_COLOURS = {"survived": "bad", "unreached": "unsure", "killed": "good"}  # A line gets the first colour that applies.
_STYLE = """
summary, .head { display: grid; grid-template-columns: 1fr repeat(4, 7.5rem); padding: 0.2rem 0; border-bottom: 1px solid var(--line); }
.head { position: sticky; top: 0; margin-top: 2rem; background: var(--ground); font-weight: 600; }
summary code::before { content: "+ "; }
[open] summary code::before { content: "- "; }
ol { font: 0.8125rem/1.5 var(--mono); padding-left: 4rem; white-space: pre-wrap; overflow-wrap: anywhere; }
li::marker { color: var(--muted); }
li p { max-width: none; margin: 0 0 0 2rem; padding: 0.15rem 0.6rem; border-left: 3px solid; }
li kbd { display: block; font: inherit; color: var(--muted); user-select: all; }
""" + "".join(f"li.{state} {{ background: var(--{colour}-pale); }}\n" for state, colour in _COLOURS.items())


def _row(title, counts):
    return title + "".join(f'<span class="number {_COLOURS.get(state, "muted")}">{counts[state] or ""}</span>' for state in STATES)


def _file(path, source, mutants, results, labels):
    yield f"<details><summary>{_row(f'<code>{escape(path)}</code>', count_states(mutants, results))}</summary><ol>"
    notes, states = collections.defaultdict(str), collections.defaultdict(set)
    for mutant in mutants:
        result = results.get(mutant.id, Result())
        if result.state in _COLOURS:
            label = f"{labels[mutant.id]}, " if mutant.id in labels else ""
            states[mutant.line].add(result.state)
            notes[mutant.line] += (f'<p id="{mutant.id}" class="{_COLOURS[result.state]}"><b>{escape(mutant.change)}</b><br/>'
                                   f"{label}{escape(str(result))}<kbd>{escape(result.replay or mutant.id)}</kbd></p>")
    for number, line in enumerate(source.rstrip().split("\n"), 1):
        attribute = next((f' class="{state}"' for state in _COLOURS if state in states[number]), "")
        yield f"<li{attribute}>{escape(line) or ' '}{notes[number]}</li>"
    yield "</ol></details>\n"


def page(summary, sources, mutants, results, labels):
    """Returns the HTML. `summary` has the lines at its top."""
    style = (pathlib.Path(__file__).parents[1] / "reports/templates/page.css").read_text() + _STYLE
    by_path = collections.defaultdict(list)
    for mutant in mutants:
        by_path[mutant.path].append(mutant)
    return "".join([
        '<!DOCTYPE html>\n<html lang="en"><head><meta charset="utf-8"/><meta name="viewport" content="width=device-width"/>',
        f"<title>Mutation testing</title><style>{style}</style></head>\n<body><h1>Mutation testing</h1>",
        *(f"<p>{escape(line)}</p>" for line in summary),
        f'<p class="muted">The table has all {len(mutants)} mutants of the build, with their latest results.</p>',
        f'<div class="head">{_row("<span>file</span>", dict(zip(STATES, STATES)))}</div>\n',
        *(part for path, of_file in by_path.items() for part in _file(path, sources[path], of_file, results, labels)),
        "</body></html>\n"])
