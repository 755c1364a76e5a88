"""What this room says in the pages of the rooms below."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable
from datetime import datetime
from typing import Any

from django.db.models import Q, QuerySet, Value
from django.db.models.functions import Coalesce
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from tequio.catalogue.queries.citing import citers
from tequio.contributions import queries as contributions
from tequio.evidence import queries as evidence
from tequio.evidence.vocab import EvidenceState
from tequio.files import queries as files
from tequio.gatherings import queries as gatherings
from tequio.jobs import queries as jobs
from tequio.kit import clock, finding, urn
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import Field, dictionaries, in_files
from tequio.kit.part import Part, parts
from tequio.notices import queries as notices
from tequio.paper.writing import Block, Heading, Items, Paragraph
from tequio.people import queries as people
from tequio.people.queries import Ability
from tequio.plans import queries as plans
from tequio.plans.models import Commitment, Milestone, Party, Share
from tequio.record import queries as record
from tequio.record.events import EntryErased
from tequio.record.queries import Resolved, beside
from tequio.tracking import actions, exports, policies, queries
from tequio.tracking.crossings import queries as crossings
from tequio.tracking.crossings.exports import CROSSING_FIELDS, FILES, crossing_table
from tequio.tracking.crossings.queries.crossings import CROSSINGS
from tequio.tracking.errands.queries import errand_duties
from tequio.tracking.evaluations import queries as evaluations
from tequio.tracking.evaluations.exports import SCORE_FIELDS, SCORES
from tequio.tracking.evaluations.models import Evaluation
from tequio.tracking.evaluations.queries.findable import findable_evaluations
from tequio.tracking.evaluations.slots import evaluation_duties
from tequio.tracking.exports.dataset import OPEN_TABLES
from tequio.tracking.exports.ogp import OGP_FIELDS
from tequio.tracking.formats import queries as formats
from tequio.tracking.formats.exports import INDICATORS, print_format
from tequio.tracking.formats.models import IndicatorFormat
from tequio.tracking.links import queries as links
from tequio.tracking.links import tasks
from tequio.tracking.links.slots import fill_links
from tequio.tracking.models import Evidence
from tequio.tracking.queries import rows
from tequio.tracking.queries.citing import cite_dataset
from tequio.tracking.queries.duties import DUTY_SOURCES
from tequio.tracking.queries.evidence import select_addresses
from tequio.tracking.queries.findable import findable_evidence
from tequio.tracking.queries.lateness import DatedRow
from tequio.tracking.queries.lists import public
from tequio.tracking.queries.notes import find_noted_change, list_cited_notes
from tequio.tracking.queries.summaries import summarise_things
from tequio.tracking.queries.word_page import commitments_within, say_words_in_short, tell_word
from tequio.tracking.vocab import LATE_UNREPORTED, STANDING_WORDS, UNREPORTED
from tequio.web.printouts import printers

# Kept because 0.2.0 offered it.
PLACE_PAGES = frozenset(
    f"tracking:{one}" for one in ("plans", "place_ogp_csv", "place_ogp_json", "late", "unproven", "changes")
)


PARTS = (
    Part(
        "formats",
        gettext_lazy("Indicator formats"),
        gettext_lazy("Ask every institution of a plan for the same indicators, and compare what they send."),
        ("planes/formatos", "compromisos/formatos"),
        lambda place: IndicatorFormat.objects.filter(plan__jurisdiction=place).exists(),
        needs="questionnaires",
    ),
    Part(
        "evaluations",
        gettext_lazy("Evaluations and accountability"),
        gettext_lazy("Let several sectors score a commitment, and hold sessions in which institutions account for it."),
        ("compromisos/evaluaciones", "compromisos/rendicion-de-cuentas", "reglas-de-evaluacion"),
        lambda place: Evaluation.objects.filter(commitment__plan__jurisdiction=place).exists(),
        needs="gatherings",
    ),
    Part(
        "crossings",
        gettext_lazy("Commitments side by side"),
        gettext_lazy("Compare the commitments of a plan by the 2030 Agenda, laws, risks, gender and resources."),
        ("planes/cruces", "agenda-2030"),
        lambda place: place.plans.exists(),
    ),
)


ABILITIES = [
    Ability(
        gettext_lazy("Report on the milestones their institution is responsible for, and hand in their evidence"),
        lambda actor, place: policies.can_report_together(actor),
    ),
    Ability(gettext_lazy("Report on any of this government’s milestones"), policies.can_report_on_everything),
]


def fill() -> None:
    """Speak in the slots of the rooms below."""
    parts.add(lambda: PARTS)
    fill_pages()
    fill_links()
    beside.cited.add(list_cited_notes)
    beside.returned.add(erase_note_again)
    people.erasers.add(erase_cited_note)
    printers.add(lambda: {"tracking:format": print_format})
    record.resolvers.add(resolve_evidence, formats.resolve_formats)
    files.visibility.add(queries.files_visible, formats.format_files_visible)
    files.originals.add(queries.originals_visible, formats.format_originals_visible)
    files.judges.add(queries.files_judged, formats.format_files_judged)
    files.uses.add(queries.milestones_of_files, formats.formats_of_files)
    files.people_lists.add(queries.lists_of_people, formats.format_lists_of_people)
    evidence.queues.add(queries.waiting_evidence, formats.waiting_indicators)
    people.personal_data.add(queries.personal_data, queries.personal_judgements)
    people.personal_data.add(evaluations.personal_evaluations, formats.personal_indicators)
    people.duties.add(*DUTY_SOURCES, formats.format_duties, queries.period_duties, links.link_duties)
    people.duties.add(queries.unjudged_duties, evaluation_duties, errand_duties)
    notices.within.add(commitments_within)
    notices.sentences.add(summarise_things)
    people.word_pages.add(tell_word)
    people.short_words.add(say_words_in_short)
    people.abilities.add(lambda: ABILITIES)
    contributions.responsible.add(responsible_institutions)
    gatherings.concerned.add(evaluations.commitments_of_gathering)
    plans.answering.add(queries.is_answering)
    plans.answering_bodies.add(queries.bodies_of_milestone)
    plans.unanswered.add(queries.find_unanswered)
    plans.awaited_dates.add(queries.is_decision_awaited)
    plans.open_steps.add(queries.find_open_steps)
    plans.leaf_states.add(leaf_states)
    plans.reporting_gaps.add(queries.find_gaps)
    plans.progress_told.add(progress_blocks)
    dictionaries.add(dictionary)
    open_tables.add(lambda: [*OPEN_TABLES, SCORES, INDICATORS, *map(crossing_table, CROSSINGS)])
    jobs.timetables.add(tasks.timetable)
    finding.sources.add(findable_evidence, findable_evaluations)


def erase_cited_note(event_id: str, names: Collection[str], actor: Actor, at: datetime) -> Collection[str]:
    """Erase the note that the entry of a report cites; say whether there was one."""
    entry = record.entry(event_id) if "note" in names else None
    if not (change := entry and find_noted_change(entry)):
        return ()
    actions.erase_note(change=change, actor=actor, at=at)
    return ("note",)


def erase_note_again(type: str, body: dict[str, Any]) -> None:
    """Repeat an erasure that came back after a restore: an older backup held the note still."""
    if type == EntryErased.name:
        erase_cited_note(body["data"]["entry"], body["data"]["names"], SYSTEM, datetime.fromisoformat(body["at"]))


def fill_pages() -> None:
    """Say what the pages of this room show of its subjects: the sides of a commitment or a plan, in their order."""
    citers.add(cite_dataset)
    queries.commitment_alerts.add(evaluations.owed_alerts)
    queries.unlinked_milestones.add(links.milestones_with_broken_links)
    queries.commitment_aspects.add(
        queries.moves_aspect,
        queries.workload_aspect,
        queries.shares_aspect,
        crossings.roadmap_aspect,
        crossings.deliverables_aspect,
        evaluations.accountability_aspect,
        evaluations.evaluations_aspect,
        formats.format_aspect,
        queries.resources_aspect,
    )
    queries.plan_aspects.add(
        formats.plan_format_aspect,
        queries.plan_sides_aspect,
        queries.plan_moves_aspect,
        queries.periods_aspect,
        queries.plan_workload_aspect,
        crossings.crossings_aspect,
        links.links_aspect,
        queries.unassured_aspect,
        queries.plan_review_aspect,
        queries.plan_questions_aspect,
    )


def leaf_states(milestones: Iterable[int]) -> dict[int, str]:
    """Say how some milestones stand, in words, for the official form, which begins with "not started"."""
    found = Milestone.objects.filter(pk__in=list(milestones)).order_by()
    at, words = clock.now(), {}
    for leaf in found.select_related("standing", "key_action", "commitment__plan__jurisdiction"):
        row = DatedRow(leaf, rows.standing_of(leaf), leaf.commitment.plan.jurisdiction.day_of(at))
        is_unreported = row.is_late_unreported and leaf.commitment.is_published
        word = UNREPORTED if row.is_unknown else STANDING_WORDS[row.standing.code]
        words[leaf.pk] = str(LATE_UNREPORTED if is_unreported else word)
    return words


def dictionary() -> list[Field]:
    """Explain the columns of this room's downloads in the dictionary of all."""
    files: dict[str, Iterable[Field]] = {
        "hitos.csv, hitos.json": exports.MILESTONE_FIELDS,
        "avance.csv": exports.PROGRESS_FIELDS,
        "cambios.csv": exports.CHANGE_FIELDS,
        "reprogramaciones.csv": exports.MOVE_FIELDS,
        "valoraciones.csv, valoraciones.json": exports.ASSESSMENT_FIELDS,
        "responsables.csv": exports.WORKLOAD_FIELDS,
        "alertas.csv": exports.ALERT_FIELDS,
        "corte.csv": exports.SNAPSHOT_FIELDS,
        "ogp.csv, ogp.json": OGP_FIELDS,
        "informe.csv": SCORE_FIELDS,
        **{FILES[which]: fields for which, fields in CROSSING_FIELDS.items()},
    }
    return [one for where, columns in files.items() for one in in_files(where, columns)]


