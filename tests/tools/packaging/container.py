"""Clean Debian machines for tests. Each is a container of systemd-nspawn that runs its own systemd. This needs root."""

import os
import pathlib
import shutil
import subprocess
import tempfile
import time

# The base root and the downloaded packages are kept here between runs.
CACHE = pathlib.Path(__file__).resolve().parents[3] / "build/debian-root"
PROGRAMS = ("mmdebstrap", "systemd-nspawn", "ip")
ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin", "HOME": "/root", "LANG": "C.UTF-8", "DEBIAN_FRONTEND": "noninteractive"}


def output(*command, code=0, **options):
    """Runs a command that must exit with `code`, or with any code if that is None, and returns what it prints."""
    done = subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          check=False, **options)
    assert code in (None, done.returncode), f"{command} exits with {done.returncode}:\n{done.stdout[-6000:]}"
    return done.stdout.strip()


def eventually(attempt):
    """Repeats `attempt` until it raises no AssertionError, and returns its result."""
    deadline = time.monotonic() + 120
    while True:
        try:
            return attempt()
        except AssertionError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.3)


def base_root():
    """Returns a folder with a minimal Debian and systemd, made from the Debian sources and the apt options of this machine."""
    root, partial = CACHE / "root", CACHE / "partial"
    if not root.exists():
        for folder in "archives", "lists":
            (CACHE / folder / "partial").mkdir(parents=True, exist_ok=True)
        sources = sorted(set(output("apt-get", "indextargets", "--format", "deb $(REPO_URI) $(RELEASE) main", "Origin: Debian").splitlines()))
        assert sources, "apt knows no Debian source; run apt-get update"
        options = output("apt-config", "dump", "Acquire::http", "Acquire::Check-Valid-Until", "Acquire::Check-Date").splitlines()
        output("rm", "-rf", "--one-file-system", partial)
        output("unshare", "--mount", "mmdebstrap", "--variant=apt", "--include=systemd,dbus", "--dpkgopt=force-unsafe-io",
               *(f"--aptopt={option}" for option in options), "bookworm", partial, *sources)
        partial.rename(root)
    return root


def new_control_group():
    """Creates a control group below that of this process. Returns the mount point of the hierarchy, and the group's folder."""
    mount = output("findmnt", "--noheadings", "--first-only", "--types", "cgroup2", "--output", "TARGET")
    own = pathlib.Path("/proc/self/cgroup").read_text("utf-8").split("0::")[1].strip()
    return mount, tempfile.mkdtemp(prefix="container-", dir=mount + own)


class Container:
    """A machine that sees the folder `shared` as /mnt, and runs commands there. It has a private network, or that of `beside`."""

    def __init__(self, shared, beside=None):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="container-"))
        self.shared, self.beside, self.process, self.init = shared, beside, None, None

    def __enter__(self):
        output("cp", "-a", base_root(), self.folder / "root")
        shutil.copy("/etc/hosts", self.folder / "root/etc/hosts")
        mount, self.group = new_control_group()
        # With a control group and a /run of its own, systemd-nspawn needs no systemd on the host.
        prepare = f'echo $$ >{self.group}/cgroup.procs && mount --bind {mount} /sys/fs/cgroup && mount -t tmpfs run /run && exec "$@"'
        network = f"--network-namespace-path=/proc/{self.beside.init}/ns/net" if self.beside else "--private-network"
        with open(self.folder / "console", "wb") as console:
            self.process = subprocess.Popen(
                ["unshare", "--mount", "sh", "-c", prepare, "sh", "setpriv", "--pdeathsig", "TERM", "systemd-nspawn", "--boot",
                 "--register=no", "--keep-unit", "--link-journal=no", network, f"--directory={self.folder}/root",
                 f"--bind={self.shared}:/mnt", f"--bind={CACHE}/archives:/var/cache/apt/archives", f"--bind={CACHE}/lists:/var/lib/apt/lists"],
                stdin=subprocess.DEVNULL, stdout=console, stderr=console)
        try:
            eventually(self._find_systemd)
        except BaseException:
            self.__exit__()
            raise
        return self

    def _find_systemd(self):
        if self.process.poll() is not None:
            raise RuntimeError("the container does not start:\n" + (self.folder / "console").read_text("utf-8"))
        self.init = output("pgrep", "--parent", str(self.process.pid), "--exact", "systemd")
        self.run("systemctl is-active multi-user.target")

    def __exit__(self, *_):
        self.process.terminate()
        self.process.wait()
        for group, _, _ in os.walk(self.group, topdown=False):
            os.rmdir(group)
        shutil.rmtree(self.folder)

    def run(self, script, code=0, online=False):
        """Runs a bash script that stops at its first error. With `online`, the script uses the network of the host."""
        return output("nsenter", "--target", self.init, "--mount", "--pid", "--uts", "--ipc", "--root", *([] if online else ["--net"]),
                      "bash", "-e", "-c", "cd /mnt\n" + script, code=code, env=ENVIRONMENT)

    def apt(self, arguments):
        return self.run(f"apt-get -qy --no-install-recommends {arguments}", online=True)

    def add_address(self, address):
        output("nsenter", "--target", self.init, "--net", "ip", "address", "add", address, "dev", "lo")
