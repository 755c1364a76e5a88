"""What was received: duplicates are merged in public and with undo, and people's answers are erased in time."""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from tequio.files.models import File
from tequio.files.tests import makers
from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.kit.policy import Denied, Refused
from tequio.people.queries import Visitor, duties_of
from tequio.questionnaires import actions as asking
from tequio.questionnaires.checks import Given
from tequio.questionnaires.forms import AnswerForm, SettingsForm
from tequio.questionnaires.keeping import actions, queries, tasks
from tequio.questionnaires.models import Answer, Questionnaire, Response, Version
from tequio.questionnaires.results.queries import results_of
from tequio.questionnaires.tests import worlds, worlds_results
from tequio.record import queries as record

pytestmark = pytest.mark.postgres

FLOOD = "Queremos que pongan luz en el parque de la colonia"
QUESTIONS = [
    {"code": "safe", "kind": "yes-no", "text": "¿Es seguro?"},
    {"code": "wish", "kind": "long", "text": "¿Qué falta?"},
    {"code": "proof", "kind": "evidence", "text": "Prueba"},
]


def survey(world: SimpleNamespace, at: datetime, **values: Any) -> Version:
    said = {"audience": "anybody", "naming": "optional", "asks_profile": True, "retention_days": 60} | values
    made = worlds.questionnaire(world, at, sections=[{"title": "Tu colonia", "questions": QUESTIONS}], **said)
    return worlds.publish(made, world, at)


def send(version: Version, at: datetime, wish: str = "", *, proof: Any = None, **more: Any) -> Response:
    given = {"safe": Given(text="yes"), "wish": Given(text=wish), "proof": Given(upload=proof)}
    return asking.enter_response(version=version, given=given, **{"actor": SYSTEM, "channel": "paper"} | more, at=at)


def address(name: str, version: Version) -> str:
    return reverse(
        f"questionnaires:{name}", args=[version.questionnaire.jurisdiction.slug, version.questionnaire.public_id]
    )


def counted() -> set[Response]:
    return set(Response.objects.only_submitted())


def newest_fact(version: Version) -> tuple[str, Any]:
    entry = record.entries_of(version.questionnaire.urn)[0]
    return entry.type, entry.stated.data


def night(at: datetime, days: int) -> None:
    with clock.frozen(at + timedelta(days=days)):
        tasks.purge_questionnaires.call()
        drain()


@pytest.mark.slow
def test_the_list_marks_paper_and_is_searched_at_one_cost(world: Any, client_of: Any, that_day: datetime) -> None:
    version, client = survey(world, that_day), client_of(world.coordination)
    paper = send(version, that_day, "Más camión", name="Persona Núñez")
    web = send(version, that_day, "Agua (potable)", channel="web", actor=Visitor())

    def find(**asked: str) -> list[Response]:
        return list(client.get(address("received", version), asked).context["shown"])

    assert find() == [web, paper]
    assert find(q="NUNEZ camion") == find(ver="papel") == find(q=paper.public_id) == [paper]
    assert find(q="(agua [") == find(ver="sitio") == [web]
    assert client.get(address("received", version)).text.count("</svg>En papel") == 1
    with CaptureQueriesContext(connection) as few:
        find()
    cost = len(few)
    for _copy in range(50):
        send(version, that_day)
    with CaptureQueriesContext(connection) as many:
        assert len(find()) == 50
    assert len(many) == cost
    assert find(page="2") == [web, paper]


def test_a_shorter_time_is_asked_first_and_what_was_promised_is_not_offered(here: Any, at: datetime) -> None:
    version = worlds_results.survey(here, at)
    typed = {"naming": "anonymous", "retention_days": "36"}
    assert SettingsForm(typed, questionnaire=version.questionnaire).is_valid()
    worlds_results.crowd(version, at, [{"need": "bus"}] * 3)

    form = SettingsForm(typed, questionnaire=version.questionnaire)

    [question], box = form.non_field_errors(), next(iter(form.fields))
    assert ("36 días" in question, len(form.fields["naming"].choices)) == (True, 1)
    assert SettingsForm(typed | {box: "on"}, questionnaire=version.questionnaire).is_valid()


