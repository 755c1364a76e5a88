"""What staff write about calls and their results."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from django import forms
from django.db.models import QuerySet
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.consultations import queries
from tequio.consultations.models import Consultation, Need
from tequio.consultations.vocab import (
    ANNOUNCED,
    COUNTED,
    LONGEST_QUOTATION,
    LONGEST_TEXT,
    LONGEST_TITLE,
    MOST_PEOPLE,
    Channel,
    Mechanism,
)
from tequio.kit.text import matches_search
from tequio.people.models import Jurisdiction
from tequio.people.queries import ask_to_switch_groups
from tequio.questionnaires.models import Answer
from tequio.questionnaires.vocab import CHOICES, TEXTS
from tequio.web.fields import DayInput, NumberField, list_box
from tequio.web.forms import RefusableForm, question_long_period, reason_field

_DAYS = ["%Y-%m-%d", "%d/%m/%Y"]


def _prose_field(label: Any, help_text: Any, *, required: bool = True) -> forms.CharField:
    box = forms.Textarea(attrs={"rows": 4})
    return forms.CharField(label=label, help_text=help_text, max_length=LONGEST_TEXT, widget=box, required=required)


class CallForm(RefusableForm):
    """What is asked, of whom, how and until when."""

    NEEDED = ("directions",)
    title = forms.CharField(
        label=_("What is asked"), help_text=_("One question, as you would ask it aloud."), max_length=LONGEST_TITLE
    )
    purpose = _prose_field(_("What it is for"), _("Say what will be decided with the answers."))
    audience = forms.CharField(label=_("Who is asked"), max_length=LONGEST_TITLE)
    opens_on = forms.DateField(label=_("First day"), widget=DayInput, input_formats=_DAYS)
    closes_on = forms.DateField(
        label=_("Last day"),
        help_text=_("It stays open until midnight at the end of this day, local time."),
        widget=DayInput,
        input_formats=_DAYS,
    )
    questionnaire: forms.ModelChoiceField[Any] = forms.ModelChoiceField(
        None,
        label=_("Questionnaire"),
        help_text=_("One that anybody may answer. It follows these dates; a draft is published with the consultation."),
        empty_label=_("None"),
        required=False,
    )
    takes_proposals = forms.BooleanField(label=_("People can make proposals and support them"), required=False)
    asks_groups = ask_to_switch_groups()
    channels = forms.MultipleChoiceField(
        label=_("Channels"), choices=Channel.choices, widget=forms.CheckboxSelectMultiple, initial=[Channel.WEB]
    )
    directions = _prose_field(
        _("How to take part without this site"),
        _("Where to go, and at what hours. Needed if it has no questionnaire and takes no proposals."),
        required=False,
    )
    population: forms.ModelChoiceField[Any] = forms.ModelChoiceField(
        None, label=_("Population it represents"), empty_label=_("That of the state or municipality"), required=False
    )
    invited = NumberField(
        label=_("How many people were invited"),
        help_text=_("The response rate is worked out against this number."),
        min_value=1,
        max_value=MOST_PEOPLE,
        is_whole=True,
        required=False,
    )

    def __init__(self, data: Any = None, *, jurisdiction: Jurisdiction, call: Consultation | None = None) -> None:
        super().__init__(data, initial={name: getattr(call, name) for name in self.base_fields} if call else None)
        fields: dict[str, Any] = self.fields
        fields["questionnaire"].queryset = queries.offer_questionnaires(jurisdiction, call)
        fields["asks_groups"].label = _("Ask whoever proposes or supports whether they belong to a priority group")
        fields["population"].queryset = jurisdiction.populations.all()
        if call:
            fields["revision"] = forms.IntegerField(widget=forms.HiddenInput, initial=call.revision)
        if call and call.is_public:
            for name in ANNOUNCED:
                del fields[name]
            fields["reason"] = reason_field()

    def clean(self) -> None:
        """Ask about a call that is unusually long."""
        question_long_period(self, since=self.cleaned_data.get("opens_on"))

    @property
    def arguments(self) -> dict[str, Any]:
        """What the call says; of one that is there already, which revision changes and why."""
        values = self.cleaned_data
        return {"values": values} | {name: values[name] for name in ("revision", "reason") if name in values}


class ExtensionForm(RefusableForm):
    """Until when a call goes on, and why."""

    closes_on = forms.DateField(label=_("New last day"), widget=DayInput, input_formats=_DAYS)
    reason = reason_field()


class FirstDayForm(RefusableForm):
    """On which day a public call begins after all, and why."""

    opens_on = forms.DateField(label=_("First day"), widget=DayInput, input_formats=_DAYS)
    reason = reason_field()


class NeedForm(RefusableForm):
    """A need, and where its mentions come from."""

    NEEDED = ("stated",)
    title = forms.CharField(
        label=_("Need"), help_text=_("A few words of your own, never those of one person."), max_length=LONGEST_TITLE
    )
    mechanism = forms.ChoiceField(
        label=_("Where its mentions come from"),
        choices=[one for one in Mechanism.choices if one[0] != Mechanism.CHOSEN],
    )
    stated = NumberField(
        label=_("How many people mentioned it"),
        help_text=_("Only if they were counted outside the questionnaire."),
        min_value=1,
        max_value=MOST_PEOPLE,
        is_whole=True,
        required=False,
    )

    def __init__(self, data: Any = None, *, need: Need | None = None) -> None:
        super().__init__(data, initial={"title": need.title, "stated": need.stated} if need else None)
        if need:
            del self.fields["mechanism"]
        if need and need.mechanism in COUNTED:
            del self.fields["stated"]


class JoinForm(RefusableForm):
    """What becomes of the answers of a need that is removed."""

    def __init__(self, data: Any = None, *, need: Need) -> None:
        super().__init__(data)
        if need.mechanism == Mechanism.CODED:
            self.fields["into"] = forms.ModelChoiceField(
                need.consultation.needs.filter(mechanism=Mechanism.CODED).exclude(pk=need.pk),
                label=_("Its answers go to this other need"),
                empty_label=pgettext_lazy("need", "None"),
                required=False,
            )


class OptionsForm(RefusableForm):
    """Which question's options are needs."""

    def __init__(self, data: Any = None, *, call: Consultation) -> None:
        super().__init__(data)
        self.offered = [(code, one.text) for code, one in queries.list_questions(call, CHOICES).items()]
        self.fields["question"] = forms.ChoiceField(label=_("Question"), choices=self.offered, widget=forms.RadioSelect)


