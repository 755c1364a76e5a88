"""A fresh Debian 12 in a folder, under its own systemd: mounts, processes and network end with it."""

from __future__ import annotations

import json
import os
import platform
import shutil
import subprocess
import sys
import tarfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from tests.cli.shell import run_lines
from tests.waiting import until

BUNDLE = "/etc/ssl/certs/ca-certificates.crt"
PYTHONS = "opt/pythons.json"
ENVIRONMENT = {
    "PATH": "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
    "HOME": "/root",
    "LC_ALL": "C.UTF-8",
    "DEBIAN_FRONTEND": "noninteractive",
    "UV_PYTHON_DOWNLOADS_JSON_URL": f"/{PYTHONS}",
    **dict.fromkeys(("PIP_CERT", "SSL_CERT_FILE", "NODE_EXTRA_CA_CERTS"), BUNDLE),
}
# The kernel's settings are read-only in there, and of its devices there are only the harmless ones.
BOOT = """
mount --bind "$1" "$1"; cd "$1"
mount -t proc proc proc; mount --bind -o ro proc/sys proc/sys
mount -t sysfs -o ro sysfs sys; mount -t cgroup2 none sys/fs/cgroup
mount -t tmpfs -o mode=755 none run; mount -t tmpfs -o mode=755 none dev
cp -a /dev/null /dev/zero /dev/full /dev/random /dev/urandom /dev/tty dev/
mkdir dev/pts; mount -t devpts -o newinstance,ptmxmode=666 none dev/pts; ln -s pts/ptmx dev/ptmx
pivot_root . mnt; umount -l /mnt; mount --make-rshared /
exec env container=other /lib/systemd/systemd --unit=systemd-journald.service
"""


def bootstrap_debian(root: Path) -> Path:
    """Install the smallest Debian that has systemd. It finds and trusts the registries as this machine does."""
    command = ["debootstrap", "--variant=minbase", "--include=ca-certificates,systemd-sysv", "bookworm", root]
    subprocess.run(command, check=True)
    for name in ("etc/hosts", "etc/resolv.conf"):
        shutil.copyfile(f"/{name}", root / name)
    shutil.copytree("/usr/local/share/ca-certificates", root / "usr/local/share/ca-certificates", dirs_exist_ok=True)
    subprocess.run(["chroot", root, "update-ca-certificates"], check=True, env=ENVIRONMENT)
    (root / "etc/apt/apt.conf.d/90yes").write_text('APT::Get::Assume-Yes "true";\n')
    for wanted in root.glob("*/systemd/system/sysinit.target.wants"):  # they would set up a kernel that is not theirs
        shutil.rmtree(wanted)
    offer_python(root)
    return root


def _leave_outside_links(member: tarfile.TarInfo) -> tarfile.TarInfo | None:
    return None if member.linkname.startswith("/") else member  # uv refuses them


def offer_python(root: Path) -> None:
    """Let uv download the Python that runs the tests, from a file: its usual server is no package registry."""
    with tarfile.open(root / "opt/python.tar.gz", "w:gz", compresslevel=1) as archive:
        archive.add(Path(sys.base_prefix).resolve(), "python", filter=_leave_outside_links)
    version = dict(zip(("major", "minor", "patch"), sys.version_info, strict=False))
    build = {"name": "cpython", "arch": {"family": platform.machine()}, "os": "linux", "libc": "gnu", **version}
    (root / PYTHONS).write_text(json.dumps({"ours": build | {"url": "file:///opt/python.tar.gz"}}))


@dataclass(frozen=True)
class Container:
    root: Path
    pid: str

    def run(self, lines: str, *, online: bool = False, answers: Sequence[str] = (), codes: Sequence[int] = (0,)) -> str:
        """Run lines as root. Only `online` ones, which install packages, see a network beyond its loopback."""
        enter = ["nsenter", "-t", self.pid, "--mount", "--pid", "--uts", "--ipc", *([] if online else ["--net"])]
        return run_lines(f"cd\n{lines}", ENVIRONMENT, prefix=enter, answers=answers, codes=codes)


@contextmanager
def boot(root: Path) -> Iterator[Container]:
    """Start its systemd, in a control group below ours."""
    mounted = subprocess.check_output(["findmnt", "-fnt", "cgroup2", "-o", "TARGET"], text=True).strip()
    ours = Path("/proc/self/cgroup").read_text().partition("0::/")[2].strip()
    group = Path(mounted, ours, f"tequio-test-{os.getpid()}")
    group.mkdir()
    join = ["sh", "-ec", 'echo $$ > "$0/cgroup.procs"; exec "$@"', group]
    unshare = ["unshare", "--mount", "--pid", "--net", "--uts", "--ipc", "--cgroup", "--kill-child"]
    command = ["setpriv", "--pdeathsig", "KILL", *join, *unshare, "sh", "-ec", BOOT, "sh", root]
    with subprocess.Popen(command, env=ENVIRONMENT, stdin=subprocess.DEVNULL) as parent:
        try:
            journal = group / "system.slice/systemd-journald.service"
            until(lambda: parent.poll() is not None or journal.exists())
            assert parent.poll() is None, "systemd did not start"
            systemd = subprocess.check_output(["pgrep", "-P", str(parent.pid)], text=True)
            yield Container(root, systemd.strip())
        finally:
            parent.kill()
            until(lambda: "populated 0" in (group / "cgroup.events").read_text())
            for folder, _folders, _files in os.walk(group, topdown=False):
                os.rmdir(folder)
