"""Writing, publishing, correcting and withdrawing the lines of a place's lists."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.inventory import events, policies, queries
from tequio.catalogue.inventory.actions.following import follow_holding
from tequio.catalogue.inventory.models import Appraisal, Attribute, Holding, Line, Phase, Strategy
from tequio.catalogue.inventory.vocab import CHECKS, DEFAULT_ATTRIBUTES, LONGEST_TEXT, Result
from tequio.catalogue.vocab import State
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import YES, Decision, Refused, require
from tequio.kit.text import fold, tidy
from tequio.people.actions import Workflow
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit


class LineWorkflow(Workflow[Line]):
    """The life of a line of any kind; `draft` is told its `kind`."""

    model = Line
    drafted, deleted = events.LineDrafted, events.LineDeleted
    published, corrected, withdrawn = events.LinePublished, events.LineCorrected, events.LineWithdrawn

    def can_keep(self, actor: Actor, item: Line) -> Decision:
        return (policies.can_keep_line if item.pk else policies.can_publish_line)(actor, item)

    def can_draft(self, actor: Actor, item: Line) -> Decision:
        # Who keeps these two depends on the institution that they will name: it is asked once they are filled.
        return YES if isinstance(item, Holding | Appraisal) else self.can_keep(actor, item)

    def can_publish(self, actor: Actor, item: Line) -> Decision:
        return super().can_publish(actor, item) and policies.can_publish_line(actor, item)

    def can_restore(self, actor: Actor, item: Line) -> Decision:
        allowed = super().can_restore(actor, item)
        return allowed and policies.can_review_version(actor, item.version) if isinstance(item, Appraisal) else allowed

    def fill(self, item: Line, values: Mapping[str, Any], at: datetime) -> None:
        """Take the fields that its kind has in TOLD. Raises Refused if they cannot be, or if it is there already."""
        before = item.public_data if item.pk else None
        if not item.pk:
            _lock_place(item.jurisdiction)
        _fill_line(item, values)
        if item.public_data != before:
            _check_line(item, before)
            _check_unique(item)

    def check_return(self, item: Line, at: datetime) -> None:
        _check_unique(item)

    def prepare(self, item: Line, step: str, actor: Actor, at: datetime) -> None:
        if step == "restore":
            _lock_place(item.jurisdiction)
            _check_unique(item)  # again, now that nobody can write its double

    def follow(self, item: Line, actor: Actor, at: datetime) -> None:
        if isinstance(item, Holding) and item.stands:
            follow_holding(holding=item, actor=actor, at=at)


WORKFLOW = LineWorkflow()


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
def settle_drafts(*, drafts: Sequence[Line], is_deleting: bool = False, actor: Actor, at: datetime) -> None:
    """Publish some drafts of one place, or delete them: all or none. Each states its own fact."""
    if not drafts:
        return
    require(policies.can_keep_line(actor, drafts[0]))
    for line in drafts:
        if is_deleting:
            WORKFLOW.delete(item=line, actor=actor, at=at)
        else:
            WORKFLOW.publish(item=line, actor=actor, at=at)
    place = drafts[0].jurisdiction.urn
    audit(events.DraftsSettled(tenant=place, subject=place, lines=len(drafts)), actor=actor, at=at)


def _lock_place(jurisdiction: Jurisdiction) -> Jurisdiction:
    """Make those who write new lines in a place take turns, so that none is written twice."""
    return lock_row(Jurisdiction.objects, jurisdiction.pk, no_key=True)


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
    others: QuerySet[Any] = type(line).objects.filter(jurisdiction=line.jurisdiction).exclude(state=State.WITHDRAWN)
    others = others.exclude(pk=line.pk)
    if isinstance(line, Holding):
        if (line.institution.current_id, fold(line.title)) in queries.holding_names(line.jurisdiction, but=line.pk):
            raise Refused("title", _("The inventory of this institution has these data already."))
    elif isinstance(line, Strategy) and others.exists():
        raise Refused(None, _("There is already a strategy: correct that one."))
    elif isinstance(line, Appraisal) and others.filter(version=line.version, institution=line.institution).exists():
        raise Refused(None, _("Your institution reviewed this version already: correct that review."))
