"""A call keeps its number, its notice and its changes, and reaches whoever sits that day."""

from __future__ import annotations

from functools import partial
from types import SimpleNamespace
from unittest.mock import patch

import pytest

from tequio.files.models import File
from tequio.formalities.tests.checks import (
    AT,
    TODAY,
    each,
    holds,
    in_silence,
    request_of,
    rows_of,
    saved,
    shown,
    stated,
    traced,
    unless,
    what_if,
)
from tequio.forum.models import Body, Holder
from tequio.forum.sessions import actions, exports, forms, lists, policies, queries, reactions, slots, tasks
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.views import reading
from tequio.forum.tests import halls
from tequio.forum.tests.worlds_acts import upload
from tequio.forum.tests.worlds_calling import drafted, lettered
from tequio.jobs.models import SuspendedAddress
from tequio.jobs.queries import hash_address
from tequio.people.models import Jurisdiction, Tenure
from tequio.people.tests.rows import DAY, HOUR, SECOND, clone, put, reread
from tests.refusals import denied, refused

hall = halls.idle


@pytest.fixture
def w(hall, monkeypatch):
    hall.sent = halls.catch_mail(monkeypatch, "sessions.actions._letters")
    said = {"starts_at": AT + 7 * DAY, "venue": "Sala"}
    hall.session = actions.draft_session(body=hall.body, values=said, with_waiting=False, **hall.who)
    hall.by = hall.who | {"session": hall.session}
    return hall


@pytest.mark.parametrize(
    ("said", "is_working", "expected"),
    [
        ({}, True, (5, 4, TODAY - DAY, True)),
        ({}, False, (5, 7, TODAY + 2 * DAY, False)),
        ({"kind": "extraordinary"}, True, (2, 4, TODAY + 3 * DAY, False)),
        ({"kind": "extraordinary", "first_call_id": 1}, True, (1, 4, TODAY + 6 * DAY, False)),
    ],
)
def test_notice_counts_the_day_of_the_session_and_not_that_of_the_call(said, is_working, expected):
    place = Jurisdiction(time_zone="America/Monterrey", working_days=[1, 2, 3, 4, 5], holidays=["2023-06-14"])
    session = Session(body=Body(jurisdiction=place, notice_in_working_days=is_working), starts_at=AT + 7 * DAY, **said)
    notice = queries.reckon_notice(session, on=TODAY)
    assert (notice.owed, notice.given, notice.last_day, notice.is_short) == expected


def test_a_number_is_used_once_by_body_kind_and_year(w):
    draft = partial(actions.draft_session, body=w.body, with_skeleton=False, **w.who)
    clone(w.session, number=40, starts_at=AT - 365 * DAY)
    clone(w.session, number=30, state="cancelled")
    clone(w.session, number=20, kind="extraordinary")
    clone(w.session, number=5, starts_at=AT)
    assert queries.offer_number(w.body, "ordinary") == 6
    for number in (2, 20, 30, 40, 999):
        assert not draft(values={"starts_at": AT, "number": number}).items.exists()
    with refused("in that year already", "number"):
        draft(values={"starts_at": AT, "number": 5})
    with refused("from 1 to", "minutes"):
        draft(values={"starts_at": AT, "minutes": 0})


