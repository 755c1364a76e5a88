"""A work is private until it is reviewed, and so is each correction of it."""

from __future__ import annotations

from functools import partial

import pytest

from tequio.kit import clock
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Denied
from tequio.lab import actions, policies, queries, reactions, slots, views
from tequio.lab.charts.models import Chart
from tequio.lab.initiatives.models import Initiative
from tequio.lab.maps.models import Map
from tequio.lab.models import Work
from tequio.lab.pilots.models import Prototype
from tequio.lab.programme.models import Space
from tequio.lab.questions.models import Asking
from tequio.lab.stories.models import Story
from tequio.lab.tests import worlds
from tequio.lab.tests.worlds import INITIATIVE
from tequio.lab.tests.worlds_running import addressees, asking, context_of, manage, place_work, running
from tequio.people.tests.facts import facts, traces
from tequio.people.tests.rows import DAY, alter, read_columns
from tequio.people.tests.worlds import STRANGER
from tests.refusals import denied, refused


@pytest.fixture
def world(db, at):
    world = running(at)
    with clock.frozen(at):
        yield world


def test_a_draft_is_seen_by_the_coordination_only_while_it_waits(world, at):
    place, work = world.jurisdiction, worlds.draft(world, at, Initiative, world.citizen, **INITIATIVE)
    place_work(world, Initiative, jurisdiction=world.elsewhere, sent_at=at)

    def readers():
        return [
            one
            for one in (world.citizen, world.coordination, world.liaison, STRANGER)
            if queries.works_for(one, place, Initiative)
        ]

    assert (readers(), queries.resolve_works([work.urn]), list(queries.read_findable([work.urn]))) == (
        [world.citizen],
        {},
        [],
    )
    for action, by in (
        (partial(actions.WORKFLOW.publish, item=work), world.own),
        (partial(actions.WORKFLOW.publish, item=work), world.by),
        (partial(actions.recall_work, work=work), world.own),
        (partial(actions.WORKFLOW.withdraw, item=work), world.own),
        (partial(actions.WORKFLOW.delete, item=work), world.by),
    ):
        with pytest.raises(Denied):
            action(**by)
    for when in (at, at + DAY):
        manage(world, actions.send_work, work=work, actor=world.citizen, at=when)
    assert (readers(), read_columns(work, "sent_at sender"), len(traces(work, "lab.work-sent"))) == (
        [world.citizen, world.coordination],
        (at, world.citizen.user.pk),
        1,
    )
    second = place_work(world, Map, sent_at=at + DAY)
    assert [
        addressees(reactions.tell_reviewers, *one) for one in ((work, at), (work, at + DAY), (second, at + DAY))
    ] == [["coordinacion"], [], []]
    assert [addressees(reactions.tell_sender, one, at) for one in (work, second)] == [["ciudadania"], []]
    assert [[one.about for one in slots.list_reviews(who, at)] for who in (world.coordination, world.liaison)] == [
        [work.title],
        [],
    ]
    with denied("Only those who made"):
        actions.recall_work(work=work, **world.by)
    manage(world, actions.return_work, work=work, reason="Falta.")
    assert (readers(), read_columns(work, "objection")) == ([world.citizen], "Falta.")
    assert actions.send_work(work=work, **world.own).objection == ""
    actions.recall_work(work=work, **world.own)
    actions.WORKFLOW.delete(item=work, **world.own)
    assert [len(traces(work, f"lab.work-{one}")) for one in ("drafted", "returned", "recalled", "deleted")] == [1] * 4


def test_a_draft_from_which_another_work_comes_is_not_deleted(world, at):
    work = worlds.draft(world, at, Initiative, world.citizen, **INITIATIVE)
    place_work(world, Initiative, title="Pozos", origin=work)
    with refused("“Pozos” belongs to it"):
        actions.WORKFLOW.delete(item=work, **world.own)
    assert not traces(work, "lab.work-deleted")


