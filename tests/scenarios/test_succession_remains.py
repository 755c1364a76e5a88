"""Of what an institution leaves behind when it ends…"""

from __future__ import annotations

import csv
from datetime import timedelta
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse

from tequio.consultations.selection.forms import CommitteeForm
from tequio.diagnostics.forms import RecommendationForm
from tequio.diagnostics.models import Recipient, Recommendation
from tequio.formalities.correspondence import actions as letters
from tequio.formalities.correspondence.forms import RoutingForm
from tequio.formalities.correspondence.models import Letter
from tequio.formalities.correspondence.policies import can_keep_letter
from tequio.formalities.signing.actions import note_unsigned
from tequio.formalities.tests.worlds_letters import registered
from tequio.gatherings.models import Gathering
from tequio.kit.policy import Denied, Refused
from tequio.outreach.inbox.models import Message
from tequio.outreach.inbox.queries import messages_owed
from tequio.people.tests.worlds import officer
from tequio.practices.juries.models import JurySeat
from tequio.succession.holdings.remains import find_remains
from tequio.succession.tests.promised import owed_by, read_page
from tequio.succession.tests.test_forum import reread
from tequio.succession.tests.worlds import draft, end
from tests.scenarios import test_succession_rooms
from tests.scenarios.test_succession_rooms import TODAY, leave_to
from tests.standing import AT

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
heir = test_succession_rooms.heir


@pytest.mark.postgres
def test_a_late_letter_is_turned_again_by_the_coordination_and_stays_late(standing: Any, heir: Any) -> None:
    letter, later = standing.oficio_private, AT + timedelta(days=3)
    by = {"letter": letter, "actor": standing.coordination, "at": later}
    turned = {"office": standing.liaison.office, "on": TODAY, "due_on": TODAY, "instruction": "Contestar."}
    old = letters.route_letter(values=turned, **by)

    def due(who: Any) -> list[Any]:
        return [day for uid, day in owed_by(who, later).items() if uid.startswith(letter.urn)]

    assert due(standing.coordination) == []
    leave_to(heir, standing.institutions.culture)
    assert (due(standing.coordination), due(heir), due(standing.foreign)) == ([TODAY], [TODAY], [])
    with pytest.raises(Refused):
        letters.route_letter(values=turned | {"office": reread(old).office}, **by)

    offered = RoutingForm(letter=letter, corrects=reread(old), initial={"on": later.date()}).initial
    new = letters.route_letter(values={**offered, "office": heir.office}, corrects=reread(old), **by)

    assert (new.post, new.on, new.instruction) == (heir.office.full_title, later.date(), "Contestar.")
    assert (due(standing.coordination), due(heir)) == ([], [TODAY])


@pytest.mark.postgres
def test_the_successor_reads_and_owes_its_letters_and_so_does_the_next(standing: Any, heir: Any) -> None:
    turned = {"office": standing.liaison.office, "on": TODAY, "due_on": TODAY, "instruction": "Contestar."}
    sent = standing.oficio_private
    routing = letters.route_letter(letter=sent, values=turned, actor=standing.coordination, at=AT)
    kept, client = registered(standing, AT, by=standing.liaison, number="SC/77"), Client()
    client.force_login(heir.user)
    assert [client.get(one.get_absolute_url()).status_code for one in (sent, kept)] == [404, 404]

    leave_to(heir, standing.institutions.culture)

    assert all(one in client.get(sent.get_absolute_url()).text for one in ("Contestar.", "Pasó a una sucesora"))
    assert "SC/77" in client.get(reverse("formalities:register", args=["nl"])).text
    assert [bool(can_keep_letter(heir, reread(one))) for one in (sent, kept)] == [False, True]
    last = standing.other_liaison
    leave_to(last, heir.office.institution)
    assert f"{sent.urn}:see-{routing.public_id}" in owed_by(last, AT)
    letters.settle_routing(routing=routing, outcome="Se contestó.", actor=last, at=AT)
    assert not [uid for uid in owed_by(last, AT) if uid.startswith(sent.urn)]
    assert can_keep_letter(last, reread(kept))


