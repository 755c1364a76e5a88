"""What this subject says in the pages of others."""

from __future__ import annotations

from functools import partial

from django.utils.translation import gettext_lazy as _

from tequio.consultations.priorities import queries as priorities
from tequio.consultations.priorities.models import Ranking
from tequio.copies.queries import Citation, citations
from tequio.kit.actor import Actor
from tequio.lab.lists import Shelf, shelves
from tequio.lab.pilots import answering, forms
from tequio.lab.pilots.models import Handover, Pilot, PilotReport, Prototype
from tequio.lab.pilots.queries import telling
from tequio.lab.policies import can_run_lab
from tequio.lab.programme.queries import programme_panels, team_panels
from tequio.lab.programme.vocab import NEWEST
from tequio.lab.queries import Panel, published_works
from tequio.lab.vocab import State
from tequio.people import queries as people
from tequio.tracking import queries as tracking
from tequio.web.ways import Link

_PILOTS = Shelf(
    Pilot,
    forms.PilotForm,
    template="lab/pilots/pilot.html",
    reads=answering.read_pilot,
    lede=_("From what people asked for to a solution that an institution adopts."),
    new=_("Open a pilot"),
)
_PROTOTYPES = Shelf(
    Prototype,
    forms.PilotWorkForm,
    "lab/pilots/_prototype.html",
    reads=answering.read_proof,
    drafts=partial(answering.draft_pilot_work, Prototype),
    changes=answering.change_prototype,
)
_REPORTS = Shelf(
    PilotReport,
    forms.PilotWorkForm,
    "lab/pilots/_report.html",
    reads=answering.read_proof,
    drafts=partial(answering.draft_pilot_work, PilotReport),
)
_HANDOVERS = Shelf(
    Handover,
    forms.HandoverForm,
    "lab/pilots/_handover.html",
    reads=answering.read_handover,
    drafts=partial(answering.draft_pilot_work, Handover),
)


def fill() -> None:
    """Speak in the slots below."""
    shelves.add(lambda: _PILOTS, lambda: _PROTOTYPES, lambda: _REPORTS, lambda: _HANDOVERS)
    programme_panels.add(lambda programme, _actor, _at: _show_pilots(team__challenge__programme=programme))
    team_panels.add(lambda team, _actor, _at: _show_pilots(team=team))
    priorities.sequels.add(lead_from_ranking)
    tracking.commitment_aspects.add_if_used(telling.lead_to_lab)
    tracking.milestone_aspects.add_if_used(telling.lead_to_lab)
    people.duties.add_if_used(telling.list_handover_duties)
    citations.add(
        lambda: [
            Citation(published_works(Prototype), "repository"),
            Citation(published_works(Prototype), "editions", key="link"),
        ]
    )


def _show_pilots(**whose: object) -> Panel | None:
    found = list(published_works(Pilot).filter(**whose).order_by("-pk")[:NEWEST])
    return Panel(10, "lab/pilots/_panel.html", {"pilots": found}) if found else None


def lead_from_ranking(ranking: Ranking, actor: Actor) -> list[Link]:
    """Lead to the pilots that a ranking opened; while there is none, the coordination to that of its winner."""
    if found := published_works(Pilot).filter(topic__ranking=ranking).order_by("pk"):
        return [Link(f"{Pilot.LABEL}: {one}", one.get_absolute_url()) for one in found]
    if ranking.state != State.PUBLISHED or not can_run_lab(actor, ranking.jurisdiction_id):
        return []
    winner = priorities.rank_topics(ranking)[0].topic
    return [Link(_PILOTS.new, f"{_PILOTS.lead_to_new(ranking.jurisdiction)}?topic={winner.pk}")]
