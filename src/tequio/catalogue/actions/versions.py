"""Publishing versions, saying what their columns mean, and taking them back."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime

from django.conf import settings
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.actions.shelving import delete_with_files, lock_version, settle_current
from tequio.catalogue.events import versions as events
from tequio.catalogue.models import Column, Version
from tequio.catalogue.policies import datasets as policies
from tequio.catalogue.queries.texts import find_last_number, write_contents, write_description
from tequio.catalogue.vocab import COLUMN_WORDS, MEDIA_TYPES, Role, Shape, Standing, State
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.days import write_day
from tequio.kit.event import Proof
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import tidy
from tequio.people import actions as people
from tequio.record.actions import audit, record
from tequio.record.queries import entries_of


@transaction.atomic
def publish_version(*, version: Version, note: str = "", actor: Actor, at: datetime) -> Version:
    """Make a version public, and with the first one its dataset. `note` says what is new in it."""
    version = lock_version(version)
    dataset = version.dataset
    require(policies.can_publish_version(actor, version))
    people.list_institution(institution=dataset.institution.current, actor=actor, at=at)
    number = version.number = find_last_number(dataset) + 1
    version.standing, version.note, version.published_at = Standing.PUBLISHED, tidy(note), at
    version.cites_measures = True
    version.save()
    dataset.state = State.PUBLISHED
    settle_current(dataset)
    stored = {one.shape: one for one in version.distributions.all()}
    fact = events.VersionPublished(
        tenant=dataset.jurisdiction.urn,
        subject=dataset.urn,
        version=version.urn,
        number=number,
        rows=version.rows,
        text=write_description(dataset)[1],
        contents=write_contents(version)[1],
        due_on=dataset.due_on,
        evidence=tuple(Proof(stored[one].sha256, stored[one].size, MEDIA_TYPES[one]) for one in Shape if one in stored),
    )
    record(fact, actor=actor, at=at)
    return version


@transaction.atomic
def discard_version(*, version: Version, actor: Actor, at: datetime) -> None:
    """Delete a version that was never public, with its stored files and its copies."""
    version = lock_version(version)
    require(policies.can_discard_version(actor, version))
    trace = events.VersionDiscarded(tenant=version.dataset.jurisdiction.urn, subject=version.dataset.urn)
    delete_with_files([version], actor=actor, at=at)
    audit(trace, actor=actor, at=at)


@transaction.atomic
def describe_columns(
    *, version: Version, words: Mapping[str, Mapping[str, str]], reason: str = "", actor: Actor, at: datetime
) -> Version:
    """Say what some columns of a version mean; once it is public, with a reason that is published.

    `words` has title, description, unit and role by the name of a column: what it leaves out stays. A reason alone
    changes nothing. Raises Refused without the reason, and for words that no column can have.
    """
    version = lock_version(version)
    dataset = version.dataset
    require(policies.can_describe_columns(actor, version))
    columns = {one.name: one for one in version.columns.all()}
    if unknown := sorted(words.keys() - columns.keys()):
        raise Refused(None, _("This version has no column “%(name)s”.") % {"name": unknown[0]})
    before = {name: {word: getattr(columns[name], word) for word in COLUMN_WORDS} for name in words}
    changed = [columns[name] for name, said in words.items() if _fill_column(columns[name], said)]
    if not changed:
        return version
    Column.objects.bulk_update([*changed, *_follow_in_drafts(version, changed, before)], COLUMN_WORDS, batch_size=100)
    dataset.revision += 1
    dataset.save()
    if version.number is None:
        audit(events.ColumnsDescribed(tenant=dataset.jurisdiction.urn, subject=dataset.urn), actor=actor, at=at)
        return version
    version.reason = " ".join([take_reason(reason), *_describe_withdrawals(version)])
    version.save()
    fact = events.ColumnsCorrected(
        tenant=dataset.jurisdiction.urn,
        subject=dataset.urn,
        version=version.urn,
        number=version.number,
        contents=write_contents(version)[1],
        why=hash_text(version.reason),
    )
    record(fact, actor=actor, at=at)
    return version


@transaction.atomic
def withdraw_version(*, version: Version, reason: str, actor: Actor, at: datetime) -> Version:
    """Stop serving a version; its page stays, with the reason, and the newest that stands is the current one.

    Once more changes nothing.
    """
    version = lock_version(version)
    require(policies.can_open_data(actor, version.dataset.institution))
    if version.standing == Standing.WITHDRAWN:
        return version
    require(policies.can_withdraw_version(actor, version))
    version.standing, version.reason = Standing.WITHDRAWN, take_reason(reason)
    return _save_standing(version, events.VersionWithdrawn, actor, at)


@transaction.atomic
def restore_version(*, version: Version, reason: str, actor: Actor, at: datetime) -> Version:
    """Serve a withdrawn version again, under its number and its date; its page says why it went and came back."""
    version = lock_version(version)
    require(policies.can_restore_version(actor, version))
    why = take_reason(reason)
    with translation.override(settings.LANGUAGE_CODE):  # it is kept, and read by everybody
        said = _("It had been withdrawn (“%(why)s”) and was published again. Reason: %(reason)s")
        version.standing, version.reason = Standing.PUBLISHED, said % {"why": version.reason, "reason": why}
    return _save_standing(version, events.VersionRestored, actor, at)


def _describe_withdrawals(version: Version) -> list[str]:
    """Say on which days it had been withdrawn, for a correction takes the place of the reason that told so."""
    gone = entries_of(version.dataset.urn).filter(type=events.VersionWithdrawn.name)
    own = (one for one in gone if one.stated and one.stated.data["version"] == version.urn)
    days = sorted({version.dataset.jurisdiction.day_of(one.at) for one in own})
    with translation.override(settings.LANGUAGE_CODE):
        return [_("(It had been withdrawn on %(day)s.)") % {"day": write_day(one)} for one in days]


def _save_standing(
    version: Version, kind: type[events.VersionWithdrawn | events.VersionRestored], actor: Actor, at: datetime
) -> Version:
    dataset = version.dataset
    version.save()
    settle_current(dataset)
    fact = kind(
        tenant=dataset.jurisdiction.urn,
        subject=dataset.urn,
        version=version.urn,
        number=version.number or 0,
        why=hash_text(version.reason),
        current=dataset.current.number if dataset.current else None,
        updated_at=dataset.updated_at,
        due_on=dataset.due_on,
    )
    record(fact, actor=actor, at=at)
    return version


def _follow_in_drafts(
    version: Version, changed: Sequence[Column], before: Mapping[str, Mapping[str, str]]
) -> list[Column]:
    """Return the columns of the versions that wait, with the new words wherever they had the old ones."""
    by_name = {one.name: one for one in changed}
    waiting = Column.objects.filter(version__dataset=version.dataset_id, version__number=None, name__in=by_name)
    found = list(waiting.exclude(version=version).defer("summary"))
    for one in found:
        for word, was in before[one.name].items():
            if getattr(one, word) == was:
                setattr(one, word, getattr(by_name[one.name], word))
    return found


def _fill_column(column: Column, said: Mapping[str, str]) -> bool:
    """Give a column its words, tidy; tell whether any changed."""
    before, role = [getattr(column, name) for name in COLUMN_WORDS], column.role
    for name in said.keys() & set(COLUMN_WORDS):
        words = tidy(said[name])
        if len(words) > (getattr(Column._meta.get_field(name), "max_length", None) or len(words)):
            raise Refused(
                None, _("What you wrote about the column “%(name)s” is too long. Shorten it.") % {"name": column.name}
            )
        setattr(column, name, words)
    if column.role not in ("", *Role.values) or (column.role == Role.TOTAL) != (role == Role.TOTAL):
        raise Refused(None, _("Choose what the column “%(name)s” is for.") % {"name": column.name})
    return before != [getattr(column, name) for name in COLUMN_WORDS]
