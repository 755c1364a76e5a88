"""What people write about electoral periods."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.people.electoral.models import ElectoralPeriod
from tequio.people.electoral.vocab import LONGEST_BASIS, LONGEST_NAME, USUAL_BASIS, Audience, Channel, Ground
from tequio.web.fields import DayInput, list_box
from tequio.web.forms import RefusableForm, reason_field


class PeriodForm(RefusableForm):
    """The days, their legal basis, and what goes on."""

    name = forms.CharField(label=_("Name of the electoral process"), max_length=LONGEST_NAME)
    starts_on = forms.DateField(label=_("First day"), widget=DayInput, help_text=_("Usually, when campaigns begin."))
    ends_on = forms.DateField(
        label=_("Last day"), widget=DayInput, help_text=_("Usually, election day. The whole day counts.")
    )
    basis = forms.CharField(
        label=_("Legal basis"),
        max_length=LONGEST_BASIS,
        widget=list_box(4),
        initial=USUAL_BASIS,
        help_text=_("Check it, and add the local law and the agreement of the electoral authority."),
    )
    channels = forms.MultipleChoiceField(
        label=_("Other channels that go on"),
        choices=[one for one in Channel.choices if one[0] != Channel.INTERNAL],
        widget=forms.CheckboxSelectMultiple,
        required=False,
        help_text=_("Usually none. Internal channels are always allowed."),
    )
    audiences = forms.MultipleChoiceField(
        label=_("Other audiences that go on"),
        choices=[(one.value, one.label) for one in (Audience.CIVIL_SOCIETY, Audience.ACADEMIA)],
        widget=forms.CheckboxSelectMultiple,
        required=False,
        help_text=_("Usually none. What is only for public servants is always allowed."),
    )

    def __init__(self, data: Any = None, *, period: ElectoralPeriod | None = None) -> None:
        super().__init__(data, initial={name: getattr(period, name) for name in self.base_fields} if period else None)
        if period:
            self.fields["revision"] = forms.IntegerField(widget=forms.HiddenInput, initial=len(period.changes))
            self.fields["reason"] = reason_field()

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written; of a period that is there already, which revision changes and why."""
        values = self.cleaned_data
        return {"values": values} | {name: values[name] for name in ("revision", "reason") if name in values}


class SignOffForm(RefusableForm):
    """Why something may go out."""

    ground = forms.ChoiceField(label=_("Why it may go out"), choices=Ground.choices, widget=forms.RadioSelect)
    reason = reason_field()
    reason.help_text = _("This is public at once, with your role. Do not quote what is still a draft.")


class RefusalForm(RefusableForm):
    """Why something stays held."""

    reason = reason_field()
    reason.help_text = _("This is not published. Say what would have to change.")
