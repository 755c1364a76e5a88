"""Reads of tokens and addresses, and for whom they act."""

from __future__ import annotations

from datetime import datetime

from django.db.models import Q, QuerySet

from tequio.catalogue.machines.models import Machine, Source, Token
from tequio.catalogue.models import Dataset
from tequio.catalogue.queries.datasets import opens_data
from tequio.catalogue.uploads.models import Upload
from tequio.catalogue.uploads.vocab import ANSWERED, Stage
from tequio.catalogue.vocab import State
from tequio.kit import secret
from tequio.kit.actor import Actor
from tequio.people.models import Tenure
from tequio.people.queries import Officer, tenures_at

_WITH = (
    "dataset__jurisdiction",
    "dataset__institution",
    "tenure__user",
    "tenure__office__role",
    "tenure__office__institution__jurisdiction",
)


def tokens() -> QuerySet[Token]:
    """Return every token, with its dataset and for whom it acts."""
    return Token.objects.select_related(*_WITH)


def sources() -> QuerySet[Source]:
    """Return every address, with its dataset and for whom it acts."""
    return Source.objects.select_related(*_WITH)


def source_of(dataset: Dataset) -> Source | None:
    """Return the address from which a dataset is fetched."""
    return sources().filter(dataset=dataset).first()


def due_sources(at: datetime) -> QuerySet[Source]:
    """Return the addresses whose turn it is, of datasets that take files."""
    return sources().filter(next_at__lte=at).exclude(dataset__state=State.WITHDRAWN).order_by("next_at")


def failing_sources(officer: Officer) -> QuerySet[Source]:
    """Return the addresses that failed last, of an officer's institution or set up by her office."""
    if not opens_data(officer, officer.jurisdiction_id):
        return Source.objects.none()
    own = officer.institution_id
    mine = Q(dataset__institution=own) | Q(dataset__institution__merged_into=own) | Q(tenure__office=officer.office)
    found = Source.objects.filter(mine, failures__gt=0).exclude(dataset__state=State.WITHDRAWN)
    return found.select_related("dataset__jurisdiction")


def find_token(said: str, public_id: str) -> Token | None:
    """Return the token of a secret, if it is one of the dataset of a public id."""
    return tokens().filter(secret_hash=secret.hash_of(said), dataset__public_id=public_id).first()


def find_machine(public_id: str) -> Machine | None:
    """Return the token or the address that an upload names, unless it was removed since."""
    return tokens().filter(public_id=public_id).first() or sources().filter(public_id=public_id).first()


def outdated_by(upload: Upload) -> list[Upload]:
    """Return the earlier files of the same machine that wait untouched, if this one could be read."""
    if upload.stage not in (Stage.READY, Stage.UNDECIDED):
        return []
    earlier = upload.dataset.uploads.filter(machine=upload.machine, pk__lt=upload.pk)
    return list(earlier.filter(stage__in=ANSWERED, asked_at=None))


def officer_of(machine: Machine, at: datetime) -> Officer | None:
    """Return for whom a machine acts; nobody once that tenure has ended, or its account is closed."""
    held = machine.tenure
    if held and held.user.is_active and held.is_in_force(on=held.office.institution.jurisdiction.day_of(at)):
        return Officer(held.user, held.office)
    return None


def tenure_of(actor: Actor, at: datetime) -> Tenure | None:
    """Return the tenure by which somebody acts."""
    if not isinstance(actor, Officer):
        return None
    return next((one for one in tenures_at(actor.user, at) if one.office_id == actor.office.pk), None)
