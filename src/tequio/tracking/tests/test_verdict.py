"""The answer for a commitment, in every state that it can have, without a database."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from itertools import combinations_with_replacement, product

import pytest
from django.utils import translation

from tequio.kit.when import When
from tequio.tracking.verdict import DYES, HEADLINES, Case, Step, say_when
from tequio.tracking.vocab import Outcome

TODAY = date(2024, 6, 15)
PAST, NEXT, FAR = (When(date(year, 12, 1), "month") for year in (2020, 2024, 2025))
SILENT = Step()
IDLE, GOING, STUCK, GIVEN_UP = (
    Step(one, is_reported=True) for one in ("not-started", "in-progress", "stuck", "incomplete")
)
KEPT = Step("finished", is_reported=True, finished_on=date(2020, 11, 3))
KEPT_LATER = replace(KEPT, finished_on=date(2021, 3, 9))
CLAIM = replace(KEPT, is_claim=True)


def case(*steps: Step, end: When | None = None, **more) -> Case:
    """Steps without an end of their own have the commitment's."""
    return Case([replace(one, end=one.end or end) for one in steps], TODAY, end=end, **more)


SAID = [
    (
        case(KEPT, GOING, STUCK, end=PAST),
        "Todavía no se cumple. Debía terminar en diciembre de 2020; 1 de 3 pasos está verificado.",
        "It is not completed yet. It was due in December 2020; 1 of 3 milestones is verified.",
    ),
    (
        case(KEPT, KEPT, end=PAST),
        "Sí se cumplió. Terminó en noviembre de 2020; sus 2 pasos están verificados.",
        "Yes, it was completed. It ended in November 2020; its 2 milestones are verified.",
    ),
    (
        case(KEPT_LATER, end=PAST),
        "Sí se cumplió, pero con atraso. Debía terminar en diciembre de 2020 y terminó en marzo de 2021; "
        "su único paso está verificado.",
        "It was completed, but late. It was due in December 2020 and ended in March 2021; its only milestone "
        "is verified.",
    ),
    (
        case(KEPT, CLAIM, end=PAST),
        "Se reporta como terminado; falta verificarlo. Su plazo concluyó en diciembre de 2020; "
        "1 de 2 pasos está verificado y 1 espera verificación.",
        "It is reported as finished; it has yet to be verified. Its term ended in December 2020; "
        "1 of 2 milestones is verified and 1 awaits verification.",
    ),
    (
        case(CLAIM, CLAIM, end=PAST, until=TODAY),
        "Se reporta como terminado; falta verificarlo. Su plazo concluyó en diciembre de 2020; "
        "en este sitio no se ha verificado ninguno de sus pasos.",
        "It is reported as finished; it has yet to be verified. Its term ended in December 2020; "
        "none of its milestones has been verified on this site.",
    ),
    (
        case(KEPT, KEPT, GIVEN_UP, end=PAST),
        "No se cumplió. Debía terminar en diciembre de 2020; se verificaron 2 de 3 pasos.",
        "It was not completed. It was due in December 2020; 2 of 3 milestones were verified.",
    ),
    (
        case(SILENT, SILENT, end=PAST),
        "Pasó su fecha, sin informe. Debía terminar en diciembre de 2020; nadie ha informado avances.",
        "Past its date, no report. It was due in December 2020; nobody has reported on it.",
    ),
    (
        case(KEPT, KEPT, replace(GOING, end=PAST), GOING, end=NEXT),
        "Todavía no se cumple y va con atraso. Debe terminar en diciembre de 2024; "
        "2 de 4 pasos están verificados y 1 está atrasado.",
        "Not completed yet, and overdue. It is due in December 2024; 2 of 4 milestones are verified and 1 is overdue.",
    ),
    (
        case(STUCK, GOING, end=NEXT),
        "Todavía no se cumple: está atorado. Debe terminar en diciembre de 2024; "
        "no se ha verificado ninguno de sus 2 pasos.",
        "Not completed yet: it is stuck. It is due in December 2024; none of its 2 milestones is verified.",
    ),
    (
        case(KEPT, replace(GOING, end=FAR, first_end=PAST), end=PAST),
        "Todavía no se cumple: algún paso se aplazó. Debía terminar en diciembre de 2020 y ahora vence en "
        "diciembre de 2025; 1 de 2 pasos está verificado.",
        "Not completed yet: a milestone was postponed. It was due in December 2020, and is now due in December 2025; "
        "1 of 2 milestones is verified.",
    ),
    (
        case(GOING),
        "Todavía no se cumple, pero está en marcha. No tiene fecha para terminar; su único paso no se ha verificado.",
        "Not completed yet, but under way. It has no end date; its only milestone is not verified.",
    ),
    (
        case(SILENT, end=When(date(2024, 6, 15), "day"), begins_on=date(2024, 1, 1)),
        "No se sabe cómo va. Debe terminar el 15 de junio de 2024; nadie ha informado avances.",
        "Nobody knows how it is going. It is due on 15 June 2024; nobody has reported on it.",
    ),
    (
        case(SILENT, SILENT, end=FAR, begins_on=date(2025, 1, 1)),
        "Todavía no empieza. Debe terminar en diciembre de 2025; son 2 pasos.",
        "It has not begun yet. It is due in December 2025; it has 2 milestones.",
    ),
    (
        case(end=NEXT),
        "No hay cómo saber si se cumple. Debe terminar en diciembre de 2024; no dice qué pasos dará.",
        "There is no way to tell whether it is being completed. It is due in December 2024; it lists no milestones.",
    ),
    (
        case(KEPT, IDLE, end=NEXT, is_enough_kept=True),
        "Sí se cumplió. Terminó en noviembre de 2020; cada parte hizo lo que le tocaba.",
        "Yes, it was completed. It ended in November 2020; each party did its share.",
    ),
]


