"""What coordination writes of a condition: which earlier question it looks at, and what it asks of its answer."""

from __future__ import annotations

from collections.abc import Iterable
from copy import copy
from typing import Any

from django import forms
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _

from tequio.kit.policy import Refused
from tequio.questionnaires import checks, conditions
from tequio.questionnaires.models import Question
from tequio.questionnaires.vocab import DATES, SITE_OPTIONS, Kind, Op
from tequio.web.forms import RefusableForm

_NOT = "not-"
_TESTS = dict(Op.choices) | {
    Op.IS_NOT: _("is not, or was left unanswered"),
    _NOT + Op.HAS: _("does not include"),
    _NOT + Op.ANSWERED: _("has no answer"),
}
_TESTS_OF_DAYS = {Op.LT: _("is before"), Op.LE: _("is on or before"), Op.GT: _("is after"), Op.GE: _("is on or after")}


class EarlierForm(forms.Form):
    """Which of the earlier questions a new rule looks at."""

    pregunta = forms.ChoiceField(label=_("It depends on the answer to"))

    def __init__(self, data: Any = None, *, earlier: Iterable[Question]) -> None:
        super().__init__(data)
        self.earlier = {one.code: one for one in earlier}
        numbered = enumerate(self.earlier.values(), start=1)
        choices = [(one.code, f"{number}. {Truncator(one.text).chars(90)}") for number, one in numbered]
        self.fields["pregunta"] = forms.ChoiceField(label=self.fields["pregunta"].label, choices=choices)
        self.initial = {"pregunta": choices[-1][0]} if choices else {}

    @property
    def question(self) -> Question | None:
        """The one that was chosen."""
        return self.earlier[self.cleaned_data["pregunta"]] if self.is_valid() else None


class RuleForm(RefusableForm):
    """What a rule asks of the answer to one question."""

    def __init__(self, data: Any = None, *, question: Question) -> None:
        ops = conditions.OPS[question.kind]
        super().__init__(data, initial={"test": ops[0]})
        self.question = question
        named = _TESTS | (_TESTS_OF_DAYS if question.kind in DATES else {})
        tests = [(test, named[test]) for op in ops for test in (op, _NOT + op) if test in named]
        self.fields["test"] = forms.ChoiceField(label=_("That question"), choices=tests, widget=forms.RadioSelect)
        if len(ops) > 1:
            self.fields["value"] = _build_value_field(question)

    def clean(self) -> dict[str, Any]:
        """Make the rule, with its value read as an answer to that question is."""
        super().clean()
        if self.errors:
            return self.cleaned_data
        test = self.cleaned_data["test"]
        leaf: dict[str, Any] = {"code": self.question.code, "op": test.removeprefix(_NOT)}
        if leaf["op"] != Op.ANSWERED:
            try:
                leaf["value"] = self._read_value(self.cleaned_data["value"])
            except Refused as no:
                self.add_error("value", no.reason)
        return self.cleaned_data | {"rule": {"not": leaf} if test.startswith(_NOT) else leaf}

    def _read_value(self, typed: str) -> Any:
        if self.question.offered and typed:
            return typed
        # A rule may name a number that is no answer: more than 0, where the least is 1.
        unbounded = copy(self.question)
        unbounded.minimum = unbounded.maximum = None
        value = checks.read(unbounded, checks.Given(text=typed)) if typed else None
        if value is None:
            raise Refused("value", _("Say with which answer it is compared."))
        return value.as_answer(self.question).answer_value


def _build_value_field(question: Question) -> forms.Field:
    said: dict[str, Any] = {"label": _("This answer"), "required": False}
    said["help_text"] = _("Not needed to ask only whether it has an answer.")
    labels = SITE_OPTIONS | question.labels
    choices: list[Any] = [(code, labels.get(code, "")) for code in question.offered]
    if question.kind == Kind.SCALE:
        choices = [(code, f"{code} {label}".strip()) for code, label in choices]
    if question.kind == Kind.MATRIX:
        choices = [
            (f"{row}:{code}", f"{Truncator(words).chars(60)}: {label}")
            for row, words in question.row_labels.items()
            for code, label in choices
        ]
    field: forms.Field = (
        forms.ChoiceField(choices=[("", "–"), *choices], **said) if choices else forms.CharField(**said)
    )
    field.is_needed = True  # type: ignore[attr-defined]
    return field
