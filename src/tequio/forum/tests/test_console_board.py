"""The secretary's forms hand on all that she wrote, and her board offers what can be done now."""

from __future__ import annotations

from functools import partial

from tequio.formalities.tests.checks import AT, TODAY, each, holds, in_silence, unless, what_if
from tequio.forum.console import forms, queries, slots
from tequio.forum.console.answering import noting, showing
from tequio.forum.console.queries import offering
from tequio.forum.floor.vocab import Ballot
from tequio.forum.sessions.queries import sessions_at_hand
from tequio.forum.tests import halls
from tequio.kit import ids
from tequio.people.tests.rows import DAY, HOUR, SECOND, clone, put
from tequio.record import queries as record

w = halls.sitting


def board(w):
    return queries.read_board(sessions_at_hand().get(pk=w.session.pk))


def note(w, do, **said):
    """Take a note, and return the last step."""
    form = noting.read_note(board(w), {"do": do, "key": ids.public_id()} | said)
    noting.take_note(form, **w.who)
    assert not form.errors
    return w.session.log.last()


def lit(thing):
    return {name for name, hidden in thing.hide.items() if not hidden}


def test_the_board_offers_what_each_state_allows(w):
    def flags(**values):
        return " ".join(sorted(what_if(lambda: lit(board(w)), w.session, **values) - {"summed", "undoable"}))

    assert flags() == "closes idle met next open running votable"
    assert flags(state="suspended") == "closes met running suspended"
    assert (flags(state="closed"), flags(state="not-held")) == ("closed met over", "failed met over")
    assert flags(state="called", starts_at=AT + SECOND) == "called met opens running"
    put(w.session, first_call=w.far.session)
    assert flags(state="called") == "called met opens running"
    assert flags(state="called", starts_at=AT + SECOND) == "called early met running"
    unless(lambda: {"undoable", "running"} & lit(board(w)), w.session, sealed_at=AT)
    note(w, "item", item=w.points["act"].public_id)
    holds(note(w, "unanimity").vote, purpose="act", question=w.points["act"].text)
    assert flags() == "closes idle met open reading running unanimous votable"
    for one in w.titulars[1:]:
        note(w, "depart", who=one.public_id)
    assert (flags(), flags(state="called")) == ("closes idle open reading running unmet", "called fails running unmet")
    assert board(w).past_quorum == "There was quorum at the opening: 3 of 3 seats; needed: 2."


def test_a_point_that_names_a_substitute_is_voted_and_so_accredits_her(w):
    named = clone(w.holder, capacity="substitute", since=None, title="Suplente")
    clone(w.holder, ended_at=AT)
    note(w, "item", item=w.points["agenda"].public_id)
    holds(note(w, "unanimity").vote, purpose="agenda")
    note(w, "item", item=put(w.points["specific"], matter=named.urn).public_id)
    put(w.points["general"], is_withdrawn=True)
    now, watched = board(w), {"nominated", "accredits", "unanimous", "settled", "approvable"}
    assert lit(now) & watched == {"nominated", "accredits", "unanimous"}
    holds(now, coming=w.points["act"], general=None, approvals=[])
    assert each(now.points, "is_past") == [False, False, True, False, False]
    assert [lit(one) for one in now.seats[1].people] == [{"here", "leaves"}, {"waits", "comes"}]
    assert "vote" not in forms.AgreementForm(now, "agree").initial
    form = forms.AccreditationForm(now, "accredit")
    assert list(dict(form.fields["who"].choices)) == ["", named.public_id]
    assert "purpose" in noting.read_note(now, {"do": "unanimity", "key": "w", "question": "Que espere"}).errors
    vote = (step := note(w, "unanimity", key="v")).vote
    holds(step, kind="accreditation", holder=named, key="v-a")
    holds(forms.AccreditationForm(board(w), "accredit").initial, vote="v", who=named.public_id)
    assert note(w, "accredit", who=named.public_id, vote="v") == step
    assert lit(now := board(w)) & watched == {"settled"}
    assert each(now.notes[4:], "kind") == ["item", "result", "item", "result", "accreditation"]
    holds(now.results[0], vote=vote, outcome="Approved by unanimity: 3 in favour.")
    told = offering.describe_for_script(now)
    holds(told["log"][-1], who=named.public_id, vote="v", approves=True, item=vote.item.public_id)
    holds(told["log"][1], who=w.holder.public_id, sits=True)
    holds(told["people"][2], seat=w.ids[1], capacity="substitute", waits=False)
    assert (told["items"][3]["nominee"], told["isShut"]) == (named.public_id, False)


