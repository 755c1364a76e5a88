"""Describing datasets, correcting what is said of them, and taking them away."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.conf import settings
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.actions.shelving import delete_with_files, lock_dataset, settle_current
from tequio.catalogue.events import datasets as events
from tequio.catalogue.models import Dataset, Rules, Series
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
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import fold, tidy
from tequio.people import actions as people
from tequio.people.models import Institution, Jurisdiction
from tequio.people.policies import can_manage_institutions
from tequio.people.queries import Bequest
from tequio.people.vocab import PriorityGroup
from tequio.record.actions import audit, record

_LINES = ("title", "territory", "unit")


@transaction.atomic
def draft_dataset(*, institution: Institution, values: Mapping[str, Any], actor: Actor, at: datetime) -> Dataset:
    """Describe a dataset, private until a version of it is published.

    `values` are its fields; a title is enough. Its `series` is one of the place, or the title of one, new or not.
    """
    require(policies.can_open_data(actor, institution))
    place = institution.jurisdiction
    dataset = Dataset(jurisdiction=place, institution=institution, created_at=at)
    _fill_dataset(dataset, values)
    dataset.save()
    trace = events.DatasetDrafted(tenant=place.urn, subject=dataset.urn, after={"title": dataset.title})
    audit(trace, actor=actor, at=at)
    return dataset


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
    dataset = lock_dataset(dataset.pk)
    require(policies.can_change_dataset(actor, dataset))
    before, series = write_description(dataset)[1], dataset.series_id
    if institution and institution.current_id != dataset.institution.current_id:
        require(policies.can_hand_over_dataset(actor, dataset, institution))
        dataset.institution = institution
    _fill_dataset(dataset, values)
    text = write_description(dataset)[1]
    if text == before:
        return dataset
    if revision not in (None, dataset.revision):
        raise Refused(None, _("Somebody else saved this meanwhile: look at it again before you save."))
    if dataset.is_public:
        dataset.reason = take_reason(reason)
        people.list_institution(institution=dataset.institution.current, actor=actor, at=at)
    dataset.revision += 1
    settle_current(dataset)
    Series.objects.filter(pk=series or 0, datasets=None).delete()
    place, urn = dataset.jurisdiction.urn, dataset.urn
    if dataset.is_public:
        why = hash_text(dataset.reason)
        fact = events.DatasetCorrected(tenant=place, subject=urn, text=text, why=why, due_on=dataset.due_on)
        record(fact, actor=actor, at=at)
    else:
        audit(events.DatasetDrafted(tenant=place, subject=urn, after={"title": dataset.title}), actor=actor, at=at)
    return dataset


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
def delete_dataset(*, dataset: Dataset, actor: Actor, at: datetime) -> None:
    """Delete a dataset that was never public, with its versions, its files and all that was said about it."""
    dataset = lock_dataset(dataset.pk)
    require(policies.can_delete_dataset(actor, dataset))
    trace = events.DatasetDeleted(tenant=dataset.jurisdiction.urn, subject=dataset.urn, before={"title": dataset.title})
    delete_with_files([*dataset.versions.all(), dataset], actor=actor, at=at)
    Series.objects.filter(pk=dataset.series_id or 0, datasets=None).delete()
    audit(trace, actor=actor, at=at)


@transaction.atomic
def withdraw_dataset(*, dataset: Dataset, reason: str, actor: Actor, at: datetime) -> Dataset:
    """Take a dataset from the catalogue; its page stays, with the reason. Once more changes nothing."""
    dataset = lock_dataset(dataset.pk)
    require(policies.can_open_data(actor, dataset.institution))
    if dataset.state == State.WITHDRAWN:
        return dataset
    require(policies.can_withdraw_dataset(actor, dataset))
    dataset.state, dataset.reason, dataset.due_on = State.WITHDRAWN, take_reason(reason), None
    dataset.revision += 1
    dataset.save()
    fact = events.DatasetWithdrawn(tenant=dataset.jurisdiction.urn, subject=dataset.urn, why=hash_text(dataset.reason))
    record(fact, actor=actor, at=at)
    return dataset


@transaction.atomic
def restore_dataset(*, dataset: Dataset, reason: str, actor: Actor, at: datetime) -> Dataset:
    """Put a withdrawn dataset back as it was, due when it was. Its page says why it left, and why it is back."""
    dataset = lock_dataset(dataset.pk)
    require(policies.can_restore_dataset(actor, dataset))
    people.list_institution(institution=dataset.institution.current, actor=actor, at=at)
    told = {"before": dataset.reason, "why": take_reason(reason)}
    with translation.override(settings.LANGUAGE_CODE):
        dataset.reason = _("It had been withdrawn (“%(before)s”) and was published again: %(why)s") % told
    dataset.state = State.PUBLISHED
    dataset.revision += 1
    settle_current(dataset)
    about: dict[str, Any] = {"tenant": dataset.jurisdiction.urn, "subject": dataset.urn, "due_on": dataset.due_on}
    fact = events.DatasetRestored(**about, text=write_description(dataset)[1], why=hash_text(dataset.reason))
    record(fact, actor=actor, at=at)
    return dataset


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


def _fill_dataset(dataset: Dataset, values: Mapping[str, Any]) -> None:
    """Give a dataset its words, tidy. Raises Refused for what does not hold together."""
    if unknown := set(values) - {"series", *DESCRIBING, *INCLUDING}:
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
