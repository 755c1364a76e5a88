"""The public list of bodies that are coordinated in turns."""

from __future__ import annotations

from operator import attrgetter

from django.utils.translation import gettext_lazy as _

from tequio.forum.rotation import queries
from tequio.forum.rotation.models import Rotation, Turn
from tequio.kit.clock import now
from tequio.web.lists import API, DATA, FILES, PAGE, Column, ForPrograms, Order, PublicList, Read, Urn
from tequio.web.templatetags.tequio import day
from tequio.web.ways import Link, Way


def _say_turn(turn: Turn | None) -> list[Link | str]:
    if turn is None:
        return []
    seat = turn.seat
    who = Link(seat.label, seat.institution.name_url) if seat.institution else seat.label
    return [who, f"{day(turn.starts_on)} – {day(turn.ends_on)}"]


def _helm_reader(name: str) -> Read:
    return lambda one: _say_turn(getattr(queries.find_helm(one, one.body.jurisdiction.day_of(now())), name))


def _turn_lines(rotation: Rotation) -> str:
    return "\n".join(f"{one.starts_on} {one.ends_on} {one.seat.label}" for one in rotation.turns.all())


ROTATIONS = PublicList(
    name="rotations",
    route="turnos",
    title=_("Rotating coordination"),
    lede=_("Who coordinates each body now, until when, and who is next."),
    empty=_("The bodies whose coordination rotates will be here. Turns are planned on the page of each body."),
    rows=queries.rotations,
    place="body__jurisdiction",
    columns=(
        Column("rotation", _("Permanent name"), Urn, attrgetter("urn"), where=FILES),
        Column("body", _("Body"), value=attrgetter("body.name"), where=PAGE | FILES, is_title=True),
        Column("body", _("Body (urn)"), value=attrgetter("body.urn"), where=API),
        Column("now", _("Who coordinates now"), cell=_helm_reader("now"), where=PAGE),
        Column("next", _("Who is next"), cell=_helm_reader("next"), where=PAGE),
        Column("months", _("Months of each turn"), int),
        Column("duties", _("What the one in turn does"), list[str], lambda one: one.duties.splitlines(), where=DATA),
        Column("turns", _("Each turn on a line: first day, last day, seat"), value=_turn_lines, where=FILES),
        Column(
            "turns", _("Each turn: seat, starts_on, ends_on"), list[dict[str, str]], queries.describe_turns, where=API
        ),
        Column("reason", _("Why the calendar last changed"), where=DATA),
    ),
    url=Rotation.get_absolute_url,
    searched=("body__name", "turns__seat__label"),
    orders=(Order("", ("body__name",)),),
    above=(Way(_("Collegiate bodies"), "forum:bodies"),),
    programs=ForPrograms("rotation", "The turns in which some seats coordinate a body."),
)
