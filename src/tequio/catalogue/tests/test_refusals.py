"""In the catalogue…"""

from __future__ import annotations

import uuid
from functools import partial

import pytest
from django.urls import reverse
from django.utils import translation

from tequio.catalogue import actions
from tequio.catalogue.ckan.fields import read_json
from tequio.catalogue.explorer.fields import Field
from tequio.catalogue.explorer.queries.reading import WishReader
from tequio.catalogue.explorer.vocab import Holds
from tequio.catalogue.inventory import actions as inventory
from tequio.catalogue.inventory.models import Holding
from tequio.catalogue.inventory.vocab import LONGEST_WANT
from tequio.catalogue.machines.actions import set_source
from tequio.catalogue.machines.forms import SourceForm
from tequio.catalogue.maps.queries import features
from tequio.catalogue.planning import actions as planning
from tequio.catalogue.route.actions import remove_step, save_step
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_checking import check_here, send_file
from tequio.catalogue.tests.worlds_inventory import draft_line, review_version, want_data
from tequio.catalogue.tests.worlds_machines import TUS
from tequio.catalogue.tests.worlds_planning import add_line, draft_plan
from tequio.catalogue.tests.worlds_route import add_step
from tequio.catalogue.tests.worlds_shelf import keep_apart
from tequio.catalogue.uploads import actions as uploads
from tequio.catalogue.uploads.actions import receiving
from tequio.catalogue.uploads.policies.receiving import require_offset
from tequio.catalogue.uploads.tasks import follow_dataset
from tequio.catalogue.uploads.views.pieces import PIECE
from tequio.catalogue.uploads.vocab import Stage
from tequio.catalogue.vocab import LARGEST_MOST_MB
from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.people.tests import worlds as people
from tests.refusals import denied, refused


@pytest.fixture
def world(db, settings, tmp_path, at):
    with clock.frozen(at):
        yield keep_apart(settings, tmp_path, at)


def locate(name, dataset, *more) -> str:
    return reverse(f"catalogue:{name}", args=["nl", dataset.public_id, *more])


def test_the_limit_on_files_has_its_bounds(world, at) -> None:
    limit = partial(actions.set_catalogue_rules, jurisdiction=world.jurisdiction, actor=world.coordination, at=at)
    for size in (0, LARGEST_MOST_MB + 1):
        with refused("a number from 1 to", "most_mb"):
            limit(most_mb=size)
    assert limit(most_mb=LARGEST_MOST_MB).most_mb == LARGEST_MOST_MB


def test_a_draft_names_only_known_groups_and_has_no_public_text(world, at) -> None:
    with refused("one of the options", "groups"):
        worlds.draft(world, at, groups=["nobody"])
    draft = worlds.draft(world, at)
    assert world.browser.get(locate("text", draft, draft.slug)).status_code == 404


def test_an_institution_of_another_place_gets_no_dataset_no_line_and_no_request(world, at) -> None:
    other = people.mexico(at)
    foreign = other.institutions.culture
    with denied("institution from this government's directory"):
        actions.change_dataset(
            dataset=worlds.draft(world, at), values={}, institution=foreign, actor=world.coordination, at=at
        )
    with refused("institution from this government's directory", "institution"):
        inventory.WORKFLOW.draft(
            kind=Holding,
            jurisdiction=world.jurisdiction,
            values={"title": "Foros", "institution": foreign},
            actor=other.liaison,
            at=at,
        )
    with refused("institution from this government's directory", "institution"):
        want_data(world, at, institution=foreign)


@pytest.mark.slow
def test_a_version_is_published_once_and_what_is_said_of_it_must_fit(world, at) -> None:
    dataset = worlds.published(world, at)
    with denied("published already"):
        actions.publish_version(version=dataset.current, **world.by)
    with refused("no column “edad”"):
        actions.describe_columns(version=dataset.current, words={"edad": {"unit": "años"}}, **world.by)
    with refused("Choose what you found", "complete"):
        review_version(world, dataset.current, at, complete=("", ""))
    with refused("If they are open, they exist", "exists"):
        draft_line(world, Holding, at, dataset=dataset, exists=False)


def test_a_line_of_the_inventory_needs_a_title_and_is_not_published_once_deleted(world, at) -> None:
    with refused("cannot be blank", "title"):
        draft_line(world, Holding, at, title=" ")
    line = draft_line(world, Holding, at)
    inventory.WORKFLOW.delete(item=line, **world.by)
    with refused("removed it meanwhile"):
        inventory.WORKFLOW.publish(item=line, **world.by)


def test_a_request_says_which_data_and_its_answer_what_was_decided(world, at) -> None:
    for title in (" ", "a" * (LONGEST_WANT + 1)):
        with refused("Say which data", "title"):
            want_data(world, at, title=title)
    with refused("what is decided", "outcome"):
        inventory.answer_want(want=want_data(world, at), outcome="maybe", text="Ya veremos.", **world.by)


def test_nothing_is_fetched_or_paused_without_a_whole_address(world, at) -> None:
    dataset = worlds.draft(world, at)
    with refused("Write the address", "url"):
        set_source(dataset=dataset, url="", hours=24, **world.by)
    with translation.override("en"):
        assert "full address" in SourceForm({"url": "example.org/a.csv", "hours": 24}, None).errors["url"][0]
    assert world.browser.post(locate("pause_source", dataset)).status_code == 404


