"""The public list of calls."""

from __future__ import annotations

from datetime import date
from operator import attrgetter
from typing import Annotated, Any

from django.utils.translation import gettext_lazy as _

from tequio.consultations import policies, queries
from tequio.consultations.models import Consultation
from tequio.consultations.vocab import BADGES, State
from tequio.kit import clock
from tequio.web.api import code_schema
from tequio.web.lists import API, DATA, FILES, PAGE, Badge, Column, ForPrograms, Order, PublicList, Urn
from tequio.web.ways import Way


def mark_stage(call: Consultation) -> Badge:
    """Return how a call stands today, as pages mark it."""
    stage = call.stage_on(call.jurisdiction.day_of(clock.now()))
    return Badge(stage.label, BADGES[stage])


def _urn_column(name: str, heading: Any) -> Column:
    return Column(name, heading, str | None, lambda one: getattr(getattr(one, name), "urn", None), where=DATA)


CONSULTATIONS = PublicList(
    name="consultations",
    route="consultas",
    title=_("Consultations"),
    lede=_("What is asked of everybody here, until when, and what came of it."),
    empty=_("When the coordination calls a consultation, it will be here with its dates and how to take part."),
    rows=queries.public_consultations,
    every=queries.consultations,
    keeps=policies.can_keep_consultations,
    columns=(
        Column("consultation", _("Permanent name"), Urn, attrgetter("urn"), where=FILES),
        Column("title", _("What is asked")),
        Column("stage", _("How it stands"), cell=mark_stage, where=PAGE),
        Column("purpose", _("What it is for"), where=DATA),
        Column("audience", _("Who is asked")),
        Column("channels", _("Channels"), list[str], where=DATA),
        Column("directions", _("How to take part without this site"), where=DATA),
        Column("opens_on", _("First day"), date),
        Column("closes_on", _("Last day"), date),
        _urn_column("questionnaire", _("Its questionnaire (urn)")),
        Column("takes_proposals", _("Whether it takes proposals"), bool, where=DATA),
        _urn_column("population", _("Population that it speaks for (urn)")),
        Column("invited", _("How many people were invited"), int | None, where=DATA),
        Column(
            "state",
            _("State"),
            Annotated[State, code_schema(State)],
            meaning=_("What the coordination did with it; a public one is open only between its days"),
            where=DATA,
        ),
        Column("concluded_on", _("Day of its results"), date | None, where=DATA),
        Column("reason", _("Why it was last corrected"), where=DATA),
        Column("moves", _("Each change of its last day: on, before, after, reason"), list[dict[str, str]], where=API),
        Column(
            "results",
            _("Once published: turnout, needs, conclusions and decision; a count that is not told is null"),
            dict[str, Any],
            where=API,
        ),
    ),
    url=Consultation.get_absolute_url,
    searched=("title", "purpose", "audience"),
    orders=(Order(_("The newest first"), ("-closes_on", "title")), Order(_("By title"), ("title",), "title")),
    buttons=(Way(_("Call a consultation"), "consultations:draft", policies.can_keep_consultations),),
    programs=ForPrograms("consultation", "A call to everybody, with its dates and what came of it."),
)
