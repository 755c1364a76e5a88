"""No change in per cent is worked out from a figure that a network rounded."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

import pytest

from tequio.outreach.social import actions
from tequio.outreach.social.exports import list_figures
from tequio.outreach.social.imports.opening import read_source
from tequio.outreach.social.models import SocialReport
from tequio.outreach.social.queries import describe_networks
from tequio.outreach.social.vocab import Figure
from tequio.outreach.tests.worlds_social import YEAR, pick, suite, work
from tequio.people.tests.worlds import nuevo_leon

TABLE = "Métrica\tActual\tPeriodo anterior\nImpresiones\t{}\t{}"


@pytest.mark.parametrize(
    ("now", "before", "change"), [("2k", "1k", ""), ("2k", "1000", ""), ("2000", "1k", ""), ("2000", "1000", "100")]
)
def test_in_a_table_or_in_a_file_of_days(now, before, change):
    days, last = suite("Impresiones", {"2019-01-01": before, "2019-01-02": now}), date(2019, 1, 2)
    for source in (TABLE.format(now, before), days):
        worked = work(source, network="facebook", period=(last, last))
        assert pick(worked, "facebook", field="change")["impressions"] == change


def test_but_the_change_that_the_network_states_is_quoted():
    assert pick(work("Impresiones: 2k (▼ 20%)", network="facebook"), "facebook", field="change")["impressions"] == "-20"


def test_one_that_was_stored_is_not_shown():
    stored = Figure("facebook", "impressions", "2000", margin="1000", change="100", before="1000")
    report = SocialReport(figures=[vars(stored)])

    assert next(describe_networks(report))["totals"][0]["change"] == ""
    assert next(list_figures(report))["change"] is None


@pytest.mark.postgres
def test_and_it_goes_when_its_source_is_added_again_and_the_old_one_removed(db, at):
    world = nuevo_leon(at)
    by, new = {"actor": world.coordination, "at": at}, read_source("", TABLE.format("2000", "1k").encode(), "facebook")
    old = replace(new, figures=[replace(new.figures[0], change="100", before="1000")])
    report = actions.import_report(
        jurisdiction=world.jurisdiction, title="Redes", sources=[("", old)], period=YEAR, **by
    )
    key = report.sources.get().key

    actions.add_sources(report=report, sources=[("", new)], **by)
    actions.remove_source(report=report, id=key, **by)

    assert [one["change"] for one in SocialReport.objects.get().figures] == [""]
