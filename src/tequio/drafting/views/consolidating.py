"""A document that begins with what the tables of a gathering came to (R055)."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from functools import partial
from typing import Any

from django.conf import settings
from django.contrib.auth.decorators import login_required
from django.db import transaction
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.consultations.cocreation.actions import note_consolidation
from tequio.consultations.cocreation.policies import can_consolidate_tables
from tequio.drafting import actions, forms, policies
from tequio.drafting.lists import DOCUMENTS
from tequio.drafting.models import Document
from tequio.drafting.vocab import LONGEST_TITLE, Genre, Line, Style
from tequio.gatherings.models import Gathering
from tequio.gatherings.queries import find_gathering
from tequio.gatherings.tables.queries import tables_of
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.forms import posted
from tequio.web.views.forms import answer_form

_STYLES = {"inputs": Style.ITEM, "proposals": Style.STEP}


@login_required
def begin_from_tables(request: Request, public_id: str) -> HttpResponse:
    """Begin a document with the public tables of a gathering."""
    gathering = find_gathering(request, public_id)
    require(policies.can_keep_documents(request.actor, request.jurisdiction))
    require(can_consolidate_tables(request.actor, gathering))
    form = forms.DetailsForm(posted(request), jurisdiction=request.jurisdiction)
    form.initial = {"title": gathering.title[:LONGEST_TITLE], "kind": Genre.OTHER, "authors": [gathering.convener_id]}
    return answer_form(
        request,
        form,
        partial(_begin_with_tables, gathering),
        title=_("Begin a document with the tables"),
        lede=_(
            "Its text begins with all that the public tables say today. Only its authors see it until it is issued."
        ),
        back=DOCUMENTS.link(request),
        then=lambda made: redirect(made.address("workbench")),
    )


@transaction.atomic
def _begin_with_tables(gathering: Gathering, *, actor: Any, at: datetime, **said: Any) -> Document:
    document = actions.begin_document(jurisdiction=gathering.jurisdiction, **said, actor=actor, at=at)
    with translation.override(settings.LANGUAGE_CODE):
        lines = list(_write_tables(gathering))
    actions.save_text(document=document, lines=lines, actor=actor, at=at)
    note_consolidation(gathering=gathering, document=document.public_id, actor=actor, at=at)
    return document


def _write_tables(gathering: Gathering) -> Iterator[Line]:
    for table in tables_of(gathering):
        yield Line(Style.HEADING, str(table))
        for name, heading, lines in table.passages:
            yield Line(Style.SUBHEADING, str(heading))
            yield from (Line(_STYLES.get(name, Style.TEXT), one) for one in lines)
