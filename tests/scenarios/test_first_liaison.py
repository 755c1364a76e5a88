"""The first liaison of a new site works at once.

Coordination founds the site, opens a plan and writes a commitment by hand. It types who answers as people do: in other
letters, without accents, by the short name. Then it invites a liaison of that institution and publishes. The liaison
finds the milestone on the desk, reports, and hands in evidence; somebody else accepts it.

Every step goes through the pages, without JavaScript.
"""

from __future__ import annotations

import time
from datetime import datetime
from typing import Any

import pytest
from allauth.mfa.totp.internal.auth import SECRET_SESSION_KEY, format_hotp_value, hotp_value
from django.core.cache import cache
from django.forms import BaseFormSet
from django.test import Client
from django.urls import reverse

from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.people import actions as people
from tequio.people import queries as people_queries
from tequio.people.models import Institution, Invitation, Jurisdiction
from tequio.plans.models import ActionPlan, Commitment, Milestone, Template
from tequio.record import queries as record
from tequio.tracking.models import Evidence

PASSWORD = "maguey-nube-telar-9"
FOUNDING = {
    "site": "nl",
    "name": "Nuevo León",
    "slug": "nl",
    "level": "state",
    "time_zone": "America/Monterrey",
    "institution": "Secretaría de Gobierno Abierto",
    "email": "coordinacion@nl.example",
    "password": PASSWORD,
}
BODY = "Instituto Estatal de la Juventud"
SECTIONS = {
    "period": {"start": "01/2023", "end": "12/2023"},
    "text": {"text": "Abrir los datos de los programas para jóvenes."},
    "problem": {"problem": "Nadie sabe a quién llegan."},
    "contribution": {"contribution": "Se sabrá."},
    "verification": {"verification": "Con los datos publicados."},
    "gender": {"gender": "Se cuenta a mujeres y a hombres."},
}


@pytest.fixture(autouse=True)
def stopped(db: None, at: datetime, monkeypatch: pytest.MonkeyPatch) -> Any:
    """Let the pages live at one instant: codes last half a minute."""
    cache.clear()
    present = time.time()
    monkeypatch.setattr(time, "time", lambda: present)
    with clock.frozen(at):
        yield


