"""An operator's first days, whole: a wheel, a site behind nginx, its people, a backup by cron, and another machine.

Nothing here comes from the checkout. The commands are those of the wheel, and people use pages and mails alone.
"""

from __future__ import annotations

import json
import re
import socket
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.error import HTTPError
from urllib.parse import urljoin

import pytest

from tequio.people.tests.codes import make_code
from tests.cli.installation import Installation, installation
from tests.cli.test_cloned_site import Neighbour
from tests.cli.test_deploy import PROXIES, make_certificate
from tests.cli.test_serve import serving
from tests.cli.visiting import Visitor
from tests.ports import free_port
from tests.smtp import Mailbox
from tests.waiting import HANG, until

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("the_database"), pytest.mark.one_database]
HOST = "gobiernoabierto.nl.example"
PASSWORD = "una mesa larga de madera"
FOUNDING = {
    "site": "nuevo-leon",
    "name": "Nuevo León",
    "slug": "nl",
    "level": "state",
    "institution": "Secretaría de Gobierno Abierto",
    "email": "coordinacion@nl.example",
}
# What the form of a commitment asks for before it can be published, but for its institutions and its steps.
TEXTS = ("text", "problem", "contribution", "gender", "verification")


@dataclass(frozen=True)
class Machine(Installation):
    """A machine with the wheel and a database. Its commands know only where the site lives."""

    program: Path = Path("tequio")

    @property
    def environment(self) -> dict[str, str]:
        """What cron gives: hardly anything."""
        return {"TEQUIO_HOME": str(self.home), "TEQUIO_COPY_LINKS": "0"}

    def start(self, *arguments: str, **more: str) -> subprocess.Popen[str]:
        """Start a command."""
        return subprocess.Popen(
            [self.program, *arguments],
            cwd=self.program.parent,
            env=self.environment | more,
            stdin=subprocess.PIPE if "-" in arguments else subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
        )

    def run(self, *arguments: str, code: int = 0, told: str | None = None, **more: str) -> str:
        """Run a command that ends with an exit code; return what it says, complaints last."""
        return "".join(self._hear(*arguments, code=code, told=told, **more))

    def answer(self, *arguments: str, code: int = 0, **more: str) -> Any:
        """Run a command with --json and return what it answers."""
        return json.loads(self._hear(*arguments, "--json", code=code, **more)[0])

    def _hear(self, *arguments: str, code: int, told: str | None = None, **more: str) -> tuple[str, str]:
        process = self.start(*arguments, **more)
        said, complained = process.communicate(told, timeout=HANG)
        assert process.returncode == code, said + complained
        return said, complained


@contextmanager
def behind_nginx(site: Machine, folder: Path, port: int) -> Iterator[Path]:
    """Serve a site as `tequio deploy` sets it up, until the end of the block; give the certificate that it shows."""
    with ExitStack() as at_the_end:
        _process, address = at_the_end.enter_context(serving(site))
        site.run("deploy", str(folder), "--port", address.rpartition(":")[2])
        certificate = make_certificate(folder, HOST)
        with (folder / "proxy.log").open("w") as told:
            proxy = subprocess.Popen(PROXIES["nginx"](folder, free_port()), stdout=told, stderr=told)
        at_the_end.callback(proxy.wait, HANG)
        at_the_end.callback(proxy.terminate)
        until(lambda: is_answered(port))
        yield certificate


def is_answered(port: int) -> bool:
    """Tell whether somebody listens there."""
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


