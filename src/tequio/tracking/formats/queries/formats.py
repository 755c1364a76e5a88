"""Reads of indicator formats: what each axis is asked, whose name stands in it, what was answered, what is missing."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.files.queries import Anybody
from tequio.kit import urn
from tequio.kit.actor import Actor
from tequio.kit.articles import add_articles
from tequio.kit.aspect import Aspect
from tequio.kit.cache import is_empty
from tequio.kit.prepared import prepared
from tequio.kit.text import fold
from tequio.people.models import Institution, Jurisdiction
from tequio.people.policies import coordinates
from tequio.people.queries import Officer, Visitor, institution_and_merged
from tequio.plans.models import ActionPlan, Commitment, Party
from tequio.plans.vocab import Section as Lists
from tequio.plans.vocab import State
from tequio.questionnaires import queries as questionnaires
from tequio.questionnaires.models import Answer, Question, Section, Version
from tequio.questionnaires.vocab import ResponseState, fill_placeholders
from tequio.record.queries import Resolved
from tequio.tracking.formats.models import AxisWording, FilledFormat, FormatEvidence, IndicatorFormat
from tequio.tracking.formats.vocab import FormatState

_ANYBODY = Anybody()


@dataclass(frozen=True)
class ForeignName:
    """A question that says the name of an institution which is not its axis' own (X07)."""

    code: str
    axis: Commitment | None
    name: str


@dataclass(frozen=True)
class FilledRow:
    """An indicator of a filled format: Categoría–Indicador–Información–Evidencia."""

    section: Section
    answers: list[tuple[str, Answer | None]]
    pieces: list[FormatEvidence]
    is_waiting: bool = False  # whether a piece stands that its reader may not see before it is accepted
    is_asked: bool = True  # a condition may leave it out

    @property
    def is_unproven(self) -> bool:
        """Whether nothing that stands proves it."""
        return self.is_asked and not self.is_waiting and not any(one.is_standing for one in self.pieces)


@dataclass(frozen=True)
class Compared:
    """A question beside the answers of several filled formats, in their order."""

    section: Section
    question: Question
    columns: tuple[str, ...]
    cells: list[Answer | None]

    @property
    def text(self) -> str:
        """What was asked, of whichever institution answers."""
        return fill_placeholders(self.question.text, {"institution": _("the institution")})

    @property
    def pairs(self) -> list[tuple[str, Answer | None]]:
        """Each answer beside what its column is called, as a narrow screen shows them."""
        return list(zip(self.columns, self.cells, strict=True))


def formats_visible_to(actor: Actor) -> QuerySet[IndicatorFormat]:
    """Return the formats an actor may see, as policies.can_view_format tells of one."""
    found = IndicatorFormat.objects.select_related("plan__jurisdiction", "questionnaire", "version")
    public = ~Q(state=FormatState.DRAFT) & Q(plan__state=State.PUBLISHED)
    if not isinstance(actor, Officer):
        return found.filter(public)
    own = Q(plan__jurisdiction=actor.jurisdiction_id)
    if actor.role != "coordination":
        own &= ~Q(state=FormatState.DRAFT)
    return found.filter(public | own)


def visible_version(format: IndicatorFormat) -> Version | None:
    """Return the version that a format's page shows: the one in force, else the newest published, else the draft."""
    if format.version:
        return format.version
    questionnaire = format.questionnaire
    return questionnaires.version_in_draft(questionnaire) or questionnaires.version_in_force(questionnaire)


def axes_of(plan: ActionPlan) -> list[Commitment]:
    """Return the axes that a format asks: the plan's public commitments, each with its place."""
    found = Commitment.objects.filter(plan=plan, state=State.PUBLISHED).select_related("plan__jurisdiction", "author")
    return list(found.order_by("order", "pk"))


def institutions_of_axes(axes: Iterable[Commitment]) -> dict[int, Institution]:
    """Return the institution that each axis is bound to: its first responsible, else who writes it; one query."""
    listed = list(axes)
    named = Party.objects.filter(
        commitment__in=[one.pk for one in listed],
        section=Lists.GOVERNMENT,
        institution__isnull=False,
        milestone__isnull=True,
        key_action__isnull=True,
    ).select_related("institution__merged_into")
    found = {one.pk: one.author for one in listed if one.author}
    for party in named.order_by("-order", "-pk"):
        if party.institution:
            found[party.commitment_id] = party.institution.current
    return found


