"""The public list of calls."""

from __future__ import annotations

from datetime import date
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.kit.clock import now
from tequio.practices import policies, queries
from tequio.practices.models import Call
from tequio.practices.vocab import CallPhase, CallState
from tequio.web.heirs import HEIR
from tequio.web.lists import API, DATA, FILES, PAGE, Badge, Column, ForPrograms, Order, PublicList, Urn
from tequio.web.ways import Link, Way


def mark_phase(call: Call) -> Badge:
    """Return how pages mark where a call stands now."""
    phase = call.phase_at(now())
    return Badge(
        phase.label,
        {CallPhase.DRAFT: "draft", CallPhase.OPEN: "done", CallPhase.CANCELLED: "incomplete"}.get(phase, ""),
    )


CALLS = PublicList(
    name="calls",
    route="reconocimientos",
    title=_("Calls for practices"),
    lede=_("Put forward a practice of open government, and see who judges it and by which rules."),
    empty=_("The calls that recognise good practices will be here, with their rules and their calendar."),
    rows=queries.public_calls,
    every=queries.calls,
    keeps=policies.can_draft_calls,
    columns=(
        Column("call", _("Permanent name"), Urn, lambda one: one.urn, where=FILES),
        Column("title", _("Title")),
        Column(
            "convener",
            _("Who calls it"),
            value=lambda one: one.convener.name,
            cell=lambda one: Link(one.convener.name, one.convener.name_url),
            where=PAGE | FILES,
        ),
        Column("convener", _("Institution (urn)"), value=lambda one: one.convener.urn, where=API),
        Column("objective", _("General objective"), where=DATA),
        Column(
            "opens_at", _("Applications open"), value=lambda one: one.on_its_clock(one.opens_at).isoformat(), where=DATA
        ),
        Column(
            "closes_at",
            _("Closing time"),
            value=lambda one: one.on_its_clock(one.closes_at).isoformat(),
            cell=lambda one: one.spell_instant(one.closes_at),
        ),
        Column("time_zone", _("Time zone"), where=DATA),
        Column("is_extensible", _("It may be extended"), bool, where=DATA),
        Column("results_by", _("The results are public by"), date),
        Column("winners", _("Winning practices"), int, where=DATA),
        Column("mentions", _("Honourable mentions"), int, where=DATA),
        Column("rules", _("What stays as it was published"), dict[str, Any], queries.write_rules, where=API),
        Column("state", _("How it stands"), CallState, cell=mark_phase),
        HEIR,
    ),
    url=lambda one: one.get_absolute_url(),
    prepares=queries.hold_all_to_record,
    searched=("title", "objective", "convener__name", "convener__short_name"),
    orders=(Order(_("The newest first"), ("-closes_at",)),),
    buttons=(Way(_("Write a call for practices"), "practices:draft_call", policies.can_draft_calls),),
    programs=ForPrograms("call", "A call that recognises practices of open government."),
)
