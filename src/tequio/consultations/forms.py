"""What staff write about calls and their results."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.consultations import queries
from tequio.consultations.models import Consultation
from tequio.consultations.vocab import LONGEST_TEXT, LONGEST_TITLE, MOST_PEOPLE, Channel
from tequio.people.models import Jurisdiction
from tequio.web.fields import DayInput, NumberField
from tequio.web.forms import RefusableForm, reason_field

_DAYS = ["%Y-%m-%d", "%d/%m/%Y"]


def _prose_field(label: Any, help_text: Any, *, required: bool = True) -> forms.CharField:
    box = forms.Textarea(attrs={"rows": 4})
    return forms.CharField(label=label, help_text=help_text, max_length=LONGEST_TEXT, widget=box, required=required)


class CallForm(RefusableForm):
    """What is asked, of whom, how and until when."""

    title = forms.CharField(
        label=_("What is asked"), help_text=_("One question, as you would ask it aloud."), max_length=LONGEST_TITLE
    )
    purpose = _prose_field(_("What it is for"), _("Say what will be decided with the answers."))
    audience = forms.CharField(label=_("Who is asked"), max_length=LONGEST_TITLE)
    opens_on = forms.DateField(label=_("First day"), widget=DayInput, input_formats=_DAYS)
    closes_on = forms.DateField(
        label=_("Last day"),
        help_text=_("It stays open until midnight of this day, in the time of this place."),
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
    channels = forms.MultipleChoiceField(
        label=_("Channels"), choices=Channel.choices, widget=forms.CheckboxSelectMultiple, initial=[Channel.WEB]
    )
    directions = _prose_field(
        _("How to take part without this site"), _("Where to go, and at what hours."), required=False
    )
    population: forms.ModelChoiceField[Any] = forms.ModelChoiceField(
        None, label=_("Population that it speaks for"), empty_label=_("That of the place"), required=False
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
        fields["population"].queryset = jurisdiction.populations.all()
        if call:
            fields["revision"] = forms.IntegerField(widget=forms.HiddenInput, initial=call.revision)
        if call and call.is_public:
            for name in ("opens_on", "closes_on", "questionnaire", "takes_proposals"):
                del fields[name]
            fields["reason"] = reason_field()

    @property
    def arguments(self) -> dict[str, Any]:
        """What the call says; of one that is there already, which revision changes and why."""
        values = self.cleaned_data
        return {"values": values} | {name: values[name] for name in ("revision", "reason") if name in values}


class ReasonForm(RefusableForm):
    """Why something public changes."""

    reason = reason_field()


class ExtensionForm(RefusableForm):
    """Until when a call goes on, and why."""

    closes_on = forms.DateField(label=_("New last day"), widget=DayInput, input_formats=_DAYS)
    reason = reason_field()