def wording_of(format: IndicatorFormat) -> dict[int, dict[str, str]]:
    """Return the questions that are asked in the words of an axis: {axis: {code: text}}."""
    found: dict[int, dict[str, str]] = defaultdict(dict)
    for axis, code, text in format.wordings.values_list("commitment_id", "code", "text"):
        found[axis][code] = text
    return found


def list_wordings(rows: Iterable[AxisWording]) -> list[dict[str, str]]:
    """Return the words in which each axis is asked, as the record cites them."""
    ordered = sorted(rows, key=lambda row: (row.commitment_id, row.code))
    return [{"axis": row.commitment.urn, "code": row.code, "text": row.text} for row in ordered]


def bindings_of(institution: Institution | None) -> dict[str, str]:
    """Return what the placeholders stand for in an axis."""
    return {"institution": institution.name} if institution else {}


def foreign_names(text: str, own: Institution | None, bodies: Iterable[Institution]) -> list[str]:
    """Return the institutions whose name stands in a text without being its axis' own."""
    said = fold(text)
    for name in own.names if own else ():
        said = said.replace(fold(name), " ")
    mine = (own.current.pk, own.pk) if own else ()
    return [
        one.name
        for one in bodies
        if one.pk not in mine
        and one.merged_into_id not in mine
        and any(_contains_name(fold(name), said) for name in one.names)
    ]


def findings_of(format: IndicatorFormat) -> list[ForeignName]:
    """Return the names that a format must not say: of anybody in what all axes share, of another in one axis."""
    version = visible_version(format)
    if version is None:
        return []
    bodies = bodies_of(format.plan.jurisdiction)
    found = [
        ForeignName(question.code, None, name)
        for question in questionnaires.questions_of(version)
        for name in foreign_names(" ".join([question.text, question.help, *question.row_labels.values()]), None, bodies)
    ]
    rows = list(format.wordings.select_related("commitment__author"))
    own = institutions_of_axes({row.commitment for row in rows})
    for row in rows:
        found += [
            ForeignName(row.code, row.commitment, name)
            for name in foreign_names(row.text, own.get(row.commitment_id), bodies)
        ]
    return found


def bodies_of(place: Jurisdiction) -> list[Institution]:
    """Return the institutions whose names are looked for in questions."""
    return list(Institution.objects.with_unlisted().filter(jurisdiction=place))


def blank_rows(version: Version, wording: Mapping[str, str], bindings: Mapping[str, str]) -> list[FilledRow]:
    """Return what a version asks of one axis, with nothing answered."""
    return [
        FilledRow(section, [(_question_text(one, wording, bindings), None) for one in section.questions.all()], [])
        for section in questionnaires.sections_of(version)
    ]


def filled_visible_to(actor: Actor) -> QuerySet[FilledFormat]:
    """Return the filled formats an actor may see, as policies.can_view_filled tells of one."""
    related = ("commitment__plan__jurisdiction", "institution", "format__questionnaire", "response__version")
    found = FilledFormat.objects.select_related(*related)
    public = Q(
        response__state=ResponseState.SUBMITTED,
        commitment__state=State.PUBLISHED,
        commitment__plan__state=State.PUBLISHED,
    )
    if not isinstance(actor, Officer):
        return found.filter(public)
    if actor.role == "coordination":
        return found.filter(public | Q(commitment__plan__jurisdiction=actor.jurisdiction_id))
    return found.filter(public | Q(institution__in=institution_and_merged(actor.institution_id)))


def filled_formats_of(format: IndicatorFormat) -> list[FilledFormat]:
    """Return every axis and period that a format was asked of, sent or not; what was not sent shows no answer."""
    related = ("commitment__plan__jurisdiction", "institution", "format__questionnaire", "response__version")
    found = FilledFormat.objects.filter(format=format, commitment__state=State.PUBLISHED).select_related(*related)
    return list(found)


