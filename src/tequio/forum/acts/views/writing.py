"""Writing, freezing and correcting an act."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from tequio.forum.acts import actions, forms, policies, queries
from tequio.forum.acts.models import Act
from tequio.forum.acts.papers import addenda, assembly, sheet
from tequio.forum.acts.views.asked import find_asked, find_draft, link_draft, list_gaps
from tequio.forum.acts.vocab import WHY_NOT, ActKind
from tequio.forum.floor.queries import read_floor
from tequio.kit.canonical import encode_document
from tequio.kit.clock import now
from tequio.kit.policy import no, require
from tequio.people.queries import Request
from tequio.web.forms import posted, showing_refusals
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@login_required
def write_act(request: Request, public_id: str) -> HttpResponse:
    """Write in the free places of a draft."""
    act = find_draft(request, public_id)
    items = queries.list_agenda(act.session) if act.kind == ActKind.ACT else []
    form = forms.WordsForm(posted(request), act=act, items=items, is_approved=queries.find_approval(act).is_given)
    lede = _(
        "The minutes are built from what was noted in the session. Add only what is missing; every field is optional."
    )
    return _save_words(request, act, form, title=_("Add to the minutes"), lede=lede)


@login_required
def write_grounds(request: Request, public_id: str) -> HttpResponse:
    """Say which articles a draft cites, and which approved papers it does not annex."""
    act = find_draft(request, public_id)
    form = forms.GroundsForm(posted(request), act=act, items=(), is_approved=queries.find_approval(act).is_given)
    return _save_words(request, act, form, title=_("Legal basis and annexes"))


def _save_words(request: Request, act: Act, form: forms.WordsForm, **said: Any) -> HttpResponse:
    if form.is_valid():
        with form.showing_refusals():
            actions.write_act(session=act.session, is_rich=True, **form.arguments, actor=request.actor, at=now())
            messages.success(request, _("The draft was saved."))
            return redirect(act)
        form.show_other_words(queries.find_act(act.session))
    return page(request, "web/form.html", form=form, back=link_draft(act), **said)


@login_required
@require_POST
def restore_act(request: Request, public_id: str) -> HttpResponse:
    """Go back to the words that were approved."""
    act = find_draft(request, public_id)
    with showing_refusals(request):
        actions.restore_act(session=act.session, actor=request.actor, at=now())
        messages.success(request, _("The minutes are back to the text that the body approved."))
    return redirect(act)


@login_required
def adjust_sheet(request: Request, public_id: str) -> HttpResponse:
    """Say who presided, who was the secretary, and who signs."""
    act = find_draft(request, public_id)
    floor = read_floor(act.session)
    signers = [one.key for one in sheet.choose_signers(act, floor)]
    return answer_form(
        request,
        forms.SheetForm(posted(request), came=floor.attendees, signers=signers, act=act, floor=floor),
        partial(actions.adjust_sheet, session=act.session),
        title=_("Presidency, secretary and signatures"),
        lede=_("As a rule, those who took part as members sign. This does not change the quorum list."),
        back=link_draft(act),
        done=_("The signature sheet was saved."),
    )


@login_required
def freeze_act(request: Request, public_id: str) -> HttpResponse:
    """Make an act final, after saying what follows from that."""
    act = find_asked(request, public_id)
    require(policies.can_freeze_act(request.actor, act))
    form, warnings = forms.FreezeForm(posted(request)), []
    if not form.is_bound:
        draft = assembly.assemble_act(act)
        if act.kind == ActKind.ACT and not draft.approval.is_given:
            require(no(WHY_NOT[draft.approval.standing]))
        form.initial["seen"] = encode_document(draft.document)[1]
        warnings = [*list_gaps(act, draft), *_list_consequences(draft)]
    title = _("Publish the minutes for signing")
    return answer_form(
        request,
        form,
        partial(actions.freeze_act, session=act.session),
        title=title,
        button=title,
        warnings=warnings,
        back=link_draft(act),
        done=_("The minutes are public, and ready to be signed."),
    )


@login_required
def keep_paper_act(request: Request, public_id: str) -> HttpResponse:
    """Publish an act that was signed on paper in the place of the draft."""
    act = find_asked(request, public_id)
    require(policies.can_freeze_act(request.actor, act))
    form = forms.PaperForm(posted(request), request.FILES or None)
    if form.is_valid():
        with form.showing_refusals():
            act = actions.bring_paper_act(session=act.session, **form.arguments, actor=request.actor, at=now())
            return _go_on_to_scan(act)
    title, lede = (
        _("Publish minutes signed on paper"),
        _("They replace the draft, and the session can no longer be changed. A wrong file can be replaced."),
    )
    return page(request, "web/form.html", form=form, title=title, button=title, lede=lede, back=link_draft(act))


@login_required
def replace_paper_act(request: Request, public_id: str) -> HttpResponse:
    """Put the right file in the place of one that was published by mistake."""
    act = find_asked(request, public_id)
    require(policies.can_replace_paper(request.actor, act))
    return answer_form(
        request,
        forms.OtherPaperForm(posted(request), request.FILES or None),
        partial(actions.replace_paper_act, session=act.session),
        title=_("Replace a wrong file"),
        lede=_("Only if the wrong file was uploaded. A mistake in what the minutes say needs an addendum."),
        warnings=[Link(_("The earlier file is erased for good. Its fingerprint and your reason stay in public."), "")],
        button=_("Replace a wrong file"),
        is_danger=True,
        back=Link(act, act.get_absolute_url()),
        then=_go_on_to_scan,
    )


@login_required
def add_addendum(request: Request, public_id: str) -> HttpResponse:
    """Correct a frozen act; the addendum is shown before it is frozen too."""
    act = find_asked(request, public_id)
    require(policies.can_correct_act(request.actor, act))
    number, preview = act.addenda.count() + 1, None
    form = forms.AddendumForm(posted(request), initial={"number": number})
    if form.is_valid():
        with form.showing_refusals():
            if "publish" in request.POST:
                made = actions.add_addendum(act=act, **form.arguments, actor=request.actor, at=now())
                messages.success(request, _("The addendum is public, and ready to be signed."))
                return redirect(made)
            preview = addenda.assemble_addendum(act, number, addenda.take_correction(act, form.correction), now())
        form.renumber(number)
    return page(request, "forum/acts/addendum.html", act=act, form=form, preview=preview)


def _go_on_to_scan(act: Act) -> HttpResponse:
    return redirect(act.original.screening if act.original and act.original.screening.needs_answer else act)


def _list_consequences(draft: assembly.Draft) -> list[Link]:
    said = [
        _(
            "The minutes and their session can no longer be changed. Any mistake is then corrected with an addendum, "
            "shown beside them."
        )
    ]
    letters = (one for one in draft.annexes if one.goes_out)
    said += [_("This letter becomes public with the minutes: %(title)s") % {"title": one.title} for one in letters]
    links = [Link(one, "") for one in said]
    for one in draft.annexes:
        if one.is_withdrawn:
            says = _("This letter was withdrawn. The minutes list it, but do not publish it again: %(title)s")
            links.append(Link(says % {"title": one.title}, ""))
        elif one.file and one.file.is_private:
            says, url = _("This annex is listed, and stays private: %(title)s"), ""
            if (found := getattr(one.file, "screening", None)) and found.needs_answer:
                says = _(
                    "Say first whether this annex shows personal data, or the minutes will list it as private: "
                    "%(title)s"
                )
                url = found.get_absolute_url()
            links.append(Link(says % {"title": one.title}, url))
    return links
