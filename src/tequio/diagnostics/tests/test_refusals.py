"""What diagnoses, their lists, indices and needs refuse."""

from datetime import timedelta
from functools import partial

import pytest
from django.urls import reverse

from tequio.diagnostics import actions
from tequio.diagnostics.actions import asking, contents
from tequio.diagnostics.imports import read_list
from tequio.diagnostics.indices import actions as indices
from tequio.diagnostics.indices.imports import read_values
from tequio.diagnostics.indices.vocab import MOST_VALUES
from tequio.diagnostics.tests import worlds
from tequio.diagnostics.tests.worlds_briefs import FIRST, SECOND, candidate, index
from tequio.diagnostics.vocab import MOST_RECIPIENTS
from tequio.people.tests import worlds as people
from tequio.questionnaires.actions import change_questionnaire
from tests.refusals import refused


def test_a_diagnosis_opens_only_with_fit_dates_and_questions_and_is_published_only_with_answers(world, at):
    with refused("Write something", "scope"):
        worlds.draft(world, at, scope=" ")
    with refused("cannot end before", "ends_on"):
        worlds.draft(world, at, ends_on=at.date() - timedelta(days=1))
    by = world.by | {"diagnosis": worlds.draft(world, at, closes_on=at.date(), topics_code="otra")}
    with refused("last day to answer has passed"):
        actions.WORKFLOW.publish(item=by["diagnosis"], actor=world.coordination, at=at + timedelta(days=1))
    with refused("is no longer in the form"):
        actions.WORKFLOW.publish(item=by["diagnosis"], **world.by)
    with refused("No institution has answered"):
        actions.publish_diagnosis(**by)


def test_notes_and_recommendations_are_of_the_kinds_on_offer_and_only_so_many(world, at, monkeypatch):
    monkeypatch.setattr(contents, "MOST_NOTES", 1)
    by = world.by | {"diagnosis": worlds.draft(world, at)}
    with refused("one of the options", "kind"):
        actions.save_note(values={"kind": "rumour", "title": "Falta tiempo"}, **by)
    for field in ("order", "state"):
        with refused("one of the options", field):
            actions.save_recommendation(values=worlds.ADVICE | {field: "unknown"}, **by)
    made = actions.save_recommendation(values=worlds.ADVICE, **by)
    with refused("at most 1 of these"):
        actions.save_recommendation(values=worlds.ADVICE, **by)
    actions.save_recommendation(recommendation=made, values={"topic": "Talleres"}, **by)


def test_a_jurisdiction_is_named_once_activated_with_its_institutions_and_then_stays(world, at):
    active, other = worlds.asking(world, at), world.institutions.participation
    by = world.by | {"reason": "Cambió el alcance."}
    save = partial(actions.save_area, diagnosis=active.diagnosis, **by)
    with refused("activated the form:", "comptroller"):
        save(area=active, values={"comptroller": other})
    with refused("activated the form:"):
        actions.remove_part(part=active, **by)
    with refused("has this one already", "name"):
        save(values={"name": "ESTADO", "comptroller": other})
    empty = save(values={"name": "Municipio", "comptroller": other})
    activate = partial(actions.activate_area, area=empty, letter="Oficio 1", **world.by)
    with refused("has not come yet", "activated_on"):
        activate(activated_on=at.date() + timedelta(days=1))
    with refused("Add its institutions first"):
        activate()
    actions.remove_part(part=empty, **by)
    with refused("removed it meanwhile"):
        activate()


def test_a_list_holds_so_many_institutions_each_once(world, at, monkeypatch):
    monkeypatch.setattr(asking, "MOST_RECIPIENTS", 2)
    area, bodies = worlds.draft(world, at, pasted="").areas.get(), world.institutions
    add = partial(actions.add_recipients, area=area, **world.by)
    with refused("or paste a list", "pasted"):
        add(pasted=" ")
    add(institutions=[bodies.culture])
    with refused("at most 2 institutions", "pasted"):
        add(pasted="Archivo General")
    one, other = area.recipients.all()
    with refused("merge the two instead", "name"):
        actions.change_recipient(recipient=one, name=other.name.upper(), email="", **world.by)
    join = partial(actions.join_recipients, recipient=one, **world.by)
    with refused("another institution of this list", "kept"):
        join(kept=one)
    with refused("these are two institutions", "kept"):
        join(kept=other)
    actions.remove_recipient(recipient=other, **world.by)
    with refused("removed it meanwhile"):
        join(kept=other)


