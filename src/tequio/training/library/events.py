"""The facts of the library. A material's words, and its file's hash, are cited by the SHA-256 of their JSON."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown, Text
from tequio.kit.topic import Topic
from tequio.training.library.vocab import WORDS

_TEXT = Text(says={name: name for name in ("jurisdiction", *WORDS)})


class MaterialDrafted(Trace):
    """Somebody wrote down a material, or changed one that is not public yet."""

    name = "training.material-drafted"
    sentence = _("%(actor)s added a material.")


class MaterialDeleted(Trace):
    """A material that was never public was deleted."""

    name = "training.material-deleted"
    sentence = _("%(actor)s deleted the draft of a material.")


class MaterialErased(Trace):
    """The file or the address that was kept of a withdrawn material was erased."""

    name = "training.material-erased"
    sentence = _("%(actor)s erased a withdrawn material.")


class MaterialsChosen(Trace):
    """Somebody said which materials a workshop uses; its report freezes that."""

    name = "training.materials-chosen"
    sentence = _("%(actor)s chose the materials of a workshop.")


class MaterialPublished(Fact):
    """A material is in the public library."""

    name = "training.material-published"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s published a material.")
    shown = (Shown("materials", is_listed=True, text=_TEXT),)

    text: str


class MaterialCorrected(Fact):
    """A public material was corrected; `why` is the SHA-256 of the reason."""

    name = "training.material-corrected"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s corrected a material.")
    shown = (Shown("materials", cites={"reason": "why"}, text=_TEXT),)

    text: str
    why: str


class MaterialWithdrawn(Fact):
    """A material left the library; `why` is the SHA-256 of the reason, which its page keeps."""

    name = "training.material-withdrawn"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s withdrew a material.")
    shown = (Shown("materials", is_listed=False),)

    why: str
