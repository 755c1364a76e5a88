"""A report of networks that was written for people is read, summed and doubted (R171, X06)."""

from __future__ import annotations

import io
import json
import os
import re
from contextlib import suppress
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any

import docx
import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.kit.policy import Refused
from tequio.outreach.social.models import SocialReport
from tequio.outreach.social.queries import describe_networks
from tequio.outreach.social.words import guess_day, read_amount
from tequio.outreach.tests.worlds_social import ANNUAL, YEAR, list_doubts, pick, work
from tequio.paper import typeset, writing
from tequio.planreader.tests.matrices import as_xlsx
from tests.chance import tries


def as_word(text: str) -> bytes:
    document, file = docx.Document(), io.BytesIO()
    for line in re.sub(r"</?small>|<p>|\*\*", "", text).splitlines():
        if len(cells := line.split("\t")) > 1:
            for cell, words in zip(document.add_table(1, len(cells)).rows[0].cells, cells, strict=True):
                cell.text = words.replace("</p>", "\n")
        elif line:
            document.add_paragraph(line)
    document.save(file)
    return file.getvalue()


@pytest.fixture(scope="module", params=["retold", "retold in Word", "source", "source in Word", "source in its act"])
def annual(request: pytest.FixtureRequest) -> dict[str, Any]:
    text = ANNUAL.replace("\n", "\r\n")
    if "source" in request.param:
        if not (folder := os.environ.get("TEQUIO_REFERENCE")):
            pytest.skip("TEQUIO_REFERENCE is not set: the source documents are not here")
        text = next(Path(folder).glob("spec/sources/001*")).read_text("utf-8")
        if "act" not in request.param:
            text = text[text.index("REPORTE ANUAL") : text.index("CONVOCATORIA PARA EL")]
    return work(as_word(text) if "Word" in request.param else text)


def pairs(text: str) -> dict[str, str]:
    return dict(one.split("=") for one in text.split())


@pytest.mark.slow
def test_every_total_of_the_annual_report_is_read(annual: dict[str, Any]) -> None:
    assert annual["readings"][0].period == ["2019-01-01", "2019-12-31"]
    assert pick(annual, "facebook") == pairs(
        "impressions=61870 engagements=8359 link_clicks=53 followers=392 net_likes=387 organic_likes=398 paid_likes=0 "
        "unlikes=11 organic=60339 paid=0 daily_impressions=169.51 daily_reach=85.5"
    )
    assert pick(annual, "x") == pairs(
        "sent=148 posts=148 direct_sent=0 received=108 mentions=107 direct_received=1 engagements=20900 replies=58 "
        "reposts=1490 quotes=64 likes=3051 impressions=91"
    )
    assert pick(annual, "all") == pairs("impressions=61961 engagements=8359 link_clicks=53")
    rounded = sorted(int(one["value"]) for one in annual["figures"] if one["margin"])
    assert rounded == [19_300, 20_900, 21_400, 26_500, 27_000, 102_600]
    assert " ".join(pick(annual, "facebook", "city").values()) == "178.16 77.41 22.56 16.62 9.72 8.66 6.4 5.26"
    assert len(annual["withheld"]) == 6


def test_a_figure_keeps_the_name_that_its_source_gives_it(annual: dict[str, Any]) -> None:
    called, written = (pick(annual, "facebook", field=name) for name in ("called", "written"))
    names = (called["followers"], pick(annual, "x", field="called")["reposts"])
    assert names in (("Fans", "Retweets"), ("Seguidores", "Retuits"))  # the source's, and the demo's
    # Of the three places that state it, the one that its change is from.
    assert ("Facebook" in called["impressions"], "325,531.58" in written["impressions"]) == (False, True)


def test_every_sum_of_the_annual_report_is_checked(annual: dict[str, Any]) -> None:
    assert {one["found"] for one in annual["sums"]} == {
        "177 + 65 + 4 + 267 = 513",
        "82 + 2 + 7 + 319 = 410",
        "69 + 0 + 7 + 306 = 382",
        "398 + 0 − 11 = 387",
        "148 + 0 = 148",
        "107 + 1 = 108",
        "61,870 + 91 = 61,961",
        "61,870 ÷ 365 = 169.51",
        "53",
    }


def test_every_doubt_of_the_annual_report_is_raised(annual: dict[str, Any]) -> None:
    assert list_doubts(annual) == {
        ("twice", "52k", "61,961"),
        ("omits", "8,359", "≈20,900"),
        ("sum", "61,870", "60,339 + 0 = 60,339"),
        ("exceeds", "≈20,900", "91"),
        ("monthless", "mar. 27/2019 9:09 PDT", "27/08/2019, 02/07/2019"),
        ("swapped", "Jue. 3/7/2019 13:59 CST", "07/03/2019"),
    }
    assert " ".join(one["day"][5:] for one in annual["posts"]) == "02-08 06-20 08-27 07-05 03-07 07-05 04-10 07-05"
    assert set(re.findall("@.", json.dumps(annual["posts"], ensure_ascii=False))) == {"@…"}


def test_a_change_from_zero_is_none_and_a_huge_one_tells_its_base(annual: dict[str, Any]) -> None:
    changes = pick(annual, "facebook", field="change")
    assert {name: one for name, one in changes.items() if one != "no-base"} == pairs(
        "impressions=325531.58 engagements=417850 organic=430892.86 daily_impressions=325531.58 daily_reach=624020"
    )
    assert [pick(annual, "all", field=name)["impressions"] for name in ("change", "before")] == ["326011", "19"]


