"""Which version of the rules binds, by what approval, and what is public of it and of a reform."""

from __future__ import annotations

from functools import partial

from tequio.formalities.tests.checks import (
    AT,
    TODAY,
    each,
    holds,
    in_silence,
    offered,
    rows_of,
    saved,
    stated,
    traced,
    unless,
)
from tequio.formalities.tests.worlds_signing import make_pdf
from tequio.forum.charter import actions, exports, forms, lists, policies, slots
from tequio.forum.charter.models import Charter
from tequio.forum.charter.queries import charters as queries
from tequio.forum.charter.queries import clauses, names
from tequio.forum.charter.queries.reforms import reform_document
from tequio.forum.charter.vocab import CharterState
from tequio.forum.tests import halls
from tequio.forum.tests.worlds_governance import begin_reform, draft_rules, enact_rules, propose_rules
from tequio.gatherings.tests import worlds as gatherings
from tequio.kit.canonical import encode_document
from tequio.people.tests.rows import DAY, clone, put, reread
from tests.refusals import refused

w = halls.ended


def test_each_state_of_a_version_allows_its_own_steps(w):
    for may, states in (
        (actions.CHARTER_WORKFLOW.can_change, ["draft"]),
        (actions.CHARTER_WORKFLOW.can_withdraw, ["proposed"]),
        (policies.can_enact_charter, ["proposed", "enacted"]),
        (policies.can_ask_signatures, ["proposed", "enacted"]),
    ):
        assert [one for one in CharterState.values if may(w.keeper, Charter(body=w.body, state=one))] == states
        assert not may(w.citizen, Charter(body=w.body, state=states[0]))


def test_one_version_at_a_time_is_written_proposed_and_withdrawn(w):
    with refused("of this body", "reform"):
        draft_rules(w, AT, reform=w.far.reform)
    said = {"title": "Reglas", "clauses": "Una.", "changes": "Todo.", "reform": clone(w.far.reform, body=w.body)}
    charter = draft_rules(w, AT - DAY, **said)
    with in_silence():
        actions.change_charter(charter=charter, values=said | {"revision": 0}, actor=w.keeper, at=AT - DAY)
    with refused("under way"):
        draft_rules(w, AT)
    charter = actions.CHARTER_WORKFLOW.publish(item=charter, **w.who)
    told = queries.charter_document(reread(charter))
    holds(told, **said | {"reform": said["reform"].urn}, dated_on="2023-06-12", number=1, state="proposed")
    stated(charter, "charter-proposed", number=1, text=encode_document(told)[1])
    with refused("under way"):
        draft_rules(w, AT)
    stated(actions.CHARTER_WORKFLOW.withdraw(item=charter, reason="Faltó.", **w.who), "charter-withdrawn")
    assert queries.find_earlier(draft_rules(w, AT)) is None


def test_only_a_standing_approval_of_a_closed_session_puts_rules_in_force(w):
    charter, waits = propose_rules(w, AT), partial(slots.offer_rules, w.body, AT)
    assert (each(waits(), "urn"), queries.find_approval(charter)) == ([charter.urn], None)
    unless(waits, charter, state="withdrawn")
    put(w.agreement.item, matter=charter.urn)
    assert (waits(), forms.EnactForm(charter=charter).initial["agreement"]) == ([], w.agreement)
    approval = partial(queries.find_approval, charter)
    unless(approval, w.agreement.vote, purpose="other", result="rejected", is_struck=True)
    unless(approval, w.agreement, is_struck=True)
    unless(approval, w.session, closed_at=None)
    enact = partial(actions.enact_charter, charter=charter, in_force_on=TODAY, agreement=w.agreement, **w.who)
    with refused("this body voted", "agreement"):
        enact(agreement=w.far.agreement)
    with refused("before the session", "in_force_on"):
        enact(in_force_on=TODAY - DAY)
    enact()
    with in_silence():
        enact()
    enact(in_force_on=TODAY + DAY, basis="En sesión.", reason="Errata.")
    told = queries.charter_document(reread(charter))
    holds(told, in_force_on="2023-06-13", agreement=w.agreement.urn, basis="En sesión.", reason="Errata.")
    stated(charter, "charter-enacted", on="2023-06-13")


def test_versions_come_into_force_in_their_order_even_on_one_day(w):
    first, second, third = (enact_rules(w, AT, TODAY + n * DAY, changes="Otras.") for n in (-1, 0, 0))
    move = partial(actions.enact_charter, basis="Otra.", reason="Errata.", **w.who)
    with refused("in their order", "in_force_on"):
        move(charter=first, in_force_on=TODAY + DAY)
    move(charter=second, in_force_on=TODAY)
    move(charter=third, in_force_on=TODAY + DAY)
    draft_rules(w, AT)
    assert each(queries.list_versions(w.body, TODAY, with_draft=False), "words") == [
        "In force from 13 June 2023 on",
        "In force since 12 June 2023",
        "Replaced on 12 June 2023",
    ]
    assert len(queries.list_versions(w.body, TODAY, with_draft=True)) == 4
    assert queries.rules_in_force(w.body) == queries.find_earlier(third) == second


