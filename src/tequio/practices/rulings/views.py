"""The results of a call, the way to them, and their diplomas."""

from __future__ import annotations

import json
from datetime import date
from functools import partial
from itertools import pairwise
from typing import Any

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.formalities.signing.models import Instrument
from tequio.formalities.signing.queries import is_party, read_sheet
from tequio.kit.clock import now
from tequio.kit.policy import YES, require
from tequio.kit.urn import parse
from tequio.paper import typeset
from tequio.paper.diploma import write_diploma
from tequio.people.queries import Request
from tequio.practices.applications.policies import is_applicant
from tequio.practices.bank.vocab import MOST_PAPERS
from tequio.practices.policies import can_run_call
from tequio.practices.queries import find_call
from tequio.practices.rulings import actions, exports, forms, policies, queries
from tequio.practices.rulings.models import Ruling
from tequio.record import queries as record
from tequio.web import rate
from tequio.web.downloads import answer_file
from tequio.web.forms import RefusableForm, WithdrawalForm, posted
from tequio.web.page import keep_private, page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link, name_download


@require_safe
def show_ruling(request: Request, public_id: str) -> HttpResponse:
    """Show who was recognised and why; nothing, if it is not what the record holds."""
    ruling = _find_ruling(request, public_id)
    if ruling.published_on and not queries.is_as_recorded(ruling):
        return _answer_altered(request, ruling)
    may_run = can_run_call(request.actor, ruling.call)
    shown = page(
        request,
        "practices/rulings/ruling.html",
        **_describe_results(ruling),
        **_describe_recounts(request, ruling),
        signatures=read_sheet(ruling.instrument, request.actor, is_keeper=bool(may_run)),
        may_run=may_run,
        may_publish=policies.can_publish_ruling(request.actor, ruling, now()),
        is_standing=queries.is_standing(ruling),
        mark=record.about(ruling.urn, ruling.instrument.urn) if ruling.published_on else None,
    )
    return shown if ruling.published_on else keep_private(shown)


def _describe_results(ruling: Ruling) -> dict[str, Any]:
    told, sheets = ruling.results, queries.find_sheets(ruling.call)
    means = told.get("means", {})
    return {
        "ruling": ruling,
        "jury": parse(told["jury"]).id,
        "best_mark": told["rubric"]["best_mark"],
        "voids": exports.list_voids(told),
        "counts": exports.count_applications(told),
        "decisions": list(exports.list_decisions(told)),
        "exceptions": exports.list_exceptions(told, ruling.call.jury.amendments),
        "signatures_due": _find_day_ahead(ruling.instrument),
        "ceremony": queries.describe_ceremony(ruling),
        "headings": [_("Practice"), _("Rank"), _("Points out of 100")],
        "awards": [queries.dress_row(one, sheets) | {"means": means.get(one["application"])} for one in told["awards"]],
        "ranking": [queries.dress_row(one, sheets) for one in told["ranking"]],
    }


def _find_day_ahead(act: Instrument) -> date | None:
    due = queries.find_signatures_due(act)
    return due if act.jurisdiction.day_of(now()) <= due else None


def _describe_rewriting(request: Request, ruling: Ruling) -> dict[str, Any]:
    """Say whether its act has to be written again, and what keeps that back: a new tie, or a cancellation."""
    is_outdated = queries.is_outdated(ruling)
    anew = policies.can_freeze_ruling(request.actor, ruling.call) if is_outdated or not ruling.call.stands else YES
    return {"is_outdated": is_outdated, "obstacle": "" if anew else anew.reason}