def test_a_call_and_each_change_are_stated_with_their_notice(w):
    saved(actions.change_session(values={"number": 3}, **w.by), number=3, revision=1, sequence=0)
    with refused("have passed"):
        actions.call_session(**w.by | {"at": w.session.starts_at})
    put(w.body, notice_in_working_days=False)
    session = actions.call_session(short_notice="Sobra.", **w.by | {"at": AT + HOUR})
    saved(session, called_at=AT + HOUR, changed_at=AT + HOUR, short_notice="", time_zone="America/Monterrey")
    assert (reread(session).notice_words, len(w.sent)) == ("Calendar days of notice: 7. The rule asks for 5.", 3)
    stated(session, "session-called", notice=7, owed=5, on="2023-06-19", text=queries.write_call_text(session)[1])
    Holder.objects.exclude(pk=w.holder.pk).update(office=None)
    change = partial(actions.change_session, reason="Otra sala.", **w.by | {"at": AT + 4 * DAY})
    with in_silence():
        change(values={"number": 9, "kind": "extraordinary"})
    with refused("Somebody else"):
        change(values={"room": "3"}, revision=0)
    with refused("Say why", "reason"):
        change(values={"room": "3"}, reason="")
    with refused("or say why", "short_notice"):
        change(values={"starts_at": AT + 6 * DAY})
    with refused("Say where", "venue"):
        change(values={"venue": ""})
    with refused("have passed", "on"):
        change(values={"starts_at": AT + 4 * DAY})
    saved(what_if(partial(change, values={"room": "2"}), session, steps=1), notice_given=7, changed_at=AT + 4 * DAY)
    saved(change(values={"starts_at": AT + 6 * DAY}, short_notice="Urge."), notice_given=2, short_notice="Urge.")
    stated(session, "call-changed", change="moved", sequence=2, on="2023-06-18")
    stated(actions.WORKFLOW.withdraw(item=w.session, reason="Lluvia.", **w.who), "session-cancelled", on="2023-06-18")
    holds(exports.make_meeting(reread(session)), revision=3, is_cancelled=True, starts_at=AT + 6 * DAY)
    assert len(w.sent) == 6
    assert each(session.amendments.all(), "was_at") == [None, AT + 7 * DAY, None]
    told = queries.call_document(reread(session))
    holds(told, where="Sala, 2", hour="09:00", number=3, notice_given=2, short_notice="Urge.")
    assert [tuple(one.values()) for one in told["changes"]] == [
        (1, "details", "Otra sala."),
        (2, "moved", "Otra sala."),
        (3, "cancelled", "Lluvia."),
    ]


def test_a_retold_session_moves_in_the_past_without_mail(w):
    put(w.session, starts_at=AT)
    stated(actions.retell_session(**w.by), "session-retold", on="2023-06-12")
    saved(actions.change_session(values={"starts_at": AT - HOUR}, reason="Errata.", **w.by), starts_at=AT - HOUR)
    assert w.sent == []


def test_a_call_reaches_who_sits_or_waits_on_its_day_at_an_address_that_works(w):
    def reached():
        return w.seat not in queries.list_unreached(queries.read_addressees(w.session, at=AT))

    unless(reached, w.holder, term_ends_on=TODAY, ended_at=AT + DAY, office=None)
    unless(reached, w.other_liaison.user, is_active=False)
    unless(reached, Tenure.objects.get(user=w.other_liaison.user), starts_on=TODAY + DAY)
    SuspendedAddress.objects.create(pk=hash_address(w.liaison.user.email), since=AT)
    put(w.seats[2], ends_on=TODAY)
    clone(w.holder, since=None, capacity="substitute")
    put(w.session, state="called")
    assert [actions.send_call(**w.by | {"at": at}) for at in (w.session.starts_at + 2 * HOUR, AT, AT)] == [0, 2, 0]
    traced(w.session, "call-sent", data={"holders": 2})
    put(w.session, sequence=2)
    for sequence, mails in ((1, 1), (2, 2)):
        tasks.send_changed_call.call(w.session.public_id, sequence)
        assert each(w.sent, "to") == [w.other_liaison.user.email] * mails


def test_a_change_is_mailed_after_a_quiet_while_unless_the_session_is_near(w):
    def when():
        with patch.object(tasks, "send_changed_call") as job:
            reactions.tell_seats(SimpleNamespace(subject=w.session.urn, at=AT, data={"sequence": 1}))
        return job.using.called and job.using.call_args.kwargs["run_after"]

    unless(when, put(w.session, state="called", starts_at=AT + HOUR + SECOND), state="open", is_retold=True)
    assert (when(), what_if(when, w.session, starts_at=AT + HOUR)) == (AT + HOUR / 4, AT)


def test_desks_ask_to_call_to_attend_and_to_call_again(w):
    def desk(who=w.keeper):
        return {one.uid.removeprefix(w.session.urn): one.due for one in slots.list_session_duties(who, AT)}

    assert desk() == desk(w.liaison) == {":call": TODAY}
    assert (desk(w.other_liaison), slots.list_appointments(w.keeper, AT)) == ({}, [])
    unless(desk, w.session, starts_at=AT - DAY)
    put(w.session, state="called", starts_at=AT - HOUR, mode="remote", remote_url="https://example.org/sala")
    assert (desk(w.other_liaison), desk(w.monitoring)) == ({"": TODAY}, {})
    holds(*slots.list_appointments(w.other_liaison, AT), where="https://example.org/sala", ends_at=AT + HOUR)
    unless(desk, w.session, state="cancelled", is_retold=True, starts_at=AT - 10 * HOUR)
    may = partial(policies.can_read_call, w.other_liaison, w.session, AT)
    unless(may, put(w.holder, term_ends_on=TODAY), ended_at=AT, term_ends_on=TODAY - DAY)
    unless(may, put(w.seat, ends_on=TODAY), ends_on=TODAY - DAY, body=w.far.body)
    put(w.session, state="not-held", starts_at=AT - 30 * DAY + SECOND)
    assert (desk(), desk(w.other_liaison)) == ({":again": None}, {})
    unless(desk, w.session, starts_at=AT - 30 * DAY, first_call=w.far.session, state="closed")
    unless(desk, w.far.session, first_call=w.session)