@pytest.mark.slow
def test_an_institution_of_another_place_neither_asks_nor_is_asked(world, at):
    diagnosis, foreign = worlds.draft(world, at), people.mexico(at).institutions.culture
    with refused("from this government's directory", "comptroller"):
        actions.save_area(diagnosis=diagnosis, values={"name": "País", "comptroller": foreign}, **world.by)
    with refused("from this government's directory", "institutions"):
        actions.add_recipients(area=diagnosis.areas.get(), institutions=[foreign], **world.by)


def test_nobody_answers_a_form_that_would_publish_each_answer(world, at):
    area = worlds.asking(world, at)
    change_questionnaire(questionnaire=area.diagnosis.questionnaire, values={"is_public": True}, **world.by)
    with refused("takes no answers now"):
        worlds.answer(area.recipients.first(), at)


def test_not_even_the_coordination_has_a_form_to_answer_before_the_diagnosis_opens(world, at, client):
    area, own = worlds.draft(world, at).areas.get(), world.institutions.coordination
    actions.add_recipients(area=area, institutions=[own], **world.by)
    client.force_login(world.coordination.user)
    address = reverse("diagnostics:answer", args=["nl", area.recipients.get(institution=own).public_id])
    assert client.get(address).status_code == 404
    actions.WORKFLOW.publish(item=area.diagnosis, **world.by)
    assert client.get(address).status_code == 200


def test_what_is_pasted_has_a_limit_and_values_need_their_scale():
    with refused(f"at most {MOST_RECIPIENTS} institutions", "pasted"):
        read_list("Archivo\n" * 2 * MOST_RECIPIENTS)
    with refused("Line 2: it is too long", "pasted"):
        read_list("Archivo\nParque\t" + "a" * 2000)
    with refused(f"at most {MOST_VALUES} values", "pasted"):
        read_values("Sonora; 0.5\n" * (MOST_VALUES + 1), "0-1")
    with refused("The values need a scale", "pasted"):
        read_values("Sonora; 0.5", "unstated")
    assert read_values("", "unstated") == []


def test_an_index_has_so_many_editions_each_with_its_own_name_and_a_source(world, at, monkeypatch):
    monkeypatch.setattr(indices, "MOST_EDITIONS", 2)
    save = partial(indices.save_edition, brief=index(world, at, FIRST), **world.by)
    for field in ("name", "source"):
        with refused("Write something", field):
            save(values=SECOND | {field: " "})
    with refused("an edition of that name", "name"):
        save(values=SECOND | {"name": "PRIMERA"})
    save(values=SECOND)
    with refused("at most 2 editions"):
        save(values=SECOND | {"name": "Tercera"})
    save(number=2, values=SECOND | {"name": "Tercera"})


def test_an_edition_or_an_index_that_somebody_removed_changes_no_more(world, at, client):
    made = indices.remove_edition(brief=index(world, at, FIRST), number=1, **world.by)
    with refused("removed it meanwhile"):
        indices.save_edition(brief=made, number=1, values=FIRST, **world.by)
    client.force_login(world.coordination.user)
    assert client.get(reverse("diagnostics:change_edition", args=["nl", made.public_id, 1])).status_code == 404
    actions.BRIEF_WORKFLOW.delete(item=made, **world.by)
    with refused("removed it meanwhile"):
        actions.BRIEF_WORKFLOW.publish(item=made, **world.by)


def test_a_need_has_at_least_one_topic(world, at):
    with refused("Choose from 1 to", "topics"):
        candidate(world, at, "agua", topics=[])
