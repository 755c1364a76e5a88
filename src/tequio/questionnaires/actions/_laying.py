"""What the actions of this room share: laying out questions and judging that each is one."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from decimal import Decimal
from typing import Any

from django.utils.text import slugify
from django.utils.translation import gettext_lazy as _

from tequio.kit import ids
from tequio.kit import text as words
from tequio.kit.policy import Refused
from tequio.questionnaires import checks
from tequio.questionnaires.actions import _conditions, _wording
from tequio.questionnaires.document import LATER_QUESTION_FIELDS, LATER_SECTION_FIELDS, QUESTION_FIELDS, SECTION_FIELDS
from tequio.questionnaires.models import Question, Section, Version
from tequio.questionnaires.policies import require_sound
from tequio.questionnaires.vocab import (
    CHOICES,
    MOST_DECIMALS,
    MOST_OPTIONS,
    MOST_POINTS,
    MOST_ROWS,
    OTHER,
    WITH_OPTIONS,
    Audience,
    Kind,
)

LONGEST_CODE = 60


def create_sections(version: Version, sections: Iterable[Mapping[str, Any]]) -> None:
    """Write sections and their questions, in the order in which they come; raise Refused for what is unsound."""
    taken: set[str] = set()
    has_conditions = False
    for place, said in enumerate(sections, start=1):
        section = Section(version=version, order=place)
        fill_section(section, said)
        _take_code(taken, section)
        section.save()
        for order, asked in enumerate(said.get("questions", ()), start=1):
            question = Question(version=version, section=section, order=order)
            fill_question(question, asked)
            _take_code(taken, question)
            question.save()
            has_conditions |= bool(question.shown_if)
        has_conditions |= bool(section.shown_if)
    if has_conditions:
        require_sound(version)


def fill_section(section: Section, values: Mapping[str, Any]) -> None:
    """Give a section its words; its code is made from the title once, and stays."""
    _copy_values(section, values, SECTION_FIELDS + LATER_SECTION_FIELDS)
    if not section.title:
        raise Refused("title", _("Give the section a title."))
    section.code = section.code or _free_code(section.title, Section.objects.filter(version=section.version_id))
    _conditions.tidy_condition(section)
    _wording.tidy_translations(section)


def fill_question(question: Question, values: Mapping[str, Any]) -> None:
    """Give a question its words and limits; raise Refused where they contradict each other."""
    _copy_values(question, values, QUESTION_FIELDS + LATER_QUESTION_FIELDS)
    if not question.text:
        raise Refused("text", _("Write the question."))
    if question.kind not in Kind.values:
        raise Refused("kind", _("Choose the type of answer."))
    question.code = question.code or _free_code(question.text, Question.objects.filter(version=question.version_id))
    _check_limits(question)
    _check_options(question)
    _check_rows(question)
    _check_sensitive(question)
    _conditions.tidy_condition(question)
    _wording.tidy_translations(question)


def _copy_values(part: Section | Question, values: Mapping[str, Any], names: Iterable[str]) -> None:
    for name in names:
        if name in values:
            value = values[name]
            setattr(part, name, words.tidy(value) if isinstance(value, str) else value)


def _take_code(taken: set[str], part: Section | Question) -> None:
    name = f"{type(part).__name__} {part.code}"
    if name in taken:
        raise Refused(None, _("The code “%(code)s” is used twice: give each its own.") % {"code": part.code})
    taken.add(name)


def _check_limits(question: Question) -> None:
    for name in ("minimum", "maximum"):
        value = getattr(question, name)
        if isinstance(value, str | int):
            setattr(question, name, Decimal(value) if value != "" else None)
        if isinstance(limit := getattr(question, name), Decimal):
            checks.check_figures(name, limit)
    least, most = question.minimum, question.maximum
    if least is not None and most is not None and most < least:
        raise Refused("maximum", _("The maximum cannot be less than the minimum."))
    if question.decimals > MOST_DECIMALS:
        raise Refused("decimals", _("At most %(n)s decimals.") % {"n": MOST_DECIMALS})
    if question.max_length == 0:
        raise Refused("max_length", _("At least one character has to fit."))


def _check_options(question: Question) -> None:
    kind = question.kind
    question.has_other = question.has_other and kind in CHOICES
    if kind not in WITH_OPTIONS:
        question.options = []
        return
    codes = [one["code"] for one in question.options]
    if kind == Kind.SCALE:
        _check_scale(question)
    elif len(codes) + question.has_other < 2:
        raise Refused("options", _("Write at least two options, one on each line."))
    if len(codes) > MOST_OPTIONS:
        raise Refused("options", _("At most %(n)s options.") % {"n": MOST_OPTIONS})
    if len(set(codes)) != len(codes) or (OTHER in codes and kind in CHOICES):
        raise Refused("options", _("Two options say the same: write each once."))
    if kind not in CHOICES:
        _check_codes("options", codes)
    if kind == Kind.RANKING and question.maximum is not None and question.maximum not in range(1, len(codes) + 1):
        raise Refused("maximum", _("The positions go from 1 to %(most)s.") % {"most": len(codes)})


def _check_sensitive(question: Question) -> None:
    if not question.is_sensitive:
        return
    if question.version.questionnaire.audience != Audience.ANYBODY:
        raise Refused("is_sensitive", _("This is only for questionnaires that anybody may answer."))
    if question.kind not in (*CHOICES, Kind.YES_NO) or question.has_other or question.is_required:
        said = _("A sensitive question is only counted: make it optional, with options or yes and no, and no “other”.")
        raise Refused("is_sensitive", said)


def _check_scale(question: Question) -> None:
    points = question.points
    is_whole = all(one is None or one == int(one) for one in (question.minimum, question.maximum))
    if not is_whole or not 2 <= points.stop - points.start <= MOST_POINTS:
        said = _("A scale has from 2 to %(n)s whole numbers, such as 1 to 5 or 0 to 10.")
        raise Refused("maximum", said % {"n": MOST_POINTS})
    question.minimum, question.maximum, question.decimals = Decimal(points[0]), Decimal(points[-1]), 0
    question.options = [{"code": str(one["code"]), "label": one["label"]} for one in question.options]
    if outside := [code for code in question.labels if code not in question.offered]:
        raise Refused("options", _("The scale has no point %(n)s.") % {"n": outside[0]})


def _check_rows(question: Question) -> None:
    if question.kind != Kind.MATRIX:
        question.rows = []
        return
    codes = [one["code"] for one in question.rows]
    if not 1 <= len(codes) <= MOST_ROWS:
        raise Refused("rows", _("Write from 1 to %(n)s rows, one on each line.") % {"n": MOST_ROWS})
    if len(set(codes)) != len(codes):
        raise Refused("rows", _("Two rows say the same: write each once."))
    _check_codes("rows", codes)


def _check_codes(field: str, codes: Iterable[str]) -> None:
    for code in codes:
        if not code or ":" in code:
            raise Refused(field, _("“%(code)s” cannot be a code: write it without a colon.") % {"code": code})


def _free_code(said: str, taken: Any) -> str:
    """Make a code from some words, unlike any other of the version."""
    code = slugify(said)[:40].strip("-") or ids.public_id()
    used = set(taken.values_list("code", flat=True))
    return code if code not in used else f"{code}-{ids.public_id()}"[:LONGEST_CODE]
