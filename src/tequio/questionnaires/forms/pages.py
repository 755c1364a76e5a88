"""One page of a form, with what it asks of whoever answers; and how a questionnaire is answered."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import Any

from django import forms
from django.forms import BoundField
from django.utils.translation import gettext_lazy as _

from tequio.kit.suppression import LEAST
from tequio.people.models import Institution, Jurisdiction
from tequio.people.queries import ask_to_switch_groups, profile_fields, sensitive_fields
from tequio.questionnaires import languages, queries
from tequio.questionnaires.forms.answering import AnswerForm
from tequio.questionnaires.models import Questionnaire, Response, Section, Version
from tequio.questionnaires.vocab import (
    ABOUT,
    DEFAULT_MOST_PER_HOUR,
    LEAST_RETENTION,
    MOST_RETENTION,
    NAME_LENGTH,
    Audience,
    Naming,
)
from tequio.web.fields import NumberField
from tequio.web.forms import RefusableForm, ValuesForm


class PageForm(AnswerForm):
    """The questions whose `codes` are given, the fields `about` whoever answers, and the `sensitive` ones."""

    def __init__(
        self,
        *sent: Any,
        codes: Collection[str],
        about: dict[str, forms.Field] | None = None,
        sensitive: dict[str, forms.Field] | None = None,
        **more: Any,
    ) -> None:
        super().__init__(*sent, only=codes, **more)
        self.codes, self.about = set(codes), list(about or {})
        self.fields |= {f"{ABOUT}-{name}": field for name, field in (about or {}).items()}
        self.sensitive = list(sensitive or {})
        self.fields |= {f"{ABOUT}-{name}": field for name, field in (sensitive or {}).items()}

    @property
    def sensitive_fields(self) -> list[BoundField]:
        return [self[f"{ABOUT}-{name}"] for name in self.sensitive]

    def read_sensitive(self) -> dict[str, Any]:
        """Return what is only counted, as actions take it."""
        self.is_valid()
        return {name: self.cleaned_data.get(f"{ABOUT}-{name}") for name in self.sensitive}

    @property
    def about_fields(self) -> list[BoundField]:
        return [self[f"{ABOUT}-{name}"] for name in self.about]

    def read_about(self) -> dict[str, Any]:
        """Return what was said of whoever answers, as actions take it; nothing unless all of it is right."""
        self.is_valid()
        if not self.about or any(field.errors for field in self.about_fields):
            return {}
        said = {name: self.cleaned_data[f"{ABOUT}-{name}"] for name in self.about}
        own = {name: said.pop(name) for name in ("name", "institution", "language") if name in said}
        return own | ({"profile": said} if said else {})


def ask_about(questionnaire: Questionnaire, response: Response) -> dict[str, forms.Field]:
    """Return the fields in which a person tells of themselves, as far as a questionnaire asks it."""
    fields: dict[str, forms.Field] = {}
    if not response.is_personal:
        return fields
    if questionnaire.naming != Naming.ANONYMOUS:
        fields["name"] = forms.CharField(
            label=_("Name"),
            help_text=_("Only the coordination reads it. It is never published."),
            max_length=NAME_LENGTH,
            required=False,
            initial=response.name,
            widget=forms.TextInput(attrs={"autocomplete": "off" if response.is_on_paper else "name"}),
        )
        fields["name"].is_needed = response.needs_name  # type: ignore[attr-defined]
    if questionnaire.asks_profile:
        for name, field in profile_fields(questionnaire.jurisdiction).items():
            field.initial = getattr(response, name)
            fields[name] = field
    return fields


def ask_sensitive(response: Response, sections: Iterable[Section]) -> dict[str, forms.Field]:
    """Return the fields of what is only counted of a person, with the box of their consent."""
    version, every = response.version, (one for section in sections for one in section.questions.all())
    questions = queries.list_sensitive(version.questionnaire, every, languages.speaker_of(version, response.language))
    return sensitive_fields(questions, is_typed_in=response.is_on_paper) if response.is_personal else {}


def ask_of_sheet(version: Version, institutions: Iterable[Institution]) -> dict[str, forms.Field]:
    """Return what tells whose a sheet of paper is: its institution where those answer, and its language."""
    fields: dict[str, forms.Field] = {}
    if version.questionnaire.audience != Audience.ANYBODY:
        known = {one.public_id: one for one in institutions}
        choices = [("", "—"), *((key, one.name) for key, one in known.items())]
        fields["institution"] = forms.TypedChoiceField(label=_("Institution"), choices=choices, coerce=known.get)
    if len(version.languages) > 1:
        choices = [(one["code"], one["name"]) for one in version.languages]
        fields["language"] = forms.ChoiceField(label=_("Language of the sheet"), choices=choices, required=False)
    return fields


class SettingsForm(ValuesForm):
    """What people are asked of themselves, and what becomes of their answers."""

    naming = forms.ChoiceField(
        label=_("Do people give their name?"),
        help_text=_("It cannot change once somebody begins to answer. Institutions always answer under their name."),
        choices=Naming.choices,
        widget=forms.RadioSelect,
    )
    asks_profile = forms.BooleanField(
        label=_("Ask people about themselves"),
        help_text=_("Sector, sex and municipality, all optional: it shows who was heard."),
        required=False,
    )
    asks_groups = ask_to_switch_groups()
    population: forms.Field = forms.ModelChoiceField(
        label=_("The population that it represents"),
        queryset=None,
        required=False,
        empty_label=_("The first on the list"),
    )
    shows_results = forms.BooleanField(
        label=_("Everybody sees the totals of what people answer"),
        help_text=_("Never a single answer, nor a group so small that somebody could be recognised."),
        required=False,
    )
    retention_days = NumberField(
        label=_("Days that each person's answers are kept"),
        help_text=_(
            "Then they are erased, and only the totals stay. Once somebody answers, this period can only be shortened."
        ),
        min_value=LEAST_RETENTION,
        max_value=MOST_RETENTION,
        is_whole=True,
        required=False,
    )

    def __init__(self, data: Any = None, *, questionnaire: Questionnaire) -> None:
        super().__init__(data, initial={name: getattr(questionnaire, name) for name in self.base_fields})
        self._offer_populations(questionnaire.jurisdiction)
        self.begun = Response.objects.filter(version__questionnaire=questionnaire, institution=None).count()
        self.promised = questionnaire.retention_days
        if self.begun:
            promised = [one for one in Naming.choices if one[0] == questionnaire.naming]
            self.fields["naming"].choices = promised  # type: ignore[attr-defined]
        self.fields["retention_days"].is_needed = bool(self.begun and self.promised)  # type: ignore[attr-defined]

    def clean(self) -> dict[str, Any]:
        """Ask before answers are kept for less than people were told."""
        days = self.cleaned_data.get("retention_days")
        if self.begun and days and (self.promised is None or days < self.promised):
            said = _(
                "Answers so far: %(n)s. Each would be erased %(days)s days after it was sent. "
                "It cannot be extended again."
            )
            self.ask_first(said % {"n": self.begun, "days": days}, _("Yes, shorten it"))
        return self.cleaned_data

    def _offer_populations(self, place: Jurisdiction) -> None:
        if place.populations.exists():
            self.fields["population"].queryset = place.populations.all()  # type: ignore[attr-defined]
        else:
            del self.fields["population"]


class RulesForm(RefusableForm):
    """What a place decides for all its questionnaires."""

    most_per_hour = NumberField(
        label=_("Answers in an hour from one connection, to each questionnaire"),
        min_value=1,
        max_value=100_000,
        is_whole=True,
    )
    least = NumberField(
        label=_("The smallest group shown in public results"),
        help_text=_(
            "Counts of people are rounded to multiples of this. Usually 5; raise it where everybody knows each other."
        ),
        min_value=LEAST,
        max_value=100,
        is_whole=True,
        required=False,
    )

    def __init__(self, data: Any = None, *, most_per_hour: int, least: int = LEAST) -> None:
        super().__init__(data, initial={"most_per_hour": most_per_hour, "least": least})
        said = _("A classroom or a town hall shares one connection. Usually %(n)s; raise it for a larger meeting.")
        self.fields["most_per_hour"].help_text = said % {"n": DEFAULT_MOST_PER_HOUR}
