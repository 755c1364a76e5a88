"""Every column of links is copied, or says why not; and the page of each shows the copy."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from django.apps import apps
from django.db.models import URLField
from django.test import Client
from django.urls import reverse

from tequio.copies import queries, tasks
from tequio.copies.tests.worlds import URL, copy_link
from tequio.gatherings.models import Gathering
from tequio.people.models import Jurisdiction
from tequio.plans.models import Deliverable
from tequio.questionnaires.models import Answer
from tests.standing import AT

pytestmark = [pytest.mark.slow, pytest.mark.postgres]

EXEMPT = {
    "ark.continuation.old_url": "the site of which this one holds the whole ark",
    "forum.session.remote_url": "the door of a meeting, often private",
    "forum.session.watch_url": "a live stream",
    "gatherings.gathering.url": "the door of a meeting",
    "lab.space.link": "the door of a room, only for whoever booked it",
    "outreach.message.link": "a person's message in a network: private, and erased in time",
    "people.jurisdiction.official_url": "the way to a government's site of today; it cites nothing",
    "practices.attachment.url": "never public, and erased when its applicant asks",
    "record.witness.url": "a service for programs",
}
# Where it is not shown on the page of its thing, but below it.
BELOW = {
    "plans.deliverable": "tracking:deliverables",
    "plans.channel": "plans:sheet",
    "plans.mechanism": "plans:sheet",
    "tracking.assessment": "tracking:assessments",
}
WRITTEN = {"lab.story": f"Lo dice [el informe]({URL})."}
# What a row must be to show a link.
WITH = {
    "tracking.evidence": {"file": None},
    "tracking.formatevidence": {"file": None, "state": "accepted"},
    "tracking.assessment": {"track": "irm", "source_url": "https://irm.example/", "source_on": AT.date()},
    "forum.note": {"kind": "observation"},
}


def test_each_column_of_links_is_copied_or_exempt() -> None:
    fields = [
        one for table in apps.get_models() if ".tests." not in table.__module__ for one in table._meta.local_fields
    ]
    columns = {f"{one.model._meta.label_lower}.{one.name}" for one in fields if isinstance(one, URLField)}

    assert columns - queries.list_citations().keys() == EXEMPT.keys(), "add a Citation to its slots.py, or a reason"


@pytest.mark.django_db
@pytest.mark.parametrize("code", queries.list_citations())
def test_r052_a_published_link_has_its_copy_beside_it(standing: SimpleNamespace, code: str) -> None:
    one, table = queries.list_citations()[code], code.rpartition(".")[0]
    Deliverable.objects.create(commitment=standing.lab, title="Informe")
    row = {"tracking.formatevidence": standing.proof, "lab.story": standing.lab_story}.get(table)
    row = row or one.public.earliest("pk")
    value = [each | {one.key: URL} for each in getattr(row, one.column)] if one.key else WRITTEN.get(table, URL)
    type(row).objects.filter(pk=row.pk).update(**WITH.get(table, {}) | {one.column: value})

    copy = copy_link(URL, AT)

    thing = queries.find_citer(copy)
    url = (
        reverse(BELOW[table], args=["nl", thing.public_id, thing.slug]) if table in BELOW else thing.get_absolute_url()
    )
    page = Client().get(url, follow=True).text
    assert copy.get_absolute_url() in page
    assert "data-cited" not in page


@pytest.mark.django_db
def test_a_place_that_does_without_a_part_shows_none_of_its_copies(standing: SimpleNamespace) -> None:
    Jurisdiction.objects.update(unused_parts=["catalogue"])

    assert Client().get(standing.link_copy.content_url).status_code == 404
    tasks.settle_copies(AT)
    assert not queries.listed_copies().filter(pk=standing.link_copy.pk)


@pytest.mark.django_db
def test_an_address_with_accents_finds_its_copy(standing: SimpleNamespace) -> None:
    reported = queries.list_citations()["gatherings.gathering.links"].public.earliest("pk")
    Gathering.objects.filter(pk=reported.pk).update(links=(url := "http://sitio.example/sesión?de=año/2020"))

    copy = copy_link(url, AT)

    assert copy.get_absolute_url() in Client().get(queries.find_citer(copy).get_absolute_url()).text


@pytest.mark.django_db
def test_only_the_public_answers_of_institutions_are_copied(standing: SimpleNamespace) -> None:
    answers = Answer.objects.filter(file=None)
    assert answers.filter(response__institution=None).update(url=URL)
    assert URL not in {one.original for one in tasks.settle_copies(AT)}

    answers.filter(response=standing.filled.response).update(url=URL)
    assert copy_link(URL, AT).get_absolute_url() in Client().get(standing.filled.get_absolute_url()).text
