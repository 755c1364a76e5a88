"""Answers of a document that were read, and that their field cannot hold: not in its list, no date, or too long."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from tequio.kit.text import fold
from tequio.planreader.draft import Coded, DraftCommitment, DraftKeyAction, DraftMilestone, Quote
from tequio.planreader.findings import FIELDS
from tequio.plans.models import Term
from tequio.plans.vocab import LONGEST_NAME, LONGEST_UNIT, Scheme

_Asked = Iterator[tuple[str, Quote]]


def match_terms(terms: Iterable[Term], words: Iterable[Coded]) -> dict[Coded, Term | None]:
    """Find the term that each word means, by its code or by any of its names."""
    by_code: dict[str, Term] = {}
    by_name: dict[str, Term] = {}
    for term in terms:
        by_code[term.code] = term
        for name in (term.name_es, term.name_en, *term.aliases):
            by_name.setdefault(fold(name), term)
    return {word: by_code.get(word.code or "") or by_name.get(fold(word.text)) for word in words}


def find_unfit(draft: DraftCommitment, terms: Iterable[Term]) -> list[Quote]:
    """Return each such answer behind its question, so that it can be read by itself."""
    found = [*_find_unlisted(draft, terms), *_find_undated(draft, ""), *_find_in_parties(draft), *_find_in_tree(draft)]
    return [Quote(f"{question}: {said.text}", said.place) for question, said in found]


def _find_unlisted(draft: DraftCommitment, terms: Iterable[Term]) -> _Asked:
    for scheme, words in (
        (Scheme.POLICY_AREA, draft.policy_areas),
        (Scheme.THEMATIC_AREA, draft.thematic_areas),
        (Scheme.PARLIAMENT, draft.principles),
        (Scheme.VULNERABLE_GROUP, draft.vulnerable_groups),
    ):
        meant = match_terms((one for one in terms if one.scheme == scheme), words)
        yield from ((str(scheme.label), word) for word, term in meant.items() if term is None)
    assured = draft.resources_assured
    if assured and (assured.code is None or " " in assured.text):  # its field holds one word, and no reason
        yield str(FIELDS["resources_assured"]), assured


def _find_undated(row: DraftCommitment | DraftMilestone | DraftKeyAction, of: str) -> _Asked:
    days = {day: label for day, label in ((row.start, _("Start")), (row.end, _("End"))) if day and day.on is None}
    yield from ((label + of, day) for day, label in days.items())


def _find_in_parties(draft: DraftCommitment) -> _Asked:
    for party in draft.parties:
        if party.role and party.role.code is None:
            yield _("Role") + _name_row(party.institution), party.role
    named = [(one.institution, one.unit) for one in draft.parties] + [(one.text, None) for one in draft.other_actors]
    named += [(one.agency, one.unit) for leaf in draft.milestones for one in leaf.responsible]
    named += [(one.agency, one.unit) for action in draft.key_actions for one in action.responsible]
    for name, unit in named:
        if name and len(name.text) > LONGEST_NAME:
            yield _("Institution or organisation"), name
        if unit and len(unit.text) > LONGEST_UNIT:
            yield pgettext("of an institution", "Unit") + _name_row(name), unit


def _find_in_tree(draft: DraftCommitment) -> _Asked:
    for leaf in draft.milestones:
        of = _name_row(leaf.text)
        yield from _find_undated(leaf, of)
        if leaf.status and leaf.status.code is None:
            yield _("Status") + of, leaf.status
        if leaf.target and leaf.target.number is None:
            yield _("Target") + of, leaf.target
    for action in draft.key_actions:
        of = _name_row(action.title)
        yield from _find_undated(action, of)
        if action.weight and not 0 < (action.weight.number or 0) <= 100:
            yield _("Weight") + of, action.weight


def _name_row(name: Quote | None) -> str:
    return f" ({name.text})" if name else ""
