"""What keeps an institution or a post in the directory says where it is named, and each of these pages opens."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from django.test import Client

from tequio.people import queries
from tequio.people.models import Institution, Post

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.mark.postgres
def test_each_use_of_an_institution_or_a_post_opens(standing: SimpleNamespace, client: Client) -> None:
    place = standing.jurisdiction
    things = [
        *Institution.objects.with_unlisted().filter(jurisdiction=place, merged_into=None),
        *Post.objects.with_unlisted().filter(institution__jurisdiction=place, merged_into=None),
    ]
    client.force_login(standing.coordination.user)

    links = {one.url: str(one.text) for thing in things for one in queries.uses_of(thing)}

    assert len(links) > 10
    assert "" not in links, f"{links['']} has no page"
    assert {url: client.get(url).status_code for url in links} == dict.fromkeys(links, 200), links
