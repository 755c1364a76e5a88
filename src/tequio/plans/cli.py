"""What the command line asks of this room: to read a document without writing anything, and the public texts."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.kit.canonical import encode_document
from tequio.paper import reading as papers
from tequio.planreader import recognise
from tequio.planreader.recognise import Reading
from tequio.plans import document, queries
from tequio.plans.forms.matrix import MEANINGS
from tequio.plans.models import ActionPlan
from tequio.plans.papers.matrix import read_own_upload
from tequio.plans.vocab import State

__all__ = ["Reading", "describe_columns", "list_drafts", "read", "text_files"]


def read(data: bytes, name: str) -> Reading:
    """Read a document and write nothing; a workbook of ours is no matrix."""
    reading = recognise.read(data, name)
    return (
        recognise.read_forms(papers.read(data).visible, name) if reading.matrix and read_own_upload(data) else reading
    )


def describe_columns(reading: Reading) -> list[str]:
    """Say how each column of a matrix was understood."""
    matrix = reading.matrix
    if matrix is None or not reading.drafts:
        return []
    return [
        f"{matrix.table.heading(at) or at + 1} → {MEANINGS[one]}" for at, one in (matrix.layout.meanings or {}).items()
    ]


def list_drafts(data: bytes, reading: Reading) -> list[dict[str, Any]]:
    """Return the title and the number of milestones of each draft that confirming a document writes."""
    own = read_own_upload(data)
    if own is None:
        return queries.summarise_drafts(reading)
    return [{"title": one.title, "milestones": len(one.leaves)} for one in own.contents]


def text_files(plan: ActionPlan) -> Mapping[str, str]:
    """Return the files of the public texts of a plan and its commitments: name → canonical JSON."""
    files = {"plan.json": encode_document(document.plan_document(plan))[0]}
    for commitment in plan.commitments.filter(state=State.PUBLISHED).select_related("plan", "template"):
        files[f"compromiso-{commitment.public_id}.json"] = encode_document(document.commitment_document(commitment))[0]
    return files
