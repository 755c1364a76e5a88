"""What the actions on letters share."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.formalities.correspondence import events, queries
from tequio.formalities.correspondence.models import Letter
from tequio.formalities.correspondence.vocab import WORDS
from tequio.formalities.correspondence.words import tidy_pasted
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused
from tequio.record.actions import audit, record


def _lock_letter(letter: Letter) -> Letter:
    found = Letter.objects.select_related("jurisdiction", "office", "unit__institution")
    return lock_row(found, letter.pk)


def _take_words(values: Mapping[str, Any], name: str, longest: int, *, is_needed: bool = False) -> str:
    """Return one of some values, tidy. Raises Refused where it is missing or too long."""
    text = tidy_pasted(values.get(name) or "")
    if is_needed and not text:
        raise Refused(name, _("Write something here."))
    if len(text) > longest:
        raise Refused(name, _("At most %(longest)s characters fit here.") % {"longest": longest})
    return text


def _fill_letter(letter: Letter, values: Mapping[str, Any], actor: Actor) -> None:
    """Give a letter the words that `values` has, and the letters that it points at; what they do not name stays."""
    said = {name: getattr(letter, name) for name in WORDS} | dict(values)
    needed = ("subject", "sender", "addressee", "text") if letter.unit_id else ("subject", "sender")
    for name, longest in WORDS.items():
        setattr(letter, name, _take_words(said, name, longest, is_needed=name in needed))
    letter.number = "" if letter.unit_id else " ".join(letter.number.split())
    letter.subject = " ".join(letter.subject.split())
    letter.number_key = queries.normalise_number(letter.number)
    for name in ("answers", "cited_in"):
        if name in values and (other := values[name]) != getattr(letter, name):
            offered = queries.offer_letters(actor, letter.jurisdiction).exclude(pk=letter.pk)
            if other and not offered.filter(pk=other.pk).exists():
                raise Refused(name, _("Choose another letter of the register."))
            setattr(letter, name, other)


def _state_change(letter: Letter, what: str, actor: Actor, at: datetime) -> None:
    """State what happened to a letter: in public, if it is."""
    about: dict[str, Any] = {"tenant": letter.jurisdiction.urn, "subject": letter.urn, "what": what}
    if letter.is_public:
        record(events.LetterAmended(**about, text=queries.write_text(letter)[1]), actor=actor, at=at)
    else:
        audit(events.LetterKept(**about), actor=actor, at=at)
