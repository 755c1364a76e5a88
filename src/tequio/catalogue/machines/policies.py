"""Who may let machines bring files."""

from __future__ import annotations

from datetime import datetime, timedelta

from django.utils.translation import gettext_lazy as _

from tequio.catalogue.machines import queries
from tequio.catalogue.machines.models import Source
from tequio.catalogue.machines.vocab import MOST_TOKENS
from tequio.catalogue.models import Dataset
from tequio.catalogue.policies.datasets import can_change_dataset, can_open_data
from tequio.catalogue.uploads.models import Upload
from tequio.catalogue.uploads.policies.checking import can_publish_upload
from tequio.catalogue.uploads.vocab import Stage
from tequio.kit.actor import Actor
from tequio.kit.policy import Decision, no
from tequio.people.queries import Officer


def can_set_machine(actor: Actor, dataset: Dataset) -> Decision:
    """Make a token or have an address fetched: an office that may bring files itself, for which it then acts."""
    allowed = can_change_dataset(actor, dataset)
    return (
        no(_("You need a role to let a program act on your behalf."))
        if allowed and not isinstance(actor, Officer)
        else allowed
    )


def can_stop_machine(actor: Actor, dataset: Dataset) -> Decision:
    """See, revoke, pause or remove one, whoever set it up; also after the dataset was withdrawn."""
    return can_open_data(actor, dataset.institution)


def can_publish_unattended(actor: Actor, upload: Upload, at: datetime) -> Decision:
    """Publish with nobody looking: where that was asked for, a clean file that has just followed a version."""
    machine, dataset = queries.find_machine(upload.machine), upload.dataset
    is_asked = machine is not None and machine.publishes and not (isinstance(machine, Source) and machine.is_paused)
    # Whoever asked for another check is at it; and what has waited for days must not come out by surprise.
    is_fresh = upload.asked_at is None and upload.checked_at is not None and at - upload.checked_at < timedelta(hours=1)
    # Whatever had the last version withdrawn or erased may be in this file too.
    last = dataset.versions.exclude(number=None).order_by("-number").first()
    follows = last is not None and last.pk == dataset.current_id
    is_overtaken = dataset.uploads.filter(pk__gt=upload.pk, stage=Stage.PUBLISHED).exists()
    if is_asked and is_fresh and follows and upload.is_clean and not is_overtaken:
        return can_publish_upload(actor, upload)
    return no(_("This file is waiting for somebody to review and publish it."))


def find_token_obstacle(dataset: Dataset) -> str:
    """Say why a dataset takes no further token, or nothing."""
    said = _("A dataset has at most %(count)s tokens. Revoke one first.")
    return str(said % {"count": MOST_TOKENS}) if dataset.tokens.count() >= MOST_TOKENS else ""
