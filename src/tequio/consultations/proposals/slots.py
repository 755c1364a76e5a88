"""What proposals say in the pages of others."""

from __future__ import annotations

from datetime import datetime

from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.consultations import queries as calls
from tequio.consultations.models import Consultation
from tequio.consultations.proposals import policies, queries, tasks
from tequio.consultations.proposals.lists import PROJECTS, PROPOSALS, say_support
from tequio.consultations.proposals.vocab import LONGEST_TITLE
from tequio.consultations.queries import PagePart
from tequio.contributions import queries as contributions
from tequio.contributions.models import Contribution
from tequio.jobs import queries as jobs
from tequio.kit.actor import Actor
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.record import queries as record
from tequio.web.ways import Link

_ON_PAGE = 5  # proposals that the page of their consultation names


def fill() -> None:
    """Speak in the slots below."""
    record.resolvers.add(queries.resolve_urns)
    calls.page_parts.add(show_in_call)
    calls.unanswered.add(queries.list_waiting)
    calls.turnouts.add(queries.count_turnouts)
    contributions.answer_pages.add(find_answer_page)
    contributions.author_pages.add(lead_author)
    contributions.edit_terms.add(find_edit_terms)
    jobs.timetables.add(tasks.timetable)
    dictionaries.add(lambda: [*PROPOSALS.fields, *PROJECTS.fields])
    open_tables.add(lambda: [PROPOSALS.open_table(part="consultations")])


def show_in_call(call: Consultation, actor: Actor, at: datetime) -> list[PagePart]:
    """Offer to propose, and show the most supported proposals and who was heard by them."""
    counted = queries.count_proposals(call)
    if not (call.stands and (call.takes_proposals or counted["received"])):
        return []
    told = {
        "counted": counted,
        "rows": [(one, say_support(one)) for one in queries.standing_proposals(call)[:_ON_PAGE]],
        "balance": queries.weigh_participants(call),
    }
    way = [PagePart("consultations/proposals/_way.html", where="way")] if policies.can_propose(actor, call, at) else []
    return [*way, PagePart("consultations/proposals/_in_call.html", told)]


def find_answer_page(contribution: Contribution) -> str:
    """Return where a proposal is answered: with the commitment that it became, which a plain answer lacks."""
    found = queries.proposal_of(contribution)
    place = contribution.thread.jurisdiction
    return reverse("consultations:answer_proposal", args=[place.slug, found.public_id]) if found else ""


def lead_author(contribution: Contribution, _token: str) -> list[Link]:
    """Lead whoever proposed to the page that others support."""
    found = queries.proposal_of(contribution)
    return [Link(_("See your proposal, and share it"), found.get_absolute_url())] if found and found.is_shown else []


def find_edit_terms(contribution: Contribution, at: datetime) -> contributions.EditTerms | None:
    """Say whether the words of a proposal can still be edited."""
    found = queries.proposal_of(contribution)
    return contributions.EditTerms(policies.can_edit_proposal(found, at), LONGEST_TITLE) if found else None
