"""Sensitive answers: asked with express consent, and read only as counts (decision 0032)."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from django import forms
from django.utils.html import escape
from django.utils.translation import gettext_lazy as _

from tequio.kit.text import tidy
from tequio.people.models import SensitiveCount
from tequio.people.queries.heard import Balance, Side, weigh_overlapping
from tequio.people.vocab import SENSITIVE, SENSITIVE_CONSENT, PriorityGroup, Trait

NO_CONSENT = _("Tick this box to give your consent, or leave those answers empty.")
_APART = _(
    "These answers are sensitive personal data, and giving them is voluntary. They are only added to a count, apart "
    "from names and from all other answers. That is why nobody can see, correct or withdraw them afterwards."
)


@dataclass(frozen=True)
class SensitiveQuestion:
    """A closed question whose answers are only counted. Its `options` are labels by their code."""

    code: str
    text: Any
    options: Mapping[str, Any]
    is_multiple: bool = True
    help: str = ""

    @property
    def field_name(self) -> str:
        return SENSITIVE + self.code


GROUPS_QUESTION = SensitiveQuestion(
    Trait.GROUPS.value, _("Are you part of any of these groups?"), dict(PriorityGroup.choices)
)


class Checkbox(forms.CheckboxInput):
    """The box of a consent. Templates lay a field out by the name of this class."""

    def __init__(self, name: str, guarded: Mapping[str, str]) -> None:
        super().__init__()
        self.name, self.guarded = name, guarded

    def value_from_datadict(self, data: Mapping[str, Any], files: Any, name: str) -> Any:
        """Return None where it is not ticked and something that it guards was said."""
        if super().value_from_datadict(data, files, name):
            return True
        prefix = name.removesuffix(self.name)
        read: Callable[[str], Any] = getattr(data, "getlist", lambda key: [data.get(key)])
        said = ((tidy(str(one or "")), kept) for field, kept in self.guarded.items() for one in read(prefix + field))
        return None if any(text not in ("", kept) for text, kept in said) else False


class ConsentField(forms.BooleanField):
    """An unticked box, without which its form refuses what is said in the fields that it guards.

    `name` is its own in the form. `guarded` has those of the fields, each with what it holds by an earlier consent.
    """

    def __init__(self, name: str, guarded: Mapping[str, str], **words: Any) -> None:
        super().__init__(required=False, widget=Checkbox(name, guarded), **words)

    def clean(self, value: Any) -> bool:
        if value is None:
            raise forms.ValidationError(NO_CONSENT)
        return bool(value)


def sensitive_fields(questions: Sequence[SensitiveQuestion], *, is_typed_in: bool = False) -> dict[str, forms.Field]:
    """Return the fields of some questions, and last the box of their consent; staff may type them in for somebody."""
    fields = {one.field_name: _build_field(one) for one in questions}
    if not fields:
        return fields
    own = _("I expressly consent to these sensitive answers being counted")
    label = _("The person expressly consented to these sensitive answers being counted") if is_typed_in else own
    consent = ConsentField(SENSITIVE_CONSENT, dict.fromkeys(fields, ""), label=label, help_text=_APART)
    return fields | {SENSITIVE_CONSENT: consent}


def ask_to_switch_groups() -> forms.BooleanField:
    """Return the field `asks_groups`, by which an organiser switches the question on."""
    return forms.BooleanField(
        label=_("Ask people whether they belong to a priority group"),
        help_text=_(
            "Such as indigenous origin, disability or HIV: sensitive personal data. Ask only if you need it. Each "
            "person must consent, and only the counts are kept: you will not see who said what."
        ),
        required=False,
    )


def ask_needs_consent(kept: str = "", *, is_typed_in: bool = False) -> ConsentField:
    """Return the field `needs_consent`, for the support that is asked for in `needs`: that must keep its name."""
    own = _("I expressly consent to the organisers keeping and reading this request")
    return ConsentField(
        "needs_consent",
        {"needs": kept},
        label=_("The person expressly consented to this request being kept") if is_typed_in else own,
        help_text=_(
            "Only if support is asked for. It can reveal health or a disability, which is sensitive personal data. "
            "It is kept with the name, so that the support can be given, and is erased on cancelling."
        ),
    )


def add_sensitive(
    balance: Balance,
    subject: str,
    questions: Sequence[SensitiveQuestion] = (GROUPS_QUESTION,),
    *,
    tell: Callable[[str, int], int | None] | None = None,
) -> Balance:
    """Add to a balance what was counted apart at the thing of an urn. `tell` rounds counts that may still grow."""
    counted = {one.question: one for one in SensitiveCount.objects.filter(subject=subject, people__gt=0)}
    sides = list(balance.sides)
    for question in questions if balance.total >= balance.least else ():
        if found := counted.get(question.code):
            title = Trait.GROUPS.label if question is GROUPS_QUESTION else question.text
            heard = {code: found.counts.get(code, 0) for code in question.options}
            shares = weigh_overlapping(
                question.code, question.options, heard, found.people, balance.population, balance.least, tell
            )
            sides.append(Side(question.code, str(title), shares, None, found.people, tell is not None))
    return replace(balance, sides=sides)


def _build_field(question: SensitiveQuestion) -> forms.Field:
    said: dict[str, Any] = {"label": question.text, "help_text": escape(question.help), "required": False}
    choices = list(question.options.items())
    if question.is_multiple:
        return forms.MultipleChoiceField(choices=choices, widget=forms.CheckboxSelectMultiple, **said)
    return forms.ChoiceField(choices=[("", _("I prefer not to say")), *choices], **said)