def test_a_duplicate_is_compared_merged_in_public_and_undone(world: Any, client_of: Any, that_day: datetime) -> None:
    version, client = survey(world, that_day), client_of(world.coordination)
    first = send(version, that_day, "Luz", name="Persona Núñez")
    second = send(version, that_day, "<b>Agua</b>", name="persona  nunez")
    other = send(version, that_day, "Luz", name="Responder como otra persona")

    compared = client.get(address("duplicates", version))
    client.post(
        address("settle_duplicates", version), {"kept": second.public_id, "r": [first.public_id, second.public_id]}
    )

    assert [one.responses for one in compared.context["compared"]] == [[first, second]]
    assert compared.context["compared"][0].lines[1] == ("¿Qué falta?", ["Luz", "<b>Agua</b>"], True)
    assert "<b>Agua" not in compared.text
    assert counted() == {second, other}
    assert results_of(version.questionnaire, world.coordination).counted == 2
    assert newest_fact(version) == ("questionnaires.responses-merged", {"count": 1, "total": 1})
    assert "Se fusionó 1 duplicado" in client_of(None).get(version.questionnaire.get_absolute_url()).text
    assert client_of(None).get(f"/api/v1/questionnaires/{version.questionnaire.public_id}").json()["merged"] == 1

    client.post(address("undo_merge", version), {"response": first.public_id})

    assert counted() == {first, second, other}
    assert newest_fact(version) == ("questionnaires.responses-parted", {"count": 1, "total": 0})
    chosen = client.get(address("duplicates", version), {"r": [first.public_id, other.public_id, "(x"]})
    assert chosen.context["compared"][0].responses == [first, other]


@pytest.mark.slow
def test_a_flood_is_merged_at_once_and_namesakes_stay(world: Any, client_of: Any, that_day: datetime) -> None:
    version, client = survey(world, that_day), client_of(world.coordination)
    flood = [send(version, that_day, FLOOD) for _copy in range(12)]
    pair = [send(version, that_day, f"No {FLOOD}") for _copy in range(2)]
    namesakes = [send(version, that_day, str(n), name="Persona") for n in range(11)]

    client.post(address("duplicates", version), {"least": 10})
    assert counted() == {flood[0], *pair, *namesakes}

    client.post(address("undo_merge", version), {"merge": "1"})
    assert len(counted()) == 25

    shown = [one.public_id for one in flood[:4]]
    client.post(address("settle_duplicates", version), {"kept": shown[1], "r": shown, "rest": shown[0]})
    assert counted() == {flood[1], *pair, *namesakes}


def test_what_was_told_apart_is_left_alone_until_another_comes(world: Any, client_of: Any, that_day: datetime) -> None:
    version, client = survey(world, that_day), client_of(world.coordination)
    asked, pair = version.questionnaire, [send(version, that_day, FLOOD) for _copy in range(2)]
    ids = [one.public_id for one in pair]

    client.post(address("settle_duplicates", version), {"kept": ids[0], "r": ids, "apart": "1"})
    assert queries.find_groups(asked) == []

    late = send(version, that_day, FLOOD)
    assert [one.keys for one in queries.find_groups(asked)] == [[pair[0].pk, late.pk]]

    client.post(address("undo_merge", version), {"doubt": ids[1]})
    assert [len(one.keys) for one in queries.find_groups(asked)] == [3]


def test_only_what_can_be_a_duplicate_is_merged(world: Any, client_of: Any, at: datetime) -> None:
    version, by = survey(world, at), {"actor": world.coordination, "at": at}
    ours, again = (send(version, at, institution=world.liaison.office.institution) for _copy in range(2))
    theirs = send(version, at, institution=world.coordination.office.institution)
    assert [(one.sign, one.keys) for one in queries.find_groups(version.questionnaire)] == [
        ("institution", [ours.pk, again.pk])
    ]

    for others in ([theirs], [ours], [again, send(survey(world, at), at)]):
        with pytest.raises(Refused):
            actions.merge_responses(kept=ours, others=others, **by)
    with pytest.raises(Denied):
        actions.merge_responses(kept=ours, others=[again], actor=world.liaison, at=at)
    actions.merge_responses(kept=ours, others=[again], **by)
    with pytest.raises(Refused):
        actions.merge_responses(kept=again, others=[ours], **by)

    assert client_of(None).get(f"/api/v1/responses/{again.public_id}").status_code == 200, "the record cites it"
    Questionnaire.objects.update(audience="asked")
    with pytest.raises(Denied):
        actions.part_responses(questionnaire=version.questionnaire, responses=[again], **by)


