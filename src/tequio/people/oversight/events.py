"""The facts of who watches whom. They stand in the chain of the place, because they change what all its pages say."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, ClassVar

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact
from tequio.kit.shown import Shown, tenant
from tequio.kit.topic import Topic
from tequio.people.vocab import LineKind, Reach

_LINE = Shown(
    "oversight-lines",
    key={"urn": "line"},
    is_listed=True,
    says={
        "jurisdiction": tenant,
        **{name: name for name in ("institution", "kind", "other", "starts_on", "ends_on", "is_withdrawn")},
    },
    cites={"source": "source", "source_url": "source_url"},
)


class LineTerms(Fact):
    """What a line says; `source` and `source_url` are the SHA-256 of what it cites."""

    topic = Topic.RULES
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {"kind": dict(LineKind.choices)}

    line: str
    institution: str
    kind: str
    other: str
    starts_on: date
    ends_on: date | None
    is_withdrawn: bool
    source: str
    source_url: str


class OversightLineStated(LineTerms):
    """A place said how one institution stands to another."""

    name = "people.oversight-line-stated"
    sentence = _("%(actor)s stated a relation: %(institution)s %(kind)s %(other)s.")
    shown = (_LINE,)


class OversightLineCorrected(LineTerms):
    """A line has other days or another source, or is withdrawn; `why` is the SHA-256 of the published reason."""

    name = "people.oversight-line-corrected"
    sentence = _("%(actor)s corrected or ended a relation between %(institution)s and %(other)s.")
    shown = (_LINE, Shown("oversight-lines", key={"urn": "line"}, cites={"reason": "why"}))

    why: str


class JudgingRuleSet(Fact):
    """A place said who is no second person there; `why` is the SHA-256 of the published reason."""

    name = "people.judging-rule-set"
    topic = Topic.RULES
    sentence = _("%(actor)s changed who may review whom. %(reach)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {"reach": dict(Reach.choices)}
    shown = (
        Shown(
            "judging-rules",
            key={"urn": "rule"},
            is_listed=True,
            says={"jurisdiction": tenant, "reach": "reach", "set_on": "set_on"},
            cites={"reason": "why"},
        ),
    )

    rule: str
    reach: str
    set_on: date
    why: str
