"""Draws curves into an SVG file with gnuplot."""

import subprocess

COLOURS = ("#0b6bcb", "#d9480f", "#2b8a3e")


def draw(path, title, x_label, panels, marks=(), logarithmic=False):
    """Writes a chart to `path`. `panels` is {label of the y axis: {name of a curve: [(x, y)]}}; the panels are stacked
    vertically. `marks` is [(x, label)], drawn as vertical lines."""
    lines = [f'set terminal svg size 760,{130 + 170 * len(panels)} background "white" font "sans,12"',
             f'set multiplot layout {len(panels)},1 title "{title}"', f'set xlabel "{x_label}"', "set yrange [0:*]", "set lmargin 11",
             'set grid lc "#cccccc"', "set border 3", "set tics nomirror", "set key above right", "set offsets 0,0,graph 0.1,0"]
    if logarithmic:
        lines += ["set logscale xy", "set yrange [*:*]", "set autoscale xfix", "unset offsets",
                  'set format xy "%.0s%c"', "unset mxtics", "unset mytics"]
    for x, what in marks:
        lines += [f"set arrow from {x},graph 0 to {x},graph 1 nohead dt 2", f'set label " {what}" at {x},graph 0.93']
    for y_label, curves in panels.items():
        plots = (f'"-" with lines lw 2 lc "{colour}" title "{name}"' for name, colour in zip(curves, COLOURS))
        lines += [f'set ylabel "{y_label}"', "plot " + ", ".join(plots)]
        for points in curves.values():
            lines += [f"{x} {y}" for x, y in points] + ["e"]
    drawn = subprocess.run(["gnuplot"], input="\n".join(lines) + "\nunset multiplot\n", stdout=subprocess.PIPE, text=True, check=True)
    with open(path, "w", encoding="utf-8") as file:
        file.writelines(line.strip().replace("\t", " ") + "\n" for line in drawn.stdout.splitlines() if line.strip())
