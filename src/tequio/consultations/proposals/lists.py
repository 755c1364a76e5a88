"""The lists of proposals: of a place, of one consultation, and the projects of the civil-society core."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any

from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.consultations.models import Consultation
from tequio.consultations.proposals import queries
from tequio.consultations.proposals.models import Proposal
from tequio.consultations.proposals.vocab import Origin, ProposalStanding
from tequio.contributions.vocab import RULING_WORDS, Kind, Ruling
from tequio.kit.clock import now
from tequio.kit.figures import write_amount
from tequio.web.lists import API, DATA, FILES, PAGE, Badge, Column, Filter, ForPrograms, Order, PublicList, Urn
from tequio.web.ranges import list_bound_columns
from tequio.web.ways import Link, Way


def _read_urn(name: str, proposal: Proposal) -> str | None:
    found = getattr(proposal, name)
    return found.urn if found else None


_RULINGS = _("The code of the decision, as in the file of contributions; empty while it waits")


def _read_ruling(name: str, proposal: Proposal) -> str:
    return getattr(queries.answer_of(proposal), name, "")


def _read_day(proposal: Proposal) -> date:
    return proposal.consultation.jurisdiction.day_of(proposal.words.submitted_at)


def say_support(proposal: Proposal) -> Any:
    """Say how many support a proposal, as far as that is told."""
    if proposal.merged_into:
        return _("Its support counts in proposal %(n)s") % {"n": proposal.merged_into.number}
    return write_amount(proposal.supporters)


def _show_standing(proposal: Any) -> list[Any]:
    if not proposal.words.is_answered:
        is_late = proposal.words.is_overdue(proposal.consultation.jurisdiction.day_of(now()))
        return [Badge(_("Answer overdue"), "late") if is_late else Badge(ProposalStanding.WAITING.label, "draft")]
    ruled = RULING_WORDS[Kind.PROPOSAL][Ruling(_read_ruling("ruling", proposal) or Ruling.ANSWERED)]
    return [ruled, Badge(ProposalStanding.COMMITTED.label, "done") if proposal.commitment_id else None]


def _show_consultation(proposal: Proposal) -> Link:
    return Link(proposal.consultation.title, proposal.consultation.get_absolute_url())


def _link_organisation(proposal: Proposal) -> Link | str:
    return Link(proposal.organisation.name, proposal.organisation.name_url) if proposal.organisation else ""


PROPOSALS = PublicList(
    name="proposals",
    route="propuestas",
    title=_("Proposals"),
    lede=_("What people proposed, how much support it has, and what was answered."),
    empty=_("What anybody proposes in a consultation will be here, with its support and its answer."),
    place="consultation__jurisdiction",
    rows=queries.shown_proposals,
    columns=(
        Column("proposal", _("Permanent name"), Urn, lambda one: one.urn, where=FILES),
        Column("consultation", _("Consultation"), cell=_show_consultation, where=PAGE),
        Column("consultation", _("Consultation (urn)"), Urn, partial(_read_urn, "consultation"), where=DATA),
        Column("number", _("Number"), int),
        Column("title", _("Proposal"), meaning=_("Its first line; empty once hidden or erased"), is_title=True),
        Column("text", _("The rest of what it says"), where=DATA),
        Column("origin", _("Where it comes from"), Origin),
        Column("gathering", _("Event (urn)"), str | None, partial(_read_urn, "gathering"), where=DATA),
        Column("organisation", _("Institution (urn)"), str | None, partial(_read_urn, "organisation"), where=DATA),
        Column("proposed_on", _("Day on which it came"), date, _read_day, where=DATA),
        # No fact tells of a support, and the answers of the API move only with facts.
        Column(
            "supports",
            _("Supports"),
            int | None,
            lambda one: one.public_supports,
            say_support,
            _("At least so many support it; empty where they are too few to tell, or count in another proposal"),
            PAGE | FILES,
        ),
        Column("merged_with", _("Merged with (urn)"), str | None, partial(_read_urn, "merged_with"), where=DATA),
        Column("standing", _("Answer"), ProposalStanding, cell=_show_standing),
        Column("answer_by", _("Last day to answer in time"), date | None, lambda one: one.words.due_on, where=DATA),
        Column("ruling", _("What is decided"), str, partial(_read_ruling, "ruling"), meaning=_RULINGS, where=DATA),
        Column("answer", _("The answer and its reasons"), str, partial(_read_ruling, "text"), where=DATA),
        Column("commitment", _("Commitment it became (urn)"), str | None, partial(_read_urn, "commitment"), where=DATA),
        Column("contribution", _("Contribution (urn)"), Urn, partial(_read_urn, "contribution"), where=API),
        *list_bound_columns("supports", _("Supports"), lambda one: one.supporters),
    ),
    url=lambda one: one.get_absolute_url(),
    searched=("contribution__text", "organisation__name"),
    filters=(
        Filter("standing", _("Answer"), ProposalStanding.choices),
        Filter("origin", _("Where it comes from"), Origin.choices),
    ),
    orders=(
        Order(pgettext_lazy("proposals", "The most supported first"), ("-weight",)),
        Order(_("The newest first"), ("-pk",), "new"),
        Order(_("The oldest first"), ("pk",), "old"),
    ),
    above=(Way(_("Consultations"), "consultations:consultations"),),
    beside=(Way(_("Projects of the civil-society core"), "consultations:projects"),),
    programs=ForPrograms(
        "citizen-proposal",
        "What somebody proposed in a consultation. Its words and its answer are those of its contribution.",
        chain=lambda one: one.consultation.urn,
        many="citizen-proposals",
        rows=queries.answered_proposals,
    ),
)

PROJECTS = replace(
    PROPOSALS,
    name="projects",
    route="proyectos-del-nucleo",
    title=_("Projects of the civil-society core"),
    lede=_("Its organisations bring projects to solve public problems together, and the secretariat answers."),
    empty=_("The projects that the core brings to the secretariat in a consultation will be here, with their answers."),
    rows=lambda: queries.shown_proposals().filter(origin=Origin.CORE),
    columns=[
        Column("author", _("Organisation"), cell=_link_organisation, where=PAGE) if one.name == "origin" else one
        for one in PROPOSALS.columns
    ],
    filters=PROPOSALS.filters[:1],
    beside=(Way(PROPOSALS.title, "consultations:proposals"),),
)


def list_within(consultation: Consultation) -> PublicList:
    """Return the list of the proposals of one consultation."""
    columns = [one for one in PROPOSALS.columns if (one.name, one.where) != ("consultation", PAGE)]
    return replace(PROPOSALS, rows=lambda: PROPOSALS.rows().filter(consultation=consultation), columns=columns)
