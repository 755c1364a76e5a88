"""The institutions and posts that a draft names: listed with it, renamed, passed on, and deleted with it."""

from __future__ import annotations

import json
from datetime import date
from functools import partial

import pytest

from tequio.contributions import actions as contributions
from tequio.contributions import queries as contributed
from tequio.kit.policy import Denied
from tequio.people.actions import add_institution
from tequio.people.models import Institution
from tequio.people.tests.facts import fact_data, trace_row
from tequio.people.tests.rows import rewrite
from tequio.plans import actions, queries
from tequio.plans.actions._directory import Directory
from tequio.plans.models import ActionPlan, ImportedDocument
from tequio.plans.queries.held import find_open_rows
from tequio.plans.tests import worlds
from tequio.plans.tests.worlds_full import JUNE, show
from tequio.record import queries as record
from tests.refusals import denied


def unlisted(rich, name):
    return Institution.objects.with_unlisted().create(
        jurisdiction=rich.jurisdiction, name=name, sector="government", is_listed=False
    )


def test_only_whom_a_public_text_names_is_listed(rich):
    ally, author, other = (unlisted(rich, name) for name in ("Rastro", "Correos", "Bomberos"))
    rewrite(rich.full, author=author, state="published").shares.update(institution=ally)
    rich.lab.shares.create(institution=other)
    post = rewrite(rich.post, is_listed=False)
    new = queries.newcomers_of(rich.full)
    assert (set(new.institutions), new.posts, new.names) == ({rich.water, ally}, [rich.head], [])
    assert ["rastro" in queries.joiners(one) for one in (None, rich.elsewhere, rich.jurisdiction)] == [
        False,
        False,
        True,
    ]
    actions.save_roadmap(commitment=rich.full, rows=[], revision=None, reason="Sobra.", **rich.by)
    assert not rewrite(ally).is_listed
    actions.publish_plan(plan=rich.plan, **rich.by)
    assert [rewrite(one).is_listed for one in (rich.water, rich.head, ally, author, other, post)] == [True] * 4 + [
        False
    ] * 2
    new = queries.newcomers_of(rich.full)
    assert (new.institutions, new.posts) == ([], [])


def test_a_name_in_words_is_tied_once_the_directory_has_it(rich):
    public, far = show(rich.full), rewrite(rich.sheet, plan=rich.far_plan)
    rows = [
        public.parties.get(name="Pipas"),
        rich.lab.shares.create(name="PIPAS"),
        rich.lab.shares.create(name="Pipas", jurisdiction=rich.elsewhere),
        far.shares.create(name="Pipas"),
    ]
    body = add_institution(jurisdiction=rich.jurisdiction, name="Pipas", sector="private", is_listed=False, **rich.by)
    assert ([rewrite(one).institution for one in rows], rewrite(rows[1]).name) == ([None, body, None, None], "Pipas")
    assert queries.commitments_naming(rewrite(body, is_listed=True)) == [public]
    revisions = {actions.link_parties(commitment=public, **rich.by).revision for _twice in range(2)}
    assert (rewrite(rows[0]).institution, fact_data(public)["section"], len(revisions)) == (body, "parties", 1)


def test_rows_that_say_the_same_are_one_and_other_actors_join_no_directory(rich, at):
    sheet, culture = rich.sheet, rich.institutions.culture
    same = {"name": "agua potable"}
    rows = [
        same,
        same,
        *(same | {key: "lead"} for key in ("unit", "level", "role")),
        {"name": culture.name},
        {"name": "Pipas"},
    ]
    worlds.section(sheet, "other_actors", rich.coordination, at, rows=[rows])
    named = sheet.parties.filter(section="other").values_list("name", "institution")
    assert list(named.all()) == [("Agua Potable", rich.water.pk)] * 4 + [(culture.name, culture.pk), ("Pipas", None)]
    rewrite(rich.water, merged_into=culture)
    actions.update_party_names(commitment=sheet, **rich.by)
    assert list(named.all()) == [(culture.name, culture.pk)] * 4 + [("Pipas", None)]
    assert sheet.parties.filter(section="key-action").count() == 3
    rows = [
        {"name": "Ojo de Agua", "posts": [], "new_posts": ["Tesorería"]},
        {"name": "Director de Museos"},
        {"name": "Lic. Juana Pérez López"},
    ]
    worlds.section(sheet, "coresponsible", rich.coordination, at, rows=[rows])
    assert list(sheet.parties.filter(section="coresponsible").values_list("institution__sector", "posts__title")) == [
        ("civil-society", "Tesorería"),
        (None, None),
        (None, None),
    ]
    assert queries.newcomers_of(sheet).names == ["Director de Museos"]


