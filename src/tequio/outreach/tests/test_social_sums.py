"""Figures are merged within their period, held against each other, and told as they were worked out."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from functools import partial

import pytest

from tequio.kit import clock
from tequio.kit.canonical import hash_text
from tequio.outreach.social import actions, exports, queries, slots, words
from tequio.outreach.social.document import make_id, work_out
from tequio.outreach.social.doubts import check_figures
from tequio.outreach.social.merging import compare_figure, find_period
from tequio.outreach.social.models import SocialReport
from tequio.outreach.social.vocab import Figure, Post, Reading
from tequio.outreach.tests.worlds_neighbours import manage, neighbours
from tequio.outreach.tests.worlds_social import list_doubts, pick
from tequio.people.tests.facts import facts
from tequio.people.tests.rows import DAY, alter, read_columns
from tests.refusals import refused

X = partial(Figure, "x")
FIRST, LAST = date(2024, 1, 31), date(2024, 2, 1)
DAYS = ["2024-01-28", "2024-01-29", "2024-01-30", "2024-01-31", "2024-02-01", "2024-02-02"]


@pytest.fixture
def world(db, at):
    world = neighbours(at)
    with clock.frozen(at):
        yield world


def merge(*figures, posts=(), edits=None, period=()):
    return work_out([Reading(list(figures), list(posts), period=list(period))], FIRST, LAST, edits or {})


def daily(metric):
    return [X(metric, str(2**n), day=day) for n, day in enumerate(DAYS)]


def test_days_are_summed_averaged_or_taken_last_and_compared_with_as_many_before():
    worked = merge(*daily("views"), *daily("reach"), *reversed(daily("followers")), X("views", "7", day=DAYS[0]))
    assert pick(worked, "x") == {"views": "24", "daily_reach": "12", "followers": "16"}
    assert pick(worked, "x", "month") == {"2024-01": "8", "2024-02": "16"}
    assert ([worked["figures"][0][one] for one in ("before", "change")], worked["outside"], worked["doubts"]) == (
        ["6", "300"],
        12,
        [],
    )
    for some in (daily("views")[2:], daily("views")[2:4]):
        assert pick(merge(*some), "x", field="change") == {"views": ""}
    rounded = merge(*(X("impressions", "2000", margin="100", day=day) for day in DAYS[3:5]))
    assert pick(rounded, "x", field="margin") == {"impressions": "200", "daily_impressions": "100"}
    assert compare_figure(X("net_likes", "2"), Decimal(-3)).change == "166.67"
    corrected = merge(*daily("views"), edits={make_id("x/whole//views"): {"value": "30", "margin": ""}})
    assert Figure(**corrected["figures"][0]) == X("views", "30", "24", origin="corrected")
    assert list_doubts(corrected) == {("sum", "30", "8 + 16 = 24")}


def test_of_two_figures_the_exact_one_stays_else_the_later():
    for later, value, doubts in (
        (X("views", "1001"), "1001", 1),
        (X("views", "1099", margin="100"), "1000", 0),
        (X("views", "1100", margin="100"), "1000", 1),
    ):
        worked = merge(X("views", "1000"), later, period=DAYS[3:5])
        assert (pick(worked, "x")["views"], len(worked["doubts"])) == (value, doubts)
    assert list_doubts(merge(X("views", "1"), period=DAYS[:2])) == {("period", "28/01/2024 – 29/01/2024", "")}
    assert find_period([Reading(daily("views")), Reading(period=DAYS[3:5])]) == [FIRST, LAST]


def test_the_posts_of_the_period_are_summed_and_the_five_best_shown():
    posts = [Post("x", str(n), "", day) for n, day in enumerate([*DAYS[3:5] * 3, DAYS[2], DAYS[5]], 1)]
    figures = [
        X(metric, one.id, part="post", label=one.id, origin="posts") for one in posts for metric in ("views", "reach")
    ]
    worked = merge(*figures, X("engagements", "1", part="post", label="1", origin="posts"), posts=posts)
    assert (pick(worked, "x"), worked["outside"]) == ({"views": "21", "engagements": "1", "posts": "6"}, 4)
    assert [one["id"] for one in worked["posts"]] == list("65432")
    assert set(pick(worked, "x", "post")) == set("65432")
    stated = merge(*(X("views", one, part="post", label=one) for one in "1278"), posts=posts)
    assert [(one["code"], one["post"]) for one in stated["doubts"]] == [("outside", "7"), ("outside", "8")]


def test_the_last_audience_counts_with_its_largest_groups_and_none_below_five():
    cities = [X("audience", str(n), part="city", label=str(n)) for n in range(4, 22)]
    assert list(pick(merge(*cities), "x", "city")) == [str(n) for n in range(21, 6, -1)]
    assert list(pick(work_out([Reading(cities), Reading(cities[:3])], FIRST, LAST, {}), "x", "city")) == ["6", "5"]
    shares = [X("audience_share", n, part="city", label=n) for n in ("2.4", "2.5")]
    assert list(pick(merge(X("followers", "200"), *shares), "x", "city")) == ["2.5"]


@pytest.mark.parametrize(
    ("figures", "codes"),
    [
        ([X("impressions", "5"), X("engagements", "5"), X("likes", "5")], []),
        ([X("impressions", "4"), X("engagements", "5"), X("likes", "3"), X("replies", "3")], ["exceeds", "sum"]),
        ([X("impressions", "4"), X("engagements", "5", origin="posts"), X("likes", "6")], []),
        ([X("impressions", "4", origin="corrected"), X("engagements", "5", origin="posts")], ["exceeds"]),
        ([X("impressions", "100", margin="10"), X("organic", "100"), X("paid", "9")], ["fits"]),
        ([X("impressions", "100"), X("organic", "100", margin="10"), X("paid", "10")], ["sum"]),
        ([X("impressions", "9"), X("organic", "1"), X("paid", "")], []),
        ([X("impressions", "9", origin="posts"), X("organic", "1"), X("paid", "1")], []),
        ([X("impressions", "100", margin="10"), X("daily_impressions", "55")], ["fits"]),
        ([X("impressions", "100", margin="10"), X("daily_impressions", "56")], ["sum"]),
        ([X("impressions", "9"), X("daily_impressions", "1", origin="average")], []),
        ([X("impressions", "9", origin="corrected"), X("daily_impressions", "1", origin="average")], ["sum"]),
        ([X("reach", "9"), Figure("all", "reach", "1"), X("views", "9"), X("views", "1", part="month")], []),
    ],
)
def test_only_what_is_comparable_is_checked_and_within_its_margin(figures, codes):
    assert [one.code for one in check_figures(figures, 2)] == codes


def test_numbers_and_dates_have_their_limits():
    assert [words.read_amount(one, "net_likes") for one in ("-3", "1.250k", "2,5 millones")] == [
        ("-3", ""),
        ("1250", "1"),
        ("2500000", "100000"),
    ]
    for wrong in ("-1", str(10**13)):
        with pytest.raises(ValueError, match=wrong):
            words.read_amount(wrong, "views")
    assert [getattr(words.show_order(f"{one}/2024"), "name", "") for one in ("12/12", "13/12", "12/13")] == [
        "",
        "DAY_FIRST",
        "MONTH_FIRST",
    ]
    assert [words.guess_day(one) for one in ("lun. 31/1/2024", "ayer")] == [("2024-01-31", "weekday"), ("", "dateless")]
    assert [
        words.add_change(X("views", n), said).before for n, said in (("0", "-100%"), ("4000", "25%"), ("5", "25%"))
    ] == ["", "", "4"]
    assert words.find_network("Facebook e Instagram") == words.find_metric("Impresiones %") == ""


def test_a_report_draws_and_exports_its_figures_with_their_open_doubts():
    post = Post("x", "a", "", DAYS[3], text="Hola")
    worked = merge(
        *daily("views"),
        *daily("visits"),
        X("impressions", "2000", margin="100"),
        X("engagements", "3000"),
        X("likes", "1"),
        X("likes", "2", part="post", label="a"),
        Figure("facebook", "views", "5"),
        posts=[post],
    )
    report = SocialReport(starts_on=FIRST, ends_on=LAST, **{one: worked[one] for one in ("figures", "posts", "doubts")})
    facebook, x = queries.describe_networks(report)
    assert (facebook["posts"], facebook["has_changes"], x["has_changes"], len(x["leading"])) == ([], False, True, 3)
    assert [[shown for _name, shown in one["rows"]] for one in x["charts"]] == [["8", "16"]]
    assert [one["shown"] for one in x["totals"] if one["is_doubted"]] == ["≈2,000", "3,000"]
    assert [one["shown"] for one in x["posts"][0]["rows"]] == ["2"]
    assert queries.total_networks(report, ("impressions", "views")).value == "2005"
    rows = list(exports.list_figures(report))
    assert [(one["value"], one["is_rounded"], one["is_doubted"], one["change"]) for one in rows[1:3]] == [
        (2000, True, True, None),
        (24, False, False, 300),
    ]
    assert [rows[-1][one] for one in ("label", "posted_on", "starts_on", "ends_on")] == ["Hola", FIRST, FIRST, LAST]
    report.doubts[0]["answer"] = "Así es."
    assert queries.find_doubted(report) == set()
    for typed in ("20.9k", "52k", "1.25M", "1,250"):
        value, margin = words.read_amount(typed, "views")
        report.edits = {"a": {"value": value, "margin": margin}}
        assert queries.retype_figure(report, {"id": "a", "figure": X("views", "1")}) == typed


def test_a_review_is_the_coordinations_and_only_public_reports_leave_their_place(world, at):
    post = Post("x", "a", "", DAYS[3], text="Hola", url="https://example.org/1")
    sources = [
        (
            "Días",
            Reading(
                [*daily("views"), X("likes", "2", part="post", label="a")], [post], unread=[(3, "?")], unused=["Otra"]
            ),
        )
    ]
    bring = partial(actions.import_report, title="Redes", sources=sources, **world.here)
    report, earlier, private, foreign = (
        manage(world, bring),
        bring(period=[FIRST, FIRST]),
        bring(),
        bring(**world.elsewhere.here),
    )
    assert read_columns(report.sources.get(), "name unread unread_count unused") == ("Días", [[3, "?"]], 1, ["Otra"])
    review = partial(manage, world, report=report, reason="Errata.")
    with refused("ten years at most", "ends_on"):
        review(actions.choose_period, period=[FIRST, FIRST + 3660 * DAY])
    review(actions.choose_period, period=[FIRST, FIRST + 3659 * DAY])
    review(actions.answer_doubt, id=read_columns(report, "doubts")[0]["id"], answer="Faltan días.")
    review(actions.correct_figure, id=make_id("x/whole//views"), value="")
    assert slots.describe_outlet().describe(report).read() == [post.text, post.url]
    review(actions.correct_post, id="a", day=LAST, text="")
    for one in (report, earlier, foreign):
        alter(one, state="published")
    assert (report.figures[0]["value"], report.posts[0]["day"], slots.describe_outlet().describe(report)) == (
        "",
        str(LAST),
        None,
    )
    review(actions.choose_period, period=[FIRST, LAST])
    assert [one["why"] for one in facts("outreach.item-corrected")] == [hash_text("Errata.")]
    assert slots.show_newest_report(world.jurisdiction, world.citizen, at).told["report"] == report
    assert {one["ends_on"] for one in exports.offer_figures().read(world.jurisdiction, at)} == {FIRST, LAST}
    assert exports.print_report({"public_id": private.public_id}) is None
    review(actions.add_sources, sources=[("Más", Reading([X("clicks", "1")]))])
    review(actions.remove_source, id=private.sources.get().key)
    assert (private.sources.count(), read_columns(report, "figures")) == (1, [vars(X("clicks", "1"))])
