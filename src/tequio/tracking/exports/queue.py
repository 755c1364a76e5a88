"""The evidence that waits for somebody's review, as a table; it is theirs, and not open data."""

from __future__ import annotations

from collections.abc import Iterable

from tequio.evidence.queries import Waiting
from tequio.evidence.vocab import EvidenceKind
from tequio.kit.dictionary import column
from tequio.tracking.models import Evidence
from tequio.web.downloads import Record

QUEUE_FIELDS = (
    column("evidence", "id", "Identificador de la pieza", "Piece's id"),
    column("title", "text", "Qué muestra", "What it shows"),
    column("kind", "code", "Tipo de evidencia", "Kind of evidence", codes=EvidenceKind.choices),
    column("milestone", "text", "Hito o actividad", "Milestone or activity"),
    column("commitment_title", "text", "Título del compromiso", "Commitment's title"),
    column("institution", "text", "Institución que la entregó", "Institution that handed it in"),
    column("submitted_at", "datetime", "Cuándo se entregó (UTC)", "When it was handed in (UTC)"),
    column("url", "text", "Dirección de la página donde se revisa", "Address of the page where it is reviewed"),
    column(
        "proves",
        "text",
        "Qué prueba: un hito, o un indicador y su periodo",
        "What it proves: a milestone, or an indicator and its period",
    ),
)


def queue(waiting: Iterable[Waiting]) -> list[Record]:
    """Return each waiting piece as a record."""
    return [
        {
            "evidence": one.piece.public_id,
            "title": one.piece.title,
            "kind": one.piece.kind,
            "milestone": one.piece.milestone.short if isinstance(one.piece, Evidence) else None,
            "commitment_title": one.about,
            "institution": one.piece.office.institution.name,
            "submitted_at": one.piece.submitted_at,
            "url": one.url,
            "proves": one.thing,
        }
        for one in waiting
    ]
