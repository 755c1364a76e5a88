"""What each change of a dataset or a version saves, states, and leaves alone."""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import date, timedelta

import pytest

from tequio.catalogue import actions
from tequio.catalogue.models import Dataset, Series
from tequio.catalogue.policies import datasets as policies
from tequio.catalogue.queries.signed import hold_against_record
from tequio.catalogue.queries.texts import find_last_number, write_contents, write_description
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_rows import (
    AT,
    DAY,
    TODAY,
    add_dataset,
    add_decoys,
    add_upload,
    add_version,
    assert_has,
    assert_saved,
    change,
    digest,
    list_facts,
)
from tequio.files.models import Blob
from tequio.people.models import Institution
from tequio.record import queries as record
from tests.refusals import refused


def publish(nl, dataset, at=AT, **more):
    draft = add_version(dataset, None, {"a": {}}, **more)
    return actions.publish_version(version=draft, note=" Junio. ", actor=nl.coordination, at=at)


def test_a_description_is_tidied_and_held_to_its_limits(nl):
    words, groups = [f"{one:060}" for one in range(20)], ["older-persons", "domestic-workers"]
    Series.objects.create(jurisdiction=nl.sonora, title="Foros")
    made = worlds.draft(
        nl, AT, keywords=words, groups=groups[::-1], sex_plan="Ya.", covers_from=TODAY, covers_to=TODAY, series="Foros"
    )
    assert_saved(made, keywords=words, groups=groups, sex_plan="", created_at=AT)
    assert made.series.jurisdiction == nl.jurisdiction
    for field, wrong in (
        ("keywords", [*words, "a"]),
        ("keywords", ["a" * 61]),
        ("title", " "),
        ("covers_to", TODAY - DAY),
    ):
        with refused("", field):
            actions.change_dataset(dataset=made, values={field: wrong}, **nl.by)
    actions.change_dataset(
        dataset=made, values={"by_sex": "no", "sex_plan": "Ya.", "series": ""}, reason="No.", **nl.by
    )
    assert_saved(made, sex_plan="Ya.", revision=1, reason="", due_on=None)
    assert (Series.objects.get().jurisdiction, list_facts(made)) == (nl.sonora, [])
    assert_has(json.loads(write_description(made)[0]), groups=groups, has_gender_focus=None, institution=nl.culture.urn)


def test_publishing_numbers_a_version_lists_its_institution_and_cites_its_files(nl):
    body, heir = (
        Institution.objects.create(jurisdiction=nl.jurisdiction, name=one, sector="government", is_listed=False)
        for one in "AB"
    )
    dataset = add_dataset(body, state="draft", frequency="weekly")
    version = publish(nl, dataset, quality={"a": 1}, changes={"added": 1, "columns_removed": ["b"]})
    assert_saved(version, number=1, standing="published", note="Junio.", published_at=AT)
    assert_saved(dataset, state="published", current=version, updated_at=AT, due_on=date(2023, 6, 19))
    assert_has(
        json.loads(write_contents(version)[0]), number=1, rows=6, note="Junio.", quality={"a": 1}, changes={"added": 1}
    )
    assert_has(list_facts(dataset)[0], number=1, rows=6, due_on="2023-06-19")
    assert all(one.sha256.encode() in bytes(record.feed()[0].entry) for one in version.distributions.all())
    actions.change_dataset(
        dataset=dataset, values={"frequency": "daily"}, institution=heir, reason="Pasó.", **nl.by_coordination
    )
    assert_has(list_facts(dataset)[1], why=digest("Pasó."), due_on="2023-06-13")
    assert {body, heir} < set(Institution.objects.listed())
    for stored, last in ((None, 1), (5, 5)):
        change(version, number=stored)
        assert find_last_number(dataset) == last


