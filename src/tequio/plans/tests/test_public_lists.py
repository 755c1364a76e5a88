"""What programs, the search, followers and desks are told of plans: what is public, or their own."""

from __future__ import annotations

from dataclasses import astuple
from datetime import timedelta

import pytest
from django.urls import reverse

from tequio.kit.actor import SYSTEM
from tequio.people.models import Jurisdiction
from tequio.people.tests.rows import rewrite
from tequio.people.tests.worlds import STRANGER
from tequio.planreader import draft as reader
from tequio.plans import actions, cli, policies, queries
from tequio.plans.actions._building import build_commitment
from tequio.plans.models import Commitment, Template, Term
from tequio.plans.papers import workbook
from tequio.plans.queries.findable import findable_plans
from tequio.plans.tests.worlds_full import HERE, JUNE, MARCH, cells, show


@pytest.mark.parametrize(
    ("plan_state", "lab_state", "count"),
    [("published", "published", 3), ("published", "withdrawn", 1), ("withdrawn", "published", 0)],
)
def test_nothing_is_told_of_what_is_withdrawn_or_below_it(world, plan_state, lab_state, count):
    rewrite(world.sheet, state="draft")
    plan, lab, leaf = (
        rewrite(world.plan, state=plan_state),
        rewrite(world.lab, state=lab_state),
        world.lab.milestones.first(),
    )
    urns, source, is_shown = [plan.urn, lab.urn, leaf.urn], findable_plans(), count == 3
    subjects = list(zip(urns, [plan.urn, lab.urn, lab.urn], strict=True))[:count]
    assert [(one.urn, one.subject) for one in source.read(urns)] == subjects
    assert [(urn, one.subject) for urn, one in queries.resolve_urns(urns).items()] == subjects
    assert list(source.every())[:3] == urns[:count]
    assert [len(list(source.under(one))) for one in urns] == [24, 8, 0]
    assert queries.urns_within(urns) == {plan.urn: [lab.urn] * is_shown}
    assert [one.urn for one in queries.offer_commitments(plan.urn)] == [lab.urn] * is_shown
    versions = [one.publications.get() for one in (plan, lab)]
    assert set(queries.versions_of_public_texts()) == set(filter(queries.is_public, versions)) == set(versions[:count])
    assert queries.publication_behind(versions[0].sha256) == versions[0]
    assert policies.is_public(lab) == bool(queries.public_since(lab)) == is_shown
    assert len(queries.list_cited_versions(world.jurisdiction)) == is_shown
    assert len(cli.text_files(plan)) == 1 + (lab_state == "published")


def test_things_are_found_by_their_words_and_in_their_place(rich):
    full, here, far = show(rich.full), rich.jurisdiction, rich.elsewhere
    show(rewrite(rich.sheet, plan=rich.far_plan))
    plan, found, leaf = findable_plans().read([rich.plan.urn, full.urn, rich.leaves[2].urn])
    assert {
        "(problem)",
        "Pozos",
        "Agua Potable",
        "Personas adultas mayores",
        "Ahorrar",
        "Reparar",
        "Tapar",
        here.name,
    } < set(found.text.split("\n"))
    assert (plan.text, leaf.text) == (f"{rich.plan.description}\n{rich.plan.forum}", "Conocer\nActa")
    assert (list(queries.plans_of(here, STRANGER)), list(queries.commitments_of(here, STRANGER))) == (
        [rich.plan],
        [full],
    )
    assert [len(queries.offer_commitments(one.urn)) for one in (rich.plan, full, here)] == [1, 1, 0]
    assert queries.commitments_called(["POZOS", "Luz"], among=Commitment.objects.all()) == {"POZOS": full}
    assert [
        queries.commitment_called(*where, "agua") for where in ((None, here), (None, far), (rich.far_plan, here))
    ] == [full, None, None]
    assert not queries.list_cited_versions(far)
    town = Jurisdiction.objects.create(name="Ures", slug="ures", level="municipality", parent=rewrite(far, parent=here))
    assert [len(queries.list_cited_versions(one)) for one in (town, town.parent)] == [2, 2]
    full.parties.filter(section="government").delete()
    assert queries.institution_of(rewrite(full, author=rich.water)) == "Agua Potable"


