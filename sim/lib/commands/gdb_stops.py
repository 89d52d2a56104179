"""The gdb commands of `paxsim debug`, which stop at the functions of sim/include/paxsim/judge.h."""

import re

import gdb

# A failed CHECK or assertion reaches the judge only after its stack is gone, so gdb stops earlier. Signals stop gdb anyway.
VIOLATIONS = ("paxsim_at_violation", "paxsim::internal_check::FailWith", "paxsim::Die")
REPORTING = re.compile(r"^(paxsim_|__assert_fail|paxsim::internal_check::)|\b(Fail|FailWith|Die)\b")


def run_to(functions, command):
    """Runs `command` until one of `functions` is called, ignoring the user's breakpoints. Returns false if the program ends."""
    others = [point for point in gdb.breakpoints() if point.enabled]
    for point in others:
        point.enabled = False
    points = [gdb.Breakpoint(function, internal=True, qualified=True) for function in functions]
    try:
        for point in points:
            point.silent = True
        gdb.execute(command, to_string=True)
    finally:
        for point in points:
            point.delete()
        for point in others:
            point.enabled = True
    return gdb.selected_inferior().pid != 0


def run_to_event(number):
    """Starts the program again, so the event may be in the past."""
    if not run_to(["main"], "run"):
        return False
    gdb.execute(f"set var *(unsigned long*)&paxsim_stop_event = {number}")
    return number == 0 or run_to(["paxsim_before_event"], "continue")


def show_stop(place):
    frame = gdb.newest_frame()
    while REPORTING.search(frame.name() or "") and frame.older():
        frame = frame.older()
    frame.select()
    print(f"Stopped {place}.")
    gdb.execute("frame")


class EventCommand(gdb.Command):
    """paxsim-event N: run the failure again, and stop before event N."""

    def invoke(self, argument, _from_tty):
        if not argument.isdigit():
            raise gdb.GdbError("usage: paxsim-event N")
        if not run_to_event(int(argument)):
            raise gdb.GdbError(f"The run has ended before event {argument}.")
        show_stop(f"before event {argument}")


class ViolationCommand(gdb.Command):
    """paxsim-violation: run the failure again, and stop where the violation is reported."""

    def __init__(self, event):
        super().__init__("paxsim-violation", gdb.COMMAND_RUNNING)
        self.event = event

    def invoke(self, _argument, _from_tty):
        if not run_to_event(self.event) or not run_to(VIOLATIONS, "continue"):
            raise gdb.GdbError("The run has ended without the violation. Is this build up to date?")
        show_stop(f"at the violation, in event {self.event}")


def paxsim_start(failing_event, advice):
    """Defines the commands. `advice` says how to get a build with variables."""
    EventCommand("paxsim-event", gdb.COMMAND_RUNNING)
    ViolationCommand(failing_event)
    try:
        gdb.lookup_type("paxsim::Duration")
    except gdb.error:
        print(f"This build shows stacks, but no variables. For these, {advice}")
