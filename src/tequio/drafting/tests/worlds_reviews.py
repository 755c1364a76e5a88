"""Two short documents under review, built once; and what tests of them share."""

from __future__ import annotations

from tequio.drafting import queries
from tequio.drafting.tests import worlds
from tequio.drafting.tests.worlds_margins import comment
from tequio.kit.actor import SYSTEM
from tequio.people.actions import create_jurisdiction
from tequio.people.tests import worlds as people
from tequio.people.tests.kept import kept

LINES = (
    "# Agua",
    "Cada institución elige un tema y pregunta.",
    "Habla con el público.",
    "? Anota dudas.",
    "? Di dónde.",
)
TEXT = "\n".join(LINES)
SECOND = TEXT.replace("un tema y", "un tema cada año y").replace(LINES[2], "")


@kept
def two_reviews(at):
    """Culture's `guide` with its `draft` and `anchors`; Participation's `other`, with a comment; a `private` one."""
    world = people.nuevo_leon(at)
    world.elsewhere = create_jurisdiction(name="Sonora", slug="sonora", level="state", actor=SYSTEM, at=at)
    world.other = worlds.in_review(world, at, TEXT, title="Otra", authors=[world.institutions.participation])
    world.foreign = comment(world.other, at)
    world.guide = worlds.in_review(world, at, TEXT, title="Guía")
    world.private = worlds.written(world, at, "Reservado.", title="Privada")
    world.draft = queries.newest_draft(world.guide)
    world.anchors = [one.anchor for one in queries.lines_of(world.draft)]
    world.by = {"actor": world.coordination, "at": at}
    return world
