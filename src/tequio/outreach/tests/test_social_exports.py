"""What Meta and X export is summed, and nothing counts twice. The shapes are theirs; the figures are invented."""

from __future__ import annotations

import io
from datetime import date, timedelta
from decimal import Decimal

import openpyxl
import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.kit.policy import Refused
from tequio.outreach.social.vocab import MOST_ROWS
from tequio.outreach.tests.worlds_social import list_doubts, pick, suite, work
from tests.chance import tries

DAYS = [date(2024, 1, 30) + timedelta(n) for n in range(40)]
OVERVIEW = """Date,Impressions,Likes,Engagements,Bookmarks,Replies,Reposts,Media views
"Sat, Mar 2, 2024",700,5,30,0,1,2,0
"Fri, Mar 1, 2024",300,3,10,1,0,0,0
"""
TWEETS = """
1.76E+18,https://x.com/ejemplo/status/11,"Gracias, @vecina_7 y María López García: a@nl.example x.com/vecina_7",\
2024-03-01 23:10 +0000,424.0,9.0,-
1.76E+18,https://x.com/ejemplo/status/12,@vecina_7 tu queja ya se turnó,2024-03-02 10:00 +0000,76.0,20.0,-
"""
INSIGHTS = [
    ["Date", "Lifetime Total Likes", "Daily Total Reach", "Weekly Total Reach", "Daily Total Impressions"],
    ["", "Lifetime: likes", "Daily: people", "Weekly: people", "Daily: times"],
    ["3/1/19", "390", "10", "70", "25"],
    ["3/2/19", "392", "15", "75", "35"],
]
OF_INSIGHTS = {"followers": "392", "daily_reach": "12.5", "impressions": "60", "daily_impressions": "30"}


def daily(title: str, *values: object) -> bytes:
    return suite(title, dict(zip(DAYS, values, strict=False)))


@pytest.mark.slow
@tries(25)
@given(st.lists(st.integers(0, 10**6), min_size=2, max_size=40), st.data())
def test_files_that_overlap_count_each_day_once_and_never_sum_reach(values: list[int], data: st.DataObject) -> None:
    days, cut = list(zip(DAYS, values, strict=False)), data.draw(st.integers(1, len(values) - 1))
    parts = (days[:cut], days[data.draw(st.integers(0, cut)) :])
    files = [suite(title, dict(one)) for title in ("Visualizaciones", "Alcance de Facebook") for one in parts]
    worked = work(*data.draw(st.permutations(files)), network="facebook")
    totals = pick(worked, "facebook")
    assert (set(totals), worked["doubts"]) == ({"views", "daily_reach"}, [])
    assert int(totals["views"]) == sum(values) == sum(map(int, pick(worked, "facebook", "month").values()))
    assert abs(Decimal(totals["daily_reach"]) - Decimal(sum(values)) / len(values)) <= Decimal("0.005")


def test_new_followers_are_summed_and_all_of_them_are_not() -> None:
    assert pick(work(daily("Seguidores de Facebook", 3, 0, 7)), "facebook") == {"follows": "10"}
    assert pick(work(daily("Seguidores de Facebook", 390, 393, 392)), "facebook") == {"followers": "392"}


def test_a_note_below_the_title_hides_nothing() -> None:
    assert pick(work(daily('Facebook visits"\n"Para la junta', 5, 7)), "facebook") == {"visits": "12"}


def test_days_that_differ_or_cannot_be_read_are_doubted() -> None:
    worked = work(daily("Facebook visits", 5, "muchas", 7), daily("Facebook visits", 6))
    assert pick(worked, "facebook") == {"visits": "13"}
    assert list_doubts(worked) == {("overlap", "", "1"), ("unreadable", "", "1"), ("gaps", "3", "2")}


@pytest.mark.parametrize(("before", "change"), [(0, "no-base"), (4, "150")])
def test_the_days_before_the_period_only_give_its_change(before: int, change: str) -> None:
    worked = work(daily("Facebook visits", 0, before, 3, 7), period=DAYS[2:4])
    assert (pick(worked, "facebook", field="change"), worked["outside"]) == ({"visits": change}, 2)


@pytest.mark.parametrize(
    "header",
    [
        "Tweet id,Tweet permalink,Tweet text,time,impressions,engagements,promoted impressions",
        "ID del Tweet,Enlace permanente del Tweet,Texto del Tweet,hora,impresiones,interacciones,tasa de interacción",
    ],
)
def test_a_tweet_counts_once_and_names_nobody(header: str) -> None:
    worked = work(header + TWEETS, header + TWEETS.replace("424", "400"))
    assert pick(worked, "x") == {"impressions": "500", "engagements": "29", "posts": "2"}
    assert [one["text"] for one in worked["posts"]] == ["Gracias, @… y […]: @… […]"]
    assert worked["readings"][0].unused == header.split(",")[-1:]
    assert pick(work(OVERVIEW, header + TWEETS), "x")["impressions"] == "1000"


@pytest.mark.parametrize(
    "header",
    [
        '"Post ID","Page ID",Title,"Publish time",Date,Reach,"Reactions, Comments and Shares"',
        '"Identificador de la publicación","Identificador de la página",Título,"Hora de publicación",Fecha,Alcance,'
        '"Reacciones, comentarios y veces que se compartió"',
    ],
)
@pytest.mark.parametrize("ends", [["Total,90,12"], ["03/04/2024,50,7", "03/05/2024,60,5"]])
def test_metas_posts_have_the_month_first_whole_or_day_by_day(header: str, ends: list[str]) -> None:
    file = "\n".join(["\ufeff" + header, *(f'71,9,"Foro\nabierto","03/04/2024 05:14",{end}' for end in ends)])
    worked = work(file, file)
    assert pick(worked, "facebook") == {"responses": "12", "posts": "1"}
    assert [(one["day"], one["text"]) for one in worked["posts"]] == [("2024-03-04", "Foro abierto")]


