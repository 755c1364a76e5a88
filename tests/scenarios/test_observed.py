"""What an observatory copies of a site that uses every room is what that site's own lists say."""

from dataclasses import replace

import pytest

from tequio.kit.actor import SYSTEM
from tequio.observatory.sites import actions, keeper, queries
from tequio.replay.manners import Pace
from tequio.replay.survey import survey_site
from tests.scenarios.test_lies import world

pytestmark = pytest.mark.slow

__all__ = ["world"]


@pytest.mark.one_database
@pytest.mark.soak
def test_commitments_replications_and_the_catalogue_are_copied(world, client):
    who = {"actor": SYSTEM, "at": world.at}
    site = actions.add_site(place=world.jurisdiction, address=world.site, is_private=True, **who)
    errand = replace(keeper.write_errand(site, world.at), folder=str(world.folder / "observed"))
    survey = survey_site(errand, Pace(pause=0, longest_rest=0))
    actions.keep_survey(site=site, survey=survey, **who)

    assert not survey.findings, "\n".join(one["en"] for one in survey.findings)
    copy = queries.describe_copy(site)
    for kind, listed in {"commitments": "commitments", "datasets": "datasets", "ties": "practices"}.items():
        shown = [one for one in client.get(f"/api/v1/{listed}").json()["items"] if one.get("relation", True)]
        assert shown, kind
        assert {one["key"]: one["title"] for one in copy[kind]} == {one["urn"]: one["title"] for one in shown}
    assert all(one["whose"] for one in copy["ties"])
    late = [one for one in copy["commitments"] if one["fate"] == "late"]
    assert len(late) == len(client.get("/atrasados.csv").getvalue().splitlines()) - 1 > 0
    unreported = {one["urn"] for one in client.get("/api/v1/milestones").json()["items"] if one["is_late_unreported"]}
    assert {step["key"] for one in late for step in one["steps"] if step["is_late_unreported"]} == unreported != set()
