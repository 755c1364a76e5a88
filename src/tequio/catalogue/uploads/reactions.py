"""What follows from the facts of uploads and versions. Each may be told twice."""

from __future__ import annotations

from datetime import timedelta

from tequio.catalogue.events.versions import (
    VersionDiscarded,
    VersionErased,
    VersionPublished,
    VersionRestored,
    VersionWithdrawn,
)
from tequio.catalogue.uploads import tasks
from tequio.catalogue.uploads.events.checking import CheckAsked, UploadChecked
from tequio.catalogue.uploads.events.receiving import UploadReceived
from tequio.catalogue.uploads.queries import checking as queries
from tequio.catalogue.uploads.vocab import ANSWERED, Origin, Stage
from tequio.jobs.actions import queue_letter
from tequio.kit.clock import now
from tequio.kit.heard import Heard, Reactions
from tequio.kit.urn import parse
from tequio.web.letters import write_letter

# Nobody looks at a page for longer.
PATIENCE = timedelta(minutes=1)


def queue_check(heard: Heard) -> None:
    """Put the check of a file in line."""
    tasks.run_check.enqueue(upload=heard.data["upload"])


def follow_versions(heard: Heard) -> None:
    """Compare again what waits to be published, when its dataset has another version than it was compared with."""
    tasks.follow_dataset(parse(heard.subject).id)


def tell_sender(heard: Heard) -> None:
    """Write to the office that sent a file if its check took long, or if no person watched and it needs one."""
    upload = queries.uploads().filter(public_id=heard.data["upload"], stage__in=ANSWERED).first()
    if upload is None or upload.checked_at is None:
        return
    is_unwatched = upload.origin != Origin.BROWSER and upload.asked_at is None
    is_long = upload.checked_at - (upload.asked_at or upload.created_at) > PATIENCE
    if upload.stage != Stage.READY if is_unwatched else is_long:
        place = upload.dataset.jurisdiction
        for user in queries.senders_of(upload, now()):
            context = {"upload": upload, "dataset": upload.dataset}
            queue_letter(write_letter(to=user.email, template="catalogue/mail/checked", context=context, place=place))


REACTIONS: Reactions = {
    UploadReceived: [queue_check],
    CheckAsked: [queue_check],
    UploadChecked: [follow_versions, tell_sender],
    **{
        one: [follow_versions]
        for one in (VersionPublished, VersionWithdrawn, VersionRestored, VersionErased, VersionDiscarded)
    },
}