def test_withdrawals_are_stated_once_and_leave_the_newest_version_that_stands(nl):
    dataset = add_dataset(nl.culture, frequency="weekly")
    _first, second, third = (publish(nl, dataset, AT + one * DAY) for one in (-2, -1, 0))
    for _twice in range(2):
        actions.withdraw_version(version=third, reason="Mal.", **nl.by)
    assert_saved(third, standing="withdrawn", reason="Mal.")
    assert_saved(dataset, current=second, updated_at=AT - DAY, due_on=date(2023, 6, 18))
    assert_has(list_facts(dataset)[-1], number=3, current=2, due_on="2023-06-18")
    assert hold_against_record(dataset, third).unlike == []
    for _twice in range(2):
        actions.WORKFLOW.withdraw(item=dataset, reason="Sobra.", **nl.by)
    assert_saved(dataset, state="withdrawn", reason="Sobra.", due_on=None, revision=1)
    signed = hold_against_record(dataset, second)
    assert (signed.unlike, signed.entry.stated.data["number"], len(list_facts(dataset))) == ([], 2, 5)


def test_whatever_differs_from_the_record_is_noticed(nl):
    version = publish(nl, add_dataset(nl.culture), AT + timedelta(microseconds=1500))
    of_dataset = {"title": "Otro", "state": "withdrawn", "current": None, "due_on": TODAY, "reason": "Otra."}
    of_version = {"rows": 7, "standing": "withdrawn", "published_at": AT, "reason": "Otra."}
    for row, values in ((version.dataset, of_dataset), (version, of_version)):
        for name, value in values.items():
            before = getattr(row, name)
            change(row, **{name: value})
            assert len(hold_against_record(version.dataset, version).unlike) == 1, name
            change(row, **{name: before})


def test_the_same_rows_count_after_half_a_period_and_erased_ones_never(nl):
    dataset = add_dataset(nl.culture, due_on=TODAY + 7 * DAY)
    add_version(dataset, 1, cells="older")
    add_version(dataset, 2, cells="same")
    add_version(add_dataset(nl.other), cells="leak", standing="erased")
    add_version(add_dataset(nl.foreign), cells="older", standing="erased")

    def may_publish(cells, **more):
        return bool(policies.can_publish_version(nl.liaison, add_version(dataset, None, cells=cells, **more)))

    assert [may_publish("same", created_at=AT + one * DAY) for one in (3, 4)] == [False, True]
    assert (may_publish("older"), may_publish("same", columns={"a": {}}), may_publish("leak")) == (True, True, False)
    dataset.due_on = None
    assert not may_publish("same", created_at=AT + 99 * DAY)


@pytest.mark.parametrize(
    ("policy", "standings", "outlasts_dataset"),
    [
        (policies.can_publish_version, ["draft"], False),
        (policies.can_discard_version, ["draft"], True),
        (policies.can_describe_columns, ["draft", "published"], False),
        (policies.can_withdraw_version, ["published"], False),
        (policies.can_erase_version, ["published", "withdrawn"], True),
    ],
)
def test_what_is_done_with_a_version_follows_its_standing(nl, policy, standings, outlasts_dataset):
    version = add_version(add_dataset(nl.merged), None)
    assert [
        one
        for one in ("draft", "published", "withdrawn", "erased")
        if policy(nl.liaison, change(version, standing=one))
    ] == standings
    assert not policy(nl.other_liaison, change(version, standing=standings[0]))
    version.dataset.state = "withdrawn"
    assert bool(policy(nl.liaison, version)) == outlasts_dataset


