"""A wrong tick in the roll call or a miscount, seen some votes later, is put right by one correction, which…"""

from __future__ import annotations

from itertools import product
from types import SimpleNamespace

import pytest
from django.utils import translation
from lxml import html

from tequio.formalities.tests.checks import AT, each, holds, in_silence, saved, stated
from tequio.forum.acts import actions as acts
from tequio.forum.acts.papers import assembly, blocks
from tequio.forum.acts.queries import find_act, find_approval
from tequio.forum.console.queries import offering, read_board
from tequio.forum.floor import actions, verdict
from tequio.forum.floor.queries import read_floor
from tequio.forum.floor.queries.recount import Unseen, list_annulled, tell_changes
from tequio.forum.ledger.queries import read_roll
from tequio.forum.sessions.actions import save_item
from tequio.forum.tests import worlds, worlds_acts
from tequio.forum.tests.worlds_bodies import nominate
from tequio.forum.tests.worlds_floor import agreed, noting, opened, voted
from tequio.kit import clock
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Refused
from tequio.people.tests.kept import kept
from tequio.people.tests.rows import DAY, HOUR, put, reread
from tequio.record import queries as record
from tests.refusals import denied, refused


@kept
def _build(at):
    world = worlds.nuevo_leon(at)
    world = SimpleNamespace(**vars(world), **vars(worlds.secretariat(world, at, tie="casting")))
    world.session = opened(world, at, present=6)  # of nine; five are needed
    world.by, world.ids = noting(world, world.session, at), each(world.seats, "public_id")
    world.arrivals, world.opening = read_floor(world.session).of_kind("arrival"), world.session.log.get(kind="opening")
    return world


@pytest.fixture
def w(db, settings):
    world = _build(AT)
    settings.LANGUAGE_CODE = "en"
    with clock.frozen(AT):
        yield world


def count(w, question, method, **said):
    vote = actions.open_vote(question=question, method=method, **w.by).vote
    return actions.close_vote(vote=vote, **said, **w.by).vote


def call_names(w, question, ballots, **more):
    said = {"y": "yes", "n": "no", "a": "abstain"}
    return count(w, question, "roll-call", ballots=dict(zip(w.ids, map(said.get, ballots), strict=False)), **more)


def correct(w, **said):
    step = actions.correct_roll(**{"reason": "Me equivoqué de renglón."} | said, **w.by)
    w.session.refresh_from_db()
    return "\n".join(tell_changes(read_floor(w.session), step))


def read_act(w):
    return "\n".join(blocks.list_texts(assembly.assemble_act(find_act(reread(w.session))).document["blocks"]))


@pytest.mark.postgres
def test_recounts_five_votes_and_annuls_only_those_that_do_not_hold(w):
    unanimous, wide = agreed(w, w.session, AT), call_names(w, "Holgada", "yyyynn")
    narrow = count(w, "Justa", "secret", totals={"yes": 4, "no": 2})
    actions.note_departure(attendee=w.arrivals[4].attendee, **w.by)
    short = agreed(w, w.session, AT, text="Se compra la sede.")
    actions.note_arrival(holder=w.titulars[4], **w.by)
    last = agreed(w, w.session, AT)

    told = correct(w, wrong=[w.arrivals[5]])

    saved(unanimous.vote, yes=5, is_struck=False)
    saved(wide, yes=4, no=1, is_struck=False)
    saved(narrow, yes=4, no=2, is_struck=False)  # three of five at worst
    saved(short.vote, yes=5, is_struck=True)
    assert each(read_floor(w.session).agreements, "pk") == [unanimous.pk, last.pk]
    assert agreed(w, w.session, AT).number == 4
    facts = list(record.entries_of(w.session.urn).filter(type="forum.roll-corrected"))
    holds(facts[0].stated.data, present=5, recounted=4, annulled=1, why=hash_text("Me equivoqué de renglón."))
    for words in (
        "The roll call. Seats that count: 5, not 6; needed: 5.",
        "4 in favour, 2 against, 0 abstaining. Counted again: 4 in favour, 1 against, 0 abstaining.",
        "«Holgada». Its result stands.",
        "Votes noted: 6; seats that could vote: 5.",
        "There was no quorum: the vote is annulled",
        "falls with its vote. It said: «Se compra la sede.»",
    ):
        assert words in told
        assert words in read_act(w)
    assert "Seats present: 5 of its 9" in read_act(w)
    actions.close_session(**w.by)
    assert [read_roll(one).marks[0].presence for one in w.seats[4:6]] == ["titular", "absent"]


