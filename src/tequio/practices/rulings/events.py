"""The facts of rulings. Until one is published, only private traces tell of it."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Paper, Shown, Text, day
from tequio.kit.topic import Topic

_TEXT = Text(
    says={name: name for name in ("call", "title", "ruled_on", "is_void", "awards", "ranking")},
    papers=(Paper("{url}/", lambda text: {one["folio"]: one["title"] for one in text["awards"]}),),
)


class RulingFrozen(Trace):
    """The act of a ruling was put to its jurors."""

    name = "practices.ruling-frozen"
    sentence = _("%(actor)s sent a ruling for signature.")


class RulingPublished(Fact):
    """The results of a call are public and final. `text` and `act` are the SHA-256 of their JSON and of their PDF."""

    name = "practices.ruling-published"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s published the results of a call for practices.")
    shown = (Shown("rulings", is_listed=True, says={"act_sha256": "act", "published_on": day}, text=_TEXT),)

    call: str
    text: str
    act: str


class RulingAmended(Fact):
    """A signed addendum changed the results. `addenda` is the SHA-256 of all so far, and `act` that of its PDF."""

    name = "practices.ruling-amended"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s published an addendum to the results of a call for practices.")
    shown = (Shown("rulings", cites={"addenda": "addenda"}),)

    addenda: str
    act: str


class CeremonySet(Fact):
    """The diplomas are handed over on a day; `event` and `venue` are the SHA-256 of their names."""

    name = "practices.ceremony-set"
    topic = Topic.DATES
    sentence = _("%(actor)s said when and where the diplomas are handed over.")
    shown = (Shown("rulings", says={"ceremony_on": "on"}, cites={"ceremony": "event", "venue": "venue"}),)

    on: date
    event: str
    venue: str
