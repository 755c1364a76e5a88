"""From being asked for to being deleted, an ark…"""

from __future__ import annotations

from datetime import timedelta
from unittest.mock import Mock

import pytest

from tequio.ark import actions, keeper, policies, reactions, tasks
from tequio.ark.models import Ark
from tequio.ark.queries import offered
from tequio.ark.queries.offered import Offer, find_offer
from tequio.ark.tests.worlds import AT
from tequio.files.models import Blob
from tequio.files.queries import open_incoming
from tequio.kit.actor import SYSTEM
from tequio.kit.policy import Refused
from tequio.record import queries as record
from tests.refusals import denied

BY, SECOND = {"actor": SYSTEM, "at": AT}, timedelta(seconds=1)


def add_ark(place, stage, **more):
    return Ark.objects.create(jurisdiction=place, stage=stage, at=AT, since=[0, 0, 0], **more)


def list_stages():
    return list(Ark.objects.order_by("pk").values_list("stage", flat=True))


def offer(ark):
    with open_incoming() as file:
        file.write(ark.public_id.encode())
        file.settle()
        actions.offer_ark(ark=ark, path=file.path, sha256=file.sha256, values={"uploads": ["a"]}, **BY)
    return Ark.objects.get(pk=ark.pk)


def test_is_asked_for_by_anybody_only_where_one_was_meant_and_there_is_none(places):
    yes = [Offer(stage=one) for one in ("promised", "failed", "outdated")] + [Offer(Ark(), stage="writing")]
    no = [Offer(), Offer(stage="retired"), Offer(Ark(), stage="failed"), Offer(stage="failed", is_spent=True)]
    for actor, allowed in ((places.liaison, yes), (places.coordination, yes + no)):
        assert [one for one in yes + no if policies.can_ask_for_ark(actor, places.jurisdiction, one)] == allowed
    with denied("Only the coordination"):
        actions.ask_for_ark(place=places.elsewhere, actor=places.coordination, at=AT)
    with denied("Only the coordination"):
        actions.end_ark(ark=add_ark(places.jurisdiction, "ready"), stage="retired", actor=places.liaison, at=AT)


def test_is_put_in_line_once_until_its_worker_was_silent_for_an_hour(places, monkeypatch):
    monkeypatch.setattr(tasks, "write_asked_ark", job := Mock())
    actions.promise_ark(place=(place := places.jurisdiction), **BY)
    add_ark(place, "writing")
    add_ark(places.elsewhere, "writing")
    for seconds, stages in ((3600, ["writing", "writing"]), (3601, ["failed", "writing", "writing"])):
        actions.ask_for_ark(place=place, actor=SYSTEM, at=AT + seconds * SECOND)
        assert list_stages() == ["promised", *stages]
    for trace in record.trail_of(place.urn)[:2]:
        reactions.queue_ark(trace)
    job.enqueue.assert_called_once_with(public_id=Ark.objects.latest("pk").public_id)


def test_is_spent_by_three_in_a_day_of_which_the_last_came_to_nothing(places):
    place, spent = places.jurisdiction, []
    add_ark(places.elsewhere, "failed")
    for stage in ("promised", "failed", "failed", "outdated", "retired", "failed"):
        add_ark(place, stage)
        spent.append(find_offer(place, AT + timedelta(1) - SECOND).is_spent)
    assert spent == [False, False, False, True, False, True]
    assert not find_offer(place, AT + timedelta(1)).is_spent


def test_replaces_the_one_before_in_its_place_and_ends_once(places):
    place, _other = places.jurisdiction, add_ark(places.elsewhere, "ready")
    first, second = offer(add_ark(place, "writing")), add_ark(place, "writing")
    assert find_offer(place, AT) == Offer(first, second, "writing")
    second = offer(second)
    offer(first)
    assert (list_stages(), Blob.objects.get(), second.uploads) == (["ready", "retired", "ready"], second.blob, ["a"])
    for stage in ("outdated", "failed"):
        actions.end_ark(ark=second, stage=stage, trouble="Cambió.", **BY)
    assert Ark.objects.values_list("stage", "trouble", "uploads").get(pk=second.pk) == ("outdated", "Cambió.", [])
    assert not Blob.objects.exists()


@pytest.mark.parametrize(
    ("kind", "of_site", "stages"),
    [
        ("catalogue.version-erased", False, ["outdated", "ready"]),
        ("catalogue.version-erased", True, ["outdated", "outdated"]),
        ("catalogue.token-revoked", False, ["ready", "ready"]),
    ],
)
def test_is_outdated_by_what_its_place_or_the_site_showed_and_took_back(places, monkeypatch, kind, of_site, stages):
    tenant, both = (
        record.urn("site", "nl") if of_site else places.jurisdiction.urn,
        (places.jurisdiction, places.elsewhere),
    )
    monkeypatch.setattr(
        offered, "list_subjects_since", lambda _since, kinds: [(kind, tenant, tenant)] * (kind in kinds)
    )
    assert [find_offer(add_ark(one, "ready").jurisdiction, AT).stage for one in both] == stages
    add_ark(places.jurisdiction, "writing")
    assert find_offer(places.jurisdiction, AT).stage == "writing"
    reactions.forget_arks(Mock())
    assert list_stages() == [*stages, "writing"]


def test_that_cannot_be_written_says_why(places, monkeypatch):
    errors = [keeper.Outdated(None, "Cambió."), Refused(None, "No cabe."), OSError()]
    monkeypatch.setattr(tasks, "_write_and_offer", Mock(side_effect=errors))
    add_ark(places.elsewhere, "writing")
    for stage in ("ready", "writing", "writing", "writing"):
        tasks.write_asked_ark.call(add_ark(places.jurisdiction, stage).public_id)
    assert list_stages() == ["writing", "ready", "outdated", "failed", "failed"]
    assert Ark.objects.get(stage="outdated").trouble == "Cambió."


def test_is_sealed_with_its_measures_and_named_by_the_day_of_its_place(places):
    said = {"ark": "a" * 10, "manifest": "b" * 64, "files": 3, "size": 40}
    assert said.items() <= record.entry(actions.seal_ark(place=places.jurisdiction, **said, **BY)).stated.data.items()
    assert offered.name_ark(places.jurisdiction, AT + timedelta(hours=12)) == "arca-nl-2023-06-12"
