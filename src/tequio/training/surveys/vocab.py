"""What a workshop's survey asks, unless its place wrote other questions the last time."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.questionnaires.vocab import Kind

# By their codes, which are the same in every workshop: the kind of answer, and the words.
QUESTIONS = {
    "p1": (Kind.SCALE, _("How useful was it for your work or your life?")),
    "p2": (Kind.SCALE, _("How clear were the explanations?")),
    "p3": (Kind.SCALE, _("How easy was it to take part?")),
    "p4": (Kind.YES_NO, _("Would you recommend it to somebody else?")),
    "p5": (Kind.LONG, _("What would you change for the next time?")),
}
SCALE_ENDS = {"1": _("Not at all"), "5": _("Very much")}
LONGEST_QUESTION = 240
OPEN_DAYS = 7