def _describe_recounts(request: Request, ruling: Ruling) -> dict[str, Any]:
    """Say what was set aside before the ruling, what each addendum replaced, and what waits for the next one."""
    editions, actor, act = ruling.editions, request.actor, queries.find_addendum(ruling)
    waits = queries.list_set_aside(ruling)[1]
    return {
        **_describe_rewriting(request, ruling),
        "recount": exports.list_recount(ruling.document),
        "addenda": [
            one
            | {
                "sheet": parse(one["instrument"]).id,
                "recount": exports.list_recount(after),
                "before": [queries.dress_row(it, {}) for it in before["awards"]],
            }
            for one, (before, after) in zip(ruling.addenda, pairwise(editions), strict=True)
        ],
        "waiting": exports.list_recount(ruling.document | queries.recount_ruling(ruling)) if waits else [],
        "addendum": read_sheet(act, actor) if act and is_party(actor, act) else None,
        "addendum_due": act and _find_day_ahead(act),
        "may_amend": waits and policies.can_freeze_addendum(actor, ruling),
        "may_publish_addendum": act and policies.can_publish_addendum(actor, ruling, now()),
    }


@require_safe
def download_text(request: Request, public_id: str) -> HttpResponse:
    """Hand over the text that the act and the record cite, as it was hashed."""
    ruling = _find_ruling(request, public_id)
    return answer_file("json", f"dictamen-{public_id}", ruling.text, is_open=bool(ruling.published_on))


@login_required
def freeze_ruling(request: Request, public_id: str) -> HttpResponse:
    """Put the act to the jury."""
    call = find_call(request, public_id)
    require(policies.can_freeze_ruling(request.actor, call))
    draft = reverse("practices:ruling_draft", args=[request.jurisdiction.slug, public_id])
    return answer_form(
        request,
        forms.FreezingForm(posted(request)),
        partial(actions.freeze_ruling, call=call),
        title=_("Prepare the ruling"),
        lede=_("It is written from the jury's final order. Those who scored are asked to sign; nothing is public yet."),
        links=[Link(name_download("pdf", _("the draft of the ruling")), draft)],
        button=_("Ask the jury to sign"),
        back=call.edit_link,
        then=redirect,
    )


@login_required
@require_safe
def download_draft(request: Request, public_id: str) -> HttpResponse:
    """Hand over the act as it would be frozen now."""
    ruling = Ruling(call=find_call(request, public_id))
    require(policies.can_freeze_ruling(request.actor, ruling.call))
    ruling.text = queries.write_ruling(ruling, city="…", on=ruling.call.on_its_clock(now()).date())
    return answer_file(
        "pdf", "borrador-del-dictamen", typeset.pdf(exports.build_act(ruling, is_draft=True)), is_open=False
    )


@login_required
def publish_ruling(request: Request, public_id: str) -> HttpResponse:
    """Publish the results, after asking."""
    ruling, title = _find_ruling(request, public_id), _("Publish the results")
    require(policies.can_publish_ruling(request.actor, ruling, now()))
    form, warnings = _ask_of_missing(request, ruling, ruling.instrument)
    told = ruling.document
    warnings.append(Link(_("Applicants to be told: %(n)s.") % {"n": told["received"] - told["withdrawn"]}, ""))
    return answer_form(
        request,
        form,
        partial(actions.publish_ruling, ruling=ruling),
        warnings=warnings,
        title=title,
        lede=_(
            "The ruling and the scores become public, the practices enter the bank, and every applicant gets an "
            "email. This cannot be undone."
        ),
        button=title,
        back=Link(ruling, ruling.get_absolute_url()),
    )


@login_required
def freeze_addendum(request: Request, public_id: str) -> HttpResponse:
    """Put a recount to the jury."""
    ruling = _find_ruling(request, public_id)
    require(policies.can_freeze_addendum(request.actor, ruling))
    return answer_form(
        request,
        forms.FreezingForm(posted(request), initial={"city": ruling.document["city"]}),
        partial(actions.freeze_addendum, ruling=ruling),
        title=_("Prepare the addendum"),
        lede=_("It is written from the recount. The results change once it is signed and you publish it."),
        warnings=[Link(one, "") for one in exports.list_recount(ruling.document | queries.recount_ruling(ruling))],
        button=_("Ask the jury to sign"),
        back=Link(ruling, ruling.get_absolute_url()),
    )


