"""What stands in the way of publishing a commitment, and what is only worth a second look (R026, R183, C13)."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from itertools import pairwise
from typing import Any

from django.utils.translation import gettext as _

from tequio.kit.articles import fill_sentence
from tequio.kit.days import write_period
from tequio.kit.event import json_value
from tequio.kit.slot import Slot
from tequio.kit.when import When, when
from tequio.people.models import Jurisdiction
from tequio.plans import doubts, sections
from tequio.plans.models import ActionPlan, Commitment, FormRules, KeyAction, Milestone, Party
from tequio.plans.vocab import TEXTS, Section, State

FULL = Decimal(100)
# The sections of an axis that speak only of its own institution.
_OWN_WORDS = frozenset({"goals", "citizen_proposals", "monitoring", "dissemination"})

# Filled by the room above, which keeps the rule of each place: the keys of the milestones for which nobody answers.
unanswered: Slot[[Sequence[Milestone]], Collection[int]] = Slot("plans.unanswered")


@dataclass(frozen=True)
class Check:
    """One finding: `is_blocking` refuses publication; `key` is the section where it is mended."""

    is_blocking: bool
    key: str
    sentence: str
    milestone: Milestone | None = None


def form_rules_of(place: Jurisdiction) -> FormRules:
    """Return how a place writes its commitments; no query after queries.with_sheet."""
    return getattr(place, "form_rules", None) or FormRules()


def is_strict(commitment: Commitment) -> bool:
    """Tell whether what a commitment's form lacks refuses its publication."""
    return form_rules_of(commitment.plan.jurisdiction).is_strict


def lacks_approval(commitment: Commitment) -> bool:
    """Tell whether its form asks for the session that approved it, and none is written."""
    return bool((commitment.template.section("approval") or {}).get("on_publishing")) and not commitment.approval


def check_commitment(commitment: Commitment) -> list[Check]:
    """Return every finding about a commitment, blocking ones first. Prefetch with queries.with_tree for speed."""
    found = [*find_obstacles(commitment), *find_warnings(commitment), *_doubt_tree(commitment)]
    return found + [*_check_titles(commitment), *_check_counts(commitment), *_check_foreign_names(commitment)]


def find_obstacles(commitment: Commitment) -> list[Check]:
    """Return what stands in the way of publishing a commitment; no query of its own after queries.with_sheet."""
    if not is_strict(commitment):
        return [*_check_order(commitment), *_check_weights(commitment)]
    found = [*_check_order(commitment), *_check_form(commitment), *_check_limits(commitment)]
    return found + [*_check_weights(commitment), *_check_tree(commitment)]


def find_warnings(commitment: Commitment) -> list[Check]:
    """Return what is told on every way to the public; no query of its own after queries.with_sheet."""
    leaves = commitment.milestones.all()
    outside = [Check(False, "milestones", said, leaf) for leaf in leaves for said in _doubt_days(leaf, commitment)]
    return [*_warn_of_form(commitment), *_check_dates(commitment), *outside, *_check_guesses(commitment)]


def _warn_of_form(commitment: Commitment) -> list[Check]:
    """Return as warnings what a strict place would refuse."""
    if is_strict(commitment):
        return []
    found = [*_check_form(commitment), *_check_limits(commitment), *_check_tree(commitment)]
    if lacks_approval(commitment):
        found.append(Check(False, "approval", _("It does not say which session approved it.")))
    return [replace(one, is_blocking=False) for one in found]


def sibling_sets(commitment: Commitment) -> list[tuple[str, Sequence[Any]]]:
    """Return the sets of parts whose weights must add up to 100, each with its name."""
    actions = list(commitment.key_actions.all())
    leaves = list(commitment.milestones.all())
    if not actions:
        return [(_("the milestones"), leaves)] if leaves else []
    below: dict[int, list[Milestone]] = defaultdict(list)
    for leaf in leaves:
        if leaf.key_action_id:
            below[leaf.key_action_id].append(leaf)
    named = [
        (_("the activities of key action %(label)s") % {"label": a.label or a.order}, below[a.pk]) for a in actions
    ]
    return [(_("the key actions"), actions), *[(name, rows) for name, rows in named if rows]]


def sum_weights(parts: Iterable[Any]) -> Decimal:
    """Add the weights of some parts."""
    return sum((part.weight for part in parts if part.weight is not None), Decimal(0))


def _check_order(commitment: Commitment) -> list[Check]:
    if commitment.start and commitment.end and commitment.end < commitment.start:
        # An imported document may say so; it is kept as it was written until somebody mends it.
        return [Check(True, "period", _("It ends before it starts."))]
    return []


