"""The canonical JSON of a version and of a response: what their hashes are computed over."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from tequio.kit.event import json_value
from tequio.questionnaires.models import Answer, Question, Response, Section, Version

# What a new version copies, and what the document holds, in this order.
SECTION_FIELDS = ("code", "heading", "title", "help")
QUESTION_FIELDS = (
    "code",
    "kind",
    "text",
    "help",
    "is_required",
    "max_length",
    "unit",
    "minimum",
    "maximum",
    "decimals",
    "options",
    "has_other",
    "shown_if",
)
# Left out where they are empty, so that what the first release published keeps its bytes.
LATER_SECTION_FIELDS = ("shown_if", "translations")
LATER_QUESTION_FIELDS = ("rows", "translations", "is_sensitive")


def version_document(version: Version, sections: Iterable[Section]) -> dict[str, Any]:
    """Return all that a version asks; `sections` come with their questions."""
    return {
        "type": "questionnaire",
        "id": version.questionnaire.urn,
        "title": version.questionnaire.title,
        "version": version.number,
        "sections": [_section_document(one) for one in sections],
    } | _later_fields(version, ("languages",))


def response_document(response: Response, answers: Iterable[Answer]) -> dict[str, Any]:
    """Return what was answered, with the words in which it was asked."""
    return {
        "type": "response",
        "id": response.urn,
        "questionnaire": response.version.questionnaire.urn,
        "version": response.version.number,
        "text": response.version.sha256,
        "institution": response.institution.urn if response.institution else None,
        "answers": [
            {
                "code": one.question.code,
                "question": response.question_text(one.question),
                "value": json_value(one.answer_value),
            }
            | ({"other": one.text} if one.choices and one.text else {})
            for one in answers
        ],
    }


def _section_document(section: Section) -> dict[str, Any]:
    said = {name: getattr(section, name) for name in SECTION_FIELDS} | _later_fields(section, LATER_SECTION_FIELDS)
    return said | {"questions": [_question_document(one) for one in section.questions.all()]}


def _question_document(question: Question) -> dict[str, Any]:
    said = {name: json_value(getattr(question, name)) for name in QUESTION_FIELDS}
    return said | _later_fields(question, LATER_QUESTION_FIELDS)


def _later_fields(row: Version | Section | Question, names: Iterable[str]) -> dict[str, Any]:
    return {name: getattr(row, name) for name in names if getattr(row, name)}