@pytest.mark.slow
def test_a_correction_gathers_its_changes_and_is_published_whole(world, at):
    work = worlds.publish(world, at, Initiative, world.citizen, **INITIATIVE, credit="Ana.", outcome="Uno\nDos")
    assert facts("lab.work-published")[-1] == {"text": work.write_text()[1]}
    assert queries.cite_work(work).startswith("Ana. (2023). Alerta de fugas [")
    assert actions.send_work(work=work, **world.own).sent_at is None
    propose = partial(actions.WORKFLOW.change, item=work, reason="Errata.", **world.own)
    manage(world, propose, values={"title": "Otra"}, **world.own)
    assert propose(values={"title": work.title}).proposal == {}
    propose(values={"outcome": "Uno\nTres"})
    proposed = propose(values={"credit": "Eva"}, at=at + DAY)
    assert (read_columns(work, "credit outcome sent_at"), [one[1:] for one in queries.list_differences(proposed)]) == (
        ("Ana.", "Uno\nDos", at),
        [("Ana.", "Eva"), ("Dos", "Tres")],
    )
    for who, credit in ((world.citizen, "Eva"), (world.coordination, "Eva"), (world.liaison, "Ana.")):
        shown = context_of(views.show_work, asking(world, who), work.public_id)
        assert (shown["work"].credit, bool(shown["may_change"])) == (credit, credit == "Eva")
    assert propose(values={"licence": "MIT", "credit": "Otro"}, **world.by).credit == "Ana."
    actions.return_work(work=work, reason="Falta.", **world.by)
    assert policies.can_recall_work(world.citizen, actions.WORKFLOW.publish(item=work, **world.by))
    assert actions.send_work(work=work, **world.own).sent_at == at
    with refused("Somebody else saved"):
        propose(values={"title": "Otra"}, revision=proposed.revision)
    for _twice in range(2):
        work = manage(world, actions.WORKFLOW.publish, item=work, at=at + DAY)
    assert read_columns(work, "credit outcome licence reason published_at sent_at proposal") == (
        "Eva",
        "Uno\nTres",
        "MIT",
        "Errata.",
        at,
        None,
        {},
    )
    assert facts("lab.work-corrected")[1:] == [{"text": work.write_text()[1], "why": hash_text("Errata.")}]
    propose(values={"title": "Otra"})
    with denied("It cannot be deleted: it has been public"):
        actions.WORKFLOW.delete(item=work, **world.own)
    manage(world, actions.WORKFLOW.withdraw, item=work, reason="Sobra.")
    assert (read_columns(work, "reason credit sent_at proposal"), facts("lab.work-withdrawn")) == (
        ("Sobra.", "", None, {}),
        [{"why": hash_text("Sobra.")}],
    )
    actions.WORKFLOW.withdraw(item=work, **world.own)
    assert (read_columns(work, "reason"), len(facts("lab.work-withdrawn"))) == ("Sobra.", 1)
    with denied("was withdrawn"):
        actions.WORKFLOW.restore(item=work, reason="Vuelve.", **world.by)
    assert {str(one) for one in traces(work, "lab.work-drafted")} <= {"{}"}


def test_a_credit_goes_at_once_from_a_work_and_from_its_correction(world, at):
    make = partial(place_work, world, Initiative, author=world.citizen.user, credit="Ana")
    proposal = {"credit": "Eva", "reason": "Errata."}
    for work, sent in (
        (make(proposal=proposal, sent_at=at), None),
        (make(credit="", proposal=proposal | {"title": "Otra"}, sent_at=at), at),
        (make(state="draft"), None),
    ):
        for _twice in range(2):
            manage(world, actions.erase_credit, work=work, **world.own)
        assert (read_columns(work, "credit revision sent_at"), "Eva" in str(read_columns(work, "proposal"))) == (
            ("", 1, sent),
            False,
        )
    assert len(facts("lab.credit-erased")) == 1
    other = make(author=world.liaison.user)
    slots.erase_credit_again("lab.work-published", {"subject": other.urn, "at": at.isoformat()})
    slots.erase_credit_again("lab.credit-erased", {"subject": work.urn, "at": at.isoformat()})
    assert [one["credit"] for one in queries.list_personal_data(world.liaison.user)["works"]] == ["Ana"]
    teams = place_work(world, Prototype, pilot=world.pilot, author=world.citizen.user, state="draft")
    assert not policies.is_author(STRANGER, Work())
    slots.forget_author(world.citizen.user, world.citizen, at)
    assert (Work.objects.get(state="draft").pk, read_columns(other, "credit")) == (teams.pk, "Ana")


