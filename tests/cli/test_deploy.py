"""`tequio deploy`: the programs that read its files take them, and nobody's changes are lost."""

from __future__ import annotations

import re
import shutil
import subprocess
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import NameOID

from tests.cli.installation import Installation, installation
from tests.ports import free_port
from tests.programs import need
from tests.waiting import HANG

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("the_database"), pytest.mark.one_database]
ADDRESS = "https://datos.example.org"


def check(*command: str | Path) -> str:
    """Run a program that judges a file; return what it says."""
    done = subprocess.run(list(map(str, command)), capture_output=True, text=True, timeout=HANG)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout + done.stderr


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory, peopled: Installation) -> Iterator[Installation]:
    with installation(tmp_path_factory.mktemp("deployed"), "deployed", like=peopled) as made:
        yield made


def test_systemd_takes_the_units_and_finds_them_closed(site: Installation, tmp_path: Path) -> None:
    if not shutil.which("systemd-analyze"):
        pytest.skip("there is no systemd here")

    told = site.run("deploy", str(tmp_path), "--port", "8123", TEQUIO_BASE_URL=ADDRESS)

    units = [tmp_path / name for name in ("tequio.service", "tequio-backup.service", "tequio-backup.timer")]
    complaints = check("systemd-analyze", "verify", *units)
    assert not [line for line in complaints.splitlines() if str(tmp_path) in line]
    judged = check("systemd-analyze", "security", "--offline=yes", "--threshold=30", units[0])
    assert "Overall exposure level" in judged
    assert "systemctl enable --now tequio.service tequio-backup.timer" in told
    assert f"TEQUIO_BASE_URL={ADDRESS}" in (site.home / "settings.env").read_text()


@pytest.mark.parametrize(("offered", "word"), [("2.6.2-5", "buffer_requests"), ("2.10.0", "request_buffers")])
def test_the_caddy_that_apt_will_bring_can_read_its_file(
    site: Installation, tmp_path: Path, offered: str, word: str
) -> None:
    apt = tmp_path / "apt-cache"
    apt.write_text(f"#!/bin/sh\necho 'caddy:\n  Installed: (none)\n  Candidate: {offered}'")
    apt.chmod(0o755)

    told = site.run("deploy", str(tmp_path), TEQUIO_BASE_URL=ADDRESS, PATH=str(tmp_path))

    assert word in (tmp_path / "tequio.caddy").read_text()
    assert f"install -b -m 644 {tmp_path}/tequio.caddy" in told


def test_what_somebody_changed_stays_and_is_told(site: Installation, tmp_path: Path) -> None:
    site.run("deploy", str(tmp_path), TEQUIO_BASE_URL=ADDRESS)
    file = tmp_path / "tequio.nginx"
    edited = file.read_text().replace("120s", "300s")
    file.write_text(edited)

    told = site.run("deploy", str(tmp_path), "--port", "8200", TEQUIO_BASE_URL=ADDRESS)

    assert file.read_text() == edited
    assert "127.0.0.1:8200;" in (tmp_path / "tequio.nginx.new").read_text()
    assert "tequio.nginx.new" in told
    assert "127.0.0.1:8200" in (tmp_path / "tequio.caddy").read_text()


def test_a_site_without_a_public_address_is_told_so(site: Installation, tmp_path: Path) -> None:
    told = site.run("deploy", str(tmp_path / "no"), TEQUIO_BASE_URL="http://127.0.0.1:8000", code=1)

    assert "TEQUIO_BASE_URL" in told
    assert not (tmp_path / "no").exists()


def make_certificate(folder: Path, host: str = "localhost") -> Path:
    """Make a certificate for a host, signed by itself; its key stands beside it."""
    key, name = (
        ec.generate_private_key(ec.SECP256R1()),
        x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, host)]),
    )
    made = (
        x509.CertificateBuilder(name, name, key.public_key(), x509.random_serial_number())
        .not_valid_before(datetime.now(UTC) - timedelta(hours=1))
        .not_valid_after(datetime.now(UTC) + timedelta(days=2))
        .add_extension(x509.SubjectAlternativeName([x509.DNSName(host)]), critical=False)
        .sign(key, hashes.SHA256())
    )
    plain = serialization.NoEncryption()
    (folder / "fullchain.pem").write_bytes(made.public_bytes(serialization.Encoding.PEM))
    (folder / "privkey.pem").write_bytes(
        key.private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, plain)
    )
    return folder / "fullchain.pem"


def configure_nginx(folder: Path, plain: int) -> list[str]:
    """Put the site into a server of its own, as Debian's nginx.conf would take it; return the command."""
    site = (folder / "tequio.nginx").read_text()
    site = re.sub(r"\n *listen \[::\].*", "", site).replace("listen 80;", f"listen {plain};")
    site = re.sub("/etc/letsencrypt/live/[^/]+/", f"{folder}/", site.replace("listen ", "listen 127.0.0.1:"))
    (folder / "site.conf").write_text(site.replace("/var/log/nginx/", f"{folder}/"))
    temporary = "".join(
        f"{kind}_temp_path {folder}/{kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    )
    (folder / "nginx.conf").write_text(
        f"user root; daemon off; pid {folder}/pid; error_log {folder}/error.log; worker_processes 1; events {{}}\n"
        f"http {{ {temporary} gzip on; include {folder}/site.conf; }}"
    )
    return [need("nginx"), "-p", str(folder), "-c", str(folder / "nginx.conf")]


def configure_caddy(folder: Path, plain: int) -> list[str]:
    """Put the site into a Caddyfile that asks nobody for a certificate; return the command."""
    own = f"{{\n\tadmin off\n\thttp_port {plain}\n\tdefault_bind 127.0.0.1\n}}\n"
    site = (folder / "tequio.caddy").read_text()
    tls = f"{{\n\ttls {folder}/fullchain.pem {folder}/privkey.pem\n"
    (folder / "Caddyfile").write_text(own + site.replace("{\n", tls, 1))
    return [need("caddy"), "run", "--config", str(folder / "Caddyfile")]


PROXIES = {"nginx": configure_nginx, "caddy": configure_caddy}


def test_nginx_and_caddy_take_their_files(site: Installation, tmp_path: Path) -> None:
    for program in PROXIES:
        need(program)
    site.run("deploy", str(tmp_path), TEQUIO_BASE_URL="https://localhost:8443")
    make_certificate(tmp_path)

    check(*configure_nginx(tmp_path, free_port()), "-t")
    configure_caddy(tmp_path, free_port())

    check("caddy", "validate", "--config", tmp_path / "Caddyfile")
