"""Turns the results of a case into figures per operation and tables, and compares figures with budgets."""

import collections
import re

from live import table
from lockstep.callgrind import LAYERS

COUNTED = ("instructions", "allocations", "syscalls")
FIGURES = (*COUNTED, "messages", "bytes_per_key")
MARGIN_PERCENT = 5


def _number(value):
    return "" if not value else f"{value:,.0f}" if value >= 100 else f"{value:.3g}" if value >= 0.1 else f"{value:.3f}"


def _sum(nodes, what, layer=None):
    return sum(getattr(cost, what) for node in nodes for cost in node.costs if layer in (None, cost.layer))


def figures(case, nodes):
    """Returns the figures that have budgets."""
    if case.measures_memory:
        sums = {"bytes_per_key": max(node.resident_bytes for node in nodes)}
    else:
        sums = {what: _sum(nodes, what) for what in COUNTED}
        sums["messages"] = sum(node.counters["peer_messages_sent"] for node in nodes)
    return {what: float(f"{total / case.operations:.4g}") for what, total in sums.items()}


def violations(measured, budgets):
    """Yields a sentence for each figure that fails its budget. Both arguments are {case: {figure: value}}."""
    for name, values in measured.items():
        for what, value in values.items():
            budget = budgets.get(name, {}).get(what)
            if budget is None:
                yield f"{name}: there is no budget for {what}"
            elif value <= 0:
                yield f"{name}: no {what} were counted, so the measurement is broken"
            elif value * 100 > budget * (100 + MARGIN_PERCENT):
                yield f"{name}: {_number(value)} {what} exceed the budget of {_number(budget)} by more than {MARGIN_PERCENT} %"


def summary(measured, budgets):
    def cell(name, what):
        value, budget = measured[name].get(what), budgets.get(name, {}).get(what)
        return _number(value) + (f" ({value / budget - 1:+.1%})" if value and budget else "")

    return table.text([["case", *FIGURES], *([name, *(cell(name, what) for what in FIGURES)] for name in measured)])


def layers(case, nodes):
    titles = [f"node {i + 1}" for i in range(len(nodes))]
    if case.measures_memory:
        return table.text([["", *titles], ["bytes per key", *(_number(node.resident_bytes / case.operations) for node in nodes)]])
    rows = [["layer", *titles, *COUNTED]]
    for layer in (*LAYERS, None):
        sums = [*(_sum([node], "instructions", layer) for node in nodes), *(_sum(nodes, what, layer) for what in COUNTED)]
        if any(sums):
            rows.append([layer or "all", *(_number(total / case.operations) for total in sums)])
    return table.text(rows)


def _short(function):
    """Removes namespaces and parameters from a function's name, and names a closure after the function that made it."""
    name = re.sub(r"\b(paxosstore|debian\d+|__cxx11)::|\(anonymous namespace\)::|\[abi:\w+\]| \[clone .*| const\b", "", function)
    while name != (shorter := re.sub(r"\([^()]*\)", "", name)):
        name = shorter
    closure = re.search(r"[\w:]+\{lambda#\d+\}", name)
    return closure[0] if closure and "any_invocable" in name else name[:110]


def functions(case, costs, count, order, callees):
    """Returns a table of the `count` functions that have the most of `order`, which is one of COUNTED."""
    sums = collections.defaultdict(collections.Counter)
    for cost in costs:
        name = _short(cost.function) + (f" > {_short(cost.callee)}" if callees and cost.callee != cost.function else "")
        sums[cost.layer, name].update({what: getattr(cost, what) for what in COUNTED})
    top = sorted((item for item in sums.items() if item[1][order]), key=lambda item: -item[1][order])[:count]
    rows = [[*(_number(total[what] / case.operations) for what in COUNTED), *place] for place, total in top]
    return table.text([[*COUNTED, "layer", "function"], *rows], right_from=len(COUNTED) + 2)


def counters(case, nodes):
    names = dict.fromkeys(name for node in nodes for name in node.counters if not name.startswith("used_memory"))
    return table.text([["counter", *(f"node {i + 1}" for i in range(len(nodes)))],
                       *([name, *(_number(node.counters[name] / case.operations) for node in nodes)] for name in names)])
