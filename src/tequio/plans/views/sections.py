"""A commitment is written chapter by chapter: some sections on one page, each saved whole or not at all."""

from __future__ import annotations

from typing import Any

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from tequio.kit import clock
from tequio.people.queries import Request
from tequio.plans import actions, difference, queries, sections
from tequio.plans.forms.chapters import ChapterForm, WrittenSection
from tequio.plans.forms.sections import fingerprint_section, section_list
from tequio.plans.models import Commitment
from tequio.plans.views.asked import directory_of, editable_commitment
from tequio.plans.views.beside import pieces_beside
from tequio.plans.views.workshop import overview_url, section_url
from tequio.web.forms import posted
from tequio.web.page import page


def edit_section(request: Request, public_id: str, key: str) -> HttpResponse:
    """Write the sections that stand on one page with this one; save them, ask for more rows, or go on."""
    found = editable_commitment(request, public_id)
    if found.template.section(key) is None or key in sections.TREES:
        raise Http404
    return redirect(section_url(found, key)) if found.template.is_plain else _answer_chapter(request, found, key)


def _answer_chapter(request: Request, found: Commitment, key: str) -> HttpResponse:
    more = request.POST.get("more", "")
    chapter = ChapterForm(
        posted(request),
        commitment=found,
        key=key,
        more=more,
        on=clock.today(request.jurisdiction.time_zone),
        directory=directory_of(request),
    )
    if request.method == "POST" and not more and _save_chapter(request, found, chapter):
        return redirect(section_url(found, chapter.following) if "next" in request.POST else overview_url(found))
    conflicts = any(part.conflict for part in chapter.parts)
    return page(
        request,
        "plans/chapter.html",
        status=409 if conflicts else 422 if chapter.has_errors else 200,
        commitment=found,
        chapter=chapter,
        form=chapter.main.form,
        rows=chapter.main.rows,
        reason=chapter.reason,
        names=chapter.names,
        beside=pieces_beside(found),
    )


def _save_chapter(request: Request, found: Commitment, chapter: ChapterForm) -> bool:
    """Save each section where somebody wrote; tell whether all of them could be."""
    touched = [part for part in chapter.parts if part.is_touched]
    if touched and not chapter.reason.is_valid():
        return False
    saved = []
    for part in touched:
        made = _save_section(request, found, part, chapter.reason.cleaned_data.get("reason", ""))
        if made:
            found = made
            saved.append(part)
            _warn_about_repeats(request, found, part)
    if saved:
        names = ", ".join(part.label for part in saved)
        messages.success(request, _("It was saved: %(sections)s.") % {"sections": names})
    if len(saved) == len(touched):
        return True
    for part in chapter.parts:
        if part in saved or part not in touched:
            part.show_saved(found)
        elif part.form.is_conflict:
            part.conflict = _compare_conflict(found, part)
    return False


def _save_section(request: Request, found: Commitment, part: WrittenSection, reason: str) -> Commitment | None:
    """Save a section and return its commitment; put a refusal into the form."""
    if not part.is_valid():
        return None
    form = part.form
    # Somebody may have saved another section meanwhile: that is no conflict.
    is_same = form.cleaned_data["seen"] == fingerprint_section(found, form.key)
    with form.showing_refusals():
        return actions.edit_section(
            commitment=found,
            key=form.key,
            values=form.values,
            rows=part.lists,
            revision=found.revision if is_same else form.cleaned_data["revision"],
            reason=reason,
            actor=request.actor,
            at=clock.now(),
        )
    return None


def _warn_about_repeats(request: Request, found: Commitment, part: WrittenSection) -> None:
    """Tell whoever wrote a row twice that it counts once (X11: 16.5 said twice)."""
    listed = section_list(found, part.key)
    if part.rows is None or listed is None or not listed.once:
        return
    said = [" ".join(str(row[name]) for name in listed.once[-1:] if row.get(name)) for row in part.rows.values]
    twice = sorted({one for one in said if one and said.count(one) > 1})
    if twice:
        messages.warning(request, _("Repeated, so it counts once: %(rows)s") % {"rows": ", ".join(twice)})


def _compare_conflict(found: Commitment, part: WrittenSection) -> dict[str, Any]:
    """Set what is saved now beside what was typed; saving again then replaces it knowingly."""
    form = part.form
    fresh = queries.with_sheet(type(found).objects.filter(pk=found.pk)).get()
    saved = next(one for one in queries.parts_of(fresh) if one.key == part.key)
    form.ask_again(revision=str(fresh.revision), seen=fingerprint_section(fresh, part.key), shown="")
    boxes = [form[column] for column in form.section.columns if column in form.fields]
    typed = "\n\n".join(str(box.data) for box in boxes if isinstance(box.data, str))
    pieces = difference.compare_words(saved.text, typed.replace("\r\n", "\n")) if saved.text else []
    return {"part": saved, "pieces": pieces}
