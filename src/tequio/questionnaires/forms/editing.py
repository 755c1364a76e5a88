"""What coordination writes: the questionnaire, its sections, its questions."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from copy import copy
from typing import Any

from django import forms
from django.forms import BoundField
from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from tequio.kit.policy import Refused
from tequio.questionnaires.forms.options import NEW, Lines, split_lines
from tequio.questionnaires.models import Question, Section
from tequio.questionnaires.vocab import (
    CHOICES,
    MOST_OPTIONS,
    NUMBERS,
    TEXTS,
    USUAL_SCALE,
    WITH_OPTIONS,
    Audience,
    Kind,
)
from tequio.web.fields import NumberField, list_box
from tequio.web.forms import RefusableForm, ValuesForm

_FEW = forms.Textarea(attrs={"rows": 3})
# What the questionnaires of other rooms use: not to be chosen by hand.
_AUDIENCES = [(one.value, one.label) for one in Audience if one != Audience.ASKED]
_POINT = re.compile(r"(-?[0-9]{1,4}) *[-–=:.)\s] *(\S.*)")
# The kinds that each limit of a question is for.
_KINDS_OF: dict[str, Collection[str]] = {
    "max_length": TEXTS,
    **dict.fromkeys(("unit", "minimum", "maximum", "decimals"), NUMBERS),
    "rows": [Kind.MATRIX],
    "options": WITH_OPTIONS - {Kind.SCALE},
    "has_other": CHOICES,
    "places": [Kind.RANKING],
    **dict.fromkeys(("lowest", "highest", "points"), (Kind.SCALE,)),
}
_SAID_IN: dict[tuple[str, str | None], str] = {
    (Kind.RANKING, "maximum"): "places",
    (Kind.SCALE, "maximum"): "highest",
    (Kind.SCALE, "options"): "points",
}


class QuestionnaireForm(ValuesForm):
    """A questionnaire."""

    title = forms.CharField(label=_("Title"), max_length=200)
    purpose = forms.CharField(
        label=_("What it is for"), help_text=_("Whoever answers reads this first."), widget=_FEW, required=False
    )
    audience = forms.ChoiceField(
        label=pgettext_lazy("questionnaire", "Who responds"), choices=_AUDIENCES, widget=forms.RadioSelect
    )
    is_public = forms.BooleanField(
        label=_("What institutions answer is public"),
        help_text=_("What visitors write is only read by the coordination."),
        required=False,
    )


class SectionForm(ValuesForm):
    """A section."""

    title = forms.CharField(label=_("Title"), max_length=200)
    heading = forms.CharField(
        label=_("Heading above it"),
        help_text=_("Consecutive sections with the same heading appear together under it."),
        max_length=160,
        required=False,
    )
    help = forms.CharField(label=_("Explanation"), widget=_FEW, required=False)

    def __init__(self, data: Any = None, *, section: Section | None = None) -> None:
        names = ("title", "heading", "help")
        super().__init__(data, initial={name: getattr(section, name) for name in names} if section else {})


class QuestionForm(ValuesForm):
    """A question with the limits of its kind; limits of other kinds say nothing."""

    text = forms.CharField(
        label=_("Question"),
        help_text=_("A word in braces, such as {institution}, is filled with the name of whoever answers."),
        widget=_FEW,
        max_length=2000,
    )
    kind = forms.ChoiceField(label=_("Type of answer"), choices=Kind.choices)
    help = forms.CharField(label=_("Help"), widget=_FEW, required=False, max_length=2000)
    is_required = forms.BooleanField(label=_("An answer is required"), required=False)
    is_sensitive = forms.BooleanField(
        label=_("It asks for sensitive data of whoever answers"),
        help_text=_(
            "Health, ethnic origin, beliefs, political opinions or sexual orientation. It is asked of everybody at the "
            "end, with express consent. Only its counts are kept, and they are shown under “Who was heard”."
        ),
        required=False,
    )
    max_length = NumberField(
        label=_("Text: maximum characters"), required=False, min_value=1, max_value=100_000, is_whole=True
    )
    unit = forms.CharField(
        label=_("Number: unit"), help_text=_("Such as people, requests, MXN."), max_length=60, required=False
    )
    minimum = NumberField(label=_("Number: minimum"), required=False, max_digits=18, decimal_places=4)
    maximum = NumberField(label=_("Number: maximum"), required=False, max_digits=18, decimal_places=4)
    decimals = NumberField(label=_("Number: decimals"), required=False, min_value=0, max_value=4, is_whole=True)
    rows = forms.CharField(label=_("Several rows: one on each line"), required=False, widget=list_box(6))
    options = forms.CharField(label=_("Options: one on each line"), required=False, widget=list_box(6))
    has_other = forms.BooleanField(label=_("Options: another answer can be written"), required=False)
    places = NumberField(
        label=_("Ranking: how many positions"),
        help_text=_("3 asks for the first three. Empty: all the options."),
        required=False,
        min_value=1,
        max_value=MOST_OPTIONS,
        is_whole=True,
    )
    lowest = NumberField(label=_("Scale: from"), required=False, min_value=-1000, max_value=1000, is_whole=True)
    highest = NumberField(label=_("Scale: to"), required=False, min_value=-1000, max_value=1000, is_whole=True)
    points = forms.CharField(
        label=_("Scale: what its numbers mean"),
        help_text=_("One on each line, as “1 = Not at all”. Two lines without numbers name its two ends."),
        required=False,
        widget=list_box(4),
    )

    def __init__(
        self, data: Any = None, *, question: Question | None = None, published: Sequence[Question] = ()
    ) -> None:
        """`published` is the question in earlier versions, the newest first: of their options nothing is guessed."""
        self.question = question
        ends = dict(zip(("lowest", "highest"), USUAL_SCALE, strict=True))
        super().__init__(data, initial=ends | (_initial_values(question) if question else {}))
        draft = question if question and question.kind != Kind.SCALE else Question()
        same = [one for one in published if one.kind == draft.kind == self["kind"].value()]
        self.boxes = {
            name: Lines(name, self[name].value() or "", getattr(draft, name), [getattr(one, name) for one in same])
            for name in ("rows", "options")
        }
        guessed = {name: code for box in self.boxes.values() for name, code in box.guess_answers().items()}
        self.has_doubts = bool(same) and any(name not in self.data for name in guessed)
        self.answers = guessed | (dict(self.data.items()) if same else {})
        if same:
            self._ask_about_lines(guessed)

    def _ask_about_lines(self, guessed: Mapping[str, str]) -> None:
        """Put the doubts first, each with its guess, and under each box how to count what it no longer has."""
        fields = {name: field for box in self.boxes.values() for name, field in box.ask_doubts() if self.is_bound}
        for name, field in self.fields.items():
            fields[name] = field
            fields.update(self.boxes[name].ask_joins() if name in self.boxes else ())
        self.fields, self.data = fields, copy(self.data)
        for name, code in guessed.items():
            self.data.setdefault(name, code)  # type: ignore[attr-defined]

    def clean_decimals(self) -> int:
        """Nothing means none."""
        return self.cleaned_data["decimals"] or 0

    def clean_options(self) -> list[dict[str, str]]:
        """Give each line a code; an option that was there keeps its own, so that answers compare."""
        return self.boxes["options"].list_coded(self.answers)

    def clean_rows(self) -> list[dict[str, str]]:
        """As with options."""
        return self.boxes["rows"].list_coded(self.answers)

    def clean(self) -> dict[str, Any]:
        """Put what a scale or a ranking says where a question keeps it."""
        super().clean()
        said = self.cleaned_data
        if self.has_doubts:
            self.error_title = gettext("Nothing was saved yet: confirm this first.")
            self.add_error(None, _("This question is published with other words. Say what each changed line is."))
        for box in self.boxes.values():
            chosen = [said[name] for name in box.doubts if said.get(name, NEW) != NEW]
            if len(set(chosen)) < len(chosen):
                self.add_error(box.name, _("Two lines cannot both take the place of the same one."))
        if said.get("kind") == Kind.RANKING:
            said |= {"minimum": None, "maximum": said.get("places"), "unit": ""}
        if said.get("kind") == Kind.SCALE and not self.errors:
            given = zip((said["lowest"], said["highest"]), USUAL_SCALE, strict=True)
            least, most = (usual if typed is None else typed for typed, usual in given)
            labels = _read_points(said["points"], range(least, most + 1))
            if labels is None:
                self.add_error("points", _("Begin each line with its number, as “1 = Not at all”."))
            said |= {"minimum": least, "maximum": most, "options": labels, "unit": ""}
        return said

    def refuse(self, refusal: Refused) -> None:
        """Put a refusal beside the field in which this kind of question says it."""
        field = _SAID_IN.get((self.cleaned_data.get("kind", ""), refusal.field), refusal.field)
        super().refuse(Refused(field, refusal.reason))

    def list_groups(self) -> list[tuple[BoundField, str]]:
        """Return each field with the kinds that it is for; nothing, if it is for all."""
        return [(field, " ".join(sorted(_KINDS_OF.get(field.name, ())))) for field in self]


class RewordingForm(ValuesForm):
    """The words of a published question. Each option has a field of its own, so none is taken for another."""

    text = forms.CharField(label=_("Question"), widget=_FEW, max_length=2000)
    help = forms.CharField(label=_("Help"), widget=_FEW, required=False, max_length=2000)

    def __init__(self, data: Any = None, *, words: Mapping[str, str]) -> None:
        super().__init__(data, initial=dict(words))
        for name, said in words.items():
            label = _("Row “%(label)s”") if name.startswith("rows:") else _("Option “%(label)s”")
            self.fields.setdefault(name, forms.CharField(label=label % {"label": said}, max_length=2000))


class PlaceForm(RefusableForm):
    """Where something goes in its list."""

    place = NumberField(label=_("Place in the list"), min_value=1, is_whole=True)


def _initial_values(question: Question) -> dict[str, Any]:
    same = ("text", "kind", "help", "is_required", "is_sensitive", "max_length", "unit", "decimals", "has_other")
    values = {name: getattr(question, name) for name in same}
    if question.kind == Kind.SCALE:
        points = "\n".join(f"{code} = {label}" for code, label in question.labels.items())
        return values | {"lowest": question.points[0], "highest": question.points[-1], "points": points}
    for name in ("minimum", "maximum"):
        value = getattr(question, name)
        values[_SAID_IN.get((question.kind, name), name)] = None if value is None else format(value.normalize(), "f")
    return values | {"options": "\n".join(question.labels.values()), "rows": "\n".join(question.row_labels.values())}


def _read_points(typed: str, points: range) -> list[dict[str, str]] | None:
    """Read lines that begin with their number, or name both ends, or every point; None for anything else."""
    lines = split_lines(typed)
    numbered = [found for line in lines if (found := _POINT.fullmatch(line))]
    if len(numbered) == len(lines):
        return [{"code": str(int(found[1])), "label": found[2]} for found in numbered]
    named = (points[0], points[-1]) if len(lines) == 2 and points else points
    if numbered or len(named) != len(lines):
        return None
    return [{"code": str(point), "label": line} for point, line in zip(named, lines, strict=True)]
