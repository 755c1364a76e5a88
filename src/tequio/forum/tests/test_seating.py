"""Each change of a body, a seat or a holder is kept, with its days, and stated."""

from __future__ import annotations

from datetime import date
from functools import partial
from types import SimpleNamespace

from tequio.formalities.tests.checks import AT, TODAY, each, holds, in_silence, saved, stated, traced, what_if
from tequio.forum import actions
from tequio.forum.actions._seating import end_term
from tequio.forum.queries import members
from tequio.forum.queries.text import describe_body, write_text
from tequio.forum.rotation import actions as rotations
from tequio.forum.tests import halls
from tequio.forum.tests.worlds_bodies import draft_body, nominate
from tequio.forum.tests.worlds_governance import rotate
from tequio.people.queries import Bequest
from tequio.people.tests.rows import DAY, HOUR, clone, put, reread
from tests.refusals import denied, refused

w = halls.idle
MIDNIGHT = AT - 9 * HOUR


def test_a_public_body_changes_with_its_reason_and_a_new_revision(w):
    said = {"short_name": "CD", "purpose": "Abrir", "tasks": "Leer", "founded_on": TODAY, "secretary": w.liaison.office}
    actions.change_body(body=w.body, values=said, reason="Faltaba.", revision=0, **w.who)
    saved(w.body, **said, revision=1, changes=[{"on": "2023-06-12", "of": "", "reason": "Faltaba."}])
    stated(w.body, "body-corrected", text=write_text(w.body)[1])
    holds(describe_body(w.body), **said | {"founded_on": "2023-06-12", "secretary": w.liaison.office.urn})
    actions.change_procedure(body=w.body, values={"quorum": "all"}, reason="Reforma.", **w.who)
    saved(w.body, quorum="all", revision=2)
    stated(w.body, "procedure-changed")
    with in_silence():
        actions.WORKFLOW.publish(item=w.body, **w.who)
    with refused("Somebody else"):
        actions.change_body(body=w.body, values={}, revision=1, **w.who)
    commission = draft_body(w, AT, kind="commission", parent=w.body)  # named as its body: they are no siblings
    saved(commission, quorum="all", parent=w.body, is_public=False)
    traced(commission, "body-drafted")
    with refused("has this name", "name"):
        actions.change_body(body=clone(w.body, name="Mesa"), values={"name": w.body.name}, **w.who)
    with refused("one of this government's bodies, not for another", "parent"):
        draft_body(SimpleNamespace(jurisdiction=w.far.jurisdiction, coordination=w.keeper), AT, parent=w.body)


def test_only_a_national_space_joins_others_and_never_itself(w):
    join = partial(actions.change_body, body=w.body, reason="Se suma.", **w.who)
    with refused("Only a national", "joined"):
        join(values={"joined": [w.far.body]})
    put(w.body, kind="national")
    with refused("Choose other bodies", "joined"):
        join(values={"joined": [w.body]})
    assert join(values={"joined": [w.far.body]}).revision == 1
    join(values={"purpose": "Coordinar"})
    assert describe_body(w.body)["joined"] == [w.far.body.urn]
    w.body.joined.set([clone(w.body, name="Mesa")])
    with refused("a role in this government", "secretary"):
        join(values={"secretary": w.far.liaison.office})
    with refused("an institution from this government's directory", "institution"):
        actions.add_seat(body=w.body, values={"institution": w.far.institutions.monitoring}, **w.who)