@login_required
def publish_addendum(request: Request, public_id: str) -> HttpResponse:
    """Publish a signed recount, after saying what it changes."""
    ruling, title = _find_ruling(request, public_id), _("Publish the addendum")
    require(policies.can_publish_addendum(request.actor, ruling, now()))
    form, warnings = _ask_of_missing(request, ruling, Instrument.objects.get(pk=ruling.addendum_id or 0))
    told = ruling.document | json.loads(ruling.addendum_text)
    lede = _("The results, the diplomas and the bank change, and this cannot be undone. Applicants to be told: %(n)s.")
    return answer_form(
        request,
        form,
        partial(actions.publish_addendum, ruling=ruling),
        title=title,
        lede=lede % {"n": len(told["changes"])},
        warnings=[*(Link(one, "") for one in exports.list_recount(told)), *warnings],
        button=title,
        back=Link(ruling, ruling.get_absolute_url()),
    )


def _ask_of_missing(request: Request, ruling: Ruling, act: Instrument) -> tuple[RefusableForm, list[Link]]:
    closes = _("This closes the signature sheet, and notes with your reason that these did not sign: %(seats)s.")
    lacks = _(
        "It lacks a majority of signatures. Its page will say, with your reason, that these did not sign: %(seats)s."
    )
    named = ((closes, queries.list_overdue(act, now())), (lacks, queries.list_missing(act, ruling.call)))
    warnings = [Link(said % {"seats": ", ".join(map(str, who))}, "") for said, who in named if who]
    return (WithdrawalForm if warnings else RefusableForm)(posted(request)), warnings


@login_required
def set_ceremony(request: Request, public_id: str) -> HttpResponse:
    """Say where the diplomas are handed over."""
    ruling = _find_ruling(request, public_id)
    require(policies.can_set_ceremony(request.actor, ruling))
    known = ruling if ruling.ceremony_on else ruling.call
    form = forms.CeremonyForm(
        posted(request), initial={"ceremony": known.ceremony, "ceremony_on": known.ceremony_on, "venue": ruling.venue}
    )
    save, back = partial(actions.set_ceremony, ruling=ruling), Link(ruling, ruling.get_absolute_url())
    lede = _("It is published and printed on the diplomas, and those who were recognised get an email.")
    return answer_form(
        request, form, save, title=_("Presentation of diplomas"), lede=lede, back=back, done=_("It was saved.")
    )


@require_safe
def show_diploma(request: Request, code: str, is_pdf: bool = False) -> HttpResponse:
    """Say what the diploma of a code was given for, by the record; or hand it over."""
    ruling = get_object_or_404(
        queries.public_rulings(), call__jurisdiction=request.jurisdiction, call__applications__public_id=code
    )
    if not queries.is_as_recorded(ruling):
        return _answer_altered(request, ruling)
    *earlier, award = (queries.find_award(one, code) for one in ruling.editions)
    former = next((one for one in reversed(earlier) if one and one["honour"] != (award or {}).get("honour")), None)
    if not (award or (former and not is_pdf)):
        raise Http404
    if award and is_pdf:
        return _answer_diploma(request, ruling, award)
    told: dict[str, Any] = {"award": award or former, "former": former, "is_valid": bool(award)}
    return page(request, "practices/rulings/diploma.html", ruling=ruling, **told, mark=record.about(ruling.urn))


def _answer_diploma(request: Request, ruling: Ruling, award: dict[str, Any]) -> HttpResponse:
    if rate.is_spent(request, "practice pdf", most=MOST_PAPERS):
        return rate.answer_too_many(request)
    application = ruling.call.applications.get(public_id=award["code"])
    knows_name = is_applicant(request.actor, application) or can_run_call(request.actor, ruling.call)
    diploma = exports.build_diploma(ruling, award, person=application.applicant if knows_name else "")
    return answer_file("pdf", f"diploma-{award['code']}", write_diploma(diploma), is_open=False)


def _answer_altered(request: Request, ruling: Ruling) -> HttpResponse:
    return page(request, "practices/rulings/altered.html", status=409, history=record.history_url(ruling.urn))


def _find_ruling(request: Request, public_id: str) -> Ruling:
    ruling = get_object_or_404(queries.rulings(), call__jurisdiction=request.jurisdiction, public_id=public_id)
    if not policies.can_read_ruling(request.actor, ruling):
        raise Http404
    return ruling