def test_annuls_what_would_or_could_end_otherwise(w):
    turned, unsure = (
        call_names(w, "Cambia", "yyynnn", casting="no"),
        count(w, "Duda", "totals", totals={"yes": 3, "abstain": 3}),
    )
    cast = call_names(w, "Calidad", "yyynnn", casting="yes")
    told = correct(w, wrong=[w.arrivals[5]]).splitlines()
    assert ("would be another" in told[2], "could be another" in told[3]) == (True, True)
    assert [reread(one).is_struck for one in (turned, unsure, cast)] == [True, True, False]
    saved(cast, yes=3, no=2, casting="")
    assert read_board(w.session).annulled == [turned, unsure]
    voted(w, w.session, AT, question="Duda")
    assert (read_board(reread(w.session)).annulled, list_annulled(w.body, AT)) == ([turned], [])
    actions.close_session(**w.by)
    (matter,) = list_annulled(w.body, AT)
    later = opened(w, AT + DAY)
    said = {"values": {"text": matter.text, "matter": matter.urn}, "parent": later.items.get(kind="general")}
    voted(w, later, AT + DAY, item=save_item(**said, **noting(w, later, AT + DAY)))
    assert ("«Cambia»" in matter.text, list_annulled(w.body, AT)) == (True, [])


def test_counts_somebody_from_when_she_was_there_and_gives_her_no_ballot_that_she_did_not_say(w):
    first, named = voted(w, w.session, AT), call_names(w, "Nominal", "yyyyyy")
    late = actions.note_arrival(holder=w.titulars[6], **w.by | {"at": AT + HOUR})
    correct(w, came=[w.titulars[6]], came_before=w.opening)
    saved(first, yes=7, is_unanimous=True)
    saved(named, yes=6, is_unanimous=False, is_approved=True)
    saved(late, is_struck=True)
    assert "Seats present: 7 of its 9" in read_act(w)
    correct(w, left=[w.titulars[6]], left_before=named.steps.get(kind="voting"))
    saved(named, is_unanimous=True)
    board = read_board(w.session)
    assert (board.quorum.present, board.last.kind) == (6, "result")
    kinds = each(offering.describe_for_script(board)["log"], "kind")
    assert kinds[6:12] == ["arrival", "opening", "voting", "result", "departure", "voting"]


def test_says_that_a_session_was_opened_without_quorum(w):
    actions.keep_intervention(attendee=w.arrivals[5].attendee, text="Nunca lo dijo.", **w.by)
    assert "So there was no quorum." in correct(w, wrong=w.arrivals[4:])
    assert "with a wrong count" in read_act(w)
    assert "Nunca lo dijo" not in read_act(w)
    assert read_board(w.session).past_quorum.startswith("There was no quorum: 4 of 9")
    actions.strike_step(step=w.opening, **w.by)


def test_unseats_a_substitute_whose_vote_falls_and_counts_without_her(w):
    named = nominate(w, w.seats[8], AT)
    actions.note_departure(attendee=w.arrivals[4].attendee, **w.by)
    actions.accredit_substitute(holder=named, vote=voted(w, w.session, AT), **w.by)
    actions.note_arrival(holder=named, **w.by)
    actions.note_arrival(holder=w.titulars[6], **w.by)
    after = voted(w, w.session, AT)
    assert "accreditation of" in correct(w, wrong=[w.arrivals[5]])
    saved(named, since=None)
    saved(after, yes=5, is_struck=False)
    assert read_floor(w.session).quorum.present == 5


