"""Describing datasets, correcting what is said of them, and taking them away."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from copy import copy
from datetime import datetime
from typing import Any

from django.db import transaction
from django.db.models import ProtectedError
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext

from tequio.catalogue.actions.shelving import delete_with_files, lock_dataset, settle_current
from tequio.catalogue.events import datasets as events
from tequio.catalogue.events.versions import VersionPublished
from tequio.catalogue.models import Dataset, Rules, Series, Version
from tequio.catalogue.policies import datasets as policies
from tequio.catalogue.queries.datasets import rules_of
from tequio.catalogue.queries.texts import write_description
from tequio.catalogue.vocab import (
    DESCRIBING,
    INCLUDING,
    LARGEST_MOST_MB,
    LONGEST_KEYWORD,
    MOST_KEYWORDS,
    BySex,
    State,
)
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.policy import YES, Decision, Refused, no, require
from tequio.kit.row import find_holders
from tequio.kit.text import fold, tidy
from tequio.people import actions as people
from tequio.people.actions import Workflow
from tequio.people.models import Institution, Jurisdiction, refuse_deletion
from tequio.people.policies import can_manage_institutions
from tequio.people.queries import Bequest
from tequio.people.vocab import PriorityGroup
from tequio.record.actions import audit, record
from tequio.web.ways import Link

_LINES = ("title", "territory", "unit")


class DatasetWorkflow(Workflow[Dataset]):
    """The life of a dataset. It goes out with its first version, which `publish_version` publishes."""

    model = Dataset
    drafted, deleted = events.DatasetDrafted, events.DatasetDeleted
    published, corrected = VersionPublished, events.DatasetCorrected
    withdrawn, restored = events.DatasetWithdrawn, events.DatasetRestored

    def can_keep(self, actor: Actor, item: Dataset) -> Decision:
        return policies.can_open_data(actor, item.institution)

    def can_draft(self, actor: Actor, item: Dataset) -> Decision:
        return YES  # its institution decides, once it has one

    def can_publish(self, actor: Actor, item: Dataset) -> Decision:
        return no(_("A dataset becomes public with its first version: upload its file."))

    def fill(self, item: Dataset, values: Mapping[str, Any], at: datetime) -> None:
        item.created_at = item.created_at or at
        _fill_dataset(item, values)

    def hash_words(self, item: Dataset) -> str:
        return write_description(item)[1]

    def describe_facts(self, item: Dataset) -> dict[str, Any]:
        return {"due_on": item.due_on}

    def check_return(self, item: Dataset, at: datetime) -> None:
        if item.institution.current.ended_on:  # nobody would answer for it
            raise Refused(None, _("Its institution no longer exists: its successor can describe it anew."))

    def check_unused(self, item: Dataset) -> None:
        if holders := find_holders(item, but=Version):
            raise refuse_deletion(ProtectedError("", {one for rows in holders for one in rows[:1]}))

    def list_warnings(self, item: Dataset, step: str) -> Iterator[Any]:
        if step == "delete":
            if count := item.versions.count():
                yield ngettext(
                    "%(count)s version that was not published", "%(count)s versions that were not published", count
                ) % {"count": count}
            yield _("Every file uploaded for it, and its report")
        elif step == "withdraw":
            yield _("It leaves the catalogue, and no version can be downloaded until you publish it again.")
            if item.current:
                erase = reverse("catalogue:erase_version", args=item.current.address)
                yield Link(_("Its files stay on the server. If they hold personal data, erase them instead."), erase)

    def prepare(self, item: Dataset, step: str, actor: Actor, at: datetime) -> None:
        if step == "delete":
            self.check_unused(item)
            # The row goes first, too: only then does nothing hold its bytes and its series.
            delete_with_files([*item.versions.all(), copy(item)], actor=actor, at=at)
            Series.objects.filter(pk=item.series_id or 0, datasets=None).delete()
            return
        item.revision, item.due_on = item.revision + 1, None
        if step == "restore":
            _settle_dataset(item, actor, at)

    def save_revision(
        self, item: Dataset, reason: str, revision: int | None, actor: Actor, at: datetime, **known: Any
    ) -> Dataset:
        former = list(Series.objects.filter(datasets=item).values_list("pk", flat=True))
        _settle_dataset(item, actor, at)
        Series.objects.filter(pk__in=former, datasets=None).delete()
        return super().save_revision(item, reason, revision, actor, at, **known)


WORKFLOW = DatasetWorkflow()


@transaction.atomic
def draft_dataset(*, institution: Institution, values: Mapping[str, Any], actor: Actor, at: datetime) -> Dataset:
    """Describe a dataset, private until a version of it is published.

    `values` are its fields; a title is enough. Its `series` is one of the place, or the title of one, new or not.
    """
    require(policies.can_open_data(actor, institution))
    values = {**values, "institution": institution}
    return WORKFLOW.draft(jurisdiction=institution.jurisdiction, values=values, actor=actor, at=at)


@transaction.atomic
def change_dataset(
    *,
    dataset: Dataset,
    values: Mapping[str, Any],
    institution: Institution | None = None,
    reason: str = "",
    revision: int | None = None,
    actor: Actor,
    at: datetime,
) -> Dataset:
    """Change what is said of a dataset; once it is public, with a reason that is published.

    `values` as in draft_dataset: what they leave out stays. A reason alone changes nothing. Raises Refused if somebody
    else saved since `revision`, or without the reason.
    """
    if institution and institution.current_id != (held := lock_dataset(dataset.pk)).institution.current_id:
        require(policies.can_hand_over_dataset(actor, held, institution))
        values = {**values, "institution": institution}
    return WORKFLOW.change(item=dataset, values=values, reason=reason, revision=revision, actor=actor, at=at)


@transaction.atomic
def pass_on_dataset(*, dataset: Dataset, bequest: Bequest, actor: Actor, at: datetime) -> None:
    """Give a dataset to a successor, at the same address and due on the same day. Its versions keep their credit."""
    dataset = lock_dataset(dataset.pk)
    require(can_manage_institutions(actor, dataset.jurisdiction))
    if dataset.state == State.WITHDRAWN or not bequest.takes_from(dataset.institution):
        return
    dataset.versions.exclude(number=None).filter(publisher=None).update(publisher=dataset.institution)
    dataset.institution, dataset.reason = bequest.successor, bequest.reason if dataset.is_public else ""
    dataset.revision += 1
    dataset.save()
    about: dict[str, Any] = {"tenant": dataset.jurisdiction.urn, "subject": dataset.urn}
    if dataset.is_public:
        about |= {"thing": dataset.urn, "text": write_description(dataset)[1], "why": hash_text(dataset.reason)}
        record(events.DatasetPassedOn(**about, **bequest.cited), actor=actor, at=at)
    else:
        audit(events.DatasetDrafted(**about, after=bequest.cited), actor=actor, at=at)


@transaction.atomic
def set_catalogue_rules(*, jurisdiction: Jurisdiction, most_mb: int, actor: Actor, at: datetime) -> Rules:
    """Decide how large the file of a dataset may be in a place, in megabytes. What was taken before stays."""
    require(policies.can_set_rules(actor, jurisdiction))
    if not 1 <= most_mb <= LARGEST_MOST_MB:
        raise Refused("most_mb", _("Write a number from 1 to %(most)s.") % {"most": LARGEST_MOST_MB})
    before = rules_of(jurisdiction)
    if before.most_mb == most_mb:
        return before
    rules, _made = Rules.objects.update_or_create(jurisdiction=jurisdiction, defaults={"most_mb": most_mb})
    place, was = jurisdiction.urn, {"most_mb": before.most_mb}
    trace = events.CatalogueRulesSet(tenant=place, subject=place, before=was, after={"most_mb": most_mb})
    audit(trace, actor=actor, at=at)
    return rules


def _settle_dataset(dataset: Dataset, actor: Actor, at: datetime) -> None:
    if dataset.is_public:
        people.list_institution(institution=dataset.institution.current, actor=actor, at=at)
    settle_current(dataset)


def _fill_dataset(dataset: Dataset, values: Mapping[str, Any]) -> None:
    """Give a dataset its words, tidy. Raises Refused for what does not hold together."""
    if unknown := set(values) - {"institution", "series", *DESCRIBING, *INCLUDING}:
        raise TypeError(f"a dataset is not described by {sorted(unknown)}")
    for name in values.keys() - {"series"}:
        value = tidy(values[name]) if isinstance(values[name], str) else values[name]
        setattr(dataset, name, " ".join(value.split()) if name in _LINES else value)
    if not dataset.title:
        raise Refused("title", _("Write something here."))
    if dataset.covers_from and dataset.covers_to and dataset.covers_to < dataset.covers_from:
        raise Refused("covers_to", _("The end date is before the start date. Check both dates."))
    if dataset.by_sex != BySex.NO:
        dataset.sex_plan = ""
    if not set(dataset.groups) <= set(PriorityGroup.values):
        raise Refused("groups", _("Choose one of the options."))
    dataset.groups = [one for one in PriorityGroup.values if one in dataset.groups]
    dataset.keywords = _tidy_keywords(dataset.keywords)
    if "series" in values:
        dataset.series = _find_series(dataset.jurisdiction, values["series"])


def _tidy_keywords(typed: list[str]) -> list[str]:
    found: dict[str, str] = {}
    for word in filter(None, map(tidy, typed)):
        found.setdefault(fold(word), word)
    if len(found) > MOST_KEYWORDS or any(len(word) > LONGEST_KEYWORD for word in found.values()):
        told = {"most": MOST_KEYWORDS, "longest": LONGEST_KEYWORD}
        says = _("At most %(most)s keywords, each of up to %(longest)s characters. Put commas between them.")
        raise Refused("keywords", says % told)
    return list(found.values())


def _find_series(place: Jurisdiction, named: Series | str | None) -> Series | None:
    """Return the series of a place that bears a title, however it was typed; a new one where none does."""
    title = tidy(str(named or ""))
    if not title:
        return None
    known = (one for one in Series.objects.filter(jurisdiction=place) if fold(one.title) == fold(title))
    return next(known, None) or Series.objects.create(jurisdiction=place, title=title)
