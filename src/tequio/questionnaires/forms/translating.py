"""What coordination writes of languages: one more of them, and a version's words in it."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from django import forms
from django.forms import BoundField
from django.utils.translation import gettext_lazy as _

from tequio.kit import text as words
from tequio.questionnaires import conditions, languages
from tequio.questionnaires.models import Question, Section, Version
from tequio.questionnaires.vocab import KNOWN_LANGUAGES, PLACEHOLDER, USUAL_LANGUAGE
from tequio.web.forms import RefusableForm

_LONGEST_LINE = 60  # characters of an original whose translation is typed in one line
_PIECES = {"help": _("Help"), "heading": _("Heading above it"), "options": _("Option"), "rows": _("Row")}


class LanguageForm(RefusableForm):
    """One more language; and, the first time, the one that the questions are written in."""

    first = forms.ChoiceField(label=_("The questions are written in"), choices=list(KNOWN_LANGUAGES.items()))
    known = forms.ChoiceField(
        label=_("Offer it also in"),
        choices=[("", _("Another, which I write below")), *KNOWN_LANGUAGES.items()],
        required=False,
    )
    name = forms.CharField(
        label=_("Name of the language"), help_text=_("As those who speak it call it."), max_length=60, required=False
    )
    code = forms.CharField(
        label=_("Code of the language"),
        help_text=_("Only for a language or a variant that is not in the list: its ISO 639 letters, such as nhe."),
        required=False,
    )

    def __init__(self, data: Any = None, *, version: Version) -> None:
        taken = {one["code"] for one in version.languages or [USUAL_LANGUAGE]}
        usual = next((code for code in KNOWN_LANGUAGES if code not in taken), "")
        super().__init__(data, initial={"first": USUAL_LANGUAGE["code"], "known": usual})
        self.fields["known"].is_needed = True  # type: ignore[attr-defined]
        if version.languages:
            del self.fields["first"]

    @property
    def arguments(self) -> dict[str, Any]:
        """The language, by what was typed before what was chosen."""
        said = self.cleaned_data
        code, first = said["code"] or said["known"], said.get("first")
        return {
            "code": code,
            "name": said["name"] or KNOWN_LANGUAGES.get(code.lower(), ""),
            "first": {"code": first, "name": KNOWN_LANGUAGES[first]} if first else None,
        }


@dataclass(frozen=True)
class Original:
    """Words to translate: what they are, and what stands for them so far. `opens`: a section or a question begins."""

    key: str
    what: Any
    text: str
    translated: str
    opens: bool


class TranslationForm(RefusableForm):
    """Some words of a version in another language. Only what was changed is kept, so that two can translate at once."""

    def __init__(self, data: Any = None, *, originals: Iterable[Original], language: str) -> None:
        self.originals = list(originals)
        super().__init__(data, initial={one.key: one.translated for one in self.originals})
        for one in self.originals:
            is_long = len(one.text) > _LONGEST_LINE or "\n" in one.text + one.translated
            attrs = {"lang": language}
            widget = forms.Textarea(attrs=attrs | {"rows": "2"}) if is_long else forms.TextInput(attrs=attrs)
            self.fields[one.key] = forms.CharField(label=one.text, required=False, widget=widget)

    def clean(self) -> dict[str, Any]:
        """Refuse a translation that loses a word in braces: it would ask of nobody in particular."""
        super().clean()
        for one in self.originals:
            typed = self.cleaned_data.get(one.key, "")
            lost = [found[0] for found in PLACEHOLDER.finditer(one.text) if found[0] not in typed]
            if typed and lost:
                self.add_error(one.key, _("Keep %(word)s as it is: it is filled in later.") % {"word": lost[0]})
        return self.cleaned_data

    @property
    def arguments(self) -> dict[str, Any]:
        """What differs from what the page held when it was opened."""
        typed = self.cleaned_data.items()
        return {"texts": {key: text for key, text in typed if words.tidy(text) != words.tidy(self._read_before(key))}}

    def list_rows(self) -> list[tuple[Original, BoundField, str]]:
        """Return each original with its box, and what the box held at first."""
        return [(one, self[one.key], self._read_before(one.key)) for one in self.originals]

    def _read_before(self, key: str) -> str:
        return str(self.data.get(f"was.{key}", self.initial[key]))


def list_originals(version: Version, sections: Sequence[Section], language: str) -> list[Original]:
    """Return all the words of a version that a language needs, in the order in which they are read."""
    own = next(one for one in version.languages if one["code"] == language)
    found = [
        Original(name, what, text, own.get(name, ""), opens=False)
        for name, what in (("title", _("Title")), ("purpose", _("What it is for")))
        if (text := getattr(version.questionnaire, name))
    ]
    numbers = {code: number for number, (code, _tree) in enumerate(conditions.list_gates(sections), start=1)}
    last = None
    for piece in languages.list_pieces(sections, language):
        part = piece.part
        whose = _("Question %(n)s") % {"n": numbers[part.code]} if isinstance(part, Question) else _("Section")
        what = f"{whose} · {_PIECES[piece.name]}" if piece.name in _PIECES else whose
        found.append(Original(piece.key, what, piece.original, piece.read(language), opens=part is not last))
        last = part
    return found