def compare_answers(filled_formats: Sequence[FilledFormat]) -> list[Compared]:
    """Put the answers of several filled formats side by side, question by question; a fixed number of queries."""
    if not filled_formats:
        return []
    by_code = questionnaires.answers_by_response(one.response_id for one in filled_formats)
    names = tuple(f"{one.commitment} · {one.label}" for one in filled_formats)
    return [
        Compared(section, question, names, [by_code.get((one.response_id, question.code)) for one in filled_formats])
        for section in questionnaires.sections_of(filled_formats[-1].response.version)
        for question in section.questions.all()
    ]


def _contains_name(name: str, text: str) -> bool:
    return bool(name) and re.search(rf"(?<!\w){re.escape(name)}(?!\w)", text) is not None


def _question_text(question: Question, wording: Mapping[str, str], bindings: Mapping[str, str]) -> str:
    return add_articles(fill_placeholders(wording.get(question.code) or question.text, bindings), *bindings.values())


def resolve_formats(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what public formats some urns name, each observed in its own window; two queries at most."""
    wanted: dict[str, dict[str, str]] = {"indicator-format": {}, "filled-format": {}}
    for text in urns:
        try:
            name = urn.parse(text)
        except ValueError:
            continue
        if name.kind in wanted:
            wanted[name.kind][name.id] = text
    found: dict[str, Resolved] = {}
    if ids := wanted["indicator-format"]:
        formats = IndicatorFormat.objects.filter(public_id__in=ids, plan__state=State.PUBLISHED)
        for one in formats.exclude(state=FormatState.DRAFT).select_related("plan__jurisdiction", "questionnaire"):
            place, is_open = one.plan.jurisdiction.urn, one.state == FormatState.PROPOSED
            said = Resolved(str(one), one.get_absolute_url(), tenant=place, subject=one.plan.urn, is_open=is_open)
            found[ids[one.public_id]] = said
    if ids := wanted["filled-format"]:
        for sent in filled_visible_to(_ANYBODY).filter(public_id__in=ids):
            place, subject = sent.commitment.plan.jurisdiction.urn, sent.commitment.urn
            found[ids[sent.public_id]] = Resolved(str(sent), sent.get_absolute_url(), tenant=place, subject=subject)
    return found


def _find_due(commitment: int, actor: Actor) -> QuerySet[FilledFormat, tuple[str, date]]:
    return filled_visible_to(actor).filter(commitment=commitment).order_by().values_list("response__state", "due_on")


_select_due = prepared(lambda key: _find_due(key, Visitor()))


def format_aspect(commitment: Commitment, actor: Actor, at: datetime) -> Aspect | None:
    """Tell on an axis' page which indicator formats it filled, and how many are owed; one query."""
    if is_empty("questionnaires"):
        return None
    states = list(_find_due(commitment.pk, actor)) if isinstance(actor, Officer) else _select_due(commitment.pk)
    if not states:
        return None
    sent = sum(state == ResponseState.SUBMITTED for state, due in states)
    today = commitment.plan.jurisdiction.day_of(at)
    late = any(state != ResponseState.SUBMITTED and due < today for state, due in states)
    said = ngettext("%(n)s period measured.", "%(n)s periods measured.", sent) % {"n": sent}
    place = commitment.plan.jurisdiction.slug
    url = reverse("tracking:filled_formats", args=[place, commitment.public_id, commitment.slug])
    return Aspect(_("Indicators of the axis"), said, url, is_urgent=late)


def plan_format_aspect(plan: ActionPlan, actor: Actor, at: datetime) -> Aspect | None:
    """Tell on a plan's page that its axes are measured by a format; one query."""
    found = formats_visible_to(actor).select_related(None).filter(plan=plan).first()
    if found is None and not coordinates(actor, plan.jurisdiction_id):
        return None
    url = reverse("tracking:formats", args=[plan.jurisdiction.slug, plan.public_id, plan.slug])
    said = found.get_state_display() if found else _("None yet: propose one.")
    return Aspect(_("Indicator formats"), said, url)