@pytest.mark.slow
def test_answers_are_erased_after_a_warning_and_their_sums_stay(world: Any, at: datetime, monkeypatch: Any) -> None:
    monkeypatch.setattr(actions, "BATCH", 2)
    monkeypatch.setattr(tasks, "_BATCHES", 2)
    version = survey(world, at)
    asked, proof = version.questionnaire, SimpleUploadedFile("foto.txt", b"Un bache en mi calle.\n")
    people = [send(version, at, FLOOD, name=f"Persona {n}", profile={"sex": "women"}) for n in range(5)]
    people.append(
        send(version, at, proof=proof, actor=world.coordination, institution=world.liaison.office.institution)
    )
    Response.objects.update(institution=None)  # a file as a person's, though only offices can send one today
    actions.merge_responses(kept=people[0], others=[people[1]], actor=world.coordination, at=at)
    draft, _token = asking.start_response(version=version, actor=Visitor(), at=at)
    cited = send(version, at, "En público", institution=world.liaison.office.institution)
    recent = send(version, at + timedelta(days=1), "De ayer")
    before = results_of(asked, world.coordination)

    def warned(days: int) -> list[Any]:
        return [one.due for one in duties_of(world.coordination, at + timedelta(days=days)) if ":purge:" in one.uid]

    night(at, 45)
    assert warned(45) == []
    night(at, 46)
    night(at, 59)
    assert warned(59) == [(at + timedelta(days=59)).date()]
    assert (Response.objects.filter(erased_at=None).count(), File.objects.count()) == (9, 1)
    night(at, 60)

    assert {one.response for one in Answer.objects.all()} == {cited, recent}
    assert not File.objects.exists()
    assert not Response.objects.filter(pk=draft.pk).exists()
    shells = Response.objects.filter(pk__in=[one.pk for one in people])
    assert set(shells.values_list("name", "sex", "fingerprint", "sha256", "token_hash")) == {("", "", "", "", None)}
    after = results_of(asked, world.coordination)
    assert (after.counted, after.heard, after.tables[0].cells) == (7, before.heard, before.tables[0].cells)
    assert queries.count_received(asked) == {"counted": 7, "paper": 7, "erased": 5, "merged": 1, "corrected": 0}
    assert warned(60) == []
    with pytest.raises(Refused):
        actions.part_responses(questionnaire=asked, responses=[people[1]], actor=world.coordination, at=at)


def test_nothing_is_erased_unasked_or_without_a_whole_warning(world: Any, at: datetime) -> None:
    old, of_institutions = survey(world, at), survey(world, at, audience="asked")
    Questionnaire.objects.filter(pk=old.questionnaire_id).update(retention_days=None)  # as an upgrade leaves it
    kept, lasting = send(old, at), send(of_institutions, at, name="Un ayuntamiento")

    def retain(days: int) -> None:
        asking.change_questionnaire(
            questionnaire=old.questionnaire, values={"retention_days": days}, actor=SYSTEM, at=at
        )

    night(at, 5000)
    retain(90)
    night(at, 5001)
    retain(30)
    night(at, 5010)
    night(at, 5023)
    assert kept.answers.exists()
    with pytest.raises(Denied):
        actions.erase_responses(questionnaire=old.questionnaire, actor=world.coordination, at=at)

    night(at, 5024)
    assert (kept.answers.exists(), lasting.answers.exists()) == (False, True)


@pytest.mark.slow
def test_whoever_answers_is_told_the_day(world: Any, client_of: Any, that_day: datetime) -> None:
    version = survey(world, that_day)
    response, token = asking.start_response(version=version, actor=Visitor(), at=that_day)
    worlds.save(response, Visitor(), that_day, token, safe="no")
    asking.submit_response(response=response, token=token, actor=Visitor(), at=that_day)
    link = reverse("questionnaires:answer_by_link", args=[world.jurisdiction.slug, token])

    assert "11 de agosto de 2023" in client_of(None).get(link).text

    night(that_day, 46)
    night(that_day, 60)
    assert client_of(None).get(link).status_code == 404


def test_a_picture_in_an_answer_needs_the_consent_of_the_people_in_it(world: SimpleNamespace, at: datetime) -> None:
    version = survey(world, at)

    def answer(**typed: str) -> Response:
        picture = {"proof-file": makers.upload("calle.jpg", makers.picture())}
        form = AnswerForm(typed, picture, sections=version.sections.all())
        assert "proof-consent" in form.fields
        by = {"actor": world.coordination, "institution": world.liaison.office.institution, "at": at}
        return asking.enter_response(version=version, given=form.valid_answers(), channel="paper", **by)

    with pytest.raises(Refused, match="personas de la imagen"):
        answer()
    assert answer(**{"proof-consent": "nobody"}).answers.get().file.consent == "nobody"
