"""What a call says, once for its page and its PDF; and its days for a calendar."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from tequio.paper import ical, typeset
from tequio.paper.writing import Block, Heading, Items, Paper, Paragraph
from tequio.people.queries import make_letterhead
from tequio.practices import queries
from tequio.practices.checks import state_requirements
from tequio.practices.models import Call
from tequio.practices.vocab import LIMITED, CallState
from tequio.web.printouts import Printout
from tequio.web.templatetags.tequio import day


class Section(NamedTuple):
    """A heading, with a text, points or both."""

    heading: str
    text: str = ""
    points: Sequence[str] = ()
    is_numbered: bool = False


def state_extension(call: Call) -> str:
    """Say whether a call may be extended."""
    return (
        _("It may be extended before it closes, with a public reason.")
        if call.is_extensible
        else _("It will not be extended.")
    )


def list_dates(call: Call) -> list[tuple[str, str]]:
    """Return the calendar of a call."""
    said = (
        (_("Applications open"), call.say_instant(call.opens_at)),
        (pgettext("call for practices", "Closes"), f"{call.closing}. {state_extension(call)}"),
        (_("The jury is public by"), day(call.jury_by)),
        (_("The results are public by"), day(call.results_by)),
        (_("Award ceremony"), ", ".join(filter(None, (day(call.ceremony_on), call.ceremony)))),
    )
    return [one for one in said if one[1]]


def list_changes(call: Call) -> list[str]:
    """Say what changed since a call was published, and why."""
    sentences = {
        "corrected": _("Corrected on %(on)s: %(reason)s"),
        "extended": _("Extended on %(on)s; it was to close on %(before)s: %(reason)s"),
        "cancelled": _("Cancelled on %(on)s: %(reason)s"),
        "restored": _("Its cancellation was taken back on %(on)s: %(reason)s"),
    }
    return [
        sentences[one["kind"]]
        % {
            "on": day(one["on"]),
            "reason": one["reason"],
            "before": call.say_instant(datetime.fromisoformat(one["closes_at"])),
        }
        for one in call.changes
    ]


def list_sections(call: Call) -> list[Section]:
    """Return the words and the rules of a call, first what an applicant needs."""
    limits = [
        _("%(what)s: up to %(limit)s characters.") % {"what": what, "limit": call.limits[name]}
        for name, what in LIMITED.items()
    ]
    tolerance = _("Spaces count. A text that exceeds its limit cannot be sent.")
    if call.tolerance:
        tolerance = _("Spaces count. A text may exceed its limit by up to %(percent)s per cent.") % {
            "percent": call.tolerance
        }
    awards = ((_("Winning practices"), call.winners), (_("Honourable mentions"), call.mentions))
    sections = (
        Section(_("What may be put forward"), points=list(state_requirements(call).values())),
        Section(_("What the application asks"), tolerance, limits),
        Section(_("What is awarded"), points=[f"{what}: {count}" for what, count in awards if count]),
        Section(_("Specific objectives"), points=call.objectives),
        Section(_("Rules of the call"), points=call.bases, is_numbered=True),
        Section(_("Considerations"), points=call.considerations),
        Section(_("Legal basis"), call.legal_basis),
    )
    return [one for one in sections if one.text or one.points]


def write_call(call: Call) -> bytes:
    """Return a call as a PDF, in the site's language whoever asks."""
    with translation.override(settings.LANGUAGE_CODE):
        paper = Paper(
            title=call.title,
            language=translation.to_locale(settings.LANGUAGE_CODE).replace("_", "-"),
            dated=call.on_its_clock(call.changed_at).date().isoformat(),
            header=call.convener.name,
            footer=" · ".join((_("Call for practices"), call.get_state_display())),
            letterhead=make_letterhead(call.jurisdiction, institution=call.convener),
            blocks=tuple(_lay_call(call)),
            address=f"{settings.BASE_URL}{call.get_absolute_url()}",
        )
        return typeset.pdf(paper)


def print_call(asked: Mapping[str, str]) -> Printout | None:
    """Return a public call as an annex of another paper; none that is not as the record says."""
    call = queries.public_calls().filter(public_id=asked["public_id"]).first()
    if call is None or queries.hold_to_record(call).is_altered:
        return None
    convener = Paragraph(": ".join((_("Who calls it"), call.convener.name)), "note")
    return Printout(call.title, call.get_absolute_url(), (convener, *_lay_call(call)))


def _lay_call(call: Call) -> Iterator[Block]:
    yield Paragraph(call.objective, "lede")
    yield from (Paragraph(one, "aside") for one in list_changes(call))
    dates = Section(_("Calendar"), points=[": ".join(one) for one in list_dates(call)])
    guide = [Section(_("Guide for applicants"), f"{call.guide_title}\n{call.guide_url}")] if call.guide_url else []
    for one in (dates, *list_sections(call), *guide, Section(_("Where to ask"), call.contact)):
        yield Heading(one.heading)
        if one.text:
            yield Paragraph(one.text.strip())
        if one.points:
            yield Items(tuple(one.points), is_numbered=one.is_numbered)


def write_calendar(call: Call) -> bytes:
    """Return the days of a call as iCalendar. Its closing is its last hour, which ends with its last second."""
    url, is_cancelled = f"{settings.BASE_URL}{call.get_absolute_url()}", call.state == CallState.CANCELLED
    closing = ical.Meeting(
        f"{call.urn}:closing",
        call.closes_at - timedelta(minutes=59, seconds=59),
        call.closes_at,
        _("Last hour to apply: %(call)s") % {"call": call},
        call.changed_at,
        f"{call.closing}. {state_extension(call)}",
        url=url,
        revision=call.revision,
        is_cancelled=is_cancelled,
    )
    dated = (
        ("opening", _("Applications open"), call.on_its_clock(call.opens_at).date()),
        ("jury", _("The jury is public by"), call.jury_by),
        ("results", _("The results are public by"), call.results_by),
        ("ceremony", _("Award ceremony"), call.ceremony_on),
    )
    days = [
        ical.Day(f"{call.urn}:{name}", on, f"{what}: {call}", url=url, revision=call.revision)
        for name, what, on in dated
        if on and not is_cancelled
    ]
    return ical.ics([closing, *days], name=call.title, at=call.changed_at)
