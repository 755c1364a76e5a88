"""Each verdict on a site is stated in the record, and the API says what the record does."""

from __future__ import annotations

import json

import pytest

from tequio.kit.actor import SYSTEM
from tequio.observatory.models import ObservedSite
from tequio.observatory.sites.actions import choosing
from tequio.observatory.tests.test_sites_keeping import FALSE, keep, world
from tequio.record.queries import entries_after
from tequio.replay.compare import Comparison, places_in
from tequio.replay.fold import Fold
from tequio.replay.monitor import book
from tequio.replay.site import Site
from tequio.replay.survey import Survey, report_trouble

__all__ = ["world"]
LIST = "observed-sites"


@pytest.fixture
def compare(client, tmp_path):
    """Hold the list against all entries. No log is published here, so what each row points at is not judged."""

    class Here(Site):
        def thing(self, url):
            return json.loads(client.get(url).content)

    def run():
        with Fold(tmp_path / "fold", book()) as fold:
            for index, entry in enumerate(entries_after("")):
                fold.hear(index, bytes(entry.entry))
            told = Comparison(Here(""), fold, texts=0).run(one for one in places_in(fold.book) if one.name == LIST)
        assert not told.silent
        return {(one.code, one.field) for one in told.differences}, told.others[LIST]

    return run


def test_whatever_is_done_about_a_site_agrees_with_the_record(world, compare, at):
    why = world.by | {"site": world.site, "reason": "Cambió de dirección."}
    for step in (
        lambda: keep(world.site, Survey(findings=[FALSE, FALSE | {"code": "b"}]), at),
        lambda: keep(world.site, Survey(findings=[FALSE]), at),
        lambda: choosing.trust_anew(**why),
        lambda: keep(world.site, report_trouble("silent"), at),
        lambda: keep(world.site, Survey(findings=[FALSE]), at),
        lambda: choosing.retire_site(**why),
        lambda: choosing.erase_copy(**why),
        lambda: choosing.ask_for_look(site=world.site, **world.by),
    ):
        step()
        assert compare() == (set(), 0)


def test_a_site_without_a_fact_is_counted_apart_until_its_next_look(world, compare, at):
    site = choosing.add_site(place=world.jurisdiction, address="https://otro.example", actor=SYSTEM, at=at)
    ObservedSite.objects.filter(pk=site.pk).update(standing="sound")  # as an earlier release left it
    assert compare() == (set(), 1)

    keep(site, Survey(), at)
    assert compare() == (set(), 0)

    choosing.retire_site(site=site, reason="No era.", **world.by)
    choosing.erase_copy(site=site, reason="No era.", **world.by)
    assert not ObservedSite.objects.filter(pk=site.pk).exists()
    assert compare() == (set(), 0)


def test_a_look_without_news_signs_neither_again_nor_what_was_changed(world, compare, at):
    keep(world.site, Survey(findings=[FALSE]), at)
    count = entries_after("").count()
    ObservedSite.objects.filter(pk=world.site.pk).update(standing="sound", findings=[])

    keep(world.site, report_trouble("silent"), at)

    assert entries_after("").count() == count
    assert compare() == ({("says", "standing"), ("says", "findings")}, 0)
