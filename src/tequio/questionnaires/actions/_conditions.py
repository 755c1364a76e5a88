"""What the actions of this room share: no change leaves a condition without what it needs."""

from __future__ import annotations

from collections.abc import Mapping

from django.utils.text import Truncator
from django.utils.translation import gettext as _

from tequio.kit.policy import Refused
from tequio.questionnaires import conditions, queries
from tequio.questionnaires.conditions import Fault, Trouble
from tequio.questionnaires.models import Question, Section, Version
from tequio.questionnaires.vocab import DEEPEST_CONDITION, MOST_RULES, Kind

_LONGEST_QUOTE = 80


def tidy_condition(part: Section | Question) -> None:
    """Write the condition of a section or a question in its one form; raise Refused for what is none."""
    try:
        part.shown_if = conditions.tidy_tree(part.shown_if)
    except ValueError:
        said = _("The condition of “%(part)s” cannot be read. It takes up to %(rules)s rules, %(deep)s levels deep.")
        limits = {"rules": MOST_RULES, "deep": DEEPEST_CONDITION}
        raise Refused("shown_if", said % {"part": _shorten_quote(part), **limits}) from None


def require_sound(
    version: Version, *, without: Section | Question | None = None, before: Question | None = None
) -> None:
    """Raise Refused with the reason if a condition lacks what it needs, as the version stands or `without` a part.

    `before` is a question as it was, whose words name an option that is gone.
    """
    sections = queries.sections_of(version)
    known = {one.code: one for section in sections for one in section.questions.all()}
    left = [one for one in conditions.list_parts(one for one in sections if one != without) if one != without]
    if fault := conditions.find_fault(left):
        changed = {before.code: before} if before else {}
        field = {Trouble.KIND: "kind", Trouble.VALUE: "options"}.get(fault.trouble)
        raise Refused(field if fault.leaf["code"] in changed else None, _explain_fault(fault, known | changed))


def _explain_fault(fault: Fault, known: Mapping[str, Question]) -> str:
    code, value = fault.leaf["code"], fault.leaf.get("value", "")
    asked = known.get(code)
    names = {"part": _shorten_quote(fault.part), "question": _shorten_quote(asked or code)}
    if asked is None:
        return _("The condition of “%(part)s” needs the question “%(question)s”, and there is none.") % names
    reasons = {
        Trouble.MISSING: _("The condition of “%(part)s” needs the question “%(question)s”."),
        Trouble.LATER: _("The condition of “%(part)s” needs “%(question)s” to be asked before it."),
        Trouble.KIND: _("The condition of “%(part)s” needs another kind of answer to “%(question)s”."),
        Trouble.VALUE: _("The condition of “%(part)s” needs “%(value)s” to be a possible answer to “%(question)s”."),
    }
    said = reasons[fault.trouble] % (names | {"value": _name_value(asked, value)})
    advice = _("Change that condition first.")
    return f"{said} {advice}"


def _name_value(question: Question, value: str) -> str:
    if question.kind != Kind.MATRIX:
        return question.labels.get(value, value)
    row, _colon, option = value.partition(":")
    return f"{question.row_labels.get(row, row)}: {question.labels.get(option, option)}"


def _shorten_quote(said: object) -> str:
    return Truncator(str(said)).chars(_LONGEST_QUOTE)
