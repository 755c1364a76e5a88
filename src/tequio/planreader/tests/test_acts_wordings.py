"""What other bodies write is read as they mean it, or doubted; never misread in silence."""

from __future__ import annotations

from datetime import date, time
from typing import Any

import pytest

from tequio.planreader.acts.reading import read_act
from tequio.planreader.tests.documents import ACTS
from tequio.planreader.tests.test_acts import list_doubts, list_votes

PARTS = {
    "title": "Acta de la segunda sesión ordinaria del Consejo de Movilidad",
    "opening": "Siendo las 10:00 horas del 24 de noviembre de 2022 hay quórum.",
    "roll": "Presentes: Fulana Uno, Presidenta; Mengano Dos, Vocal; Zutana Tres, Vocal.",
    "heading": "Acuerdos:",
    "agreed": "1. Se aprueba por unanimidad la ciclovía.",
    "closing": "Se levanta la sesión a las 11:00 horas.",
}


def read_with(**parts: str) -> tuple[Any, set[str]]:
    reading = read_act("\n\n".join((PARTS | parts).values()).encode())
    return reading.act, {one.code for one in reading.doubts} - {"agenda-missing", "signers-missing"}


def test_a_town_council_that_recalls_another_session_and_repeats_its_first_hour() -> None:
    reading = read_act(ACTS["cabildo"].encode())
    act: Any = reading.act

    assert (act.day.on, act.opens.at, act.closes.at) == (date(2023, 10, 12), time(18, 10), time(20, 5))
    assert (act.has_quorum, act.members[-1].title, len(act.signers)) == (True, "Tercer Regidor", 5)
    assert list_votes(act) == [("majority", 3, 1, 1), ("unanimous", None, None, None), ("rejected", 2, 3, None)]
    assert act.agreements[0].due.on == date(2024, 1, 15)
    assert ("line-unread", 27) in list_doubts(reading)
    assert {("vote-loose", 21), ("due-next-year", 25), ("quorum-lacking", 35)} < set(list_doubts(reading))


def test_a_committee_whose_act_has_the_dates_of_laws_calls_and_terms() -> None:
    reading = read_act(ACTS["transparencia"].encode())
    act: Any = reading.act

    assert (act.day.on, act.venue.text[-18:]) == (date(2024, 4, 5), "Av. Central No. 10")
    assert [one.due and one.due.on for one in act.agreements[1:]] == [None, date(2024, 4, 24)]
    assert list_votes(act)[2] == ("majority", 2, 1, None)
    assert {("several", 5), ("due-in-words", 31), ("members-sign", 43)} < set(list_doubts(reading))


@pytest.mark.parametrize(
    "roll",
    [
        "Presentes: Fulana Uno, Presidenta; Zutana Tres, Vocal. Ausentes: Mengano Dos, Vocal; Fulano Seis, Vocal.",
        "Presentes: Fulana Uno, Presidenta; Zutana Tres, Vocal, con la ausencia de Mengano Dos, Vocal.",
        "Presentes: Fulana Uno, Presidenta, Mengano Dos, Vocal (ausente), y la C. Zutana Tres, Vocal. Hay quórum.",
        "Asistencia:\n1. Fulana Uno, Presidenta. Presente.\n2. Mengano Dos, Vocal. Ausente.\n3. Zutana Tres, Vocal",
        "Asistencia:\n- Fulana Uno, Presidenta\n- Mengano Dos, Vocal (falta justificada)\n- Zutana Tres, Vocal",
        "Nombre\tCargo\tPresente\tAusente\nFulana Uno\tPresidenta\tX\nMengano Dos\tVocal\t\tX\nZutana Tres\tVocal\tX",
        "Nombre\tCargo\tAsistió\nFulana Uno\tPresidenta\tX\nMengano Dos\tVocal\t\nZutana Tres\tVocal\tX",
    ],
)
def test_whoever_was_missed_is_not_present(roll: str) -> None:
    act, _doubts = read_with(roll=roll)

    assert [(one.name, one.title) for one in act.members] == [("Fulana Uno", "Presidenta"), ("Zutana Tres", "Vocal")]


def test_whoever_comes_in_the_absence_of_another_is_present() -> None:
    act, _doubts = read_with(roll="Presentes: Fulana Uno, Presidenta; Zutana Tres, suplente en ausencia del Vocal.")

    assert len(act.members) == 2


@pytest.mark.parametrize(
    ("words", "way", "doubt"),
    [
        ("Al no alcanzarse la unanimidad, se pospone el tema.", None, "vote-unsaid"),
        ("Se aprueba por unanimidad, con la abstención del Vocal.", "majority", "vote-contradicts"),
        ("Se aprueba por unanimidad; el Vocal se abstuvo.", "majority", "vote-contradicts"),
        ("No se aprobó por unanimidad, sino por mayoría.", "rejected", "vote-contradicts"),
        ("Se pide el informe que la sesión pasada aprobó por unanimidad.", "unanimous", "vote-earlier"),
        ("Se dispensa por unanimidad la lectura.\n\nHubo 2 votos a favor y 1 en contra.", "majority", "votes-several"),
        ("Se aprueba por unanimidad.\n\nA las 10:30 se retira la Presidenta.", "unanimous", "member-moves"),
    ],
)
def test_a_unanimity_that_may_be_none_is_doubted(words: str, way: str | None, doubt: str) -> None:
    act, doubts = read_with(agreed=f"1. {words}")

    assert (act.agreements[0].voting and act.agreements[0].voting.way, doubt in doubts) == (way, True)


def test_a_plain_act_has_no_doubt_and_what_it_concludes_does_not_end_it() -> None:
    agreed = "1. Se da por concluida la consulta, por unanimidad.\n2. Por unanimidad se retira el punto de tarifas."
    act, doubts = read_with(agreed=agreed)

    assert (len(act.agreements), doubts) == (2, set())


def test_the_hour_of_the_call_and_the_vote_on_an_earlier_act_are_not_its_own() -> None:
    act, _doubts = read_with(
        opening="Convocada a las 9:00 horas, y siendo las 9:25 horas del 7 de marzo de 2022, reunidos en la sala, "
        "bajo el siguiente programa, hay quórum.",
        closing="El acta de la sesión anterior se aprobó por unanimidad. Se levanta la sesión a las 11:00 horas.",
    )

    assert (act.opens.at, act.approval, act.venue.text) == (time(9, 25), None, "la sala")


def test_somebody_who_is_represented_is_doubted() -> None:
    assert read_with(roll="Presentes: Fulana Uno, Presidenta, representada por Zutana Tres.")[1] == {"member-replaced"}


def test_a_long_letterhead_stays_out_of_the_agreements() -> None:
    head = "\f\nGobierno Municipal\nVilla Ejemplo\nSecretaría\nArchivo de actas\nLibro segundo"
    pages = "".join(f"{n}. Se informa del asunto {n}.\nQuedan enterados.\nSe archiva.\n{head}\n" for n in (1, 2, 3))
    act, _doubts = read_with(agreed=pages)

    assert [one.text.text[-11:] for one in act.agreements] == ["Se archiva."] * 3
