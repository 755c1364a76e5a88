"""A succession is checked against the others, stated at each turn, and told without what is private."""

from __future__ import annotations

import json
from datetime import date
from functools import partial
from unittest.mock import patch

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from tequio.formalities.tests.checks import (
    AT,
    TODAY,
    deny_all,
    each,
    holds,
    in_silence,
    rows_of,
    saved,
    shown,
    stated,
    traced,
    unless,
    what_if,
)
from tequio.kit import clock
from tequio.kit.canonical import hash_text
from tequio.people.models import Ally, Post, Tenure
from tequio.people.tests import worlds as people
from tequio.people.tests.kept import kept
from tequio.people.tests.rows import DAY, clone, put, reread
from tequio.record import queries as record
from tequio.succession import actions, forms, holdings, lists, policies, queries, slots, tasks, vocab
from tequio.succession.models import Succession
from tequio.succession.tests.worlds import DECREE, draft
from tequio.succession.views import guiding, reading
from tests.refusals import denied, refused


@kept
def _build(at):
    w, far = people.nuevo_leon(at), people.mexico(at)
    w.old, w.heir, w.other = w.institutions.culture, w.institutions.participation, w.institutions.monitoring
    w.place, w.far, w.who = w.jurisdiction, far, {"actor": w.coordination, "at": at}
    w.made = draft(w.old, w.heir, w.other, on=TODAY + DAY, **w.who)
    w.by = w.who | {"succession": w.made}
    return w


@pytest.fixture
def w(db, monkeypatch):
    """The draft of tomorrow's end of `old`, of which only posts and allies are looked for."""
    kinds = [one for one in holdings.held_kinds() if one.code in ("posts", "allies")]
    monkeypatch.setattr(holdings, "held_kinds", lambda: kinds)
    with clock.frozen(AT):
        yield _build(AT)


def test_each_state_allows_its_own_steps_and_only_to_the_coordination(w):
    for may, states in (
        (policies.can_change_draft, "draft"),
        (policies.can_allot_holdings, "draft announced"),
        (policies.can_call_off, "announced"),
        (policies.can_correct_citation, "announced in-effect"),
    ):
        found = [Succession(jurisdiction=w.place, state=one) for one in vocab.SuccessionState.values]
        assert [one.state for one in found if may(w.coordination, one)] == states.split()
    deny_all(actions, w.far.coordination, succession=w.made, institution=w.old)
    for act in (actions.WORKFLOW.publish, actions.WORKFLOW.withdraw, actions.WORKFLOW.delete):
        with denied(""):
            act(item=w.made, actor=w.far.coordination, at=AT)
    unless(
        partial(policies.can_end_institution, w.coordination, w.old),
        w.old,
        is_listed=False,
        merged_into=w.heir,
        ended_on=TODAY,
    )
    assert not policies.can_end_institution(w.liaison, w.old)
    for step in (partial(actions.WORKFLOW.publish, item=w.made, **w.who), partial(draft, w.old, w.heir, **w.who)):
        with denied("Only an institution that exists"):
            what_if(step, w.old, is_listed=False)
    with denied("cannot be done now"):
        what_if(step, w.made, state="announced")
    with denied("cannot be done now"):
        what_if(partial(actions.WORKFLOW.publish, item=w.made, **w.who), w.made, state="called-off")


def test_a_successor_outlives_it_and_ends_only_after_it_inherits(w, monkeypatch):
    third, write = w.institutions.civil_society, partial(draft, **w.who)
    with refused("same directory", "successor"):
        write(third, w.far.institutions.culture)
    for change, words in (({"merged_into": third}, "same directory"), ({"ended_on": TODAY}, "has ended")):
        with refused(words, "successor"):
            what_if(partial(actions.WORKFLOW.publish, item=w.made, **w.who), w.other, **change)
    put(w.made, state="announced")
    for when in ({"on": TODAY + DAY}, {"on": TODAY, "at": AT + DAY}):
        with refused("ends by that day", "successor"):
            write(third, w.old, **when)
    for days, at in ((1, AT), (2, AT + 2 * DAY)):
        with refused("only after", "ends_on"):
            write(w.other, third, on=TODAY + days * DAY, at=at)
    write(third, w.old, published_on=TODAY)
    write(third, w.heir, on=TODAY + DAY)
    write(w.heir, w.other, on=TODAY + 2 * DAY, published_on=date(1900, 1, 1))
    put(w.made, state="in-effect")
    with refused("only after", "ends_on"):
        write(w.heir, third)
    monkeypatch.setattr(actions._checking, "MOST_SUCCESSORS", 1)
    write(w.heir, third, third, on=TODAY + DAY)
    with refused("up to 1", "successor"):
        write(w.heir, third, w.other)
    with refused("Check the year", "published_on"):
        write(third, w.heir, published_on=date(1899, 12, 31))