class AnswerSearch(forms.Form):
    """Which open answers are read. A wrong value asks for nothing."""

    text = forms.CharField(label=_("Search"), required=False, max_length=200, widget=forms.SearchInput)

    def __init__(self, data: Any, *, call: Consultation, needs: Sequence[Need]) -> None:
        super().__init__(data)
        asked = [
            one for one in queries.list_questions(call, TEXTS | CHOICES).values() if one.kind in TEXTS or one.has_other
        ]
        questions = [("", _("All")), *((one.code, Truncator(one.text).chars(70)) for one in asked)]
        shown = [("", _("Not read yet")), ("all", _("All")), ("none", _("Read, without a need"))]
        self.fields["question"] = forms.ChoiceField(label=_("Question"), choices=questions, required=False)
        self.fields["show"] = forms.ChoiceField(
            label=_("Answers"), choices=shown + [(one.public_id, one.title) for one in needs], required=False
        )
        self.is_valid()

    def find_keys(self, answers: QuerySet[Answer]) -> Any:
        """Return the keys of the answers that it asks for, in their order."""
        show, question, text = (self.cleaned_data.get(name, "") for name in ("show", "question", "text"))
        ways: dict[str, dict[str, Any]] = {
            "": {"reading": None},
            "all": {},
            "none": {"reading__isnull": False, "reading__needs": None},
        }
        found = answers.filter(**ways.get(show, {"reading__needs__public_id": show}))
        found = found.filter(question__code=question) if question else found
        if not text:
            return found.values_list("pk", flat=True)
        return [key for key, words in found.values_list("pk", "text").iterator() if matches_search(text, words)]


class CodingForm(RefusableForm):
    """The needs that each of some answers speaks of. It remembers what it showed, and sends only what changed."""

    def __init__(self, data: Any = None, *, answers: Sequence[Answer], needs: Sequence[Need]) -> None:
        super().__init__(data)
        self.answers, self.titles = answers, {one.public_id: one.title for one in needs}
        for answer in answers:
            key = answer.pk
            shown = [one.public_id for one in answer.reading.needs.all()] if hasattr(answer, "reading") else []
            self.fields[f"needs-{key}"] = forms.MultipleChoiceField(
                label=_("Needs"),
                choices=self.titles.items(),
                initial=shown,
                widget=forms.CheckboxSelectMultiple,
                required=False,
            )
            self.fields[f"was-{key}"] = forms.CharField(
                initial=" ".join(shown), widget=forms.HiddenInput, required=False
            )
            self.fields[f"new-{key}"] = forms.CharField(label=_("New need"), max_length=LONGEST_TITLE, required=False)

    def list_rows(self) -> Iterator[tuple[Any, ...]]:
        """Yield each answer with its three fields."""
        for one in self.answers:
            yield one, *(self[f"{name}-{one.pk}"] for name in ("needs", "was", "new"))

    @property
    def arguments(self) -> dict[str, Any]:
        """The titles of the needs that were ticked or typed for each answer, and of those that were unticked."""
        said, found, dropped = self.cleaned_data, {}, {}
        for key in (one.pk for one in self.answers):
            ticked, before = set(said[f"needs-{key}"]), set(said[f"was-{key}"].split()) & set(self.titles)
            found[key] = [self.titles[one] for one in ticked - before] + list(filter(None, [said[f"new-{key}"]]))
            dropped[key] = [self.titles[one] for one in before - ticked]
        return {"found": found, "dropped": dropped}


class QuotationForm(RefusableForm):
    """The words of an answer that everybody will read."""

    text = forms.CharField(
        label=_("Quotation"),
        help_text=_(
            "Leave out whatever tells who wrote it or whom it is about: names, streets, jobs, relatives. "
            "The site only finds some of that. Put what you add in [brackets]."
        ),
        widget=list_box(5),
    )
    text.soft_limit = LONGEST_QUOTATION  # type: ignore[attr-defined]


class ConclusionsForm(RefusableForm):
    """What staff conclude, and what was decided."""

    conclusions = _prose_field(_("Conclusions"), _("What people asked for, and who was not heard."), required=False)
    decision = _prose_field(
        _("The decision taken"), _("What will be done, by whom and when; and what will not, and why."), required=False
    )

    def __init__(self, data: Any = None, *, call: Consultation, to_publish: bool = False) -> None:
        super().__init__(data, initial={"conclusions": call.conclusions, "decision": call.decision})
        for field in self.fields.values():
            field.required, field.is_needed = to_publish, True  # type: ignore[attr-defined]
        if to_publish and call.is_concluded:
            self.fields["reason"] = reason_field()
