"""Which public facts are news for a citizen (all others only keep the books), and which pages have a picture."""

from __future__ import annotations

from typing import Any, NamedTuple

from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class Group(NamedTuple):
    """Some kinds of facts, by their names, and what people call them."""

    name: Any
    facts: str


# By their word in the address.
GROUPS = {
    "avances": Group(
        pgettext_lazy("news", "Progress"),
        """tracking.status-reported tracking.dated-status-reported tracking.period-reported tracking.evidence-accepted
        tracking.evidence-returned tracking.review-undone tracking.evidence-withdrawn tracking.commitment-assessed
        tracking.evaluation-published agreements.practice-reported lab.pilot-stopped lab.pilot-resumed""",
    ),
    "compromisos": Group(
        _("Commitments"),
        """plans.plan-published plans.plan-corrected plans.plan-withdrawn plans.commitment-published
        plans.commitment-corrected plans.commitment-passed-on plans.commitment-withdrawn agreements.pledge-published
        plans.commitment-amended plans.amendment-proposed plans.amendment-withdrawn
        agreements.pledge-withdrawn agreements.pact-enacted agreements.pact-ended agreements.pact-resumed""",
    ),
    "fechas": Group(
        _("Changes of dates"),
        """plans.milestone-moved tracking.move-accepted plans.review-extended consultations.call-extended
        plans.review-shortened consultations.call-closed practices.call-extended""",
    ),
    "participacion": Group(
        pgettext_lazy("news", "Participation"),
        """consultations.call-published consultations.results-published consultations.ranking-published
        consultations.committee-ruled consultations.programme-published gatherings.gathering-announced
        gatherings.gathering-restored
        gatherings.gathering-reported gatherings.gathering-cancelled plans.review-opened drafting.draft-issued
        drafting.final-version-issued forum.appeal-published practices.call-published practices.call-cancelled
        practices.ruling-published training.cycle-published lab.work-published""",
    ),
    "decisiones": Group(
        pgettext_lazy("news", "Sessions and decisions"),
        """forum.session-called forum.session-cancelled forum.session-not-held forum.session-closed
        forum.session-retold forum.agreement-taken forum.body-published forum.body-dissolved forum.charter-enacted
        forum.coordination-handed-over succession.succession-enacted people.institution-ended""",
    ),
    "datos": Group(
        pgettext_lazy("news", "Data and reports"),
        """catalogue.version-published catalogue.dataset-withdrawn catalogue.want-answered reports.report-published
        reports.report-withdrawn diagnostics.diagnosis-published diagnostics.brief-published
        catalogue.dataset-restored diagnostics.request-report-published practices.sheet-published""",
    ),
}
NEWS = {fact: word for word, group in GROUPS.items() for fact in group.facts.split()}

# The kinds of urns whose page can have a picture.
COVERED = frozenset({"gathering", "consultation", "call", "appeal", "work"})
COVER_BYTES = 11_000  # what such a page leaves of the 60 kB of a first visit

DEMO_TOWN = "ejemplo"  # the address of the demo's invented municipality
# The pages of the demo's real places that tell a plan as its documents do.
DEMO_RETOLD = frozenset(
    {"portal:place", "plans:sheet"}
    | {f"tracking:{name}" for name in ("plans", "plan", "commitment", "milestone", "gantt")}
    | {f"tracking:{name}_progress" for name in ("plan", "commitment")}
)
