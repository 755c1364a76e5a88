"""The eighteenth session of Guanajuato's secretariat (S03): the demo's act against the source's, point by point."""

from __future__ import annotations

import os
import re
from pathlib import Path
from typing import Any

import pytest

from tequio.config import demo
from tequio.forum.acts.models import Act
from tequio.forum.tests.worlds_acts import read_words
from tequio.kit.text import fold
from tequio.web.printouts import find_printout

ORDINALS = ["Primero", "Segundo", "Tercero", "Cuarto", "Quinto", "Sexto", "Séptimo", "Octavo", "Noveno"]
LETTER = re.compile(r"(?:USAIL|SEA|IACIP/)[-/ A-Z]*\d+/\d{4}")
pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.fixture
def act(monkeypatch: pytest.MonkeyPatch) -> Act:
    """Tell the demo of Guanajuato up to the day of the session."""
    (story,) = (one for one in demo.read_stories() if one["jurisdiction"] == "gto")
    story["story"] = [line for line in story["story"] if "2000" < line[0] <= "2020-01-18"]
    monkeypatch.setattr(demo, "read_stories", lambda: [story])
    demo.load_demo(lambda *_told: None)
    return Act.objects.get()


def find_letters(text: str) -> set[str]:
    return {re.sub(r"\W", "", one) for one in LETTER.findall(text)}


@pytest.mark.postgres
def test_the_act_says_what_the_scenario_asks(act: Act) -> None:
    told, said = act.document, read_words(act.document)
    agreements, came = told["agreements"], told["attendance"]

    assert told["title"] == "Acta de la XVIII sesión ordinaria"
    assert [one["cite"] for one in told["agenda"] if "IV," in one["cite"]] == [
        f"fracción IV, inciso {n})" for n in "abcdef"
    ]
    assert sum("inciso" not in one["cite"] for one in told["agenda"]) == 6
    assert told["quorum"] == {"present": 7, "seats": 9, "needed": 5}
    assert "al pasar lista: Poder Legislativo; Municipio de León." in said
    assert [one["made_quorum"] for one in came if one["capacity"] == "guest"] == [False] * 4
    assert [one["ordinal"] for one in agreements] == ORDINALS
    assert [one["number"] for one in agreements if one["kind"] == "informative" and not one["vote"]] == [2, 6, 7, 8]
    assert agreements[0]["cites"] == [agreements[8]["id"]]
    assert agreements[4]["observations_until"] == "2020-01-31"
    assert "Se tuvo por acreditado al Comisionado como suplente del IACIP." in said
    assert "acreditada a la Coordinadora de la Unidad de Transparencia como suplente del Poder Legislativo." in said
    assert all(one["sha256"] for one in told["annexes"])
    # The institute counts once with its substitute; the Congress only after hers is accredited.
    assert [one["totals"]["yes"] for one in told["votes"]] == [7, 7, 7, 7, 7, 8]
    assert said.count("contó para el quórum") == said.count("Legislativo. A partir de ese momento contó") == 1
    assert "Fracción V (continuación).\nSometido a votación, el asunto «Acreditación de la suplencia del Poder" in said
    assert "No se asentaron intervenciones" not in said
    (intervention,) = told["interventions"]
    assert "niñas, niños y adolescentes" in intervention["text"]
    assert ":commitment:" in intervention["about"]
    assert [one["number"] for one in told["annexes"]] == list(range(1, 9))
    assert sum(one["kind"] == "letter" for one in told["annexes"]) == 3
    assert [bool(find_printout(one["url"])) for one in told["annexes"]].count(True) == 7  # the call came as a file
    assert all(one.letter.is_public for one in act.session.papers.exclude(letter=None))
    assert "se abrió la sesión a las 10:00 horas" in said
    assert "concluida la sesión a las 11:42 horas del 18 de enero de 2020" in said
    assert f"la décima octava sesión ordinaria\nEsta hoja forma parte del acta {act.public_id}" in said
    assert [one.is_signed for one in act.instrument.signatories.all()] == [True] * 8
    assert act.session.sealed_at


@pytest.fixture
def source() -> str:
    if not (folder := os.environ.get("TEQUIO_REFERENCE")):
        pytest.skip("TEQUIO_REFERENCE is not set: the reference documents are NOT tested here")
    (path,) = Path(folder).glob("spec/sources/001*.txt")
    return path.read_text(encoding="utf-8").replace("*", "").partition("OFICIO: ")[0]


def test_the_act_says_what_the_source_says(source: str, act: Act) -> None:
    told, said = act.document, read_words(act.document)

    def find(pattern: str) -> Any:
        return re.search(pattern, source, re.DOTALL)[1]

    assert find(r"\t(\w+) Sesión Ordinaria") in told["title"].split()
    assert find(r"Lugar:\t(.*? de 2020)") in said
    assert f"abrió la sesión a las {find(r'2020 (..:..) horas')}" in said
    assert f"concluida la sesión a las {find(r'Siendo las (..:..)')}" in said
    assert find(r"domicilio en (.*?), México") in said
    marks = re.findall(r"^ ?- (\w+)[.)] ", source, re.MULTILINE)
    assert [one["cite"].split()[-1].rstrip(")") for one in told["agenda"]] == marks
    quorum = find(r"siguientes personas: (.*?)\n").split(";")
    assert len(quorum) == sum(one["made_quorum"] for one in told["attendance"])
    assert len(re.findall(r"\[Integrante \d", source)) == sum(one["capacity"] == "guest" for one in told["attendance"])
    parts = re.split(rf"^({'|'.join(ORDINALS)})\. ", source.partition("Lo anterior, con")[0], flags=re.MULTILINE)
    for ours, ordinal, text in zip(told["agreements"], parts[1::2], parts[2::2], strict=True):
        assert ours["ordinal"] == ordinal
        assert bool(ours["vote"]) == ("por unanimidad" in text), ordinal
        assert find_letters(ours["text"]) == find_letters(text), ordinal
        assert ours["annexes"] or "anex" not in text, ordinal
    assert find(r"el (viernes .*? de enero)") in told["agreements"][4]["text"]
    # The source's «II» is a misread 11.
    assert find(r"(Lo anterior, con fundamento.*?)\n").replace("II fracc.", "11, fracción") in said.splitlines()
    assert find(r"acta de la 18/a (.*? Ordinaria)").lower() in said
    assert find(r"acta de la (18/a .*?) sesión") == act.session.ordinal  # by which the site's search finds it
    sheet = [line.split("\t")[1] for line in find(r"\tFirma\n(.*?)\n\n").splitlines()]
    for ours, theirs in zip(told["signatories"], sheet, strict=True):
        assert fold(theirs.partition("/")[0]) in fold(ours["title"])
