"""A workshop or an event is copied from another…"""

from __future__ import annotations

import pytest
from django.test import Client

from tequio.catalogue.tests import worlds as catalogue
from tequio.gatherings.models import Gathering
from tequio.gatherings.tests import worlds as gatherings
from tequio.gatherings.tests.worlds_forum import browser
from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.record.queries import feed
from tequio.training import actions
from tequio.training.cards.actions import publish_cards
from tequio.training.models import Workshop
from tequio.training.queries.workshops import commitments_served
from tequio.training.tests import worlds
from tequio.training.tests.worlds import send_form
from tequio.training.tests.worlds_classroom import classroom, make_card, show_picture
from tequio.training.tests.worlds_school import school
from tequio.training.vocab import SEGMENT

NEW = "/nl/talleres/nuevo/"
ROWS = [{"title": "Charla", "minutes": 50, "organisation": "Ágora", "sector": "citizens"}, {"title": "Cierre"}]


@pytest.fixture
def world(db, at):
    world = school(at)
    with clock.frozen(at):
        yield world


@pytest.mark.postgres
def test_with_its_programme_and_public_materials_but_no_day_and_stays_private(world, at):
    first = worlds.draft(world, at, -7, commitment=world.lab, facilitator="Formación", url="https://nl.example/sala")
    actions.save_programme(workshop=first, rows=ROWS, revision=0, **world.by)
    slides = worlds.material(world, at, first)
    worlds.material(world, at, first, title="Apuntes", publish=False)
    worlds.report(world, first, at)
    staff, url = browser(world.coordination), f"{NEW}?copia={first.public_id}"
    assert url in staff.get(first.get_absolute_url()).text
    assert f'href="?copia={first.public_id}"' in staff.get(NEW).text
    assert url not in Client().get(first.get_absolute_url()).text

    assert send_form(staff, url).context["form"].errors.keys() == {"on"}
    assert "duration" in send_form(staff, url, on="20/12/2030", duration="0.5").context["form"].errors
    send_form(staff, url, on="20/12/2030")

    (copy,) = Workshop.objects.filter(pk__gt=first.pk)
    met = copy.gathering
    assert list(copy.segments.values(*SEGMENT)) == list(first.segments.values(*SEGMENT))
    assert (list(copy.materials.all()), list(commitments_served(met))) == ([slides], [world.lab])
    assert (copy.facilitator, copy.minutes, met.venue, met.on.year) == ("Formación", 120, "Biblioteca Central", 2030)
    assert (met.state, met.url, met.summary, met.parties, met.attendance.count()) == ("draft", "", "", "", 0)
    assert Client().get(copy.get_absolute_url()).status_code == 404
    assert not feed().filter(subject=copy.urn).exists()


@pytest.mark.slow
def test_with_its_data_cards_as_drafts_and_nothing_of_those_who_came(db, at):
    world = classroom(at)
    by = {"actor": world.coordination, "at": at}
    card = make_card(world, catalogue.published(world, at).current, at)
    publish_cards(workshop=world.classroom, **by)
    show_picture(world, at)
    values = {"title": "Otra vez", "on": at.date(), "minutes": 120, "audience": "Enlaces"}

    copy = actions.draft_workshop(jurisdiction=world.jurisdiction, values=values, like=world.classroom, **by)

    assert [(str(one), one.grouped, one.is_public) for one in copy.cards.all()] == [(str(card), card.grouped, False)]
    assert (copy.pictures.count(), copy.teams.count(), hasattr(copy.gathering, "seating")) == (0, 0, False)


def test_never_from_another_place_nor_by_another_office(world, at):
    values = {"title": "Ajeno", "on": at.date(), "minutes": 120, "audience": "Enlaces"}
    with pytest.raises(Refused):
        actions.draft_workshop(jurisdiction=world.jurisdiction, values=values, like=world.foreign, **world.by)

    assert browser(world.coordination).get(f"{NEW}?copia={world.foreign.public_id}").status_code == 404
    assert browser(world.liaison).get(f"{NEW}?copia={world.later.public_id}").status_code == 403
    assert not Gathering.objects.filter(title="Ajeno").exists()


def test_an_event_with_what_announced_it(world, at):
    first = gatherings.report(gatherings.session(world, at, on=at.date(), precision="day"), world, at)
    staff = browser(world.coordination)
    url = f"/nl/encuentros/nuevo/?copia={first.public_id}"
    assert url in staff.get(first.get_absolute_url()).text

    send_form(staff, url, on="20/12/2030")

    copy = Gathering.objects.latest("pk")
    assert (copy.title, copy.kind, copy.venue) == (first.title, first.kind, first.venue)
    assert (copy.state, copy.on.year, copy.lessons.count()) == ("draft", 2030, 0)
