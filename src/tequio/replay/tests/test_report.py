"""What a report says to people: the verdict first, things by their names, each change once."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from tequio.kit.tongue import ENGLISH, Phrase, spoken
from tequio.replay.compare import Compared, Difference
from tequio.replay.findings import findings
from tequio.replay.fold import Fold
from tequio.replay.report import write_report
from tequio.replay.values import cut_alike
from tequio.replay.words import name_row
from tequio.tlog.finding import UNVERIFIABLE, Finding, false, matches, unproven

LEAF = "urn:tequio:nl:milestone:0000000001"
NAMES = {LEAF: ("milestones", "Dar talleres")}
VALUE = Difference("says", "milestones", LEAF, "accepted_value", "14", "140.00", 5, "https://a.example/hito/")


@pytest.fixture
def fold(tmp_path: Path) -> Iterator[Fold]:
    with Fold(tmp_path, {}) as made:
        yield made


def find(fold: Fold, *differences: Difference) -> list[Finding]:
    return list(findings(Compared(differences=list(differences), names=NAMES), fold, pages=0, entries=0))


def test_the_verdict_comes_first_and_a_thing_has_its_own_name(fold: Fold) -> None:
    lines = write_report(find(fold, VALUE), ENGLISH)

    assert lines[0] == "This site differs from its record on 1 point."
    assert lines[1].endswith(
        "milestone “Dar talleres”, amount that evidence proves: the record says “14” (entry #5), "
        "and the site shows “140”: https://a.example/hito/"
    )


def test_programs_read_what_they_always_read(fold: Fold) -> None:
    found = next(one for one in find(fold, VALUE) if one.code == "says").as_json()

    expected = {"thing": LEAF, "field": "accepted_value", "recorded": "14", "shown": "140.00", "entry": 5}
    assert expected.items() <= found["values"].items()


def test_one_change_that_a_page_repeats_is_one_point(fold: Fold) -> None:
    page = Difference("page-says", "milestones", LEAF, "accepted_value", "14", "140.00", 5, "https://a.example/plan/")

    assert write_report(find(fold, page, VALUE), ENGLISH)[0].endswith("on 1 point.")


def test_many_of_a_kind_are_all_found_and_the_report_says_how_to_read_them(fold: Fold) -> None:
    found = find(fold, *(Difference("unsaid", "milestones", f"{LEAF}{n}", url="https://a.example/") for n in range(60)))

    assert sum(one.code == "unsaid" for one in found) == 60
    assert "and 10 more of the same kind: --json names them all" in write_report(found, ENGLISH)


@pytest.mark.parametrize(
    ("found", "verdict"),
    [
        ([matches("a", "a")], "Everything that was compared agrees."),
        ([unproven("a", "a", exit=UNVERIFIABLE)], "What was compared agrees, but 1 thing could not be compared."),
        ([unproven("replay-skipped", "a")], "What this site shows could not be compared with its record."),
        (
            [false("a", "a")],
            "The public log of this site fails verification. Until that is explained, nothing that the site says "
            "is proven.",
        ),
    ],
)
def test_the_verdict_says_no_more_than_was_found(found: list[Finding], verdict: str) -> None:
    assert write_report(found, ENGLISH)[0] == verdict


def test_of_long_texts_only_what_changed_is_shown() -> None:
    words = (
        "Las instituciones que firmaron la carta publicaron {} prácticas nuevas antes de que terminara el mes de mayo"
    )

    assert cut_alike(words.format("tres"), words.format("trece")) == (
        "… firmaron la carta publicaron tres prácticas nuevas antes de …",
        "… firmaron la carta publicaron trece prácticas nuevas antes de …",
    )


def test_an_error_is_said_in_the_tongue_of_the_report() -> None:
    error = OSError(Phrase("%(url)s answered %(status)s", url="https://a.example/", status=500))

    found = unproven("a", "%(why)s", why=str(error))

    assert (found.say(), found.values["why"]) == ("https://a.example/ answered 500",) * 2
    assert found.say(spoken("es")) == "https://a.example/ respondió 500"


def test_a_session_is_called_by_its_objective_and_not_by_its_place() -> None:
    assert name_row({"jurisdiction": "urn:tequio:nl:jurisdiction:a", "objective": "Votar"}) == "Votar"
