"""Whom an institution watched or appointed, and what belonged to it. Its own head and watchers end with it."""

from __future__ import annotations

from contextlib import suppress
from datetime import date, timedelta
from typing import Any

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext_lazy as _

from tequio.kit.policy import Refused
from tequio.people.models import Institution, OversightLine
from tequio.people.oversight.actions import correct_oversight_line, state_line
from tequio.people.queries.lines import oversight_lines
from tequio.people.vocab import LINE_SENTENCES, SUCCEEDS, LineKind
from tequio.succession.holdings.kind import Item, Kind, Passing


def find_held_lines(institution: Institution, day: date) -> list[Item]:
    """Return the lines that go on from a day, in which an institution is the one above; one query."""
    rows = oversight_lines().filter(jurisdiction=institution.jurisdiction_id, is_withdrawn=False)
    return [
        Item(one.public_id, str(one), one.get_absolute_url(), is_public=True, thing=one)
        for one in rows.select_related("jurisdiction")
        if getattr(one, _name_upper_side(one)).current_id == institution.pk and one.last_day >= day
    ]


def pass_line_on(item: Item, passing: Passing) -> None:
    """End a line on the eve, and state it of the successor."""
    line = oversight_lines().get(pk=item.thing.pk)
    by: dict[str, Any] = {"actor": passing.actor, "at": passing.at}
    with translation.override(settings.LANGUAGE_CODE):
        why = LINE_SENTENCES[SUCCEEDS] % {"one": passing.ended.name, "other": passing.successor.name}
    end: dict[str, Any] = {"ends_on": passing.day - timedelta(days=1)}
    correct_oversight_line(
        line=line, values=end if line.starts_on < passing.day else {"is_withdrawn": True}, reason=why, **by
    )
    sides = {"institution": line.institution, "other": line.other, _name_upper_side(line): passing.successor}
    values = {
        "starts_on": max(line.starts_on, passing.day),
        "ends_on": line.ends_on,
        "source": why,
    }
    with suppress(Refused):  # the successor has that line already, or would stand above itself
        state_line(institution=sides["institution"], kind=line.kind, other=sides["other"], values=values, **by)


def _name_upper_side(line: OversightLine) -> str:
    return "institution" if line.kind == LineKind.WATCHES else "other"


KINDS = (
    Kind(
        "oversight-lines",
        _("Whom it watched or appointed, and what belonged to it"),
        find_held_lines,
        pass_line_on,
        note=_("If the successor would watch itself or be under itself, the relation only ends."),
    ),
)