def test_changes_nothing_until_its_consequences_are_confirmed_and_is_done_once(w):
    voted(w, w.session, AT)
    said = {"wrong": [w.arrivals[5]], "key": "k"}
    with in_silence(), pytest.raises(Unseen) as first:
        correct(w, **said, seen="")
    voted(w, w.session, AT)
    with pytest.raises(Unseen) as second:
        correct(w, **said, seen=first.value.digest)
    saved(w.arrivals[5], is_struck=False)
    assert correct(w, **said, seen=second.value.digest) == "\n".join(second.value.lines)
    stated(w.session, "vote-recounted", yes=5, present=5)
    later = voted(w, w.session, AT).steps.last()
    with in_silence():
        correct(w, **said)
        for step in (later, w.session.log.filter(kind="result").first()):
            actions.follow_correction(correction=w.session.log.get(key="k"), step=step, actor=w.keeper, at=AT)


def test_refuses_what_cannot_be_and_ends_with_the_act(w):
    for said, words, field in (
        ({}, "Tick what", None),
        ({"wrong": [w.opening]}, "no longer in this session", "wrong"),
        ({"wrong": w.arrivals[:1], "reason": " "}, "cannot be empty", "reason"),
        ({"left": w.titulars[:1]}, "since when", "left_before"),
        ({"came": w.titulars[:1], "came_before": w.opening}, "present at that moment already", "came"),
        ({"left": w.titulars[8:], "left_before": w.opening}, "not noted as present", "left"),
    ):
        with refused(words, field):
            correct(w, **said)
    with refused("Use «Correct the roll call»", "step"):
        actions.strike_step(step=w.arrivals[5], **w.by)
    with refused("(09:00, Agreement: ", "step"):
        actions.strike_step(step=agreed(w, w.session, AT).vote.steps.last(), text="Error.", **w.by)
    worlds_acts.approve(w, w.session, AT)
    correct(w, wrong=[w.arrivals[5]])
    assert not find_approval(find_act(w.session)).is_given
    worlds_acts.close(w, w.session, AT)
    acts.freeze_act(**w.by)
    with denied("addendum"):
        correct(w, wrong=[w.arrivals[4]])


def test_bounds_every_way_in_which_unknown_ballots_may_have_gone():
    for yes, no, abstain, voters in product(range(4), range(4), range(3), range(1, 8)):
        is_short = voters >= yes + no + abstain
        possible = [
            (a, b)
            for a, b, c in product(range(voters + 1), repeat=3)
            if a + b + c == voters and all(x >= y if is_short else x <= y for x, y in ((a, yes), (b, no), (c, abstain)))
        ]
        ends = [pick(possible, key=lambda one: one[0] - one[1]) for pick in (min, max)]
        assert verdict.bound_tally(voters, yes, no, abstain) == ends


@pytest.mark.slow
def test_takes_two_pages_from_the_console_and_is_told_in_public(w, client):
    actions.note_departure(attendee=w.arrivals[4].attendee, **w.by)
    voted(w, w.session, AT, question="La sede", item=w.session.items.get(kind="specific"))
    client.defaults["HTTP_ACCEPT_LANGUAGE"] = "es"
    client.force_login(w.keeper.user)
    address, console = w.session.address("roll"), w.session.address("console")
    assert address in client.get(console).text
    said = {"key": "k", "wrong": w.arrivals[5].key, "reason": "No vino."}
    asked = html.fromstring(client.post(address, said).text)
    assert "se anula" in asked.text_content()
    assert client.post(address, said | {"seen": asked.xpath("//button[@name='seen']/@value")[0]}).url == console
    actions.note_arrival(holder=w.titulars[4], **w.by)
    (again,) = html.fromstring(client.get(console).text).xpath("//form[@data-again]")
    client.post(console, dict(again.fields) | {"do": "vote"})
    holds(read_floor(w.session).open_vote, question="La sede", item=w.session.items.get(kind="specific"))
    client.logout()
    public = html.fromstring(client.get(w.session.address("live")).text)
    assert all(one in public.text_content() for one in ("No vino.", "se anula", "ve qué cambió"))
    assert any("A favor: 5" in one.text_content() for one in public.iter("s"))