@dataclass
class People:
    """Those who work at a site, each with a browser of their own."""

    site: str
    mailbox: Mailbox
    certificate: Path = Path()

    def visitor(self) -> Visitor:
        """Return somebody whom the site does not know yet."""
        made = Visitor(self.site)
        made.web.verify, made.web.trust_env = str(self.certificate), False
        return made

    def enter_first(self, password: str) -> str:
        """Let the first coordinator in, who sets a second step; return its secret."""
        self.coordinator = visit = self.visitor()
        visit.open("/cuenta/login/")
        visit.send("Entrar", login=FOUNDING["email"], password=password)
        (secret,) = (one.value for one in visit.page.iter("input") if re.fullmatch("[A-Z2-7]{32}", one.value or ""))
        visit.send("Activar", code=make_code(secret))
        assert "Códigos de recuperación" in visit.text
        return str(secret)

    def write_plan(self) -> str:
        """Write and publish a plan with one commitment and one milestone; return the milestone's address."""
        visit = self.coordinator
        visit.open("/nl/instituciones/nueva/")
        visit.send("Guardar", name="Secretaría de Cultura")
        visit.open("/nl/planes/nuevo/")
        visit.send("Guardar", name="Plan de acción 2027", start="2026-12", end="2028-12")
        plan = visit.url
        visit.follow("Agregar un compromiso")
        visit.follow("Ficha nacional con acciones clave")
        national = next(one for one in visit.page.iter("label") if "Ficha nacional" in one.text_content())
        days = {"start": "2026-12", "end": "2028-12"}
        form = national.xpath(".//input/@value")[0]
        visit.send("Abrir el borrador", title="Laboratorio de datos", template=form, **days)
        draft = re.sub(r"(?<=/editar/).*", "", visit.url)
        visit.open(f"{draft}government/")
        visit.send("Guardar", **{"rows-0-name": "secretaria de cultura"})
        for name in TEXTS:
            visit.open(f"{draft}{name}/")
            visit.send("Guardar", **{name: "Abrir los datos de cultura con quienes los usan."})
        visit.open(f"{draft}hitos/accion/nuevo/")
        visit.send("Guardar", title="Publicar los catálogos")
        visit.open(f"{draft}hitos/hito/nuevo/")
        visit.send("Guardar", title="Catálogo de museos abierto", end="2027-06", key_action="1")
        visit.open(f"{plan}../publicar/")
        visit.send("Publicar")
        visit.follow("Laboratorio de datos")
        visit.follow("Catálogo de museos abierto")
        return visit.url

    def bring_liaison(self, milestone: str) -> None:
        """Invite a liaison, who comes by the mail and hands in evidence."""
        visit = self.coordinator
        visit.open("/nl/personas/invitar/")
        (culture,) = visit.page.xpath("//option[contains(., 'Cultura')]/@value")
        visit.send("Enviar la invitación", email="enlace@cultura.example", institution=culture, role="liaison")
        until(lambda: any(mail["to"] == "enlace@cultura.example" for mail in self.mailbox.mails))
        (link,) = re.findall(r"https://\S+/invitacion/\S+", self.mailbox.mails[-1].get_body(("plain",)).get_content())
        self.liaison = visit = self.visitor()
        visit.open(link)
        visit.send("Aceptar el cargo", password=PASSWORD)
        visit.follow("Catálogo de museos abierto")
        assert visit.url.partition("#")[0] == milestone
        self.report(milestone, title="Catálogo de 2027")

    def report(self, milestone: str, *, title: str) -> None:
        """Let the liaison hand in evidence."""
        visit, table = self.liaison, f"museo,visitas\n{title},12\n"
        visit.open(milestone)
        visit.send("Enviar el reporte", {"upload": ("catalogo.csv", table)}, kind="report", title=title)
        assert title in visit.text

    def accept(self, milestone: str) -> None:
        """Let the coordination accept what the liaison handed in."""
        visit = self.coordinator
        visit.open(milestone)
        visit.send("Guardar la revisión", decision="accepted")
        assert "Aceptada" in visit.text

    def come_back(self, password: str, secret: str) -> None:
        """Let both in again, with what they know and have: the machine is another."""
        self.coordinator, self.liaison = self.visitor(), self.visitor()
        self.coordinator.open("/cuenta/login/")
        self.coordinator.send("Entrar", login=FOUNDING["email"], password=password)
        self.coordinator.send("Iniciar sesión", code=make_code(secret))
        assert "Qué tienes pendiente" in self.coordinator.text
        self.liaison.open("/cuenta/login/")
        self.liaison.send("Entrar", login="enlace@cultura.example", password=PASSWORD)
        assert "Qué tienes pendiente" in self.liaison.text

    def take_proof(self, milestone: str) -> bytes:
        """Take home what proves a page, as any stranger can."""
        visit = self.visitor()
        visit.open(milestone)
        visit.open(visit.page.xpath("//a/@href[contains(., '/historial/')]")[0])
        (proof,) = set(visit.page.xpath("//a/@href[contains(., 'paquete.zip')]"))
        taken: list[bytes] = []

        def take() -> bool:
            answer = visit.web.get(urljoin(visit.url, proof))
            taken.append(answer.content)
            return answer.status_code == 200

        until(take)  # whatever is new there is published within seconds
        return taken[-1]


