"""What inventories and wanted data say in the pages of others."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from functools import partial
from typing import Any

from django.db.models import QuerySet
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.inventory import policies, queries
from tequio.catalogue.inventory.lists import APPRAISALS, ATTRIBUTES, HOLDINGS, NEEDS, PHASES, SUMS, WANTED
from tequio.catalogue.inventory.models import LINES, Attribute, Holding, Line, Need, Phase, Strategy, Support, Want
from tequio.catalogue.inventory.vocab import LONGEST_WANT
from tequio.catalogue.vocab import State
from tequio.contributions import queries as contributions
from tequio.contributions.models import Contribution
from tequio.kit import finding
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.duty import Duty
from tequio.kit.policy import YES, no
from tequio.people import queries as people
from tequio.people.queries import Ability, Officer
from tequio.record import queries as record

_TABLES = (WANTED, HOLDINGS, APPRAISALS, ATTRIBUTES, NEEDS, PHASES)
ROUTES = tuple(one.route for one in (*_TABLES, SUMS))
_ABILITIES = (
    (_("Write the inventory of data of an institution"), policies.can_keep_inventory),
    (_("Review the quality of the datasets of others"), policies.can_map_quality),
    (_("Write the attributes, needs and strategy of the repository"), policies.can_plan_repository),
)


def fill_inventory() -> None:
    """Speak in the slots of the rooms below."""
    record.resolvers.add(queries.resolve_inventory)
    finding.add_rows(
        "holding", HOLDINGS.title, partial(_list_published, Holding), "description", "institution.name", rank=7
    )
    finding.add_rows("attribute", ATTRIBUTES.title, partial(_list_published, Attribute), "definition", rank=9)
    finding.add_rows("need", NEEDS.title, partial(_list_published, Need), "solution", rank=9)
    finding.add_rows("phase", PHASES.title, partial(_list_published, Phase), "description", rank=9)
    finding.add_rows("strategy", PHASES.title, partial(_list_published, Strategy), "scope", "infrastructure", rank=9)
    contributions.responsible.add(queries.find_answering)
    contributions.answer_pages.add(find_answer_page)
    contributions.edit_terms.add(find_edit_terms)
    dictionaries.add(lambda: [field for one in (*_TABLES, SUMS) for field in one.fields])
    open_tables.add(lambda: [one.open_table(part="catalogue") for one in _TABLES])
    people.abilities.add(lambda: [Ability(words, policy, "catalogue") for words, policy in _ABILITIES])
    people.duties.add_if_used(list_promises)


def _list_published(kind: type[Line]) -> QuerySet[Any]:
    return queries.lines_of(kind).filter(state=State.PUBLISHED)


def find_answer_page(contribution: Contribution) -> str:
    """Return where a request for data is answered: with a day or a dataset, which a plain answer lacks."""
    is_of_want = contribution.thread.thing.startswith(record.urn("want", ""))
    want = Want.objects.filter(contribution=contribution).first() if is_of_want else None
    return reverse("catalogue:answer_want", args=[want.jurisdiction.slug, want.public_id]) if want else ""


def find_edit_terms(contribution: Contribution, _at: datetime) -> contributions.EditTerms | None:
    """Say whether the words of a request for data can still be edited: until somebody supports it."""
    if not find_answer_page(contribution):
        return None
    is_supported = Support.objects.filter(want__contribution=contribution).exists()
    allowed = no(_("Somebody already supports it, so its words stay as they are.")) if is_supported else YES
    return contributions.EditTerms(allowed, LONGEST_WANT)


def holds_inventory(place: Any) -> bool:
    """Tell whether a place has anything of this subject."""
    tables = (Want.objects, *(kind.objects for kind in LINES.values()))
    return any(one.filter(jurisdiction=place).exists() for one in tables)


def list_promises(officer: Officer, at: datetime) -> Sequence[Duty]:
    """Say which data an officer's institution promised to open, and by when."""
    kind, step = str(_("Data to open")), _("Say where they are")
    return [
        Duty(f"{one.urn}:open", kind, str(one), one.get_absolute_url(), one.promised_on, WANTED.title, step, True)
        for one in queries.promises_of(officer)
    ]
