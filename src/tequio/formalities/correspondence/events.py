"""The facts of letters. A public one is cited by the SHA-256 of its public version; traces hold none of its words."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.formalities.correspondence.vocab import WORDS
from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown, Text, tenant
from tequio.kit.topic import Topic

_SAID = (*WORDS, "direction", "state", "dated_on", "answers", "stamps", "routings", "annexes", "reason")
_TEXT = Text(says={name: name for name in _SAID})


class LetterKept(Trace):
    """Something happened to a letter that its public version does not tell; `what` is a word for it."""

    name = "formalities.letter-kept"
    sentence = _("%(actor)s worked on a letter.")

    what: str


class LetterFiled(Trace):
    """A letter entered the register: it was written down, or issued here."""

    name = "formalities.letter-filed"
    sentence = _("%(actor)s entered a letter in the register.")


class LetterDeleted(Trace):
    """A draft that never had a folio was deleted."""

    name = "formalities.letter-deleted"
    sentence = _("%(actor)s deleted the draft of a letter.")


class LettersPassed(Trace):
    """A successor keeps some letters of an institution that ended, or owes what was referred to it."""

    name = "formalities.letters-passed"
    sentence = _("%(actor)s passed the letters of an institution to its successor.")


class StationeryKept(Trace):
    """A unit that gives folios, or a template, was saved or removed."""

    name = "formalities.stationery-kept"
    sentence = _("%(actor)s changed the folios or the templates of letters.")


class FolioTaken(Trace):
    """The subject took the next folio of a unit."""

    name = "formalities.folio-taken"
    sentence = _("%(actor)s took the folio %(folio)s.")

    folio: str


class LetterPublished(Fact):
    """The public version of a letter can be read by everybody."""

    name = "formalities.letter-published"
    topic = Topic.RULES
    sentence = _("%(actor)s published a letter.")
    shown = (Shown("letters", is_listed=True, says={"jurisdiction": tenant}, text=_TEXT),)

    text: str


class LetterAmended(Fact):
    """A public letter got a stamp, a routing or an annex, or was corrected or voided; `what` is a word for it."""

    name = "formalities.letter-amended"
    topic = Topic.RULES
    sentence = _("%(actor)s brought a public letter up to date.")
    shown = (Shown("letters", text=_TEXT),)

    what: str
    text: str


class LetterWithdrawn(Fact):
    """A letter is private again; `why` is the SHA-256 of the reason, which its address shows."""

    name = "formalities.letter-withdrawn"
    topic = Topic.RULES
    sentence = _("%(actor)s made a letter private again.")
    shown = (Shown("letters", is_listed=False),)

    why: str
