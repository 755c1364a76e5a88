"""The trace of this subject."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class AnswersMailed(Trace):
    """The mail with one author's answers was put in line. It does not say whose."""

    name = "contributions.answers-mailed"
    sentence = _("%(actor)s sent somebody the answers to what they said in a review.")

    thing: str
