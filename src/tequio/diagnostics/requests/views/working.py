"""The private pages: imports, institutions, topics and the vocabulary."""

from __future__ import annotations

from functools import partial

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.diagnostics.requests import actions, forms, policies, tasks
from tequio.diagnostics.requests.models import RequestImport, RequestTopic
from tequio.diagnostics.requests.queries import counting
from tequio.diagnostics.requests.sealing import open_matching
from tequio.diagnostics.requests.vocab import FIELDS, NAMES_AT_ONCE
from tequio.diagnostics.requests.words import read_groups
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.models import Jurisdiction
from tequio.people.queries import Request
from tequio.web.forms import RefusableForm, posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@login_required
@require_safe
def show_workbench(request: Request) -> HttpResponse:
    """Show the imports, the topics that people named, and those that the machine suggests."""
    place = _require_keeper(request)
    rules = counting.find_rules(place)
    return page(
        request,
        "diagnostics/requests/workbench.html",
        overview=counting.survey_topics(rules),
        dismissed=rules.dismissed,
        warnings=list_warnings(place),
        imports=Paginator(place.request_imports.defer("terms"), 10).get_page(request.GET.get("page")),
    )


@login_required
def import_export(request: Request) -> HttpResponse:
    """Take an export, and lead to the page that tells how far it is."""
    queue = partial(tasks.queue_import, jurisdiction=_require_keeper(request))
    form = forms.ExportForm(posted(request), request.FILES or None, place=request.jurisdiction)
    lede = _(
        "Upload the file of the National Transparency Platform, or an office's own register. For each request we keep "
        "its date, its institution and words from the vocabulary. Its text, its folio and the file are not kept."
    )
    title, back = _("Import requests"), link_workbench(request)
    return answer_form(
        request, form, queue, title=title, lede=lede, button=title, back=back, names_people=True, then=_follow_import
    )


@login_required
def match_columns(request: Request, public_id: str) -> HttpResponse:
    """Say which columns a file lacks and which it has, and ask to match them."""
    place = _require_keeper(request)
    batch = get_object_or_404(place.request_imports, public_id=public_id)
    if not batch.is_asking or not (question := open_matching(batch.salt, batch.matching)):
        return redirect(batch)
    return answer_form(
        request,
        forms.ColumnsForm(posted(request), place, question),
        partial(tasks.queue_again, batch=batch),
        title=_("Whose requests are these?") if question.missing == ["addressee"] else _("Match the columns"),
        back=link_workbench(request),
        then=_follow_import,
        template="diagnostics/requests/columns.html",
        batch=batch,
        missing=[FIELDS[name] for name in question.missing],
        headings=question.headings,
    )


@login_required
@require_safe
def show_import(request: Request, public_id: str) -> HttpResponse:
    """Show how far an import is, or what came of it; `?sola=1` looks again by itself."""
    place = _require_keeper(request)
    batch = get_object_or_404(place.request_imports, public_id=public_id)
    if batch.is_asking and open_matching(batch.salt, batch.matching):
        return redirect("diagnostics:request_columns", place.slug, public_id)
    warnings = list_warnings(place) if batch.is_done else []
    days = counting.find_days(batch) if batch.is_done else {}
    answer = page(request, "diagnostics/requests/import.html", batch=batch, days=days, warnings=warnings)
    if batch.is_moving and request.GET.get("sola"):
        answer["Refresh"] = "5"
    return answer


@login_required
def undo_import(request: Request, public_id: str) -> HttpResponse:
    """Stop an import or take it back, after asking."""
    batch = get_object_or_404(_require_keeper(request).request_imports, public_id=public_id)
    undo, title = partial(actions.undo_import, batch=batch), _("Undo the import")
    lede = _(
        "Its requests no longer count, unless another file has them too. Reports do not change until they are counted"
        " again."
    )
    form, back = RefusableForm(posted(request)), Link(_("Import of requests"), batch.get_absolute_url())
    return answer_form(request, form, undo, title=title, lede=lede, button=title, is_danger=True, back=back)


