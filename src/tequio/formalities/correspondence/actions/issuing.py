"""Letters that are written here: a draft, and then its folio."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.formalities.correspondence import events, papers, policies, queries, words
from tequio.formalities.correspondence.actions import stationery
from tequio.formalities.correspondence.actions._keeping import _fill_letter, _lock_letter
from tequio.formalities.correspondence.models import Letter, LetterTemplate, Unit
from tequio.formalities.correspondence.papers.setting import write_pdf
from tequio.formalities.correspondence.vocab import TEMPLATED, WORDS, Direction, LetterState
from tequio.formalities.signing import actions as signing
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.people.models import Office
from tequio.people.queries import Officer
from tequio.record.actions import audit


@transaction.atomic
def draft_letter(
    *,
    unit: Unit,
    values: Mapping[str, Any],
    template: LetterTemplate | None = None,
    fillings: Mapping[str, str] | None = None,
    actor: Actor,
    at: datetime,
) -> Letter:
    """Write the draft of a letter, which has neither number nor date until it is issued.

    `values` as in register_letter. A `template` says the rest, with `fillings` for its placeholders: Refused names
    those that it does not have, and those that are empty.
    """
    require(policies.can_use_unit(actor, unit))
    place, office = unit.institution.jurisdiction, actor.office if isinstance(actor, Officer) else None
    letter = Letter(jurisdiction=place, office=office, unit=unit, direction=Direction.OUT, state=LetterState.DRAFT)
    _fill_letter(letter, {**(_fill_template(template, fillings or {}) if template else {}), **values}, actor)
    letter.save()
    audit(events.LetterKept(tenant=place.urn, subject=letter.urn, what="drafted"), actor=actor, at=at)
    return letter


@transaction.atomic
def issue_letter(*, letter: Letter, revision: int | None = None, actor: Actor, at: datetime) -> Letter:
    """Give a draft the next folio of its unit and the date of today, for good. Once more changes nothing.

    Raises Refused if it is no longer the `revision` that was looked at, or a placeholder still stands in it.
    """
    letter = _lock_letter(letter)
    require(policies.can_issue_letter(actor, letter))
    if not letter.is_draft or letter.unit is None:
        return letter
    if revision not in (None, letter.revision):
        raise Refused(None, _("The draft changed meanwhile. Read it again before you issue it."))
    if left := words.find_placeholders(getattr(letter, name) for name in WORDS):
        raise Refused(None, _("Fill in first: %(names)s.") % {"names": ", ".join(left.values())})
    letter.folio = stationery.take_folio(unit=letter.unit, about=letter.urn, actor=actor, at=at)
    letter.number, letter.number_key = letter.folio.written, queries.normalise_number(letter.folio.written)
    letter.state, letter.dated_on = LetterState.FILED, letter.jurisdiction.day_of(at)
    letter.save()
    audit(events.LetterFiled(tenant=letter.jurisdiction.urn, subject=letter.urn), actor=actor, at=at)
    return letter


@transaction.atomic
def request_signature(*, letter: Letter, office: Office, actor: Actor, at: datetime) -> Letter:
    """Freeze the PDF of an issued letter, whole and so in private, and put it to an office of its institution."""
    letter = _lock_letter(letter)
    require(policies.can_request_signature(actor, letter))
    if letter.unit is None or office.institution_id != letter.unit.institution_id:
        raise Refused("office", _("Choose a role in the institution that issues it."))
    paper = papers.build_letter(letter, is_whole=True)
    letter.instrument = signing.freeze_instrument(
        jurisdiction=letter.jurisdiction,
        about=letter.urn,
        title=paper.title,
        pdf=write_pdf(paper),
        signatories=[{"title": office.title, "institution": letter.unit.institution.name, "office": office}],
        is_public=False,
        actor=actor,
        at=at,
    )
    letter.save(update_fields=["instrument"])
    audit(events.LetterKept(tenant=letter.jurisdiction.urn, subject=letter.urn, what="frozen"), actor=actor, at=at)
    return letter


def _fill_template(template: LetterTemplate, fillings: Mapping[str, str]) -> dict[str, str]:
    asked = template.placeholders
    if unknown := [name for name in fillings if words.name_placeholder(name) not in asked]:
        raise Refused(None, _("This placeholder is unknown: %(names)s.") % {"names": ", ".join(unknown)})
    given = {words.name_placeholder(name): words.tidy_pasted(text) for name, text in fillings.items()}
    if empty := [written for name, written in asked.items() if not given.get(name)]:
        raise Refused(None, _("Fill in first: %(names)s.") % {"names": ", ".join(empty)})
    return {name: words.fill_placeholders(getattr(template, name), given) for name in TEMPLATED}