def test_the_same_correction_is_not_made_twice(w):
    correct(w, wrong=[w.arrivals[-1]])
    with pytest.raises(Refused):
        correct(w, wrong=[w.arrivals[-1]])


def recount(w, vote, ballots="", **said):
    named = dict(zip(w.ids, map({"y": "yes", "n": "no", "a": "abstain"}.get, ballots), strict=False))
    step = actions.correct_vote(vote=vote, ballots=named, **{"reason": "Conté mal."} | said, **w.by)
    w.session.refresh_from_db()
    return "\n".join(tell_changes(read_floor(w.session), step))


@pytest.mark.postgres
def test_a_miscount_is_corrected_without_touching_what_was_agreed_since(w):
    first, later = agreed(w, w.session, AT), agreed(w, w.session, AT)
    actions.close_session(**w.by)

    told = recount(w, first.vote, "yyyyna")

    saved(first.vote, yes=4, no=1, abstain=1, method="roll-call", is_approved=True, is_recounted=True)
    assert read_floor(w.session).agreements == [first, later]
    stated(w.session, "vote-recounted", yes=4, no=1)
    for words in ("Its result stands.", "6 in favour, 0 against", "against (it was noted as: in favour)."):
        assert words in told
        assert words in read_act(w)
    assert "Conté mal." in read_act(w)
    assert len(recount(w, first.vote, "yyyyan").splitlines()) == 3  # the same totals, of other seats
    correct(w, wrong=[w.arrivals[5]])
    saved(first.vote, yes=4, no=0, abstain=1)


def test_a_count_that_turns_a_vote_annuls_it_with_what_rests_on_it_and_no_more(w):
    named = nominate(w, w.seats[8], AT)
    seating = voted(w, w.session, AT, question="La suplente")
    actions.accredit_substitute(holder=named, vote=seating, **w.by)
    fallen = actions.take_agreement(values={"text": "Se acredita."}, vote=seating, **w.by).agreement
    actions.note_arrival(holder=named, **w.by)
    later, lost = agreed(w, w.session, AT), count(w, "Secreta", "secret", totals={"yes": 2, "no": 5})

    assert "would be another" in recount(w, seating, "yynnnn")
    saved(fallen, is_struck=True)
    saved(named, since=None)
    saved(later.vote, yes=6, is_struck=False)
    assert "would be another" in recount(w, lost, totals={"yes": 3, "no": 3}, casting="yes")
    assert (read_board(w.session).annulled, read_floor(w.session).agreements) == ([seating, lost], [later])
    with refused("no longer in this session", None):
        recount(w, seating, "yyyyyy")
    actions.close_session(**w.by)
    assert len(list_annulled(w.body, AT)) == 2


def test_a_count_is_not_corrected_to_what_cannot_be_nor_after_the_act(w):
    vote, summed = voted(w, w.session, AT), count(w, "A mano", "totals", totals={"yes": 6})
    for which, said, words, field in (
        (vote, {"ballots": "yyyyyy"}, "stands already", None),
        (vote, {"ballots": "yyyn"}, "each member", "ballots"),
        (vote, {"ballots": "yyynnn"}, "It is a tie", "casting"),
        (vote, {"ballots": "yyyyyn", "reason": " "}, "cannot be empty", "reason"),
        (summed, {"totals": {"yes": 7}}, "add up to 7", "totals"),
    ):
        with refused(words, field):
            recount(w, which, **said)
    with in_silence(), pytest.raises(Unseen):
        recount(w, vote, "yyyyyn", seen="")
    saved(vote, yes=6, method="unanimity")
    worlds_acts.approve(w, w.session, AT)
    recount(w, vote, "yyyyyn")
    assert not find_approval(find_act(w.session)).is_given
    worlds_acts.close(w, w.session, AT)
    acts.freeze_act(**w.by)
    with denied("addendum"):
        recount(w, vote, "yyyynn")