def test_a_draft_keeps_the_choices_that_still_name_a_successor(w):
    heir, other = w.heir.public_id, w.other.public_id
    actions.allot_holdings(choices={"posts": heir, "allies": other, "seats": heir}, **w.by)
    made = actions.allot_holdings(choices={"seats": ""}, **w.by)
    saved(made, choices={"posts": heir, "allies": other})
    traced(made, "holdings-allotted")
    assert queries.fingerprint_draft(made) != queries.fingerprint_draft(w.made)
    assert (form := forms.AllotmentForm({"posts": other}, succession=made, lots=holdings.find_lots(made))).is_valid()
    assert form.arguments == {"choices": {"posts": other}}
    put(w.institutions.civil_society, merged_into=w.heir)
    put(w.institutions.coordination, ended_on=TODAY)
    sent = DECREE | {
        "ends_on": TODAY,
        "name": "Agencia de Artes",
        "others": [heir],
        "sector": "academia",
        "note": "Nota",
    }
    form = forms.SuccessionForm(sent | {"other_names": "Agencia de Museos"}, None, institution=w.old, succession=made)
    assert (form.is_valid(), set(form.bodies)) == (True, {heir, other})
    holds(form.initial, successor=heir, others=[other], ends_on=TODAY + DAY)
    made = actions.draft_succession(institution=w.old, **form.arguments, **w.who)
    holds(made, **DECREE, pk=w.made.pk, ends_on=TODAY, note="Nota", choices={"posts": heir})
    assert each(made.successors, "name") == ["Agencia de Artes", w.heir.name, "Agencia de Museos"]
    holds(made.successor, is_listed=False, sector="academia")
    assert draft(w.old, w.institutions.civil_society, **w.who).successors == [w.heir]


def test_announcing_correcting_and_calling_off_are_stated(w):
    made = draft(
        w.old, w.heir, "Agencia de Artes", on=TODAY + DAY, upload=SimpleUploadedFile("d.txt", b"Uno."), **w.who
    )
    file, sides = made.decree_file, {"institution": w.old.urn, "successor": w.heir.urn, "ends_on": "2023-06-13"}
    assert slots._decrees_visible([file.pk], w.coordination) == {file.pk}
    made = actions.WORKFLOW.publish(seen=queries.fingerprint_draft(made), item=w.made, **w.who)
    text, digest = queries.write_text(made)
    stated(made, "succession-announced", **sides, text=digest)
    assert file.original_id.encode() in bytes(record.entries_of(made.urn).get().entry)
    holds(json.loads(text), **sides, successors=each(made.successors, "urn"), decree_sha256=file.original_id)
    holds(
        *rows_of(lists.SUCCESSIONS, w.place),
        **sides | {"ends_on": TODAY + DAY},
        successors=each(made.successors, "urn"),
    )
    saved(made.successors[1], is_listed=True)
    page = partial(shown, reading.download_text, w.coordination, w.place, made.public_id)
    unless(page, made, state="draft", jurisdiction=w.far.jurisdiction)
    for ask in (
        partial(queries.resolve_urns, [made.urn]),
        partial(slots._decrees_visible, [file.pk], w.citizen),
        partial(shown, reading.show_succession, w.citizen, w.place, made.public_id),
        partial(rows_of, lists.SUCCESSIONS, w.place),
    ):
        unless(ask, made, state="draft")
    assert [slots._find_judged_decrees([file.pk], one) for one in (w.coordination, w.far.coordination)] == [
        {file.pk},
        set(),
    ]
    correct = partial(actions.correct_citation, reason="Errata.", **w.by)
    with in_silence():
        correct(decree={})
        assert actions.pass_leftovers(**w.by) == 0
    saved(correct(decree={"decree_url": ""}), decree_url="", decree_file=file, reason="Errata.")
    saved(made := correct(decree=DECREE | {"drops_file": True}), decree_file=None)
    stated(made, "citation-corrected", why=hash_text("Errata."), text=queries.write_text(made)[1])
    put(made, choices={"posts": w.heir.public_id})
    saved(actions.WORKFLOW.withdraw(reason="Amparo.", item=w.made, **w.who), state="called-off", choices={})
    stated(made, "succession-called-off", institution=w.old.urn, why=hash_text("Amparo."))