def _check_form(commitment: Commitment) -> list[Check]:
    found = []
    for section in commitment.template.sections:
        if not any(map(section.get, ("required", "choose", "justified"))):
            continue
        key = section["key"]
        name = {"number": section["number"], "label": sections.pick_translation(section["label"])}
        is_filled = sections.is_filled(commitment, key)
        if section.get("required") and not is_filled and key != "milestones":
            found.append(Check(True, key, _("%(number)s. %(label)s: it is empty.") % name))
        wanted = section.get("choose")
        if wanted and is_filled:
            chosen = len(sections.rows_of(commitment, sections.SECTIONS[key].lists[0]))
            if chosen != wanted:
                text = _("%(number)s. %(label)s: the form asks for exactly %(wanted)s; there are %(chosen)s.")
                found.append(Check(True, key, text % {**name, "wanted": wanted, "chosen": chosen}))
        if section.get("justified") and is_filled and not any(value.why.strip() for value in commitment.values.all()):
            text = _("%(number)s. %(label)s: say why for at least one value.")
            found.append(Check(True, key, text % name))
    return found


def _check_dates(commitment: Commitment) -> list[Check]:
    start, end = (when(day, commitment.precision) for day in (commitment.start, commitment.end))
    return [Check(False, "period", sentence) for sentence in doubt_period(commitment.plan, start, end)]


def doubt_period(plan: ActionPlan, start: When | None, end: When | None) -> list[str]:
    """Doubt a commitment that does not lie within its plan: somebody mistyped a year, or chose another plan."""
    span = f"{write_period(plan.start, plan.precision)} – {write_period(plan.end, plan.precision)}"
    found = []
    if start and start.on < plan.start:
        found.append(_("It begins (%(day)s) before its plan does (%(plan)s).") % {"day": start.words, "plan": span})
    if end and end.last > plan.ends_on:
        found.append(_("It ends (%(day)s) after its plan does (%(plan)s).") % {"day": end.words, "plan": span})
    return found


def _check_guesses(commitment: Commitment) -> list[Check]:
    """Doubt what an import made of a figure in prose: no document said whether more is better."""
    rows = [] if commitment.is_published else [one for one in commitment.baselines.all() if one.is_guessed]
    text = _("The import took these figures from the text and guessed how to read them. Check them: %(figures)s.")
    figures = "; ".join(f"{one.value_text} ({one.get_direction_display().lower()})" for one in rows)
    return [Check(False, "situation", text % {"figures": figures})] if rows else []


def _check_limits(commitment: Commitment) -> list[Check]:
    accepted = {one.section: one.length for one in commitment.acceptances.all()}
    over = sections.over_limit(commitment)
    text = _(
        "%(number)s. %(label)s: it has %(length)s characters and the form asks for %(limit)s. "
        "The coordination may accept it, with a reason."
    )
    found = []
    for section in commitment.template.sections:
        length, limit = over.get(section["key"], (0, 0))
        if length > accepted.get(section["key"], 0):
            name = {"number": section["number"], "label": sections.pick_translation(section["label"])}
            found.append(Check(True, section["key"], text % {**name, "length": length, "limit": limit}))
    return found


def _check_weights(commitment: Commitment) -> list[Check]:
    flaws = [flaw for name, parts in sibling_sets(commitment) if (flaw := find_weight_flaw(name, parts))]
    return [Check(True, "key_actions" if commitment.key_actions.all() else "milestones", flaw) for flaw in flaws]


def find_weight_flaw(name: str, parts: Sequence[Any]) -> str:
    """Say what is wrong with the weights of a set of siblings, if anything."""
    weighted = [part for part in parts if part.weight is not None]
    if weighted and len(weighted) != len(parts):
        return _("Weights: give one to each of %(name)s, or to none.") % {"name": name}
    if weighted and sum_weights(parts) != FULL:
        text = _("The weights of %(name)s add up to %(sum)s; they must add up to 100.")
        return text % {"name": name, "sum": json_value(sum_weights(parts))}
    return ""


def _check_tree(commitment: Commitment) -> list[Check]:
    leaves = list(commitment.milestones.all())
    actions = list(commitment.key_actions.all())
    found = []
    if not leaves and is_strict(commitment):
        found.append(
            Check(True, "milestones", _("There is no milestone or activity: nobody could follow this commitment."))
        )
    elif not (leaves or actions):
        found.append(Check(False, "milestones", _("It has no milestones: it will be tracked as a single one.")))
    for action in actions:
        if not any(leaf.key_action_id == action.pk for leaf in leaves):
            text = _("Key action %(label)s has no activity.") % {"label": action.label or action.order}
            found.append(Check(True, "key_actions", text))
    return found


def _doubt_tree(commitment: Commitment) -> list[Check]:
    leaves, actions = list(commitment.milestones.all()), list(commitment.key_actions.all())
    found = [Check(False, "key_actions", sentence) for sentence in _find_overlaps(actions)]
    nobodys = {key for answer in unanswered.ask(leaves) for key in answer}
    for leaf in leaves:
        said = [_("nobody is responsible for it")] if leaf.pk in nobodys else []
        said += _find_doubts(leaf, bool(actions), asks_means=not commitment.template.is_plain)
        found += [Check(False, "milestones", sentence, leaf) for sentence in said]
    return found


