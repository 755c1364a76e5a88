"""Every command block of the operator's pages works on a fresh Debian 12, as root, in the layout that they describe.

Placeholders are filled in, and a line that serves runs as a unit. What is not the real thing: certificates are our own,
so certbot's line is left out; Postfix's and fetchmail's commands get their mail from a pipe;
uv gets Python from a file.
"""

from __future__ import annotations

import os
import re
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.chance import IS_SOAK
from tests.cli.blocks import NAMES, name_blocks
from tests.cli.container import Container, boot, bootstrap_debian
from tests.cli.installation import POSTGRES
from tests.cli.shell import list_init_answers
from tests.cli.wheel import commit_tree
from tests.programs import need
from tests.waiting import until

pytestmark = [
    pytest.mark.soak,
    pytest.mark.skipif(not IS_SOAK, reason="it installs a Debian: the check runs the README's lines in test_readme.py"),
    pytest.mark.skipif(os.geteuid() != 0, reason="only root can start a container"),
    pytest.mark.skipif(bool(POSTGRES), reason="the pages install a site on SQLite"),
]
HOST = "abierto.example.org"
RELEASE = "5a5be554"  # 0.2.0
LOCAL = "http://127.0.0.1:8000"
SAMPLE_KEY = re.compile(r"example\.gob\.mx/bitacora\+\S+…|LLAVE")
CERTIFICATE = f"""mkdir -p /etc/letsencrypt/live/{HOST} && cd /etc/letsencrypt/live/{HOST}
openssl req -x509 -nodes -subj /CN={HOST} -addext subjectAltName=DNS:{HOST} -keyout privkey.pem -out fullchain.pem
cp fullchain.pem /usr/local/share/ca-certificates/site.crt && update-ca-certificates"""


