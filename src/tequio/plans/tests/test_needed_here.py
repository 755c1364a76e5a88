"""An institution, a post, a person and an author are added where somebody needs them, and nothing typed is lost."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.urls import reverse

from tequio.kit import clock
from tequio.people import queries as people
from tequio.people.models import Invitation, Post
from tequio.plans.models import Commitment, Party
from tequio.plans.tests.test_typed_names import NEW, party_of, type_party
from tequio.plans.tests.test_writing import as_officer, page_of
from tequio.plans.vocab import Section


@pytest.fixture(autouse=True)
def stopped(at: datetime) -> Any:
    """Let the pages live at the instant of the world."""
    with clock.frozen(at):
        yield


@pytest.mark.slow
def test_a_new_post_is_added_in_the_row_that_names_it(drafts: SimpleNamespace) -> None:
    client, culture = as_officer(drafts.coordination), drafts.institutions.culture
    named = {"post_names": "Jefatura de Datos"}

    asked = type_party(client, drafts.lab, culture.name, **named)
    assert asked.status_code == 422
    assert "adds_posts" in asked.context["rows"].forms[0].errors
    assert type_party(client, drafts.lab, culture.name, **named, adds_posts="on").status_code == 302

    post = party_of(drafts.lab).posts.get()
    assert (post.title, post.institution, post.is_listed) == ("Jefatura de Datos", culture, False)


def test_a_person_is_no_post_and_a_liaison_adds_none(drafts: SimpleNamespace) -> None:
    name, before = drafts.institutions.culture.name, Post.objects.with_unlisted().count()

    person = type_party(as_officer(drafts.coordination), drafts.lab, name, post_names="Lic. Ana López", adds_posts="on")
    liaison = type_party(as_officer(drafts.liaison), drafts.lab, name, post_names="Jefatura de Datos", adds_posts="on")

    assert "post_names" in person.context["rows"].forms[0].errors
    assert liaison.status_code == 422
    assert 'value="Jefatura de Datos"' in liaison.content.decode()
    assert Post.objects.with_unlisted().count() == before


@pytest.mark.slow
def test_what_a_liaison_types_reaches_the_coordination_which_adds_it_with_one_click(
    drafts: SimpleNamespace, at: datetime
) -> None:
    type_party(as_officer(drafts.liaison), drafts.lab, NEW.upper())
    client, publishing = as_officer(drafts.coordination), page_of(drafts.lab, "publish_commitment")

    owed = [duty for duty in people.duties_of(drafts.coordination, at) if NEW.upper() in str(duty.what)]
    assert [duty.url for duty in owed] == [f"{publishing}#newcomers"]
    assert client.get(publishing).context["newcomers"].names == [NEW.upper()]
    add = f"{reverse('people:add-institution', args=['nl'])}?de={publishing}"
    assert client.post(add, {"name": NEW, "sector": "government"}).url == publishing

    party = party_of(drafts.lab)
    assert party.institution is not None
    assert party.name == NEW, "a row that is tied later takes the name of the directory"
    assert not client.get(publishing).context["newcomers"].names


@pytest.mark.slow
@pytest.mark.postgres
def test_whoever_will_report_is_invited_beside_the_milestones(drafts: SimpleNamespace) -> None:
    client, publishing = as_officer(drafts.coordination), page_of(drafts.lab, "publish_commitment")
    type_party(client, drafts.lab, NEW)
    body = party_of(drafts.lab).institution
    Party.objects.filter(commitment=drafts.lab, section=Section.GOVERNMENT).update(institution=body)
    Party.objects.filter(commitment=drafts.lab).exclude(milestone=None).delete()

    gaps = [gap for gap in client.get(publishing).context["gaps"] if gap.invites == body]
    assert gaps, "its milestones wait for somebody"
    sent = {"institution": gaps[0].invites.public_id, "role": gaps[0].role, "email": "nadie"}
    invite = f"{reverse('people:invite', args=['nl'])}?de={publishing}"
    assert client.post(invite, sent).status_code == 422
    assert client.post(invite, sent | {"email": "luz@nl.example"}).url == publishing
    assert Invitation.objects.get(email="luz@nl.example").office.institution == body


@pytest.mark.slow
@pytest.mark.parametrize("elsewhere", ["//evil.example/", "https://evil.example/", "javascript:alert(1)", "nl/"])
def test_nobody_is_sent_to_another_site(drafts: SimpleNamespace, elsewhere: str) -> None:
    client = as_officer(drafts.coordination)
    sent = {"institution": drafts.institutions.culture.public_id, "role": "liaison", "email": "luz@nl.example"}
    answer = client.post(f"{reverse('people:invite', args=['nl'])}?de={elsewhere}", sent)
    assert answer.url == reverse("people:people", args=["nl"])


@pytest.mark.postgres
def test_a_form_is_handed_over_to_another_institution(drafts: SimpleNamespace) -> None:
    address, other = page_of(drafts.sheet, "change_author"), drafts.institutions.culture

    assert as_officer(drafts.liaison).get(address).status_code in (403, 404)
    assert as_officer(drafts.coordination).post(address, {"author": other.pk}).status_code == 302

    assert Commitment.objects.get(pk=drafts.sheet.pk).author == other
    assert as_officer(drafts.liaison).get(page_of(drafts.sheet, "edit_section", "problem")).status_code == 200