def test_the_titulars_of_today_sign_and_all_of_them_must(w, monkeypatch):
    monkeypatch.setattr(exports, "write_rules", lambda *_said: make_pdf())
    clone(w.holder, capacity="substitute")
    clone(w.holder, ended_at=AT)
    put(w.seats[2], ends_on=TODAY - DAY)
    put(w.holder, name="Persona Dos")
    charter = actions.ask_signatures(charter=propose_rules(w, AT), **w.who)
    stated(charter, "charter-put-to-sign")
    first, second = charter.sheet.signatories.all()
    holds(second, title="Titular 2", name="Persona Dos", institution=w.seat.label)
    assert [queries.keeps_sheet(one, charter.sheet) for one in (w.liaison, w.far.keeper)] == [True, False]
    assert not policies.can_ask_signatures(w.keeper, charter)
    put(first, state="platform")
    put(second, state="declined")
    put(charter.sheet, state="complete", completed_at=AT)
    with refused("wait for all signatures", "agreement"):
        actions.enact_charter(charter=charter, in_force_on=TODAY, **w.who)
    assert reread(actions.CHARTER_WORKFLOW.withdraw(item=charter, reason="No.", **w.who)).sheet


def test_no_draft_is_listed_named_or_printed(w):
    charter, reform = clone(w.far.proposal, body=w.body), clone(w.far.reform, body=w.body)

    def panel(name):
        return slots.tell_rules(w.body, w.citizen, AT).told[name]

    for thing, listing, name, hidden in (
        (charter, lists.CHARTERS, "versions", {"state": "draft"}),
        (reform, lists.REFORMS, "reforms", {"is_public": False}),
    ):
        for ask in (partial(rows_of, listing, w.place), partial(names.resolve_urns, [thing.urn]), partial(panel, name)):
            unless(ask, thing, **hidden)
        unless(lambda urn=thing.urn: urn in names.findable_rules().every(), thing, **hidden)
    unless(partial(exports.print_reform, {"public_id": reform.public_id}), reform, is_public=False)
    unless(lambda: "reform" in forms.CharterForm(body=w.body).fields, reform, is_public=False)
    met = put(gatherings.session(w, AT, kind="meeting"), state="reported")
    away = w.far.jurisdiction
    unless(
        lambda: offered(forms.ReformForm(body=w.body), "meetings"), met, state="draft", kind="future", jurisdiction=away
    )
    with refused("this government's public meetings", "meetings"):
        begin_reform(w.far, AT, meetings=[met])


def test_a_reform_is_stated_whenever_it_changes_in_public(w):
    said = {"title": "Reforma", "considerations": "Urge.", "state": "presented", "revision": None}
    reform = begin_reform(w, AT - DAY, **said, topics="\n".join(["a" * 4000, *(f"Tema {n}" for n in range(99))]))
    traced(reform, "reform-drafted")
    with refused("At most 100", "topics"):
        actions.change_reform(reform=reform, values=said | {"topics": "Otro"}, **w.who)
    reform.topics.filter(number__gt=3).delete()
    gone = {"text": "", "proposal": "", "state": "open", "revision": None}
    put(actions.change_topic(reform=reform, number=2, values=gone, actor=w.keeper, at=AT - DAY), revision=1)
    assert each(reform.topics.all(), "number") == [1, 2]
    reform.topics.filter(number=2).delete()
    topic, by = {"text": "Foros", "proposal": "Dos.", "state": "taken"}, w.who | {"reform": put(reform, is_public=True)}
    saved(actions.change_topic(number=1, values=topic | {"revision": 1}, **by), revision=2, changed_on=TODAY)
    with in_silence():
        actions.change_topic(number=1, values=topic | {"revision": 2}, **by)
        actions.change_reform(values=said, **by)
    told = reform_document(actions.change_reform(values=said | {"title": "Otra", "state": ""}, **by))
    holds(told, title="Otra", considerations="Urge.", state="presented", topics=[topic])
    stated(reform, "reform-told", text=encode_document(told)[1])
    actions.REFORM_WORKFLOW.delete(item=put(reform, is_public=False), **w.who)
    assert not w.body.reforms.exists()


def test_short_titles_are_headings_and_only_changed_lines_are_compared():
    read = clauses.read_clauses("\n".join("Capítulo I ".ljust(n, "a") for n in (160, 161)))
    assert each(read, "is_heading") == [True, False]
    assert [len(list(clauses.compare_clauses(old, "a\nb\nc"))) for old in ("", "a\nb\nc", "a", "a\nx\ny")] == [
        0,
        0,
        1,
        2,
    ]
