"""The public list of candidate practices, and of the needs that were dismissed."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.diagnostics.lists import list_briefs
from tequio.diagnostics.needs.models import Candidate
from tequio.diagnostics.needs.vocab import CandidateVerdict
from tequio.diagnostics.policies import can_keep_diagnoses
from tequio.web.lists import API, DATA, FILES, Column, Filter, ForPrograms, Order, Urn
from tequio.web.ways import Way


def _write_arithmetic(need: Candidate) -> list[str]:
    return [f"{one.signal.kind_name}: {one.arithmetic}" for one in need.weighing.terms if one.is_added]


CANDIDATES = list_briefs(
    Candidate,
    Column("verdict", _("Decision"), CandidateVerdict),
    Column("action", _("What is to be done, or why nothing")),
    Column("weight", _("Weight"), Decimal),
    Column("judged_on", _("Day of its figures"), date),
    Column("arithmetic", _("How it was weighed"), list[str], _write_arithmetic, where=FILES),
    Column("matched", _("Words that matched"), list[str], where=DATA),
    Column("diagnosis", _("Diagnosis"), Urn | None, lambda one: one.diagnosis and one.diagnosis.urn, where=DATA),
    Column("pledged", _("The pledged practice that takes it up"), where=API),
    Column("weights", _("The most points that each kind of source gives"), dict[str, int], where=API),
    Column(
        "sources",
        _("Each topic: its count as its page told it (null: too few), and the largest count there"),
        list[dict[str, Any]],
        where=API,
    ),
    lede=_(
        "What is worth publishing before anybody asks: needs that show in requests, consultations and other sources."
    ),
    empty=_(
        "The needs that the coordination confirms or dismisses will be here, each with its sources and its weight."
    ),
    filters=(Filter("verdict", _("Decision"), CandidateVerdict.choices),),
    orders=(
        Order(_("Highest weight first"), ("verdict", "-weight", "title")),
        Order(_("By title"), ("title",), "title"),
    ),
    beside=(Way(_("Diagnoses"), "diagnostics:diagnoses"), Way(_("Pledges"), "agreements:pledges")),
    buttons=(Way(_("Board of needs"), "diagnostics:need_board", can_keep_diagnoses),),
    programs=ForPrograms(
        "candidate", "A need of information, confirmed or dismissed, with the figures it was judged on."
    ),
)
