"""What an office writes of a survey, and what a reader answers."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.consultations.clarity.models import ClaritySurvey
from tequio.consultations.clarity.vocab import Quality, Rating
from tequio.people.policies import offer_institutions
from tequio.people.queries import Request
from tequio.web.forms import RefusableForm, TrappedForm


class SurveyForm(RefusableForm):
    """Which text it asks about."""

    title = forms.CharField(label=_("Document or site that readers rate"), max_length=160)
    address = forms.URLField(label=_("Where it is read"), max_length=500, required=False, assume_scheme="https")
    is_open = forms.BooleanField(label=_("It takes answers"), required=False, initial=True)

    def __init__(self, data: Any, *, request: Request, survey: ClaritySurvey | None) -> None:
        names = (*self.base_fields, "institution")
        super().__init__(data, initial={name: getattr(survey, name) for name in names} if survey else {})
        self.fields["institution"] = forms.ModelChoiceField(
            (survey or ClaritySurvey()).keep_offered(
                offer_institutions(request.actor, request.jurisdiction).existing()
            ),
            label=_("Institution"),
            empty_label=None,
        )
        self.order_fields(["title", "institution"])


class RatingForm(TrappedForm):
    """The three questions."""

    def __init__(self, data: Any) -> None:
        super().__init__(data)
        for one in Quality:
            self.fields[one.value] = forms.ChoiceField(
                label=one.label, choices=Rating.choices, widget=forms.RadioSelect
            )
