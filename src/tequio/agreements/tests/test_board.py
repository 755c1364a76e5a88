"""What the board of pledges holds, counts and states."""

import json
from datetime import timedelta

from tequio.agreements import actions, papers, policies, queries
from tequio.agreements.forms import PledgeForm, PracticeForm
from tequio.agreements.lists import PLEDGES
from tequio.agreements.models import Pledge
from tequio.agreements.pacts.models import Pact
from tequio.agreements.pacts.queries import reading
from tequio.agreements.tests import worlds
from tequio.kit.canonical import hash_text
from tequio.people.tests.facts import stated
from tequio.people.tests.rows import clone, day, listed, put, reread, stored
from tequio.plans.tests import worlds as plans
from tests.refusals import refused


def test_each_step_has_its_state_and_its_office(world):
    steps, bodies = {"change", "delete", "publish", "withdraw"}, world.institutions
    for state, allowed in (
        ("draft", steps - {"withdraw"}),
        ("published", {"change", "withdraw"}),
        ("withdrawn", set()),
    ):
        pledge = Pledge(
            jurisdiction=world.jurisdiction,
            state=state,
            institution=bodies.monitoring,
            heir_of=bodies.monitoring,
            heir=bodies.culture,
        )
        for actor, hers in ((world.coordination, allowed), (world.liaison, set())):
            assert {one for one in steps if getattr(policies, f"can_{one}_pledge")(actor, pledge)} == hers
        assert bool(policies.can_report_practices(world.liaison, pledge)) is (state == "published")


def test_a_draft_changes_in_private_and_each_public_step_is_stated_once(world, by, at, printed):
    pledge = worlds.draft(world, at)
    papers.write_pledge_pdf(
        actions.WORKFLOW.change(item=pledge, values=worlds.letter(world, at, topic="Otro"), revision=0, **by)
    )
    actions.WORKFLOW.delete(item=clone(pledge), **by)
    for _twice in range(2):
        actions.WORKFLOW.publish(item=pledge, **by)
    actions.report_practice(pledge=pledge, number=2, progress="in-progress", actor=world.liaison, at=at)
    form = PracticeForm({"progress": "in-progress", "url": "https://example.org"}, practice=pledge.practices.last())
    assert form.is_valid()
    actions.report_practice(pledge=pledge, number=2, **form.arguments, actor=world.liaison, at=at + timedelta(1))
    actions.WORKFLOW.change(
        item=pledge, values=worlds.letter(world, at, signed_on=day(-1)), reason="Errata.", revision=1, **by
    )
    for _twice in range(2):
        actions.WORKFLOW.withdraw(item=pledge, reason="Se repite.", **by)
    text, digest = queries.write_text(Pledge.objects.get())
    assert [json.loads(text)[one] for one in ("institution", "signed_on", "signatory")] == [
        pledge.institution.urn,
        "2023-06-11",
        "Titular",
    ]
    assert json.loads(text)["practices"][1] == form.arguments | {"title": worlds.TITLES[1], "reported_on": "2023-06-13"}
    assert stated("agreements.pledge-published", "institution", "practices") == [(pledge.institution.urn, 2)]
    assert stated("agreements.practice-reported", "practice", "progress") == [(2, "in-progress")] * 2
    assert stated("agreements.pledge-corrected", "text", "why") == [(digest, hash_text("Errata."))]
    assert stated("agreements.pledge-withdrawn", "why") == [hash_text("Se repite.")]
    papers.write_pledge_pdf(reread(pledge))
    assert [(bool(one.header), bool(one.address)) for one in printed] == [(False, False), (True, True)]


def test_a_letter_may_reach_its_limits_and_one_letter_in_ten_is_a_typing_mistake(world, by, at, monkeypatch):
    monkeypatch.setattr(actions, "MOST_PRACTICES", 2)
    with refused("At most 2", "practices"):
        worlds.draft(world, at, practices=["a", "b", "c"])
    with refused("are the same", "practices"):
        worlds.draft(world, at, practices=["Padrón", "PADRON"])
    pledge = worlds.draft(world, at, practices=["Directorie", " ", "a" * 250], stated=2)
    key = pledge.practices.first().key
    for titles, keeps in ((["Directorio"], [True]), (["Directorios", "Directorio"], [False, True])):
        actions.WORKFLOW.change(item=pledge, values=worlds.letter(world, at, practices=titles), **by)
        assert [one.key == key for one in pledge.practices.all()] == keeps


def test_only_what_stands_in_the_place_is_counted_and_a_merged_institution_once(world, dataset, at):
    place, first = world.jurisdiction, worlds.published(world, at)
    done = put(first.practices.first(), progress="published", reported_on=at.date(), url=dataset.get_absolute_url())
    twin = clone(first.institution, name="Unida", merged_into=first.institution)
    merged, draft, withdrawn, foreign = (
        clone(done, pledge=clone(first, **one)).pledge
        for one in (
            {"institution": twin},
            {"state": "draft"},
            {"state": "withdrawn"},
            {"jurisdiction": world.elsewhere},
        )
    )
    assert [n for n, _label in PLEDGES.figures(place)] == [1, 3, 2, 1]
    assert [one.url for one in queries.cite_dataset(dataset)] == [one.get_absolute_url() for one in (first, merged)]
    assert [(one.pledge, one.body) for one in queries.public_practices()] == [
        (one, first.institution_id) for one in (first, first, merged, foreign)
    ]
    withdrawn.practices.update(progress="pending")
    assert {one: listed(PLEDGES, one, "progress", "stated") for one in queries.pledges_for(world.liaison, place)} == {
        first: ("in-progress", 2),
        merged: ("published", 1),
        withdrawn: ("pending", 1),
    }
    urns, source = [one.urn for one in (first, draft, withdrawn)], queries.findable_pledges()
    assert [one.urn for one in source.read(urns)] == list(source.under(first.urn)) == [first.urn]
    assert set(queries.resolve_urns(urns)) == {first.urn, withdrawn.urn}
    with refused("from this government's directory", "institution"):
        worlds.draft(world, at, institution=clone(first.institution, jurisdiction=world.elsewhere))
    clone(put(first.institution, ended_on=day()), name="Extinta")
    form = PledgeForm(jurisdiction=place, pledge=draft)
    assert (set(form.fields["institution"].queryset), "reason" in form.fields) == (
        set(vars(world.institutions).values()),
        False,
    )


def test_only_a_public_commitment_of_the_place_is_cited_or_joined(db, at):
    world = plans.nuevo_leon(at)
    place, lab = world.jurisdiction, world.lab
    lab.plan = world.plan
    cited = worlds.published(world, at, commitment=lab)
    assert (
        json.loads(queries.write_text(reread(cited))[0])["commitment"]
        == listed(PLEDGES, cited, "commitment")
        == lab.urn
    )
    assert [queries.count_pledges(place, one)["practices"] for one in (lab, world.sheet)] == [2, 0]
    for row, wrong in (
        (lab, {"state": "withdrawn"}),
        (lab.plan, {"state": "withdrawn"}),
        (lab.plan, {"jurisdiction": clone(place, slug="sonora")}),
    ):
        right = stored(row, wrong)
        put(row, **wrong)
        assert lab not in [
            *reading.commitments_to_join(place),
            *PledgeForm(jurisdiction=place).fields["commitment"].queryset,
        ]
        assert not reading.milestones_to_back(Pact(jurisdiction=place, commitment=lab)).filter(commitment=lab)
        with refused("public commitments", "commitment"):
            worlds.draft(world, at, commitment=lab)
        put(row, **right)
