"""Each milestone as a table, a loom or a Gantt needs it, in a fixed number of queries."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from fractions import Fraction
from itertools import chain

from django.db.models import Max, QuerySet
from django.utils.translation import gettext as _

from tequio.evidence.vocab import STANDING_PIECES, EvidenceState
from tequio.kit.prepared import prepared
from tequio.kit.share import whole_percent
from tequio.people.models import Institution
from tequio.plans.models import Commitment, Milestone
from tequio.tracking import progress
from tequio.tracking.models import Evidence, Standing, StatusChange
from tequio.tracking.queries.answering import Answerer, find_parties
from tequio.tracking.queries.inherited import Turn, find_credited, find_inheritances, find_turns
from tequio.tracking.queries.lateness import DatedRow
from tequio.tracking.queries.milestones import load_milestones, load_page
from tequio.tracking.queries.proof import Pieces, announced_kinds, pieces_by_kind, read_proof
from tequio.tracking.vocab import LATE_UNREPORTED, SEVERITY, STANDING_WORDS, UNREPORTED, Alert, Cause, Severity, Status
from tequio.web.ways import Link

# Where no kind is announced, one piece of any kind is asked for.
ANY_KIND = ""

_FEW = 200


@dataclass(frozen=True)
class LeafRow(DatedRow):
    """A milestone, how it stands, and what it still lacks, on a day of its jurisdiction."""

    announced: tuple[str, ...]
    pieces: Pieces
    # Whom the milestone itself names, then who else answers for it; `answerers`: who does by the rule here.
    parties: tuple[Answerer, ...]
    answerers: tuple[Answerer, ...] = ()
    leads: tuple[Answerer, ...] = ()
    turns: tuple[Turn, ...] = ()

    @property
    def counts_for(self) -> list[Institution | Answerer]:
        return find_credited(self.responsible, self.turns)

    @property
    def responsible(self) -> tuple[Answerer, ...]:
        """Who answers before the public: where the rule names nobody, whoever leads the commitment."""
        return self.answerers or self.leads

    @property
    def status(self) -> str:
        return self.standing.status

    @property
    def code(self) -> str:
        """One of the five statuses, or "claim"."""
        return self.standing.code

    @property
    def is_claim(self) -> bool:
        return self.standing.is_claim

    @property
    def word(self) -> str:
        """How it stands, for people: where nobody reported, nobody knows that it has not started."""
        if self.is_late_unreported:
            return str(LATE_UNREPORTED)
        return str(STANDING_WORDS[self.code] if self.is_confirmed else UNREPORTED)

    @property
    def is_undated(self) -> bool:
        """Noted as finished at its plan's launch, without a day: that is asked when its evidence comes."""
        return self.is_claim and self.standing.finished_on is None and bool(self.missing_kinds)

    @property
    def is_confirmed(self) -> bool:
        """Somebody reported on it: the initial "not started" is no report."""
        return self.standing.is_confirmed

    @property
    def is_finished(self) -> bool:
        """Finished, with its evidence accepted by a second person."""
        return self.standing.is_finished

    @property
    def note(self) -> str:
        return self.standing.note

    @property
    def value(self) -> Decimal | None:
        return self.standing.value

    @property
    def accepted_value(self) -> Decimal:
        return self.standing.accepted_value

    @property
    def percent(self) -> int | None:
        """The typed percentage, where the target is a number."""
        if not progress.has_target(self.milestone.target):
            return None
        return whole_percent(progress.reached_part(_to_fraction(self.value), _to_fraction(self.milestone.target)))

    @property
    def reason_of_delay(self) -> str:
        """Why it still counts as late though all of it seems to be there; empty if nothing explains it."""
        if not self.is_late:
            return ""
        if self.percent == 100:
            if self.missing_kinds:
                return _("its target is reached, but its evidence is missing")
            return _("its target is reached, but it is not reported as finished")
        if self.percent is None and self.announced and not self.missing_kinds:
            return _("its evidence is handed in, but it is not reported as finished")
        return _("its evidence was returned") if self.returned_count else ""

    @property
    def missing_kinds(self) -> tuple[str, ...]:
        """The announced kinds without any piece; ANY_KIND where none is announced and there is no piece."""
        return lacking_kinds(self.announced, self.pieces, STANDING_PIECES)

    @property
    def unaccepted_kinds(self) -> tuple[str, ...]:
        """The announced kinds without an accepted piece."""
        return lacking_kinds(self.announced, self.pieces, (EvidenceState.ACCEPTED,))

    @property
    def submitted_count(self) -> int:
        return self._count_pieces(EvidenceState.SUBMITTED)

    @property
    def accepted_count(self) -> int:
        return self._count_pieces(EvidenceState.ACCEPTED)

    @property
    def returned_count(self) -> int:
        return self._count_pieces(EvidenceState.RETURNED)

    @property
    def has_evidence(self) -> bool:
        return bool(self.submitted_count or self.accepted_count)

    @property
    def heading(self) -> str:
        """What it stands under: its key action, or its horizon."""
        return heading_of(self.milestone)

    def _count_pieces(self, state: str) -> int:
        return sum(count for (_kind, found), count in self.pieces.items() if found == state)