def test_only_called_sessions_are_named_and_each_in_its_own_calendars(w):
    put(w.session, state="called")
    source, asked = queries.findable_sessions(), request_of(w.citizen, w.place)
    for ask in (
        partial(queries.resolve_sessions, [w.session.urn]),
        partial(rows_of, lists.SESSIONS, w.place),
        lambda: list(source.read([w.session.urn])),
        lambda: slots.list_sessions(w.body, w.citizen, AT).told["sessions"],
        lambda: b"VEVENT" in reading.send_place_calendar(asked).content,
        lambda: b"VEVENT" in reading.send_body_calendar(asked, w.body.public_id).content,
    ):
        unless(ask, w.session, state="draft")
    item = w.session.items.last()
    unless(lambda: item.text in next(source.read([w.session.urn])).text, item, is_withdrawn=True)


def test_the_paper_of_a_call_says_only_what_holds_and_is_public(w):
    def says(words):
        return lambda: words in str(list(exports._call_blocks(w.session)))

    said = {"accessibility": "Rampa", "watch_url": "https://example.org/ver", "remote_url": "https://example.org/sala"}
    put(w.session, **said, state="called", mode="both", remote_is_public=True)
    holds(queries.call_document(w.session), **said)
    assert all(says(one)() for one in (*said.values(), "more than half", "09:00"))
    unless(says("/sala"), w.session, remote_is_public=False, mode="in-person")
    for words in ("are called", "Sincerely"):
        unless(says(words), w.session, state="cancelled", is_retold=True)
    item = w.session.papers.create(title="Informe", item=w.session.items.last()).item
    unless(says("Informe"), item, is_withdrawn=True)
    holds(forms.SessionForm(None, body=w.body).initial, venue="Sala", accessibility="Rampa", mode="both")
    sent = forms.SessionForm(None, body=w.body, session=put(w.session, called_at=AT)).initial
    why = {"revision": 0, "reason": "Otra.", "short_notice": "Urge."}
    assert (form := forms.SessionForm(sent | why, body=w.body, session=w.session)).is_valid()
    holds(form.arguments, **why)


def test_what_waits_enters_a_coming_agenda_once_and_late_as_a_general_matter(w):
    matter = clone(
        w.far.agreement, session=clone(w.far.session, body=w.body, sealed_at=AT), responsible=w.seat.institution
    )
    for starts_at, count in ((AT, 0), (AT + SECOND, 1)):
        assert drafted(w, AT, starts_at=starts_at).items.filter(parent__kind="specific").count() == count
    put(w.session, state="called")
    place = partial(actions.place_matter, urn=matter.urn, **w.by)
    saved(item := place(), matter=matter.urn, presenter=w.seat.label, anchor="fraccion-iv-a")
    holds(item.papers.get(), url=matter.get_absolute_url())
    stated(w.session, "call-changed", change="added")
    with refused("already on the agenda"):
        place()
    actions.remove_item(item=item.parent, reason="Luego.", **w.who)
    saved(item, is_withdrawn=True)
    put(item.parent, is_withdrawn=False)
    put(w.session, agenda_approved_at=AT)
    assert place().anchor == "fraccion-v-a"
    with denied("only general matters"):
        lettered(w, w.session, AT, "Tarde")
    assert lettered(w, w.session, AT, "Un oficio", "general").cite == "point V, letter b)"


