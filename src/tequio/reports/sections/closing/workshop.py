"""The report of a workshop (R176, source 003): why and when, who came, what was done, what it left."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator
from functools import wraps
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.files import queries as files
from tequio.gatherings.queries import Headcount, headcount
from tequio.gatherings.queries.laying import lay_lessons, lay_who
from tequio.paper.writing import Heading, Items, Paragraph, Table, table
from tequio.people.queries import Visitor
from tequio.reports.models import Report
from tequio.reports.sections.closing.meeting import lay_gathering
from tequio.reports.sections.closing.wording import take_blocks
from tequio.reports.sections.prose import lay_prose, quote_words, say_audience, say_when, write_naming, write_sentence
from tequio.reports.sections.saying import cite_page, join_lines, shorten_licence, uses_part, write_address
from tequio.reports.sections.telling import Figure, Gap, Proof, Scope, Section, Shot, Source, Told
from tequio.training.cards.queries import cards_of, pictures_of
from tequio.training.library.queries import public_materials
from tequio.training.models import Workshop
from tequio.training.queries import report_sections
from tequio.training.queries.workshops import commitments_served, read_programme, say_speakers
from tequio.training.reporting import queries as reporting


def of_workshop(tell: Callable[[Workshop], Iterable[Told]]) -> Section:
    """Make a section of what is told of a workshop; of one that is not public it tells nothing."""

    @wraps(tell)
    def section(scope: Scope) -> Iterable[Told]:
        held = scope.workshop
        if held and held.gathering.is_public and uses_part(scope, "gatherings"):
            return tell(held)
        return [Gap(_("The workshop is not public yet. A report tells only what everybody may read."))]

    return section


@of_workshop
def tell_frame(workshop: Workshop) -> Iterator[Told]:
    """Say when, where and what for, and of which commitment and cycle it is a part."""
    met = workshop.gathering
    yield from lay_gathering(met, says_count=False)
    served = _("It is part of the commitment “%(title)s”, of %(plan)s, which runs %(when)s.")
    yield from lay_prose(
        *(
            write_naming(
                served, "plan", plan.name, title=one.title, when=say_when(plan.start, plan.end, plan.precision)
            )
            for one in commitments_served(met).select_related("plan")
            for plan in [one.plan]
        ),
        _say_stage(workshop),
    )
    yield cite_page(met, met.title)


def _say_stage(workshop: Workshop) -> str:
    if not (stage := workshop.public_stage):
        return ""
    cycle, stages = stage.cycle, list(stage.cycle.stages.all())
    ordinals = _("first second third fourth fifth sixth seventh eighth ninth tenth").split()
    numbers = _("one two three four five six seven eight nine ten").split()
    told: dict[str, Any] = {"year": str(cycle.year), "stages": list(map(quote_words, stages))}
    if not 1 < len(stages) <= min(len(ordinals), len(numbers)):
        said = _("It belonged to the stage %(stage)s of %(cycle)s (%(year)s).")
        return write_naming(said, "cycle", cycle.title, stage=quote_words(stage), **told)
    said = _("It belonged to the %(nth)s of the %(n)s stages of %(cycle)s (%(year)s): %(stages)s.")
    return write_naming(
        said, "cycle", cycle.title, nth=ordinals[stages.index(stage)], n=numbers[len(stages) - 1], **told
    )


@of_workshop
def tell_people(workshop: Workshop) -> Iterator[Told]:
    """Say whom it was for, who gave it, how many people came and from which institutions."""
    met = workshop.gathering
    if not met.is_reported:
        yield _miss(workshop, _("Nobody has reported on “%(title)s”.") % {"title": met.title})
        return
    yield from (Figure(key, words, value) for key, (value, words) in reporting.name_figures(workshop).items())
    count, facilitator, university = headcount(met), workshop.facilitator, workshop.university
    yield from lay_prose(
        say_audience(workshop.audience),
        facilitator and write_sentence(_("Its facilitation was in the hands of %(who)s."), who=facilitator),
        university and write_sentence(_("It was held together with %(who)s."), who=university),
        _say_sexes(count),
    )
    if len(count.rows) > 1:
        yield Proof(_("Attendance by sector and sex"), tuple(one for one in lay_who(met) if isinstance(one, Table)))
    if parties := met.minute.get("parties"):
        said = ngettext("This institution took part:", "These %(n)s institutions took part:", len(parties))
        yield from (Paragraph(said % {"n": len(parties)}), Items(tuple(parties)))


def _say_sexes(count: Headcount) -> str:
    """Only what the page of the workshop says too: the door's small groups were joined before that."""
    women, men, other, unsaid = (count.totals[name] for name in ("women", "men", "other", "unsaid"))
    if unsaid == count.total:
        return _("Attendance is not broken down by sex.") if unsaid else ""
    groups = (
        (women, ngettext("%(n)s woman", "%(n)s women", women)),
        (men, ngettext("%(n)s man", "%(n)s men", men)),
        (other, ngettext("%(n)s person of another identity", "%(n)s people of another identity", other)),
        (unsaid, ngettext("%(n)s person whose sex is not told", "%(n)s people whose sex is not told", unsaid)),
    )
    told = [write_sentence(said, n=n) for n, said in groups if n]
    return write_sentence(ngettext("There was %(groups)s.", "There were %(groups)s.", count.total), groups=told)