@dataclass(frozen=True)
class AlertRow:
    """Something about a milestone that is worth a second look (R183)."""

    row: LeafRow
    alert: Alert

    @property
    def severity(self) -> Severity:
        return SEVERITY[self.alert]

    @property
    def milestone(self) -> Milestone | None:
        return self.row.milestone

    @property
    def commitment(self) -> Commitment:
        return self.row.milestone.commitment

    @property
    def title(self) -> str:
        return self.row.milestone.title

    @property
    def url(self) -> str:
        return self.row.milestone.get_absolute_url()

    @property
    def ends_on(self) -> date | None:
        return self.row.ends_on

    @property
    def first_ends_on(self) -> date | None:
        return self.row.first_ends_on


def heading_of(leaf: Milestone) -> str:
    """Name what a milestone stands under."""
    if leaf.key_action:
        return f"{leaf.key_action.label} {leaf.key_action.title}".strip()
    return str(leaf.objective.get_horizon_display()) if leaf.objective else _("Milestones")


def lacking_kinds(announced: Iterable[str], pieces: Pieces, states: Iterable[str]) -> tuple[str, ...]:
    """Return the announced kinds without a piece in some states; of none announced, ANY_KIND if there is no piece."""
    wanted = set(states)
    had = {kind for (kind, state), count in pieces.items() if count and state in wanted}
    kinds = tuple(announced)
    if not kinds:
        return () if had else (ANY_KIND,)
    return tuple(kind for kind in kinds if kind not in had)


def leaves(milestones: QuerySet[Milestone], *, at: datetime) -> list[LeafRow]:
    """Return some milestones as rows, in the order that was asked, else in that of their tree."""
    return _read_leaves(milestones, load_milestones(milestones), at)


def read_leaves(keys: Collection[int], *, at: datetime) -> list[LeafRow]:
    """Do the same for a page of milestones, in the order of their tree."""
    return _read_leaves(Milestone.objects.filter(pk__in=keys), load_page(keys), at)


def _read_leaves(milestones: QuerySet[Milestone], rows: list[Milestone], at: datetime) -> list[LeafRow]:
    if not rows:
        return []
    if milestones.query.is_sliced or len(rows) <= _FEW:  # name the few, instead of finding them again
        kinds, pieces = read_proof([one.pk for one in rows])
    else:
        kinds, pieces = announced_kinds(milestones), pieces_by_kind(milestones)
    parties = find_parties([(one.pk, one.commitment_id, one.key_action_id) for one in rows])
    turns = find_turns(find_inheritances(one.commitment for one in rows))
    return [
        LeafRow(
            milestone=one,
            standing=standing_of(one),
            on=one.commitment.plan.jurisdiction.day_of(at),
            announced=kinds.get(one.pk, ()),
            pieces=pieces.get(one.pk, Counter()),
            parties=tuple(dict.fromkeys(chain(named, answerers or leads))),
            answerers=tuple(answerers),
            leads=tuple(leads),
            turns=tuple(turns.get(one.public_id, ())),
        )
        for one in rows
        for named, answerers, leads in [parties[one.pk]]
    ]


def leaves_of(commitment: Commitment, *, at: datetime) -> list[LeafRow]:
    """Return the milestones of one commitment as rows."""
    return leaves(Milestone.objects.filter(commitment=commitment), at=at)


def leaf(milestone: Milestone, *, at: datetime) -> LeafRow:
    """Return one milestone as a row."""
    return leaves(Milestone.with_dropped.filter(pk=milestone.pk), at=at)[0]


def by_heading(rows: Iterable[LeafRow]) -> list[tuple[str, list[LeafRow]]]:
    """Group rows under their key action or horizon, in their order."""
    groups: dict[object, tuple[str, list[LeafRow]]] = {}
    for row in rows:
        leaf = row.milestone
        key = (leaf.commitment_id, leaf.key_action_id, leaf.objective_id)
        groups.setdefault(key, (row.heading, []))[1].append(row)
    return list(groups.values())


def standing_of(milestone: Milestone) -> Standing:
    """Return how a milestone stands; without a row it has not started, and nobody confirmed it."""
    found: Standing | None = getattr(milestone, "standing", None)
    return found if found is not None else Standing(milestone=milestone)


def evidence_lacking(milestone: Milestone, *, accepted: bool = False) -> tuple[str, ...]:
    """Return what one milestone lacks: kinds without any piece or, if asked, without an accepted one."""
    one = Milestone.with_dropped.filter(pk=milestone.pk)
    states = (EvidenceState.ACCEPTED,) if accepted else STANDING_PIECES
    pieces = pieces_by_kind(one).get(milestone.pk, Counter())
    return lacking_kinds(announced_kinds(one).get(milestone.pk, ()), pieces, states)


def history_of(milestone: Milestone) -> QuerySet[StatusChange]:
    """Return every change of a milestone's status, newest first, with the office that made it."""
    return milestone.status_changes.select_related("office__institution", "office__role").order_by("-at", "-pk")


