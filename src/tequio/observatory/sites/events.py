"""What an observatory does about sites. Only its verdicts are facts of this site's record (decision 0046)."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any, ClassVar

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import AtLeast, Shown, tenant
from tequio.kit.topic import Topic
from tequio.observatory.vocab import SiteStanding


class ReadingChosen(Trace):
    """Somebody chose what an observatory reads, or how; `step` says what."""

    name = "observatory.reading-chosen"
    sentence = _("%(actor)s changed what the observatory reads.")

    step: str


class SiteChanged(Trace):
    """A look at a site found something new."""

    name = "observatory.site-changed"
    sentence = _("%(actor)s found something new on an observed site.")

    standing: str


class SiteJudged(Fact):
    """A site stands so. `address` is a SHA-256, and so is `findings`: of the codes of what it says otherwise."""

    name = "observatory.site-judged"
    topic = Topic.ASSESSMENTS
    sentence = _("The observatory noted how a site stands: %(standing)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {"standing": dict(SiteStanding.choices)}
    shown = (
        Shown(
            "observed-sites",
            is_listed=True,
            under="",
            says={
                "jurisdiction": tenant,
                "standing": "standing",
                "since": "since",
                "times_accused": lambda body: AtLeast(body["data"]["times_accused"]),
            },
            cites={"address": "address", "findings": "findings"},
            others={"entry": None},  # until the first look at it ends
        ),
    )

    standing: str
    since: datetime
    address: str
    findings: str
    times_accused: int


class SiteRemoved(Fact):
    """An address that never answered as a site left the list."""

    name = "observatory.site-removed"
    topic = Topic.ASSESSMENTS
    sentence = _("%(actor)s removed an address from the observatory.")
    shown = (Shown("observed-sites", is_listed=False),)