def test_a_point_is_reworded_with_a_reason_until_the_session_deals_with_it(w):
    put(w.session, state="called")
    gone = put(lettered(w, w.session, AT, "Informe"), is_withdrawn=True)
    lettered(w, w.session, AT, "Informe", "general")
    item = lettered(w, w.session, AT, "Informe")
    save = partial(actions.save_item, item=item, reason="Errata.", **w.by)
    saved(save(values={"presenter": "Cultura"}), text="Informe", presenter="Cultura", anchor="fraccion-iv-b")
    saved(save(values={"text": "Otro"}), text="Otro", presenter="Cultura")
    holds(w.session.amendments.last(), change="reworded", item=item, reason="Errata.")
    with in_silence():
        save(values={})
    with refused("no longer on the agenda"):
        save(item=gone, values={})
    put(w.far.agreement, item=item)
    for change in (partial(save, values={"text": "Más"}), partial(actions.remove_item, item=item.parent, **w.who)):
        with refused("has dealt with"):
            change()
    cited = [queries.find_item(w.session, one) for one in ("inciso b) de la fracción IV", "punto 4", "III b")]
    assert cited == [item, item.parent, None]
    assert [queries.read_cite(one) for one in ("XCIX cu", "100", "I cv")] == [(99, 99), None, None]


def test_a_paper_is_one_thing_of_this_site_and_its_file_is_private_until_the_call(w):
    add, item = partial(actions.add_paper, title="Anexo", **w.by), w.session.items.get(kind="specific")
    for url in ("https://example.org/nl/", "//nl/", "/no/hay/tal/cosa/"):
        with refused("a page of this site", "url"):
            add(url=url)
    for said in ({}, {"url": "/nl/", "upload": upload("Uno")}):
        with refused("only one", "upload"):
            add(**said)
    file = add(upload=upload("Uno"), item=item).file
    with refused("here already"):
        add(file=file, item=item)
    assert (
        queries.paper_files_visible([file.pk], w.keeper) == queries.paper_files_kept([file.pk], w.keeper) == {file.pk}
    )
    unless(partial(queries.paper_files_visible, [file.pk], w.citizen), put(w.session, state="called"), state="draft")
    assert not queries.paper_files_kept([file.pk], w.citizen)
    loose = add(file=file)
    unless(lambda: not loose.is_private, file, is_private=True)
    holds(*queries.call_document(w.session)["papers"], title="Anexo", sha256=file.original_id)
    actions.remove_paper(paper=loose, reason="Doble.", **w.who)
    assert list(w.session.amendments.values_list("change", "reason")) == [
        ("paper-added", ""),
        ("paper-removed", "Doble."),
    ]
    put(w.session, state="draft")
    other = add(upload=upload("Dos"))
    actions.remove_item(item=item, **w.who)
    assert list(File.objects.all()) == [other.file]
    actions.WORKFLOW.delete(item=w.session, **w.who)
    assert (File.objects.count(), w.body.sessions.count()) == (0, 0)


def test_a_second_call_copies_each_point_as_it_stood(w):
    said = {"presenter": "Cultura", "matter": w.body.urn, "is_withdrawn": True}
    put(w.session.items.get(kind="specific"), **said)
    w.session.papers.create(title="Suelto", letter=w.far.nominee.letter)
    w.session.papers.create(title="Informe", url="/nl/", item=lettered(w, w.session, AT, "Informe", "general"))
    put(w.session, state="not-held")
    second = actions.draft_second_call(values={"starts_at": AT + 8 * DAY, "number": 9}, **w.by)
    told = queries.call_document(second)
    assert (told["agenda"], second.quorum_rule) == (
        queries.call_document(w.session)["agenda"],
        "At least a third of the seats",
    )
    holds(told["agenda"][3], **said)
    holds(*told["papers"], letter=w.far.nominee.letter.urn)
    holds(told, first_call=w.session.urn, where="Sala", number=1)
    assert not policies.can_call_again(w.keeper, w.session)


def test_the_page_leads_its_keeper_to_the_next_step(w):
    def step():
        link = reading._find_next_step(w.session, AT)
        return link and link.text

    assert (step(), what_if(step, w.session, starts_at=AT)) == (
        "Review and send the call",
        "Publish it as a past session",
    )
    unless(step, put(w.session, state="closed"), sealed_at=AT, state="open")
    unless(step, put(w.session, state="not-held"), first_call=w.far.session)
    assert (step(), what_if(step, w.far.session, first_call=w.session)) == (
        "Prepare the second call",
        "Go to the second call",
    )
    page = partial(shown, reading.show_dispatches, w.keeper, w.place, w.session.public_id)
    unless(lambda: page().may_send, put(w.session, state="called"), starts_at=AT - 2 * HOUR, state="open")
    unless(page, w.session, state="draft")
