"""A table, all the tables of a gathering as one document, and writing them."""

from __future__ import annotations

from functools import partial

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.gatherings.policies import can_edit_gathering
from tequio.gatherings.queries import find_gathering
from tequio.gatherings.tables import actions, policies, queries
from tequio.gatherings.tables.checks import check_room
from tequio.gatherings.tables.forms import TableForm
from tequio.kit import clock
from tequio.kit.approval import find_approval
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.downloads import answer_file
from tequio.web.forms import RefusableForm, posted, read_obstacle, showing_refusals
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@require_safe
def show_table(request: Request, public_id: str) -> HttpResponse:
    """Show what a table started from, what it came to, and who was heard at it."""
    table = queries.find_table(request, public_id)
    return page(
        request,
        "gatherings/tables/table.html",
        table=table,
        gathering=table.gathering,
        panels=sorted(filter(None, queries.table_panels.ask(table, request.actor)), key=lambda one: one.order),
        may_edit=can_edit_gathering(request.actor, table.gathering),
        may_publish=policies.can_publish_table(request.actor, table),
        may_remove=policies.can_remove_table(request.actor, table),
        mark=record.about(table.gathering.urn) if table.is_public else None,
    )


@require_safe
def download_table(request: Request, public_id: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    table = queries.find_table(request, public_id)
    if not table.is_public:
        raise Http404
    return answer_file("json", f"mesa-{table.public_id}", queries.write_table_text(table)[0])


@require_safe
def consolidate_tables(request: Request, public_id: str) -> HttpResponse:
    """Show all the public tables of a gathering as one document, to read and to print."""
    gathering = find_gathering(request, public_id)
    mark = record.about(gathering.urn) if gathering.is_public else None
    return page(
        request,
        "gatherings/tables/consolidated.html",
        gathering=gathering,
        tables=queries.tables_of(gathering),
        approval=find_approval(gathering.urn),
        mark=mark,
    )


@login_required
def add_table(request: Request, public_id: str) -> HttpResponse:
    """Write down a table."""
    gathering = find_gathering(request, public_id)
    require(can_edit_gathering(request.actor, gathering))
    return answer_form(
        request,
        TableForm(posted(request)),
        partial(actions.add_table, gathering=gathering),
        title=_("Add a table"),
        obstacle=read_obstacle(request, lambda: check_room(gathering)),
        lede=_("Its theme is enough for now. It stays private until you publish it."),
        back=Link(gathering, gathering.get_absolute_url()),
        done=_("It was written down."),
        then=redirect,
    )


@login_required
def edit_table(request: Request, public_id: str) -> HttpResponse:
    """Complete or correct a table."""
    table = queries.find_table(request, public_id)
    require(can_edit_gathering(request.actor, table.gathering))
    return answer_form(
        request,
        TableForm(posted(request), table=table),
        partial(actions.change_table, table=table),
        title=str(table),
        lede=_("This table is public: what you save is published at once.") if table.is_public else "",
        back=Link(table, table.get_absolute_url()),
        done=_("It was saved."),
    )


@login_required
@require_POST
def publish_table(request: Request, public_id: str) -> HttpResponse:
    """Make a table public."""
    table = queries.find_table(request, public_id)
    with showing_refusals(request):
        actions.publish_table(table=table, actor=request.actor, at=clock.now())
        messages.success(request, _("The table is public."))
    return redirect(table.gathering)


@login_required
def remove_table(request: Request, public_id: str) -> HttpResponse:
    """Remove a table that has not met, after asking."""
    table = queries.find_table(request, public_id)
    require(policies.can_remove_table(request.actor, table))
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.remove_table, table=table),
        title=_("Remove this table"),
        lede=_("It does not come back. Whoever asked to sit at it stays registered, without a table."),
        button=_("Remove this table"),
        is_danger=True,
        back=Link(table, table.get_absolute_url()),
        done=_("This table was removed."),
        then=lambda _made: redirect(table.gathering),
    )
