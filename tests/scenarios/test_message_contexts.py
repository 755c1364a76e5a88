"""One English word has the Spanish of each of its senses, and what cannot be undone asks first."""

from __future__ import annotations

import pytest
from django.template.loader import render_to_string
from django.utils import translation

from tequio.people import vocab as people
from tequio.plans import vocab as plans
from tequio.plans.papers.cells import Words
from tequio.plans.papers.fields import Field
from tequio.tracking import vocab as tracking


@pytest.mark.parametrize(
    ("one", "other", "spanish"),
    [
        (people.Scope.STATE, people.Level.STATE, ["Estatal", "Estado"]),
        (people.Interest.HIGH, tracking.Severity.HIGH, ["Alto", "Alta"]),
        (people.OutreachResult.DECLINED, tracking.ProposalState.DECLINED, ["Declinó", "Rechazada"]),
        (people.OrganisationState.WITHDRAWN, plans.State.WITHDRAWN, ["Retirada", "Retirado"]),
    ],
)
def test_choices_that_are_alike_in_english_differ_in_spanish(one, other, spanish: list[str]) -> None:
    with translation.override("en"):
        assert str(one.label) == str(other.label)
    with translation.override("es-mx"):
        assert [str(one.label), str(other.label)] == spanish


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("choice", "now", "before"),
    [(plans.RiskLevel.GOAL, "Fin", "Objetivo"), (plans.ProposalState.DONE, "Realizada", "Listo")],
)
def test_a_file_with_the_former_word_is_still_read(choice, now: str, before: str) -> None:
    column, words = Field("any", "", "choice", choices=tuple(type(choice).choices)), Words()

    with translation.override("es-mx"):
        assert words.write_cell(column, choice.value) == now
        assert [words.read_cell(column, one) for one in (now, before)] == [choice.value] * 2


def test_a_button_that_erases_is_folded_behind_its_question() -> None:
    with translation.override("es-mx"):
        html = render_to_string("components/confirm_button.html", {"text": "Borrar", "about": "<b>", "name": "erase"})

    shown, _end, folded = html.partition("</summary>")
    assert "<button" not in shown
    assert "&lt;b&gt;" in shown
    assert all(one in folded for one in ("No se puede deshacer.", 'name="erase"', "Sí, borrar"))
