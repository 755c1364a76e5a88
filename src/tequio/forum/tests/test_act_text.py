"""The document of an act holds each fact of its session, for people and for programs."""

from __future__ import annotations

from tequio.formalities.tests.checks import AT, TODAY, each, holds, saved
from tequio.forum.acts import actions
from tequio.forum.acts.papers import votes
from tequio.forum.floor import actions as floor
from tequio.forum.floor.models import Vote
from tequio.forum.tests import halls, worlds_acts
from tequio.forum.tests.worlds_acts import read_draft, read_words
from tequio.forum.tests.worlds_bodies import nominate
from tequio.forum.tests.worlds_calling import lettered
from tequio.forum.tests.worlds_floor import agreed
from tequio.people.tests.rows import DAY, HOUR, clone, put

w = halls.sitting


def says(document, *expected):
    said = read_words(document)
    assert [one for one in expected if one not in said] == [], said
    assert sorted(expected, key=said.index) == list(expected)


def test_each_point_is_told_with_its_votes_agreements_and_accreditations(w):
    item, named = (
        put(lettered(w, w.session, AT, "Contrato"), presenter="Cultura"),
        nominate(w, w.seat, AT, title="Vocal"),
    )
    put(w.points["proposals"], is_withdrawn=True)
    terms = {"due_on": TODAY + DAY, "observations_until": TODAY + 2 * DAY, "responsible": w.seat.institution}
    first = agreed(w, w.session, AT, item=item, **terms)
    floor.accredit_substitute(holder=named, vote=first.vote, **w.by)
    floor.take_item(item=w.points["general"], **w.by)
    floor.keep_intervention(attendee=put(w.came[0], name="Persona Uno"), text="Pido.", about="eje", item=item, **w.by)
    second = floor.take_agreement(values={"text": "Se informa.\n\nY más."}, cites=[first], **w.by).agreement
    second.cites.add(clone(w.far.agreement, key="a", is_struck=True))
    floor.note_arrival(capacity="guest", title="Vecina", **w.by)
    actions.write_act(words={"closing": "Gracias.", w.points["agenda"].public_id: "Se leyó."}, **w.by)
    told = read_draft(worlds_acts.close(w, w.session, AT + HOUR))
    says(
        told,
        "First call. Issued on",
        "met to hold",
        "(withdrawn from the agenda)",
        "a) Contrato",
        "opened at 09:00",
        "as stated above",
        "It was withdrawn from the agenda.",
        "Se leyó.",
        "Point IV. ",
        "Point IV, letter a). Contrato\nPresented by: Cultura.",
        "was approved unanimously",
        "Agreement No. 1. Se aprueba",
        "received until",
        "Vocal was accredited",
        "Named by: Annex 1, Letter SC/12/2023",
        "letter a), taken up again",
        "Agreement No. 2. Se informa.\nY más.\nFor information, without a vote.\nIt cites: agreement No. 1.",
        "Vecina arrived, as: guest",
        "Point VI. ",
        "These minutes were read",
        "2 agreements were taken: No. 1 and No. 2.",
        "Gracias.",
        "closed at 10:00",
    )
    assert [one for one in ("“El acta”", "also attended", "In favour:", "were absent") if one in read_words(told)] == []
    holds(
        told, dated="2023-06-12", approved_by=w.session.votes.last().urn, quorum={"present": 3, "seats": 3, "needed": 2}
    )
    assert each(told["attendance"], "made_quorum") == [True, True, True, False]
    assert told["agenda"][4]["id"] == told["annexes"][0]["item"] == item.public_id
    assert told["interventions"] == [
        {"by": "Persona Uno, Titular 1 (Secretaría de Cultura)", "text": "Pido.", "about": "eje"}
    ]
    holds(told["agreements"][0], item=item.public_id, vote=first.vote.urn, responsible=w.seat.institution.urn)
    holds(told["agreements"][0], due_on="2023-06-13", observations_until="2023-06-14")
    holds(told["agreements"][1], cites=[first.urn], vote=None, number=2)
    retold = read_words(read_draft(put(w.session, is_retold=True)))
    assert [one for one in ("Issued on", "Vote, at", "At 09:00 Vecina") if one in retold] == []


def test_a_session_without_quorum_has_its_record_without_a_vote(w, monkeypatch):
    monkeypatch.setattr("tequio.forum.acts.papers.printing.write_pdf", lambda _told, **_more: b"%PDF-1.7\n")
    floor.strike_step(step=w.session.log.last(), **w.by)
    for one in w.came[1:]:
        floor.note_departure(attendee=one, **w.by)
    floor.note_arrival(holder=nominate(w, w.seat, AT, title="Vocal"), is_remote=True, **w.by)
    floor.declare_not_held(**w.by)
    put(w.session, first_call=w.far.session, short_notice="Urge.")
    act = actions.freeze_act(**w.by)
    saved(act, kind="not-held", title="Record that the I ordinary session, second call was not held")
    says(
        act.document,
        "Second call:",
        "reason: Urge.",
        "present: 1 of its 3; 2 are required. For lack of quorum",
        "absent: Secretaría de Participación; Vecinas por los Datos.",
        "also attended",
        "not yet accredited, attending remotely",
        "record is drawn up",
        "part of record",
    )
    above = read_words(act.document).partition("Signature sheet")[0]
    assert [above.count(one) for one in ("Titular 1", "Titular 2", "Agreements", "met to hold")] == [1, 0, 0, 0]


def test_a_result_is_worded_by_its_figures(w):
    for said, words in (
        ({"abstain": 1}, "approved by a majority of votes"),
        ({"no": 1}, "approved by a majority of votes"),
        ({"casting": "yes"}, "approved, after a tie, by the casting vote"),
        ({"casting": "no", "result": "rejected"}, "rejected, after a tie, by the casting vote"),
        ({"yes": 2, "no": 2, "result": "rejected"}, "a tie, so it was not approved"),
        ({"abstain": 3, "result": "rejected"}, "rejected, for want of the votes required"),
    ):
        assert votes.say_result(Vote(**{"result": "approved"} | said)) == words
    totals = {"yes": 3, "no": 2, "abstain": 1}
    vote = Vote(**totals, method="totals", casting="no")
    holds(votes.describe_vote(vote), totals=totals, casting="no", ballots=None)
    says({"blocks": votes.note_count(w.session, vote)}, "show of hands: in favour, 3; against, 2; abstentions, 1.")
