"""The fact of a report. Its words are the gathering's; this one cites the PDF."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact
from tequio.kit.shown import Shown, day, if_so, just, public_file
from tequio.kit.topic import Topic


class ReportIssued(Fact):
    """A version of a workshop's report is frozen; `why` is the SHA-256 of its reason, which the first lacks."""

    name = "training.report-issued"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s issued version %(number)s of the report of a workshop.")
    # That the others are listed, the facts of their gatherings tell.
    shown = (
        Shown(
            "workshops",
            is_listed=True,
            has_others=True,
            says={
                "version": "number",
                "issued_on": day,
                "people": "people",
                "institutions": if_so("institutions", "institutions", just(None)),
                "licence": "licence",
            },
            cites={"reason": "why"},
            files={"pdf": public_file},
        ),
    )

    number: int
    people: int
    institutions: int
    licence: str
    why: str
