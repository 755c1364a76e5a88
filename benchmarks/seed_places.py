"""Fill an installation, whose tables are made, with so many places: the states first, then their municipalities.

    python -m benchmarks.seed_places 2500

Every commitment is late, and has 8 milestones. The first place has 24 commitments and each other 5, so that every size
fills its pages: the front page shows 18 commitments and the list 10, of one place or of thousands. The institution
that is measured answers for those of the first place; each place has its own, and its own rules.
"""

from __future__ import annotations

import sys
from datetime import date, datetime, timedelta
from typing import Any

import django

from benchmarks.seed import CHUNK

FIRST, EACH, MILESTONES = 24, 5, 8
ZONES = ("America/Mexico_City", "America/Monterrey", "America/Tijuana", "America/Cancun", "America/Hermosillo")


def main(places: int) -> None:
    """Seed the installation that the environment names, and count it as `tequio migrate` does."""
    django.setup()
    from django.db import transaction

    from tequio.kit.actor import SYSTEM
    from tequio.kit.clock import now
    from tequio.people.tests import worlds
    from tequio.plans import actions
    from tequio.portal import cli

    with transaction.atomic():
        at = now()
        world = worlds.nuevo_leon(at)
        actions.load_reference(actor=SYSTEM, at=at)
        bodies = [world.institutions.culture, *_found_places(places - 1)]
        _take_steps(_promise(bodies, at.year - 1), at)
    cli.count_commitments()


def _found_places(count: int) -> list[Any]:
    """Found so many more places; return the institution of each."""
    from tequio.people.models import Institution, Jurisdiction
    from tequio.tables.mexico.inegi import STATES
    from tequio.tracking.models import Rules
    from tequio.tracking.vocab import SOCIETY, USUAL_ANSWERERS

    names = [one.name for one in STATES if one.key != "19"][:count]
    states = Jurisdiction.objects.bulk_create(
        Jurisdiction(slug=f"estado-{number}", name=name, level="state", time_zone=ZONES[number % len(ZONES)])
        for number, name in enumerate(names)
    )
    towns = Jurisdiction.objects.bulk_create(
        Jurisdiction(
            slug=f"municipio-{n}", name=f"Municipio {n}", level="municipality", parent=state, time_zone=state.time_zone
        )
        for n in range(count - len(states))
        for state in [states[n % len(states)]]
    )
    Rules.objects.bulk_create(Rules(jurisdiction=one, answerers=[*USUAL_ANSWERERS, SOCIETY]) for one in states + towns)
    return Institution.objects.bulk_create(
        Institution(jurisdiction=one, name="Secretaría de Cultura", sector="government") for one in states + towns
    )


def _promise(bodies: list[Any], year: int) -> list[Any]:
    """Give the place of each institution a plan, whose commitments it leads; return these."""
    from tequio.plans.models import ActionPlan, Commitment, Party, Template
    from tequio.plans.vocab import PartyRole, Section, State

    form = Template.objects.get(code="form-21")
    public = {"state": State.PUBLISHED, "start": date(year, 1, 1), "end": date(year, 12, 31)}
    plans = ActionPlan.objects.bulk_create(
        ActionPlan(jurisdiction=body.jurisdiction, name=f"Plan de acción {year}", **public) for body in bodies
    )
    commitments = Commitment.objects.bulk_create(
        Commitment(plan=plan, template=form, author=body, order=n, title=f"Compromiso {n} para abrir datos", **public)
        for plan, body in zip(plans, bodies, strict=True)
        for n in range(1, (FIRST if body is bodies[0] else EACH) + 1)
    )
    Party.objects.bulk_create(
        Party(commitment=one, section=Section.GOVERNMENT, name=body.name, institution=body, role=PartyRole.LEAD)
        for one in commitments
        if (body := one.author)
    )
    return commitments


def _take_steps(commitments: list[Any], at: datetime) -> None:
    """Give each commitment its milestones: a quarter under way, another stuck and another finished."""
    from tequio.plans.models import Milestone
    from tequio.tracking.models import Standing
    from tequio.tracking.vocab import Status

    milestones = Milestone.objects.bulk_create(
        (
            Milestone(commitment=one, order=n, title=f"Hito {n}", end=one.start + timedelta(days=30 * n + one.pk % 97))
            for one in commitments
            for n in range(MILESTONES)
        ),
        batch_size=CHUNK,
    )
    ways = (Status.FINISHED, Status.IN_PROGRESS, Status.STUCK, None)
    Standing.objects.bulk_create(
        (
            Standing(milestone=one, status=status, is_confirmed=True, since=at, began_at=at)
            for number, one in enumerate(milestones)
            if (status := ways[number % len(ways)])
        ),
        batch_size=CHUNK,
    )


if __name__ == "__main__":
    main(int(sys.argv[1]))