@pytest.mark.slow
def test_a_vote_that_stands_in_a_published_act_is_not_counted_again(w, client):
    worlds_acts.close(w, first := w.session, AT)
    w.session = opened(w, AT + DAY)
    w.by = noting(w, w.session, AT + DAY)
    said = {"values": {"text": "El acta anterior", "matter": find_act(first).urn}}
    item = save_item(**said, parent=w.session.items.get(kind="general"), **w.by)
    vote = voted(w, w.session, AT + DAY, item=item, purpose="act")
    address, _said = open_link(client, w, "Corregir el conteo")
    acts.freeze_act(**noting(w, first, AT + DAY))
    assert address not in client.get(w.session.address("console")).text
    with translation.override("en"), denied("only an addendum"):
        recount(w, vote, "yyyyyyn")


def open_link(client, w, words):
    client.defaults["HTTP_ACCEPT_LANGUAGE"] = "es"
    client.force_login(w.keeper.user)
    console = html.fromstring(client.get(w.session.address("console")).text)
    address = console.xpath(f"//a[contains(., '{words}')]/@href")[0]
    return address, dict(html.fromstring(client.get(address).text).xpath("//main//form")[0].form_values())


@pytest.mark.slow
@pytest.mark.parametrize(("against", "says"), [(1, "se mantiene"), (4, "se anula")])
def test_a_count_takes_two_pages_forgives_a_second_click_and_is_told_in_public(w, client, against, says):
    agreement = agreed(w, w.session, AT)
    address, said = open_link(client, w, "Corregir el conteo")
    said |= {f"seat-{one}": "no" for one in w.ids[:against]} | {"reason": "No vi las manos."}
    asked = html.fromstring(client.post(address, said).text)
    assert says in asked.text_content()
    for _twice in range(2):
        assert client.post(address, said | {"seen": asked.xpath("//button[@name='seen']/@value")[0]}).status_code == 302
    client.logout()
    public = client.get(w.session.address("live")).text
    assert all(one in public for one in ("No vi las manos.", says, "6 a favor", "ve qué cambió"))
    assert address not in public
    assert ("en una corrección" in client.get(agreement.get_absolute_url()).text) == (against == 1)


@pytest.mark.slow
def test_totals_that_do_not_add_up_are_refused_with_what_was_typed(w, client):
    vote = count(w, "A mano", "totals", totals={"yes": 6})
    address, said = open_link(client, w, "Corregir el conteo")
    answer = client.post(address, said | {"no": "1", "reason": "No vi una mano."})
    assert (answer.status_code, "suman 7" in answer.text, "No vi una mano." in answer.text) == (422, True, True)
    said |= {"yes": "5", "no": "1", "reason": "No vi una mano."}
    client.post(address, said | {"seen": client.post(address, said).context["form"].digest})
    saved(vote, yes=5, no=1)


@pytest.mark.slow
def test_the_post_of_a_guest_is_corrected_in_the_open_until_the_act(w, client):
    guest = actions.note_arrival(capacity="guest", title="Jefa de Trasnporte", name="Ana Peres", **w.by).attendee
    actions.keep_intervention(attendee=guest, text="Faltan rutas.", **w.by)
    closing = actions.close_session(**w.by)
    address, said = open_link(client, w, "Corregir sus datos")
    assert client.post(address, said | {"reason": "Errata."}).status_code == 422
    for _twice in range(2):
        right = {"title": "Jefa de Transporte", "name": "Ana Pérez", "reason": "Errata."}
        assert client.post(address, said | right).status_code == 302
    client.logout()
    public = client.get(w.session.address("live")).text
    assert (public.count("Trasnporte"), public.count("Errata."), "Peres" in public) == (1, 1, False)
    assert ("Jefa de Transporte" in read_act(w), "Trasnporte" in read_act(w)) == (True, False)
    actions.strike_step(step=closing, **w.by)
    worlds_acts.close(w, reread(w.session), AT)
    acts.freeze_act(**w.by)
    with denied("addendum"):
        actions.correct_guest(attendee=guest, title="Otra", reason="Tarde.", **w.by)


def test_a_name_that_ends_with_a_full_stop_gets_no_second_one(w):
    put(w.arrivals[5].attendee, institution="Vecinas, A.C.")
    assert "Vecinas, A.C.\n" in correct(w, wrong=[w.arrivals[5]]) + "\n"
