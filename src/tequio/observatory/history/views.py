"""The sources of an observatory, and the steps from a file to its publication."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.observatory.history import actions, forms, intake, queries
from tequio.observatory.history.imports.mapping import Layout
from tequio.observatory.history.imports.rows import Harvest, pair_keys
from tequio.observatory.history.models import HistorySource, HistoryUpload
from tequio.observatory.history.vocab import LONGEST_NAME, PER_PAGE, Holds
from tequio.observatory.models import ObservedCommitment, ObservedPlace
from tequio.observatory.policies import can_keep_observatory
from tequio.observatory.vocab import Fate
from tequio.people.queries import Request
from tequio.web.forms import RefusableForm, posted, showing_refusals
from tequio.web.page import page
from tequio.web.views.forms import answer_form, ask_to_delete
from tequio.web.ways import Link


@require_safe
def list_sources(request: Request) -> HttpResponse:
    """List where past commitments come from."""
    is_keeper = bool(can_keep_observatory(request.actor, request.jurisdiction))
    sources = queries.visible_sources(request.jurisdiction, is_keeper=is_keeper)
    shown = Paginator(sources, PER_PAGE).get_page(request.GET.get("page"))
    columns = [_("Source"), _("Credit and licence"), _("Date of the file"), _("Commitments")]
    return page(request, "observatory/history/sources.html", sources=shown, columns=columns, is_keeper=is_keeper)


@require_safe
def show_source(request: Request, public_id: str) -> HttpResponse:
    """Show whose a source is, how it was read, and its rows."""
    is_keeper = bool(can_keep_observatory(request.actor, request.jurisdiction))
    source = get_object_or_404(queries.visible_sources(request.jurisdiction, is_keeper=is_keeper), public_id=public_id)
    words = request.GET.get("q", "")[:LONGEST_NAME]
    keys = Paginator(queries.search_source(source, words), PER_PAGE).get_page(request.GET.get("page"))
    return page(
        request,
        "observatory/history/source.html",
        source=source,
        is_keeper=is_keeper,
        upload=is_keeper and queries.find_waiting_upload(source),
        search=forms.RowSearch(initial={"q": words}),
        keys=keys,
        rows=list(queries.rows_of_source(source).filter(pk__in=list(keys)).select_related("place")),
        **_describe_mapping(source.columns, source.words),
    )


@login_required
def bring_workbook(request: Request, public_id: str = "") -> HttpResponse:
    """Take the file of a new source, or a newer one."""
    require(can_keep_observatory(request.actor, request.jurisdiction))
    source = _find_kept_source(request, public_id) if public_id else None
    form = forms.WorkbookForm if source else forms.NewSourceForm
    return answer_form(
        request,
        form(posted(request), request.FILES or None, initial={"dated_on": request.jurisdiction.day_of(now())}),
        partial(intake.receive_workbook, jurisdiction=request.jurisdiction, source=source),
        title=_("Upload a newer file") if source else _("Import a spreadsheet of commitments"),
        lede=_("You will see how it is read before anything of it is public."),
        button=_("Read and check"),
        back=_link_source(source) if source else _link_sources(request),
        then=lambda upload: redirect(upload.source.url_of("source_preview")),
    )


@login_required
def walk_import(request: Request, public_id: str, step: str) -> HttpResponse:
    """Show a step of an import, unless an earlier one is still open."""
    source, layout = _find_kept_source(request, public_id), None
    if not (upload := queries.find_waiting_upload(source)):
        return redirect(source)
    with suppress(FileNotFoundError):
        layout = intake.open_layout(upload)
    if not layout:
        messages.warning(request, _("A file is only kept for one day. Upload it again: your answers are saved."))
        return redirect(source.url_of("source_file"))
    order = [*forms.STEPS, "preview"]
    if (first := layout.find_open_step()) in order[: order.index(step)]:
        return redirect(source.url_of(f"source_{first}"))
    steps = [_("Sheet of the workbook"), _("Columns"), Holds.FATE.label, _("Review and publish")]
    more = {"source": source, "back": _link_source(source), "steps": steps, "step": order.index(step) + 1}
    if step in forms.STEPS:
        return _ask_mapping(
            request, upload, forms.STEPS[step](posted(request), layout=layout, stamp=upload.stamp), more
        )
    return _preview_import(request, upload, layout, more)


def _ask_mapping(
    request: Request, upload: HistoryUpload, form: forms.MappingForm, more: dict[str, Any]
) -> HttpResponse:
    return answer_form(
        request,
        form,
        partial(actions.map_upload, upload=upload),
        title=form.title,
        template="observatory/history/mapping.html",
        then=lambda _made: redirect(upload.source.url_of("source_preview")),
        **more,
    )


def _preview_import(request: Request, upload: HistoryUpload, layout: Layout, more: dict[str, Any]) -> HttpResponse:
    harvest = Harvest(layout)
    sources = queries.visible_sources(request.jurisdiction).exclude(pk=upload.source_id)
    return answer_form(
        request,
        forms.StampedForm(posted(request), initial={"stamp": upload.stamp}),
        partial(actions.publish_harvest, upload=upload, harvest=harvest),
        title=_("Review and publish"),
        template="observatory/history/preview.html",
        done=_("The source is public, and its commitments count in the observatory."),
        upload=upload,
        twin=sources.filter(sha256=upload.sha256, memory__sheet=layout.sheet).first(),
        remarks=Paginator(harvest.remarks, PER_PAGE).get_page(request.GET.get("page")),
        **_describe_harvest(upload.source, harvest),
        **_describe_mapping(*([(one.text, one.meaning) for one in some] for some in (layout.columns, layout.words))),
        **more,
    )


def _describe_harvest(source: HistorySource, harvest: Harvest) -> dict[str, Any]:
    old = dict(queries.rows_of_source(source).values_list("key", "title"))
    staying = set(pair_keys(old, [one.values["key"] for one in harvest.found]).values())
    fates = Counter(one.values["fate"] for one in harvest.found)
    return {
        "harvest": harvest,
        "new": len(harvest.found) - len(staying),
        "leaving": [title for key, title in old.items() if key not in staying],
        "fates": [(one.label, f"{fates[one]:,}") for one in Fate if fates[one]],
        "places": sorted({one.place.key: one.place for one in harvest.found}.values()),
        "rows": [
            ObservedCommitment(place=ObservedPlace(name=place.name), **values) for place, values in harvest.found[:10]
        ],
        "remark_columns": [_("Row"), _("What happens with it"), _("What was written")],
    }


def _describe_mapping(columns: Sequence[Sequence[str]], words: Sequence[Sequence[str]]) -> dict[str, Any]:
    return {
        "mapped": [(one.label, [text for text, holds in columns if holds == one]) for one in Holds],
        "meant": [(one.label, [text for text, fate in words if fate == one]) for one in Fate],
        "columns": [_("Commitment"), Holds.PLACE.label, Holds.FATE.label, _("Row")],
    }


@login_required
def edit_source(request: Request, public_id: str) -> HttpResponse:
    """Correct what is said of a source."""
    source = _find_kept_source(request, public_id)
    form, save = (
        forms.SourceForm(posted(request), initial=vars(source)),
        partial(actions.describe_source, source=source),
    )
    return answer_form(request, form, save, title=_("Correct its name or credit"), back=_link_source(source))


@login_required
def turn_source(request: Request, public_id: str, is_public: bool) -> HttpResponse:
    """Withdraw a source after asking, or publish it again."""
    source = _find_kept_source(request, public_id)
    if request.method == "POST":
        with showing_refusals(request):
            actions.set_source_public(source=source, is_public=is_public, actor=request.actor, at=now())
            if is_public:
                messages.success(request, _("The source is public, and its commitments count in the observatory."))
    elif source.is_public and not is_public:
        lede = _("Its page and its commitments are no longer shown or counted. You can publish it again later.")
        title, button, back = (
            _("Withdraw “%(name)s”?") % {"name": source},
            _("Withdraw the source"),
            _link_source(source),
        )
        return page(request, "web/form.html", form=RefusableForm(), title=title, lede=lede, button=button, back=back)
    return redirect(source)


@login_required
@require_POST
def discard_workbook(request: Request, public_id: str) -> HttpResponse:
    """Forget the file that waits."""
    source = _find_kept_source(request, public_id)
    with showing_refusals(request):
        actions.discard_upload(source=source, actor=request.actor, at=now())
        messages.success(request, _("The file was discarded. Nothing public changed."))
    return redirect(source)


@login_required
def delete_source(request: Request, public_id: str) -> HttpResponse:
    """Delete a source, after asking."""
    source = _find_kept_source(request, public_id)
    return ask_to_delete(
        request,
        partial(actions.delete_source, source=source),
        name=source,
        lede=_("Its commitments, their links and its column settings are also deleted, for good."),
        obstacle=_("Withdraw the source before you delete it.") if source.is_public else "",
        back=_link_source(source),
        then=_link_sources(request).url,
    )


def _find_kept_source(request: Request, public_id: str) -> HistorySource:
    require(can_keep_observatory(request.actor, request.jurisdiction))
    return get_object_or_404(queries.visible_sources(request.jurisdiction, is_keeper=True), public_id=public_id)


def _link_source(source: HistorySource) -> Link:
    return Link(source.name, source.get_absolute_url())


def _link_sources(request: Request) -> Link:
    return Link(_("Historical sources"), reverse("observatory:sources", args=[request.jurisdiction.slug]))
