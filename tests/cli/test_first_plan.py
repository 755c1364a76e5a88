"""A stranger installs the wheel and publishes her own plan; a liaison proves a step, and somebody else accepts it.

All in a browser without JavaScript, by the words on the pages and the links in the mails. The files are invented.
"""

from __future__ import annotations

import base64
import json
import re
import subprocess
import time
from datetime import UTC, datetime, timedelta
from io import BytesIO
from types import SimpleNamespace

import pytest
from cryptography.hazmat.primitives.hashes import SHA1
from cryptography.hazmat.primitives.twofactor.totp import TOTP
from openpyxl import Workbook

from tests.cli.installation import Installation
from tests.ports import free_port
from tests.waiting import HANG, until

pytestmark = pytest.mark.browser
MOST_PAGES, MOST_ENTRIES = 12, 25
EMAIL, PASSWORD = "coordinacion@valle.example", "maguey-nube-telar-9"
PLACE = {"name": "Valle Claro", "slug": "valle", "site": "valle", "level": "municipality", "institution": "Contraloría"}
PAST, COMING = (datetime.now(UTC).date() + timedelta(days) for days in (-60, 200))
MATRIX = [
    ["Plan de Acción de Valle Claro"],
    [],
    ["Compromiso", "Actividad", "Área responsable", "Fecha de término", "Estatus"],
    ["Obra a la vista", "Publicar los contratos", "Dirección de Obras Públicas", PAST, "Concluido"],
    [None, "Abrir el mapa de obras", "Obras Públicas", PAST, None],
    ["Presupuesto claro", "Escribir la versión ciudadana", "Tesorería", COMING, "En proceso"],
    [None, "Presentarla en las colonias", "Tesorería", COMING, None],
]
LIST = f"""numero,compromiso,desc,cumplimiento,porcentaje_completado
1,Doce plazas nuevas,Nos comprometemos a abrir doce plazas.,{PAST.year - 1},100
2,Baches tapados en 15 días,Nos comprometemos a tapar cada bache en quince días.,{COMING.year},40
3,Bibliotecas en domingo,Nos comprometemos a abrir las bibliotecas los domingos.,{COMING.year},10
"""


class Person:
    """A browser that counts the pages that it loads, and the fields that are filled in or ticked."""

    def __init__(self, site, url):
        self.page = site.browser.new_page(locale="es-MX", java_script_enabled=False, reduced_motion="reduce")
        site.pages.append(self.page)
        self.page.set_default_timeout(HANG * 1000)
        self.loaded, self.entries = [], 0
        self.page.on("load", lambda page: self.loaded.append(page.url))
        self.page.goto(url)
        self.main = self.page.locator("main")

    def field(self, label):
        self.entries += 1
        return self.main.get_by_label(label).first

    def upload(self, name, body):
        self.entries += 1
        self.main.locator("[type=file]").set_input_files({"name": name, "mimeType": "text/plain", "buffer": body})

    def press(self, words="", role="button"):
        with self.page.expect_navigation() as going:
            self.main.get_by_role(role, name=words).first.click()
        assert going.value.ok, self.main.inner_text()

    def read_headline(self):
        return self.main.locator(".score").inner_text()


@pytest.fixture
def site(program, tmp_path, smtp, chromium):
    """A new municipality, served from an environment that holds only the wheel and what it declares."""
    port, log = free_port(), tmp_path / "serve.log"
    url = f"http://127.0.0.1:{port}"
    given = {"PYTHONPATH": "", "TEQUIO_EMAIL_URL": f"smtp://127.0.0.1:{smtp.port}"}
    how = {"cwd": tmp_path, "env": Installation(tmp_path / "home").environment | given, "text": True}
    how["env"].pop("PYTHONDONTWRITEBYTECODE", None)
    options = [f"--{name}={value}" for name, value in (PLACE | {"email": EMAIL}).items()]
    password = json.loads(subprocess.check_output([program, "init", *options, "--json"], **how))["password"]
    made = SimpleNamespace(url=url, password=password, smtp=smtp, browser=chromium, pages=[])
    with (
        log.open("w") as out,
        subprocess.Popen([program, "serve", f"--port={port}"], stdout=out, stderr=out, **how) as server,
    ):
        try:
            until(lambda: server.poll() is not None or "Serving at" in log.read_text())
            yield made
        finally:
            for page in made.pages:
                page.close()
            server.terminate()
    assert "Traceback" not in log.read_text()


