"""The evidence of indicators: which pieces may be seen, which wait for whom, which came back, and what has none."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery

from tequio.evidence.queries import Waiting, judged_files, original_files, people_lists, reviewable_pieces
from tequio.evidence.vocab import EvidenceState
from tequio.files.queries import Use
from tequio.kit import urn
from tequio.kit.actor import Actor
from tequio.kit.cache import is_empty, keep_if_any
from tequio.people.models import Office, User
from tequio.people.queries import Officer
from tequio.questionnaires import queries as questionnaires
from tequio.questionnaires.models import Answer, Section
from tequio.questionnaires.vocab import ResponseState
from tequio.tracking.formats.models import FilledFormat, FormatEvidence
from tequio.tracking.formats.queries.formats import FilledRow, filled_visible_to
from tequio.tracking.queries.answering import sharing_whole
from tequio.tracking.queries.evidence import accepted_and_public, known_to, match_holder, name_reviewers
from tequio.tracking.queries.lists import public

_PLACE = "filled__commitment__plan__jurisdiction"
_LOADED = (
    _PLACE,
    "office__institution",
    "file__public_copy",
    "file__screening",
    "file__original",
)


@dataclass(frozen=True)
class Missing:
    """An indicator of a filled format that nothing proves; or a format that nobody sent."""

    filled: FilledFormat
    section: Section | None


def indicator_evidence_with_file(file: str) -> QuerySet[FormatEvidence]:
    """Return the pieces that are a stored file, by its urn."""
    return FormatEvidence.objects.select_related(*_LOADED).filter(file__public_id=urn.parse(file).id)


def indicator_rows(one: FilledFormat, actor: Actor) -> list[FilledRow]:
    """Return a filled format, indicator by indicator, with the evidence that the actor may see."""
    answers = {answer.question_id: answer for answer in questionnaires.answers_of(one.response)}
    pieces: dict[str, list[FormatEvidence]] = defaultdict(list)
    for piece in indicator_evidence_visible_to(actor).filter(filled=one).select_related("reviewer__institution"):
        pieces[piece.indicator].append(piece)
    shown = [piece.pk for found in pieces.values() for piece in found]
    unseen = FormatEvidence.objects.standing().filter(filled=one).exclude(pk__in=shown)
    waiting = set(unseen.values_list("indicator", flat=True))
    sections = questionnaires.sections_of(one.response.version)
    asked_parts = _keep_asked(sections, answers.values())
    return [
        FilledRow(
            section,
            [(one.response.question_text(asked), answers.get(asked.pk)) for asked in section.questions.all()],
            pieces[section.code],
            is_waiting=section.code in waiting,
            is_asked=section in asked_parts,
        )
        for section in sections
    ]


def pieces_of_formats(filled_formats: Iterable[FilledFormat]) -> list[FormatEvidence]:
    """Return the evidence of some filled formats, with all that judges it."""
    return list(FormatEvidence.objects.filter(filled__in=[one.pk for one in filled_formats]).select_related(*_LOADED))


def missing_of(filled_formats: Sequence[FilledFormat]) -> list[Missing]:
    """Return the formats that nobody sent and, of the others, the indicators that nothing proves."""
    versions: dict[int, list[Section]] = {}
    proven = {(one.filled_id, one.indicator) for one in pieces_of_formats(filled_formats) if one.is_standing}
    answers: dict[int, list[Answer]] = defaultdict(list)
    for (response, _code), answer in questionnaires.answers_by_response(
        one.response_id for one in filled_formats
    ).items():
        answers[response].append(answer)
    found: list[Missing] = []
    for one in filled_formats:
        if not one.response.is_submitted:
            found.append(Missing(one, None))
            continue
        version = one.response.version
        if version.pk not in versions:
            versions[version.pk] = questionnaires.sections_of(version)
        asked = _keep_asked(versions[version.pk], answers[one.response_id])
        found += [Missing(one, part) for part in asked if (one.pk, part.code) not in proven]
    return found


def _keep_asked(sections: Sequence[Section], answers: Iterable[Answer]) -> list[Section]:
    """Leave out the indicators of which conditions hide every question: nobody owes their evidence."""
    shown = questionnaires.codes_asked(sections, answers)
    codes = [{one.code for one in part.questions.all()} for part in sections]
    return [part for part, own in zip(sections, codes, strict=True) if not own or own & shown]


def indicator_evidence_visible_to(actor: Actor) -> QuerySet[FormatEvidence]:
    """Return the pieces whose content an actor may see, by the rule of evidence_visible_to."""
    pieces = FormatEvidence.objects.select_related(*_LOADED)
    return pieces.filter(accepted_and_public("filled__commitment__") | _known_to_actor(actor))


def public_indicator_evidence() -> QuerySet[FormatEvidence]:
    """Return the pieces that everybody sees."""
    return FormatEvidence.objects.filter(accepted_and_public("filled__commitment__")).select_related(*_LOADED)


def sees_piece(actor: Actor, piece: FormatEvidence) -> bool:
    """Tell of one piece what indicator_evidence_visible_to keeps of many."""
    return indicator_evidence_visible_to(actor).filter(pk=piece.pk).exists()


def indicators_to_review(actor: Actor) -> QuerySet[FormatEvidence]:
    """Return the pieces that an actor may review, as policies.can_review_indicator tells of one, the oldest first."""
    shown = Q(filled__in=filled_visible_to(actor).order_by().values("pk"))
    followed = indicator_evidence_visible_to(actor).filter(shown, public("filled__commitment__"))
    return reviewable_pieces(followed, actor, _PLACE)


def reviewers_of_format(filled: FilledFormat, actor: Actor, at: datetime) -> list[Office] | None:
    """Tell an office who may review the oldest piece of a filled format that waits; None if none does."""
    if not isinstance(actor, Officer):
        return None
    waiting = FormatEvidence.objects.filter(filled=filled, state=EvidenceState.SUBMITTED)
    oldest = waiting.select_related("office__institution").order_by("submitted_at", "pk")[:1]
    return next(iter(name_reviewers(oldest, filled.commitment, filled.commitment, at).values()), None)


def waiting_indicators(actor: Officer) -> list[Waiting]:
    """Return the same for the queue of everything that waits for an officer's review; two queries."""
    if is_empty("questionnaires"):
        return []
    indicator = Section.objects.filter(version=OuterRef("filled__response__version"), code=OuterRef("indicator"))
    return [
        Waiting(
            piece=one,
            thing=f"{one.filled.label}: {one.measures}",
            about=one.filled.commitment.title,
            url=one.get_absolute_url(),
            place=one.filled.commitment.plan.jurisdiction,
        )
        for one in indicators_to_review(actor).annotate(measures=Subquery(indicator.values("title")[:1]))
    ]