def test_a_plan_is_of_a_near_year_and_lists_its_own_datasets_once_each(world, at, monkeypatch) -> None:
    monkeypatch.setattr(planning, "MOST_LINES", 1)
    for year in (planning.FIRST_YEAR - 1, 2025):
        with refused("to 2024", "year"):
            draft_plan(world, at, year)
    plan, own = draft_plan(world, at, 2024), worlds.draft(world, at)
    other = actions.draft_dataset(
        institution=world.institutions.participation, values={"title": "Foros"}, actor=world.other_liaison, at=at
    )
    add_line(world, plan, at, dataset=own)
    for values, words, field in (
        ({"dataset": other}, "dataset of this institution", "dataset"),
        ({"dataset": own}, "has this dataset already", "dataset"),
        ({"title": " "}, "what it will be called", "title"),
        ({}, "at most 1 datasets", None),
    ):
        with refused(words, field):
            add_line(world, plan, at, **values)


def test_a_step_of_the_route_needs_a_name_and_is_not_changed_once_removed(world, at) -> None:
    with refused("Write something", "title"):
        add_step(world, at, title=" ")
    step = {"jurisdiction": world.jurisdiction, "code": add_step(world, at).code, "actor": world.coordination, "at": at}
    remove_step(**step)
    with refused("no longer in the route"):
        save_step(values={"title": "Otra revisión"}, **step)


def test_an_upload_has_no_report_before_its_check_and_goes_with_its_dataset(world, at) -> None:
    upload = send_file(world, worlds.draft(world, at), at)
    assert world.browser.get(locate("upload_report", upload.dataset, upload.public_id)).status_code == 404
    actions.WORKFLOW.delete(item=upload.dataset, **world.by)
    with denied("dataset was deleted"):
        uploads.cancel_upload(upload=upload, **world.by)


@pytest.mark.slow
def test_decisions_about_a_file_name_only_its_own_columns_and_sheets(world, at) -> None:
    upload = check_here(send_file(world, worlds.draft(world, at), at), at)
    with refused("does not say what to do"):
        uploads.decide_upload(upload=upload, decisions=[{"column": "sexo"}], **world.by)
    with refused("no column “edad”"):
        uploads.decide_upload(upload=upload, decisions=[{"column": "edad", "do": "drop"}], **world.by)
    with refused("one of its sheets", "sheet"):
        uploads.recheck_upload(upload=upload, sheet="Hoja 2", **world.by)


@pytest.mark.slow
def test_the_site_closes_an_upload_whose_version_was_discarded_or_published(world, at) -> None:
    dataset = worlds.draft(world, at)
    for act, stage in ((actions.discard_version, Stage.CANCELLED), (actions.publish_version, Stage.PUBLISHED)):
        upload = check_here(send_file(world, dataset, at), at)
        with denied("Only the site"):
            uploads.settle_upload(upload=upload, **world.by)
        uploads.settle_upload(upload=upload, actor=SYSTEM, at=at)
        assert dataset.uploads.get(pk=upload.pk).stage == Stage.READY
        act(version=upload.version, **world.by)
        follow_dataset(dataset.public_id)
        upload.refresh_from_db()
        assert (upload.stage, upload.report) == (stage, {})


def test_a_file_comes_in_only_so_many_pieces_and_before_its_time_is_over(world, at, monkeypatch) -> None:
    monkeypatch.setattr(receiving, "MOST_PIECES", 1)
    transfer = uploads.begin_transfer(dataset=worlds.draft(world, at), name="datos.csv", size=12, **world.by)
    address = locate("transfer", transfer.dataset, transfer.public_id)
    for offset, status in (("0", 204), ("4", 413)):
        assert (
            world.browser.patch(address, b"a,b\n", PIECE, headers=TUS | {"Upload-Offset": offset}).status_code == status
        )
    assert world.browser.get(address).json()["received"] == 4
    with clock.frozen(transfer.expires_at):
        assert world.browser.get(address).status_code == 410
    with refused("cancelled or has expired", "gone"):
        require_offset(transfer, 4, transfer.expires_at)


def test_ckan_finds_no_vocabulary_and_no_unknown_group_and_reads_nothing_deeply_nested(world, client) -> None:
    assert client.get("/api/action/tag_list").status_code == 200
    assert client.get("/api/action/tag_list?vocabulary_id=temas").status_code == 404
    assert client.get(reverse("catalogue:ckan_group", kwargs={"name": uuid.UUID(int=0)})).status_code == 404
    assert read_json("[[[[1]]]]") == [[[[1]]]]
    with translation.override("en"), pytest.raises(ValueError, match="nested too deeply"):
        read_json("[[[[[1]]]]]")


def test_a_table_is_explored_with_only_so_many_filters_and_words() -> None:
    names = "abcdefghijklm"
    fields = [Field(one, one, Holds.TEXT, one) for one in names]
    with translation.override("en"):
        read = WishReader(fields, [*((one, ["x"]) for one in names), ("buscar", [" ".join(names[:11])])])
    assert read.problems == ["You can use up to 12 filters. Remove one.", "Search for 10 words at most."]
    assert len(read.wish.conditions) == 12


@pytest.mark.slow
def test_a_choice_of_places_that_takes_too_long_is_given_up(world, at, client, monkeypatch) -> None:
    address = locate("layer_items", worlds.published(world, at, worlds.PARKS)) + "?bbox=-100.3,25,-100,26"
    with monkeypatch.context() as hurried:
        hurried.setattr(features, "PATIENCE", -1)
        hurried.setattr(features, "_STEPS", 1)
        assert client.get(address).status_code == 503
    assert client.get(address).status_code == 200
