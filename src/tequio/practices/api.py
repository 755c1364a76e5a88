"""Calls for practices and what came of them, for programs."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from django.db.models import OuterRef, QuerySet, Subquery
from ninja import Router

from tequio.kit.canonical import hash_text
from tequio.practices.applications.lists import APPLICATIONS
from tequio.practices.bank.lists import PRACTICES
from tequio.practices.juries.lists import JURIES
from tequio.practices.lists import CALLS
from tequio.practices.rulings.lists import RULINGS
from tequio.practices.scoring.models import ScoreFile
from tequio.web.api.lists import add_list

router = Router(tags=["practices"])
ROUTERS = (router,)


def _list_juries() -> QuerySet[Any]:
    kept = ScoreFile.objects.filter(jury=OuterRef("pk")).values("text")
    found: QuerySet[Any] = JURIES.rows().annotate(scores=Subquery(kept))
    return found


def _hash_scores(jury: Any) -> str:
    """Hash the file that is kept, so that a changed score shows without downloading it."""
    return hash_text(jury.scores) if jury.scores else ""


_OF_JURY = [replace(one, value=_hash_scores) if one.name == "scores_sha256" else one for one in JURIES.columns]

add_list(router, APPLICATIONS)
add_list(router, CALLS)
add_list(router, replace(JURIES, rows=_list_juries, columns=_OF_JURY))
add_list(router, PRACTICES, "kind", "relation", "award")
add_list(router, RULINGS)
