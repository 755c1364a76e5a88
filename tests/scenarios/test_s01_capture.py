"""S01 · Capture the dataLABNL commitment.

The coordination of open government of Nuevo León opens the plan and hands a draft on the 21-field form to Culture.
The liaison of Culture fills it page by page: a title of 75 characters, eighteen months, six responsibles in
government, "does not apply" for the lead outside it, four co-responsibles, baselines, targets, areas, values and
resources. Four texts are longer than the form asks: nothing is cut, and the coordination accepts each with its
reason. A third policy area is refused. Field 14 stays empty. At the end the coordination publishes, and anybody reads
the sheet in the order of the form and takes away the same values as JSON.

Every step goes through the pages, in a browser, signing in as people do. The public review of the draft and the PDF
are other stories.
"""

from __future__ import annotations

import hashlib
import json
from datetime import datetime
from statistics import median_low
from types import SimpleNamespace
from typing import Any

import pytest
from allauth.mfa.totp.internal.auth import TOTP, format_hotp_value, hotp_value, yield_hotp_counters_from_time

from tequio.kit.actor import SYSTEM
from tequio.people import actions as people_actions
from tequio.people.tests import worlds as people
from tequio.people.vocab import Sector
from tequio.plans import actions
from tequio.plans.models import Commitment
from tests.browser import LOOKS, Visit
from tests.scenarios.places import found_place

pytestmark = pytest.mark.browser

PLACE = "nl-s01-captura"
PASSWORD = "hilos de muchos colores"
TITLE = "Innovar para participar con datos abiertos - dataLABNL con Gobierno Abierto"
GOVERNMENT = [
    ("Secretaría de Cultura", "lead"),
    ("Secretaría de Participación", "lead"),
    ("Secretaría de Administración", "lead"),
    ("Secretaría de Cultura", "supervision"),
    ("Secretaría de Participación", "supervision"),
    ("Secretaría de Administración", "support"),
]
CORESPONSIBLE = [
    ("Hagámoslo Bien", "supervision"),
    ("Representación Ciudadana", "supervision"),
    ("Asociación de vecinos Monterrey AC", "supervision"),
    ("Secretaría de Economía", "support"),
]
LONG = {
    "problem": "Los datos públicos no bastan. ".ljust(1510, "a"),
    "gender": "Las mujeres aparecen menos en los datos. ".ljust(1273, "b"),
    "vulnerability": "Hay grupos que no aparecen en ellos. ".ljust(1066, "c"),
    "additional": "Se enlaza con otros programas. ".ljust(3430, "d"),
}
BASELINES = [
    {"name": "Personas que consultan datos", "value_text": "8 %", "year": "2018", "source": "Encuesta estatal"},
    {"name": "Lugar en datos abiertos", "value_text": "11", "year": "2019", "source": "Índice", "direction": "down"},
    {"name": "Lugar entre los estados", "value_text": "27", "out_of": "32", "year": "2021-22", "source": "Métrica"},
    {"name": "Solicitudes atendidas", "value_text": "90 %", "year": "10/2021", "source": "Informe"},
    {
        "name": "Personas con confianza",
        "value_text": "46.7 %",
        "comparison": "54.5",
        "comparison_text": "promedio nacional",
        "population": "personas adultas",
        "year": "2021",
        "source": "Encuesta nacional",
    },
]
TARGETS = ["5.5", "5.b", "9.c", "10.3", "16.3", "16.5", "16.6", "16.7", "16.8", "16.10", "16.b"]
STAFF = [("3", "Coordinación del laboratorio"), ("2", "Tecnología"), ("2", "Comunicación")]


@pytest.fixture
def world(live_server: Any, settings: Any, at: datetime) -> SimpleNamespace:
    """The people and institutions of the story; nobody has written anything yet."""
    settings.MFA_TOTP_TOLERANCE = 10  # steps of half a minute: a code is typed as fast as this machine can
    world = found_place(PLACE, at)
    actions.load_reference(actor=SYSTEM, at=at)
    actions.change_form_rules(
        jurisdiction=world.jurisdiction, default_form="form-21", is_strict=True, actor=SYSTEM, at=at
    )
    for name in ("Secretaría de Administración", "Secretaría de Economía"):
        people_actions.add_institution(
            jurisdiction=world.jurisdiction, name=name, sector=Sector.GOVERNMENT, actor=SYSTEM, at=at
        )
    for email, role, institution in (
        (f"ana@{PLACE}.example", "coordination", world.institutions.coordination),
        (f"luz@{PLACE}.example", "liaison", world.institutions.culture),
    ):
        account = people.account(email, at, PASSWORD)
        # A second person in the same place needs an office of her own.
        people.officer(institution, role, email, at, user=account)
        if role == "coordination":
            TOTP.activate(account, people.SECRET)
    return world


