"""What keeps a line of a publication plan, what a plan carries on, and who owes it."""

from __future__ import annotations

import json
from datetime import UTC, date, datetime

from tequio.catalogue.models import Dataset
from tequio.catalogue.planning import actions, forms, policies, queries
from tequio.catalogue.planning.lists import PUBLICATION_PLANS
from tequio.catalogue.planning.models import PlanDeadline, PublicationPlan
from tequio.catalogue.planning.slots import list_plan_duties
from tequio.catalogue.tests.worlds_planning import add_line, draft_plan
from tequio.catalogue.tests.worlds_rows import (
    AT,
    DAY,
    POINTS,
    SECOND,
    TODAY,
    add_dataset,
    add_decoys,
    add_version,
    assert_has,
    assert_saved,
    change,
    digest,
    list_facts,
    read_context,
    read_row,
)
from tests.refusals import refused

NEW_YEAR = datetime(2023, 1, 1, 6, tzinfo=UTC)  # in Monterrey


def add_plan(body, year=2023, **more):
    plan = PublicationPlan.objects.create(
        jurisdiction=body.jurisdiction, institution=body, year=year, **{"published_on": TODAY} | more
    )
    plan.lines.create(title=body.name, due_on=date(year, 5, 31), frequency="never", grounds="Ley.")
    return plan


def test_a_line_is_kept_by_the_first_version_that_stands_from_its_year_on(nl):
    plan, dataset, old = add_plan(nl.culture), add_dataset(nl.culture), add_dataset(nl.culture)
    for one in (dataset, old):
        add_version(one, published_at=NEW_YEAR - SECOND)
    add_version(dataset, 2, published_at=NEW_YEAR, standing="withdrawn")
    add_version(dataset, 3)
    add_version(dataset, 4, published_at=AT + DAY)
    for ago, named, cited in (
        (1, dataset, dataset.urn),
        (1, old, old.urn),
        (1, dataset, old.urn),
        (0, dataset, dataset.urn),
        (0, old, ""),
        (0, None, ""),
    ):
        plan.lines.create(due_on=TODAY - ago * DAY, dataset=named, cited=cited)
    found = queries.public_plans().get()
    assert [one.keeping for one in queries.judge_lines(found, TODAY)] == [
        "overdue",
        "late",
        "overdue",
        "overdue",
        "in-time",
        "in-time",
        "pending",
    ]
    assert_has(read_row(PUBLICATION_PLANS, found), kept_in_time=2, kept_late=1, pending=1, overdue=3)
    assert len(list_plan_duties(nl.liaison, AT)) == 4


def test_drafts_are_their_institutions_and_a_withdrawn_plan_is_only_named(nl):
    public, gone, foreign = add_plan(nl.culture), add_plan(nl.culture, withdrawal="No."), add_plan(nl.foreign)
    draft = add_plan(nl.culture, 2024, published_on=None, heir=nl.other, heir_of=nl.culture)
    for actor, drafts in ((nl.seat, []), (nl.monitoring, []), (nl.other_liaison, [draft]), (nl.coordination, [draft])):
        assert list(queries.plans_for(actor, nl.jurisdiction)) == [*drafts, public, gone]
    urns, source = [one.urn for one in (public, gone, draft)], queries.findable_plans()
    assert (list(queries.resolve_plan_urns(urns)), source.every()) == (urns[:2], [public.urn, foreign.urn])
    assert [(one.urn, one.text) for one in source.read(urns)] == [(public.urn, nl.culture.name)]
    for policy, allowed in (
        (actions.WORKFLOW.can_change, [public, draft]),
        (actions.WORKFLOW.can_withdraw, [public]),
        (actions.WORKFLOW.can_delete, [draft]),
    ):
        assert [one for one in (public, gone, foreign, draft) if policy(nl.coordination, one)] == allowed
    assert actions.begin_dataset(plan=draft, line=draft.lines.get(), **nl.by_other).institution == nl.other
    actions.WORKFLOW.delete(item=draft, **nl.by_other)
    assert (PublicationPlan.objects.count(), Dataset.objects.get().frequency) == (3, "never")
    assert not policies.can_draft_plans(nl.seat, nl.jurisdiction)
    assert not policies.can_set_deadline(nl.liaison, nl.jurisdiction)


def test_a_plan_comes_back_with_its_first_days_unless_another_took_its_year(nl):
    gone = add_plan(nl.culture, withdrawal="No.", published_on=TODAY - DAY)
    gone.lines.update(first_due_on=TODAY - DAY)
    other = draft_plan(nl, AT)
    with refused("has a plan for that year"):
        actions.WORKFLOW.restore(item=gone, reason="Sí va.", **nl.by)
    actions.WORKFLOW.delete(item=other, **nl.by)

    actions.WORKFLOW.restore(item=gone, reason="Sí va.", **nl.by)

    assert_saved(gone, withdrawal="", published_on=TODAY - DAY)
    assert gone.reason.endswith("y se volvió a publicar. Motivo: Sí va.")
    assert queries.public_plans().get().lines.get().first_due_on == TODAY - DAY


