"""Worlds for tests of this room, built by calling actions on one of people's (`people.tests.worlds.nuevo_leon`).

document = worlds.in_review(world, at)        # or begun, written, issued, in_focus; Culture (world.liaison) writes it
worlds.reissue(world, document, at, text)     # the next draft
worlds.after_review(document)                 # an instant at which it can be closed
"""

from __future__ import annotations

from datetime import UTC, datetime, time, timedelta
from types import SimpleNamespace
from typing import Any

from tequio.drafting import actions
from tequio.drafting.marks import read_marks
from tequio.drafting.models import Document, Draft
from tequio.drafting.vocab import Genre, Phase

TITLE = "Guía práctica de transparencia proactiva"
TEXT = """# Para qué sirve esta guía

Esta guía ayuda a publicar información útil antes de que alguien la pida.

Cada institución elige un tema y pregunta a la gente qué necesita saber.

## Antes de empezar

- Reúne las solicitudes del último año.
- Habla con quienes atienden al público.

1. Elige un problema.
2. Publica los datos en un formato abierto.

| Etapa | Plazo |
| Diagnóstico | Dos meses |

? Escribe las tres preguntas que más recibe tu institución."""
SECOND = TEXT.replace("elige un tema y pregunta", "elige un tema cada año y pregunta")


def begun(world: SimpleNamespace, at: datetime, **more: Any) -> Document:
    """Begin a guide that Culture writes."""
    values = {"title": TITLE, "summary": "Teoría breve y ejercicios.", "kind": Genre.GUIDE}
    told = values | {"authors": [world.institutions.culture]} | more
    return actions.WORKFLOW.draft(jurisdiction=world.jurisdiction, values=told, actor=world.coordination, at=at)


def written(world: SimpleNamespace, at: datetime, text: str = TEXT, **more: Any) -> Document:
    """Begin it and write its working copy."""
    return rewrite(world, begun(world, at, **more), at, text)


def rewrite(world: SimpleNamespace, document: Document, at: datetime, text: str = SECOND) -> Document:
    """Change its working copy."""
    return actions.save_text(document=document, lines=read_marks(text), actor=world.coordination, at=at)


def issued(world: SimpleNamespace, at: datetime, text: str = TEXT, **more: Any) -> Document:
    """Write it and issue its first draft."""
    return actions.issue_draft(document=written(world, at, text, **more), actor=world.coordination, at=at).document


def reissue(world: SimpleNamespace, document: Document, at: datetime, text: str = SECOND) -> Draft:
    """Change its working copy and issue the next draft."""
    document = rewrite(world, document, at, text)
    return actions.issue_draft(document=document, changes="Se atendió lo dicho.", actor=world.coordination, at=at)


def in_review(world: SimpleNamespace, at: datetime, text: str = TEXT, **more: Any) -> Document:
    """Issue it and open it to everybody, for as long as the place says."""
    document = issued(world, at, text, **more)
    return actions.change_phase(document=document, phase=Phase.REVIEW, actor=world.coordination, at=at)


def in_focus(world: SimpleNamespace, at: datetime, text: str = TEXT, **more: Any) -> Document:
    """Issue it and open it to its focus groups, without a last day."""
    document = issued(world, at, text, **more)
    return actions.change_phase(document=document, phase=Phase.FOCUS, actor=world.coordination, at=at)


def after_review(document: Document) -> datetime:
    """Return an instant of the day after its last."""
    assert document.closes_on
    return datetime.combine(document.closes_on + timedelta(days=1), time(18), UTC)


def again(document: Document) -> Document:
    """Return it as the database has it."""
    return Document.objects.get(pk=document.pk)