def test_people_matters_and_pauses_are_noted_with_all_their_words(w):
    said = {"title": "Vecina", "name": "Persona Uno", "institution": "Barrio", "capacity": "presenter"}
    guest = note(w, "guest", **said, is_remote="on", key="g")
    holds(guest.attendee, **said)
    assert board(w).last.words == "Arrival: Persona Uno, Vecina (Barrio) · remotely."
    assert note(w, "arrive", who="g") == guest
    note(w, "matter", text="Un  oficio", presenter="Cultura")
    item = w.points["general"].children.get(text="Un oficio", presenter="Cultura")
    spoken = note(w, "speak", who="g", text="Pido datos.", on="=Un oficio")
    holds(spoken, attendee=guest.attendee, text="Pido datos.", item=item)
    holds(note(w, "connect", who=w.holder.public_id), is_remote=True)
    holds(note(w, "recuse", who=w.holder.public_id, text="Interés", on=item.parent.public_id), text="Interés")
    taken = note(w, "item", item=item.public_id)
    note(w, "strike", step=spoken.key, text="Error.")
    now = board(w)
    assert lit(now.people[1]) == {"here", "leaves", "remote", "recused"}
    holds(now.seats[1], is_filled=True, is_counted=True, is_voter=False)
    holds(now, voters=each(w.seats[::2], "label"), coming=w.points["act"])
    assert (now.last.key, spoken.key in each(now.strikable, "key")) == (taken.key, False)
    assert [len(one(now, "").fields["who"].choices) for one in (forms.RecusalForm, forms.PersonForm)] == [4, 5]
    holds(note(w, "suspend", text="Receso", resumes_at=AT + DAY), text="Receso", resumes_at=AT + DAY)
    assert offering.describe_for_script(board(w))["log"][-1]["adjourns"]
    w.who["at"] = AT + DAY
    holds(note(w, "arrive", who="g", when=AT + HOUR), attendee=guest.attendee, when=AT + HOUR, is_remote=False)
    holds(note(w, "close", ended_at=AT + 20 * HOUR), when=AT + 20 * HOUR)
    put(w.session, is_retold=True)
    assert [(one.kind, one.is_new_day) for one in board(w).notes if one.when] == [("opening", False), ("closing", True)]


def test_votes_are_counted_by_seat_or_in_totals_and_agreements_keep_their_terms(w):
    put(w.session, procedure=w.session.procedure | {"tie": "casting"})
    item, paper = w.points["specific"], w.session.papers.create(title="Anexo", url="/nl/")
    note(w, "vote", question="¿Uno?", method="roll-call", key="a", on=item.public_id)
    assert lit(board(w)) == {"running", "open", "met", "voting", "named", "undoable"}
    note(w, "count", vote="a", casting="no", **{f"seat-{w.ids[n]}": one for n, one in enumerate(Ballot.values)})
    note(w, "vote", question="¿Dos?", method="secret", key="b", on=item.public_id)
    vote = note(w, "count", vote="b", yes="2", abstain="1").vote
    secret, aloud = board(w).results
    assert secret.outcome == "Approved. In favour: 2. Against: 0. Abstentions: 1."
    assert (aloud.vote.result, aloud.voters[1]) == ("rejected", (w.seat.label, "Against"))
    assert aloud.outcome.endswith("presidency: against.")
    put(w.institutions.monitoring, ended_on=TODAY)
    put(w.institutions.culture, ended_on=TODAY + DAY)
    form = forms.AgreementForm(board(w), "agree")
    assert (form.initial["vote"], list(dict(form.fields["vote"].choices)), form.citable) == ("b", ["", "b"], {})
    assert len(form.fields["responsible"].known) == 4
    first = note(w, "agree", text="Uno.", key="c", on=w.points["act"].public_id).agreement
    terms = {"text": "Dos.", "due_on": TODAY, "observations_until": TODAY + DAY}
    named = {"responsible": w.seat.institution.public_id, "cites": ["c"], "papers": [paper.public_id]}
    second = note(w, "agree", vote="b", on=first.item.public_id, **terms, **named).agreement
    holds(second, vote=vote, item=item)
    (form := forms.CorrectionForm(board(w), "correct")).begin_with(second)
    assert (form.initial, form.citable) == (terms | named, {"c": first})
    assert offering.offer_citable(board(w)) == [first, second]
    unless(lambda: first in offering.offer_citable(board(w)), first, is_struck=True)
    with in_silence():
        note(w, "agree", key="c")


def test_a_vote_says_what_it_asks_and_what_it_would_approve(w):
    on = put(w.points["specific"], matter=record.urn("plan", "a")).public_id
    now = board(w)
    for said, errors in (
        ({}, ["question"]),
        ({"on": on}, []),
        ({"on": on, "purpose": "other"}, ["question"]),
        ({"on": on, "question": "¿Sí?"}, ["purpose"]),
        ({"on": on, "question": "¿Sí?", "purpose": "other"}, []),
        ({"on": w.points["general"].public_id, "question": "¿Sí?"}, []),
    ):
        assert list(forms.UnanimityForm(now, "unanimity", {"key": "k"} | said).errors) == errors
    put(w.points["specific"], matter=record.urn("act", "a"))
    holds(note(w, "unanimity", on=on).vote, purpose="act")


def test_everybody_follows_a_public_session_from_its_day_on(w):
    unless(lambda: queries.followed_at("nl", w.session.public_id).exists(), w.body, is_public=False)
    assert not queries.followed_at("mexico", w.session.public_id)
    assert slots.tell_course(w.session, w.citizen, AT - DAY)
    put(w.session, state="called", steps=0)
    unless(partial(slots.tell_course, w.session, w.citizen, AT), w.session, starts_at=AT + DAY, state="cancelled")
    unless(partial(slots.tell_course, w.session, w.keeper, AT - DAY), w.session, sealed_at=AT)
    again = partial(showing.address_second_call, put(w.session, state="not-held"))
    unless(again, w.session, state="closed", first_call=w.far.session)
    assert again() == w.session.address("second_call")
    assert clone(w.session, first_call=w.session).get_absolute_url() == again()