def sign_in(site):
    person = Person(site, f"{site.url}/cuenta/login/")
    person.field("Correo").fill(EMAIL)
    person.field("Contraseña").fill(site.password)
    person.press("Entrar")
    codes = TOTP(base64.b32decode(re.search(r"\b[A-Z2-7]{32}\b", person.page.content())[0]), 6, SHA1(), 30)
    field = person.field(re.compile(r"^\s*Código"))
    for _try in range(3):  # a code may expire on its way
        field.fill(codes.generate(time.time()).decode())
        with person.page.expect_navigation():
            field.press("Enter")
        if "recovery-codes" in person.page.url:
            break
        person.loaded.pop()
    person.press("Ya los guardé", "link")
    return person


def launch(person, liaisons, *, lead="", is_first=True):
    """Go from the preview of a file to the public plan; return the headline that was shown before."""
    person.press("borradores")
    if lead:
        person.field("Institución responsable").fill(lead)
    person.press("Guardar y seguir")
    assert "sin verificar" in person.main.inner_text()
    person.press("Guardar y seguir")
    person.field("No: nada").check()
    person.press("Guardar y seguir")
    for institution, email in liaisons.items():
        person.field(institution).fill(email)
    if is_first:
        person.field("Correo de quien va a verificar").fill("ojo@example.org")
        person.field("Su institución").fill("Ojo Vecinal")
        person.field("Su sector").select_option("civil-society")
    person.press("Invitar y seguir")
    headline = person.read_headline()
    person.press("Publicar")
    return headline


def accept_invitation(site, email):
    until(lambda: any(mail["To"] == email for mail in site.smtp.mails))
    text = next(mail for mail in site.smtp.mails if mail["To"] == email).get_body("plain").get_content()
    person = Person(site, re.search(rf"{site.url}/invitacion/\S+", text)[0])
    person.field("Contraseña").fill(PASSWORD)
    person.press()
    return person


def prove_step(site, liaison, verifier, title):
    """Hand in evidence and report from one desk, and accept from the other."""
    liaison.page.goto(f"{site.url}/escritorio/?q={title}")
    liaison.press(title, "link")
    liaison.upload("constancia.txt", f"Quedó hecho: {title}.".encode())
    liaison.main.locator("summary", has_text="Cambiar título").click()
    liaison.field("Qué muestra").fill("Constancia")
    liaison.field("Finalizado").check()
    liaison.press("Enviar el")
    verifier.page.goto(f"{site.url}/escritorio/")
    verifier.press("Constancia", "link")
    verifier.field("Acepta").check()
    verifier.press("Guardar la revisión")


def list_statuses(site, person):
    return {
        one["title"]: one["status"] for one in person.page.request.get(f"{site.url}/api/v1/milestones").json()["items"]
    }


def test_a_matrix_and_a_list_become_public_plans_with_verified_steps(site):
    book, file = Workbook(), BytesIO()
    for row in MATRIX:
        book.active.append(row)
    book.save(file)
    chief = sign_in(site)
    chief.upload("matriz.xlsx", file.getvalue())
    chief.press("Cargar mi plan")
    headline = launch(chief, {"Obras Públicas": "obras@valle.example", "Tesorería": "tesoreria@valle.example"})
    assert len(chief.loaded) <= MOST_PAGES, chief.loaded
    assert chief.entries <= MOST_ENTRIES
    citizen = Person(site, f"{site.url}/valle/")
    assert citizen.read_headline() == headline
    assert "sin informe" in headline

    liaison, verifier = (accept_invitation(site, email) for email in ("obras@valle.example", "ojo@example.org"))
    prove_step(site, liaison, verifier, "Abrir el mapa de obras")

    chief.page.goto(f"{site.url}/escritorio/")
    chief.page.locator("#tasks summary").first.click()
    chief.page.locator("#tasks").get_by_role("link", name="Importar un documento").click()
    chief.upload("compromisos.csv", LIST.encode())
    chief.press("Leer los documentos")
    launch(chief, {}, lead="Obras Públicas", is_first=False)
    prove_step(site, liaison, verifier, "Baches tapados en 15 días")

    assert list_statuses(site, citizen) == {
        "Publicar los contratos": "claim",
        "Abrir el mapa de obras": "finished",
        "Escribir la versión ciudadana": "in-progress",
        "Presentarla en las colonias": "not-started",
        "Doce plazas nuevas": "claim",
        "Baches tapados en 15 días": "finished",
        "Bibliotecas en domingo": "in-progress",
    }
