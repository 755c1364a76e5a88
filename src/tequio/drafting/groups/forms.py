"""What organisers write of a focus group."""

from __future__ import annotations

from typing import Any

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext_lazy as _

from tequio.drafting.groups import queries
from tequio.drafting.groups.models import FocusGroup
from tequio.drafting.groups.vocab import DEFAULT_PROFILES, LONGEST_PROFILE, MOST_OF_PROFILE, MOST_PROFILES
from tequio.drafting.margins import queries as margins
from tequio.drafting.models import Document
from tequio.kit import urn
from tequio.web.fields import DayInput, NumberField
from tequio.web.forms import PublicForm, RefusableForm


class GroupForm(RefusableForm):
    """When a group meets, and how many of each profile take part."""

    held_on = forms.DateField(label=_("The day on which it meets"), widget=DayInput())
    notes = forms.CharField(
        label=_("How it went, and what it concluded"),
        required=False,
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text=_("It is published in its report. Name nobody."),
    )

    def __init__(self, data: QueryDict | None, *, document: Document, group: FocusGroup | None) -> None:
        super().__init__(data, initial={name: getattr(group, name, None) for name in ("held_on", "notes", "gathering")})
        if (gatherings := queries.gatherings_to_choose(document)).exists():
            label = _("The event that announced it")
            self.fields["gathering"] = forms.ModelChoiceField(gatherings, label=label, required=False)
        rows = (group.participants if group else []) or [(one, None) for one in DEFAULT_PROFILES]
        for n, (profile, count) in enumerate([*rows, *[("", None)] * (MOST_PROFILES - len(rows))], start=1):
            self.fields[f"profile_{n}"] = forms.CharField(
                label=_("Profile %(n)s") % {"n": n}, initial=profile, required=False, max_length=LONGEST_PROFILE
            )
            self.fields[f"count_{n}"] = NumberField(
                label=_("People of profile %(n)s") % {"n": n},
                initial=count,
                required=False,
                is_whole=True,
                min_value=0,
                max_value=MOST_OF_PROFILE,
            )

    @property
    def pairs(self) -> list[tuple[forms.BoundField, forms.BoundField]]:
        """Each profile beside its count."""
        return [(self[name], self[name.replace("profile", "count")]) for name in self.fields if "profile_" in name]

    def clean(self) -> None:
        """Ask for the profile of people who were counted."""
        for profile, count in self.pairs:
            if self.cleaned_data.get(count.name) and self.cleaned_data.get(profile.name) == "":
                self.add_error(profile.name, _("Say who these people are, such as “Teachers”."))

    @property
    def arguments(self) -> dict[str, Any]:
        """Return what was written, without the profiles that nobody had."""
        said = self.cleaned_data
        counted = [(said[profile.name], said[count.name]) for profile, count in self.pairs if said[count.name]]
        return {name: said.get(name) for name in ("held_on", "notes", "gathering")} | {"participants": counted}


class SaidForm(PublicForm):
    """One thing that somebody said in a group."""

    UNSCREENED = ("quote",)

    anchor = forms.ChoiceField(label=_("About which paragraph?"), required=False)
    quote = forms.CharField(
        label=_("The words that it is about"),
        required=False,
        help_text=_("Only if it is about some words of that paragraph. Copy them as they stand."),
    )
    text = forms.CharField(
        label=_("What was said"),
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text=_("One idea at a time, in their words and without anybody's name. It is published at once."),
    )
    email = forms.EmailField(
        label=_("Their email"),
        required=False,
        help_text=_("Only if they asked to get the answer. It is never shown."),
        widget=forms.EmailInput(attrs={"autocomplete": "off"}),
    )

    def __init__(self, *args: Any, document: Document) -> None:
        super().__init__(*args)
        passages = [(urn.parse(one.urn).id, one.label) for one in margins.list_passages(document.urn)]
        self.fields["anchor"].choices = [("", _("On the whole document")), *passages]  # type: ignore[attr-defined]
