"""When a decree ends an institution…"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from tequio.agreements.forms import PledgeForm
from tequio.agreements.models import Pledge
from tequio.files.models import File
from tequio.files.tests import scans
from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Denied, Refused
from tequio.people import actions as people
from tequio.people.models import Institution, Invitation, Post
from tequio.people.queries import InstitutionNames, answering_today, coordination_of, tenures_at
from tequio.people.tests import worlds
from tequio.record import queries as record
from tequio.succession import actions, holdings, queries, tasks
from tequio.succession.models import Succession
from tequio.succession.tests.worlds import DECREE, draft, end

TODAY, DAY = date(2023, 6, 12), timedelta(days=1)


@pytest.fixture
def w(db: None, at: datetime) -> Iterator[SimpleNamespace]:
    """A place in which `old` ends, and `heir` and `other` may follow."""
    with clock.frozen(at):
        made = worlds.nuevo_leon(at)
        bodies = made.institutions
        made.old, made.heir, made.other = bodies.culture, bodies.participation, bodies.monitoring
        made.by, made.chief = {"actor": made.coordination, "at": at}, Client()
        made.chief.force_login(made.coordination.user)
        yield made


def read(thing: Any) -> str:
    return Client().get(thing if isinstance(thing, str) else thing.get_absolute_url()).text


def step(name: str, thing: Any) -> str:
    return reverse(f"succession:{name}", args=["nl", thing.public_id])


def posts_in(body: Institution) -> list[str]:
    return [one.title for one in Post.objects.filter(institution=body, ends_on=None)]


@pytest.mark.slow
@pytest.mark.postgres
def test_its_people_stop_and_gain_nothing(w: Any, at: datetime) -> None:
    people.invite(institution=w.old, role="liaison", email="nueva@nl.example", **w.by)
    coming = worlds.officer(w.old, "liaison", "luego@nl.example", at, starts_on=TODAY + DAY)

    end(w.old, w.heir, **w.by)

    assert tenures_at(w.liaison.user, at) == tenures_at(coming.user, at + 2 * DAY) == []
    assert not Invitation.objects.pending()
    assert (posts_in(w.old), posts_in(w.heir)) == ([], ["Dirección"])
    assert not Post.objects.get(institution=w.heir).contacts.exists()
    assert {one.ends_on for one in w.post.contacts.all()} == {TODAY - DAY}
    with pytest.raises(Refused, match="ya no existe"):
        people.invite(institution=w.old, role="liaison", email="tarde@nl.example", **w.by)


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize(("second", "stays"), [(None, True), ({"ends_on": TODAY + DAY}, True), ({}, False)])
def test_its_place_keeps_a_coordination(w: Any, at: datetime, second: Any, stays: bool) -> None:
    if second is not None:
        worlds.officer(w.other, "coordination", "segunda@nl.example", at, **second)
    made = draft(w.institutions.coordination, w.heir, **w.by)
    assert ("coordinación interina" if stays else "termina un cargo tuyo") in w.chief.get(step("review", made)).text

    assert w.chief.post(step("review", made), {"is_sure": "on"}, follow=True).status_code == 200

    assert coordination_of(w.jurisdiction, on=TODAY + 9 * DAY).count() == 1
    assert [one.office.title for one in tenures_at(w.coordination.user, at)] == ["Coordinación interina"] * stays


@pytest.mark.slow
def test_a_day_to_come_begins_at_the_midnight_of_its_place_and_takes_what_came_meanwhile(w: Any) -> None:
    made = end(
        w.old, w.heir, w.other, on=TODAY + DAY, choices={"posts": w.other, f"posts:{w.post.public_id}": w.heir}, **w.by
    )
    people.add_post(institution=w.old, title="Jefatura", **w.by)
    assert "dejará de existir" in read(w.old)

    for minutes, state in ((-1, "announced"), (0, "in-effect"), (5, "in-effect")):
        with clock.frozen(datetime(2023, 6, 13, 6, tzinfo=UTC) + timedelta(minutes=minutes)):
            tasks.enact_due.call()
        assert Succession.objects.get().state == state

    assert (posts_in(w.heir), posts_in(w.other)) == (["Dirección"], ["Jefatura"])
    assert len(record.entries_of(made.urn)) == 2


@pytest.mark.slow
def test_going_back_after_confirming_shows_that_it_was_done(w: Any) -> None:
    made = draft(w.old, w.heir, on=TODAY - DAY, **w.by)
    assert "Ese día ya pasó" in w.chief.get(step("review", made)).text
    w.chief.post(step("review", made), {"is_sure": "on"})

    for name in ("review", "allot", "call_off"):
        assert w.chief.get(step(name, made))["Location"] == made.get_absolute_url()
        assert w.chief.post(step(name, made)).status_code == (302 if name == "review" else 403)  # a second click


@pytest.mark.slow
def test_its_page_says_that_another_successor_has_ended_too(w: Any) -> None:
    end(w.old, w.heir, w.other, **w.by)
    assert "ya no existe: ¿quién" not in read(w.old)
    end(w.other, w.heir, **w.by)
    assert "ya no existe: ¿quién" in read(w.old)


def test_what_is_called_off_changes_nothing_and_may_be_decreed_anew(w: Any, at: datetime) -> None:
    made = end(w.old, w.heir, on=TODAY + DAY, **w.by)
    w.chief.post(step("call_off", made), {"reason": "Lo suspendió <b>un juzgado</b>."})
    actions.enact_succession(succession=made, actor=SYSTEM, at=at + DAY)

    assert "Lo suspendió &lt;b&gt;" in read(made)
    assert "de existir" not in read(w.old)
    again = end(w.old, w.other, **w.by)
    with pytest.raises(Denied):
        actions.WORKFLOW.withdraw(item=again, reason="Tarde.", **w.by)


@pytest.mark.postgres
def test_all_passes_or_nothing_does(w: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    posts, newest = holdings.held_kinds()[0], record.newest_number()
    monkeypatch.setattr(holdings, "held_kinds", lambda: (posts, replace(posts, pass_on=lambda *_told: 1 / 0)))

    with pytest.raises(ZeroDivisionError):
        end(w.old, "Agencia de las Artes", **w.by)

    assert (Succession.objects.get().state, record.newest_number(), posts_in(w.old)) == ("draft", newest, ["Dirección"])
    assert not Institution.objects.exclude(ended_on=None)


@pytest.mark.slow
def test_one_that_fails_on_its_day_holds_back_no_other_place(w: Any, at: datetime, monkeypatch: Any) -> None:
    abroad = worlds.mexico(at).institutions
    end(w.old, w.heir, on=TODAY + DAY, at=at)
    end(abroad.monitoring, abroad.participation, on=TODAY + DAY, at=at)
    failing = replace(holdings.held_kinds()[0], pass_on=lambda *_told: 1 / 0)
    monkeypatch.setattr(holdings, "held_kinds", lambda: (failing,))

    with clock.frozen(at + DAY), pytest.raises(ExceptionGroup):
        tasks.enact_due.call()

    assert [one.state for one in Succession.objects.all()] == ["announced", "in-effect"]


@pytest.mark.slow
def test_a_chain_leads_to_who_answers_today_also_for_what_comes_late(w: Any) -> None:
    first = end(w.old, w.heir, on=TODAY - DAY, **w.by)
    end(w.heir, w.other, **w.by)
    people.add_post(institution=w.old, title="Jefatura", **w.by)
    tasks.sweep_leftovers.call()

    assert answering_today(Institution.objects.get(pk=w.old.pk)) == w.other
    for thing in (w.old, w.heir, first):
        assert f'¿Quién es responsable hoy?</strong> <a href="{w.other.get_absolute_url()}"' in read(thing)
    assert sorted(posts_in(w.other)) == ["Dirección", "Jefatura"]
    assert actions.pass_leftovers(succession=first, **w.by) == 0


@pytest.mark.slow
@pytest.mark.parametrize("first", [0, 2])
def test_no_days_make_a_circle(w: Any, first: int) -> None:
    waiting = draft(w.heir, w.old, on=TODAY + DAY, **w.by)
    end(w.old, w.heir, on=TODAY + first * DAY, **w.by)

    with pytest.raises(Refused) as refusal:
        actions.WORKFLOW.publish(item=waiting, **w.by)
    shown = w.chief.get(waiting.get_absolute_url()).text
    assert (str(refusal.value.reason) in shown, step("review", waiting) in shown) == (True, False)
    for days in range(-1, 4):
        with pytest.raises(Refused):
            draft(w.heir, w.old, on=TODAY + days * DAY, **w.by)


@pytest.mark.slow
@pytest.mark.parametrize("days", [0, 1])
def test_no_side_is_merged_away_or_removed(w: Any, days: int) -> None:
    old = people.add_institution(jurisdiction=w.jurisdiction, name="Junta de Caminos", sector="government", **w.by)
    made = end(old, "Agencia de Puentes", "Agencia de Puertos", on=TODAY + days * DAY, **w.by)

    for side in (old, *made.successors):
        with pytest.raises(Refused, match="sucesión"):
            people.merge_institutions(kept=w.other, merged=side, **w.by)
        with pytest.raises(Refused):
            people.remove_institution(institution=side, **w.by)


@pytest.mark.slow
def test_pages_and_files_tell_it_and_nothing_private(w: Any) -> None:
    twin = people.add_institution(jurisdiction=w.jurisdiction, name="Sría. Cultural", sector="government", **w.by)
    ally = people.keep_ally(institution=twin, unit="Museos", shares="Visitas", interest="unknown", **w.by)
    people.publish_ally(ally=ally, is_public=True, **w.by)
    people.merge_institutions(kept=w.old, merged=twin, **w.by)
    people.add_post(institution=w.old, title="Jefatura Reservada", is_listed=False, **w.by)
    made = end(w.old, w.heir, **w.by)

    assert "Museos" in read(made)
    people.publish_ally(ally=ally, is_public=False, **w.by)
    for page in (read(made), read(w.heir)):
        assert "Puestos (1)" in page
        assert not [word for word in ("Reservada", "Museos", "Aliados (") if word in page]
    assert "Ya no existe" in read("/nl/instituciones/")
    assert f"2023-06-12,{w.heir.urn}" in Client().get("/nl/instituciones.csv").getvalue().decode()
    told = Client().get(f"/api/v1/institutions/{w.old.public_id}").json()
    assert (told["ended_on"], told["successor"]) == ("2023-06-12", w.heir.urn)


@pytest.mark.slow
def test_it_is_offered_only_to_what_names_it_and_documents_still_find_it(w: Any) -> None:
    pledge = Pledge.objects.create(jurisdiction=w.jurisdiction, institution=w.old, signed_on=TODAY)
    end(w.old, w.heir, **w.by)

    forms = (PledgeForm(jurisdiction=w.jurisdiction, pledge=one) for one in (None, pledge))
    assert [w.old in one.fields["institution"].queryset for one in forms] == [False, True]
    assert w.old.public_id not in w.chief.get(reverse("people:invite", args=["nl"])).text
    names = InstitutionNames(w.jurisdiction)
    assert names.find("SECRETARIA DE CULTURA") == w.old
    assert not [one for one in names.suggestions if "Cultura" in one]


@pytest.mark.slow
def test_a_draft_its_file_and_its_new_successor_are_private_and_a_citation_is_corrected_in_public(w: Any) -> None:
    made = draft(
        w.old, "Agencia de las Artes", decree_url="", upload=SimpleUploadedFile("d.txt", b"Se extingue."), **w.by
    )
    urls = [one.get_absolute_url() for one in (made, made.decree_file, made.successor)]
    assert [Client().get(url).status_code for url in urls] == [404] * 3
    actions.WORKFLOW.publish(item=made, **w.by)
    assert [one.status_code for one in map(Client().get, urls) if one.getvalue()] == [200] * 3

    w.chief.post(step("correct", made), DECREE | {"gazette": "Gaceta 7", "reason": "Faltaba el número."})

    assert all(
        words in read(made) for words in ("Gaceta 7", "Faltaba el número.", urls[1], "se hace cargo la coordinación")
    )
    fact = record.entries_of(made.urn).get(type="succession.citation-corrected")
    assert fact.stated.data["text"] == hash_text(read(step("text", made)))


@pytest.mark.slow
@pytest.mark.postgres
def test_a_scanned_decree_is_private_until_somebody_has_seen_it(w: Any) -> None:
    made = draft(w.old, w.heir, upload=SimpleUploadedFile("d.pdf", scans.draw("PDF")), **w.by)
    actions.WORKFLOW.publish(item=made, **w.by)
    assert Client().head(made.decree_file.get_absolute_url()).status_code == 403

    w.chief.post(made.decree_file.screening.get_absolute_url(), {"shows_personal_data": "no"})

    assert Client().head(made.decree_file.get_absolute_url()).status_code == 200


@pytest.mark.postgres
def test_a_deleted_draft_leaves_no_file(w: Any) -> None:
    for words in (b"Uno.", b"Uno.", b"Otro."):
        made = draft(w.old, w.heir, upload=SimpleUploadedFile("d.txt", words), **w.by)
    assert File.objects.get() == made.decree_file

    w.chief.post(step("call_off", made))

    assert (Succession.objects.count(), File.objects.count()) == (0, 0)


def test_what_is_wrong_is_said_beside_its_field_and_saves_nothing(w: Any) -> None:
    good, known = (
        DECREE | {"ends_on": TODAY, "name": "Agencia de las Artes", "sector": "government"},
        Institution.objects.count(),
    )
    for field, wrong in (
        ("decree_url", {"decree_url": ""}),
        ("decree_url", {"decree_url": "ftp://periodico.example/a"}),
        ("published_on", {"published_on": TODAY + DAY}),
        ("ends_on", {"ends_on": "0001-01-01"}),
        ("successor", {"name": ""}),
        ("successor", {"name": "secretaria de cultura"}),
        ("successor", {"successor": w.heir.public_id}),
        ("other_names", {"other_names": "Agencia\n" * 20}),
        ("upload", {"upload": SimpleUploadedFile("d.pdf", b"MZ\x00\x01")}),
    ):
        assert f'id="id_{field}_error"' in w.chief.post(step("draft", w.old), good | wrong, follow=True).text, wrong

    assert (Succession.objects.count(), Institution.objects.count()) == (0, known)


@pytest.mark.slow
def test_a_review_of_another_draft_confirms_nothing(w: Any) -> None:
    seen = queries.fingerprint_draft(draft(w.old, w.heir, **w.by))
    made = draft(w.old, w.other, **w.by)

    assert "Alguien cambió" in w.chief.post(step("review", made), {"is_sure": "on", "seen": seen}, follow=True).text
    assert Succession.objects.get().state == "draft"


@pytest.mark.slow
@pytest.mark.postgres
def test_hundreds_of_things_are_allotted_by_pages_that_cost_the_same(w: Any) -> None:
    made = draft(w.old, w.heir, w.other, **w.by)

    def count_queries() -> int:
        with CaptureQueriesContext(connection) as asked:
            w.chief.get(step("allot", made))
        return len(asked)

    few = count_queries()
    many = Post.objects.bulk_create(Post(institution=w.old, title=f"Puesto {n:03}") for n in range(400))
    assert count_queries() <= few
    onward = w.chief.post(step("allot", made), {f"posts:{many[0].public_id}": w.other.public_id})
    last = w.chief.post(onward.url, {f"posts:{many[-1].public_id}": w.other.public_id})

    assert last.url == step("review", made)
    lots = holdings.find_lots(queries.successions().get())
    assert [one.item.thing for one in lots if one.successor == w.other] == [many[0], many[-1]]


def test_a_wrong_day_is_corrected_while_it_is_only_announced(w, at):
    made = end(w.old, w.heir, on=TODAY + 300 * DAY, **w.by)
    sent = DECREE | {"reason": "Se invirtieron el día y el mes."}
    assert w.chief.post(step("correct", made), sent | {"ends_on": TODAY}).status_code == 422

    for _click in range(2):
        w.chief.post(step("correct", made), sent | {"ends_on": TODAY + 2 * DAY})

    assert all(one in read(made) for one in ("14 de junio de 2023", sent["reason"], "para el 7 de abril de 2024"))
    _first, again = (one.stated.data for one in record.entries_of(made.urn).order_by("pk") if one.stated)
    assert (again["ends_on"], again["text"]) == ("2023-06-14", hash_text(read(step("text", made))))
    assert again["why"] == hash_text(sent["reason"])
    assert actions.enact_succession(succession=made, actor=SYSTEM, at=at + 2 * DAY).enacted_at
    assert "ends_on" not in w.chief.get(step("correct", made)).context["form"].fields
    with pytest.raises(Denied):
        actions.correct_citation(succession=made, decree={}, ends_on=TODAY + 9 * DAY, reason="Otro día.", **w.by)


def test_one_that_was_called_off_by_mistake_is_recorded_anew_without_typing(w):
    made, anew = end(w.old, w.heir, w.other, on=TODAY + 9 * DAY, **w.by), step("draft", w.old)
    actions.WORKFLOW.withdraw(item=made, reason="Era otra.", **w.by)
    assert (anew in w.chief.get(made.get_absolute_url()).text, anew in read(made)) == (True, False)

    w.chief.post(anew, {one.name: one.value() for one in w.chief.get(anew).context["form"] if one.value()})

    again = queries.successions().get(state="draft")
    assert (again.ends_on, again.successors, again.gazette) == (made.ends_on, made.successors, made.gazette)