def _check_titles(commitment: Commitment) -> list[Check]:
    """Doubt titles that seem cut by a page (X11)."""
    text = _("The title seems cut: “%(title)s”.")
    found = []
    if doubts.is_cut(commitment.title):
        found.append(Check(False, "title", text % {"title": commitment.title[-60:]}))
    found += [
        Check(False, "key_actions", text % {"title": action.title[-60:]})
        for action in commitment.key_actions.all()
        if doubts.is_cut(action.title)
    ]
    return found


def _check_counts(commitment: Commitment) -> list[Check]:
    """Doubt texts that say one number and list another (X11)."""
    text = _("It says “%(words)s” and lists %(listed)s.")
    found = []
    for section in commitment.template.sections:
        column = next((name for name in sections.SECTIONS[section["key"]].columns if name in TEXTS), "")
        rows = len(commitment.goals.all()) if column == "goal" and commitment.goal else None
        wrong = doubts.find_miscount(getattr(commitment, column), rows) if column else None
        if wrong:
            found.append(Check(False, section["key"], text % {"words": wrong[0], "listed": wrong[2]}))
    for leaf in commitment.milestones.all():
        wrong = doubts.find_miscount(f"{leaf.title}\n{leaf.purpose}")
        if wrong:
            found.append(Check(False, "milestones", text % {"words": wrong[0], "listed": wrong[2]}, leaf))
    return found


def _check_foreign_names(commitment: Commitment) -> list[Check]:
    """Doubt an axis whose sheet names the institution of another (X07), or whose institution has two (R032)."""
    if commitment.template.section("goals") is None:
        return []
    beside = _axis_parties(commitment)
    own = " · ".join(one.name for one in beside if one.commitment_id == commitment.pk)
    others = (one.name for one in beside if one.commitment_id != commitment.pk)
    asked = [section["key"] for section in commitment.template.sections]
    texts = {
        key: json.dumps(sections.section_values(commitment, key), ensure_ascii=False)
        for key in asked
        if key in _OWN_WORDS
    }
    text = _("It names %(name)s, the institution of another axis: was it copied from there?")
    found = [
        Check(False, key, fill_sentence(text, {"name": name}))
        for key, name in doubts.find_foreign_names(texts, own, others)
    ]
    return found + _check_second_axis(commitment, beside)


def _axis_parties(commitment: Commitment) -> list[Party]:
    """Return who answers for each axis of its plan that was not withdrawn; one query."""
    named = Party.objects.filter(section=Section.GOVERNMENT, milestone=None, key_action=None)
    beside = named.filter(commitment__plan=commitment.plan_id, commitment__template=commitment.template_id)
    return list(beside.exclude(commitment__state=State.WITHDRAWN).select_related("commitment", "institution"))


def _check_second_axis(commitment: Commitment, beside: Sequence[Party]) -> list[Check]:
    """Doubt an institution with two axes: each member has one (R032); shown, never refused."""
    known = [(one, one.institution.current_id) for one in beside if one.institution]
    own = {key for one, key in known if one.commitment_id == commitment.pk}
    text = _("%(name)s has another axis in this plan, “%(title)s”: each institution usually has one.")
    others = [one for one, key in known if one.commitment_id != commitment.pk and key in own]
    return [
        Check(False, "government", fill_sentence(text, {"name": one.name, "title": one.commitment.title}))
        for one in others
    ]


def _find_overlaps(actions: Sequence[KeyAction]) -> list[str]:
    """Say which neighbouring key actions run at the same time: shown, never refused (R026)."""
    text = _("Key actions %(one)s and %(other)s overlap in time.")
    return [
        text % {"one": one.label or one.order, "other": other.label or other.order}
        for one, other in pairwise(actions)
        if one.start and one.end and other.start and other.end and one.start <= other.end and other.start <= one.end
    ]


def _find_doubts(leaf: Milestone, has_actions: bool, *, asks_means: bool) -> list[str]:
    said = []
    if asks_means and not leaf.means.all():
        said.append(_("it has no means of verification"))
    if leaf.ends_on is None:
        said.append(_("it has no end date, so it can never be overdue"))
    if has_actions and leaf.key_action is None:
        said.append(_("it stands outside the key actions, so it does not count for the progress"))
    due = leaf.objective.due if leaf.objective else None
    if due and leaf.end and (leaf.end.year, leaf.end.month) > (due.year, due.month):
        said.append(_("it ends after the horizon of its objective"))
    return said


def _doubt_days(leaf: Milestone, commitment: Commitment) -> list[str]:
    """Doubt a milestone that does not lie within its commitment."""
    said = []
    if commitment.start and leaf.begins_on and leaf.begins_on < commitment.start:
        said.append(_("it begins before its commitment does"))
    if commitment.ends_on and leaf.ends_on and leaf.ends_on > commitment.ends_on:
        said.append(_("it ends after its commitment does"))
    elif commitment.end is None and leaf.ends_on and leaf.ends_on > commitment.plan.ends_on:
        said.append(_("it ends after its plan does"))
    return said
