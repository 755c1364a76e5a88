"""The facts of cards and pictures. None holds their words or their hashes: both may have to be erased."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.topic import Topic


class CardsPrepared(Trace):
    """A card in draft was written or deleted, or cards were handed to teams."""

    name = "training.cards-prepared"
    sentence = _("%(actor)s prepared the data cards of a workshop.")


class CardsPublished(Fact):
    """Some cards are public, by their ids."""

    name = "training.cards-published"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s published data cards of %(subject)s.")
    shown = ()

    cards: tuple[str, ...]


class CardWithdrawn(Fact):
    """A public card was deleted, or is a draft again because it was changed."""

    name = "training.card-withdrawn"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s withdrew a data card of %(subject)s.")
    shown = ()

    card: str


class PicturePublished(Fact):
    """An office publishes a picture, or other words for it, and answers for the consent that it names."""

    name = "training.picture-published"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s published or described a picture in the gallery of %(subject)s.")
    shown = ()

    picture: str
    consent: str


class PictureErased(Fact):
    """A picture was taken down, and its files erased."""

    name = "training.picture-erased"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s took a picture out of the gallery of %(subject)s.")
    shown = ()

    picture: str


class PreviewErased(Trace):
    """The small copy of a picture was erased, because parts of the picture were blacked out."""

    name = "training.preview-erased"
    sentence = _("The small copy of a picture was erased.")

    picture: str


class PictureErasedAgain(Trace):
    """An older backup brought back a picture that had been taken down."""

    name = "training.picture-erased-again"
    sentence = _("A picture that a backup brought back was erased again.")

    picture: str
