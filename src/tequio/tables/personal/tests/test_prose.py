"""Keys, accounts and contacts are found in typed text however they are written, and other numbers are left alone."""

from __future__ import annotations

import json
import os
import re
from pathlib import Path
from time import process_time

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.tables.mexico import card, clabe
from tequio.tables.personal.prose import MASK, find_personal, mask_finds
from tests.chance import tries

ROOT = Path(__file__).parents[5]
REFERENCE = os.environ.get("TEQUIO_REFERENCE")
WRITTEN = {
    "curp": [
        "QEZE850314MNLWRN09", "qeze850314mnlwrn09", "Qeze850314MNlwrn09", "QEZE 850314 MNLWRN 09",
        "QEZE-850314-M-NL-WRN-09", "Q E Z E 8 5 0 3 1 4 M N L W R N 0 9", "QEZE850314MNLWRN01",
        "QEZE\u200b850314MNLWRN09",
    ],
    "rfc": ["GODE561231GR8", "gode561231gr8", "GODE-561231-GR8", "GODE 561231 GR8"],
    "ine": ["HRGRJN82050602H900", "hrgrjn82050602h900", "HRGRJN 820506 02 H 900"],
    "card": ["4111111111111111", "4111 1111 1111 1111", "5555-5555-5555-4444", "3782 822463 10005"],
    "clabe": ["032180000118359719", "032 180 00011835971 9", "0321 8000 0118 3597 19"],
    "telephone": [
        "8112345678", "81 1234 5678", "81-1234-5678", "81.1234.5678", "(81) 1234-5678", "(81)12345678", "811 234 56 78",
        "+52 81 1234 5678", "+528112345678", "+52 1 81 1234 5678", "(+52) 81 1234 5678", "528112345678",
        "81 12 34 56 78",
        "044 81 1234 5678", "(444) 123 4567", "81\u00a01234\u20115678", "+1 210 555 0123", "\uff18\uff11" + "12345678",
    ],
    "email": [
        "zenaida@correo.example", "ZENAIDA.Q+1@Correo.example", "josé.peña@correo.example", "zenaida @ correo.example",
        "zenaida arroba correo.example", "zenaida(arroba)correo.example",
    ],
}  # fmt: skip
DATA = [(kind, one) for kind, forms in WRITTEN.items() for one in forms]
HARMLESS = [
    "folio 2024000123", "Folio No. 8112345678", "solicitud 330026724000123", "expediente 2024/8112345678",
    "$2345678901", "$ 2,345,678,901.50", "2345678901 pesos", "son 2500000000", "un monto de 3456789012",
    "25-03-2024 10:30", "2019 2020 2021 2022", "los 31 2019-2021", "2024-2027", "20240315", "clave INEGI 1903900010123",
    "190390001", "ISBN 978-607-8507-12-3", "ISBN 9681604563", "https://datos.example/8112345678?a=4111111111111111",
    "99.13320812", "25.686614, -100.316113", "oficio SFP-2024-123456", "MAB9307148T4", "XAXX010101000",
    "ut@example.gob.mx", "800 123 4567", "síguenos en @gobierno.nl", "@".join(["logo", "2x.png"]), "C.P. 64000",
    "artículos 70, 71 y 72", "+12.345678901", "contrato 4111111111111111", "0.032180000118359719",
    "10 20 30 40 50 60 70", "192.168.100.200", "de 2018 a 2024",
]  # fmt: skip
WORDS = st.lists(st.sampled_from(["Soy", "vecina,", "¿cuándo", "publican?", "mis", "datos:", "gracias.", "\n"]))


def read(text):
    return [(one.kind, one.text) for one in find_personal(text)]


@pytest.mark.parametrize(("kind", "datum"), DATA)
@pytest.mark.parametrize("around", ["{}", "Mis datos: {}.", "Fui a la oficina ({}), en 2024"])
def test_a_datum_is_found_whole_however_it_is_written(kind, datum, around):
    assert read(around.format(datum)) == [(kind, datum)]


