"""Lines as the options or rows of a question. Each is known by its code, whatever its words come to be."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from difflib import get_close_matches
from itertools import chain, count
from typing import Any

from django import forms
from django.utils.text import slugify
from django.utils.translation import gettext as _

from tequio.kit import text as words
from tequio.kit.canonical import hash_text
from tequio.questionnaires.vocab import JOINS, MOST_OPTIONS, OTHER

NEW = ":new"  # no line gets such a code
_ALIKE = 0.8  # by difflib: a slip or two in a word of ten letters
_MOST_RADIOS = 5


def split_lines(typed: str) -> list[str]:
    """Return the lines that say something."""
    return [line for line in map(words.tidy, typed.splitlines()) if line]


class Lines:
    """What was typed in the box `name`, held against what the `draft` says and what was `published`, newest first."""

    def __init__(
        self,
        name: str,
        typed: str,
        draft: Sequence[Mapping[str, Any]],
        published: Sequence[Sequence[Mapping[str, Any]]],
    ) -> None:
        self.name, self.draft = name, draft
        self.lines = split_lines(typed)[: MOST_OPTIONS + 1]  # one too many is enough to be refused
        self.versions = [{one["code"] for one in listed} for listed in published]
        self.known: dict[str, str] = {}
        for one in chain(draft, *published):
            self.known.setdefault(one["code"], one["label"])
        self.codes = self._match_words()
        recent = {one["code"] for one in chain(draft, *published[:1])} - set(self.codes.values())
        self.gone = {code: label for code, label in self.known.items() if code in recent}
        # Each line that may be one that is gone, in other words: by the name of the field that asks.
        doubtful = (line for line in self.lines if self.gone and line not in self.codes)
        self.doubts = {f"{name}_is_{hash_text(line)[:8]}": line for line in doubtful}

    def guess_answers(self) -> dict[str, str]:
        """Answer each doubt: a line is the one that reads almost the same, or else new."""
        left, answers = {words.fold(label): code for code, label in self.gone.items()}, {}
        for name, line in self.doubts.items():
            near = get_close_matches(words.fold(line), left, n=1, cutoff=_ALIKE)
            answers[name] = left.pop(near[0]) if near else NEW
        return answers

    def ask_doubts(self) -> Iterator[tuple[str, forms.Field]]:
        """Yield the field that asks of each doubt."""
        same = _("“%(label)s” in other words: their answers are added up, and the results say how it read before")
        choices = [(code, same % {"label": label}) for code, label in self.gone.items()]
        choices.append((NEW, _("Something new: it is counted apart")))
        widget = forms.RadioSelect if len(choices) <= _MOST_RADIOS else forms.Select
        for name, line in self.doubts.items():
            yield (
                name,
                forms.ChoiceField(label=_("What is “%(label)s”?") % {"label": line}, choices=choices, widget=widget),
            )

    def ask_joins(self) -> Iterator[tuple[str, forms.Field]]:
        """Yield a field for each that the draft lacks: it may count with one that never stood beside it."""
        joined = {code: one["code"] for one in self.draft for code in one.get(JOINS, ())}
        offered = {one["code"]: one["label"] for one in self.draft}
        for code, label in self.known.items():
            beside = {code}.union(*(codes for codes in self.versions if code in codes))
            choices = [
                (to, _("With “%(label)s”") % {"label": said}) for to, said in offered.items() if to not in beside
            ]
            if code not in offered and choices:
                asked = _("“%(label)s” is no longer offered. How do the results count it?") % {"label": label}
                field = forms.ChoiceField(label=asked, choices=[("", _("Apart")), *choices], required=False)
                field.initial = joined.get(code, "")
                yield self._name_join(code), field

    def list_coded(self, answers: Mapping[str, Any]) -> list[dict[str, Any]]:
        """Return the lines as a question keeps them, given the answers to both kinds of field."""
        codes = self.codes | {
            line: answers[name] for name, line in self.doubts.items() if answers.get(name) in self.gone
        }
        for line in self.lines:
            if line not in codes:
                stem, taken = slugify(line)[:40] or "o", {OTHER, *codes.values(), *self.known}
                twins = [code for label, code in codes.items() if label.casefold().split() == line.casefold().split()]
                free = (code for code in chain([stem], (f"{stem}-{n}" for n in count(2))) if code not in taken)
                codes[line] = next(chain(twins, free))  # two with one code are refused
        joins: dict[str | None, list[str]] = {}
        for code in sorted(self.known.keys() - codes.values()):
            joins.setdefault(answers.get(self._name_join(code)), []).append(code)
        return [
            {"code": code, "label": line} | ({JOINS: joins[code]} if code in joins else {})
            for line in self.lines
            for code in [codes[line]]
        ]

    def _name_join(self, code: str) -> str:
        return f"{self.name}_with_{hash_text(code)[:8]}"

    def _match_words(self) -> dict[str, str]:
        """Give a line the code that it had, though its case or accents were mended."""
        known = list(reversed(self.known.items()))  # of two with the same words, the newer
        codes = {label: code for code, label in known if label in self.lines}
        mended = {words.fold(label): code for code, label in known if label not in codes}
        for line in self.lines:
            if line not in codes and words.fold(line) in mended:
                codes[line] = mended.pop(words.fold(line))
        return codes
