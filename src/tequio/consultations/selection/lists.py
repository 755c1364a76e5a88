"""Committees for programs, and the columns of a ranking."""

from __future__ import annotations

from decimal import Decimal
from operator import itemgetter
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.consultations.selection import queries
from tequio.web.lists import Column, ForPrograms, PublicList, Urn


def _tell_field(name: str, heading: Any, kind: Any) -> Column:
    return Column(name, heading, kind, lambda one: queries.describe_committee(one)[name])


COMMITTEES = PublicList(
    name="committees",
    route="comites",
    title=_("Selection committees"),
    lede=_("Who selects among the documented proposals of a consultation, by which criteria, and what they ruled."),
    place="consultation__jurisdiction",
    rows=lambda: queries.committees().prefetch_related("seats"),
    columns=(
        _tell_field("consultation", _("Consultation (urn)"), Urn),
        _tell_field("seats", _("Offices that sit"), list[str]),
        _tell_field("criteria", _("Criteria and their weights"), list[dict[str, Any]]),
        _tell_field("places", _("How many proposals are selected"), int),
        _tell_field("ruling", _("Its day, reasons and ranking; empty until it rules"), dict[str, Any] | None),
    ),
    programs=ForPrograms("committee", "A consultation's selection committee.", chain=lambda one: one.consultation.urn),
)

RANKING = (
    Column("rank", _("Rank"), int, itemgetter("rank")),
    Column("proposal", _("Permanent name"), Urn, itemgetter("proposal")),
    Column("number", _("Number"), int, lambda row: row["one"].number),
    Column("title", _("Proposal"), str, lambda row: row["one"].title),
    Column("score", _("Score, out of 100"), Decimal, lambda row: Decimal(row["score"])),
    Column("sheets", _("Offices that scored it"), int, itemgetter("sheets")),
    Column("is_selected", _("It is selected"), bool, itemgetter("is_selected")),
)
