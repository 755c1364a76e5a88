"""The part of Solr's syntax that is read, and the names and ids of CKAN's things."""

from __future__ import annotations

import re
from contextlib import suppress
from datetime import UTC, datetime
from uuid import UUID

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.catalogue.ckan import names
from tequio.catalogue.ckan.problems import NotSearched
from tequio.catalogue.ckan.wish import Between, Either, Every, Not, SearchReader, Term, Wish, read_instant
from tequio.kit.ids import CROCKFORD
from tests.chance import tries

FIELDS = ("text", "tags", "groups")
A, B, C = (Term("text", one) for one in "abc")


def read(text: str) -> Wish:
    return SearchReader(FIELDS).read_filter(text)


@pytest.mark.parametrize(
    ("text", "wish"),
    [
        ("*:*", Every()),
        ("a OR b -c", Every((Either((A, B)), Not(C)))),
        ("a AND b || c", Either((Every((A, B)), C))),
        ("+a && NOT(b)", Every((A, Not(B)))),
        ("a - b", Every((A, B))),
        ("a: b", Every((A, B))),
        ("ORO ANDE", Every((Term("text", "ORO"), Term("text", "ANDE")))),
        ('tags:(x-1 OR "y z")', Either((Term("tags", "x-1"), Term("tags", "y z", is_quoted=True)))),
        ("tags: x*", Term("tags", "x", is_beginning=True)),
        (r"tags:x\*\ y", Term("tags", "x* y")),
        ("-tags:{a:1 TO *]", Not(Between("tags", "a:1", None, has_low=False))),
    ],
)
def test_a_search_means_what_its_client_does(text: str, wish: Wish) -> None:
    assert read(text) == wish


OUTSIDE = (
    "a~2", "a^3", '"a b"~3', "a?b", "*a", "a*b", "tags:/a.b/", "{!lucene}a", "tags:[a b]", "tags:", "tags:()", "(a",
    "a)", '"a', "a OR", "OR a", "a AND OR b", "NOT", "a\\", "notes:a", "res_name: a", "_query_:a",
    "(" * 5000 + "a", "-" * 5000 + "a", "a " * 201,
)  # fmt: skip


@pytest.mark.parametrize("text", OUTSIDE, ids=lambda text: text[:20])
def test_what_is_outside_the_subset_is_refused(text: str) -> None:
    with pytest.raises(NotSearched):
        read(text)


def test_a_stray_sign_in_what_somebody_typed_is_no_error_and_loses_no_negation() -> None:
    assert SearchReader(FIELDS).read_query('(a? -b "c') == Every((A, Not(B), C))


def escape(text: str) -> str:
    return re.sub(r"(?s)([^a-z0-9])", r"\\\1", text)


def write(wish: Wish) -> str:
    if isinstance(wish, Term):
        return (
            f'{wish.field}:"{escape(wish.text)}"'
            if wish.is_quoted
            else f"{wish.field}:{escape(wish.text)}{'*' * wish.is_beginning}"
        )
    if isinstance(wish, Between):
        low, high = ("*" if one is None else f'"{escape(one)}"' for one in (wish.low, wish.high))
        return f"{wish.field}:{'{['[wish.has_low]}{low} TO {high}{'}]'[wish.has_high]}"
    if isinstance(wish, Not):
        return f"-{write(wish.part)}"
    joint = " OR " if isinstance(wish, Either) else (" ", " AND ")[len(wish.parts) % 2]
    return f"({joint.join(map(write, wish.parts))})"


fields, values = st.sampled_from(FIELDS), st.text(min_size=1, max_size=6)
wishes = st.recursive(
    st.builds(Term, fields, values, st.booleans())
    | st.builds(Term, fields, values, st.just(False), st.just(True))
    | st.builds(Between, fields, st.none() | values, st.none() | values, st.booleans(), st.booleans()),
    lambda inner: (
        st.builds(Not, inner)
        | st.builds(Every, st.lists(inner, min_size=2, max_size=3).map(tuple))
        | st.builds(Either, st.lists(inner, min_size=2, max_size=3).map(tuple))
    ),
    max_leaves=8,
)


@pytest.mark.slow
@tries(150)
@given(wishes)
def test_whatever_is_written_in_the_subset_is_read_back(wish: Wish) -> None:
    assert read(write(wish)) == wish


@pytest.mark.slow
@tries(300)
@given(
    st.lists(st.sampled_from([*'()[]{}":*+-!\\/~ \n', "a", "ñ", "tags:", " OR ", " AND ", "NOT ", " TO "])).map("".join)
)
def test_any_text_is_refused_or_read_without_losing_a_word(text: str) -> None:
    for reading in (SearchReader(FIELDS).read_filter, SearchReader(FIELDS).read_query):
        with suppress(NotSearched):
            assert repr(reading(text)).count("ñ") == text.count("ñ")


@pytest.mark.parametrize(
    ("text", "instant"),
    [
        ("2026-01-02T03:04:05.123456Z", "2026-01-02T03:04:05.123456"),
        ("NOW-7DAYS/DAY", "2026-03-24T00:00:00"),
        ("NOW-1MONTH", "2026-02-28T12:30:00"),
        ("NOW/YEAR+1YEARS", "2027-01-01T00:00:00"),
        *(
            (one, "")
            for one in ("2026-01-02", "2026-13-01T00:00:00Z", "NOW-1WEEK", "NOW+999999YEARS", "NOW-999999DAYS")
        ),
    ],
)
def test_instants_are_those_of_solr(text: str, instant: str) -> None:
    at = datetime(2026, 3, 31, 12, 30, tzinfo=UTC)
    if instant:
        assert read_instant(text, at).isoformat() == f"{instant}+00:00"
    else:
        with pytest.raises(NotSearched):
            read_instant(text, at)


@pytest.mark.slow
@tries(100)
@given(st.text(CROCKFORD, min_size=10, max_size=10), st.text())
def test_ids_and_names_are_valid_in_ckan_and_lead_back(public_id: str, title: str) -> None:
    made, name = names.make_id(names.DATASET, public_id), names.make_name(title, public_id)

    assert UUID(made).version == 8
    assert re.fullmatch(r"[a-z0-9_-]{2,100}", name)
    assert names.read_name(names.DATASET, made) == names.read_name(names.DATASET, name) == public_id
    assert names.read_name(names.INSTITUTION, made) == ""
    assert all(re.fullmatch(r"[\w .-]{2,100}", one) for one in names.make_tags([title]))


def test_ids_never_change_with_a_release() -> None:
    assert names.make_id(names.DATASET, "9czwb893wp") == "e5ab285c-4feb-8a20-9809-2cff16848f96"
    assert names.make_id("csv", "9czwb893wp") == "05668456-52ee-8d5a-ae85-2cff16848f96"
    assert names.make_id(names.INSTITUTION, "t0b6kzrb3g") == "4664333b-e499-8f43-add7-4059a7fc2c70"
    assert names.make_group_id("gove") == "9895955b-0a92-89bc-bf39-bea1e95571a9"