@pytest.mark.postgres
def test_a_signature_a_message_and_an_unissued_letter_fall_to_the_coordination(standing: Any, heir: Any) -> None:
    old, chief = standing.institutions.culture, standing.coordination
    line, duty = standing.instrument.signatories.get(order=2), f"{standing.instrument.urn}:sign-2"
    Message.objects.update(office=standing.liaison.office)
    type(standing.oficio_unit).objects.update(institution=old)
    assert (duty in owed_by(chief, AT), list(messages_owed(chief))) == (False, [])
    with pytest.raises(Denied):
        letters.WORKFLOW.delete(item=standing.oficio_draft, actor=chief, at=AT)

    leave_to(heir, old)

    assert [duty in owed_by(who, AT) for who in (chief, heir, standing.foreign)] == [True, False, False]
    assert list(messages_owed(chief)) == [standing.inbox_message]
    note_unsigned(signatory=line, reason="Se extinguió.", actor=chief, at=AT)
    assert duty not in owed_by(chief, AT)
    letters.WORKFLOW.delete(item=standing.oficio_draft, actor=chief, at=AT)
    assert not Letter.objects.filter(state="draft").exists()


@pytest.mark.postgres
def test_the_review_tells_beforehand(standing: Any, client: Client) -> None:
    old, seat = standing.institutions.culture, JurySeat.objects.filter(jury__stage="scoring").earliest("pk")
    JurySeat.objects.get_or_create(jury=seat.jury, institution=old)
    Recipient.objects.filter(pk=standing.recipient.pk).update(institution=old)
    made = draft(old, "Agencia Sucesora", at=AT)
    client.force_login(standing.coordination.user)

    text = client.get(reverse("succession:review", args=[made.jurisdiction.slug, made.public_id])).text

    passed, _title, told = text.partition("Lo que no se traspasa automáticamente")
    assert "Oficios que se le turnaron (1)" in passed
    assert standing.oficio.get_absolute_url() in passed
    things = (standing.instrument, standing.diagnosis_asking, seat.jury.call)
    assert [one for one in things if one.get_absolute_url() not in told] == []


def test_a_role_is_missed_only_if_nobody_else_has_it(standing: Any, heir: Any) -> None:
    def missed() -> list[str]:
        found = find_remains(standing.monitoring.office.institution, TODAY)
        return [link.text for one in found for link in one.links if not link.url]

    assert standing.monitoring.office.role.name in missed()
    officer(heir.office.institution, standing.monitoring.role, "monitora@nl.example", AT)
    assert standing.monitoring.office.role.name not in missed()


def test_old_pages_lead_on_and_forms_offer_it_only_where_it_stands(standing: Any, heir: Any) -> None:
    old = standing.institutions.culture
    standing.guide.authors.add(old)
    Gathering.objects.filter(pk=standing.gathering.pk).update(convener=old)
    leave_to(heir, old)

    for one, article in ((standing.guide, "la "), (standing.official_account, "")):  # a list's cell takes none
        assert f"aquí la sucede {article}Agencia Sucesora" in read_page(one.get_absolute_url(), AT)
    assert "ya no existe: ¿quién es responsable hoy?" in read_page(standing.gathering.get_absolute_url(), AT)
    fields = [
        RecommendationForm(diagnosis=standing.diagnosis, part=Recommendation(institution=old))["institution"],
        RecommendationForm(diagnosis=standing.diagnosis)["institution"],
        RoutingForm(letter=standing.oficio)["office"],
        CommitteeForm(None, place=standing.jurisdiction, committee=None)["seats"],
    ]
    assert [old.name in str(one) for one in fields] == [True, False, False, False]


@pytest.mark.postgres
def test_a_table_says_what_passed_to_whom_and_nothing_private(standing: Any, client: Client) -> None:
    other = standing.institutions.participation
    made = end(reread(standing.institutions.culture), "Agencia Sucesora", other, choices={"datasets": other}, at=AT)

    text = client.get(f"{made.get_absolute_url()}traspasos.csv").text

    got = {
        row["url"].removeprefix("http://testserver"): row["successor_name"] for row in csv.DictReader(text.splitlines())
    }
    asked = (standing.dataset, standing.lab, standing.pledge_draft)
    assert [got.get(one.get_absolute_url()) for one in asked] == [other.name, "Agencia Sucesora", None]