@pytest.fixture(scope="module")
def debian(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    need("debootstrap")
    root = bootstrap_debian(tmp_path_factory.mktemp("debian") / "system")
    with (root / "etc/hosts").open("a") as hosts:
        hosts.write(f"\n127.0.0.1 {HOST} sitio.lan abierto.uni.example\n")
    commit_tree(root / "opt/origin")
    yield root
    shutil.rmtree(root)


@pytest.fixture
def server(debian: Path, tmp_path: Path) -> Iterator[Container]:
    subprocess.run(["cp", "-a", debian, tmp_path / "system"], check=True)
    with boot(tmp_path / "system") as container:
        yield container
    shutil.rmtree(container.root)


def read_page(server: Container, url: str) -> str:
    return server.run(f"curl -fsSkL --retry 300 --retry-delay 1 --retry-all-errors {url}")


def start_unit(server: Container, shell: str, line: str) -> None:
    server.run(f'{shell}\nsystemd-run --unit terminal --collect --same-dir -E "PATH=$PATH" -E HOME {line}')


def install_site(server: Container, blocks: dict[str, str]) -> tuple[str, list[str]]:
    """Install, found and start a site; return its recovery key and the further steps that `tequio deploy` printed."""
    server.run(blocks.pop("python"), online=True)
    server.run(blocks.pop("server").replace("REPOSITORY", "file:///opt/origin"), online=True)
    said = server.run(f"{blocks['shell']}\n{blocks.pop('found')}", answers=list_init_answers(f"https://{HOST}"))
    service, *steps = re.findall(r"(?m)(?:^  .+\n)+", said.partition("As root, with the site stopped:")[2])
    server.run(service)
    server.run("apt-get install curl", online=True)
    assert "Valle Claro" in read_site(server)
    return re.search(r"AGE-SECRET-KEY-\w+", said)[0], steps


def read_site(server: Container, host: str = HOST) -> str:
    return read_page(server, f"-H 'Host: {host}' -H 'X-Forwarded-Proto: https' {LOCAL}/nl/")


def test_the_readme_from_a_clone(server: Container) -> None:
    blocks, shell = name_blocks("README.md"), "cd clone && . venv/bin/activate"
    server.run(name_blocks("docs/operating.md")["python"], online=True)
    server.run(f"{blocks.pop('apt')}\ngit clone file:///opt/origin clone", online=True)
    server.run(f"cd clone\n{blocks.pop('install')}\napt-get install curl", online=True)
    init, serve, doctor = blocks.pop("start").splitlines()
    server.run(f"{shell}\n{init}", answers=list_init_answers())
    start_unit(server, shell, serve)
    assert "Valle Claro" in read_page(server, f"{LOCAL}/nl/")
    assert re.search("fine +database", server.run(f"{shell}\n{doctor}", codes=[1]))
    assert list(blocks) == ["make"]


def test_make_sets_up_all_that_the_demo_and_the_tests_need(server: Container) -> None:
    demo, test = name_blocks("README.md")["make"].splitlines()
    server.run("apt-get update && apt-get install git make curl\ngit clone file:///opt/origin clone", online=True)
    server.run("cd clone\nmake .venv/.site", online=True)
    server.run(f"cd clone\n{demo} ARGS=--no-serve")
    start_unit(server, "cd clone", demo)
    assert "Guanajuato" in read_page(server, LOCAL)
    server.run("systemctl stop terminal")
    server.run("useradd -m newcomer\ngit clone file:///opt/origin ~newcomer/clone\nchown -R newcomer: ~newcomer")
    newcomer = "cd ~newcomer/clone\nCI=true runuser -u newcomer --"
    server.run(f"{newcomer} make venv", online=True)
    said = server.run(f"{newcomer} {test}")
    assert " passed, 0 failed" in said


def test_an_upgrade_from_the_last_release_and_the_way_back(server: Container) -> None:
    blocks, operating = name_blocks("docs/upgrading.md"), name_blocks("docs/operating.md")
    shell, upgrade = operating["shell"], blocks.pop("upgrade")
    subprocess.run(["git", "checkout", "-qb", "releases", RELEASE], cwd=server.root / "opt/origin", check=True)
    operating["server"] = re.sub(r"python3\.\d+", "python3", operating["server"])  # Debian's, as that release said
    key, _steps = install_site(server, operating)
    server.run("git -C /opt/origin merge -q --ff-only -")
    old = server.run(f"{shell}\ntequio version")

    server.run(f"{shell}\nchmod a-w var/backups || install -d var/backups")
    assert "closed to the account tequio" in server.run(upgrade, codes=[1])
    assert server.run(f"{shell}\nsystemctl -q is-active tequio\ntequio version") == old
    server.run(f"{shell}\ninstall -d -o tequio -g tequio var/backups")

    server.run(upgrade, online=True)
    assert server.run(f"{shell}\ntequio version") != old
    assert re.search("fine +database", server.run(f"{shell}\n{blocks.pop('doctor')}", codes=[1]))
    assert "Valle Claro" in read_site(server)

    (copy,) = (server.root / "srv/tequio/var/backups").glob("upgrade-*.tar")
    back = blocks.pop("downgrade").replace("COPY", copy.name).replace("COMMIT", copy.stem.rpartition("-")[2])
    assert "Restored from" in server.run(back, online=True, answers=[key])
    assert server.run(f"{shell}\ntequio version") == old
    assert "Valle Claro" in read_site(server)
    assert not blocks


def test_all_other_pages_on_a_server(server: Container) -> None:
    blocks = name_blocks(*NAMES.keys() - {"README.md", "docs/upgrading.md"})
    _key, (nginx, caddy, doctor) = install_site(server, blocks)
    shell = blocks.pop("shell")
    nginx, count = re.subn("certbot certonly .*", CERTIFICATE, nginx)
    assert count == 1
    server.run(nginx, online=True)
    assert "Valle Claro" in read_page(server, f"https://{HOST}/nl/")
    assert re.search(f"fine +address +https://{HOST}\n", server.run(doctor, codes=[1]))
    assert "Written to deploy" in server.run(f"{shell}\n{blocks.pop('redeploy')}")
    check_backups(server, blocks.pop("cron"))
    check_mailboxes(server, blocks)
    server.run(f"{shell}\n{blocks.pop('language')}")
    assert (server.root / "srv/tequio/pt_BR/LC_MESSAGES/django.po").exists()
    assert "in line" in server.run(f"{shell}\n{blocks.pop('observatory').replace(' mx ', ' nl ')}")

    key = re.search(rf"{HOST}/bitacora\+\S+", read_page(server, f"https://{HOST}/bitacora/policy.txt"))[0]
    blocks = {name: SAMPLE_KEY.sub(key, block) for name, block in blocks.items()}
    watch = blocks.pop("witness-watch").replace("example.gob.mx", HOST)
    server.run(f"{shell}\n{blocks.pop('witness-new')}\n{watch}\ntequio witness pull ~/testigo --no-send")
    check_caddy(server, caddy)
    check_ark(server, shell, blocks)
    server.run(f"{shell}\n{blocks.pop('extra')}\npython -c 'import pyogrio'", online=True)
    assert not blocks


def check_backups(server: Container, line: str) -> None:
    """The timer's unit writes one; cron, told to run its line every minute, the next."""
    folder = server.root / "srv/tequio/var/backups"
    server.run("systemctl start tequio-backup")
    count = len(list(folder.glob("*.tar")))
    assert count
    server.run("apt-get install --no-install-recommends cron", online=True)
    server.run(f"systemctl start cron\necho '* * {line.split(maxsplit=2)[2]}' | crontab -")
    until(lambda: len(list(folder.glob("*.tar"))) > count)
    server.run("crontab -r")


def check_mailboxes(server: Container, blocks: dict[str, str]) -> None:
    commands = [blocks.pop("postfix").partition("argv=")[2], blocks.pop("fetchmail").partition("mda ")[2].strip('"')]
    for number, command in enumerate(commands):
        mail = rf"From: eva@example.org\nSubject: Pregunta {number}\n\nHola"
        server.run(f"printf '{mail}' | runuser -u tequio -- {command}")


def check_caddy(server: Container, lines: str) -> None:
    install, configure = lines.split("\n", 1)
    server.run(f"systemctl stop nginx\n{install}", online=True)
    file = server.root / "etc/caddy/Caddyfile"
    file.write_text("{\n\tlocal_certs\n}\n" + file.read_text())
    server.run(configure)
    assert "Valle Claro" in read_page(server, f"https://{HOST}/nl/")


def check_ark(server: Container, shell: str, blocks: dict[str, str]) -> None:
    """Write one, lose the site, and go on from it."""
    server.run(f"{shell}\n{blocks.pop('ark-write')}\nmv var/arca.zip .\nsystemctl stop tequio\nmv var lost")
    server.run(f"{shell}\n{blocks.pop('ark-verify').replace('CARPETA-O-ZIP', 'arca.zip')}")
    found, serve = blocks.pop("ark-continue").rsplit("\n", 1)
    server.run(f"{shell}\n{found}")
    start_unit(server, shell, serve)
    assert "Universidad del Norte" in read_site(server, "abierto.uni.example")
    assert "https://abierto.uni.example" in server.run(f"{shell}\n{blocks.pop('ark-redirects')}")
    assert "Erased." in server.run(f"{shell}\n{blocks.pop('ark-erase').replace('ruta/de/la/pagina', 'actas')}")
    server.run("systemctl stop terminal")
