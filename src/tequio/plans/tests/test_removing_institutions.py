"""An institution that drafts name by mistake: the page that keeps it leads to where each names it, or merges it."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

import pytest
from django.test import Client

from tequio.people import actions as people
from tequio.people.models import Institution, Merge
from tequio.plans import actions
from tequio.plans.models import Party
from tequio.plans.tests import worlds
from tequio.plans.vocab import Section

NAME = "Secretaria d Cultura y Artes"


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    return worlds.drafts(at)


@pytest.fixture
def wrong(world: SimpleNamespace, at: datetime) -> Institution:
    """Add an institution that is not public, in each place where a commitment names one."""
    by = {"actor": world.coordination, "at": at}
    made = people.add_institution(
        jurisdiction=world.jurisdiction, name=NAME, sector="government", is_listed=False, **by
    )
    milestone, action = world.lab.milestones.first(), world.sheet.key_actions.first()
    for section in (Section.GOVERNMENT, Section.NONGOVERNMENT, Section.CORESPONSIBLE):
        Party.objects.create(commitment=world.lab, section=section, name=NAME, institution=made)
    Party.objects.create(commitment=world.sheet, section=Section.OTHER, name=NAME, institution=made)
    Party.objects.create(
        commitment=world.lab, section=Section.MILESTONE, milestone=milestone, name=NAME, institution=made
    )
    Party.objects.create(
        commitment=world.sheet, section=Section.KEY_ACTION, key_action=action, name=NAME, institution=made
    )
    actions.save_shares(
        commitment=world.sheet, rows=[{"role": "ally", "name": NAME, "institution": made}], revision=None, **by
    )
    return made


@pytest.mark.slow
def test_each_use_leads_to_the_page_that_changes_it(world: SimpleNamespace, wrong: Institution, client: Client) -> None:
    client.force_login(world.coordination.user)

    uses = client.get(f"/nl/instituciones/{wrong.public_id}/quitar/").context["uses"]

    assert len({str(one.text) for one in uses}) == len({one.url for one in uses}) == 7
    for one in uses:
        shown = client.get(one.url)
        assert shown.status_code == 200
        assert f'value="{NAME}' in shown.content.decode(), f"{one} does not lead to where the name is written"


@pytest.mark.slow
@pytest.mark.postgres
def test_it_is_merged_from_there_and_parted_again(world: SimpleNamespace, wrong: Institution, client: Client) -> None:
    client.force_login(world.coordination.user)
    culture = world.institutions.culture
    shown = client.get(f"/nl/instituciones/{wrong.public_id}/quitar/")
    form = shown.context["merging"]
    assert "Unirla con…" in shown.content.decode()
    offered = {key for key, _name in form.fields["kept"].choices}
    assert culture.public_id in offered
    assert wrong.public_id not in offered

    after = client.post("/nl/instituciones/parecidas/unir/", form.initial | {"kept": culture.public_id}, follow=True)

    wrong.refresh_from_db()
    assert wrong.current == culture
    undo = f"/nl/instituciones/parecidas/{Merge.objects.get().public_id}/deshacer/"
    assert undo in after.content.decode()
    client.post(undo)
    wrong.refresh_from_db()
    assert wrong.current == wrong


@pytest.mark.postgres
def test_one_with_offices_says_from_where_to_merge(world: SimpleNamespace, client: Client) -> None:
    client.force_login(world.coordination.user)
    page = client.get(f"/nl/instituciones/{world.institutions.culture.public_id}/quitar/")

    assert page.context["merging"] is None
    assert "abre esa otra y únela con esta" in page.content.decode()
