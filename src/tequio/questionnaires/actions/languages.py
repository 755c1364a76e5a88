"""The languages of a version that nobody has published yet, and its words in each."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.questionnaires import conditions, languages, policies, queries
from tequio.questionnaires.actions import _wording
from tequio.questionnaires.actions.questions import describe_change, lock_version
from tequio.questionnaires.models import Question, Section, Version
from tequio.questionnaires.vocab import USUAL_LANGUAGE
from tequio.record.actions import audit


@transaction.atomic
def add_language(
    *, version: Version, code: str, name: str, first: Mapping[str, str] | None = None, actor: Actor, at: datetime
) -> Version:
    """Offer a version in one more language; `first` is the one that it is written in, if it names none yet."""
    version = lock_version(version)
    require(policies.can_edit_version(actor, version))
    known = version.languages or [first or USUAL_LANGUAGE]
    version.languages = _wording.tidy_languages([*known, {"code": code, "name": name}])
    version.save(update_fields=["languages"])
    audit(describe_change(version, name), actor=actor, at=at)
    return version


@transaction.atomic
def remove_language(*, version: Version, code: str, actor: Actor, at: datetime) -> Version:
    """Take a later language from a version, with all that was translated to it."""
    version = lock_version(version)
    require(policies.can_edit_version(actor, version))
    gone = _find_later_language(version, code)
    left = [one for one in version.languages if one != gone]
    version.languages = left if len(left) > 1 else []  # so that the first can be said anew
    version.save(update_fields=["languages"])
    parts = conditions.list_parts(queries.sections_of(version))
    _save_translations([one for one in parts if one.translations.pop(code, None)])
    audit(describe_change(version, gone["name"]), actor=actor, at=at)
    return version


@transaction.atomic
def translate_version(*, version: Version, code: str, texts: Mapping[str, str], actor: Actor, at: datetime) -> Version:
    """Keep translations to a later language, by the keys of their pieces, or `title` and `purpose`.

    What `texts` does not name stays as it is; what it leaves empty is forgotten.
    """
    version = lock_version(version)
    require(policies.can_edit_version(actor, version))
    language = _find_later_language(version, code)
    typed = {key: _wording.tidy_words(text, key) for key, text in texts.items()}
    language |= {key: typed[key] for key in ("title", "purpose") if key in typed}
    version.languages = _wording.tidy_languages(version.languages)
    version.save(update_fields=["languages"])
    changed = []
    for part in conditions.list_parts(queries.sections_of(version)):
        said = languages.gather_words((one, typed.get(one.key, one.read(code))) for one in languages.pieces_of(part))
        if said != part.translations.pop(code, {}):
            part.translations |= {code: said} if said else {}
            changed.append(part)
    _save_translations(changed)
    audit(describe_change(version, language["name"]), actor=actor, at=at)
    return version


def _find_later_language(version: Version, code: str) -> dict[str, str]:
    for one in version.languages[1:]:
        if one["code"] == code:
            found: dict[str, str] = one
            return found
    raise Refused(None, _("This version is not translated to that language."))


def _save_translations(parts: Sequence[Section | Question]) -> None:
    Section.objects.bulk_update([one for one in parts if isinstance(one, Section)], ["translations"])
    Question.objects.bulk_update([one for one in parts if isinstance(one, Question)], ["translations"])