def test_taking_effect_ends_its_offices_and_tells_what_passed_in_public(w):
    clone(w.post, title="Reservada", is_listed=False)
    said = {"unit": "Museos", "shares": "Visitas", "interest": "unknown", "note": "Nota"}
    ally = Ally.objects.create(institution=w.old, post=w.post, is_public=True, **said)
    clone(ally, institution=w.other, post=None)
    put(w.made, ends_on=TODAY - DAY, choices={"allies": w.heir.public_id})
    put(w.other, is_listed=False)
    before = record.newest_number()
    with patch.object(actions.course, "pass_followers") as followers:
        made = reread(actions.WORKFLOW.publish(item=w.made, **w.who))
    holds(followers.call_args.kwargs, ended=w.old, successor=w.heir)
    holds(made, state="in-effect", choices={}, enacted_at=AT, after_entry=before, until_entry=record.newest_number())
    stated(made, "succession-enacted", institution=w.old.urn, successor=w.heir.urn, ends_on="2023-06-11")
    saved(w.old, ended_on=TODAY - DAY, successor=w.heir)
    saved(w.post, ends_on=TODAY - 2 * DAY)
    saved(ally, **said, institution=w.heir, post=Post.objects.get(institution=w.heir, title=w.post.title))
    assert (reread(w.other).is_listed, Tenure.objects.in_force(on=TODAY).filter(user=w.liaison.user).count()) == (
        True,
        0,
    )
    assert each(made.passed.all(), "subject") == [w.post.urn, ally.urn]
    (news,) = queries.sum_up_news(before, made.until_entry)
    assert news.entry == record.entries_of(made.urn).get().pk
    assert news.subjects >= set(each((w.old, w.heir, w.other, w.post, ally), "urn"))
    assert list(record.feed().filter(news.covers)) == list(record.feed().filter(pk__gt=before))
    assert [*queries.sum_up_news(0, before), *queries.sum_up_news(made.until_entry, made.until_entry + 9)] == []
    put(ally, is_public=False)
    clone(made.passed.first(), key="a", subject="", successor=w.other, kind="questions")
    first, second = lists.open_passed().read(w.place, AT)
    holds(first, title=w.post.label, kind="posts", institution=w.old.urn, successor=w.heir.urn, ends_on=TODAY - DAY)
    holds(second, successor=w.other.urn, successor_name=w.other.name)
    assert list(lists.open_passed().read(w.far.jurisdiction, AT)) == []
    page = shown(reading.show_succession, w.citizen, w.place, made.public_id)
    assert [(kind.code, len(rows)) for kind, rows in page.passed] == [("posts", 1), ("questions", 1)]
    ((_made, counts),) = slots._tell_fate(w.heir, AT)["inherited"]
    assert [(kind.code, count) for kind, count in counts] == [("posts", 1)]


def test_what_comes_late_goes_to_whoever_answers_today(w):
    put(w.made, state="in-effect", ends_on=TODAY)
    put(w.old, ended_on=TODAY, successor=w.heir)
    put(w.heir, ended_on=TODAY, successor=w.other)
    tasks.sweep_leftovers.call()
    holds(w.made.passed.get(), successor=w.other, key=w.post.public_id)
    traced(w.made, "leftovers-passed", data={"count": 1})
    with in_silence():
        assert actions.pass_leftovers(**w.by) == 0
    holds(slots._tell_fate(w.old, AT), own=w.made, heir=w.other, is_unstaffed=False, inherited=[])
    assert shown(reading.show_succession, w.citizen, w.place, w.made.public_id).heir == w.other


def test_a_day_begins_by_the_clock_of_its_place_and_a_failure_holds_back_the_later_ones(w):
    put(w.made, state="announced")
    earlier = clone(w.made, institution=w.other, ends_on=TODAY)
    with patch.object(actions, "enact_succession") as enact:
        tasks.enact_due.call()
        enact.side_effect = ValueError
        with pytest.raises(ExceptionGroup):
            tasks.enact_due.call()
    assert [one.kwargs["succession"] for one in enact.call_args_list] == [earlier, w.made, earlier]


def test_the_guide_goes_on_with_a_draft_by_pages_and_leaves_a_step_that_is_over(w, monkeypatch):
    def page(view, thing, path="/"):
        return vars(shown(view, w.coordination, w.place, thing.public_id, path=path))

    clone(w.made, state="called-off", ends_on=TODAY)
    assert [page(guiding.write_decree, one)["form"].initial.get("ends_on") for one in (w.old, w.heir)] == [
        TODAY + DAY,
        None,
    ]
    for view, thing in ((guiding.write_decree, w.old), (guiding.allot_holdings, w.made)):
        unless(partial(page, view, thing), w.made, state="in-effect")
    clone(w.post, title="Jefatura")
    monkeypatch.setattr(guiding, "ITEMS_PER_PAGE", 1)
    first, last = (page(guiding.allot_holdings, w.made, f"/?page={n}") for n in (1, 2))
    assert (len(first["form"].rows), first["then"](None).url) == (1, "/?page=2")
    assert last["then"](None).url == reverse("succession:review", args=["nl", w.made.public_id])


def test_the_review_foresees_its_day_each_portion_and_who_has_nobody(w, monkeypatch):
    monkeypatch.setattr(guiding, "find_remains", lambda _body, day: day)
    put(w.made, choices={"posts": w.other.public_id})
    for days, is_due, is_past in ((-1, True, True), (0, True, False), (1, False, False)):
        told = guiding._foresee(put(w.made, ends_on=TODAY + days * DAY))
        holds(told, is_due=is_due, is_past=is_past, remains=TODAY + max(days, 0) * DAY, unstaffed=[])
    assert [(heir, len(lots)) for heir, lots in told["portions"]] == [(w.heir, 0), (w.other, 1)]
    unstaffed = partial(queries.find_unstaffed, [w.heir], on=TODAY)
    assert unstaffed(on=TODAY - DAY) == [w.heir]
    put(w.other_liaison.user, is_active=False)
    unless(unstaffed, w.heir, ended_on=TODAY)
