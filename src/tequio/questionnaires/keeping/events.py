"""What was merged and what was erased. How many answers stopped counting is public; whose they were is not."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown
from tequio.kit.topic import Topic


class ResponsesMerged(Fact):
    """Duplicates stopped counting: `count` now, `total` in all."""

    name = "questionnaires.responses-merged"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s stopped counting duplicate or corrected answers: %(count)s now, %(total)s in all.")
    shown = (Shown("questionnaires", says={"merged": "total"}),)

    count: int
    total: int


class ResponseCorrected(Fact):
    """A public response counts in the place of an `earlier` one, which stays; `why` is the SHA-256 of the reason."""

    name = "questionnaires.response-corrected"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s corrected what its institution had answered.")
    shown = (Shown("responses", key={"urn": "response"}, says={"corrects": "earlier"}, cites={"reason": "why"}),)

    response: str
    earlier: str
    why: str


class ResponsesParted(Fact):
    """Merged responses count again; `total` stay merged."""

    name = "questionnaires.responses-parted"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s undid a merge. Answers that count again: %(count)s. Still not counted: %(total)s.")
    shown = (Shown("questionnaires", says={"merged": "total"}),)

    count: int
    total: int


class ResponsesToldApart(Trace):
    """Somebody said that responses are no duplicates, or took that back."""

    name = "questionnaires.responses-told-apart"
    sentence = _("%(actor)s reviewed answers that looked like duplicates.")

    count: int
    is_distinct: bool


class PurgeAnnounced(Trace):
    """The warning of a purge was put on the desk, or taken from it (no `starts_on`)."""

    name = "questionnaires.purge-announced"
    sentence = _("%(actor)s changed the warning that answers will be erased.")

    starts_on: str


class ResponsesErased(Trace):
    """People's answers and abandoned drafts were erased, past their retention."""

    name = "questionnaires.responses-erased"
    sentence = _("%(actor)s erased answers whose retention period had ended.")

    sent: int
    drafts: int
