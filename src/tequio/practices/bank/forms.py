"""What people write in the bank."""

from __future__ import annotations

from typing import Any

from django import forms
from django.db.models import Choices
from django.utils.html import format_html
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.proactive import Progress
from tequio.people.policies import coordinates, offer_institutions
from tequio.people.vocab import MESSAGE_LENGTH, Level, Sector
from tequio.practices.bank import queries
from tequio.practices.bank.models import PracticeSheet
from tequio.practices.bank.vocab import (
    ENGLISH,
    HEADINGS,
    LINES,
    LONGEST_ADDRESS,
    LONGEST_COPY,
    NEEDED,
    TEXTS,
    NationalRelation,
    PracticeKind,
    PracticeTag,
)
from tequio.practices.vocab import LONGEST_LINE, Component
from tequio.web.fields import list_box
from tequio.web.forms import RefusableForm, TrappedForm, reason_field


def _line_field(label: Any, *, required: bool = False, **more: Any) -> forms.Field:
    return forms.CharField(label=label, max_length=LONGEST_LINE, required=required, **more)


def _address_field(label: Any) -> forms.Field:
    return forms.URLField(label=label, assume_scheme="https", max_length=LONGEST_ADDRESS, required=False)


def _choice_field(label: Any, words: type[Choices]) -> forms.Field:
    return forms.ChoiceField(label=label, choices=[("", "–"), *words.choices], required=False)


def _boxes_field(label: Any, choices: Any) -> forms.Field:
    return forms.MultipleChoiceField(label=label, choices=choices, widget=forms.CheckboxSelectMultiple, required=False)


class RevisedForm(RefusableForm):
    """A form whose action takes `values` and, of a sheet that is there already, which revision changes and why."""

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written."""
        said = self.cleaned_data
        return {"values": said} | {name: said[name] for name in ("revision", "reason") if name in said}


class SheetForm(RevisedForm):
    """All that a sheet of one kind says, in Spanish."""

    NEEDED: tuple[str, ...] = ("scope", "relation", "commitment", "commitment_name", "commitment_url")

    def __init__(self, data: Any, *, sheet: PracticeSheet, actor: Actor) -> None:
        super().__init__(data)
        self._ask_author(sheet, actor)
        for name in TEXTS[sheet.kind]:
            widget = forms.TextInput() if name in LINES else forms.Textarea(attrs={"rows": 3})
            self.fields[name] = forms.CharField(label=HEADINGS[name], widget=widget, required=name in NEEDED)
        if sheet.kind == PracticeKind.PROACTIVE:
            self._ask_proactive(sheet, actor)
        self.fields |= {
            "link": _address_field(_("Where it can be seen")),
            "source": _line_field(
                _("Source"),
                help_text=_("The report, study or interview from which this is known."),
                disabled=bool(sheet.application_id),
            ),
            "components": _boxes_field(_("Components that it has"), Component.choices),
            "tags": _boxes_field(_("What it is good for"), PracticeTag.choices),
            "scope": _choice_field(_("Reach of the practice"), Level),
            "relation": _choice_field(_("Relation to the national plan"), NationalRelation),
            "commitment": forms.ModelChoiceField(
                queries.national_commitments(), label=_("National commitment"), empty_label="–", required=False
            ),
            "commitment_name": _line_field(_("Name of the commitment, if it is not on this site")),
            "commitment_url": _address_field(_("Link to that commitment")),
        }
        self.fields["scope"].help_text = _("Needed only if it replicates or complements a national commitment.")
        self.fields["relation"].help_text = self.fields["scope"].help_text
        self.fields["commitment"].help_text = _("If you chose a relation: choose it here, or write its name and link.")
        if sheet.pk:
            self.fields["revision"] = forms.IntegerField(widget=forms.HiddenInput)
            self.initial = {name: getattr(sheet, name) for name in self.fields}
            self.initial["institution"] = sheet.institution and sheet.institution.current_id
        else:
            self.fields["is_contact"] = forms.BooleanField(
                label=_("Send me its messages, without showing my email"), required=False, initial=True
            )
        if sheet.is_public:
            self.fields["reason"] = reason_field()

    def _ask_author(self, sheet: PracticeSheet, actor: Actor) -> None:
        is_chief = coordinates(actor, sheet.jurisdiction)
        is_anybody = is_chief and sheet.kind != PracticeKind.PROACTIVE
        self.fields["institution"] = forms.ModelChoiceField(
            sheet.keep_offered(offer_institutions(actor, sheet.jurisdiction)),
            label=_("Who carried it out"),
            empty_label="–" if is_chief else None,
            required=not is_anybody,
        )
        if is_anybody:
            self.fields["author"] = _line_field(
                _("Or an organisation that is not in that list"), help_text=_("Never the name of a person.")
            )
            self.fields["sector"] = _choice_field(_("Sector"), Sector)
            self.NEEDED += ("institution", "author")

    def _ask_proactive(self, sheet: PracticeSheet, actor: Actor) -> None:
        if (exercises := queries.list_exercises(sheet.jurisdiction)) or sheet.exercises:
            self.fields["exercises"] = _boxes_field(
                _("Exercises of the guide that led to it"), [(one.urn, one.text) for one in exercises]
            )
        pledged = queries.find_pledged().filter(
            body__in=sheet.keep_offered(offer_institutions(actor, sheet.jurisdiction)).values("pk")
        )
        if pledged or sheet.pledged:
            self.fields["pledged"] = forms.ChoiceField(
                label=_("A practice that was pledged"),
                help_text=_("If you choose one, its pledge says how it stands and where it can be seen."),
                choices=[("", "–"), *((one.key, f"{one.title} ({one.pledge})") for one in pledged)],
                required=False,
            )
        self.fields["progress"] = _choice_field(_("How it stands"), Progress)
        self.fields["progress"].help_text = _(
            "Needed unless the practice was pledged. A published one needs its link too."
        )
        self.NEEDED = ("progress", "link")


class EnglishForm(RevisedForm):
    """The texts of a sheet in English, each below its Spanish."""

    revision = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(self, data: Any, *, sheet: PracticeSheet) -> None:
        super().__init__(data, initial=sheet.outdated | sheet.english | {"revision": sheet.revision})
        for name in TEXTS[sheet.kind]:
            if spanish := getattr(sheet, name):
                warning = _("The Spanish changed: check this translation.") if name in sheet.outdated else ""
                original = format_html('<span lang="es">{}</span> <strong>{}</strong>', spanish, warning)
                widget = forms.TextInput() if name in LINES else list_box(3)
                widget.attrs["lang"] = ENGLISH
                self.fields[name] = forms.CharField(
                    label=HEADINGS[name], help_text=original, widget=widget, required=False
                )


class AskingForm(TrappedForm):
    """A message to whoever carried out a practice."""

    UNSCREENED = ("text",)

    sender = forms.EmailField(
        label=_("Your email"), max_length=254, widget=forms.EmailInput(attrs={"autocomplete": "email"})
    )
    text = forms.CharField(
        label=_("Your message"), widget=forms.Textarea(attrs={"rows": 6, "maxlength": MESSAGE_LENGTH})
    )


class CopyForm(TrappedForm):
    """Who repeated a practice, and how it went."""

    organisation = _line_field(
        _("Institution or organisation that copied it"), required=True, help_text=_("Never the name of a person.")
    )
    place = _line_field(_("In which state or municipality"), required=True)
    text = forms.CharField(
        label=_("What you changed, and how it went"),
        widget=forms.Textarea(attrs={"rows": 5, "maxlength": LONGEST_COPY}),
    )
    url = _address_field(_("Where it can be seen"))
