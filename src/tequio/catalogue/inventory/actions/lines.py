"""Writing, publishing, correcting and withdrawing the lines of a place's lists."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, TypeVar

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.inventory import events, policies, queries
from tequio.catalogue.inventory.actions.following import follow_holding
from tequio.catalogue.inventory.models import Appraisal, Attribute, Holding, Line, Phase, Strategy
from tequio.catalogue.inventory.vocab import CHECKS, DEFAULT_ATTRIBUTES, LONGEST_TEXT, Result
from tequio.catalogue.vocab import State
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import fold, tidy
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit, record

L = TypeVar("L", bound=Line)


@transaction.atomic
def draft_line(
    *, kind: type[L], jurisdiction: Jurisdiction, values: Mapping[str, Any], actor: Actor, at: datetime
) -> L:
    """Write down a line, private until it is published.

    `values` are the fields that its kind has in TOLD. Raises Refused if they cannot be, or if it is there already.
    """
    line = kind(jurisdiction=_lock_place(jurisdiction))
    _fill_line(line, values)
    require(policies.can_publish_line(actor, line))
    _check_line(line)
    _check_unique(line)
    line.save()
    audit(events.LineDrafted(tenant=jurisdiction.urn, subject=line.urn, after={"line": str(line)}), actor=actor, at=at)
    return line


@transaction.atomic
def draft_holdings(
    *, jurisdiction: Jurisdiction, rows: Sequence[Mapping[str, Any]], actor: Actor, at: datetime
) -> list[Holding]:
    """Write down many lines of inventories, all or none, and return them; what is there already stays as it is."""
    require(policies.can_keep_inventory(actor, jurisdiction))
    known, made = queries.holding_names(_lock_place(jurisdiction)), []
    for values in rows:
        line = Holding(jurisdiction=jurisdiction)
        _fill_line(line, values)
        require(policies.can_keep_line(actor, line))
        _check_line(line)
        if (name := (line.institution.current_id, fold(line.title))) not in known:
            known.add(name)
            made.append(line)
    Holding.objects.bulk_create(made)
    place = jurisdiction.urn
    audit(events.LinesDrafted(tenant=place, subject=place, kind="holding", lines=len(made)), actor=actor, at=at)
    return made


@transaction.atomic
def adopt_attributes(*, jurisdiction: Jurisdiction, actor: Actor, at: datetime) -> list[Attribute]:
    """Write down the default attributes that a place lacks, as drafts in the language in use."""
    require(policies.can_plan_repository(actor, jurisdiction))
    standing = Attribute.objects.filter(jurisdiction=_lock_place(jurisdiction)).exclude(state=State.WITHDRAWN)
    known = set(map(fold, standing.values_list("title", flat=True)))
    made = Attribute.objects.bulk_create(
        Attribute(jurisdiction=jurisdiction, title=str(title), definition=str(words), is_mandatory=must, norm=str(norm))
        for title, words, must, norm in DEFAULT_ATTRIBUTES
        if fold(str(title)) not in known
    )
    place = jurisdiction.urn
    audit(events.LinesDrafted(tenant=place, subject=place, kind="attribute", lines=len(made)), actor=actor, at=at)
    return made


@transaction.atomic
def change_line(
    *, line: L, values: Mapping[str, Any], reason: str = "", revision: int | None = None, actor: Actor, at: datetime
) -> L:
    """Change a line; once it is public, with a reason that is published. A reason alone changes nothing.

    Raises Refused if somebody else saved since `revision`, or without the reason.
    """
    line = _lock_line(line)
    require(policies.can_change_line(actor, line))
    before = line.public_data
    _fill_line(line, values)
    require(policies.can_keep_line(actor, line))
    if line.public_data == before:
        return line
    if revision not in (None, line.revision):
        raise Refused(None, _("Somebody else saved this meanwhile: look at it again before you save."))
    _check_line(line, before)
    _check_unique(line)
    line.reason = take_reason(reason) if line.is_public else ""
    line.revision += 1
    line.save()
    if line.is_public:
        text, why = queries.write_line_text(line)[1], hash_text(line.reason)
        record(events.LineCorrected(**_fact_fields(line), text=text, why=why), actor=actor, at=at)
    else:
        trace = events.LineDrafted(tenant=line.jurisdiction.urn, subject=line.urn, after={"line": str(line)})
        audit(trace, actor=actor, at=at)
    if isinstance(line, Holding) and line.is_public:
        follow_holding(holding=line, actor=actor, at=at)
    return line


@transaction.atomic
def delete_line(*, line: Line, actor: Actor, at: datetime) -> None:
    """Delete a line that was never public."""
    line = _lock_line(line)
    require(policies.can_delete_line(actor, line))
    trace = events.LineDeleted(tenant=line.jurisdiction.urn, subject=line.urn, before={"line": str(line)})
    line.delete()
    audit(trace, actor=actor, at=at)


@transaction.atomic
def publish_line(*, line: L, actor: Actor, at: datetime) -> L:
    """Put a line in its public list; data that do not exist, among the missing too. Once more changes nothing."""
    line = _lock_line(line)
    require(policies.can_publish_line(actor, line))
    if line.state == State.PUBLISHED:
        return line
    line.state = State.PUBLISHED
    line.save()
    record(events.LinePublished(**_fact_fields(line), text=queries.write_line_text(line)[1]), actor=actor, at=at)
    if isinstance(line, Holding):
        follow_holding(holding=line, actor=actor, at=at)
    return line


@transaction.atomic
def settle_drafts(*, drafts: Sequence[Line], is_deleting: bool = False, actor: Actor, at: datetime) -> None:
    """Publish some drafts of one place, or delete them: all or none. Each states its own fact."""
    if not drafts:
        return
    require(policies.can_keep_line(actor, drafts[0]))
    for line in drafts:
        if is_deleting:
            delete_line(line=line, actor=actor, at=at)
        else:
            publish_line(line=line, actor=actor, at=at)
    place = drafts[0].jurisdiction.urn
    audit(events.DraftsSettled(tenant=place, subject=place, lines=len(drafts)), actor=actor, at=at)


@transaction.atomic
def withdraw_line(*, line: L, reason: str, actor: Actor, at: datetime) -> L:
    """Take a line from its public list; its page stays, with the reason. Once more changes nothing."""
    line = _lock_line(line)
    require(policies.can_withdraw_line(actor, line))
    if line.state == State.WITHDRAWN:
        return line
    line.state, line.reason = State.WITHDRAWN, take_reason(reason)
    line.save()
    record(events.LineWithdrawn(**_fact_fields(line), why=hash_text(line.reason)), actor=actor, at=at)
    return line


def _lock_place(jurisdiction: Jurisdiction) -> Jurisdiction:
    """Make those who write new lines in a place take turns, so that none is written twice."""
    return lock_row(Jurisdiction.objects, jurisdiction.pk, no_key=True)


def _lock_line(line: L) -> L:
    found: L = lock_row(type(line).objects, line.pk)
    return found


def _fact_fields(line: Line) -> dict[str, Any]:
    return {"tenant": line.jurisdiction.urn, "subject": line.urn, "kind": line.kind}


def _fill_line(line: Line, values: Mapping[str, Any]) -> None:
    """Give a line its words, tidy. A review stays of its version and of its reviewer."""
    for name in ("checks",) if isinstance(line, Appraisal) and line.pk else line.TOLD:
        if name in values:
            value = _take_checks(values[name]) if name == "checks" else values[name]
            setattr(line, name, tidy(value) if isinstance(value, str) else value)


def _take_checks(checks: Mapping[str, tuple[str, str]]) -> list[dict[str, str]]:
    """Return what a review keeps, given the result and the issue of each check."""
    kept = []
    for name in CHECKS:
        result, issue = checks.get(name, ("", ""))
        if result not in Result.values:
            raise Refused(name, _("Choose what you found."))
        if result != Result.MET and not tidy(issue):
            raise Refused(f"{name}_issue", _("Say what the problem is, so that it can be fixed."))
        kept.append({"check": name, "result": str(result), "issue": tidy(issue)[:LONGEST_TEXT]})
    return kept


def _check_line(line: Line, before: Mapping[str, Any] | None = None) -> None:
    """Refuse what a line cannot say; a dataset that it named `before` may have been withdrawn since."""
    try:
        line.clean_fields(exclude=[one.name for one in line._meta.fields if one.is_relation])
    except ValidationError as wrong:
        name, messages = next(iter(wrong.message_dict.items()))
        raise Refused(name, messages[0]) from wrong
    body = getattr(line, "institution", None)
    if body and not (body.jurisdiction_id == line.jurisdiction_id and body.is_listed):
        raise Refused("institution", _("Choose an institution from this government's directory."))
    if isinstance(line, Phase) and line.ends_on < line.starts_on:
        raise Refused("ends_on", _("It cannot end before it starts."))
    if isinstance(line, Holding) and (dataset := line.dataset):
        is_open = dataset.state == State.PUBLISHED and dataset.jurisdiction_id == line.jurisdiction_id
        if not is_open and dataset.urn != (before or {}).get("dataset"):
            raise Refused("dataset", _("Choose one of this government's published datasets."))
        if not line.exists:
            raise Refused("exists", _("If they are open, they exist: tick this box, or choose no dataset."))


def _check_unique(line: Line) -> None:
    others = type(line).objects.filter(jurisdiction=line.jurisdiction).exclude(state=State.WITHDRAWN)
    others = others.exclude(pk=line.pk)
    if isinstance(line, Holding):
        if (line.institution.current_id, fold(line.title)) in queries.holding_names(line.jurisdiction, but=line.pk):
            raise Refused("title", _("The inventory of this institution has these data already."))
    elif isinstance(line, Strategy) and others.exists():
        raise Refused(None, _("There is already a strategy: correct that one."))
    elif isinstance(line, Appraisal) and others.filter(version=line.version, institution=line.institution).exists():
        raise Refused(None, _("Your institution reviewed this version already: correct that review."))
