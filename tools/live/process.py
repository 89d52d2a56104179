"""A process that may outlive the script that started it, known again by its pid file.

The file holds the pid and the time at which that process began, so that a pid which the system has since given to somebody
else is never taken for ours.
"""

import os
import signal
import subprocess
import time


def _began(pid):
    """Returns the start time of the process in kernel ticks, or None if the process has exited or is a zombie."""
    try:
        with open(f"/proc/{pid}/stat", encoding="utf-8", errors="replace") as file:
            fields = file.read().rsplit(")", 1)[1].split()
    except (OSError, IndexError):
        return None
    # A zombie counts as running while another of its threads lives, for example in a sync, because its files and ports
    # are still open.
    state, threads, began = fields[0], int(fields[17]), fields[19]
    return None if state in "ZX" and threads <= 1 else began


class Process:
    def __init__(self, pid_file):
        self._pid_file = pid_file

    def pid(self):
        """Returns the pid of the process, or None if it is not running, even if the pid file still exists."""
        try:
            with open(self._pid_file, encoding="utf-8") as file:
                pid, began = file.read().split()
                return int(pid) if _began(int(pid)) == began else None
        except (OSError, ValueError):
            return None

    def start(self, command, log, folder, detached):
        """Starts `command` in `folder`, appends its output to `log`, and returns its Popen. A `detached` process gets a
        session of its own. For any other process the caller has to wait."""
        with open(log, "ab") as output:
            child = subprocess.Popen(command, cwd=folder, stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                                     start_new_session=detached)
        with open(self._pid_file + ".new", "w", encoding="utf-8") as file:
            file.write(f"{child.pid} {_began(child.pid) or 'gone'}\n")
        os.replace(self._pid_file + ".new", self._pid_file)
        if detached:
            child.returncode = 0  # Popen must not warn that the process still runs. A zombie counts as gone (see _began).
        return child

    def send(self, number):
        """Sends the signal `number` to the process. Returns False if the process is not running."""
        pid = self.pid()
        if pid is None:
            return False
        try:
            os.kill(pid, number)
        except ProcessLookupError:
            return False
        return True

    def wait_gone(self, seconds):
        """Waits for the process to exit. Returns False if it is still running after `seconds`."""
        deadline = time.monotonic() + seconds
        while self.pid() is not None:
            if time.monotonic() > deadline:
                return False
            time.sleep(0.02)
        return True

    def end(self, timeout):
        """Waits for a process that was asked to exit, and kills it after `timeout` seconds. Returns "stopped" or
        "killed"."""
        if self.wait_gone(timeout):
            return "stopped"
        self.send(signal.SIGKILL)
        self.wait_gone(max(timeout, 60))
        return "killed"