@of_workshop
def tell_course(workshop: Workshop) -> Iterator[Told]:
    """Say what was done in which order, who spoke, and with which data the teams worked."""
    if lines := read_programme(workshop):
        columns = (
            (_("Hour"), 1, [one.begins for one in lines]),
            (_("What is done"), 5, [one.segment.title for one in lines]),
            (
                _("Who speaks"),
                4,
                [", ".join(filter(None, (one.segment.role, one.segment.organisation))) for one in lines],
            ),
        )
        heads, shares, cells = zip(*(one for one in columns if any(one[2])), strict=True)
        yield from (Heading(_("Programme")), table(heads, list(zip(*cells, strict=True)), shares))
        if speakers := say_speakers(lines):
            yield Paragraph(speakers, "note")
    if cards := list(cards_of(workshop, Visitor())):
        yield from (Heading(_("Data cards")), Paragraph(_("The teams worked with these questions and data:")))
        yield Items(tuple(join_lines(str(one), one.version.dataset.title) for one in cards))


@of_workshop
def tell_reflections(workshop: Workshop) -> Iterator[Told]:
    """Say what was learned and recommended; the annex has what other parts of the site add, such as the survey."""
    lessons = list(workshop.gathering.lessons.public().select_related("owner"))
    if lessons:
        yield Figure("lessons", _("What was learned"), str(len(lessons)), is_shown=False)
    else:
        yield _miss(workshop, _("Nobody has written down what was learned."))
    yield from take_blocks(lay_lessons(lessons))
    for section in report_sections.ask(workshop):
        match section:
            case [Heading() as heading, *blocks] if heading.text != _("What the teams built"):  # that has its chapter
                yield Proof(heading.text, tuple(one for one in blocks if isinstance(one, Paragraph | Table)))


@of_workshop
def tell_gallery(workshop: Workshop) -> Iterator[Told]:
    """Show the pictures of its gallery."""
    found = list(pictures_of(workshop))
    seen = files.visible([one.file_id for one in found], Visitor())
    for one in found:
        if one.file_id in seen:
            yield Shot(
                one.file.public_id, one.alt, one.card.topic if one.card and one.card.is_public else "", one.credit
            )
    if seen:
        yield Source(write_address(workshop.address("gallery")), _("Gallery"))
    else:
        yield Gap(_("Its gallery has no picture."), write_address(workshop.address("gallery")))


@of_workshop
def tell_materials(workshop: Workshop) -> Iterator[Told]:
    """Link its materials, and say whose they are and what others may do with them."""
    found = tuple(
        join_lines(one.title, write_address(one.get_absolute_url()), f"{one.credit} · {shorten_licence(one.licence)}")
        for one in public_materials().filter(workshops=workshop)
    )
    if found:
        yield from (Paragraph(_("Anybody can read these materials, and use them as their licence says:")), Items(found))
    else:
        yield _miss(workshop, _("It has no public materials."))
    if addresses := workshop.gathering.addresses:
        yield Proof(_("Photographs, recordings and documents"), (Items(tuple(addresses)),))


def find_proven_gatherings(hashes: Collection[str]) -> set[int]:
    """Return the gatherings of which some files are the workshop's report, in any of its versions."""
    found = Report.objects.exclude(workshop=None).values_list("workshop__gathering", "proofs") if hashes else ()
    return {met for met, proofs in found if not set(proofs).isdisjoint(hashes)}


def _miss(workshop: Workshop, says: str) -> Gap:
    return Gap(says, write_address(workshop.get_absolute_url()))