def test_page_insights_give_their_days_and_the_last_audience() -> None:
    groups = ",".join(f"Lifetime Likes by Gender and Age - {one}" for one in ("F.18-24", "M.18-24"))
    ends = (groups, ",", "200,190", "201,191")
    worked = work("\n".join(",".join([*row, end]) for row, end in zip(INSIGHTS, ends, strict=True)))
    assert (pick(worked, "facebook"), worked["doubts"]) == (OF_INSIGHTS, [])
    assert pick(worked, "facebook", "gender") == {"women": "201", "men": "191"}


def test_the_weekly_sheets_of_a_workbook_are_left_out() -> None:
    book, file = openpyxl.Workbook(write_only=True), io.BytesIO()
    for name, rows in {"Key metrics": INSIGHTS, "Weekly feedback": [["Date", "like"], ["3/1/19", "9"]]}.items():
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append(row)
    book.save(file)
    worked = work(file.getvalue())
    assert pick(worked, "facebook") == OF_INSIGHTS
    assert worked["readings"][0].unused == ["Weekly Total Reach", "Weekly feedback"]


def test_the_audience_of_business_suite_is_in_percentages() -> None:
    file = 'sep=,\n"Edad y sexo"\n"","Mujeres","Hombres"\n"18-24","30.5","20"\n"65+","29.5","20"\n\n'
    file += '"Principales ciudades"\n"León, México","Ciudad de México, México"\n"45.5","9"\n'
    worked = work(file.encode("utf-16"), network="instagram")
    assert {one["metric"] for one in worked["figures"]} == {"audience_share"}
    assert [pick(worked, "instagram", part) for part in ("age", "gender", "city")] == [
        {"18-24": "50.5", "65+": "49.5"},
        {"women": "60", "men": "40"},
        {"León, México": "45.5", "Ciudad de México, México": "9"},
    ]


def test_a_sheet_saved_again_keeps_its_sum_and_doubts_its_dates() -> None:
    text = "Página de Facebook\r\nFECHA;IMPRESIONES\r\n01/03/2024;1.200\r\n\r\n02/03/2024;34\r\nTotal;1.234\r\n"
    worked = work(text.encode("cp1252"))
    assert pick(worked, "facebook")["impressions"] == "1234"
    assert list_doubts(worked) == {("order", "01/03/2024", "01/03/2024")}


@pytest.mark.parametrize(
    ("data", "field"),
    [
        pytest.param(daily("Views", 4), "network", id="no network"),
        pytest.param(b"X\nImpressions\tLikes\n700\t5\n300\t3", "uploads", id="days without their dates"),
        pytest.param(b"Hola", "uploads", id="no figure"),
        pytest.param(b"Clics en X: 1\n" * (MOST_ROWS + 1), "uploads", id="too long", marks=pytest.mark.slow),
        *((one, "uploads") for one in (b"\x89PNG", b"%PDF-1.7", b"PK\x03\x04", b"\xd0\xcf\x11\xe0")),
    ],
)
def test_what_cannot_be_read_is_refused_by_its_name(data: bytes, field: str) -> None:
    with pytest.raises(Refused) as refused:
        work(data)
    assert (refused.value.field, "archivo" in str(refused.value.reason)) == (field, True)


@pytest.mark.parametrize("chosen", ["", "instagram"])
@pytest.mark.parametrize(
    "table",
    [
        "Fecha,Red,Impresiones\n2024-03-01,Facebook,100\n2024-03-01,IG,50\n45353,fb,200\n2024-03-02,Todas,350\n",
        "Fecha,Red,Texto,Impresiones\n2024-03-01,Facebook,Hola,300\n2024-03-01,Instagram,Hola,50\n",
        "Fecha,Impresiones Facebook,Impresiones Instagram\n2024-03-01,100,50\n2024-03-02,200,0\n2024-03-03,?,0\n",
    ],
)
def test_a_table_of_several_networks_gives_each_its_own(table: str, chosen: str) -> None:
    worked = work(table, network=chosen)
    assert [pick(worked, one)["impressions"] for one in ("facebook", "instagram")] == ["300", "50"]
    assert all(one["network"] for one in worked["doubts"])


def test_one_date_shows_the_order_of_all_and_only_a_row_too_long_is_unreadable() -> None:
    worked = work(
        "Fecha,Clics %,Clics\n03/12/2024,9,1\n03/13/2024,9,2\n03/13/2024,9,-\n03/13/2024,9\n03/13/2024,9,4,000",
        network="x",
    )
    assert (pick(worked, "x"), list_doubts(worked)) == ({"clicks": "3"}, {("unreadable", "", "1")})


def test_each_table_of_a_file_has_its_own_title_and_the_followers_of_a_post_are_new_ones() -> None:
    tables = "sep=,\nVisitas\nFecha,Primary\n2024-03-01,5\n\nClics\nFecha,Primary\n2024-03-01,7\n"
    worked = work(tables, "Fecha,Texto,Seguidores\n2024-03-01,Hola,2\n", network="x")
    assert pick(worked, "x") == {"visits": "5", "clicks": "7", "follows": "2", "posts": "1"}
