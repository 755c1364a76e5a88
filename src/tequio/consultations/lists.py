"""The public lists of calls: all of them, how many took part, what waits for an answer; and the file of needs."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, datetime
from operator import attrgetter, itemgetter
from typing import Annotated, Any

from django.utils.translation import gettext_lazy as _

from tequio.consultations import policies, queries
from tequio.consultations.models import Consultation
from tequio.consultations.queries import Turnout, Unanswered
from tequio.consultations.queries.turnout import add_people, bound_rate
from tequio.consultations.vocab import BADGES, Mechanism, State
from tequio.kit import clock, dataset
from tequio.kit.figures import write_amount, write_part
from tequio.kit.part import leads_on
from tequio.kit.text import matches_search
from tequio.people.models import Jurisdiction
from tequio.questionnaires.queries import rules_of
from tequio.web.api import code_schema
from tequio.web.lists import API, DATA, FILES, PAGE, Address, Badge, Column, ForPrograms, Order, PublicList, Urn
from tequio.web.ranges import list_bound_columns
from tequio.web.templatetags.tequio import percent
from tequio.web.ways import Way


def mark_stage(call: Consultation) -> Badge:
    """Return how a call stands today, as pages mark it."""
    stage = call.stage_on(call.jurisdiction.day_of(clock.now()))
    return Badge(stage.label, BADGES[stage])


def _urn_column(name: str, heading: Any) -> Column:
    return Column(name, heading, str | None, lambda one: getattr(getattr(one, name), "urn", None), where=DATA)


_TO_CALLS = Way(_("Consultations"), "consultations:consultations")
_TO_TURNOUT = Way(_("How many take part"), "consultations:turnout")
_TO_UNANSWERED = Way(_("What is still unanswered"), "consultations:unanswered")

CONSULTATIONS = PublicList(
    name="consultations",
    route="consultas",
    title=_("Consultations"),
    lede=_("What is asked of everybody here, until when, and what came of it."),
    empty=_("When the coordination calls a consultation, it will be here with its dates and how to take part."),
    rows=queries.public_consultations,
    every=queries.consultations,
    keeps=policies.can_keep_consultations,
    columns=(
        Column("consultation", _("Permanent name"), Urn, attrgetter("urn"), where=FILES),
        Column("title", _("What is asked")),
        Column("stage", _("How it stands"), cell=mark_stage, where=PAGE),
        Column("purpose", _("What it is for"), where=DATA),
        Column("audience", _("Who is asked")),
        Column("channels", _("Channels"), list[str], where=DATA),
        Column("directions", _("How to take part without this site"), where=DATA),
        Column("opens_on", _("First day"), date),
        Column("closes_on", _("Last day"), date),
        _urn_column("questionnaire", _("Its questionnaire (urn)")),
        Column("takes_proposals", _("Whether it takes proposals"), bool, where=DATA),
        _urn_column("population", _("Population that it speaks for (urn)")),
        Column("invited", _("How many people were invited"), int | None, where=DATA),
        Column(
            "state",
            _("State"),
            Annotated[State, code_schema(State)],
            meaning=_("What the coordination did with it; a public one is open only between its days"),
            where=DATA,
        ),
        Column("concluded_on", _("Day of its results"), date | None, where=DATA),
        Column("reason", _("Why it was last corrected"), where=DATA),
        Column(
            "moves",
            _("Each change of its last day: on, before, after, reason. Of its first: first_before, first_after"),
            list[dict[str, str]],
            where=API,
        ),
        Column(
            "results",
            _("Once published: turnout, needs, conclusions and decision; a count that is not told is null"),
            dict[str, Any],
            where=API,
        ),
    ),
    url=Consultation.get_absolute_url,
    searched=("title", "purpose", "audience"),
    orders=(Order(_("The newest first"), ("-closes_on", "title")), Order(_("By title"), ("title",), "title")),
    beside=(_TO_TURNOUT, _TO_UNANSWERED, Way(_("Priorities"), "consultations:rankings")),
    buttons=(Way(_("Call a consultation"), "consultations:draft", policies.can_keep_consultations),),
    programs=ForPrograms("consultation", "A call to everybody, with its dates and what came of it."),
)


def _find_turnouts(place: Jurisdiction, *, is_internal: bool = False, text: str = "") -> list[Turnout]:
    calls = queries.public_consultations().filter(jurisdiction=place)
    return queries.count_turnouts([one for one in calls if matches_search(text, one.title)])


def _sum_turnouts(place: Jurisdiction) -> Sequence[tuple[Any, Any]]:
    """Add up only what each call tells, so that the sums tell nothing more."""
    rows = _find_turnouts(place)
    today = place.day_of(clock.now())
    closed = [one.call.is_concluded for one in rows if one.call.is_concluded or one.call.closes_on < today]
    figures: list[tuple[Any, Any]] = []
    if closed:
        figures.append((write_part(sum(closed), len(closed)), _("Closed consultations with results")))
    if len(closed) < len(rows):
        figures.append((len(rows) - len(closed), _("Consultations that have not closed")))
    if any(one.call.questionnaire_id for one in rows):
        figures.append((write_amount(add_people(rows)), _("Answers to questionnaires; proposals are not counted")))
    if (share := bound_rate(rows)) and share.if_narrow:
        growing = _("Response rate so far, where it is known: answers are still coming")
        said = growing if any(one.is_growing for one in rows) else _("Response rate, where it is known")
        figures.append((percent(share), said))
    return figures


def say_channels(turnout: Turnout) -> list[str]:
    """Say by which channels people took part, a line for each."""
    lines = []
    if turnout.responses:
        for label, people in ((_("On the site"), turnout.site_people), (_("On paper"), turnout.paper_people)):
            lines.append(f"{label}: {write_amount(people)}")
    few = _("figure withheld")
    return lines + [f"{label}: {few if count is None else format(count, ',')}" for label, count in turnout.others]


def _bound_columns(name: str, heading: Any, people: str) -> list[Column]:
    return list_bound_columns(name, heading, lambda one: getattr(one, people) if one.call.questionnaire_id else None)


_ROUNDED = _("Rounded; empty where they are too few to tell")
TURNOUT = PublicList(
    name="turnout",
    route="tasas-de-respuesta",
    title=_TO_TURNOUT.text,
    lede=_("How many people answered each consultation, out of those who were invited, and by which channel."),
    empty=CONSULTATIONS.empty,
    rows=Consultation.objects.none,
    finds=_find_turnouts,
    columns=(
        Column("consultation", _("Permanent name"), Urn, attrgetter("call.urn"), where=FILES),
        Column("title", _("What is asked"), value=attrgetter("call.title")),
        Column("stage", _("How it stands"), cell=lambda one: mark_stage(one.call), where=PAGE),
        Column("invited", _("People invited"), int | None, attrgetter("call.invited")),
        Column("responses", _("Answers"), int | None, cell=attrgetter("in_words")),
        Column("is_growing", _("Whether the newest answers are not counted yet"), bool, where=FILES),
        Column(
            "rate",
            _("Response rate"),
            int | None,
            lambda one: one.rate_bounds and one.rate_bounds.percent,
            lambda one: percent(one.rate_bounds and one.rate_bounds.if_narrow),
            meaning=_("Answers for each hundred people who were invited; empty while it is unsure"),
        ),
        Column("on_site", _("On the site"), int | None, meaning=_ROUNDED, where=FILES),
        Column("on_paper", _("On paper"), int | None, meaning=_ROUNDED, where=FILES),
        Column(
            "rate_low",
            _("Lowest possible response rate"),
            int | None,
            lambda one: one.rate_bounds and one.rate_bounds.percent_low,
            where=FILES,
        ),
        Column(
            "rate_high",
            _("Highest possible response rate"),
            int | None,
            lambda one: one.rate_bounds and one.rate_bounds.percent_high,
            where=FILES,
        ),
        *_bound_columns("responses", _("Answers"), "people"),
        *_bound_columns("on_site", _("On the site"), "site_people"),
        *_bound_columns("on_paper", _("On paper"), "paper_people"),
        Column("channels", _("By channel"), cell=say_channels, where=PAGE),
    ),
    url=lambda one: one.call.get_absolute_url(),
    above=(_TO_CALLS,),
    beside=(_TO_UNANSWERED,),
    figures=_sum_turnouts,
)


def _find_unanswered(place: Jurisdiction, *, is_internal: bool = False, text: str = "") -> list[Unanswered]:
    return [one for one in queries.list_unanswered(place, clock.now()) if matches_search(text, one.title, one.what)]


UNANSWERED = PublicList(
    name="unanswered",
    route="sin-respuesta",
    title=_TO_UNANSWERED.text,
    lede=_("Consultations that closed without results, and proposals and comments that wait. The oldest first."),
    empty=_("Nothing is waiting for an answer."),
    rows=Consultation.objects.none,
    finds=_find_unanswered,
    columns=(
        Column("title", _("Title")),
        Column("what", _("What is missing"), value=lambda one: str(one.what)),
        Column("count", _("How many"), int),
        Column("since", _("Waiting since"), date),
        Column("url", _("Page"), Address, where=FILES),
    ),
    url=lambda one: one.url if leads_on(one.url) else "",
    above=(_TO_CALLS,),
    beside=(_TO_TURNOUT,),
)

NEED_COLUMNS = (
    Column("consultation", _("Consultation (urn)"), Urn, itemgetter("consultation")),
    Column("need", _("Need"), value=itemgetter("title")),
    Column("mentions", _("Mentions"), int | None, itemgetter("mentions"), meaning=_ROUNDED),
    Column("mechanism", _("Where its mentions come from"), Mechanism, itemgetter("mechanism")),
    *list_bound_columns("mentions", _("Mentions"), itemgetter("people")),
)
QUOTATION_COLUMNS = (Column("quotation", _("Quotation"), value=attrgetter("text")),)


def list_needs(call: Consultation) -> list[dict[str, Any]]:
    """Return the published needs of a call, as NEED_COLUMNS read them."""
    least = call.results.get("rounded_to") or rules_of(call.jurisdiction).least
    needs = queries.bound_mentions(call.results, least)
    return [one | {"consultation": call.urn, "people": people} for one, people in needs]


def read_needs(place: Jurisdiction, _at: datetime) -> Iterator[dict[str, Any]]:
    """Yield the published needs of a place, for the download of everything."""
    for call in place.consultations.filter(state=State.CONCLUDED):
        for need in list_needs(call):
            yield {one.name: one.read_value(need) for one in NEED_COLUMNS} | {dataset.PAGE: call.address("report")}
