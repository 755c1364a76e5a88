"""The page of an agreement, and each step of its course."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_POST, require_safe

from tequio.agreements.pacts import actions, forms, papers, policies
from tequio.agreements.pacts.lists import PACTS
from tequio.agreements.pacts.models import Pact
from tequio.agreements.pacts.queries import owing, reading, telling
from tequio.agreements.pacts.queries.reading import find_pact
from tequio.agreements.pacts.vocab import MOST_PARTIES, MOST_PROMISES, PactState
from tequio.formalities.signing.queries import read_sheet, shows_files
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.tracking.actions import submit_evidence
from tequio.tracking.vocab import NO_MILESTONE
from tequio.web.downloads import answer_file
from tequio.web.forms import posted, showing_refusals
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages
from tequio.web.ways import Way, links_of

_OFFER = Way(_("Hand it in as evidence"), "agreements:offer_pact", policies.can_offer_pact)
_VERBS = (
    Way(_("Change its object and dates"), "agreements:change_pact", policies.can_change_pact),
    Way(_("Propose an amending agreement"), "agreements:amend_pact", policies.can_amend_pact),
    Way(_("Withdraw it from signature"), "agreements:recall_pact", policies.can_recall_pact),
    Way(_("End the data agreement"), "agreements:end_pact", policies.can_end_pact),
    Way(_("Undo its end"), "agreements:resume_pact", lambda actor, pact: policies.can_resume_pact(actor, pact, now())),
    Way(_("Delete the draft"), "agreements:delete_pact", actions.WORKFLOW.can_delete),
)
PAGES = WorkflowPages(actions.WORKFLOW, find_pact, lambda request, *_ids, **_keys: PACTS.link(request).url)


@require_safe
def show_pact(request: Request, public_id: str) -> HttpResponse:
    """Show who promised what, how each dataset stands, and who signed."""
    pact, actor = find_pact(request, public_id), request.actor
    paper = pact.instrument
    promises = [(one, policies.can_link_promise(actor, one.promise)) for one in owing.judge_promises(pact, now())]
    return page(
        request,
        "agreements/pacts/pact.html",
        pact=pact,
        promises=promises,
        has_datasets=any(may for _one, may in promises) and _has_datasets(pact),
        headings=[_("Dataset"), _("What was agreed"), _("How it stands")],
        sheet=read_sheet(paper, actor) if paper and shows_files(actor, paper) else None,
        pieces=reading.list_proven(pact, actor) if pact.is_public else (),
        **_offer_verbs(request, pact),
        mark=record.about(pact.urn) if pact.is_public else None,
        **_advise_keeper(request, pact),
        **_compare_terms(pact),
    )


def _has_datasets(pact: Pact) -> bool:
    return any(one.dataset_id for one in pact.promises.all()) or reading.datasets_to_link(pact).exists()


def _offer_verbs(request: Request, pact: Pact) -> dict[str, Any]:
    """Return what the reader can do with an agreement; where no milestone takes it, that instead of a link."""
    verbs, offer = links_of(_VERBS, request, pact), links_of([_OFFER], request, pact)
    if offer and not reading.has_milestones(pact, request.actor):
        return {"verbs": verbs, "obstacle": NO_MILESTONE}
    return {"verbs": [*offer, *verbs]}


def _compare_terms(pact: Pact) -> dict[str, Any]:
    """Say what an addendum changed; and of an agreement that was amended, what holds now instead."""
    today = pact.jurisdiction.day_of(now())
    newest = reading.find_newest(pact) if pact.state == PactState.AMENDED else None
    return {
        "changes": reading.list_changes(reading.read_amended(pact), pact, today) if pact.amends_id else (),
        "newest": newest,
        "changes_since": reading.list_changes(pact, newest, today) if newest else (),
        "compared": [_("What changes"), _("What held before"), _("What is agreed now")],
    }


def _advise_keeper(request: Request, pact: Pact) -> dict[str, Any]:
    """Say what the coordination can do next, and what stands in its way."""
    actor, place = request.actor, request.jurisdiction
    if pact.state in (PactState.ENDED, PactState.AMENDED) or not policies.can_keep_pacts(actor, place):
        return {}
    may_change, today = policies.can_change_pact(actor, pact), place.day_of(now())
    return {
        "may_change": may_change,
        "may_choose": policies.can_choose_parties(actor, pact),
        "most": {"parties": MOST_PARTIES, "promises": MOST_PROMISES},
        "proposed": reading.find_proposed_addendum(pact) if pact.is_public else None,
        "may_enact": policies.can_enact_pact(actor, pact) and policies.is_signed_in_term(pact),
        "lacks": reading.list_lacks(pact, today) if may_change else (),
        "unreached": owing.Reach(place, today).list_unreached(pact),
    }


@require_safe
def download_pact_text(request: Request, public_id: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    pact = find_pact(request, public_id)
    if not pact.is_public:
        raise Http404
    return answer_file("json", f"convenio-{public_id}", telling.write_pact_text(pact)[0])


@require_safe
def download_proposal(request: Request, public_id: str) -> HttpResponse:
    """Hand over a proposal as it would be signed; from then on, its signature sheet has the PDF."""
    pact, place = find_pact(request, public_id), request.jurisdiction
    if pact.state != PactState.PROPOSED:
        raise Http404
    template = reading.find_approved(place)
    made = papers.write_pact_pdf(pact, template.text if template else reading.read_ready_text(), place.day_of(now()))
    return answer_file("pdf", "propuesta-de-convenio", made, is_open=False)


@login_required
@require_POST
def send_pact(request: Request, public_id: str) -> HttpResponse:
    """Put a proposal to signature."""
    pact = find_pact(request, public_id)
    with showing_refusals(request):
        actions.send_pact(pact=pact, actor=request.actor, at=now())
        messages.success(
            request, _("Those who sign with an account will get an email. Give the PDF to the other parties.")
        )
    return redirect(pact)


@login_required
def recall_pact(request: Request, public_id: str) -> HttpResponse:
    """Take an agreement back from signature."""
    pact = find_pact(request, public_id)
    require(policies.can_recall_pact(request.actor, pact))
    lede = _("It becomes a proposal again and keeps its number. Every party will have to sign anew.")
    return _ask_why(request, pact, actions.recall_pact, _("Withdraw it from signature"), lede)


@login_required
def end_pact(request: Request, public_id: str) -> HttpResponse:
    """End an agreement before its term."""
    pact = find_pact(request, public_id)
    require(policies.can_end_pact(request.actor, pact))
    lede = str(
        _("It ends today. Its page and the published datasets stay. A mistaken end can be undone within its term.")
    )
    if pact.is_public:
        notice = _("If its clauses ask for notice, wait until that time has run.")
        lede = f"{lede} {notice}"
    return _ask_why(request, pact, actions.end_pact, _("End the data agreement"), lede)


@login_required
def resume_pact(request: Request, public_id: str) -> HttpResponse:
    """Take back an end that was a mistake."""
    pact, title = find_pact(request, public_id), _("Undo its end")
    require(policies.can_resume_pact(request.actor, pact, now()))
    lede = _(
        "Only if it was ended by mistake. It holds again with the same dates, and its page keeps that it was ended."
    )
    form, save = forms.WhyForm(posted(request), pact=pact), partial(actions.resume_pact, pact=pact)
    told = lede if pact.is_public else _("It becomes a proposal again.")
    return answer_form(request, form, save, title=title, lede=told, button=title, back=pact.link)


def _ask_why(request: Request, pact: Pact, action: Any, title: Any, lede: Any) -> HttpResponse:
    form, save = forms.WhyForm(posted(request), pact=pact), partial(action, pact=pact)
    return answer_form(request, form, save, title=title, lede=lede, button=title, is_danger=True, back=pact.link)


@login_required
def link_promise(request: Request, public_id: str, key: str) -> HttpResponse:
    """Say which dataset keeps a promise."""
    pact = find_pact(request, public_id)
    promise = get_object_or_404(pact.promises, public_id=key)
    require(policies.can_link_promise(request.actor, promise))
    form, save = forms.LinkForm(posted(request), promise=promise), partial(actions.link_promise, promise=promise)
    return answer_form(
        request, form, save, title=_("Link it to the catalogue"), lede=promise, back=pact.link, done=_("Noted.")
    )


@login_required
def offer_pact(request: Request, public_id: str) -> HttpResponse:
    """Hand in a signed agreement for a milestone, whose page then says what else it needs."""
    pact = find_pact(request, public_id)
    require(policies.can_offer_pact(request.actor, pact))
    form = forms.BackingForm(posted(request), pact=pact, actor=request.actor)
    return answer_form(
        request,
        form,
        submit_evidence,
        title=_("Hand it in as evidence"),
        obstacle=form.obstacle,
        lede=_("If the milestone also asks for a report, it is verified only when both are accepted."),
        button=_("Hand it in as evidence"),
        back=pact.link,
        done=_("The evidence was handed in. Somebody of another institution will review it."),
        then=lambda piece: redirect(piece.milestone),
    )
