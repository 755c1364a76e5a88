"""From what a document says to the rows of a draft. Called inside confirm_document's transaction: all or nothing."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date, datetime
from decimal import Decimal
from typing import Any

from tequio.kit import month
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused
from tequio.kit.when import align, when
from tequio.planreader import draft as reader
from tequio.planreader.findings import Finding
from tequio.plans.actions._answering import write_parties, write_responsible
from tequio.plans.actions._axis import write_axis_rows
from tequio.plans.actions._directory import Directory, words_of
from tequio.plans.actions._single_step import sync_single_steps
from tequio.plans.models import (
    ActionPlan,
    Baseline,
    Citation,
    Classification,
    Commitment,
    ExtraSection,
    Indicator,
    KeyAction,
    Means,
    Milestone,
    MilestoneGroup,
    Objective,
    Resource,
    Risk,
    SdgLink,
    Template,
    Term,
    ValueLink,
)
from tequio.plans.queries.unfit import match_terms
from tequio.plans.vocab import CitationKind, Direction, RiskLevel, Scheme, Section

_RISK_LEVELS = {"goal": RiskLevel.GOAL, "purpose": RiskLevel.PURPOSE, "goal-and-purpose": RiskLevel.BOTH}


def build_commitment(
    draft: reader.DraftCommitment, findings: Iterable[Finding], *, plan: ActionPlan, actor: Actor, at: datetime
) -> Commitment:
    """Write one draft whole: its form, its lists, its tree; `findings` tell which milestones overlap."""
    template = Template.objects.filter(code=draft.template).order_by("-version").first()
    if template is None:
        raise Refused(None, f"template {draft.template} is not loaded")
    order = plan.next_order
    commitment = Commitment.objects.create(
        plan=plan,
        template=template,
        order=order,
        number=(words_of(draft.number) or str(order))[:12],
        title=words_of(draft.title) or words_of(draft.theme) or "—",
        **read_span(draft.start, draft.end),
        no_nongovernment=any(one.field == "nongovernment" for one in draft.not_applicable),
        resources_assured=_read_code(draft.resources_assured),
        text=words_of(draft.text) or _short_term_text(draft),
        problem=words_of(draft.problem),
        situation=words_of(draft.situation),
        gender=words_of(draft.gender_impact),
        vulnerability=words_of(draft.vulnerability),
        action=words_of(draft.action),
        contribution=words_of(draft.contribution),
        vision=words_of(draft.vision),
        relevance=words_of(draft.ogp_relevance),
        verification=words_of(draft.verification),
        summary=words_of(draft.executive_summary),
        additional=words_of(draft.additional_information),
        goal=words_of(draft.goal),
        aliases="\n".join(dict.fromkeys(words_of(one) for one in draft.aliases)),
    )
    write_axis_rows(commitment, draft)
    directory = Directory(plan, actor, at)
    write_parties(commitment, draft, directory)
    _write_baselines(commitment, draft)
    _write_alignment(commitment, draft)
    _write_lists(commitment, draft)
    _link_overlaps(_write_objectives(commitment, draft, directory), findings)
    _write_key_actions(commitment, draft, directory)
    _write_sections(commitment, draft)
    sync_single_steps(commitment)
    if draft.status:
        commitment.milestones.filter(is_single_step=True).update(stated=_read_status(draft.status, commitment))
    return commitment


def _write_sections(commitment: Commitment, draft: reader.DraftCommitment) -> None:
    ExtraSection.objects.bulk_create(
        ExtraSection(commitment=commitment, order=order, heading=words_of(row.heading), text=words_of(row.text))
        for order, row in enumerate(draft.sections, start=1)
    )


def _write_baselines(commitment: Commitment, draft: reader.DraftCommitment) -> None:
    Baseline.objects.bulk_create(
        Baseline(
            commitment=commitment,
            order=order,
            name=words_of(row.name),
            value=row.value.number,
            value_text=words_of(row.value)[:120],
            unit=row.unit[:40],
            out_of=row.out_of.number if row.out_of else None,
            population=words_of(row.population)[:160],
            year=words_of(row.year)[:20],
            source=words_of(row.source),
            comparison=row.comparison.number if row.comparison else None,
            comparison_text=words_of(row.comparison)[:160],
            direction={"higher-is-better": Direction.UP, "lower-is-better": Direction.DOWN}.get(row.direction, ""),
            is_guessed=True,
        )
        for order, row in enumerate(draft.baselines, start=1)
    )


def _write_alignment(commitment: Commitment, draft: reader.DraftCommitment) -> None:
    targeted = {int(row.code.split(".")[0]) for row in draft.targets}
    links = [
        SdgLink(commitment=commitment, goal=g.number, text=words_of(g.text))
        for g in draft.goals
        if g.number not in targeted
    ]
    links += [
        SdgLink(commitment=commitment, goal=int(t.code.split(".")[0]), target=t.code, text=words_of(t.text))
        for t in draft.targets
    ]
    SdgLink.objects.bulk_create(links, ignore_conflicts=True)
    chosen = [
        *_find_terms(Scheme.POLICY_AREA, draft.policy_areas),
        *_find_terms(Scheme.THEMATIC_AREA, draft.thematic_areas),
        *_find_terms(Scheme.PARLIAMENT, draft.principles),
        *_find_terms(Scheme.VULNERABLE_GROUP, draft.vulnerable_groups),
    ]
    Classification.objects.bulk_create(
        (Classification(commitment=commitment, term=term) for term in dict.fromkeys(chosen)), ignore_conflicts=True
    )
    values = [
        (term, words_of(row.why)) for row in draft.ogp_values for term in _find_terms(Scheme.OGP_VALUE, [row.value])
    ]
    ValueLink.objects.bulk_create(
        (ValueLink(commitment=commitment, term=term, why=why) for term, why in dict(values).items()),
        ignore_conflicts=True,
    )


def _find_terms(scheme: str, words: Iterable[reader.Coded]) -> list[Term]:
    """Find the terms that a document means; the other words wait beside the draft."""
    return [term for term in match_terms(Term.objects.in_scheme(scheme), words).values() if term]


def _write_lists(commitment: Commitment, draft: reader.DraftCommitment) -> None:
    Resource.objects.bulk_create(
        Resource(
            commitment=commitment,
            order=order,
            kind=row.kind,
            text=words_of(row.text),
            unit=("meses" if row.months else words_of(row.unit))[:120],
            count=row.months if row.months is not None else row.count,
        )
        for order, row in enumerate(draft.resources, start=1)
    )
    Risk.objects.bulk_create(
        Risk(
            commitment=commitment,
            order=order,
            label=words_of(row.label)[:8],
            text=words_of(row.text),
            level=_RISK_LEVELS.get(row.level, ""),
        )
        for order, row in enumerate(draft.risks, start=1)
    )
    citations = [
        Citation(
            commitment=commitment,
            order=order,
            kind=CitationKind.PLAN,
            instrument=words_of(row.instrument),
            period=row.period[:40],
            axis=words_of(row.axis)[:240],
            code=row.code[:40],
            text=words_of(row.text),
            published_on=_read_day(row.published),
        )
        for order, row in enumerate(draft.plan_citations, start=1)
    ]
    citations += [
        Citation(
            commitment=commitment,
            order=len(citations) + order,
            kind=CitationKind.LAW,
            instrument=words_of(law.law),
            text=words_of(law.text),
            article=(law.article or law.chapter)[:80],
            fraction=law.fraction[:80],
        )
        for order, law in enumerate(draft.law_citations, start=1)
    ]
    Citation.objects.bulk_create(citations)


def _write_objectives(
    commitment: Commitment, draft: reader.DraftCommitment, directory: Directory
) -> dict[reader.Place, Milestone]:
    made: dict[reader.Place, Milestone] = {}
    for order, row in enumerate(draft.objectives, start=1):
        objective = _write_objective(commitment, row, order) if row.horizon else None
        for listed in row.groups:
            group = None
            if listed.title:
                number = commitment.groups.count() + 1
                group = MilestoneGroup.objects.create(
                    commitment=commitment, objective=objective, order=number, title=words_of(listed.title)
                )
            for one in listed.milestones:
                place = {"objective": objective, "group": group}
                made[one.place] = _write_milestone(commitment, one, directory, len(made) + 1, **place)
    return made


def _write_objective(commitment: Commitment, row: reader.DraftObjective, order: int) -> Objective:
    return Objective.objects.create(
        commitment=commitment,
        order=order,
        horizon=row.horizon,
        text=words_of(row.text),
        due=_read_last_day(row.due),
        precision=_read_precision(row.due),
        due_text="" if row.due and row.due.on else words_of(row.due)[:160],
    )


def _write_milestone(
    commitment: Commitment, row: reader.DraftMilestone, directory: Directory, order: int, **place: Any
) -> Milestone:
    leaf = Milestone.objects.create(
        commitment=commitment,
        order=order,
        label=words_of(row.label)[:12],
        title=words_of(row.text) or "—",
        **read_span(row.start, row.end),
        target=row.target.number if row.target else None,
        unit=words_of(row.unit)[:80],
        stated=_read_status(row.status, commitment),
        **place,
    )
    _write_means(commitment, row.means, milestone=leaf)
    write_responsible(row.responsible, directory, commitment, Section.MILESTONE, milestone=leaf)
    return leaf


def _link_overlaps(leaves: Mapping[reader.Place, Milestone], findings: Iterable[Finding]) -> None:
    """Link a leaf to the one that the reading found to say nearly the same (X03)."""
    for finding in findings:
        leaf, others = leaves.get(finding.place), [leaves[place] for place in finding.also if place in leaves]
        if finding.code == "milestone-similar" and leaf and others:
            leaf.overlaps = others[0]
            leaf.save()


def _write_key_actions(commitment: Commitment, draft: reader.DraftCommitment, directory: Directory) -> None:
    leaves = commitment.milestones.count()
    for order, row in enumerate(draft.key_actions, start=1):
        action = KeyAction.objects.create(
            commitment=commitment,
            order=order,
            label=str(row.number)[:12],
            title=words_of(row.title) or "—",
            objective=words_of(row.objective),
            weight=_read_weight(row.weight),
            **read_span(row.start, row.end),
        )
        if row.indicator:
            Indicator.objects.create(
                commitment=commitment,
                key_action=action,
                order=1,
                name=words_of(row.indicator.text),
                is_numeric=row.indicator.is_numeric,
                is_binary=row.indicator.is_binary,
            )
        _write_means(commitment, row.means, key_action=action)
        write_responsible(row.responsible, directory, commitment, Section.KEY_ACTION, key_action=action)
        for activity in row.activities:
            leaves += 1
            leaf = Milestone.objects.create(
                commitment=commitment,
                key_action=action,
                order=leaves,
                label=words_of(activity.label)[:12],
                title="\n".join([words_of(activity.text), *(f"• {words_of(topic)}" for topic in activity.topics)]),
                purpose=words_of(activity.objective),
                precision=month.Precision.DAY,
            )
            _write_means(commitment, activity.means, milestone=leaf)


def _write_means(commitment: Commitment, rows: Iterable[reader.DraftMeans], **owner: Any) -> None:
    Means.objects.bulk_create(
        Means(commitment=commitment, order=order, text=words_of(row.text), kind=row.kind or "", **owner)
        for order, row in enumerate(rows, start=1)
    )


def _short_term_text(draft: reader.DraftCommitment) -> str:
    """The national sheet states the commitment as its short-term objective."""
    return next((words_of(one.text) for one in draft.objectives if one.horizon == "short"), "")


def _read_code(coded: reader.Coded | None) -> str:
    return coded.code or "" if coded else ""


def _read_status(coded: reader.Coded | None, commitment: Commitment) -> str:
    """An official form is filled in before its work begins, so its "not started" says nothing."""
    status = _read_code(coded)
    if status == "not-started" and not commitment.template.is_plain:
        return ""
    return "finished" if status == "completed" else status


def read_span(first: reader.Day | None, last: reader.Day | None) -> dict[str, Any]:
    """Return the columns of a start and an end, with their one precision."""
    start, end = align(*(when(_read_day(day), _read_precision(day)) for day in (first, last)))
    said = end or start
    return {
        "start": start and start.on,
        "end": end and end.on,
        "precision": said.precision if said else month.Precision.MONTH,
    }


def _read_day(day: reader.Day | None) -> date | None:
    return day.on if day else None


def _read_last_day(day: reader.Day | None) -> date | None:
    return day.ends_on if day else None


def _read_precision(day: reader.Day | None) -> str:
    return day.precision if day and day.precision else month.Precision.MONTH


def _read_weight(number: reader.Number | None) -> Decimal | None:
    return number.number if number and number.number and 0 < number.number <= 100 else None