def test_programs_narrow_plans_commitments_and_versions(rich, client):
    review = actions.open_review(thing=rich.full, **rich.by)
    actions.publish_plan(plan=rich.plan, **rich.by)
    full, far = show(rich.full), show(rewrite(rich.sheet, plan=rich.far_plan))

    def ask(what, **asked):
        return client.get(f"/api/v1/{what}", asked).json()["items"]

    assert [len(ask("plans", on=f"2023-{day}")) for day in ("02-28", "03-01", "06-01", "06-02")] == [1, 2, 2, 1]
    (plan,) = ask("plans", jurisdiction=rich.jurisdiction.public_id)
    assert (plan["start"], plan["end"], plan["forum"]) == ("2022-01-01", "2024-12-31", rich.plan.forum)
    for name, one in (
        ("jurisdiction", rich.elsewhere),
        ("plan", rich.far_plan),
        ("institution", rich.institutions.participation),
    ):
        assert [row["title"] for row in ask("commitments", **{name: one.public_id})] == [far.title]
    (row,) = ask("commitments", goal=6)
    assert (row["start"], row["end"], cells(row["sdgs"])) == ("2023-03-01", "2023-06-01", ["6|", "16|16.6"])
    assert cells(row["parties"]) == [f"government|lead|Agua Potable|{rich.water.urn}|Redes", "other||Pipas|None|"]
    assert [one["kind"] for one in ask("versions", plan=rich.plan.public_id)] == ["published"]
    for found in (ask("versions", commitment=full.public_id), ask("reviews")):
        assert [(one["thing"], one["sha256"]) for one in found] == [(full.urn, review.publication.sha256)]
    actions.save_roadmap(commitment=full, rows=[], revision=None, reason="Sobra.", **rich.by)
    assert "phases" not in client.get(f"/api/v1/commitments/{full.public_id}").json()["text"]
    for one in (rich.plan, full):
        show(full)
        rewrite(one, state="withdrawn")
        assert not queries.public_reviews()


def test_a_desk_has_its_own_drafts_and_the_reviews_that_are_over(rich, at):
    plan, full, lab = rich.plan, rich.full, rich.lab
    rewrite(rich.sheet, plan=rich.far_plan).parties.update(institution=None)
    for one in (plan, full, rich.far_plan, rich.sheet):
        actions.open_review(thing=one, closes_on=at.date(), actor=SYSTEM, at=at)

    def owed(actor, days):
        when = at + timedelta(days=days)
        return {one.uid for one in queries.writing_duties(actor, when) + queries.newcomer_duties(actor, when)}

    drafts = {f"{lab.urn}#names", *(f"{one.urn}#draft" for one in (plan, full, lab))}
    assert (owed(rich.liaison, 1), owed(rich.coordination, 0)) == ({f"{lab.urn}#draft"}, drafts)
    assert owed(rich.coordination, 1) == drafts | {f"{plan.urn}#final", f"{full.urn}#final"}
    show(full)
    show(lab)
    assert owed(rich.coordination, 1) == set()


def test_terms_are_offered_while_in_force_or_chosen_and_forms_in_their_newest_version(rich):
    term, day = rewrite(Term.objects.in_scheme("policy-area")[0], valid_from=MARCH, valid_to=JUNE), timedelta(days=1)
    assert [term in queries.terms_of(term.scheme, on=on) for on in (MARCH - day, MARCH, JUNE, JUNE + day)] == [
        False,
        True,
        True,
        False,
    ]
    assert term in queries.terms_of(term.scheme, on=JUNE + day, chosen=(term.pk,))
    newest = Template.objects.create(code="plain", version=99, sections=[])
    assert (queries.templates()[0], queries.templates().count()) == (newest, 4)
    assert (
        build_commitment(reader.DraftCommitment(template="plain", place=HERE), [], plan=rich.plan, **rich.by).template
        == newest
    )


def test_a_plans_workbook_and_followers_get_only_its_own_public_commitments(rich, client, monkeypatch):
    monkeypatch.setattr(workbook, "write_workbook", lambda _plan, said: " ".join(one.title for one in said))
    plan, full = rich.plan, show(rich.full)
    far = show(rewrite(rich.sheet, plan=rich.far_plan))
    assert client.get(reverse("plans:plan_xlsx", args=["nl", plan.public_id, plan.slug])).content == b"Agua"
    assert queries.urns_within([plan.urn]) == {plan.urn: [full.urn]}
    assert list(queries.resolve_urns([plan.urn])) == [plan.urn]
    assert far.urn not in findable_plans().under(plan.urn)


@pytest.mark.slow
def test_the_newest_text_is_served_and_compared_with_the_one_before(rich, client):
    full = show(rich.full)
    for text in ("Uno", "Dos", "Tres"):
        actions.edit_section(
            commitment=full, key="text", values={"text": text}, revision=None, reason="Así.", **rich.by
        )
    args = ["nl", full.public_id, full.slug]
    assert client.get(reverse("plans:commitment_json", args=args)).json()["text"] == "Tres"
    (change,) = client.get(reverse("plans:version", args=[*args, 3])).context["changes"]
    assert [astuple(one) for one in change.pieces] == [("removed", "Dos"), ("added", "Tres")]
