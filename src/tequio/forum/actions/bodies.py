"""A body: founded, published, changed, dissolved."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date, datetime
from typing import Any

from django.db import models, transaction
from django.utils.translation import gettext_lazy as _

from tequio.forum import events, policies
from tequio.forum.actions._writing import check_office, fill_columns, lock_body, note_change, state_change
from tequio.forum.models import Body, Holder
from tequio.forum.queries.text import write_text
from tequio.forum.vocab import PROCEDURE, BodyKind
from tequio.kit.actor import Actor
from tequio.kit.policy import Decision, Refused, require
from tequio.kit.text import fold
from tequio.people.actions import Workflow
from tequio.people.models import Jurisdiction

_COLUMNS = ("kind", "name", "short_name", "purpose", "tasks", "founded_on", "secretary", "commitment")


class BodyWorkflow(Workflow[Body]):
    """How a body is published, or deleted before. It is not withdrawn, but dissolved."""

    model = Body
    drafted, deleted, published = events.BodyDrafted, events.BodyDeleted, events.BodyPublished

    def can_keep(self, actor: Actor, item: Body) -> Decision:
        return policies.can_change_body(actor, item)

    def lock(self, item: Body) -> Body:
        return lock_body(item.pk)

    def hash_words(self, item: Body) -> str:
        return write_text(item)[1]

    def check_ready(self, item: Body, at: datetime) -> None:
        if item.parent and not item.parent.is_public:
            raise Refused(None, _("Publish first the body that this commission works for."))

    def list_warnings(self, item: Body, step: str) -> Iterable[Any]:
        if step == "delete":
            return item.seats.all()
        said = _("Its seats and who holds them become public. It can no longer be deleted, and changes need a reason.")
        return [said]


WORKFLOW = BodyWorkflow()


@transaction.atomic
def found_body(*, jurisdiction: Jurisdiction, values: Mapping[str, Any], actor: Actor, at: datetime) -> Body:
    """Write down a body, private until it is published.

    `values` has kind and name, and any other column of a body or its procedure; of a commission, its `parent`, whose
    procedure it starts with; of a national space, the bodies `joined` in it.
    """
    parent = values.get("parent") and lock_body(values["parent"].pk)
    require(policies.can_change_body(actor, parent) if parent else policies.can_found_body(actor, jurisdiction))
    inherited = {name: getattr(parent, name) for name in PROCEDURE} if parent else {}
    body = Body(jurisdiction=jurisdiction, parent=parent, **inherited)
    fill_columns(body, values, (*_COLUMNS, *PROCEDURE))
    if parent and (parent.jurisdiction_id != jurisdiction.pk or parent.parent_id):
        raise Refused(
            "parent", _("A commission must work for one of this government's bodies, not for another commission.")
        )
    _check_body(body, at)
    body.save()
    _join_bodies(body, values)
    state_change(body, events.BodyPublished, actor, at)
    return body


@transaction.atomic
def change_body(
    *, body: Body, values: Mapping[str, Any], reason: str = "", revision: int | None = None, actor: Actor, at: datetime
) -> Body:
    """Change what is said of a body; once it is public, with a reason that is published."""
    body = lock_body(body.pk, revision)
    require(policies.can_change_body(actor, body))
    changed = fill_columns(body, values, _COLUMNS)
    if not (_join_bodies(body, values) or changed):
        return body
    _check_body(body, at)
    body.revision += 1
    note_change(body, reason, at)
    state_change(body, events.BodyCorrected, actor, at)
    return body


@transaction.atomic
def change_procedure(
    *, body: Body, values: Mapping[str, Any], reason: str = "", revision: int | None = None, actor: Actor, at: datetime
) -> Body:
    """Change how a body decides; once it is public, with a reason. A session that began keeps its own rules."""
    body = lock_body(body.pk, revision)
    require(policies.can_change_body(actor, body))
    if not fill_columns(body, values, PROCEDURE):
        return body
    body.revision += 1
    note_change(body, reason, at)
    state_change(body, events.ProcedureChanged, actor, at)
    return body


@transaction.atomic
def dissolve_body(*, body: Body, reason: str, on: date | None = None, actor: Actor, at: datetime) -> Body:
    """Say that a public body meets no more after a day. Raises Refused while a session or a commission is under way."""
    body = lock_body(body.pk)
    require(policies.can_change_body(actor, body))
    today = body.jurisdiction.day_of(at)
    body.dissolved_on = on = on or today
    if not body.is_public:
        raise Refused(None, _("It was never public: delete the draft instead."))
    if not (body.founded_on or on) <= on <= today:
        raise Refused("on", _("Write a day between its foundation and today."))
    if not (ended := policies.has_nothing_under_way(body)):
        raise Refused(None, ended.reason)
    body.seats.filter(models.Q(ends_on=None) | models.Q(ends_on__gt=on)).update(ends_on=on)
    Holder.objects.filter(seat__body=body, ended_at=None).update(ended_at=at)
    note_change(body, reason, at)
    state_change(body, events.BodyDissolved, actor, at)
    return body


def _check_body(body: Body, at: datetime) -> None:
    place, axis = body.jurisdiction, body.commitment
    if (body.kind == BodyKind.COMMISSION) != bool(body.parent_id):
        raise Refused("kind", _("A commission is added from the page of the body that it works for."))
    if axis and not axis.is_public_in(place.pk):
        raise Refused("commitment", _("Choose one of this government's public commitments."))
    if body.founded_on and body.founded_on > place.day_of(at):
        raise Refused("founded_on", _("This day has not come yet."))
    check_office("secretary", body.secretary, body)
    others = place.bodies.filter(dissolved_on=None, parent=body.parent).exclude(pk=body.pk)
    if fold(body.name) in map(fold, others.values_list("name", flat=True)):
        raise Refused("name", _("Another body here already has this name."))


def _join_bodies(body: Body, values: Mapping[str, Any]) -> bool:
    """Say which bodies meet in a national space, and tell whether that is news."""
    before = set(body.joined.all())
    joined = set(values.get("joined", before))
    if joined and body.kind != BodyKind.NATIONAL:
        raise Refused("joined", _("Only a national coordination space joins other bodies."))
    if any(one == body or not one.is_public for one in joined):
        raise Refused("joined", _("Choose other bodies, which are public."))
    if joined != before:
        body.joined.set(joined)
    return joined != before
