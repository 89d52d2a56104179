#!/usr/bin/env python3
"""usage: packages_test.py DIRECTORY [UNITTEST ARGUMENT...]

Installs the Debian packages on clean machines, and runs the commands of docs/INSTALL.md there. DIRECTORY contains the packages, or
is a build directory from which the test makes them. Runs from the source root, as root. Exit code 77: skipped.
"""

import glob
import os
import pathlib
import re
import shutil
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True

from container import PROGRAMS, Container, eventually, output  # noqa: E402

CONFIG = "/etc/paxosstore/node.textproto"
MAIN_PID = "systemctl show --value -p MainPID paxosstored"


def guide(heading):
    """Returns the blocks of commands in a section of the guide."""
    section = pathlib.Path("docs/INSTALL.md").read_text("utf-8").split(f"\n## {heading}\n")[1].split("\n## ")[0]
    return re.findall(r"(?s)```sh\n(.*?)```", section)


class Packages(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.shared = cls.enterClassContext(tempfile.TemporaryDirectory(prefix="packages-"))
        os.chmod(cls.shared, 0o755)
        if os.path.exists(f"{DIRECTORY}/CPackConfig.cmake"):
            output("cpack", "--config", f"{DIRECTORY}/CPackConfig.cmake", "-B", cls.shared)
        else:
            output("cp", *glob.glob(f"{DIRECTORY}/*.deb"), cls.shared)

    def machine(self, beside=None):
        machine = self.enterContext(Container(self.shared, beside))
        # The node might ignore the error of a forbidden system call, so here such a call kills it.
        machine.run("printf '[Service]\\nSystemCallErrorNumber=kill\\n' | "
                    "install -D -m 644 /dev/stdin /run/systemd/system/paxosstored.service.d/test.conf")
        self.addCleanup(lambda: self.assertNotIn("/SYS", machine.run("journalctl -u paxosstored")))
        return machine

    def await_output(self, machine, script, pattern):
        try:
            eventually(lambda: self.assertRegex(machine.run(script), pattern))
        except AssertionError as error:
            error.add_note(machine.run("journalctl -u paxosstored -n 40"))
            raise

    def test_lintian_reports_no_errors(self):
        packages = glob.glob(f"{self.shared}/*_*.deb")
        self.assertEqual(len(packages), 3)
        print(output("lintian", "--allow-root", "--fail-on", "error", *packages))

    def test_a_key_survives_a_crash_an_upgrade_a_removal_and_a_purge(self):
        machine = self.machine()
        machine.apt("update")
        machine.apt("install ./paxosstore-server_*.deb")
        self.assertEqual(machine.run(MAIN_PID), "0")
        start, use, _ = guide("One node")
        machine.run(start)
        machine.apt("install redis-tools")
        self.await_output(machine, use, "^OK\nhello$")
        self.check_confinement(machine)

        def restarted_by(step):
            before = machine.run(MAIN_PID)
            step()
            self.await_output(machine, f"{MAIN_PID}; redis-cli -p 7001 get greeting", rf"^(?!(0|{before})\n)\d+\nhello$")

        restarted_by(lambda: machine.run("systemctl kill --signal KILL paxosstored"))
        # The edit also makes the node resolve a name under its restrictions.
        machine.run(f"""echo 'peers {{ listen: "localhost" }}' >>{CONFIG}
            dpkg-deb --raw-extract paxosstore-server_*.deb next
            sed -i '/^Version:/s/$/+next/' next/DEBIAN/control
            dpkg-deb -Znone --build next next.deb""")
        restarted_by(lambda: machine.apt("install ./next.deb"))
        self.check_confinement(machine)

        machine.apt("remove paxosstore-server")
        machine.run("pgrep paxosstored", code=1)
        machine.run(f"grep localhost {CONFIG}")
        machine.apt("purge paxosstore-server")
        self.assertEqual(machine.run("find /etc /usr /var/lib/systemd -name '*paxos*'; dpkg-statoverride --list '*paxos*' || true"), "")
        machine.apt("install ./paxosstore-server_*.deb")
        restarted_by(lambda: machine.run(start))

        machine.run(f"echo 'no_such_setting: 1' >>{CONFIG}")
        machine.run("systemctl restart paxosstored", code=1)
        self.await_output(machine, "journalctl -u paxosstored", "no_such_setting")

    def check_confinement(self, machine):
        pid = machine.run(MAIN_PID)
        self.assertEqual(machine.run("systemd-analyze verify --man=no paxosstored.service"), "")
        print(machine.run("systemd-analyze security --threshold=20 paxosstored").splitlines()[-1])
        self.assertRegex(machine.run(f"cat /proc/{pid}/status"), r"(?s)CapBnd:\t0+\n.*NoNewPrivs:\t1")
        self.assertNotEqual(*machine.run(f"grep -h Seccomp_filters /proc/1/status /proc/{pid}/status").splitlines())
        self.assertIn("Read-only", machine.run(f"nsenter --target {pid} --mount touch /var/lib/file", code=1))
        self.assertEqual(machine.run(f"stat -c '%U:%G %a' /proc/{pid} /etc/paxosstore /var/lib/paxosstore").splitlines(),
                         ["paxosstore:paxosstore 555", "root:paxosstore 750", "paxosstore:paxosstore 700"])
        # The writes fill a memory table and a log segment, so the node uses the system calls of its background work.
        machine.run("systemctl reload paxosstored; redis-benchmark -p 7001 -q -t hset -n 1000 -c 4 -r 400 -d 100000")
        self.assertEqual(machine.run("redis-cli -p 7001 eval 'return 6 * 7' 0"), "42")
        self.assertEqual(machine.run(MAIN_PID), pid)
        self.assertNotRegex(machine.run("journalctl -u paxosstored"), r"paxosstored\[.*(not permitted|denied|ulimit)")

    def test_three_nodes_with_tls_passwords_monitoring_a_backup_and_a_new_machine(self):
        first = self.machine()
        machines = [first, self.machine(first), self.machine(first)]
        for number, machine in enumerate(machines, 1):
            machine.add_address(f"10.0.0.{number}/32")
            machine.run(*guide("The packages"), online=True)
        start, use, set_aside = guide("One node")
        first.run(start)
        self.await_output(first, use, "hello")
        first.run(set_aside)

        secrets, folders, start, variables, check = guide("Three nodes")
        first.run(secrets + folders)
        for number, machine in enumerate(machines, 1):
            machine.run(f"cd shop/node-{number}\n{start}")
        shell = "cd shop\n" + variables
        self.await_output(first, shell + check, "\nOK\nhello$")
        self.assertIn("NOAUTH", first.run("redis-cli --tls --cacert shop/ca.crt -h 10.0.0.2 -p 7001 get greeting"))
        self.assertNotIn("hello", first.run(shell + "redis-cli -h 10.0.0.2 -p 7001 get greeting", code=None))
        first.run("systemctl reload paxosstored")
        self.await_output(first, "journalctl -u paxosstored", r"paxosstored\[.*reloaded")
        first.run("chmod 600 /etc/paxosstore/node.key; systemctl reload paxosstored", code=1)
        self.await_output(first, shell + check, "Node 1 has refused its new certificates")
        first.run("chmod 640 /etc/paxosstore/node.key; systemctl reload paxosstored")

        install, configure, query = guide("Monitoring")
        first.run(install, online=True)
        first.run(configure)
        self.await_output(first, query, "=> 3 ")
        self.assertRegex(first.run(shell + "".join(guide("Backup and restore"))), r"(?s)\n1\n.*\nhello$")

        renew, restore = guide("After the loss of the cluster")
        for machine in machines:
            machine.run(renew)
        self.await_output(first, shell + restore + "redis-cli --tls --cacert ca.crt -h 10.0.0.2 -p 7001 get greeting", "\nhello$")

        token, replace = guide("A new machine")
        first.run(shell + token + "mv token node-3")
        machines[2].apt("purge paxosstore-server")
        machines[2].run("rm -r /etc/paxosstore /var/lib/paxosstore")
        machines[2].apt("install ./paxosstore-server_*.deb")
        machines[2].run(shell + "cd node-3\n" + replace)
        self.await_output(first, shell + check, "\nOK\nhello$")

    def test_the_simulator_works_without_the_sources(self):
        machine = self.machine()
        machine.apt("update")
        machine.apt("install ./paxosstore-tools_*.deb")

        def as_user(command, folder="/tmp", code=0):
            return machine.run(f"cd {folder}; setpriv --reuid nobody --regid nogroup --clear-groups {command}", code)

        as_user("paxsim run scenarios/steady.textproto --guest 1=/usr/lib/paxosstore/paxsim-guest")
        as_user("paxsim campaign scenarios --seeds 2")
        as_user("mkdir scenarios")  # A folder of the user does not hide the installed scenarios.
        as_user("paxsim campaign --seeds 9 --rerun 3 --out passing")
        # The clients of this scenario give up before any answer can arrive.
        machine.run("""echo 'workload { latency: "60s" attempt_timeout: "1us" mix: "get 1" }' >/tmp/hopeless.textproto""")
        report = as_user("paxsim campaign /tmp/hopeless.textproto --seeds 2 --fail-fast --shrink 0s --out /tmp/failing", code=1)
        commands = re.findall(r"\S*paxsim\S* (?:run|replay) .*", report)
        self.assertTrue(commands, report)
        for command in commands:
            as_user(command, "/var/tmp", code=1)
        machine.apt("install ./paxosstore-server_*.deb man-db bash-completion")
        as_user("paxsim real steady --one-machine")
        for program, word in ("paxosstored", "--check-config"), ("paxosctl", "cluster join"), ("paxsim", "--first-seed"):
            self.assertIn(word, machine.run(f"man {program}"))
            machine.run(f"set +e; source /usr/share/bash-completion/bash_completion; __load_completion {program}; complete -p {program}")

    def test_the_tutorial_builds_and_finds_its_bug(self):
        machine = self.machine()
        machine.apt("update")
        # With /bin first in the PATH, CMake finds the library through the symbolic link /lib.
        machine.run("PATH=/bin:$PATH\n" + guide("The simulator")[0], online=True)
        self.assertIn("lineariz", machine.run("tutorial/tutorial run Tutorial.Step1 --seed 272", code=1))
        machine.apt("purge libpaxsim-dev")
        self.assertEqual(machine.run("find /usr -name '*paxsim*'"), "")


if __name__ == "__main__":
    DIRECTORY = os.path.abspath(sys.argv.pop(1))
    if os.geteuid() != 0 or not all(map(shutil.which, [*PROGRAMS, "lintian"])) or output("unshare", "--mount", "true", code=None):
        print("skipped: this test needs tools/setup --nightly, and a root user who may create namespaces")
        sys.exit(77)
    unittest.main()
