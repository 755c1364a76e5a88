"""The templates and vocabularies that come with the program, and how a place uses them."""

from __future__ import annotations

import json
from datetime import date, datetime
from pathlib import Path

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.people.models import Jurisdiction
from tequio.plans import events, policies
from tequio.plans.models import FormRules, Template, Term
from tequio.record import queries as record_queries
from tequio.record.actions import audit

DATA = Path(__file__).resolve().parent.parent / "data"
TEMPLATES = ("form-21", "national-sheet", "thematic-axis", "plain")


@transaction.atomic
def load_reference(*, actor: Actor, at: datetime) -> int:
    """Add the templates and terms that are missing, and return how many.

    What an installation changed stays: rows are found by code and version, and never overwritten.
    """
    require(policies.can_load_reference(actor))
    added = 0
    for code in TEMPLATES:
        form = json.loads((DATA / f"{code}.json").read_text(encoding="utf-8"))
        _template, is_new = Template.objects.get_or_create(
            code=form["code"],
            version=form["version"],
            defaults={"name_es": form["name"]["es"], "name_en": form["name"]["en"], "sections": form["sections"]},
        )
        added += is_new
    known = set(Term.objects.values_list("scheme", "code"))
    rows = json.loads((DATA / "terms.json").read_text(encoding="utf-8"))
    missing = [row for row in rows if (row["scheme"], row["code"]) not in known]
    Term.objects.bulk_create(
        Term(
            scheme=row["scheme"],
            code=row["code"],
            name_es=row["es"],
            name_en=row["en"],
            aliases=row["aliases"],
            order=row["order"],
            valid_from=date.fromisoformat(row["valid_from"]) if row["valid_from"] else None,
        )
        for row in missing
    )
    added += len(missing)
    if not added:
        return 0
    installation = record_queries.urn("installation", record_queries.site())
    audit(events.ReferenceLoaded(tenant=installation, subject=installation), actor=actor, at=at)
    return added


@transaction.atomic
def change_form_rules(
    *, jurisdiction: Jurisdiction, default_form: str, is_strict: bool, actor: Actor, at: datetime
) -> FormRules:
    """Set the form of new commitments in a place, and whether what a form lacks refuses publication.

    With an empty `default_form` people choose each time. Raises Refused for a form that does not exist.
    """
    require(policies.can_manage_plans(actor, jurisdiction))
    if default_form and not Template.objects.filter(code=default_form).exists():
        raise Refused("default_form", _("Choose one of the forms."))
    rules, _is_new = FormRules.objects.get_or_create(jurisdiction=jurisdiction)
    after = {"default_form": default_form, "is_strict": is_strict}
    before = {name: getattr(rules, name) for name in after}
    rules.default_form, rules.is_strict = default_form, is_strict
    rules.save(update_fields=list(after))
    urn = jurisdiction.urn
    audit(events.FormRulesChanged(tenant=urn, subject=urn, before=before, after=after), actor=actor, at=at)
    return rules
