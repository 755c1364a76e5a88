"""Every change of tokens and addresses."""

from __future__ import annotations

from datetime import datetime, timedelta
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.catalogue.machines import events, queries
from tequio.catalogue.machines.models import Source, Token
from tequio.catalogue.machines.policies import (
    can_publish_unattended,
    can_set_machine,
    can_stop_machine,
    find_token_obstacle,
)
from tequio.catalogue.machines.vocab import FINE, MOST_FAILURES, PREFIX, Fetched, Outcome
from tequio.catalogue.models import Dataset
from tequio.catalogue.uploads import actions as uploads
from tequio.catalogue.uploads.models import Upload
from tequio.catalogue.uploads.vocab import Origin
from tequio.kit import secret
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.record.actions import audit


@transaction.atomic
def make_token(*, dataset: Dataset, name: str, publishes: bool = False, actor: Actor, at: datetime) -> str:
    """Let a program send files for a dataset; return its secret, which is kept nowhere."""
    dataset = lock_row(Dataset.objects, dataset.pk)
    require(can_set_machine(actor, dataset))
    if obstacle := find_token_obstacle(dataset):
        raise Refused(None, obstacle)
    made = PREFIX + secret.make()
    token = Token.objects.create(
        dataset=dataset,
        tenure=queries.tenure_of(actor, at),
        name=name,
        secret_hash=secret.hash_of(made),
        publishes=publishes,
        created_at=at,
    )
    audit(events.TokenMade(**_name_dataset(dataset), machine=token.public_id, publishes=publishes), actor=actor, at=at)
    return made


@transaction.atomic
def note_token_use(*, token: Token, actor: Actor, at: datetime) -> None:
    """Note when a token opened."""
    require(can_set_machine(actor, token.dataset))
    Token.objects.filter(pk=token.pk).update(used_at=at)
    audit(events.TokenUsed(**_name_dataset(token.dataset), machine=token.public_id), actor=actor, at=at)


@transaction.atomic
def revoke_token(*, token: Token, actor: Actor, at: datetime) -> None:
    """Remove a token; what it brought and is not published yet waits for a person."""
    require(can_stop_machine(actor, token.dataset))
    Token.objects.filter(pk=token.pk).delete()
    audit(events.TokenRevoked(**_name_dataset(token.dataset), machine=token.public_id), actor=actor, at=at)


@transaction.atomic
def set_source(
    *, dataset: Dataset, url: str, hours: int, publishes: bool = False, actor: Actor, at: datetime
) -> Source:
    """Say from where a dataset is fetched and how often, beginning now. Without `url`, the address stays."""
    dataset = lock_row(Dataset.objects, dataset.pk)
    require(can_set_machine(actor, dataset))
    source = Source.objects.filter(dataset=dataset).first()
    if url and (source is None or source.url != url):
        Source.objects.filter(dataset=dataset).delete()
        source = Source(dataset=dataset, url=url, next_at=at, created_at=at)
    if source is None:
        raise Refused("url", _("Write the address of the file."))
    source.hours, source.publishes, source.tenure = hours, publishes, queries.tenure_of(actor, at)
    source.next_at = None if source.is_paused else at
    source.save()
    told = events.SourceSet(
        **_name_dataset(dataset), host=urlsplit(source.url).hostname or "", hours=hours, publishes=publishes
    )
    audit(told, actor=actor, at=at)
    return source


@transaction.atomic
def pause_source(*, source: Source, actor: Actor, at: datetime) -> None:
    """Fetch an address no more, until somebody asks for it; a file that is on its way is let go."""
    require(can_stop_machine(actor, source.dataset))
    Source.objects.filter(pk=source.pk).update(next_at=None, failures=0)
    audit(events.SourcePaused(**_name_dataset(source.dataset)), actor=actor, at=at)


@transaction.atomic
def ask_fetch(*, source: Source, actor: Actor, at: datetime) -> None:
    """Have an address fetched at once. Whoever so resumes one that is paused takes it over."""
    require(can_set_machine(actor, source.dataset))
    found = Source.objects.filter(pk=source.pk)
    found.filter(next_at=None).update(tenure=queries.tenure_of(actor, at), failures=0)
    found.update(next_at=at)
    audit(events.FetchAsked(**_name_dataset(source.dataset)), actor=actor, at=at)


@transaction.atomic
def remove_source(*, source: Source, actor: Actor, at: datetime) -> None:
    """Forget an address; what came from it stays."""
    require(can_stop_machine(actor, source.dataset))
    Source.objects.filter(pk=source.pk).delete()
    audit(events.SourceRemoved(**_name_dataset(source.dataset)), actor=actor, at=at)


@transaction.atomic
def keep_fetch(*, source: Source, fetched: Fetched, actor: Actor, at: datetime) -> None:
    """Keep what came of an address, hand in its file if that is new, and set its next turn or pause it."""
    dataset = lock_row(Dataset.objects, source.dataset_id)
    require(can_stop_machine(actor, dataset))
    found = Source.objects.select_for_update().filter(pk=source.pk).exclude(next_at=None).first()
    if found is None:
        return
    found.outcome, found.fetched_at = fetched.outcome, at
    if fetched.path is not None:
        _hand_in_new(found, fetched, fetched.path, actor, at)
    found.failures = 0 if found.outcome in FINE else found.failures + 1
    # After a failure it is tried again in 1, 2, 4 and 8 hours, unless its turn comes sooner.
    hours = min(found.hours, 2 ** (found.failures - 1)) if found.failures else found.hours
    is_over = found.failures >= MOST_FAILURES or found.outcome == Outcome.ORPHANED
    found.next_at = None if is_over else at + timedelta(hours=hours)
    found.save()
    audit(events.SourceFetched(**_name_dataset(dataset), outcome=str(found.outcome)), actor=actor, at=at)


@transaction.atomic
def publish_unattended(*, upload: Upload, actor: Actor, at: datetime) -> None:
    """Publish the file of a machine, if it needs no person."""
    Dataset.objects.select_for_update().filter(pk=upload.dataset_id).first()
    if (found := Upload.objects.filter(pk=upload.pk).first()) is None:
        return
    require(can_publish_unattended(actor, found, at))
    uploads.publish_upload(upload=found, actor=actor, at=at)
    audit(events.PublishedUnattended(**_name_dataset(found.dataset), machine=found.machine), actor=actor, at=at)


def _hand_in_new(source: Source, fetched: Fetched, path: Path, actor: Actor, at: datetime) -> None:
    current = source.dataset.current
    if fetched.sha256 in (source.sha256, current.source_sha256 if current else ""):
        source.outcome = Outcome.SAME
    else:
        uploads.hand_in_file(
            dataset=source.dataset,
            path=path,
            sha256=fetched.sha256,
            name=fetched.name,
            origin=Origin.ADDRESS,
            machine=source.public_id,
            actor=actor,
            at=at,
        )
    source.sha256, source.conditions = fetched.sha256, dict(fetched.conditions)


def _name_dataset(dataset: Dataset) -> dict[str, Any]:
    return {"tenant": dataset.jurisdiction.urn, "subject": dataset.urn}
