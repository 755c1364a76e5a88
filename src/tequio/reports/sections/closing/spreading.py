"""How a commitment was made known, and who took it up."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.agreements.pacts.queries.reading import public_pacts
from tequio.agreements.queries import count_pledges, published_pledges
from tequio.gatherings.vocab import State
from tequio.outreach.campaigns.models import Bulletin, Campaign, Handout, Launch
from tequio.outreach.campaigns.queries import sum_copies
from tequio.outreach.media.models import Appearance
from tequio.outreach.queries import published_items
from tequio.paper.writing import Heading, Items, Paragraph, table
from tequio.people.electoral.queries import periods_reaching
from tequio.people.models import Institution
from tequio.plans.models import Commitment
from tequio.reports.sections.closing.meeting import lay_gathering
from tequio.reports.sections.closing.wording import Episode, say_pair, span_of
from tequio.reports.sections.prose import lay_prose, say_purpose, say_when, write_naming, write_sentence
from tequio.reports.sections.saying import (
    cite_page,
    days_of,
    join_lines,
    uses_part,
    write_address,
)
from tequio.reports.sections.telling import Figure, Gap, Printed, Proof, Scope, Told
from tequio.web.templatetags.tequio import day, thousands


def find_campaigns(scope: Scope, commitment: Commitment) -> Iterator[Episode]:
    """Yield, of each strategy that makes it known, its presentations, its printed copies, and what was told."""
    if not uses_part(scope, "outreach"):
        return
    keys: set[str] = set()
    for campaign in published_items(Campaign).filter(commitment=commitment).order_by("pk"):
        for launch in published_items(Launch).filter(campaign=campaign).order_by("pk"):
            if launch.gathering.state in (State.ANNOUNCED, State.REPORTED):
                key = f"gathering-{launch.gathering.public_id}"
                key, told = f"launch-{launch.public_id}" if key in keys else key, tuple(_lay_launch(scope, launch))
                keys.add(key)
                yield Episode(key, launch.title, days_of(launch.gathering), told)
        if handouts := list(published_items(Handout).filter(campaign=campaign).order_by("on", "pk")):
            span, told = (handouts[0].on, handouts[-1].on), tuple(_lay_copies(campaign, handouts))
            yield Episode(f"copies-{campaign.public_id}", _("Printed copies"), span, told)
        posts = list(published_items(Bulletin).filter(campaign=campaign).order_by("released_on", "pk"))
        span = (posts[0].released_on, posts[-1].released_on) if posts else span_of(commitment)
        yield Episode(f"campaign-{campaign.public_id}", campaign.title, span, tuple(_lay_strategy(campaign, posts)))


def _lay_launch(scope: Scope, launch: Launch) -> Iterator[Told]:
    if uses_part(scope, "gatherings"):
        yield from lay_gathering(launch.gathering)
    if portals := [one for one in launch.portals if one["on"]]:
        title, count = _("Portals that publish it"), len(portals)
        yield Figure(f"{launch.public_id}-portals", title, str(count), is_shown=False)
        said = ngettext("What was presented is on one portal.", "What was presented is on %(n)s portals.", count)
        yield Paragraph(said % {"n": count})
        lines = tuple(join_lines(f"{one['name']} · {day(one['on'])}", one["url"]) for one in portals)
        yield Proof(_("Portals of “%(title)s”") % {"title": launch.title}, (Items(lines),))
    for one in (one for one in launch.portals if not one["on"]):
        says = _("“%(portal)s” has not published it yet.") % {"portal": one["name"]}
        yield Gap(says, write_address(launch.get_absolute_url()))
    yield cite_page(launch, launch.title)


def _lay_copies(campaign: Campaign, handouts: Sequence[Handout]) -> Iterator[Told]:
    sums = sum_copies(handouts)
    for place, (count, words) in enumerate(sums):
        yield Figure(f"{campaign.public_id}-copies-{place}", words, thousands(count), False, 0 if place else 7)
    total, at_events, apart = (count for count, _words in sums)
    handed = write_sentence(ngettext("One copy was handed out.", "%(n)s copies were handed out.", total), n=total)
    shared = write_sentence(
        _("Of them, %(some)s at events and %(others)s in other deliveries."), some=at_events, others=apart
    )
    yield from lay_prose(handed, at_events and apart and shared)
    rows = [(row["recipient"], day(one.on), thousands(row["copies"])) for one in handouts for row in one.rows]
    yield Proof(_("Printed copies"), (table((_("Who got them"), _("Day"), _("Copies")), rows, (6, 2, 1.6)),))


def _lay_strategy(campaign: Campaign, posts: Sequence[Bulletin]) -> Iterator[Told]:
    spread = _("The strategy made %(title)s known.") if posts else _("The strategy was meant to make %(title)s known.")
    yield from lay_prose(
        say_purpose(campaign.objective, is_past=True),
        campaign.product and write_naming(spread, "title", campaign.product),
    )
    blocks: list[Printed] = []
    for heading, text in ((_("Whom it speaks to"), campaign.audiences), (_("By which channels"), campaign.channels)):
        if lines := tuple(filter(None, map(str.strip, text.splitlines()))):
            blocks += [Heading(heading), Items(lines)]
    if rows := [(day(one.released_on), one.title, one.get_channel_display()) for one in posts]:
        blocks.append(table((_("Day"), _("What is told"), _("Channel")), rows, (1.8, 5, 3)))
    if blocks:
        yield Proof(campaign.title, tuple(blocks))
    yield cite_page(campaign, campaign.title)


def find_appearances(scope: Scope, commitment: Commitment) -> Iterator[Episode]:
    """Yield what the media told of it, as one episode."""
    found = list(published_items(Appearance).filter(commitment=commitment).order_by("appeared_on", "pk"))
    if found and uses_part(scope, "outreach"):
        said = Items(
            tuple(join_lines(f"{one.title} · {one.outlet} · {day(one.appeared_on)}", one.link) for one in found)
        )
        title, span = _("In the media"), (found[0].appeared_on, found[-1].appeared_on)
        count = ngettext(
            "The media told of it once, %(when)s.", "The media told of it %(n)s times, %(when)s.", len(found)
        )
        told = (
            Figure("appearances", title, str(len(found)), is_shown=False),
            Paragraph(write_sentence(count, n=len(found), when=say_when(*span))),
            Proof(title, (said,)),
        )
        yield Episode("media", title, span, told)


def find_electoral_periods(scope: Scope, commitment: Commitment) -> Iterator[Episode]:
    """Yield the electoral periods that had begun while it lasted."""
    first, last = span_of(commitment)
    found = periods_reaching(scope.place.public_id).filter(is_cancelled=False, ends_on__gte=first)
    for one in found.filter(starts_on__lte=min(last, scope.today)):
        told: tuple[Told, ...] = (
            *lay_prose(
                _("The government could not advertise its work %(when)s.")
                % {"when": say_when(one.starts_on, one.ends_on)},
                one.allowed and say_pair(_("Also allowed"), "; ".join(one.allowed)),
            ),
            cite_page(one, one.name),
        )
        yield Episode(f"electoral-{one.public_id}", one.name, (one.starts_on, one.ends_on), told)


def find_pledges(scope: Scope, commitment: Commitment) -> Iterator[Episode]:
    """Yield the letters that institutions signed, as one episode: who pledged most comes first."""
    found = list(published_pledges().filter(commitment=commitment).order_by("signed_on", "pk"))
    if not found or not uses_part(scope, "agreements"):
        return
    counts = count_pledges(scope.place, commitment)
    rows = [
        (
            _name_whole(one.institution),
            str(len(one.practices.all())),
            join_lines(*(f"{own.title} ({own.get_progress_display()})" for own in one.practices.all())),
        )
        for one in sorted(found, key=lambda one: -len(one.practices.all()))
    ]
    title, columns = _("Letters of commitment"), (_("Institution"), _("Practices"), _("Which, and how each stands"))
    told: tuple[Told, ...] = (
        Figure("pledging", _("Institutions that pledged"), str(counts["institutions"]), is_shown=False, rank=3),
        Figure("pledged", _("Practices that were pledged"), str(counts["practices"]), is_shown=False, rank=5),
        Figure("pledges-kept", _("Practices that are published"), str(counts["published"]), is_shown=False),
        *lay_prose(*_say_pledged(counts["institutions"], counts["practices"], counts["published"])),
        Proof(title, (table(columns, rows, (3.5, 1.4, 6)),)),
    )
    yield Episode("pledges", title, (found[0].signed_on, found[-1].signed_on), told)


def _say_pledged(institutions: int, practices: int, published: int) -> Iterator[str]:
    signed = ngettext("One institution signed a letter.", "%(n)s institutions signed a letter.", institutions)
    pledged = ngettext("One practice was pledged.", "In all, %(n)s practices were pledged.", practices)
    kept = ngettext("One is published already.", "%(n)s are published already.", published)
    yield from (write_sentence(signed, n=institutions), write_sentence(pledged, n=practices))
    yield write_sentence(kept, n=published) if published else _("No publication is on record.")


def _name_whole(body: Institution) -> str:
    return f"{body.name} ({body.short_name})" if body.short_name.isupper() else body.name


def find_pacts(scope: Scope, commitment: Commitment) -> Iterator[Episode]:
    """Yield the data agreements that adhere to it."""
    for one in public_pacts().filter(commitment=commitment).order_by("pk"):
        if one.signed_on and uses_part(scope, "agreements"):
            signed = write_sentence(
                _("It is an agreement between %(who)s, in force %(when)s (%(state)s)."),
                who=[party.name for party in one.parties.all()],
                when=say_when(one.signed_on, one.ended_on or one.ends_on),
                state=one.get_state_display().lower(),
            )
            told: tuple[Told, ...] = (*lay_prose(signed, say_purpose(one.purpose)), cite_page(one, one))
            yield Episode(f"pact-{one.public_id}", str(one), (one.signed_on, one.signed_on), told)
