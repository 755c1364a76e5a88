"""The tree below a commitment: one page to see it and order it, one page for each node."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from django.contrib import messages
from django.db.models import Q, prefetch_related_objects
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.http import require_POST

from tequio.kit import clock
from tequio.kit.actor import Actor
from tequio.kit.policy import no, require
from tequio.kit.text import tidy
from tequio.people.queries import Request
from tequio.plans import actions, checks, policies, queries
from tequio.plans.forms.fields import ReasonForm
from tequio.plans.forms.steps import StepTable
from tequio.plans.forms.tree import FORMS, KINDS, NodeForm, build_lists, fingerprint_node
from tequio.plans.models import Commitment
from tequio.plans.views.amendments import amend_url
from tequio.plans.views.asked import directory_of, editable_commitment
from tequio.plans.vocab import AmendmentKind, State
from tequio.web.forms import posted, showing_refusals
from tequio.web.page import page

# Kind in the address: how the row is called in the actions, and its action.
SAVE: Mapping[str, tuple[str, Callable[..., Any]]] = {
    "objetivo": ("objective", actions.save_objective),
    "grupo": ("group", actions.save_group),
    "accion": ("key_action", actions.save_key_action),
    "hito": ("milestone", actions.save_milestone),
}
REMOVE: Mapping[str, Callable[..., Any]] = {
    "objetivo": actions.remove_objective,
    "grupo": actions.remove_group,
    "accion": actions.remove_key_action,
    "hito": actions.remove_milestone,
}
_WEIGHED: tuple[str, ...] = ("accion", "hito")
MODELS = {kind: model for model, kind in KINDS.items()}


def tree(request: Request, public_id: str) -> HttpResponse:
    """Show the tree, with its order and its weights, and rows in which to type what is missing."""
    found = editable_commitment(request, public_id)
    directory, more = directory_of(request), request.POST.get("more", "")
    asked = [] if policies.is_frozen(found) else _list_quick_kinds(found)
    tables = [StepTable(one, posted(request), commitment=found, more=more, directory=directory) for one in asked]
    if request.method == "POST" and not more and _save_steps(request, found, tables):
        return redirect(_following_url(request, found) if "next" in request.POST else request.path)
    if request.method == "POST":
        found = editable_commitment(request, public_id)
    return _tree_page(request, found, tables, directory.suggestions)


def _tree_page(request: Request, found: Commitment, tables: Sequence[StepTable], names: Sequence[str]) -> HttpResponse:
    sums = [
        {"name": name, "sum": checks.sum_weights(parts)}
        for name, parts in checks.sibling_sets(found)
        if any(part.weight is not None for part in parts)
    ]
    return page(
        request,
        "plans/tree.html",
        commitment=found,
        branches=_list_branches(found, request.actor),
        sums=sums,
        asks_actions=found.template.section("key_actions") is not None,
        may_add_goals=found.template.section("goals") is not None and not policies.is_frozen(found),
        reason=ReasonForm(is_needed=found.is_published),
        tables=tables,
        names=names,
        status=422 if any(row.errors for table in tables for row in table.typed) else 200,
    )


def _save_steps(request: Request, found: Commitment, tables: Sequence[StepTable]) -> bool:
    """Save each row that was typed, whatever becomes of the others; tell whether nothing is left to look at."""
    if any(table.was_pasted for table in tables):
        messages.info(request, _("Your table is shown below as rows. Check them, and save."))
        return False
    saved = 0
    for table in tables:
        name, save = SAVE[table.kind]
        for row in table.typed:
            if not row.is_valid() or row.cleaned_data.get("DELETE"):
                continue
            with row.showing_refusals():
                made = save(commitment=found, revision=None, actor=request.actor, at=clock.now(), **row.arguments)
                row.is_saved, row.saved_as = True, made.pk
                saved += 1
        _keep_typed_order(request, found, table)
    if saved:
        messages.success(request, ngettext("%(n)s was saved.", "%(n)s were saved.", saved) % {"n": saved})
    return all(row.is_saved or row.is_valid() for table in tables for row in table.typed)


def _keep_typed_order(request: Request, found: Commitment, table: StepTable) -> None:
    """Put a row that was mended later where it was typed among the others."""
    typed = list(dict.fromkeys(row.saved_as for row in table.rows if row.saved_as))
    if typed == sorted(typed):
        return
    held: dict[int, Any] = {one.pk: one for one in MODELS[table.kind]._default_manager.filter(commitment=found)}
    in_order = (held[key] for key in typed if key in held)
    rows = [next(in_order) if key in typed else one for key, one in held.items()]
    with showing_refusals(request):
        actions.reorder_tree(commitment=found, rows=rows, revision=None, actor=request.actor, at=clock.now())


def _list_quick_kinds(found: Commitment) -> list[str]:
    return ["accion", "hito"] if found.template.section("key_actions") else ["hito"]


def _following_url(request: Request, found: Commitment) -> str:
    """Return where a form goes on after its milestones: to its publication, for whoever publishes it."""
    place = [found.plan.jurisdiction.slug, found.public_id]
    if policies.can_publish_commitment(request.actor, found) and not found.is_published:
        return reverse("plans:publish_commitment", args=place)
    return reverse("plans:edit_commitment", args=place)


def add_node(request: Request, public_id: str, kind: str) -> HttpResponse:
    """Add an objective, heading, key action or milestone."""
    found = editable_commitment(request, public_id)
    return _amend_instead(found, kind, None) or _node_page(request, found, kind, None)


def edit_node(request: Request, public_id: str, kind: str, pk: str) -> HttpResponse:
    """Change an objective, heading, key action or milestone."""
    found = editable_commitment(request, public_id)
    return _node_page(request, found, kind, _find_node(found, kind, pk))


def remove_node(request: Request, public_id: str, kind: str, pk: str) -> HttpResponse:
    """Remove a node, after asking."""
    found = editable_commitment(request, public_id)
    node = _find_node(found, kind, pk)
    if instead := _amend_instead(found, kind, node):
        return instead
    form = ReasonForm(posted(request), is_needed=_is_correction(found, kind))
    if form.is_valid():
        reason = {"reason": form.cleaned_data["reason"]} if _is_correction(found, kind) else {}
        keywords = {SAVE[kind][0]: node, "revision": None, "actor": request.actor, "at": clock.now(), **reason}
        with form.showing_refusals():
            REMOVE[kind](**keywords)
            messages.success(request, _("It was removed."))
            return redirect("plans:tree", request.jurisdiction.slug, public_id)
    is_held = kind == "objetivo" and found.milestones.filter(Q(objective=node) | Q(group__objective=node)).exists()
    return page(request, "plans/node_remove.html", commitment=found, form=form, node=node, kind=kind, is_held=is_held)


@require_POST
def reorder_tree(request: Request, public_id: str, kind: str) -> HttpResponse:
    """Put the rows of one kind in the order of the numbers beside them."""
    found = editable_commitment(request, public_id)
    rows = list(_find_model(kind).objects.filter(commitment=found))
    places = {row.pk: _read_place(request.POST.get(f"place_{row.pk}"), n) for n, row in enumerate(rows, start=1)}
    rows.sort(key=lambda row: places[row.pk])
    with showing_refusals(request):
        actions.reorder_tree(
            commitment=found,
            rows=rows,
            revision=None,
            reason=tidy(request.POST.get("reason", "")),
            actor=request.actor,
            at=clock.now(),
        )
        messages.success(request, _("The order was saved."))
    return redirect("plans:tree", request.jurisdiction.slug, public_id)


def _amend_instead(found: Commitment, kind: str, node: Any) -> HttpResponse | None:
    """Lead to the amendment that adds or drops a published milestone; deny what none does."""
    if kind == "hito" and found.is_published:
        return redirect(amend_url(found, AmendmentKind.DROP if node else AmendmentKind.ADD, node))
    if kind in _WEIGHED and policies.is_frozen(found):
        require(no(policies.ONLY_AMENDED))
    return None


def _node_page(request: Request, found: Commitment, kind: str, node: Any) -> HttpResponse:
    data, more = posted(request), request.POST.get("more", "")
    directory = directory_of(request) if kind in ("accion", "hito") else None
    given = {key: value for key, value in request.GET.items() if key in ("objective", "group", "key_action")}
    _find_model(kind)
    form = FORMS[kind](data, commitment=found, node=node, place=given)
    lists = build_lists(kind, node, data, more=more, directory=directory)
    if more:
        form.clear_errors()
    elif saved := _save_node(request, form, kind, lists):
        messages.success(request, _("It was saved."))
        return redirect(_next_url(request, found, kind, saved))
    names = directory.suggestions if directory else ()
    context = {"commitment": found, "form": form, "lists": lists, "kind": kind, "node": node, "names": names}
    status = 409 if form.is_conflict else 422 if _has_wrong_rows(lists, more) else 200
    return page(request, "plans/node.html", status=status, **context)


def _save_node(request: Request, form: NodeForm, kind: str, lists: Mapping[str, Any]) -> Any:
    """Save a node and return it; put a refusal into the form."""
    if not form.is_valid() or not all(rows.is_valid() for rows in lists.values()):
        return None
    name, save = SAVE[kind]
    found = form.commitment
    is_same = form.cleaned_data["seen"] == fingerprint_node(form.node)
    keywords: dict[str, Any] = {listed: rows.values for listed, rows in lists.items()}
    with form.showing_refusals():
        return save(
            commitment=found,
            values=form.values,
            revision=found.revision if is_same else form.cleaned_data["revision"],
            reason=form.cleaned_data.get("reason", ""),
            actor=request.actor,
            at=clock.now(),
            **{name: form.node},
            **keywords,
        )
    return None


def _next_url(request: Request, found: Commitment, kind: str, saved: Any) -> str:
    """Return to the tree, or to a blank page beside the node just saved."""
    place = [found.plan.jurisdiction.slug, found.public_id]
    if "next" not in request.POST:
        return reverse("plans:tree", args=place)
    beside = {name: getattr(saved, f"{name}_id", None) for name in ("key_action", "group", "objective")}
    query = "&".join(f"{name}={pk}" for name, pk in beside.items() if pk)
    return reverse("plans:add_node", args=[*place, kind]) + (f"?{query}" if query else "")


def _list_branches(found: Commitment, actor: Actor) -> list[dict[str, Any]]:
    kinds = [
        ("objetivo", _("Objectives by horizon"), found.objectives.all()),
        ("accion", _("Key actions"), found.key_actions.all()),
        ("grupo", _("Headings of milestones"), found.groups.all()),
        ("hito", _("Milestones and activities"), found.milestones.all()),
    ]
    asks = found.template.section("key_actions") is not None
    shown = [one for one in kinds if one[2] or one[0] != "accion" or asks]
    closed = ("accion",) if found.is_published else _WEIGHED if policies.is_frozen(found) else ()
    kept = _say_why_kept(found, actor)
    return [
        {"kind": kind, "title": title, "rows": [(row, kept.get(row)) for row in rows], "is_closed": kind in closed}
        for kind, title, rows in shown
    ]


def _say_why_kept(found: Commitment, actor: Actor) -> dict[Any, Any]:
    """Return the rows of a tree that cannot be removed, each with the reason."""
    leaves = found.milestones.all()
    held = {leaf.objective_id for leaf in leaves} | {leaf.group.objective_id for leaf in leaves if leaf.group}
    kept: dict[Any, Any] = {
        one: _("Move or remove its milestones first.") for one in found.objectives.all() if one.pk in held
    }
    if found.is_published:
        prefetch_related_objects([found], "shares__milestones")
        kept |= {leaf: policies.can_amend_commitment(actor, found, AmendmentKind.DROP, leaf).reason for leaf in leaves}
    elif found.state == State.WITHDRAWN:
        said = _("It cannot be removed because something was reported about it. Correct its text instead.")
        for leaf in queries.list_reported_on(found):
            kept |= {leaf: said, leaf.key_action: said}
    return kept


def _find_node(found: Commitment, kind: str, pk: str) -> Any:
    return get_object_or_404(_find_model(kind), commitment=found, pk=pk)


def _find_model(kind: str) -> Any:
    if kind not in MODELS:
        raise Http404
    return MODELS[kind]


def _is_correction(found: Commitment, kind: str) -> bool:
    """Tell whether removing needs a reason: headings of a public commitment; the rest is frozen then."""
    return found.is_published and kind in ("objetivo", "grupo")


def _has_wrong_rows(lists: Mapping[str, Any], more: str) -> bool:
    return not more and any(rows.is_bound and not rows.is_valid() for rows in lists.values())


def _read_place(text: str | None, otherwise: int) -> int:
    return int(text) if text and text.isdecimal() and len(text) < 6 else otherwise