def test_a_row_is_open_while_one_of_its_milestones_is(rich):
    full, culture, (first, second, activity) = rich.full, rich.institutions.culture, [one.pk for one in rich.leaves]
    rewrite(rich.water, merged_into=culture)
    full.shares.update(institution=culture)
    for settled, wanted in (
        ([first], {"government", "key-action", "party", "ally"}),
        ([first, second], {"government", "key-action", "ally"}),
        ([activity], {"government", "milestone", "party", "ally"}),
        ([first, second, activity], set()),
    ):
        assert {getattr(one, "section", one.role) for one in find_open_rows(culture, [full.pk], settled)} == wanted


def test_a_successor_takes_what_is_open_and_a_public_text_remembers_it(rich, at):
    full, heir, culture = rich.full, rich.institutions.participation, rich.institutions.culture
    told = {"succession": record.urn("succession", "0000000000"), "steps": [{"status": "stuck"}]}
    act = partial(
        actions.pass_on_commitment,
        commitment=full,
        settled=[rich.leaves[0].pk],
        successor=heir,
        day=JUNE,
        **told,
        **rich.by,
    )
    with pytest.raises(Denied):
        act(ended=rich.water, actor=rich.liaison)
    act(ended=rich.institutions.civil_society)
    rewrite(full, author=rich.water)
    act(ended=rich.water)
    now, lead = rewrite(full), full.parties.get(section="government")
    assert (now.author, now.is_inherited, now.revision, trace_row(full).data["on"]) == (
        heir,
        False,
        full.revision + 1,
        "2023-06-01",
    )
    assert (lead.name, lead.posts.get().institution) == (heir.name, heir)
    action = rewrite(show(full), author=None).key_actions.get()
    twin = full.parties.create(key_action=action, section="key-action", unit="Museos", institution=heir)
    action.parties.get(institution=culture).posts.add(rich.post)
    act(ended=culture)
    assert (
        action.parties.get(),
        twin.posts.count(),
        rich.leaves[0].parties.get().institution,
        rewrite(full).author,
    ) == (
        twin,
        1,
        culture,
        None,
    )
    told |= {"former": culture.urn, "successor": heir.urn, "since": "2023-06-01"}
    assert json.loads(full.publications.get().document)["inheritances"] == [told]
    assert (fact_data(full)["ended"], fact_data(full)["successor"], full.inheritances.get().until) == (
        culture.urn,
        heir.urn,
        date(2023, 5, 31),
    )


def test_only_what_no_other_draft_names_goes_with_a_draft(rich):
    ally, _nobodys = unlisted(rich, "Rastro"), unlisted(rich, "Correos")
    rich.full.shares.update(institution=ally)
    bodies, posts = queries.named_only_by([rich.full])
    assert (set(bodies), posts) == ({rich.water, ally}, [rich.head])
    rich.sheet.shares.create(institution=ally)
    rich.sheet.parties.create(institution=rich.water).posts.add(rich.head)
    assert queries.named_only_by([rich.full]) == queries.named_only_by([rich.lab]) == ([], [])


def test_a_document_waits_again_once_its_last_draft_is_deleted(rich, at):
    kept = ImportedDocument.objects.create(
        jurisdiction=rich.jurisdiction, body=b"a", uploaded_at=at, confirmed_at=at, plan=rich.plan, formats=[{}]
    )
    kept.commitments.set([rich.full, rich.lab])
    urn = rich.full.urn
    contributions.bring_comments(thing=urn, subject=urn, jurisdiction=rich.jurisdiction, texts=["Falta."], **rich.by)
    actions.delete_draft(commitment=rich.full, **rich.by)
    assert (rewrite(kept).confirmed_at, trace_row(rich.full).before) == (at, {"title": "Agua"})
    assert not contributed.begin_annex(urn, most=9).rows
    assert not Institution.objects.with_unlisted().filter(pk=rich.water.pk).exists()
    rewrite(rich.post, is_listed=False)
    actions.delete_draft(commitment=rich.lab, actor=rich.liaison, at=at)
    assert ImportedDocument.objects.values_list("confirmed_at", "plan", "formats").get() == (None, None, [])
    rewrite(kept, plan=rich.plan)
    rewrite(rich.far_plan, predecessor=rich.plan)
    with denied("delete or change that first"):
        actions.delete_plan(plan=rich.plan, **rich.by)
    rewrite(rich.far_plan, predecessor=None)
    actions.delete_plan(plan=rich.plan, **rich.by)
    assert (ActionPlan.objects.get(), trace_row(rich.plan).data) == (rich.far_plan, {"commitments": 1})


def test_an_acronym_finds_its_institution_and_a_title_the_one_party_that_has_that_post(rich):
    directory = Directory(rich.plan, **rich.by)
    assert directory.find_or_add_institution("Organismo Operador", "government", "AP") == rich.water
    assert [directory.split_post("jefatura", one) for one in (rich.full, rich.lab)] == [("jefatura", rich.water), None]
    rewrite(rich.water, merged_into=rich.institutions.culture)
    rewrite(rich.head, merged_into=rich.post)
    new = queries.newcomers_of(rich.full)
    assert (new.institutions, new.posts) == queries.named_only_by([rich.full]) == ([], [])
