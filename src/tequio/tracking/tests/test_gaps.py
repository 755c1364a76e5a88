"""Milestones on which nobody could report: said where they are published, and on the coordination's desk."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse
from lxml import html

from tequio.jobs.models import SuspendedAddress
from tequio.jobs.queries import hash_address
from tequio.kit import clock
from tequio.people import actions as people
from tequio.people.models import Institution, Tenure
from tequio.people.tests import worlds as people_worlds
from tequio.plans import queries as plans
from tequio.plans.models import Party
from tequio.plans.tests import worlds
from tequio.tracking import queries
from tequio.tracking.models import Rules
from tests.browser import Look, Visit, axe, overflow

Enter = Callable[[Any], Client]


@pytest.fixture
def drafts(db: None, that_day: datetime) -> SimpleNamespace:
    """A place with a plan and two commitments that nobody sees yet."""
    return worlds.drafts(that_day)


@pytest.fixture
def empty(drafts: SimpleNamespace, at: datetime) -> Institution:
    """An institution without anybody, which alone answers for a draft."""
    by = {"actor": drafts.coordination, "at": at}
    made = people.add_institution(jurisdiction=drafts.jurisdiction, name="Instituto Vacío", sector="government", **by)
    Party.objects.filter(commitment=drafts.lab).update(institution=made, name=made.name)
    return made


def gaps(world: SimpleNamespace, at: datetime) -> list[tuple[str, str, int]]:
    """Return why nobody reports on the draft, where that is mended, and on how many milestones."""
    found = plans.gaps_of(world.jurisdiction, [world.lab], at)
    return [(one.sentence, one.way.url, len(one.milestones)) for one in found]


def publish_page(world: SimpleNamespace, name: str, thing: Any) -> str:
    return reverse(f"plans:{name}", args=["nl", thing.public_id])


def test_no_gap_where_somebody_of_an_institution_that_answers_has_an_office(
    drafts: SimpleNamespace, at: datetime
) -> None:
    assert gaps(drafts, at) == []


@pytest.mark.slow
def test_an_institution_without_anybody_is_a_gap_until_somebody_accepts(
    drafts: SimpleNamespace, empty: Institution, client_of: Enter, at: datetime
) -> None:
    client = client_of(drafts.coordination)
    link = f"/nl/personas/invitar/?institution={empty.public_id}&role=liaison"

    for name, thing in (("publish_plan", drafts.plan), ("publish_commitment", drafts.lab)):
        if name == "publish_commitment":
            client.post(publish_page(drafts, "publish_plan", drafts.plan))
        page = client.get(publish_page(drafts, name, thing)).content.decode()
        assert f'name="institution" value="{empty.public_id}"' in page, f"{name} invites at once"
        assert "Inventario de datos" in page, name
    form = client.get(link).content.decode()
    assert f'value="{empty.public_id}" selected' in form
    assert html.fromstring(form).xpath("//input[@name='role'][@checked]/@value") == ["liaison"]

    by = {"actor": drafts.coordination, "at": at}
    people.invite(institution=empty, role="liaison", email="nueva@nl.example", **by)
    assert [one[1:] for one in gaps(drafts, at)] == [("/nl/personas/", 7)]
    people_worlds.officer(empty, "liaison", "otra@nl.example", at, drafts.coordination)
    assert gaps(drafts, at) == []


def test_an_invitation_that_no_mail_carries_is_no_waiting(
    drafts: SimpleNamespace, empty: Institution, at: datetime
) -> None:
    by = {"institution": empty, "role": "liaison", "actor": drafts.coordination, "at": at}
    people.invite(email="mal@nl.example", **by)
    SuspendedAddress.objects.create(pk=hash_address("mal@nl.example"), since=at)

    ((sentence, url, _count),) = gaps(drafts, at)

    assert (sentence, url) == ("Los correos no llegan a quien invitaste al Instituto Vacío.", "/nl/personas/")
    people.invite(email="bien@nl.example", **by)
    assert "aún no la acepta" in gaps(drafts, at)[0][0]


@pytest.mark.postgres
def test_a_name_that_is_no_institution_leads_to_where_it_was_written(drafts: SimpleNamespace, at: datetime) -> None:
    Party.objects.filter(commitment=drafts.lab).update(institution=None, name="Quien sea")

    ((sentence, url, count),) = gaps(drafts, at)

    assert "Quien sea" in sentence
    assert (url, count) == (f"/nl/compromisos/{drafts.lab.public_id}/editar/government/#government", 7)


def test_a_milestone_for_which_nobody_answers_leads_to_its_own_page(drafts: SimpleNamespace, at: datetime) -> None:
    Party.objects.filter(commitment=drafts.lab).delete()

    found = gaps(drafts, at)

    place = f"/nl/compromisos/{drafts.lab.public_id}/editar/hitos/hito"
    assert {url for _, url, _ in found} == {f"{place}/{leaf.pk}/" for leaf in drafts.lab.milestones.all()}


@pytest.mark.postgres
def test_the_rule_of_the_place_says_whose_office_counts(
    drafts: SimpleNamespace, empty: Institution, at: datetime
) -> None:
    society = drafts.institutions.civil_society
    Party.objects.filter(commitment=drafts.lab, section="coresponsible").update(institution=society)
    assert len(gaps(drafts, at)) == 1

    Rules.objects.create(jurisdiction=drafts.jurisdiction, answerers=["government", "coresponsible", "supervision"])

    assert gaps(drafts, at) == []


@pytest.mark.slow
def test_the_coordination_is_told_on_its_desk_as_long_as_it_holds(
    drafts: SimpleNamespace, client_of: Enter, at: datetime
) -> None:
    worlds.publish(drafts, at)
    desk = "/escritorio/"
    told = f"/nl/personas/invitar/?institution={drafts.institutions.culture.public_id}"
    only = "Por eso solo la coordinación puede reportar"
    assert told not in client_of(drafts.coordination).get(desk).content.decode()

    held = Tenure.objects.get(user=drafts.liaison.user)
    people.end_office(tenure=held, reason="Dejó el cargo.", actor=drafts.coordination, at=at)

    page = client_of(drafts.coordination).get(desk).content.decode()
    assert told in page
    assert only in page
    assert told not in client_of(drafts.other_liaison).get(desk).content.decode()
    people_worlds.officer(drafts.institutions.culture, "liaison", "otra@nl.example", at, drafts.coordination)
    assert told not in client_of(drafts.coordination).get(desk).content.decode()


@pytest.mark.slow
@pytest.mark.postgres
def test_the_coordination_owes_what_is_late_and_finds_it_all_in_its_lists(
    drafts: SimpleNamespace, empty: Institution, client_of: Enter, at: datetime
) -> None:
    worlds.publish(drafts, at)
    client, leaves = client_of(drafts.coordination), list(drafts.lab.milestones.all())
    near = [one for one in leaves if one.ends_on and one.ends_on <= at.date() + timedelta(days=30)]

    owed = {one.uid: one.due for one in queries.duties(drafts.coordination, at) if one.due}

    assert owed == {f"{one.urn}#finish": one.ends_on for one in near}
    assert 0 < len(near) < len(leaves)
    assert near[0].get_absolute_url() in client.get("/escritorio/?when=late").text
    for route in ("tracking:mine", "tracking:bulk"):
        assert all(one.public_id in client.get(reverse(route)).text for one in leaves), route
    assert not queries.milestones_to_report(drafts.monitoring, at)
    row = near[0].public_id
    client.post(reverse("tracking:bulk"), {"row": row, f"{row}-status": "in-progress", f"{row}-seen": "0"})
    assert near[0].status_changes.get().status == "in-progress"


@pytest.mark.browser
@pytest.mark.soak
def test_what_is_asked_and_warned_is_clean_and_narrow(
    visit: Visit, client: Client, both_widths: Look, at: datetime
) -> None:
    with clock.frozen(at):
        world = worlds.drafts(at)
        culture = world.institutions.culture
        people.end_office(
            tenure=Tenure.objects.get(user=world.liaison.user), reason="Se fue.", actor=world.coordination, at=at
        )
        client.force_login(world.coordination.user)
        cookies = {"sessionid": client.cookies["sessionid"].value}
        written = f"/nl/compromisos/{world.lab.public_id}"

        page = visit(f"{written}/editar/coresponsible/", look=both_widths, cookies=cookies)
        page.fill("[name=rows-2-name]", "Secretaría de Cutlura")
        page.click("main form button[name=save]")
        assert clean(page)
        page.check(f"[name=rows-2-meant][value='{culture.public_id}']")
        page.click("main form button[name=save]")
        assert world.lab.parties.filter(section="coresponsible", institution=culture).exists()

        link = f"a[href='/nl/personas/invitar/?institution={culture.public_id}&role=liaison']"
        for path in (f"/nl/planes/{world.plan.public_id}/publicar/", f"{written}/publicar/"):
            page = visit(path, look=both_widths, cookies=cookies)
            assert page.locator(f"input[name=institution][value='{culture.public_id}']").count() == 1, path
            assert clean(page)
            if "/planes/" in path:  # or the commitment is published with its plan
                page.uncheck(f"[type=checkbox][value='{world.lab.public_id}']")
            page.click("form.confirm button[type=submit]")
        page = visit("/escritorio/", look=both_widths, cookies=cookies)
        assert page.locator(f"th {link}").count() == 1
        assert clean(page)


def clean(page: Any) -> bool:
    """Tell whether a page is well for everybody, on a telephone too."""
    return axe(page) == [] and overflow(page) <= 0
