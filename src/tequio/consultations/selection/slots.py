"""What selection committees say in the pages of others."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext, pgettext

from tequio.consultations import queries as calls
from tequio.consultations.models import Consultation
from tequio.consultations.proposals import queries as proposals
from tequio.consultations.proposals.models import Proposal
from tequio.consultations.queries import PagePart
from tequio.consultations.selection import actions, policies, queries
from tequio.consultations.selection.lists import RANKING, describe_rulings
from tequio.consultations.selection.models import Dossier
from tequio.contributions import queries as contributions
from tequio.contributions.finds.queries import TypedTexts, typed_texts
from tequio.contributions.models import Contribution
from tequio.contributions.vocab import State as Spoken
from tequio.kit import finding
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.duty import Duty
from tequio.kit.policy import no
from tequio.people import queries as people
from tequio.people.queries import Officer, Visitor
from tequio.record import queries as record
from tequio.web.lists import describe_columns
from tequio.web.ways import Link


def fill() -> None:
    """Speak in the slots below."""
    typed_texts.add(list_typed_texts)
    record.resolvers.add(queries.resolve_urns)
    finding.add_rows(
        "committee",
        gettext_lazy("Selection committees"),
        queries.committees,
        place="consultation.jurisdiction",
        part_of="consultation",
        rank=8,
    )
    calls.page_parts.add(show_committee)
    proposals.proposal_pages.add(lead_to_dossier)
    contributions.author_pages.add(offer_dossier)
    contributions.edit_terms.add(keep_scored_words)
    contributions.erasers.add(erase_dossier)
    people.duties.add_if_used(list_scores_owed)
    dictionaries.add(lambda: describe_columns(RANKING, "dictamen.csv"))
    open_tables.add(lambda: [describe_rulings("consultations")])


def show_committee(call: Consultation, actor: Actor, _at: datetime) -> list[PagePart]:
    """Lead from a consultation to its committee, and its coordination to seating one."""
    committee = queries.committee_of(call)
    if committee is None and not policies.can_seat_committee(actor, call, None):
        return []
    return [PagePart("consultations/selection/_in_call.html", {"committee": committee})]


def lead_to_dossier(proposal: Proposal, _actor: Actor) -> list[Link]:
    """Lead from a proposal to its dossier, and to what the committee ruled of it."""
    committee = queries.committee_of(proposal.consultation)
    if committee is None or not proposal.is_shown:
        return []
    url = reverse("consultations:dossier", args=[proposal.consultation.jurisdiction.slug, proposal.public_id])
    dossier = Link(_("Its dossier for the selection committee"), url)
    row = next((one for one in committee.ruling.get("ranking", ()) if one["proposal"] == proposal.urn), None)
    if row is None:
        return [] if committee.ruling or proposal.merged_into_id else [dossier]
    said = _("The committee selected it.") if row["is_selected"] else _("The committee did not select it.")
    return [Link(said, committee.get_absolute_url()), dossier]


def offer_dossier(contribution: Contribution, token: str) -> list[Link]:
    """Offer whoever proposed to document it, while they may."""
    proposal = proposals.proposal_of(contribution)
    committee = queries.committee_of(proposal.consultation) if proposal else None
    if proposal and committee and policies.can_file_dossier(Visitor(), committee, proposal, token):
        url = reverse("consultations:write_own_dossier", args=[committee.consultation.jurisdiction.slug, token])
        return [Link(_("Document it for the committee"), url)]
    return []


def keep_scored_words(contribution: Contribution, _at: datetime) -> contributions.EditTerms | None:
    """Keep the words of a proposal as the committee scored them."""
    proposal = proposals.proposal_of(contribution)
    is_scored = proposal is not None and proposal.sheets.exists()
    return (
        contributions.EditTerms(no(_("The committee scored it, so its words stay as they are."))) if is_scored else None
    )


def erase_dossier(contribution: Contribution, at: datetime) -> None:
    """Erase the dossier of a proposal whose words are being erased."""
    if proposal := proposals.proposal_of(contribution):
        actions.erase_dossier(proposal=proposal, actor=SYSTEM, at=at)


def list_scores_owed(officer: Officer, _at: datetime) -> Sequence[Duty]:
    """Say how many dossiers wait for the marks of an office, in each committee where it sits."""
    return [
        Duty(
            uid=f"{record.urn('committee', key)}:score",
            kind=_("Selection committee"),
            what=ngettext("%(n)s proposal waits for your marks", "%(n)s proposals wait for your marks", n) % {"n": n},
            url=reverse("consultations:committee", args=[officer.office.institution.jurisdiction.slug, key]),
            about=title,
            step=pgettext("consultation", "Work on the consultation"),
            is_awaited=True,
        )
        for (key, title), n in queries.count_owed(officer).items()
    ]


def list_typed_texts() -> list[TypedTexts]:
    """Name what a proposal says to the criteria; it is hidden with the proposal."""
    return [
        TypedTexts(
            Dossier,
            _("Dossier"),
            ("statements",),
            lambda rows: rows.filter(proposal__contribution__state=Spoken.SHOWN),
            "proposal__consultation__jurisdiction",
            lambda row: row.proposal.contribution.get_absolute_url(),
        )
    ]