def test_dissolving_ends_its_own_seats_and_holders_and_frees_its_name(w):
    commission, eve = clone(w.body, parent=w.body, name="Comisión"), TODAY - DAY
    put(w.seats[0], ends_on=eve - DAY)
    put(w.seats[1], ends_on=TODAY)
    put(w.titulars[0], ended_at=AT - DAY)
    clone(w.far.coming, body=w.body, state="draft")
    clone(w.far.session, body=w.body)
    dissolve = partial(actions.dissolve_body, body=w.body, reason="Terminó.", on=eve, **w.who)
    with refused("end first: Comisión."):
        dissolve()
    put(commission, dissolved_on=eve)
    saved(dissolve(), dissolved_on=eve)
    stated(w.body, "body-dissolved")
    assert each(w.body.seats.all(), "ends_on") == [eve - DAY, eve, eve]
    assert [reread(one).ended_at for one in (*w.titulars, w.far.titulars[0])] == [AT - DAY, AT, AT, None]
    assert draft_body(w, AT).name == w.body.name


def test_a_seat_with_a_turn_is_not_deleted(w):
    rotate(w, AT)
    put(w.body, is_public=False)
    with refused("give it a last day"):
        actions.delete_seat(seat=w.seats[1], **w.who)
    assert list(w.body.seats.all()) == w.seats


def test_only_a_draft_loses_a_seat_or_is_deleted(w):
    with denied("cannot be deleted: it has been public"):
        actions.delete_seat(seat=w.seat, **w.who)
    put(w.body, is_public=False)
    actions.delete_seat(seat=w.seat, **w.who)
    assert list(w.body.seats.all()) == w.seats[::2]
    traced(w.body, "body-drafted", after={"body": w.body.name, "seat": w.seat.urn})
    actions.WORKFLOW.delete(item=w.body, **w.who)
    assert not w.place.bodies.exists()
    traced(w.body, "body-deleted")


def test_a_seat_begins_today_and_shares_its_name_only_with_one_of_other_days(w):
    add = partial(actions.add_seat, body=w.body, values={"institution": w.seat.institution, "ends_on": TODAY}, **w.who)
    for days in ({"ends_on": TODAY}, {"starts_on": TODAY}):
        with refused("has this name", "label"):
            what_if(add, w.seat, **days)
    put(w.seat, ends_on=TODAY - DAY)
    clone(w.seat, starts_on=TODAY + DAY, ends_on=None)
    seat = add(reason="Vuelve.")
    saved(seat, order=4, starts_on=TODAY, label=w.seat.label, sector="government")
    holds(reread(w.body).changes[-1], of=seat.label, reason="Vuelve.")
    stated(w.body, "seat-added", seat=seat.urn)
    holds(describe_body(w.body)["seats"][-1], institution=seat.institution.urn, starts_on="2023-06-12", has_vote=True)
    with refused("Choose its institution", "label"):
        add(values={})


def test_a_seat_does_not_outlast_its_institution(w):
    gone = put(w.institutions.monitoring, ended_on=TODAY + DAY)
    add = partial(actions.add_seat, body=w.body, **w.who)
    for last in (None, TODAY + DAY):
        with refused("no longer exists", "ends_on"):
            add(values={"institution": gone, "ends_on": last})
    seat = put(add(values={"institution": gone, "ends_on": TODAY}), ends_on=None)
    change = partial(actions.change_seat, seat=seat, reason="Errata.", **w.who)
    saved(change(values={"label": "Otro"}), label="Otro")
    with refused("no longer exists", "ends_on"):
        change(values={"ends_on": TODAY + DAY})
    with refused("institution from this government's directory", "institution"):
        add(values={"institution": put(gone, is_listed=False)})


def test_holders_leave_at_the_midnight_after_the_last_day_of_their_seat(w):
    former = clone(w.holder, ended_at=AT - 9 * DAY)
    end = partial(actions.change_seat, seat=w.seat, values={"ends_on": TODAY - DAY}, reason="Se va.", **w.who)
    with refused("after that day", "ends_on"):
        what_if(end, w.holder, since=MIDNIGHT)
    end(values={"ends_on": TODAY})
    saved(w.holder, ended_at=None)
    put(actions.confirm_holder(holder=nominate(w, w.seat, AT), **w.who), since=AT - DAY)
    end()
    assert [reread(one).ended_at for one in (w.holder, former)] == [MIDNIGHT, AT - 9 * DAY]
    stated(w.body, "seat-changed", seat=w.seat.urn)
    holds(reread(w.body).changes[-1], of=w.seat.label, reason="Se va.")


