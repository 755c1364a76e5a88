"""What the record, the search and the pages of others say of data agreements."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.agreements.pacts.events import PACT_FIELDS, PACT_LINKS
from tequio.agreements.pacts.models import Pact, PactTemplate
from tequio.agreements.pacts.queries.reading import approved_templates, public_pacts
from tequio.agreements.pacts.vocab import PactState
from tequio.catalogue.models import Dataset
from tequio.catalogue.queries.citing import Citation
from tequio.formalities.signing.models import Instrument
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.event import json_value
from tequio.kit.finding import Document, Source
from tequio.kit.urn import parse
from tequio.people.policies import coordinates
from tequio.record import queries as record
from tequio.record.queries import Resolved
from tequio.record.queries.names import resolves_only
from tequio.web.ways import Link


def read_urn(name: str, pact: Pact) -> str | None:
    """Return the urn of something that an agreement names, if it does."""
    return getattr(getattr(pact, name), "urn", None)


def describe_parts(name: str, pact: Pact) -> list[dict[str, str]]:
    """Return what programs are told of its "parties" or its "promises"."""
    return [one.public_data for one in getattr(pact, name).all()]


def write_pact_text(pact: Pact) -> tuple[str, str]:
    """Return the public text of an agreement as canonical JSON, and its SHA-256 in hex: what its facts cite."""
    told: dict[str, Any] = {"type": "pact", "id": pact.urn, "jurisdiction": pact.jurisdiction.urn}
    told |= {name: json_value(getattr(pact, name)) for name in PACT_FIELDS}
    told |= {name: read_urn(name, pact) for name in PACT_LINKS}
    if pact.amends:
        told |= {"amends": pact.amends.urn, "motive": pact.motive}
    if pact.undone_ends:
        told["undone_ends"] = pact.undone_ends
    return encode_document(told | {name: describe_parts(name, pact) for name in ("parties", "promises")})


def write_template_text(template: PactTemplate) -> tuple[str, str]:
    """Return the same of a template."""
    return template.write_text()


def _keep_named(rows: QuerySet[Any], kind: str, urns: Iterable[str]) -> list[Any]:
    prefix = record.urn(kind, "")
    ids = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    return list(rows.filter(public_id__in=ids)) if ids else []


def _bare_pacts() -> QuerySet[Pact]:
    return Pact.objects.exclude(signed_on=None).select_related("jurisdiction")


@resolves_only("pact", "pact-template")
def resolve_pacts(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what agreements and templates some urns name: the public ones."""
    asked = list(urns)
    found = _keep_named(_bare_pacts(), "pact", asked) + _keep_named(approved_templates(), "pact-template", asked)
    return {
        one.urn: Resolved(str(one), one.get_absolute_url(), tenant=one.jurisdiction.urn, subject=one.urn)
        for one in found
    }


def cite_pacts(dataset: Dataset) -> list[Citation]:
    """Return the agreements that promised a dataset."""
    found = _bare_pacts().filter(promises__dataset=dataset).exclude(state=PactState.AMENDED)
    return [Citation(_("Promised in a data agreement"), str(one), one.get_absolute_url()) for one in found]


def link_signed_pact(actor: Actor, instrument: Instrument) -> Link | None:
    """Lead the coordination from a signature sheet back to its agreement."""
    found = _keep_named(Pact.objects.select_related("jurisdiction"), "pact", [instrument.about])
    return found[0].link if found and coordinates(actor, instrument.jurisdiction_id) else None


def tell_stake(instrument: Instrument) -> str | None:
    """Say what a public agreement loses with a signature."""
    said = _("Without one of these signatures, the data agreement is not in force until it has them all again.")
    found = _bare_pacts().filter(instrument=instrument, ended_on=None).exclude(state=PactState.AMENDED)
    return str(said) if found.exists() else None


def findable_pacts() -> Source:
    """Return how agreements are found by the site search."""
    return Source(
        kinds={"pact": (_("Data agreements"), 6)},
        read=_read_pacts,
        under=lambda subject: iter([subject] if parse(subject).kind == "pact" else []),
        every=lambda: (one.urn for one in _bare_pacts().iterator()),
    )


def _read_pacts(urns: Iterable[str]) -> Iterator[Document]:
    for one in _keep_named(public_pacts(), "pact", urns):
        text, place = "\n".join(map(str, [one.purpose, *one.parties.all(), *one.promises.all()])), one.jurisdiction
        yield Document(one.urn, "pact", one.urn, str(one), text, one.get_absolute_url(), place.pk, place.name)