def test_only_a_draft_is_deleted_with_its_bytes_and_only_a_published_dataset_withdrawn(nl):
    draft, *others = add_decoys(nl)
    public = add_dataset(nl.culture)
    for policy, allowed in ((actions.WORKFLOW.can_delete, draft), (actions.WORKFLOW.can_withdraw, public)):
        assert [one for one in (draft, *others, public) if policy(nl.liaison, one)] == [allowed]
        assert not policy(nl.other_liaison, allowed)
    assert not policies.can_draft_datasets(nl.stranger, nl.jurisdiction)
    assert not policies.can_set_rules(nl.liaison, nl.jurisdiction)
    stored, sent = (Blob.objects.create(sha256=digest(one), size=1) for one in "ab")
    add_version(draft, None).distributions.update(blob=stored)
    add_upload(draft, "waiting", blob=sent)
    series = Series.objects.create(jurisdiction=nl.jurisdiction, title="Foros")
    Dataset.objects.update(series=series)
    actions.WORKFLOW.delete(item=draft, **nl.by)
    assert (Blob.objects.count(), Dataset.objects.count()) == (0, 3)


def test_a_successor_gets_what_stands_and_versions_keep_their_credit(nl):
    public, (draft, withdrawn, _foreign) = add_dataset(nl.culture), add_decoys(nl)
    unrelated = add_dataset(nl.institutions.monitoring)
    made = [add_version(public, 1, publisher=nl.merged), add_version(public, 2), add_version(public, None)]
    for one in (public, draft, withdrawn, unrelated):
        actions.pass_on_dataset(dataset=one, bequest=nl.bequest, **nl.by_coordination)
    assert_saved(public, institution=nl.other, revision=1, reason=nl.bequest.reason)
    assert_saved(draft, institution=nl.other, reason="")
    assert (Dataset.objects.filter(institution=nl.other).count(), list_facts(draft)) == (2, [])
    assert_has(*list_facts(public), text=write_description(public)[1], why=digest(public.reason))
    for version, author in zip(made, (nl.merged, nl.culture, nl.other), strict=True):
        assert_saved(version, author=author)


def test_corrected_words_reach_the_drafts_that_had_the_old_ones(nl):
    dataset, said = add_dataset(nl.culture), {"a": {"title": "Monto", "unit": "x" * 80}}
    older, version = (add_version(dataset, one, {"a": {}}) for one in (1, 2))
    waiting, other = (add_version(one, None, {"a": {"unit": "pesos"}}) for one in (dataset, add_dataset(nl.culture)))
    actions.describe_columns(version=version, words=said, reason="Faltaba.", **nl.by)
    found = [one.columns.values_list("title", "unit").get() for one in (older, version, waiting, other)]
    assert found == [("", ""), ("Monto", "x" * 80), ("Monto", "pesos"), ("", "pesos")]
    assert_saved(version, reason="Faltaba.")
    assert_saved(dataset, revision=1)
    assert_has(*list_facts(dataset), number=2, why=digest("Faltaba."))
    with refused("no column “b”"):
        actions.describe_columns(version=version, words={"b": {}}, **nl.by)


@pytest.mark.parametrize(("standing", "kind", "role"), [("published", "string", ""), ("withdrawn", "integer", "sex")])
def test_a_new_version_inherits_the_words_of_the_last_and_of_later_drafts(nl, tmp_path, standing, kind, role):
    dataset, words = add_dataset(nl.culture), {"title": "Tema", "unit": "casos", "role": "key"}
    for number in (1, None):
        add_version(dataset, number, {"tema": {"description": "Vieja."}}, standing=standing if number else "draft")
    add_version(dataset, 2, {"tema": words, "sexo": {"kind": kind}, "gone": {}}, standing=standing)
    for one, unit in ((dataset, "días"), (dataset, "horas"), (add_dataset(nl.culture), "ajena")):
        add_version(one, None, {"tema": {"unit": unit}})
    prepared = replace(worlds._copy_version(worlds.REQUESTS, tmp_path, None, worlds.Asked()), changes={"added": 1})
    version = actions.keep_version(dataset=dataset, prepared=prepared, **nl.by)
    assert_saved(version, rows=6, source_sha256=digest(worlds.REQUESTS), changes={"added": 1}, created_at=AT)
    assert_saved(version.columns.get(name="tema"), title="Tema", description="", unit="horas", role="key")
    assert (version.columns.get(name="sexo").role, len(version.quality["scores"])) == (role, 4)