def test_a_holder_of_other_days_takes_a_place_in_the_chain(w):
    def seat(since, **more):
        return actions.seat_holder(seat=w.seat, values={"title": "Nueva", "since": since} | more, **w.who)

    put(w.body, term_months=12)
    now = seat(TODAY, named_on=TODAY)
    saved(now, since=AT, replaces=w.holder, ended_at=None, term_ends_on=date(2024, 6, 11))
    stated(w.body, "holder-seated", seat=w.seat.urn, holder=now.urn)
    between, first, again = seat(TODAY - DAY, term_ends_on=TODAY), seat(AT - 40 * DAY), seat(AT)
    saved(between, since=MIDNIGHT - DAY, replaces=w.holder, ended_at=AT, term_ends_on=TODAY)
    saved(first, replaces=None, ended_at=w.holder.since)
    saved(again, replaces=now)
    holds(describe_body(w.body)["members"][1], since_on="2023-05-13", ended_on="2023-06-11", state="ended")
    with refused("a role in this government", "office"):
        seat(AT, office=w.far.liaison.office)
    put(w.seat, ends_on=TODAY, passed_to=w.seats[0])
    with refused("no longer part"):
        seat(AT)
    saved(seat(AT - DAY, capacity="substitute"), ended_at=MIDNIGHT + DAY, replaces=None)
    assert members.list_chain(w.seat, "titular") == [again, now, between, w.holder, first]
    assert [end_term(date(2022, 12, day), 2).day for day in (1, 28, 29)] == [31, 27, 28]


def test_a_holder_leaves_once_and_never_before_coming(w):
    leave = partial(actions.vacate_seat, holder=w.holder, reason="Renunció.", **w.who)
    with refused("did not hold the seat yet", "on"):
        leave(on=TODAY - 31 * DAY)
    saved(leave(on=TODAY - 30 * DAY), ended_at=w.holder.since, end_reason="Renunció.")
    stated(w.body, "holder-left", holder=w.holder.urn)
    for holder in (w.holder, clone(w.holder, since=None)):
        with refused("does not hold the seat now"):
            leave(holder=holder)


def test_a_term_is_renewed_as_long_and_as_often_as_the_procedure_says(w):
    put(w.body, term_months=1, most_renewals=1)
    renew = partial(actions.renew_term, holder=put(w.holder, term_ends_on=date(2023, 6, 30)), reason="Sigue.", **w.who)
    with refused("ends on 31 July 2023", "until"):
        renew(until=date(2023, 8, 1))
    renewal = {"on": "2023-06-12", "before": "2023-06-30", "until": "2023-07-31", "reason": "Sigue."}
    saved(renew(), term_ends_on=date(2023, 7, 31), renewals=[renewal])
    stated(w.body, "term-renewed")
    for most in (0, 1):
        with refused("no further renewal"):
            what_if(renew, w.body, most_renewals=most)


