"""When two responses look like one that was sent twice. Equal boxes alone never say so: honest people agree."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Sequence

from tequio.kit.words import strip_accents
from tequio.questionnaires import queries
from tequio.questionnaires.models import Answer, Response
from tequio.questionnaires.vocab import OWN_WORDS, TEXTS, Audience


def take_fingerprint(response: Response, answers: Sequence[Answer], origin: str) -> str:
    """Return what a response shares with its probable duplicates; nothing where there could be no sign of one.

    An institution answers once, whatever it says. Of people, all that they said must be equal, and besides hold a name
    or a sentence of their own, or come from one `origin`.
    """
    questionnaire = response.version.questionnaire
    if response.institution is not None:
        # Indicator formats ask the same institution again and again.
        if questionnaire.audience == Audience.ASKED and queries.owner_of(questionnaire) is None:
            return ""
        return _hash_parts(questionnaire.public_id, response.institution.current_id)
    if questionnaire.audience == Audience.ASKED and response.name:
        return _hash_parts(questionnaire.public_id, _flatten_text(response.name))
    longest = max((len(one.text.split()) for one in answers if one.question.kind in TEXTS), default=0)
    is_telling = bool(response.name) or longest >= OWN_WORDS
    if not (is_telling or origin):
        return ""
    said = sorted((one.question.code, _flatten_text(str(one.answer_value)), _flatten_text(one.text)) for one in answers)
    # The empty place keeps fingerprints equal to those that earlier releases stored.
    person = (_flatten_text(response.name), response.sector, response.sex, response.municipality, "")
    return _hash_parts(questionnaire.public_id, said, person, "" if is_telling else origin)


def _flatten_text(text: str) -> str:
    return " ".join(strip_accents(text).split()).rstrip(".")


def _hash_parts(*parts: object) -> str:
    return hashlib.sha256(json.dumps(parts).encode()).hexdigest()