def every_case() -> Iterator[Case]:
    """Up to two steps, each in every status and with every kind of date, in a commitment with every kind of date."""
    dates = [(None, None), (PAST, None), (NEXT, None), (FAR, PAST), (FAR, NEXT), (PAST, NEXT)]
    states = (SILENT, IDLE, GOING, STUCK, GIVEN_UP, KEPT, KEPT_LATER, CLAIM)
    steps = [replace(one, end=end, first_end=first) for one in states for end, first in dates]
    trees = [tree for size in (0, 1, 2) for tree in combinations_with_replacement(steps, size)]
    for tree, end, begins_on in product(trees, (None, PAST, NEXT), (date(2020, 1, 1), date(2024, 9, 1))):
        yield Case(tree, TODAY, begins_on=begins_on, end=end)


@pytest.mark.parametrize(("one", "spanish", "english"), SAID, ids=[row[0].code for row in SAID])
def test_is_said_in_plain_words(one: Case, spanish: str, english: str) -> None:
    for language, expected in (("es-mx", spanish), ("en", english)):
        with translation.override(language):
            assert f"{one.headline} {one.detail}" == expected


def test_has_words_a_colour_and_an_example_for_each_outcome() -> None:
    assert {one.code for one in every_case()} == {row[0].code for row in SAID} == set(Outcome)
    assert set(HEADLINES) == set(DYES) == set(Outcome)


@pytest.mark.slow
def test_never_tells_better_news_than_the_steps_do() -> None:
    for one in every_case():
        unfinished = [step for step in one.parts if step.status != "finished"]
        is_past = any(step.end == PAST for step in unfinished)
        assert one.is_kept == (bool(one.parts) and not unfinished and not one.claimed), one
        assert (one.code == Outcome.CLAIMED) == (one.claimed > 0 and not unfinished), one
        assert (one.late > 0) == (one.days_late == 1262) == is_past, one
        if is_past:
            assert one.code in (Outcome.FAILED, Outcome.OVERDUE, Outcome.LATE), one
        if one.code in (Outcome.UNDER_WAY, Outcome.NOT_BEGUN, Outcome.SILENT):
            assert all(step.first_end != PAST and step.status not in ("stuck", "incomplete") for step in unfinished), (
                one
            )
        if one.code == Outcome.UNDER_WAY:
            assert any(step.is_reported for step in one.parts), one


@pytest.mark.slow
@pytest.mark.parametrize("language", ["es-mx", "en"])
def test_is_always_one_whole_short_sentence(language: str) -> None:
    with translation.override(language):
        said = {(one.headline, one.detail) for one in every_case()}
    foreign = r"\b(it|was|due|milestones?|steps?|and|of)\b" if language == "es-mx" else r"\b(de|en|pasos?|y)\b"
    for headline, detail in said:
        assert re.fullmatch(r"[A-Z][\w ,;]+\.", detail), detail
        assert not re.search(rf"{foreign}|None|\b0\b|\b1 (pasos|milestones)|van 1 |va 2 |  ", f"{headline} {detail}"), (
            detail
        )
        assert len(f"{headline} {detail}") <= 190, detail


def test_is_late_from_the_day_after_the_last() -> None:
    june = case(GOING, end=When(date(2024, 6, 1), "month"))

    assert replace(june, on=date(2024, 6, 30)).code == Outcome.UNDER_WAY
    assert (replace(june, on=date(2024, 7, 1)).code, replace(june, on=date(2024, 7, 1)).days_late) == ("overdue", 1)


def test_says_a_year_as_a_year() -> None:
    with translation.override("es-mx"):
        assert say_when(When(date(2024, 12, 31), "year")) == "en 2024"