@pytest.fixture
def name_server(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let the site's public name lead to this machine."""
    look_up = socket.getaddrinfo

    def answer(host: Any, *more: Any, **named: Any) -> Any:
        return look_up("127.0.0.1" if host == HOST else host, *more, **named)

    monkeypatch.setattr(socket, "getaddrinfo", answer)


@pytest.fixture
def mailbox() -> Iterator[Mailbox]:
    """A mail server."""
    made = Mailbox()
    made.start()
    yield made
    made.stop()


def test_from_a_wheel_to_another_machine(program: Path, tmp_path: Path, mailbox: Mailbox, name_server: None) -> None:
    port, front = free_port(), tmp_path / "front"
    options = [word for name, value in FOUNDING.items() for word in (f"--{name}", value)]
    with ExitStack() as at_the_end:
        first, second = (
            Machine(made.home, made.database_url, program)
            for made in (at_the_end.enter_context(installation(tmp_path, name)) for name in ("first", "second"))
        )
        given = {"TEQUIO_BASE_URL": f"https://{HOST}:{port}", "TEQUIO_EMAIL_URL": f"smtp://127.0.0.1:{mailbox.port}"}
        given |= {"DATABASE_URL": first.database_url} if first.database_url else {}
        founded = first.run("init", *options, **given)
        password, key = re.findall(r"not shown again: (\S+)", founded)[0], re.findall(r"AGE-SECRET-KEY-\S+", founded)[0]
        first.run("deploy", str(front), **given)  # from here on, the home knows its settings
        people = People(given["TEQUIO_BASE_URL"], mailbox)
        with behind_nginx(first, front, port) as people.certificate:
            secret = people.enter_first(password)
            milestone = people.write_plan()
            people.bring_liaison(milestone)
            people.accept(milestone)
            origin = first.answer("record", "state")["origin"]
            witness = at_the_end.enter_context(invite_witness(first, tmp_path / "witness"))
            until(lambda: size_signed(witness, origin))
            first.run("backup")
        (copy,) = (first.home / "backups").iterdir()
        published = witness.size(origin)

        restored = second.run("restore", str(copy), "--recovery-key-file", "-", told=key)
        assert "→" not in restored, "it ends with what is missing"
        with behind_nginx(second, front, port) as people.certificate:
            people.come_back(password, secret)
            people.report(milestone, title="Catálogo de 2028")
            until(lambda: witness.size(origin) > published)
            (tmp_path / "proof.zip").write_bytes(people.take_proof(milestone))
        assert "PROVEN" in second.run("record", "verify", str(tmp_path / "proof.zip"))
        assert not second.answer("record", "check")


def size_signed(witness: Neighbour, origin: str) -> int:
    """Return how much of a log a witness has signed."""
    try:
        return witness.size(origin)
    except HTTPError as refused:  # it knows the log, and was not asked yet
        refused.close()
        return 0


@contextmanager
def invite_witness(site: Machine, folder: Path) -> Iterator[Neighbour]:
    """Let an organisation watch the log of a site, and sign it."""
    made = Neighbour(site, folder)
    with made.serve():
        site.run("record", "name-witness", str(made.key), "--name", "Universidad", "--url", made.url)
        site.run("record", "rules", "--quorum", "1", "--strict")
        yield made
