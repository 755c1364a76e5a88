"""What is stated when somebody uses her rights over her data. Nothing here names her."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.topic import Topic


class PersonErased(Fact):
    """Somebody had her data erased. It is public so that it outlasts a backup, and is repeated after a restore.

    Each mark is an HMAC of the salt, one address and what was erased: without the site's secret key it tells nothing.
    """

    name = "people.person-erased"
    topic = Topic.RULES
    sentence = _("The site erased personal data because their owner asked for it.")
    shown = ()

    salt: str
    marks: tuple[str, ...]


class PersonErasedAgain(Trace):
    """A restored backup held data that their owner had erased."""

    name = "people.person-erased-again"
    sentence = _("The site erased again personal data that came back with a backup.")


class PersonalItemDeleted(Trace):
    """A private row was deleted as a part of an erasure."""

    name = "people.personal-item-deleted"
    sentence = _("The site erased personal data because their owner asked for it.")

    table: str


class PersonExported(Trace):
    """Somebody downloaded her data."""

    name = "people.person-exported"
    sentence = _("Somebody downloaded their own personal data.")


class PersonCorrected(Trace):
    """Somebody corrected an item of hers."""

    name = "people.person-corrected"
    sentence = _("Somebody corrected their own personal data.")

    kind: str


class RightsRequestChanged(Trace):
    """A request was received, extended, answered or carried out."""

    name = "people.rights-request-changed"
    sentence = _("%(actor)s took a step in a request about personal data.")

    request: str
    step: str


class RightsRequestsCleared(Trace):
    """Answered requests lost their addresses and words."""

    name = "people.rights-requests-cleared"
    sentence = _("The site erased who had made requests about personal data: %(requests)s.")

    requests: int


class RightsRulesSet(Trace):
    """A place said how long it has to answer."""

    name = "people.rights-rules-set"
    sentence = _("%(actor)s set the working days to answer requests about personal data: %(days)s.")

    days: int