def day_of_undone_end(milestone: Milestone) -> date | None:
    """Return the day on which a milestone was said to be finished, if its last change took that back; two queries."""
    changes = history_of(milestone)
    last = changes.first()
    if last is None or last.cause not in (Cause.RETURN, Cause.WITHDRAWAL):
        return None
    said = changes.filter(status=Status.FINISHED, cause=Cause.REPORT)
    claim = said.exclude(was=Status.FINISHED, happened_on=None).first()  # those only repeat it
    return (claim.happened_on or milestone.commitment.plan.jurisdiction.day_of(claim.at)) if claim else None


def speakers_of(rows: Collection[LeafRow]) -> dict[int, str]:
    """Say what link_speakers() does in mere words; none for a row without a note."""
    links = link_speakers(rows)
    return {row.milestone.pk: "" for row in rows} | {key: str(one.text) for key, one in links.items()}


def link_speakers(rows: Iterable[LeafRow]) -> dict[int, Link]:
    """Name the institution that wrote the note of each row that has one, by the key of its milestone; two queries."""
    notes = {row.milestone.pk: row.note for row in rows if row.note}
    who = {leaf: body for leaf, note, body in _select_notes(list(notes)) if note == notes[leaf]}
    links = {one.pk: Link(one.name, one.name_url) for one in _select_speakers(list(set(who.values())))}
    return {leaf: links[body] for leaf, body in who.items()}


@prepared
def _select_notes(milestones: list[int]) -> QuerySet[StatusChange, tuple[int, str, int]]:
    told = StatusChange.objects.filter(milestone__in=milestones).exclude(note="")
    return told.order_by("pk").values_list("milestone", "note", "office__institution")


@prepared
def _select_speakers(institutions: list[int]) -> QuerySet[Institution]:
    bodies = Institution.objects.with_unlisted().filter(pk__in=institutions)
    return bodies.select_related("jurisdiction", "merged_into__jurisdiction")


def last_moved(milestones: QuerySet[Milestone]) -> dict[int, datetime]:
    """Return when each milestone last moved: a report on it, or a piece of evidence."""
    wanted = milestones.order_by().values("pk")
    found: dict[int, datetime] = {}
    changes = StatusChange.objects.filter(milestone__in=wanted).order_by().values_list("milestone")
    pieces = Evidence.objects.filter(milestone__in=wanted).order_by().values_list("milestone")
    for key, at in [*changes.annotate(last=Max("at")), *pieces.annotate(last=Max("submitted_at"))]:
        found[key] = max(at, found.get(key, at))
    return found


def alerts_of(
    rows: Sequence[LeafRow],
    *,
    moved: Mapping[int, datetime] | None = None,
    quiet_days: int = 0,
    unlinked: Iterable[int] = (),
) -> list[AlertRow]:
    """Flag what is late, quiet, unevidenced, unreported or unmeasured, the gravest first.

    `moved` says when each last moved (last_moved); without it, or with no `quiet_days`, nothing counts as quiet.
    `unlinked` are the milestones of which a link leads nowhere.
    """
    order = list(Severity)
    rows = [row for row in rows if not row.is_unknown]
    broken = set(unlinked)
    found = [AlertRow(row, alert) for row in rows for alert in _find_alerts(row)]
    if moved is not None and quiet_days:
        found += [AlertRow(row, Alert.QUIET) for row in rows if _is_quiet(row, moved.get(row.milestone.pk), quiet_days)]
    found += [AlertRow(row, Alert.BROKEN_LINK) for row in rows if row.milestone.pk in broken]
    return sorted(found, key=lambda one: order.index(one.severity))


def _find_alerts(row: LeafRow) -> Iterable[Alert]:
    leaf = row.milestone
    starts_on = leaf.begins_on
    has_begun = starts_on is None or starts_on <= row.judged_on
    flags: Mapping[Alert, bool] = {
        Alert.LATE: row.is_late,
        Alert.SLIPPED: row.is_overdue and not row.is_late,
        Alert.TOLD_LATER: row.is_claim and row.is_in_time_as_told_later,
        Alert.STUCK: row.status == Status.STUCK,
        Alert.NO_EVIDENCE: has_begun and not row.has_evidence,
        Alert.NO_REPORT: has_begun and not row.is_confirmed,
        Alert.NO_DATE: row.ends_on is None,
        Alert.NO_RESPONSIBLE: not row.responsible,
        Alert.NOT_MEASURED: not row.announced and not progress.has_target(leaf.target),
    }
    return [alert for alert, is_so in flags.items() if is_so]


def _is_quiet(row: LeafRow, last: datetime | None, days: int) -> bool:
    """Tell whether something that should be moving has not for some days: since it began, if it never moved."""
    if row.status == Status.FINISHED or row.milestone.commitment.plan.reported_until:
        return False
    since = row.milestone.commitment.plan.jurisdiction.day_of(last) if last else row.milestone.begins_on
    return since is not None and (row.on - since).days > days


def _to_fraction(value: Decimal | None) -> Fraction | None:
    return None if value is None else Fraction(value)
