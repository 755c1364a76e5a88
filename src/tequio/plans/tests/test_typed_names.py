"""An institution that was typed by its name: found, asked for, kept with the draft, tied when the directory has it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from types import MappingProxyType, SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse

from tequio.kit import clock
from tequio.people import actions as people
from tequio.people import queries as people_queries
from tequio.people.models import Institution
from tequio.people.tests import worlds as people_worlds
from tequio.plans import actions
from tequio.plans.models import Commitment, Party
from tequio.plans.tests import worlds
from tequio.plans.tests.test_writing import as_officer
from tequio.plans.vocab import Section
from tequio.record import queries as record

pytestmark = pytest.mark.slow

NEW = "Instituto Estatal de la Juventud"


@pytest.fixture(autouse=True)
def stopped(at: datetime) -> Any:
    """Let the pages live at the instant of the world."""
    with clock.frozen(at):
        yield


def type_party(
    client: Client, commitment: Commitment, name: str, *, more: Mapping[str, str] = MappingProxyType({}), **row: str
) -> Any:
    """Type who takes part as the only row of a section, or with `more` of the form, and save."""
    url = reverse("plans:edit_section", args=["nl", commitment.public_id, "coresponsible"])
    form = client.get(url).context["form"]
    data = {field: str(form.initial[field]) for field in ("revision", "seen")}
    data |= {"rows-TOTAL_FORMS": "1", "rows-INITIAL_FORMS": "0", "rows-0-name": name}
    return client.post(url, data | {f"rows-0-{field}": value for field, value in row.items()} | dict(more))


def party_of(commitment: Commitment, section: str = Section.CORESPONSIBLE) -> Party:
    return commitment.parties.get(section=section, milestone=None, key_action=None)


def add_institution(world: SimpleNamespace, at: datetime, name: str = NEW, **more: Any) -> Institution:
    by = {"sector": "government", "actor": world.coordination, "at": at}
    return people.add_institution(jurisdiction=world.jurisdiction, name=name, **by, **more)


def test_a_name_that_is_nearly_another_is_offered_and_never_taken_for_it(drafts: SimpleNamespace) -> None:
    client, typo = as_officer(drafts.coordination), "Secretaría de Cutlura"

    asked = type_party(client, drafts.lab, typo)

    choices = dict(asked.context["rows"].forms[0].fields["meant"].choices)
    assert asked.status_code == 422
    assert drafts.institutions.culture.name in choices.values()
    assert people_queries.institution_called(drafts.jurisdiction, typo) is None
    (meant,) = (key for key, name in choices.items() if name == drafts.institutions.culture.name)
    assert type_party(client, drafts.lab, typo, meant=meant).status_code == 302
    assert party_of(drafts.lab).institution == drafts.institutions.culture
    assert party_of(drafts.lab).name == drafts.institutions.culture.name


def test_one_that_is_only_like_another_is_kept_as_it_was_typed(drafts: SimpleNamespace) -> None:
    client = as_officer(drafts.coordination)

    assert type_party(client, drafts.lab, "Secretaría de Culturas", meant="as-typed").status_code == 302

    made = party_of(drafts.lab).institution
    assert made is not None
    assert (made.name, made.is_listed) == ("Secretaría de Culturas", False)
    assert type_party(client, drafts.lab, "Secretaría de Culturas").status_code == 302, "asked once"


@pytest.mark.parametrize(
    "name",
    [
        "Lic. Ana López Pérez",
        "Juan Pérez García",
        "Presidenta Municipal María Gómez Ruiz",
        "Regidora de Cultura Juana Pérez",
        "Juana Pérez, Regidora de Cultura",
    ],
)
def test_a_person_is_asked_about_and_never_becomes_an_institution(
    name: str, drafts: SimpleNamespace, at: datetime
) -> None:
    client = as_officer(drafts.coordination)

    assert type_party(client, drafts.lab, name).status_code == 422
    assert type_party(client, drafts.lab, name, meant="as-typed").status_code == 302

    worlds.publish(drafts, at)
    assert party_of(drafts.lab).institution is None
    assert people_queries.institution_called(drafts.jurisdiction, name) is None


@pytest.mark.parametrize("name", ["Hospital General Dr. Manuel Gea González", "Escuela Josefa Ortiz de Domínguez"])
def test_what_is_called_after_a_person_is_an_institution_like_any_other(name: str, drafts: SimpleNamespace) -> None:
    assert type_party(as_officer(drafts.coordination), drafts.lab, name).status_code == 302

    made = party_of(drafts.lab).institution
    assert made is not None
    assert made.name == name


def test_a_name_typed_otherwise_is_written_as_the_directory_has_it_and_only_once(
    drafts: SimpleNamespace, at: datetime
) -> None:
    client, culture = as_officer(drafts.coordination), drafts.institutions.culture
    people.keep_alias(institution=culture, alias="DirCultura", actor=drafts.coordination, at=at)
    again = {"rows-TOTAL_FORMS": "2", "rows-1-name": "DirCultura"}

    assert type_party(client, drafts.lab, "secretaria de cultura", more=again).status_code == 302

    assert party_of(drafts.lab).name == culture.name, "one row, and one name"
    again = {"rows-TOTAL_FORMS": "2", "rows-1-name": NEW.upper()}
    assert type_party(client, drafts.lab, NEW, more=again).status_code == 302
    assert party_of(drafts.lab).name == NEW


def test_a_unit_is_no_person(drafts: SimpleNamespace) -> None:
    client, name = as_officer(drafts.coordination), drafts.institutions.culture.name

    asked = type_party(client, drafts.lab, name, unit="Jefa de Museos Juana Pérez")

    assert "unit" in asked.context["rows"].forms[0].errors


@pytest.mark.postgres
def test_one_institution_stands_twice_for_two_of_its_units(drafts: SimpleNamespace) -> None:
    client, name = as_officer(drafts.coordination), drafts.institutions.culture.name
    again = {"rows-TOTAL_FORMS": "2", "rows-1-name": name, "rows-1-unit": "Museos"}

    assert type_party(client, drafts.lab, name, more=again).status_code == 302

    units = drafts.lab.parties.filter(section=Section.CORESPONSIBLE, milestone=None, key_action=None)
    assert sorted(units.values_list("unit", flat=True)) == ["", "Museos"]


@pytest.mark.postgres
def test_a_milestone_and_a_key_action_keep_who_answers_for_them(drafts: SimpleNamespace, at: datetime) -> None:
    by = {"revision": None, "actor": drafts.coordination, "at": at}
    leaf, action = worlds.milestone(drafts.lab, "Inventario"), drafts.sheet.key_actions.first()

    actions.save_milestone(commitment=drafts.lab, milestone=leaf, values={}, parties=[{"name": NEW}], **by)
    actions.save_key_action(
        commitment=drafts.sheet, key_action=action, values={}, parties=[{"name": f" {NEW.upper()}"}], **by
    )

    made = leaf.parties.get().institution
    assert made is not None
    assert not made.is_listed
    assert action.parties.get().institution == made


@pytest.mark.postgres
def test_what_a_liaison_typed_is_tied_when_the_directory_has_it(drafts: SimpleNamespace, at: datetime) -> None:
    assert type_party(as_officer(drafts.liaison), drafts.lab, NEW).status_code == 302
    assert party_of(drafts.lab).institution is None, "only the coordination adds to the directory"
    versions = drafts.lab.publications.count()

    made = add_institution(drafts, at)

    assert party_of(drafts.lab).institution == made
    assert drafts.lab.publications.count() == versions, "a draft is nobody's business"


@pytest.mark.parametrize("how", ["added", "renamed", "alias"])
def test_a_public_commitment_is_corrected_when_the_directory_has_whom_it_names(
    how: str, drafts: SimpleNamespace, at: datetime
) -> None:
    type_party(as_officer(drafts.liaison), drafts.lab, NEW)
    worlds.publish(drafts, at)
    assert party_of(drafts.lab).institution is None
    body, by = drafts.institutions.participation, {"actor": drafts.coordination, "at": at}

    if how == "added":
        body = add_institution(drafts, at)
    elif how == "renamed":
        kept = {"short_name": "", "sector": body.sector, "branch": "", "is_obliged": False, "aliases": []}
        people.change_institution(institution=body, name=NEW, **kept, **by)
    else:
        people.keep_alias(institution=body, alias=NEW, **by)

    assert party_of(drafts.lab).institution == body
    last = drafts.lab.publications.order_by("-number").first()
    assert (last.kind, bool(last.reason)) == ("corrected", True)
    assert body.urn in last.document
    assert record.feed(type="plans.commitment-corrected").count() == 1


def test_an_institution_that_a_draft_named_is_the_one_that_is_added_later(
    drafts: SimpleNamespace, at: datetime
) -> None:
    type_party(as_officer(drafts.coordination), drafts.lab, "instituto estatal de la juventud")
    kept = party_of(drafts.lab).institution

    made = add_institution(drafts, at, short_name="IEJ")

    assert made == kept
    assert (made.name, made.short_name, made.is_listed) == (NEW, "IEJ", True)
    assert len([one for one in record.feed() if NEW in bytes(one.entry).decode()]) == 1


def test_a_name_of_before_finds_what_was_renamed_or_merged(drafts: SimpleNamespace, at: datetime) -> None:
    by = {"actor": drafts.coordination, "at": at}
    old, kept = add_institution(drafts, at), add_institution(drafts, at, "Secretaría de Juventudes")
    people.merge_institutions(kept=kept, merged=old, **by)

    type_party(as_officer(drafts.liaison), drafts.lab, NEW)

    assert party_of(drafts.lab).institution == kept


@pytest.mark.postgres
def test_saving_again_keeps_the_institution_that_a_document_wrote_otherwise(drafts: SimpleNamespace) -> None:
    party = drafts.lab.parties.filter(section=Section.GOVERNMENT).get()
    Party.objects.filter(pk=party.pk).update(name="La dependencia de las artes")
    client = as_officer(drafts.coordination)
    url = reverse("plans:edit_section", args=["nl", drafts.lab.public_id, "government"])
    page = client.get(url).context
    data = {name: str(page["form"].initial[name]) for name in ("revision", "seen")}
    data |= {"rows-TOTAL_FORMS": "1", "rows-INITIAL_FORMS": "1", "rows-0-pk": str(party.pk)}
    data |= {"rows-0-name": "La dependencia de las artes", "rows-0-unit": "Otra unidad", "rows-0-role": party.role}

    assert client.post(url, data).status_code == 302

    party.refresh_from_db()
    assert (party.unit, party.institution) == ("Otra unidad", drafts.institutions.culture)


def test_only_the_directory_of_the_same_place_is_asked(drafts: SimpleNamespace, at: datetime) -> None:
    there = people_worlds.mexico(at)
    people.add_institution(
        jurisdiction=there.jurisdiction, name=NEW, sector="government", actor=there.coordination, at=at
    )

    type_party(as_officer(drafts.liaison), drafts.lab, NEW)

    assert party_of(drafts.lab).institution is None
