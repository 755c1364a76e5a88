"""The page of a committee, the dossiers, and the forms of those who write, score and rule."""

from __future__ import annotations

from datetime import date
from functools import partial

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.consultations.proposals import queries as proposals
from tequio.consultations.proposals.models import Proposal
from tequio.consultations.selection import actions, forms, policies, queries
from tequio.consultations.selection.lists import RANKING
from tequio.consultations.selection.models import Committee
from tequio.consultations.selection.vocab import BEST_MARK
from tequio.contributions import queries as contributions
from tequio.kit.clock import now
from tequio.kit.part import leads_on
from tequio.kit.policy import require
from tequio.people.queries import Officer, Request
from tequio.record import queries as record
from tequio.web.downloads import answer_file
from tequio.web.forms import posted
from tequio.web.page import keep_private, page
from tequio.web.views.forms import answer_form
from tequio.web.views.lists import hand_over_rows
from tequio.web.ways import Link


@require_safe
def show_committee(request: Request, public_id: str) -> HttpResponse:
    """Show who selects and by what; the dossiers while it works, and then its ruling."""
    committee, actor = _find_committee(request, public_id), request.actor
    call, ruling, total = committee.consultation, committee.ruling, sum(one["weight"] for one in committee.criteria)
    mine = queries.own_marks(actor, committee)
    return page(
        request,
        "consultations/selection/committee.html",
        committee=committee,
        consultation=call,
        seats=committee.seats.select_related("institution"),
        criteria=committee.criteria,
        weights=total,
        best=BEST_MARK,
        ruled_on=date.fromisoformat(ruling["on"]) if ruling else None,
        ranking=queries.name_ranking(committee, ruling["ranking"]) if ruling else (),
        candidates=() if ruling else sorted(queries.list_candidates(committee), key=lambda one: one.pk in mine),
        mine=mine,
        may_seat=policies.can_seat_committee(actor, call, committee),
        may_rule=policies.can_publish_ruling(actor, committee, now()),
        mark=record.about(call.urn),
    )


@require_safe
def download_committee(request: Request, public_id: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    return answer_file("json", f"comite-{public_id}", queries.write_text(_find_committee(request, public_id))[0])


@require_safe
def download_ranking(request: Request, public_id: str) -> HttpResponse:
    """Hand over the ranking of a ruling as a table."""
    committee = _find_committee(request, public_id)
    if not committee.ruling:
        raise Http404
    rows = queries.name_ranking(committee, committee.ruling["ranking"])
    return hand_over_rows("csv", f"dictamen-{public_id}", RANKING, rows)


@login_required
def seat_committee(request: Request, public_id: str) -> HttpResponse:
    """Seat the committee of a consultation, or change it."""
    call = get_object_or_404(proposals.calls_for_proposals(), jurisdiction=request.jurisdiction, public_id=public_id)
    committee = queries.committee_of(call)
    require(policies.can_seat_committee(request.actor, call, committee))
    return answer_form(
        request,
        forms.CommitteeForm(posted(request), place=request.jurisdiction, committee=committee),
        partial(actions.seat_committee, consultation=call),
        title=_("Selection committee"),
        lede=_("Its members, criteria and weights are public as soon as you save."),
        back=Link(call.title, call.get_absolute_url()),
        done=_("The change was saved."),
        then=redirect,
    )


def show_dossier(request: Request, public_id: str) -> HttpResponse:
    """Show what a proposal says to each criterion, and take the marks of a seat beside it."""
    committee, proposal = _find_candidate(request, public_id)
    allowed, own = policies.can_score_proposal(request.actor, committee, proposal), []
    if request.method == "POST":
        require(allowed)
    if allowed:
        own = queries.own_marks(request.actor, committee).get(proposal.pk, [])
    form = forms.MarksForm(posted(request), committee=committee, marks=own)
    if form.is_valid():
        with form.showing_refusals():
            actions.score_proposal(proposal=proposal, **form.arguments, actor=request.actor, at=now())
            messages.success(request, _("Your marks are saved. You can change them until the ruling."))
            return redirect(committee)
    return _draw_dossier(request, committee, proposal, form if allowed else None, allowed.reason)


@login_required
def write_dossier(request: Request, public_id: str) -> HttpResponse:
    """Document a proposal, as an office."""
    return _take_dossier(request, *_find_candidate(request, public_id), "")


def write_own_dossier(request: Request, token: str) -> HttpResponse:
    """Document a proposal, with its private link."""
    said = contributions.contribution_by_token(token)
    proposal = proposals.proposal_of(said) if said else None
    if proposal is None or (committee := queries.committee_of(proposal.consultation)) is None:
        raise Http404
    return keep_private(_take_dossier(request, committee, proposal, token))


@login_required
def publish_ruling(request: Request, public_id: str) -> HttpResponse:
    """Show the ranking that the scores give, and publish it with its reasons."""
    committee = _find_committee(request, public_id)
    require(policies.can_publish_ruling(request.actor, committee, now()))
    ranking = queries.rank_candidates(committee)
    form = forms.RulingForm(posted(request), shown=ranking)
    if form.is_valid():
        with form.showing_refusals():
            actions.publish_ruling(committee=committee, **form.arguments, actor=request.actor, at=now())
            messages.success(request, _("Everybody can read it now."))
            return redirect(committee)
    named = queries.name_ranking(committee, ranking)
    return page(request, "consultations/selection/ruling.html", committee=committee, form=form, ranking=named)


def _draw_dossier(
    request: Request, committee: Committee, proposal: Proposal, form: forms.MarksForm | None, why_not: str
) -> HttpResponse:
    said = queries.read_dossier(committee, proposal)
    fields = {name: form[key] for key, name in form.names.items()} if form else {}
    sits = isinstance(request.actor, Officer) and request.actor.office in committee.seats.all()
    return page(
        request,
        "consultations/selection/dossier.html",
        committee=committee,
        consultation=committee.consultation,
        proposal=proposal,
        rows=[(name, words, fields.get(name)) for name, words in said],
        files=proposals.read_words(proposal).files.all() if said else (),
        form=form,
        best=BEST_MARK,
        why_not=why_not if sits and said else "",
        may_file=policies.can_file_dossier(request.actor, committee, proposal),
    )


def _take_dossier(request: Request, committee: Committee, proposal: Proposal, token: str) -> HttpResponse:
    require(policies.can_file_dossier(request.actor, committee, proposal, token))
    url = reverse("consultations:dossier", args=[committee.consultation.jurisdiction.slug, proposal.public_id])
    if not leads_on(url):
        url = reverse("contributions:follow_up", args=[token])
    return answer_form(
        request,
        forms.DossierForm(posted(request), committee=committee, said=dict(queries.read_dossier(committee, proposal))),
        partial(actions.file_dossier, proposal=proposal, token=token),
        title=_("Document the proposal"),
        lede=_("Say how it meets each criterion. It is public: leave out personal data, yours and others'."),
        back=Link(proposal.label, url),
        done=_("The dossier is public. You can correct it until the committee scores it."),
    )


def _find_committee(request: Request, public_id: str) -> Committee:
    return get_object_or_404(queries.committees(), consultation__jurisdiction=request.jurisdiction, public_id=public_id)


def _find_candidate(request: Request, public_id: str) -> tuple[Committee, Proposal]:
    here = proposals.proposals().filter(consultation__jurisdiction=request.jurisdiction)
    proposal = get_object_or_404(here, public_id=public_id)
    return get_object_or_404(queries.committees(), consultation=proposal.consultation), proposal