def resolve_evidence(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what pieces of evidence some urns name: those accepted in public commitments."""
    wanted = _ids_by_kind(urns)["evidence"]
    if not wanted:
        return {}
    seen = public("milestone__commitment__") & Q(state=EvidenceState.ACCEPTED, public_id__in=wanted)
    pieces = select_addresses(seen)
    return {
        wanted[one.public_id]: Resolved(
            one.title,
            one.get_absolute_url(),
            tenant=one.milestone.commitment.plan.jurisdiction.urn,
            subject=one.milestone.commitment.urn,
            is_open=True,
        )
        for one in pieces
    }


def responsible_institutions(urns: Iterable[str]) -> dict[str, frozenset[int]]:
    """Say which institutions answer for commitments, milestones and evidence; three queries at most."""
    wanted = _ids_by_kind(urns)
    # Of each thing: its commitment, its place, its milestone and its key action.
    leaf = ("commitment", "commitment__plan__jurisdiction", "pk", "key_action")
    kinds: tuple[tuple[str, QuerySet[Any], tuple[Any, ...]], ...] = (
        ("commitment", Commitment.objects.all(), ("pk", "plan__jurisdiction", Value(0), Value(-1))),
        ("milestone", Milestone.with_dropped.all(), leaf),
        ("evidence", Evidence.objects.all(), tuple(f"milestone__{one}" for one in leaf)),
    )
    reads = [
        table.filter(public_id__in=wanted[kind]).order_by().values_list(Value(kind), "public_id", *columns)
        for kind, table, columns in kinds
        if wanted[kind]
    ]
    if not reads:
        return {}
    things = {wanted[kind][key]: keys for kind, key, *keys in reads[0].union(*reads[1:], all=True).order_by()}
    bodies = _read_answering_bodies({keys[0] for keys in things.values()}, {keys[1] for keys in things.values()})
    return {
        name: frozenset(bodies["whole", key] | bodies["action", action] | bodies["step", step])
        or frozenset(() if step else bodies["parts", key])
        for name, (key, _place, step, action) in things.items()
    }


def _read_answering_bodies(commitments: set[int], places: set[int]) -> dict[tuple[str, int], set[int]]:
    """Read who answers for each whole, key action and step; and for any part, who is asked where no whole has any."""
    rule, current = queries.find_answerers(places), Coalesce("institution__merged_into", "institution")
    here = Q(commitment__in=commitments, institution__isnull=False)
    named = Party.objects.filter(rule.parties, here).order_by()
    joined = Share.objects.filter(rule.shares, here, milestones__isnull=False).order_by()
    rows = named.values_list("commitment", "milestone", "key_action", current).union(
        joined.values_list("commitment", "milestones", Value(0), current), all=True
    )
    bodies: dict[tuple[str, int], set[int]] = defaultdict(set)
    for commitment, step, action, body in rows.order_by():
        bodies[("step", step) if step else ("action", action) if action else ("whole", commitment)].add(body)
        bodies["parts", commitment].add(body)
    return bodies


def _ids_by_kind(urns: Iterable[str]) -> dict[str, dict[str, str]]:
    wanted: dict[str, dict[str, str]] = defaultdict(dict)
    for text in urns:
        try:
            name = urn.parse(text)
        except ValueError:
            continue
        wanted[name.kind][name.id] = text
    return wanted


def progress_blocks(commitment: Commitment, at: datetime) -> list[Block]:
    """Say how a commitment is going, and what is missing, for its executive summary."""
    if not commitment.is_published:
        return []
    late = [row for row in rows.leaves_of(commitment, at=at) if row.is_late]
    verdict = queries.verdicts_of([commitment], at=at)[commitment.pk]
    doubt = _("Somebody disagrees.") if verdict.is_disputed else ""
    told = " ".join(filter(None, [verdict.summary, doubt, verdict.who_answers]))
    blocks: list[Block] = [Heading(_("How it is going")), Paragraph(told)]
    blocks += [Paragraph(str(verdict.step_count))] if verdict.steps else []
    for heading, is_unreported in ((f"{LATE_UNREPORTED}:", True), (_("Overdue:"), False)):
        if own := [row for row in late if row.is_late_unreported == is_unreported]:
            names = [row.milestone.short + (f" ({why})" if (why := row.reason_of_delay) else "") for row in own]
            blocks += [Paragraph(heading), Items(tuple(names))]
    return blocks