def test_each_change_of_a_public_plan_is_stated_once(nl):
    PlanDeadline.objects.create(jurisdiction=nl.sonora, month=5, day=5)
    plan, dataset = draft_plan(nl, AT), add_dataset(nl.merged)
    actions.remove_line(plan=plan, line=add_line(nl, plan, AT), **nl.by)
    first = add_line(nl, plan, AT, dataset=add_dataset(nl.culture, state="draft"))
    assert_saved(first, cited="", first_due_on=None)
    for _twice in range(2):
        actions.WORKFLOW.publish(item=plan, **nl.by)
    line = add_line(nl, plan, AT, "Faltaba.", dataset=dataset, due_on=TODAY, grounds=" Ley. ", frequency="daily")
    assert_saved(line, cited=dataset.urn, first_due_on=TODAY, grounds="Ley.", frequency="daily", title="Becas")
    actions.remove_line(plan=plan, line=first, reason="Sobra.", **nl.by)
    for _twice in range(2):
        actions.WORKFLOW.withdraw(item=plan, reason="Otro año.", **nl.by)
    assert_saved(plan, published_on=TODAY, due_on=date(2023, 1, 31), withdrawal="Otro año.", reason="Sobra.")
    assert plan.corrections[1] == {"day": "2023-06-12", "reason": "Sobra.", "removed": "Becas"}
    published, *later = list_facts(plan)
    assert_has(published, year="2023", institution=nl.culture.urn)
    assert [one["why"] for one in later] == list(map(digest, ("Faltaba.", "Sobra.", "Otro año.")))
    change(line, due_on=TODAY + DAY)
    assert_has(
        text := json.loads(queries.write_plan_text(plan)[0]), year=2023, published_on="2023-06-12", due_on="2023-01-31"
    )
    assert_has(*text["lines"], due_on="2023-06-13", first_due_on="2023-06-12", dataset=dataset.urn, grounds="Ley.")
    add_plan(nl.other)
    assert [draft_plan(nl, AT, year).year for year in (2015, 2023)] == [2015, 2023]


def test_a_plan_carries_on_the_last_one_that_stands(nl):
    last, public = add_plan(nl.merged, 2021), add_version(add_dataset(nl.culture)).dataset
    for body, year, withdrawal in (
        (nl.culture, 2020, ""),
        (nl.culture, 2022, "No."),
        (nl.other, 2022, ""),
        (nl.culture, 2024, ""),
    ):
        add_plan(body, year, withdrawal=withdrawal)
    for dataset in (public, add_dataset(nl.culture, state="withdrawn")):
        last.lines.create(due_on=date(2021, 6, 1), dataset=dataset, frequency="daily")
    planned, updated = draft_plan(nl, AT, start="last").lines.all()
    assert_saved(planned, title="Artes", due_on=date(2023, 5, 31), frequency="never", grounds="Ley.")
    assert_saved(updated, dataset=public, cited=public.urn)


def test_a_plan_of_the_datasets_takes_their_days_if_they_are_in_its_year(nl):
    draft, *_others = add_decoys(nl, frequency="never")
    soon, later = (add_dataset(nl.culture, due_on=one) for one in (TODAY, date(2024, 1, 1)))
    found = draft_plan(nl, AT, start="datasets").lines.values_list("dataset", "cited", "due_on", "frequency")
    end = date(2023, 12, 31)
    assert list(found) == [
        (soon.pk, soon.urn, TODAY, "annual"),
        (draft.pk, "", end, "never"),
        (later.pk, later.urn, end, "annual"),
    ]
    own, every = (forms.PlanForm(officer=one, year=2023) for one in (nl.liaison, nl.coordination))
    offered = [
        (one.initial["year"], one.initial["start"], one.fields["institution"].queryset.count()) for one in (own, every)
    ]
    assert offered == [(2024, "last", 1), (2023, "datasets", 5)]


def test_last_years_lines_are_owed_until_this_years_plan_is_public(nl):
    def owed(officer=nl.liaison):
        return sorted(str(one.due) for one in list_plan_duties(officer, AT))

    add_plan(nl.culture, 2021)
    add_plan(nl.culture, withdrawal="No.")
    add_plan(nl.culture, 2024, published_on=None)
    add_version(add_dataset(nl.other), published_at=NEW_YEAR - SECOND)
    add_version(add_dataset(nl.culture), published_at=NEW_YEAR)
    assert (owed(), owed(nl.other_liaison)) == ([], ["2023-01-31"])
    add_plan(nl.merged, 2022)
    add_plan(nl.other, heir=nl.culture, heir_of=nl.other)
    assert (owed(), owed(nl.seat)) == (["2022-05-31", "2023-01-31", "2023-05-31"], [])
    add_plan(nl.culture)
    assert owed() == ["2023-05-31"] * 2


def test_the_package_warns_of_all_that_the_platform_would_miss(nl):
    dataset = add_dataset(nl.culture, licence="reserved")
    older, current = add_version(dataset, 1, POINTS), add_version(dataset, 2)
    for version, counts in ((older, (4, 5)), (current, (0, 3))):
        told = read_context(f"{version.get_absolute_url()}paquete/")
        assert (len(told["warnings"]), len(told["members"])) == counts
        change(dataset, licence="cc0-1.0", unit="Datos")


def test_a_line_is_corrected_on_its_page_and_keeps_a_dataset_that_was_withdrawn(nl, client):
    add_plan(nl.culture, withdrawal="No.")
    plan = add_plan(nl.culture, 2022)
    assert forms.PlanForm(officer=nl.liaison, year=2023).initial["year"] == 2023
    line = change(plan.lines.get(), dataset=add_dataset(nl.culture, state="withdrawn"))
    typed = {"dataset": line.dataset_id, "due_on": "2022-07-01", "frequency": "daily", "revision": 0, "reason": "Mal."}
    client.force_login(nl.liaison.user)
    for _twice in range(2):
        assert (
            client.post(
                f"/nl/planes-de-publicacion/{plan.public_id}/conjuntos/{line.public_id}/cambiar/", typed
            ).status_code
            == 302
        )
    assert_saved(line, due_on=date(2022, 7, 1), revision=1)
    assert line.dataset.urn in client.get(f"/nl/planes-de-publicacion/{plan.public_id}/conjuntos.csv").text
