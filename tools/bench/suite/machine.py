"""Describes this machine, and measures its processor and memory usage."""

import contextlib
import os
import platform
import subprocess
import time

_TICKS = os.sysconf("SC_CLK_TCK")


def cpu_of(pids):
    """Returns the processor seconds that these processes have used. Processes that have exited count as 0."""
    seconds = 0.0
    for pid in pids:
        try:
            with open(f"/proc/{pid}/stat", encoding="utf-8", errors="replace") as file:
                fields = file.read().rsplit(")", 1)[1].split()
            seconds += (int(fields[11]) + int(fields[12])) / _TICKS
        except (OSError, IndexError):
            pass
    return seconds


def memory_of(pid):
    """Returns the resident memory of the process, in bytes."""
    with open(f"/proc/{pid}/statm", encoding="utf-8") as file:
        return int(file.read().split()[1]) * os.sysconf("SC_PAGE_SIZE")


def cpu_busy():
    """Returns the processor seconds that all processes and the kernel have used since the machine started."""
    with open("/proc/stat", encoding="utf-8") as file:
        user, nice, system, _, _, irq, soft = (int(n) for n in file.readline().split()[1:8])
    return (user + nice + system + irq + soft) / _TICKS


def cpu_stolen():
    """Returns the steal time in seconds: the time in which this virtual machine had work, but its host ran something
    else."""
    with open("/proc/stat", encoding="utf-8") as file:
        return int(file.readline().split()[8]) / _TICKS


class Usage:
    """Measures the average number of cores used during a `with` block: by the processes `pids` (`own`), by the whole
    machine (`all`), and withheld by the hypervisor (`stolen`)."""

    def __init__(self, pids):
        self._pids = pids

    def __enter__(self):
        self._began = time.monotonic()
        self._own = cpu_of(self._pids)
        self._all = cpu_busy()
        self._stolen = cpu_stolen()
        return self

    def __exit__(self, *_):
        self.seconds = time.monotonic() - self._began
        self.own = (cpu_of(self._pids) - self._own) / self.seconds
        self.all = (cpu_busy() - self._all) / self.seconds
        self.stolen = (cpu_stolen() - self._stolen) / self.seconds


@contextlib.contextmanager
def on_cores(cores):
    """Pins this thread, and the programs that it starts within the `with` block, to `cores`."""
    before = os.sched_getaffinity(0)
    os.sched_setaffinity(0, cores)
    try:
        yield
    finally:
        os.sched_setaffinity(0, before)


def wait_for_quiet(timeout, cores=0.4):
    """Returns once the machine is nearly idle, or `timeout` seconds have passed."""
    deadline = time.monotonic() + timeout
    while time.monotonic() < deadline:
        with Usage([]) as usage:
            time.sleep(0.3)
        if usage.all < cores:
            return


def file_system_of(folder):
    out = subprocess.run(["df", "--output=fstype", folder], capture_output=True, text=True, check=False)
    return out.stdout.split("\n")[1].strip() if out.stdout.count("\n") > 1 else "unknown"


def describe(folder):
    cpu = platform.processor() or platform.machine()
    try:
        with open("/proc/cpuinfo", encoding="utf-8") as file:
            cpu = next((line.split(":", 1)[1].strip() for line in file if line.startswith("model name")), cpu)
    except OSError:
        pass
    return {"cores": os.cpu_count(), "cpu": cpu, "kernel": platform.release(), "file_system": file_system_of(folder)}