def found_site() -> Client:
    """Found a site by its first page, and enter as its coordination with a second step."""
    people_queries.forget_setup_code()
    client = Client()
    sent = FOUNDING | {"code": people_queries.setup_code()}
    assert client.post("/instalar/", sent).status_code == 302
    client.post("/cuenta/login/", {"login": FOUNDING["email"], "password": PASSWORD})
    led = client.get("/nl/personas/", follow=True)
    client.post(led.wsgi_request.get_full_path(), {"password": PASSWORD}, follow=True)
    step = "/cuenta/2fa/totp/activate/"
    client.get(step)
    code = format_hotp_value(hotp_value(client.session[SECRET_SESSION_KEY], int(time.time()) // 30))
    assert client.post(step, {"code": code}).status_code == 302
    return client


def send(client: Client, url: str, given: dict[str, Any], rows: dict[str, list[dict[str, str]]] | None = None) -> Any:
    """Fill in the form of a page, with rows in its lists, and send it."""
    seen = client.get(url)
    assert seen.status_code == 200, url
    hidden = {one.html_name: one.value() for one in seen.context["form"] if one.is_hidden}
    data = {name: value for name, value in hidden.items() if value is not None} | given
    lists = [seen.context.get("rows"), *(seen.context.get("lists") or {}).values()]
    blank: dict[str, list[dict[str, str]]] = {one.prefix: [] for one in lists if isinstance(one, BaseFormSet)}
    for prefix, typed in (blank | (rows or {})).items():
        data |= {f"{prefix}-TOTAL_FORMS": len(typed), f"{prefix}-INITIAL_FORMS": 0}
        data |= {f"{prefix}-{n}-{name}": value for n, row in enumerate(typed) for name, value in row.items()}
    return client.post(url, data)


def at_place(name: str, *args: object) -> str:
    return reverse(name, args=["nl", *args])


def open_plan(coordination: Client) -> ActionPlan:
    sent = {"name": "Primer plan", "start": "2023", "end": "2024", "version": "final"}
    assert send(coordination, at_place("plans:open_plan"), sent).status_code == 302
    return ActionPlan.objects.get()


def write_commitment(coordination: Client, plan: ActionPlan, who: str) -> Commitment:
    """Write a commitment by hand, and type who answers for it."""
    form = Template.objects.get(code="national-sheet").pk
    sent = {"template": form, "title": "Datos para jóvenes"}
    address = at_place("plans:draft_commitment", plan.public_id) + "?ficha=national-sheet"
    assert send(coordination, address, sent).status_code == 302
    made = Commitment.objects.get()
    for key, values in SECTIONS.items():
        assert send(coordination, at_place("plans:edit_section", made.public_id, key), values).status_code == 302, key
    section = at_place("plans:edit_section", made.public_id, "government")
    assert send(coordination, section, {}, {"rows": [{"name": who}]}).status_code == 302
    add = at_place("plans:add_node", made.public_id, "accion")
    assert send(coordination, add, {"title": "Publicar los padrones"}).status_code == 302
    action = made.key_actions.get()
    add = at_place("plans:add_node", made.public_id, "hito")
    leaf = {"title": "Padrón de becas en línea", "key_action": action.pk, "end": "31/08/2023"}
    assert send(coordination, add, leaf).status_code == 302
    return made


def invite(coordination: Client, body: Institution, email: str, role: str = "liaison") -> Client:
    """Invite somebody, and enter as whoever opens the link."""
    sent = {"email": email, "institution": body.public_id, "role": role}
    assert send(coordination, at_place("people:invite"), sent).status_code == 302
    offered = Invitation.objects.get(email=email)
    link = people.write_invitation(invitation=offered, actor=SYSTEM, at=clock.now())
    client = Client()
    assert client.post(reverse("people:invitation", args=[link]), {"password": PASSWORD}).status_code == 302
    assert client.post("/cuenta/login/", {"login": email, "password": PASSWORD}).status_code == 302
    return client


def publish(coordination: Client, plan: ActionPlan, commitment: Commitment) -> None:
    assert coordination.post(at_place("plans:publish_plan", plan.public_id)).status_code == 302
    assert coordination.post(at_place("plans:publish_commitment", commitment.public_id)).status_code == 302


def report_and_prove(liaison: Client, leaf: Milestone) -> Evidence:
    """Find the milestone on the desk, say how it stands, and hand in what proves it."""
    assert leaf.title in liaison.get("/escritorio/").content.decode()
    place = [leaf.public_id, leaf.slug]
    said = {"report-status": "in-progress", "report-note": "Ya está la mitad."}
    assert liaison.post(at_place("tracking:report_status", *place), said).status_code == 302
    piece = {"kind": "link", "title": "El padrón", "credit": "Juventud", "licence": "cc-by-4.0"}
    piece |= {"url": "https://datos.nl.example/becas"}
    sent = {f"evidence-{name}": value for name, value in piece.items()}
    assert liaison.post(at_place("tracking:submit_evidence", *place), sent).status_code == 302
    return leaf.evidence.get()


SPELLINGS = [
    "instituto estatal de la juventud",
    "INSTITUTO ESTATAL DE LA JÚVENTUD",
    "  Instituto   Estatal  de la Juventud ",
    "IEJ",
    "Injuve",
    "Instituto de la Juventud del Estado",
]


@pytest.mark.postgres
@pytest.mark.parametrize("typed", [BODY, *(pytest.param(one, marks=pytest.mark.slow) for one in SPELLINGS)])
def test_a_liaison_of_an_institution_that_was_typed_reports_and_proves(typed: str) -> None:
    coordination = found_site()
    known = {"name": BODY, "short_name": "IEJ", "sector": "government"}
    known["aliases"] = "Injuve\nInstituto de la Juventud del Estado"
    assert send(coordination, at_place("people:add-institution"), known).status_code == 302
    plan = open_plan(coordination)
    commitment = write_commitment(coordination, plan, typed)
    liaison = invite(coordination, Institution.objects.listed().get(name=BODY), "enlace@nl.example")
    publish(coordination, plan, commitment)

    piece = report_and_prove(liaison, commitment.milestones.get())

    leaf = piece.milestone
    review = at_place("tracking:review_evidence", leaf.public_id, leaf.slug, piece.public_id)
    decision = {f"{piece.public_id}-decision": "accepted"}
    assert liaison.post(review, decision).status_code == 403
    assert coordination.post(review, decision).status_code == 302
    piece.refresh_from_db()
    assert piece.state == "accepted"


def test_an_institution_that_no_directory_knows_is_kept_with_the_draft_and_public_with_it() -> None:
    coordination = found_site()
    plan = open_plan(coordination)
    commitment = write_commitment(coordination, plan, BODY)
    place = Jurisdiction.objects.get()

    kept = people_queries.institution_called(place, BODY)
    assert kept is not None
    assert not kept.is_listed
    assert BODY not in Client().get(at_place("people:institutions")).content.decode()
    assert not [one for one in record.feed() if BODY in bytes(one.entry).decode()]

    publish(coordination, plan, commitment)
    assert BODY in Client().get(at_place("people:institutions")).content.decode()
    liaison = invite(coordination, kept, "enlace@nl.example")
    report_and_prove(liaison, commitment.milestones.get())