def sign_in(page: Any, email: str) -> None:
    """Enter through the page where everybody does; coordination also gives its code."""
    page.fill("input[name=login]", email)
    page.fill("input[name=password]", PASSWORD)
    page.click("main form button[type=submit]")
    if "2fa" in page.url:
        step = median_low(yield_hotp_counters_from_time())  # the present one; the first is about to expire
        code = format_hotp_value(hotp_value(people.SECRET, step))
        page.fill("input[name=code]", code)
        page.click("main form button[type=submit]")
    page.wait_for_url("**/escritorio/")


def fill_rows(page: Any, key: str, rows: list[dict[str, str]]) -> None:
    """Type the rows of a section's list, asking for more where there are not enough."""
    section = page.locator(f"#{key}")
    while section.locator("fieldset.row").count() < len(rows):
        section.locator("button[name=more]").click()
        page.wait_for_load_state()
    section.locator("details").evaluate_all("all => all.forEach(one => one.open = true)")
    for number, row in enumerate(rows):
        for name, value in row.items():
            box = section.locator(f"[name$=rows-{number}-{name}]")
            if box.evaluate("one => one.tagName") == "SELECT":
                box.select_option(value)
            else:
                box.fill(value)


def fill_text(page: Any, key: str, text: str) -> None:
    """Type the text of a section."""
    page.locator(f"#{key} textarea").first.fill(text)


def go_on(page: Any) -> None:
    """Save this page and turn to the next."""
    page.click("button[name=next]")
    assert page.locator(".error-summary").count() == 0, page.locator(".error-summary").text_content()


def test_the_commitment_is_captured_and_published(world: SimpleNamespace, visit: Visit) -> None:
    # Ana, of the coordination, opens the plan and hands a draft on the 21-field form to Culture.
    ana = visit("/cuenta/login/", language="es-MX")
    sign_in(ana, f"ana@{PLACE}.example")
    plan_url = open_the_plan(ana)
    hand_over_the_draft(ana)

    # Luz, the liaison of Culture, finds it on her desk and fills it page by page.
    luz = visit("/cuenta/login/", language="es")
    sign_in(luz, f"luz@{PLACE}.example")
    luz.click(f"main a:has-text('{TITLE}')")
    workshop = luz.url
    luz.click("ol.step-list a >> nth=0")
    write_what_and_who(luz)
    write_the_problem(luz)
    write_the_alignment(luz)
    write_the_resources(luz)
    write_a_milestone(luz, workshop)
    assert luz.goto(workshop.replace("/editar/", "/publicar/")).status == 403

    # Ana accepts the four long texts, each with its reason, and publishes the plan and the commitment.
    for key in LONG:
        ana.goto(workshop.replace("/editar/", f"/limite/{key}/"))
        ana.fill("[name=reason]", f"La mesa acordó este texto: {key}.")
        ana.click("main form button[type=submit]")
    ana.goto(plan_url.replace("/editar/", "/publicar/"))
    ana.click("form.confirm button[type=submit]")

    commitment = Commitment.objects.get(plan__jurisdiction__slug=PLACE)
    assert commitment.is_published

    # Anybody, on a telephone and without an account.
    page = visit(f"/{PLACE}/compromisos/{commitment.public_id}-{commitment.slug}/ficha/", look=LOOKS[0])
    anybody_reads_the_sheet(page)
    anybody_takes_the_values_away(page, commitment)


def open_the_plan(ana: Any) -> str:
    """Step 1: the plan."""
    ana.goto(ana.url.replace("/escritorio/", f"/{PLACE}/planes/nuevo/"))
    for name, value in {"name": "PAL 2022-2024 Nuevo León", "start": "2022", "end": "2024", "ordinal": "1"}.items():
        ana.fill(f"[name={name}]", value)
    ana.click("main form button[type=submit]")
    assert ana.url.endswith("/editar/")
    return str(ana.url)


def hand_over_the_draft(ana: Any) -> None:
    """Step 1: the template, and who writes."""
    ana.goto(ana.url.replace("/editar/", "/compromiso-nuevo/"))
    ana.locator("label", has_text="21").locator("input").check()
    ana.fill("[name=title]", TITLE)
    ana.select_option("[name=author]", label="Secretaría de Cultura")
    ana.click("main form button[type=submit]")
    assert "/compromisos/" in ana.url


def write_what_and_who(luz: Any) -> None:
    """Steps 2 and 3: title, text, period, who answers."""
    assert luz.locator("[data-counts=id_title] [data-count]").text_content() == "75"
    luz.fill("#period [name$=start]", "01/2023")
    luz.fill("#period [name$=end]", "06/2024")
    go_on(luz)
    fill_text(luz, "text", "Cultura abrirá, con la ciudadanía, un laboratorio de datos en espacios públicos.")
    fill_text(luz, "action", "Un laboratorio donde se abren, se usan y se cuentan los datos.")
    fill_text(luz, "contribution", "Más datos útiles y más personas que los usan para decidir.")
    go_on(luz)  # 14 stays empty


