"""The facts of datasets. Their words are cited by the SHA-256 of their canonical JSON (queries/texts.py)."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _

from tequio.catalogue.vocab import DESCRIBING
from tequio.kit.event import Fact, Trace
from tequio.kit.passing import PassedOn
from tequio.kit.shown import Shown, Text
from tequio.kit.topic import Topic

DESCRIPTION = Text(
    says={name: name for name in ("institution", "series", *DESCRIBING)}
    | {
        "has_gender_focus": lambda text: text.get("has_gender_focus", False),
        "groups": lambda text: text.get("groups", []),
    }
)


class DatasetDrafted(Trace):
    """Somebody described a dataset, or changed one that is not public yet."""

    name = "catalogue.dataset-drafted"
    sentence = _("%(actor)s described a dataset.")


class DatasetDeleted(Trace):
    """A dataset that was never public was deleted, with its files."""

    name = "catalogue.dataset-deleted"
    sentence = _("%(actor)s deleted the draft of a dataset.")


class DatasetCorrected(Fact):
    """What is said of a public dataset was corrected; `why` is the SHA-256 of the reason, which stands beside it."""

    name = "catalogue.dataset-corrected"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s corrected the description of a dataset.")
    shown = (Shown("datasets", says={"due_on": "due_on"}, cites={"reason": "why"}, text=DESCRIPTION),)

    text: str
    why: str
    due_on: date | None


class DatasetWithdrawn(Fact):
    """A dataset left the catalogue with all its versions; its page stays, with the reason that `why` cites."""

    name = "catalogue.dataset-withdrawn"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s withdrew a dataset.")
    shown = (Shown("datasets", is_listed=False),)

    why: str


class DatasetRestored(Fact):
    """A dataset that was withdrawn is in the catalogue again; `why` is the SHA-256 of what its page says of that."""

    name = "catalogue.dataset-restored"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s put a withdrawn dataset back in the catalogue.")
    shown = (Shown("datasets", is_listed=True, says={"due_on": "due_on"}, cites={"reason": "why"}, text=DESCRIPTION),)

    text: str
    why: str
    due_on: date | None


class CatalogueRulesSet(Trace):
    """A place decided how large the files of its datasets may be."""

    name = "catalogue.rules-set"
    sentence = _("%(actor)s changed the rules of the catalogue.")


class DatasetPassedOn(PassedOn):
    """A successor publishes a dataset from here on; its earlier versions keep their credit."""

    name = "catalogue.dataset-passed-on"
    shown = (Shown("datasets", cites={"reason": "why"}, text=DESCRIPTION),)

    text: str
    why: str