@pytest.mark.parametrize(
    ("text", "masked"),
    [
        ("CURPQEZE850314MNLWRN09", "CURP#"),
        ("tel8112345678", "tel#"),
        ("Tel. 8345 6789", "Tel. #"),
        ("tels 8112345678/8187654321", "tels #/#"),
        ("8112345678 8187654321", "# #"),
        ("sobre mi solicitud, llamen al 8112345678 2 veces", "sobre mi solicitud, llamen al # 2 veces"),
        ("cel 8 1 1 2 3 4 5 6 7 8", "cel #"),
        ("https://wa.me/528112345678", "https://wa.me/#"),
        ("mi RFC es gode561231", "mi RFC es #"),
        ("mi tarjeta 4111 1111 1111 1112", "mi tarjeta #"),
        ("CLABE 032180000118359710", "CLABE #"),
        ("81 1234 5678 ext. 12", "# ext. 12"),
    ],
)
def test_the_words_before_a_datum_announce_it(text, masked):
    assert mask_finds(text, find_personal(text)) == masked.replace("#", MASK)


@pytest.mark.parametrize("text", HARMLESS)
def test_other_numbers_are_left_alone(text):
    assert read(f"Véase {text}, por favor.") == []


@tries(150)
@given(st.lists(st.tuples(WORDS, st.sampled_from(DATA)), max_size=5))
def test_masking_takes_every_datum_and_no_other_word(parts):
    text = "; ".join(" ".join([*said, datum]) for said, (_kind, datum) in parts)

    assert mask_finds(text, find_personal(text)) == "; ".join(" ".join([*said, MASK]) for said, _datum in parts)


@tries(300)
@given(
    st.lists(st.sampled_from([*"0158 -.()+@aé\n", "tel ", "5678", ".mx", "QEZE", "850314", "81", "arroba"])).map(
        "".join
    )
)
def test_finds_never_overlap_and_a_masked_text_never_grows(text):
    finds = find_personal(text)

    assert all(one.text == text[one.start : one.end] for one in finds)
    assert all(one.end <= other.start for one, other in zip(finds, finds[1:], strict=False))
    assert len(mask_finds(text, finds)) <= len(text)


@given(st.integers(0, 10**11 - 1))
def test_any_account_is_found_by_its_check_digit(number):
    account = f"072580{number:011}"
    cards = [one for last in range(10) if card.is_valid(one := f"4152{number:011}{last}")]

    assert [kind for kind, _text in read(f"{account}{clabe.check_digit(account)} y {cards[0]}")] == ["clabe", "card"]
    assert len(cards) == 1


@pytest.mark.parametrize(
    "unit", ["1", "1 ", "(", "a@", "a@a-", "@a.a.a.", "a@b.test ", "AAAA850314", "tel de 1 ", "81 1234 5678 ", "www."]
)
def test_time_grows_no_faster_than_the_text(unit):
    def measure(size):
        began = process_time()
        find_personal("1" + unit * (size // len(unit)))
        return process_time() - began

    assert measure(80_000) < 24 * max(measure(10_000), 0.005)


def list_texts(value):
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict | list):
        for one in value.values() if isinstance(value, dict) else value:
            yield from list_texts(one)


def test_the_demo_raises_no_false_alarm():
    texts = [one for path in (ROOT / "demo").rglob("*.json") for one in list_texts(json.loads(path.read_text()))]

    assert len(texts) > 5000
    found = [find.text for one in texts for find in find_personal(one)]
    assert [one for one in found if not re.fullmatch(r"[\w.]+@[\w.-]+\.example", one)] == []  # those are addresses


@pytest.mark.skipif(not REFERENCE, reason="TEQUIO_REFERENCE is not set: the source documents are not here")
def test_the_five_sources_raise_no_false_alarm():
    assert [read(path.read_text()) for path in Path(REFERENCE, "spec", "sources").iterdir()] == [[]] * 5
