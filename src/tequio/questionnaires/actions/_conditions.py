"""What the actions of this room share: a condition is kept in one form."""

from __future__ import annotations

from django.utils.translation import gettext as _

from tequio.kit.policy import Refused
from tequio.questionnaires import conditions
from tequio.questionnaires.models import Question, Section
from tequio.questionnaires.policies import shorten_quote
from tequio.questionnaires.vocab import DEEPEST_CONDITION, MOST_RULES


def tidy_condition(part: Section | Question) -> None:
    """Write the condition of a section or a question in its one form; raise Refused for what is none."""
    try:
        part.shown_if = conditions.tidy_tree(part.shown_if)
    except ValueError:
        said = _("The condition of “%(part)s” cannot be read. It takes up to %(rules)s rules, %(deep)s levels deep.")
        limits = {"rules": MOST_RULES, "deep": DEEPEST_CONDITION}
        raise Refused("shown_if", said % {"part": shorten_quote(part), **limits}) from None
