"""The Debian package in a fresh Debian, which boots with its own systemd."""

import os
import re
import time
import unittest
from pathlib import Path

import runner
from rig import PASSWORD, SCRATCH, Person, fetch, package, process_status, run, start, wait

ROOT = SCRATCH / "debian"
SERVER = "http://127.0.0.1:4400"

# The container sees only a new cgroup of version 2, whatever else this machine has.
BOOT = """echo $$ >"$1/cgroup.procs"
exec unshare --mount sh -ec '
    mount -t tmpfs none /run; mount --bind "$1/.." /sys/fs/cgroup
    exec systemd-nspawn --boot --register=no --keep-unit --link-journal=no --console=read-only --directory "$0"' "$2" "$1"
"""


def newer_package():
    """The same files with a higher version."""
    tree = SCRATCH / "newer"
    run("dpkg-deb", "--raw-extract", package("*.deb"), tree)
    run("sed", "-i", "/^Version:/s/$/+1/", tree / "DEBIAN/control")
    run("dpkg-deb", "-Znone", "--build", tree, ROOT / "newer.deb")


def commands_of(section):
    guide = Path("docs/operate/install.md").read_text().split(f"\n## {section}")[1].split("\n## ")[0]
    return re.findall(r"(?m)^sudo (.*)", guide)


class TheDebianPackage(unittest.TestCase):
    def setUp(self):
        run("cp", "-a", os.environ["DEBIAN_ROOT"], ROOT)
        run("cp", package("*.deb"), ROOT / "throng.deb")
        cgroup = Path(run("findmnt", "-nf", "-t", "cgroup2", "-o", "TARGET")) / SCRATCH.name
        cgroup.mkdir()
        self.addCleanup(run, "find", cgroup, "-type", "d", "-delete")
        machine = start("boot", "sh", "-ec", BOOT, "boot", cgroup, ROOT)
        self.addCleanup(machine.wait, 120)
        self.addCleanup(machine.terminate)
        self.init = wait("systemd runs", lambda: run("pgrep", "--exact", "--parent", machine.pid, "systemd"))
        wait("Debian has booted", lambda: self.inside("systemctl is-active multi-user.target"))

    def inside(self, script):
        env = {"PATH": "/usr/sbin:/usr/bin", "DEBIAN_FRONTEND": "noninteractive"}
        return run("nsenter", "--target", self.init, "--all", "sh", "-ec", script, env=env)

    def ready(self):
        """Waits for the node, and returns the id of its process."""
        wait("the node is ready", lambda: self.inside("throng status || { journalctl -n 20 -u throng; false; }"))
        return run("pgrep", "--oldest", "--exact", "throng")

    def test_install_chat_upgrade_and_remove(self):
        begin = time.monotonic()
        self.inside("apt-get install --yes --no-install-recommends /throng.deb")
        first = self.ready()
        ada, ben = (Person(SERVER, name, "/v1/accounts") for name in ("ada", "ben"))
        chat = ada.chat_with(ben)
        ada.send(chat, "hello")
        self.assertEqual(ben.read(chat), ["hello"])
        seconds = time.monotonic() - begin
        print(f"\nfirst message {seconds:.1f} s after the installation began")
        self.assertLessEqual(seconds, 60)
        self.assertIn(b"<html", fetch(SERVER))
        ada.upload_photo(chat)
        self.check_sandbox(first)
        self.check_timers()
        self.inside("echo mistake=1 >>/etc/throng/throng.toml; ! systemctl reload throng")
        self.inside("sed -i /^mistake/d /etc/throng/throng.toml; systemctl reload throng")
        self.inside(f"echo {PASSWORD} | runuser -u throng -- throng user add eve --password-stdin --data-dir /var/lib/throng/data")
        self.assertEqual(self.ready(), first)

        # A package whose program cannot open the data fails, and leaves the node running.
        newer_package()
        self.inside("cd /var/lib/throng/data; cp -p FORMAT /; sed -i '1s/[0-9]*$/999/' FORMAT")
        refusal = self.inside("if dpkg --install /newer.deb 2>&1; then exit 1; fi")
        self.assertIn("has format 999", refusal)
        self.assertEqual(self.ready(), first)
        self.inside("cp -p /FORMAT /var/lib/throng/data")

        # An upgrade restarts the node, and keeps the operator's settings.
        self.inside("sed -i 's/^#listen/listen/' /etc/throng/throng.toml; apt-get install --yes --no-install-recommends /newer.deb")
        self.assertNotEqual(self.ready(), first)
        ada.server = "https://127.0.0.1:443"
        self.assertEqual(wait("the chat is readable", lambda: ada.read(chat)), ["hello"])
        ada.send(chat, "upgraded")

        self.inside("apt-get remove --yes throng")
        self.assertRaises(AssertionError, run, "pgrep", "--exact", "throng")
        self.assertIn("remain in /var/lib/throng", self.inside("apt-get purge --yes throng"))
        self.assertEqual(self.inside("find /etc /usr -name '*throng*'"), "")
        self.inside("dpkg --install /throng.deb; systemctl is-enabled throng")
        self.ready()
        self.assertEqual(wait("Ben logs in", lambda: Person(SERVER, "ben").read(chat)), ["hello", "upgraded"])

        self.inside("systemctl disable --now throng; dpkg --install /newer.deb")
        state = self.inside("systemctl show throng --value -p ActiveState -p UnitFileState")
        self.assertEqual(state.split(), ["inactive", "disabled"])

        # The archive takes over the same data, by the commands of the guide.
        run("cp", package("*.tar.gz"), ROOT)
        self.inside("; ".join(["dpkg --purge throng", "userdel throng", *commands_of("Other Linux systems")]))
        self.assertEqual(wait("Ben logs in", lambda: Person(SERVER, "ben").read(chat)), ["hello", "upgraded"])

    def check_timers(self):
        self.inside("; ".join(commands_of("Timers")))
        self.assertIn("intact", self.inside("throng backup check /var/lib/throng-backup/series --secret /etc/throng/backup-secret"))
        self.assertIn("throng_backup_failed", self.inside("runuser -u nobody cat /var/lib/throng-backup/throng.prom"))
        self.inside("systemd-analyze verify --man=no --recursive-errors=yes throng-backup.timer throng-renew.timer")
        self.inside("rm /etc/throng/backup-secret")

    def check_sandbox(self, pid):
        status = process_status(pid)
        self.assertEqual(status["Uid"], [self.inside("id -u throng")] * 4)
        self.assertEqual((int(status["CapBnd"][0], 16), status["NoNewPrivs"]), (1 << 10, ["1"]))  # CAP_NET_BIND_SERVICE
        self.assertRegex(Path(f"/proc/{pid}/mounts").read_text(), r"(?m)^\S+ / \S+ ro,")
        self.assertEqual(self.inside("stat -c %U:%G:%a /etc/throng /var/lib/throng").split(), ["root:throng:750", "throng:throng:700"])
        self.assertEqual(self.inside("dpkg --verify throng"), "")
        # Without this option, a misspelt key is only a warning.
        self.inside("systemd-analyze verify --man=no --recursive-errors=yes throng.service")
        score = re.search(r"throng.service: ([\d.]+)", self.inside("systemd-analyze security throng.service"))[1]
        print(f"systemd-analyze security: {score};", self.inside("journalctl -u throng -o cat | grep 'back end'"))
        self.assertLessEqual(float(score), 2.5)


runner.main()
