"""What the urns of rules and reforms stand for, and how the site search finds them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from django.utils.translation import gettext_lazy as _

from tequio.forum.charter.models import Charter, Reform
from tequio.kit.finding import Document, Source
from tequio.kit.urn import parse
from tequio.record import queries as record
from tequio.record.queries import Resolved
from tequio.record.queries.names import resolves_only

_KINDS = {"charter": (_("Rules of bodies"), 7), "reform": (_("Reforms of rules"), 7)}


@resolves_only("charter", "reform")
def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what public rules and reforms some urns name."""
    return {
        one.urn: Resolved(str(one), one.get_absolute_url(), tenant=one.body.jurisdiction.urn, subject=one.urn)
        for one in _find_public(urns)
    }


def findable_rules() -> Source:
    """Return how rules and reforms are found."""
    return Source(
        kinds=_KINDS,
        read=lambda urns: map(_write_document, _find_public(urns)),
        under=lambda subject: iter([subject] if parse(subject).kind in _KINDS else []),
        every=lambda: (one.urn for one in (*Charter.objects.public(), *Reform.objects.filter(is_public=True))),
    )


def _find_public(urns: Iterable[str]) -> Iterator[Charter | Reform]:
    asked = list(urns)
    for kind, rows in (("charter", Charter.objects.public()), ("reform", Reform.objects.filter(is_public=True))):
        prefix = record.urn(kind, "")
        if wanted := [name.removeprefix(prefix) for name in asked if name.startswith(prefix)]:
            yield from rows.filter(public_id__in=wanted).select_related("body__jurisdiction")


def _write_document(one: Charter | Reform) -> Document:
    if isinstance(one, Charter):
        said = [one.changes, one.clauses]
    else:
        said = [one.considerations, *(f"{topic.text}\n{topic.proposal}" for topic in one.topics.all())]
    place, text = one.body.jurisdiction, "\n".join((one.body.name, *said))
    return Document(one.urn, parse(one.urn).kind, one.urn, str(one), text, one.get_absolute_url(), place.pk, place.name)