@login_required
def decide_addressees(request: Request) -> HttpResponse:
    """Ask which institution each name means."""
    place = _require_keeper(request)
    named = counting.list_addressees(place)
    shown = Paginator(named, NAMES_AT_ONCE).get_page(request.GET.get("page"))
    # Their order may have changed since the form was shown.
    sent = [one for one in named if f"n{one.pk}" in request.POST] if request.POST else shown
    form = forms.AddresseesForm(posted(request), place, sent)
    if form.is_valid():
        with form.showing_refusals():
            actions.decide_addressees(jurisdiction=place, **form.arguments, actor=request.actor, at=now())
            messages.success(request, _("It was saved, also for the files to come."))
            return redirect(request.path if named.filter(is_decided=False).exists() else link_workbench(request).url)
    return page(request, "diagnostics/requests/addressees.html", form=form, shown=shown)


@login_required
def extend_vocabulary(request: Request) -> HttpResponse:
    """Show the vocabulary, and take the words that a place adds."""
    place = _require_keeper(request)
    form = forms.WordsForm(posted(request), initial={"words": ", ".join(counting.find_rules(place).words)})
    if form.is_valid():
        with form.showing_refusals():
            actions.extend_vocabulary(jurisdiction=place, **form.arguments, actor=request.actor, at=now())
            messages.success(request, _("The words were saved. To find them in a file, import it again."))
            return redirect(link_workbench(request).url)
    return page(request, "diagnostics/requests/vocabulary.html", form=form, groups=read_groups())


@login_required
@require_POST
def dismiss_suggestion(request: Request) -> HttpResponse:
    """Dismiss a suggestion, or bring it back."""
    back, place = request.POST.get("back", ""), request.jurisdiction
    name = back or request.POST.get("dismiss", "")
    actions.dismiss_suggestion(jurisdiction=place, name=name, is_dismissed=not back, actor=request.actor, at=now())
    return redirect(f"{link_workbench(request).url}#sugerencias")


@login_required
def save_topic(request: Request, public_id: str = "") -> HttpResponse:
    """Name a topic, from nothing or from `?sugerencia=`, or change one."""
    place, name = _require_keeper(request), request.GET.get("sugerencia", "")
    topics = counting.list_topics(place)
    topic = get_object_or_404(topics, public_id=public_id) if public_id else None
    words = counting.list_groups(counting.find_rules(place), list(topics)).get(name, []) if name else []
    form = forms.TopicForm(posted(request), place, topic or RequestTopic(name=name if words else "", words=words))
    save = partial(actions.save_topic, jurisdiction=place, topic=topic, is_suggested=bool(words))
    lede, back = _("A request is of this topic if it has one of its words."), link_workbench(request)
    return answer_form(
        request, form, save, title=topic or _("Name a topic"), lede=lede, back=back, done=_("The topic was saved.")
    )


@login_required
def remove_topic(request: Request, public_id: str) -> HttpResponse:
    """Join a topic with another, or remove it."""
    topic = get_object_or_404(counting.list_topics(_require_keeper(request)), public_id=public_id)
    form, remove = forms.RemovalForm(posted(request), topic), partial(actions.remove_topic, topic=topic)
    title = _("Merge or remove")
    return answer_form(request, form, remove, title=title, lede=topic, button=title, back=link_workbench(request))


def link_workbench(request: Request) -> Link:
    """Return the way to the workbench."""
    return Link(
        _("Import and group requests"), reverse("diagnostics:request_workbench", args=[request.jurisdiction.slug])
    )


def list_warnings(place: Jurisdiction) -> list[Link]:
    """Say what makes a count fall short, each with the page that mends it."""
    again = reverse("diagnostics:import_requests", args=[place.slug])
    found = [Link(says, again) for says in counting.warn_unsought(place, list(counting.list_topics(place)))]
    if count := counting.list_addressees(place).filter(is_decided=False).count():
        says = _("Names of institutions that wait for your decision: %(n)s.") % {"n": count}
        found.append(Link(says, reverse("diagnostics:request_addressees", args=[place.slug])))
    return found


def _follow_import(batch: RequestImport) -> HttpResponse:
    return redirect(f"{batch.get_absolute_url()}?sola=1")


def _require_keeper(request: Request) -> Jurisdiction:
    require(policies.can_keep_requests(request.actor, request.jurisdiction))
    return request.jurisdiction
