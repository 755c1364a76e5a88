"""Staff sort the open answers of one call into needs, and publish them rounded and in order."""

from __future__ import annotations

from datetime import date, datetime
from functools import partial
from typing import Any

import pytest
from django.http import QueryDict

from tequio.consultations import actions, checks, forms, lists, queries
from tequio.consultations.models import Consultation
from tequio.consultations.tests import worlds
from tequio.gatherings.tests.worlds_forum import browser
from tequio.kit.actor import SYSTEM
from tequio.people.tests.facts import last_fact
from tequio.people.tests.rows import DAY, put, read_columns
from tequio.questionnaires.actions import draft_version
from tequio.questionnaires.models import Rules
from tequio.questionnaires.tests.worlds_results import crowd
from tests.refusals import denied, refused


@pytest.fixture
def call(here: Any, at: datetime) -> Consultation:
    made = worlds.asking(here, at)
    here.send, here.on = partial(crowd, made.questionnaire.versions.get(), at), here.by | {"consultation": made}
    return made


def test_only_the_answers_that_are_named_are_read_and_each_can_be_found_again(
    here: Any, at: datetime, call: Any
) -> None:
    here.send([{"falta": "Agua", "tema": "agua"}, {"falta": "Nada"}, {"mas": "Luz"}])
    here.send([{"falta": "Sin enviar"}], state="draft")
    other = worlds.asking(here, at).questionnaire.versions.get()
    foreign = crowd(other, at, [{"falta": "Ajena"}])[0].answers.get()
    water, nothing, light = queries.open_answers(call).values_list("pk", flat=True)
    heard = actions.save_need(title="Agua", mechanism="gathering", stated=1, **here.on)
    with refused("how many people", "stated"):
        actions.save_need(title="Agua", need=heard, stated=0, **here.on)
    assert read_columns(actions.save_need(title="AGUA", need=heard, stated=2, **here.on), "title stated mechanism") == (
        "AGUA",
        2,
        "gathering",
    )

    assert actions.code_answers(found={water: ["Agua"], nothing: [], foreign.pk: ["Ajena"]}, **here.on) == 2

    coded = call.needs.get(mechanism="coded")
    assert (queries.count_mentions(call, SYSTEM), queries.count_read(call)) == (
        [(heard, 2), (coded, 1)],
        {"written": 3, "read": 2},
    )
    for asked, key in (
        ("", light),
        ("show=none", nothing),
        (f"show={coded.public_id}", water),
        ("show=all&question=mas", light),
        ("show=all&text=NADA", nothing),
    ):
        assert list(
            forms.AnswerSearch(QueryDict(asked), call=call, needs=[coded]).find_keys(queries.open_answers(call))
        ) == [key]
    assert not queries.write_results(call)["is_all_read"]
    assert not forms.JoinForm(need=coded).fields["into"].queryset
    assert [list(forms.NeedForm(need=one).fields) for one in (coded, heard)] == [["title"], ["title", "stated"]]

    other.questions.filter(code="tema").update(code="otro")
    later = draft_version(questionnaire=call.questionnaire, **here.by)
    later.questions.update(text="Nueva")
    assert forms.OptionsForm(call=call).offered == [("tema", "¿Qué es lo más urgente?")]
    put(later, published_at=at)
    assert forms.OptionsForm(call=call).offered == [("tema", "Nueva")]
    assert browser(here.liaison).get(call.address("workbench")).status_code == 403
    call.questionnaire.versions.get(number=1).questions.filter(code="mas").update(kind="location")
    assert queries.count_read(call)["written"] == 2


def test_results_withhold_small_counts_and_a_correction_counts_anew_but_keeps_their_day(
    here: Any, at: datetime, call: Any
) -> None:
    here.send([{"tema": "transporte", "falta": "Rutas"}] * 10 + [{"tema": "agua", "falta": "Pipas"}] * 3)
    found = {one.pk: [one.text] for one in queries.open_answers(call)}
    actions.count_options(question="tema", **here.on)
    actions.code_answers(found=found, **here.on)
    actions.save_need(title="Zonas", mechanism="gathering", stated=20, **here.on)
    actions.write_conclusions(conclusions="Faltan rutas.", decision="Abrirlas.", **here.on)
    publish = partial(actions.publish_results, **here.on)
    with denied("once the consultation has closed"):
        publish()

    call = publish(at=at + 31.5 * DAY)

    told = [("Zonas", 20), ("Rutas", 10), ("Transporte", 10), ("Agua", None), ("Cultura", None), ("Pipas", None)]
    assert [(one["need"], one["mentions"]) for one in lists.read_needs(here.jurisdiction, at)] == told
    assert [call.results[one] for one in ("responses", "is_all_read", "conclusions", "decision")] == [
        13,
        True,
        "Faltan rutas.",
        "Abrirlas.",
    ]
    assert last_fact(call) == ("results-published", {"needs": 6, "text": queries.write_text(call)[1]})
    assert "Faltan rutas.\nAbrirlas.\nZonas" in next(queries.findable_consultations().read([call.urn])).text
    assert "reason" in forms.ConclusionsForm(call=call, to_publish=True).fields

    actions.code_answers(found=dict.fromkeys(found, ()), dropped=found, **here.on)
    assert publish(reason="Errata.", at=at + 40 * DAY).results["needs"][1]["title"] == "Transporte"
    assert read_columns(call, "concluded_on questionnaire__state") == (date(2023, 7, 13), "closed")
    call.quotations.create(answer_id=min(found), text="Rutas", is_public=True)
    assert publish(reason="Nada cambia.").results["reason"] == "Errata."
    Rules.objects.create(jurisdiction=here.jurisdiction, least=21)
    assert not any(one["mentions"] for one in queries.write_results(call)["needs"])


def test_a_quotation_is_public_while_its_words_stay_and_its_answer_counts(here: Any, at: datetime, call: Any) -> None:
    sent = here.send([{"falta": "Falta agua, dice eva"}] * 3, name="Eva del Río")
    quote = partial(actions.quote_answer, text="Falta agua", **here.on)
    same, changed, merged = (put(quote(answer=one), is_public=True) for one in queries.open_answers(call))
    with refused("who somebody is", "text"):
        quote(answer=same.answer, text="dice eva")
    assert checks.find_personal("del olmo", "Eva del Olmo") == ["olmo"]

    quote(answer=same.answer)
    quote(answer=changed.answer, text="agua")
    put(sent[2], merged_into=sent[0])

    assert [list(queries.quotations_of(call, with_drafts=one)) for one in (False, True)] == [[same], [same, changed]]
    assert not queries.quotations_of(worlds.draft(here, at))
    actions.remove_quotation(quotation=changed, **here.by)
    put(same.answer, text="")
    assert (list(call.quotations.all()), list(queries.quotations_of(call))) == ([same, merged], [])
    for act in (
        partial(quote, answer=same.answer),
        partial(actions.remove_quotation, quotation=same),
        partial(actions.remove_need, need=call.needs.create(title="Agua")),
        partial(actions.code_answers, consultation=call, found={}),
        partial(actions.count_options, consultation=call, question="tema"),
        partial(actions.write_conclusions, consultation=call, conclusions="", decision=""),
    ):
        with denied("Only the coordination"):
            act(actor=here.liaison, at=at)
