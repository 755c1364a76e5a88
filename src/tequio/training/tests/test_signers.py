"""A certificate carries the logo of its organiser and a line for each who signs."""

from __future__ import annotations

import json
from datetime import datetime, timedelta
from io import BytesIO
from typing import Any

import page
import pytest

from tequio.gatherings.tests.worlds_forum import browser
from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.paper.pdf import read_pages
from tequio.people.models import Contact, Post
from tequio.people.tests.logos import list_pictures, set_logo
from tequio.training.certificates import actions, exports, queries
from tequio.training.certificates.models import Certificate
from tequio.training.models import Workshop
from tequio.training.tests.worlds_classroom import classroom


@pytest.fixture
def world(db: None, at: datetime) -> Any:
    world = classroom(at)
    world.head = Post.objects.create(institution=world.coordination.office.institution, title="Titular de Datos")
    return world


def read(certificate: Certificate) -> str:
    return " ".join(" ".join(read_pages(BytesIO(exports.write_certificate(certificate)))).split())


def test_the_office_that_issues_signs_unless_another_is_chosen(world: Any) -> None:
    first, *_rest = actions.issue_certificates(workshop=world.classroom, **world.by)

    assert f"{world.coordination.office.role.name} {world.institutions.coordination.name}" in read(first)


def test_the_chosen_posts_sign_and_are_proposed_next_time(world: Any, at: datetime) -> None:
    Contact.objects.create(post=world.head, kind="name", value="Fulana de Tal", is_public=True)
    set_logo(world.jurisdiction, world.coordination, at)
    client, url = browser(world.coordination), world.classroom.address("certificates")

    with clock.frozen(at):
        assert "Fulana de Tal, Titular de Datos" in client.get(url).text
        assert f"{world.post} (sin nombre)" in client.get(url).text
        client.post(url, {"third": world.head.public_id})

    made = Certificate.objects.all()[0]
    sheet = exports.write_certificate(made)
    assert all(one in read(made) for one in (world.coordination.office.role.name, "Fulana de Tal", "Titular de Datos"))
    assert "Fulana" not in made.issued_in.document
    assert queries.find_with_last_signers(Workshop.objects.all(), world.classroom.public_id)[1] == [
        "",
        world.head.public_id,
    ]
    assert list_pictures(sheet) == [(40, 20)]
    assert page.validate_pdf_bytes(sheet, profile=page.ValidationProfile.PDF_UA_1).is_compliant


def test_only_the_published_name_of_whoever_held_the_post_is_printed(world: Any, at: datetime) -> None:
    left = Contact.objects.create(post=world.head, kind="name", value="Fulana", ends_on=at.date() + timedelta(days=2))
    Contact.objects.create(post=world.head, kind="name", value="Sucesora", is_public=True)
    first, *_rest = actions.issue_certificates(workshop=world.classroom, signers=[world.head], **world.by)
    says = json.loads(first.issued_in.document)

    assert [one[0] for one in queries.read_signers(says)] == [""]
    Contact.objects.filter(pk=left.pk).update(is_public=True)
    assert [one[0] for one in queries.read_signers(says)] == ["Fulana"]


def test_a_new_certificate_keeps_the_signers_of_the_revoked_one(world: Any) -> None:
    first, *_rest = actions.issue_certificates(workshop=world.classroom, signers=[world.head], **world.by)
    actions.revoke_certificate(certificate=first, ground="wrong", **world.by)

    (new,) = actions.issue_certificates(workshop=world.classroom, again=first, **world.by)

    assert [one["title"] for one in json.loads(new.issued_in.document)["signers"]] == ["Titular de Datos"]


def test_a_post_that_only_a_draft_names_cannot_sign(world: Any) -> None:
    Post.objects.with_unlisted().filter(pk=world.head.pk).update(is_listed=False)

    with pytest.raises(Refused, match="directorio"):
        actions.issue_certificates(workshop=world.classroom, signers=[world.head], **world.by)