def write_the_problem(luz: Any) -> None:
    """Steps 4 and 5: texts above their limits, baselines with their sources; then who takes part."""
    fill_rows(luz, "situation", BASELINES)
    fill_text(luz, "situation", "Así estaban los datos al empezar.")
    for key in ("problem", "gender", "vulnerability"):
        fill_text(luz, key, LONG[key])
        assert luz.locator(f"#{key} .counter.over").count() == 1
    assert luz.locator("#problem [data-count]").text_content() == "1,510"
    go_on(luz)
    fill_rows(luz, "government", [{"name": name, "role": role, "level": "Estatal"} for name, role in GOVERNMENT])
    luz.check("#nongovernment [name$=no_nongovernment]")
    fill_rows(luz, "coresponsible", [{"name": name, "role": role} for name, role in CORESPONSIBLE])
    go_on(luz)


def write_the_alignment(luz: Any) -> None:
    """Steps 6 and 7: targets, areas, values; a third area is refused, and the rest of the page is saved."""
    fill_rows(luz, "sdgs", [{"code": code} for code in reversed(TARGETS)])
    for name in ("Gobernanza Digital", "Datos Abiertos", "Apertura Fiscal"):
        luz.locator("#policy_areas label", has_text=name).locator("input").check()
    for name in ("Espacio Cívico Digital", "Participación Pública"):
        luz.locator("#thematic_areas label", has_text=name).locator("input").check()
    whys = luz.locator("textarea[name*=why_]")
    assert whys.count() == 4
    for number in range(4):
        whys.nth(number).fill(f"Sirve a este valor por la razón {number + 1}.")
    luz.click("button[name=next]")
    assert luz.locator(".error-summary li").count() == 1, "a third area is refused, and nothing else"
    assert Commitment.objects.get(plan__jurisdiction__slug=PLACE).sdgs.count() == len(TARGETS)
    luz.locator("#policy_areas label", has_text="Apertura Fiscal").locator("input").uncheck()


def write_the_resources(luz: Any) -> None:
    """Step 7: seven people, and that they are assured; field 20."""
    staff = [{"kind": "staff", "count": count, "unit": "personas", "text": text} for count, text in STAFF]
    fill_rows(luz, "resources", staff)
    luz.check("#resources_assured [value=yes]")
    fill_text(luz, "additional", LONG["additional"])
    go_on(luz)


def write_a_milestone(luz: Any, workshop: str) -> None:
    """Field 21: an objective and a first milestone, with its means of verification and who answers."""
    tree = workshop + "hitos/"
    assert luz.url.partition("#")[0] == tree
    luz.goto(tree + "objetivo/nuevo/")
    luz.select_option("[name=horizon]", "short")
    luz.fill("[name=text]", "La mesa del laboratorio funciona.")
    luz.fill("[name=due]", "07/2023")
    luz.click("button[name=save]")
    luz.goto(tree + "hito/nuevo/")
    for name, value in {"label": "1.", "title": "Reglas de la mesa", "start": "01/2023", "end": "02/2023"}.items():
        luz.fill(f"[name={name}]", value)
    luz.select_option("[name=objective]", index=1)
    luz.fill("[name=means-0-text]", "Minuta con las reglas")
    luz.select_option("[name=means-0-kind]", "minutes")
    luz.fill("[name=parties-0-name]", "Secretaría de Cultura")
    luz.click("button[name=save]")
    assert luz.url == tree


def anybody_reads_the_sheet(page: Any) -> None:
    """The observable result: every section in its order, lengths accepted with their reason, no address of anybody."""
    numbers = [text.strip() for text in page.locator(".sheet-number").all_text_contents()]
    assert numbers == [str(number) for number in range(1, 22)]
    text = page.locator("main").inner_text()
    assert text.index("16.8") < text.index("16.10") < text.index("16.b")
    assert "01/2023 – 06/2024 (18" in text
    assert LONG["problem"] in text
    assert "La mesa acordó este texto: problem." in text
    assert "@" not in text


def anybody_takes_the_values_away(page: Any, commitment: Commitment) -> None:
    """The JSON holds what was typed, and its hash is the one that the record cites."""
    answer = page.request.get(page.url.replace("/ficha/", ".json"))
    assert hashlib.sha256(answer.body()).hexdigest() == commitment.publications.get().sha256
    public = json.loads(answer.body())
    assert public["title"] == TITLE
    assert (public["start"], public["end"], public["vision"]) == ("2023-01-01", "2024-06-01", "")
    parties = [(one["name"], one["role"]) for one in public["parties"]]
    assert parties == GOVERNMENT + CORESPONSIBLE
    assert public["no_nongovernment"] is True
    assert [one["value"] for one in public["baselines"]] == ["8", "11", "27", "90", "46.7"]
    assert public["baselines"][4]["comparison"] == "54.5"
    assert [one["target"] for one in public["sdgs"]] == TARGETS
    assert sum(int(one["count"]) for one in public["resources"]) == 7
    assert {one["section"]: one["length"] for one in public["accepted_limits"]} == {
        key: len(text) for key, text in LONG.items()
    }
    assert len(public["values"]) == 4
    assert len(public["classifications"]) == 4