def returned_indicators(actor: Actor) -> QuerySet[FormatEvidence]:
    """Return what came back to the actor's institution, unless its indicator got more evidence since; newest first."""
    if not isinstance(actor, Officer):
        return FormatEvidence.objects.none()
    return find_unmended(actor.institution_id)


def find_unmended(institution: int) -> QuerySet[FormatEvidence]:
    """Return the same of an institution."""
    since = FormatEvidence.objects.filter(
        filled=OuterRef("filled"),
        indicator=OuterRef("indicator"),
        submitted_at__gte=OuterRef("reviewed_at"),
        pk__gt=OuterRef("pk"),
    ).exclude(state=EvidenceState.WITHDRAWN)
    back = FormatEvidence.objects.filter(~Exists(since), match_holder(institution), state=EvidenceState.RETURNED)
    own = keep_if_any(back).filter(public("filled__commitment__"))
    return own.select_related(*_LOADED).order_by("-submitted_at", "-pk")


def personal_indicators(user: User) -> dict[str, Any]:
    """Return the evidence of indicators that an account handed in: it has a right to see it, and takes it along."""
    pieces = FormatEvidence.objects.filter(submitted_by=user).order_by("pk")
    return {
        "format_evidence": [
            {"evidence": one.urn, "title": one.title, "at": one.submitted_at.isoformat()} for one in pieces
        ]
    }


def format_files_visible(files: Collection[int], actor: Actor) -> set[int]:
    """Return which of some stored files an actor may download because of the indicators that they prove."""
    return _file_ids(indicator_evidence_visible_to(actor), files)


def format_files_judged(files: Collection[int], actor: Actor) -> set[int]:
    """Return of which files an actor decides who reads them, because of the indicators that they prove."""
    return judged_files(FormatEvidence.objects.filter(_known_to_actor(actor)), actor, _PLACE, files)


def formats_of_files(files: Collection[int]) -> dict[int, Use]:
    """Return of which filled format each of some files is evidence."""
    found = FormatEvidence.objects.filter(file__in=set(files)).select_related(*_LOADED)
    return {one.file_id: Use(one.filled.label, one.get_absolute_url()) for one in found if one.file_id is not None}


def format_lists_of_people(files: Collection[int]) -> set[int]:
    """Return which files were handed in as a list of people."""
    return people_lists(FormatEvidence.objects.all(), files)


def format_originals_visible(files: Collection[int], actor: Actor) -> set[int]:
    """Return which originals an actor may download: its institution handed them in, or it reviews them."""
    own = match_holder(actor.institution_id) if isinstance(actor, Officer) else None
    return original_files(FormatEvidence.objects.filter(_known_to_actor(actor)), actor, _PLACE, files, own)


def _file_ids(pieces: QuerySet[FormatEvidence], files: Collection[int]) -> set[int]:
    found = pieces.filter(file__in=set(files)).values_list("file_id", flat=True)
    return {key for key in found if key is not None}


def _known_to_actor(actor: Actor) -> Q:
    if not isinstance(actor, Officer):
        return Q(pk__in=[])
    # Who shares the work reads a format once it was sent, and its evidence with it.
    shared = sharing_whole(actor.institution_id, "filled__commitment") & Q(
        filled__response__state=ResponseState.SUBMITTED
    )
    return known_to(actor, "filled__commitment__", shared)
