"""A folder of documents: what each was understood as, and all of them written in one go, each by itself."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from django.contrib import messages
from django.core.paginator import Paginator
from django.db.models import QuerySet
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.functional import Promise
from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from tequio.kit.clock import now
from tequio.kit.policy import Denied, Refused, require
from tequio.kit.text import fold
from tequio.people.queries import Request
from tequio.planreader.recognise import Reading
from tequio.plans import actions, policies, queries
from tequio.plans.forms.plans import ConfirmForm
from tequio.plans.models import ActionPlan, Commitment, ImportedDocument
from tequio.plans.papers.matrix import read_own_document
from tequio.plans.views.documents import form_to_confirm, plan_query
from tequio.plans.views.refresh import show_waiting

PER_PAGE = 100
AT_ONCE = 50  # documents that one press of the button writes: what remains is written by the next one
KINDS: dict[str, str | Promise] = {
    "form-21": gettext_lazy("form of 21 fields"),
    "national-sheet": gettext_lazy("national sheet"),
    "thematic-axis": gettext_lazy("sheets of thematic axes"),
    "matrix": gettext_lazy("matrix of commitments"),
    "plain": gettext_lazy("plain commitments"),
    "roadmap": gettext_lazy("report of a roadmap"),
    "form": gettext_lazy("a form of this site"),
    "workbook": gettext_lazy("a workbook of this site"),
}


@dataclass(frozen=True)
class Line:
    """A document in the report."""

    document: ImportedDocument

    @property
    def kind(self) -> str:
        """What it was recognised as; nothing if it is none of the forms."""
        return str(KINDS.get(self.document.account.get("template", ""), ""))

    @property
    def commitments(self) -> int:
        """How many commitments it says."""
        return int(self.document.account.get("commitments", 0))

    @property
    def doubts(self) -> int:
        """How many doubts somebody has to look at."""
        account = self.document.account
        return int(account.get("questions", account.get("error", 0) + account.get("warning", 0)))


def import_all(request: Request) -> HttpResponse:
    """Report on every document of a place, and write those that wait, each whole or not at all."""
    require(policies.can_import(request.actor, request.jurisdiction))
    form = form_to_confirm(request)
    found = queries.documents_open_to(request.actor, request.jurisdiction)
    unconfirmed = found.filter(confirmed_at__isnull=True, account__commitments__gt=0)
    waiting = unconfirmed.exclude(account__has_key="is_unsure").order_by("uploaded_at", "pk")
    if form.is_valid():
        _confirm_documents(request, list(waiting[:AT_ONCE]), form)
        if not form.errors:
            return redirect(request.path + plan_query(request))
    counts = {"remaining": waiting.count(), "unsure": unconfirmed.filter(account__has_key="is_unsure").count()}
    return _show_report(request, found, form=form, into=plan_query(request), **counts)


def _show_report(request: Request, found: QuerySet[ImportedDocument], **told: Any) -> HttpResponse:
    documents = found.select_related("plan__jurisdiction").order_by("-uploaded_at", "-pk")
    shown = Paginator(documents, PER_PAGE).get_page(request.GET.get("page"))
    reading = sum(one.is_extracting for one in shown)
    told |= {"shown": shown, "lines": [Line(one) for one in shown], "reading": reading}
    return show_waiting(request, "plans/import_all.html", is_waiting=bool(reading), **told)


def _confirm_documents(request: Request, waiting: list[ImportedDocument], form: ConfirmForm) -> None:
    """Write each document by itself: one that fails takes no other back, and says why."""
    plan = form.plan_or_values
    written = 0
    for document in waiting:
        # Its account may be older than the reader.
        read = read_own_document(document) or queries.read_document(document)
        if isinstance(read, Reading) and queries.is_unsure(read):
            says = _("These may not be its commitments: open it and check the titles")
            messages.warning(request, f"{document.name}: {says}.")
            continue
        try:
            made = actions.confirm_document(document=document, plan=plan, read=read, actor=request.actor, at=now())
        except (Refused, Denied) as no:
            messages.error(request, f"{document.name}: {no.reason}")
        else:
            written += 1
            plan = plan if isinstance(plan, ActionPlan) else made[0].plan
            _warn_of_doubles(request, document, made)
    said = ngettext("%(n)s document was imported.", "%(n)s documents were imported.", written) % {"n": written}
    messages.success(request, said + " " + _("Nothing is published: look at each draft."))


def _warn_of_doubles(request: Request, document: ImportedDocument, made: list[Commitment]) -> None:
    """Name the titles of a document that its plan had already, and the way to take them back."""
    others = made[0].plan.commitments.exclude(pk__in=[one.pk for one in made]).values_list("title", flat=True)
    known = {fold(title) for title in others}
    if twice := [one.title for one in made if one.title and fold(one.title) in known]:
        said = _("“%(name)s” repeats what the plan already has: %(titles)s. Open it below to undo its import.")
        messages.warning(request, said % {"name": document.name, "titles": Truncator("; ".join(twice)).chars(300)})