@pytest.mark.parametrize(
    ("text", "change"),
    [
        ("Impressions 400 ▲ 100%", "100"),
        ("Impresiones: 400 (▼ 20%)", "-20"),
        ("Impresiones\t400\t12.360%", "12.36"),
        ("Impressions\n400\n∞", "no-base"),
        ("Métrica\tActual\tPeriodo anterior\nImpresiones\t400\t0", "no-base"),
        ("| Metric | Previous | Now |\n|---|---|---|\n| Impressions | 320 | 400 |", "25"),
        ("Impresiones\t400\nLas impresiones bajaron un 20%", "-20"),
        ("Métrica\tFacebook\tX\nImpresiones\t900\t400", ""),
    ],
)
def test_other_reports_say_it_otherwise(text: str, change: str) -> None:
    worked = work(text, network="x")
    assert (pick(worked, "x"), pick(worked, "x", field="change")) == ({"impressions": "400"}, {"impressions": change})


def test_a_pdf_is_read() -> None:
    table = writing.table(["Indicador", "Total"], [["Impresiones", "61.870"], ["Interacciones", "20,9 mil"]])
    made = typeset.pdf(writing.Paper(title="Informe de Facebook", language="es", dated="2020-01-18", blocks=(table,)))
    assert pick(work(made), "facebook") == pairs("impressions=61870 engagements=20900")


def test_a_figure_that_is_merged_over_days_is_added_once() -> None:
    rows = [["Fecha", "Impresiones", "Clics"], ["2019-03-01", 900, 1], ["2019-03-02", None, 2], ["2019-03-03", 400, 3]]
    worked = work(as_xlsx({"Facebook": rows}, [(2, 2, 3, 2)]))
    assert pick(worked, "facebook").items() >= pairs("impressions=1300 clicks=6").items()
    assert [number for number, _text in worked["readings"][0].unread] == [3]


def test_what_is_not_understood_is_told_and_never_guessed() -> None:
    worked = work("Instagram\nClics: 7\nSonrisas\t12\nImpresiones\t3,5\nAlcance\nVisitas\n40")
    assert pick(worked, "instagram") == {"clicks": "7"}
    assert worked["readings"][0].unread == [(3, "Sonrisas · 12"), (4, "Impresiones · 3,5"), (7, "40")]


def test_an_average_that_does_not_fit_is_doubted_and_a_rounded_total_that_does_is_not() -> None:
    doubts = list_doubts(work(ANNUAL.replace("169,51", "196,51").replace("52k", "62k")))
    assert ("sum", "196.51", "61,870 ÷ 365 = 169.51") in doubts
    assert "twice" not in {one[0] for one in doubts}


def test_a_small_age_cannot_be_worked_out_from_the_others() -> None:
    worked = work("Facebook\nFans 100\nEdad\n13-17\t2%\n18-24\t28%\n25-34\t70%")
    assert pick(worked, "facebook", "age") == {"25-34": "70"}


@pytest.mark.slow
@tries(200)
@given(st.integers(0, 10**11), st.sampled_from([",.", ".,", " ,", "\u00a0."]))
def test_a_number_is_the_same_whatever_its_separators(whole: int, marks: str) -> None:
    swap, average = str.maketrans(",.", marks), Decimal(whole) / 100
    assert read_amount(f"{whole:,}".translate(swap), "impressions") == (str(whole), "")
    assert Decimal(read_amount(f"{average:,.2f}".translate(swap), "daily_reach")[0]) == average


@pytest.mark.slow
@tries(200)
@given(st.dates(date(2010, 1, 1), date(2035, 1, 1)))
def test_the_best_guess_falls_on_the_weekday(day: date) -> None:
    name = ("lun", "mar", "mié", "jue", "vie", "sáb", "dom")[day.weekday()]
    assert guess_day(f"{name}. {day.day}/{day.month}/{day.year} 9:09 PDT") == (str(day), "")
    for written in (f"{day.month}/{day.day}", day.day):
        assert date.fromisoformat(guess_day(f"{name}. {written}/{day.year}")[0]).weekday() == day.weekday()


PIECES = st.sampled_from([*re.split("[\t\n]", ANNUAL), "Edad", "18-24", "Mujeres", "Anterior", "Fecha", "-100%", ""])


@pytest.mark.slow
@tries(60)
@given(st.lists(st.lists(PIECES | st.text(max_size=6), min_size=1, max_size=3).map("\t".join), max_size=20))
def test_any_jumble_is_read_or_refused(lines: list[str]) -> None:
    with suppress(Refused):
        worked = work("\n".join(["Clics: 7", *lines]), network="x", period=YEAR)
        assert all(Decimal(one["value"]).is_finite() for one in worked["figures"])


def test_a_title_gives_the_period_and_a_number_may_stand_before_its_name() -> None:
    worked = work(
        "Informe de Instagram del 1 de enero al 31 de marzo de 2024\n• 3,400 seguidores\n35 me gusta\n2. alcance"
    )
    assert worked["readings"][0].period == ["2024-01-01", "2024-03-31"]
    assert pick(worked, "instagram") == {"followers": "3400", "likes": "35"}


def test_the_chart_of_cities_says_that_the_smallest_are_left_out(annual: dict[str, Any]) -> None:
    facebook = next(describe_networks(SocialReport(figures=annual["figures"])))
    assert "menos de 5 personas" in facebook["charts"][0]["note"]


def test_genders_and_cities_are_read_without_their_total() -> None:
    worked = work(
        "Facebook\nMe gusta de la página: 90\nSexo\nMujeres\t60\nOtros\t30\nCiudades\nLeón\t70\nOtros\t20\nTotal\t90"
    )
    assert [pick(worked, "facebook", part) for part in ("whole", "gender", "city")] == [
        pairs(one) for one in ("followers=90", "women=60 unknown=30", "León=70 Otros=20")
    ]