def test_drafts_are_few_and_only_what_stands_is_forked_and_counted(world, at, monkeypatch):
    monkeypatch.setattr(actions, "MOST_DRAFTS", 1)
    first, place = place_work(world, Map, summary="Pozos", credit="Ana"), world.jurisdiction
    fork = partial(actions.WORKFLOW.draft, kind=Map, jurisdiction=place, values={"title": "Mío"}, origin=first)
    made = [fork(**by) for by in (world.by, world.by, world.own)]
    assert read_columns(made[2], "title summary credit origin") == ("Mío", "Pozos", "", first.pk)
    assert made[2].public_data["origin"] == first.urn
    with refused("1 drafts already"):
        fork(**world.own)
    for origin in (made[0], world.pilot):
        with denied("cannot be copied"):
            fork(origin=origin, **world.by)
    assert not any(policies.can_draft_work(who, place, kind) for who, kind in ((STRANGER, Map), (world.liaison, Space)))
    newest = alter(made[0], state="published", published_at=at + DAY)
    place_work(world, Map, jurisdiction=world.elsewhere, author=world.citizen.user)
    assert [one.pk for one in queries.list_forks(first.pk)] == [newest.pk]
    front, own = (context_of(view, asking(world, world.citizen)) for view in (views.show_front, views.show_own_works))
    assert (
        front["newest"][0].pk,
        {one["noun"]: (one["count"], bool(one["new"])) for one in front["kinds"] if one["count"]},
    ) == (newest.pk, {"mapa": (2, True), "piloto": (1, False)})
    assert ([one.pk for one in own["page_obj"]], own["waiting"]) == ([made[2].pk, world.lab_team.pk], None)
    assert [len(slots.lead_to_own_works(one.user)) for one in (world.citizen, world.liaison)] == [2, 0]
    assert list(Story(jurisdiction=place).offer_rows("origin").filter(kind="mapa").order_by("pk")) == [
        first.work,
        newest.work,
    ]


def test_an_erasure_withdraws_what_is_left_empty_and_corrects_the_rest(world, at, monkeypatch):
    version, other = (worlds.publish_data(world, at, title=one) for one in ("Uno", "Dos"))
    make, bare = partial(place_work, world, credit="Ana"), Asking(version).get_absolute_url()
    chart, draft = (
        make(Chart, version=version, wish="tema=Ana", state=one, sent_at=at) for one in ("published", "draft")
    )
    moving = make(Chart, version=other, wish="tema=Luz", proposal={"version": version.pk, "reason": "Otra"}, sent_at=at)
    layers = [
        {"version": one.public_id, "style": "ranges", "column": "Ana", "label": "Ana"} for one in (version, other)
    ]
    foot = f"\n[cifra 2]: {Asking(other, 'tema=Luz').get_absolute_url()}"
    story = make(
        Story,
        text=f'[cifra 1]: {bare}?tema=Ana "Ana"{foot}',
        maps={"a": layers},
        objection="Ana",
        proposal={"summary": f"Ve ({bare}?tema=Ana)."},
    )
    drawn, clean = make(Map, layers=layers), make(Chart, version=other)
    for one in (chart, draft, story):
        one.versions.add(version)
    clean.versions.add(other)
    for most, titled in ((2, 2), (1, 1)):
        monkeypatch.setattr(queries, "MOST_CITING", most)
        assert [one.url for one in queries.cite_dataset(version.dataset) if one.number] == [
            one.get_absolute_url() for one in (story, chart)[:titled]
        ]
    assert (
        bool(policies.can_clear_works(world.coordination, version)),
        queries.list_findable_under(version.dataset.urn),
    ) == (False, [])
    version.standing = "erased"
    manage(world, actions.clear_work, work=drawn, version=version, is_repeated=True)
    slots.forget_version(version, False, world.coordination, at)
    assert [
        read_columns(one, "state wish credit sent_at proposal revision") for one in (chart, draft, moving, clean)
    ] == [
        ("withdrawn", "", "", None, {}, 1),
        ("draft", "", "Ana", None, {}, 1),
        ("published", "tema=Luz", "Ana", None, {}, 1),
        ("published", "", "Ana", None, {}, 0),
    ]
    left = [layers[0] | {"style": "one", "column": "", "label": ""}, layers[1]]
    assert read_columns(story, "state text maps objection proposal") == (
        "published",
        f"[cifra 1]: {bare}{foot}",
        {"a": left},
        "",
        {"summary": f"Ve ({bare})."},
    )
    assert read_columns(drawn, "layers") == left
    assert [one["why"] for one in facts("lab.work-withdrawn") + facts("lab.work-corrected")] == [
        hash_text(read_columns(story, "reason"))
    ] * 2
