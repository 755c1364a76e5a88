"""Units, their folios, and the templates of a place."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.db.models import Max
from django.utils.translation import gettext_lazy as _

from tequio.formalities.correspondence import events, policies, queries, words
from tequio.formalities.correspondence.actions._keeping import _take_words
from tequio.formalities.correspondence.models import Folio, LetterTemplate, Unit
from tequio.formalities.correspondence.vocab import (
    FOLIO,
    LONGEST_LINE,
    LONGEST_PATTERN,
    MOST_PLACEHOLDERS,
    TEMPLATED,
    WORDS,
    YEAR,
)
from tequio.kit.actor import Actor
from tequio.kit.locking import RowGone, lock_row
from tequio.kit.policy import Decision, Refused, no, require
from tequio.kit.text import fold
from tequio.people.actions import Workflow
from tequio.people.models import Institution, Jurisdiction
from tequio.record.actions import audit


class TemplateWorkflow(Workflow[LetterTemplate]):
    """A template of letters is never published: it is only deleted, as a draft is."""

    model = LetterTemplate
    deleted = events.StationeryKept

    def can_keep(self, actor: Actor, item: LetterTemplate) -> Decision:
        return policies.can_keep_templates(actor, item.jurisdiction)

    def can_publish(self, actor: Actor, item: LetterTemplate) -> Decision:
        return no(_("This is never published."))

    def lock(self, item: LetterTemplate) -> LetterTemplate:
        return lock_row(LetterTemplate.objects.select_related("jurisdiction"), item.pk)

    def describe_facts(self, item: LetterTemplate) -> dict[str, Any]:
        return {"subject": item.jurisdiction.urn, "before": {"template": item.name}}


TEMPLATE_WORKFLOW = TemplateWorkflow()


@transaction.atomic
def save_unit(
    *, institution: Institution, unit: Unit | None = None, values: Mapping[str, Any], actor: Actor, at: datetime
) -> Unit:
    """Say how a unit writes its folios, and with which number this year begins.

    `values` has name and pattern, and may have digits and first_number, which stays once the year has a folio.
    """
    place = institution.jurisdiction
    year = place.day_of(at).year
    unit = _lock_unit(unit) if unit else Unit(institution=institution, first_year=year)
    require(policies.can_use_unit(actor, unit))
    unit.name = _take_words(values, "name", LONGEST_LINE, is_needed=True)
    unit.pattern = _take_words(values, "pattern", LONGEST_PATTERN, is_needed=True)
    unit.digits = values.get("digits") or unit.digits
    _check_pattern(unit, year)
    if (first := values.get("first_number")) and first != unit.count_on(None, year):
        if unit.pk and unit.folios.filter(year=year).exists():
            raise Refused("first_number", _("This year has folios already: another first number would leave a gap."))
        unit.first_year, unit.first_number = year, first
    unit.save()
    after = {"unit": unit.name, "pattern": unit.pattern, "year": unit.first_year, "first": unit.first_number}
    audit(events.StationeryKept(tenant=place.urn, subject=institution.urn, after=after), actor=actor, at=at)
    return unit


@transaction.atomic
def take_folio(*, unit: Unit, about: str, actor: Actor, at: datetime) -> Folio:
    """Give a thing, named by its urn, the next folio of a unit in the year that its place is in.

    Whoever else asks waits until the caller's transaction ends; if that is undone, the number was never given. The
    same thing gets the same folio again.
    """
    unit = _lock_unit(unit)
    require(policies.can_use_unit(actor, unit))
    if taken := unit.folios.filter(about=about).first():
        return taken
    place = unit.institution.jurisdiction
    year = place.day_of(at).year
    number = unit.count_on(unit.folios.filter(year=year).aggregate(last=Max("number"))["last"], year)
    folio = unit.folios.create(
        year=year, number=number, written=unit.write_folio(number, year), about=about, taken_at=at
    )
    audit(events.FolioTaken(tenant=place.urn, subject=about, folio=folio.written), actor=actor, at=at)
    return folio


@transaction.atomic
def save_template(
    *,
    jurisdiction: Jurisdiction,
    template: LetterTemplate | None = None,
    values: Mapping[str, Any],
    actor: Actor,
    at: datetime,
) -> LetterTemplate:
    """Write a template of a place, or change one; the letters that were made from it stay as they are."""
    template = template or LetterTemplate(jurisdiction=jurisdiction)
    require(policies.can_keep_templates(actor, template.jurisdiction))
    kept = queries.list_templates(jurisdiction)
    if template.pk and template not in kept:
        raise RowGone
    template.name = _take_words(values, "name", LONGEST_LINE, is_needed=True)
    others = [one for one in kept if one.public_id != template.public_id]
    if fold(template.name) in {fold(one.name) for one in others}:
        raise Refused("name", _("Another template already has this name."))
    for name in TEMPLATED:
        text = _take_words(values, name, WORDS[name], is_needed=name in ("subject", "text"))
        _check_braces(name, text)
        setattr(template, name, text)
    if len(template.placeholders) > MOST_PLACEHOLDERS:
        raise Refused("text", _("A template takes at most %(most)s placeholders.") % {"most": MOST_PLACEHOLDERS})
    template.save()
    trace = events.StationeryKept(tenant=jurisdiction.urn, subject=jurisdiction.urn, after={"template": template.name})
    audit(trace, actor=actor, at=at)
    return template


def _lock_unit(unit: Unit) -> Unit:
    return lock_row(Unit.objects.select_related("institution__jurisdiction"), unit.pk)


def _check_braces(name: str, text: str) -> None:
    if stray := words.find_stray_brace(text):
        raise Refused(
            name, _("“%(text)s” is not a placeholder. Write only a name between two braces.") % {"text": stray}
        )


def _check_pattern(unit: Unit, year: int) -> None:
    _check_braces("pattern", unit.pattern)
    found = words.find_placeholders([unit.pattern])
    if unknown := [written for name, written in found.items() if name not in (FOLIO, YEAR)]:
        raise Refused("pattern", _("This placeholder is unknown: %(names)s.") % {"names": ", ".join(unknown)})
    if len(found) < len((FOLIO, YEAR)):
        raise Refused("pattern", _("It needs the placeholders of the folio and of the year, or numbers would repeat."))
    key = queries.normalise_number(unit.write_folio(1, year))
    for other in unit.institution.issuing_units.exclude(pk=unit.pk):
        if queries.normalise_number(other.write_folio(1, year)) == key:
            raise Refused("pattern", _("“%(unit)s” writes its folios like this already.") % {"unit": other})
