"""Any server that speaks RESP, started by a command that the user gives."""

import contextlib
import glob
import os
import shlex
import signal
import subprocess
import time

from live import resp

START_SECONDS = 120


class Server:
    protocol = "resp"
    commands = ("set", "insert", "get")
    probe = ("SET", "ready", "yes")  # The server is ready once this command succeeds.

    def __init__(self, name, command, folder, port):
        """In `command`, {port} and {dir} stand for the port of its clients and for an empty folder."""
        self.name, self._folder, self._port, self._process = name, folder, port, None
        self._command = command.replace("{port}", str(port)).replace("{dir}", shlex.quote(folder))

    def start(self):
        os.makedirs(self._folder)
        self._process = subprocess.Popen(self._command, shell=True, stdout=subprocess.DEVNULL, start_new_session=True)
        deadline = time.monotonic() + START_SECONDS
        while self._process.poll() is None and time.monotonic() < deadline:
            with contextlib.suppress(OSError, resp.RespError), resp.Client(self._port) as client:
                client.call(*self.probe)
                return
            time.sleep(0.1)
        why = f"takes no {self.probe[0]}" if self._process.poll() is None else f"ended with {self._process.returncode}; it has to stay in the foreground"
        raise OSError(f"{self.name}: `{self._command}` {why}")

    def ports(self):
        return [self._port]

    def pids(self):
        """Returns the pids of the command and of all processes in its session."""
        found = []
        for path in glob.glob("/proc/[0-9]*"):
            with contextlib.suppress(OSError):
                pid = int(os.path.basename(path))
                found += [pid] if os.getsid(pid) == self._process.pid else []
        return found

    def stop(self):
        if self._process is not None:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(self._process.pid, signal.SIGKILL)
            self._process.wait()