def test_a_nomination_keeps_its_letter_and_each_turn_of_it_is_stated_once(w):
    first = nominate(w, w.seat, AT, "1", named_by="Rectoría")
    named = nominate(w, w.seat, AT, "2", term_ends_on=TODAY)
    saved(first, named_by="Rectoría", ended_at=AT)
    saved(named, named_by="Titular 2", letter_number="2", named_on=TODAY, basis="artículo 13")
    stated(w.body, "substitute-named", holder=named.urn)
    put(w.body, term_months=12)
    for action, said, fact, after in (
        (actions.confirm_holder, {"when": AT - HOUR}, "substitute-confirmed", {"since": AT - HOUR}),
        (actions.reopen_nomination, {}, "nomination-reopened", {"since": None, "term_ends_on": TODAY}),
        (actions.withdraw_nomination, {"reason": "No."}, "nomination-withdrawn", {"ended_at": AT, "end_reason": "No."}),
    ):
        saved(action(holder=named, **said, **w.who), **after)
        stated(w.body, fact)
        with in_silence():
            action(holder=named, **said, **w.who)
    with refused("taken note already"):
        actions.withdraw_nomination(holder=w.holder, reason="No.", **w.who)
    with refused("cannot be taken back"):
        actions.reopen_nomination(holder=put(w.holder, ended_at=AT), **w.who)
    assert actions.nominate_substitute(seat=w.seat, letter=first.letter, values={"title": "Otra"}, **w.who).is_waiting


def test_a_seat_and_what_is_left_of_its_turns_pass_to_a_successor(w):
    successor, rotation = w.institutions.monitoring, rotate(w, AT)
    by = w.who | {"bequest": Bequest(w.seat.institution, successor, w.place.urn, TODAY)}
    put(w.seat, facilitates=True, has_vote=False, ends_on=date(2030, 1, 1))
    clone(w.seats[2], institution=successor, label=successor.name, ends_on=TODAY - DAY)
    second, former = clone(w.seat, label="Otro", starts_on=TODAY - DAY), clone(w.holder, ended_at=AT - DAY)
    clone(w.far.coming, body=w.body)
    seat = actions.pass_on_seat(seat=w.seat, **by)
    heir = reread(seat).passed_to
    holds(heir, label=successor.name, sector="academia", order=2, facilitates=True, has_vote=False)
    assert (seat.ends_on, heir.starts_on, heir.ends_on) == (TODAY - DAY, TODAY, date(2030, 1, 1))
    saved(w.holder, ended_at=MIDNIGHT, end_reason=by["bequest"].reason)
    saved(former, ended_at=AT - DAY)
    stated(w.body, "seat-passed-on", thing=seat.urn, seat=heir.urn)
    holds(describe_body(w.body)["seats"][1], passed_to=heir.urn)
    rotations.pass_on_turns(seat=seat, **by)
    assert [(one.number, one.seat, f"{one.starts_on} {one.ends_on}") for one in rotation.turns.all()] == [
        (1, seat, "2023-01-01 2023-06-11"),
        (2, heir, "2023-06-12 2023-06-30"),
        (3, w.seats[2], "2023-07-01 2023-12-31"),
        (4, heir, "2024-01-01 2024-06-30"),
    ]
    stated(rotation, "turns-passed-on")
    saved(rotation, reason=by["bequest"].reason)
    with in_silence():
        for one in (seat, w.seats[0]):
            rotations.pass_on_turns(seat=actions.pass_on_seat(seat=one, **by), **by)
    assert actions.pass_on_seat(seat=second, **by).passed_to.label == f"{successor.name} 2"


def test_a_seat_passes_only_after_the_day_on_which_it_was_filled(w):
    bequest = Bequest(w.seat.institution, w.institutions.monitoring, w.place.urn, TODAY - 90 * DAY)
    saved(actions.pass_on_seat(seat=w.seat, bequest=bequest, **w.who), ends_on=TODAY - 30 * DAY)


def test_a_secretariat_passes_to_the_office_of_the_same_role_or_to_none(w):
    for ended, heir, office, revision in (
        (w.other_liaison, w.monitoring, w.liaison.office, 0),
        (w.liaison, w.other_liaison, w.other_liaison.office, 1),
        (w.liaison, w.monitoring, None, 2),
    ):
        bequest = Bequest(ended.office.institution, heir.office.institution, w.place.urn, TODAY)
        actions.pass_on_secretariat(body=put(w.body, secretary=w.liaison.office), bequest=bequest, **w.who)
        saved(w.body, secretary=office, revision=revision)
    stated(w.body, "secretariat-passed-on")
