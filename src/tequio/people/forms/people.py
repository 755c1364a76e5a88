"""What people write about people and places, checked for its shape; the actions judge the rest."""

from __future__ import annotations

import zoneinfo
from collections.abc import Mapping
from datetime import date, datetime
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.core.validators import validate_email
from django.utils.dates import WEEKDAYS
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from tequio.kit.part import Part, every_part
from tequio.people import queries
from tequio.people.models import Institution, Jurisdiction, Office, Post, Role
from tequio.people.vocab import (
    MOST_HOLIDAYS,
    PASSWORD_HELP,
    RETENTION_DAYS,
    REVIEWERS,
    Branch,
    ContactKind,
    Level,
    Sector,
)
from tequio.web.fields import NumberField, list_box
from tequio.web.forms import RefusableForm, reason_field

CHOOSE = ("", _("Choose one…"))
DAY = forms.DateInput(attrs={"type": "date"}, format="%Y-%m-%d")


def _zone_choices() -> list[tuple[str, str]]:
    names = sorted(name for name in zoneinfo.available_timezones() if name.startswith("America/") or name == "UTC")
    return [(name, name) for name in names]


class JurisdictionForm(RefusableForm):
    """A new country, state or municipality."""

    name = forms.CharField(
        label=_("Name of the country, state or municipality"),
        help_text=_("As its pages show it; for example: Nuevo León."),
        max_length=120,
    )
    slug = forms.CharField(
        label=_("Its address on this site"),
        help_text=_("Small letters without accents, digits and hyphens; for example: nuevo-leon. It never changes."),
        max_length=40,
    )
    level = forms.ChoiceField(
        label=_("Order of government"),
        help_text=_("A municipality starts with the essential parts of the site, and switches on others as it needs."),
        choices=Level.choices,
        initial=Level.STATE,
    )
    time_zone = forms.ChoiceField(
        label=_("Time zone"),
        help_text=_("Deadlines end at midnight in this time zone."),
        choices=_zone_choices,
        initial="America/Mexico_City",
    )


class SettingsForm(RefusableForm):
    """The rules that a place sets for itself."""

    name = forms.CharField(label=_("Name"), max_length=120)
    time_zone = forms.ChoiceField(
        label=_("Time zone"), help_text=_("Deadlines end at midnight in this time zone."), choices=_zone_choices
    )
    working_days = forms.TypedMultipleChoiceField(
        label=_("Working days"),
        coerce=int,
        choices=[(number + 1, word) for number, word in WEEKDAYS.items()],
        widget=forms.CheckboxSelectMultiple,
    )
    holidays = forms.CharField(
        label=_("Days off"),
        help_text=_("One date on each line, such as 16/09/2024 or 2024-09-16."),
        widget=list_box(6),
        required=False,
    )
    reviewers = forms.MultipleChoiceField(label=_("Who reviews evidence"), widget=forms.CheckboxSelectMultiple)
    reviewers_of_coordination = forms.MultipleChoiceField(
        label=_("Who reviews the evidence of the coordination itself"), widget=forms.CheckboxSelectMultiple
    )
    retention_days = NumberField(
        label=_("Days that the private trail is kept"),
        min_value=RETENTION_DAYS[0],
        max_value=RETENTION_DAYS[1],
        is_whole=True,
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        names = [(one.code, _describe_role(one)) for one in queries.roles() if one.code in REVIEWERS]
        self.fields["reviewers"].choices = names  # type: ignore[attr-defined]
        self.fields["reviewers_of_coordination"].choices = names[1:]  # type: ignore[attr-defined]

    def clean_holidays(self) -> list[date]:
        """Read a date from each line."""
        lines = [line.strip() for line in self.cleaned_data["holidays"].splitlines() if line.strip()]
        if len(lines) > MOST_HOLIDAYS:
            raise ValidationError(
                _("At most %(most)s days off: remove those of past years."), params={"most": MOST_HOLIDAYS}
            )
        return [_parse_date(line) for line in lines]

    @staticmethod
    def initial_of(jurisdiction: Jurisdiction) -> dict[str, Any]:
        """Return what the form shows of a place."""
        names = ("name", "time_zone", "working_days", "reviewers", "reviewers_of_coordination", "retention_days")
        shown = {name: getattr(jurisdiction, name) for name in names}
        return shown | {"holidays": "\n".join(jurisdiction.holidays)}


class PartsForm(RefusableForm):
    """Which parts of the site a place uses."""

    used = forms.MultipleChoiceField(
        label=_("Parts that this government uses"), widget=forms.CheckboxSelectMultiple, required=False
    )

    def __init__(self, data: Any, *, place: Jurisdiction) -> None:
        known = every_part()
        names = {one.code: one.name for one in known}
        super().__init__(data, initial={"used": [one.code for one in known if not one.is_off(place.unused_parts)]})
        self.fields["used"].is_needed = True  # type: ignore[attr-defined]  # none is an answer too
        self.fields["used"].choices = [(one.code, _describe_part(one, place, names)) for one in known]  # type: ignore[attr-defined]


def _describe_part(part: Part, place: Jurisdiction, names: Mapping[str, Any]) -> SafeString:
    """Say what a part is for, which other it needs, and whether this place has something there."""
    said = [part.purpose]
    if part.needs:
        said.append(gettext("It works only together with “%(part)s”.") % {"part": names[part.needs]})
    held = _("Something is already saved there.") if part.holds(place) else _("There is nothing there yet.")
    purpose = " ".join(map(str, said))
    return format_html("<span><strong>{}.</strong> {} <small>{}</small></span>", part.name, purpose, held)


def _describe_role(role: Role) -> SafeString:
    return format_html("<span><strong>{}.</strong> {}</span>", role.name, role.purpose)


def _parse_date(text: str) -> date:
    for shape in ("%d/%m/%Y", "%Y-%m-%d"):
        try:
            return datetime.strptime(text, shape).date()  # noqa: DTZ007 (a day has no zone)
        except ValueError:
            continue
    raise ValidationError(_("“%(text)s” is not a date like 16/09/2024."), params={"text": text})


class InstitutionForm(RefusableForm):
    """An institution of the directory."""

    name = forms.CharField(label=_("Name"), max_length=200)
    short_name = forms.CharField(label=_("Short name"), max_length=60, required=False)
    sector = forms.ChoiceField(label=_("Sector"), choices=Sector.choices)
    branch = forms.ChoiceField(
        label=_("Branch of government"), choices=[("", _("It is not a public body")), *Branch.choices], required=False
    )
    is_obliged = forms.BooleanField(label=_("The transparency law obliges it to answer requests"), required=False)
    aliases = forms.CharField(
        label=_("Other names"),
        help_text=_("One on each line: how documents write it, earlier names, acronyms."),
        widget=list_box(3),
        required=False,
    )

    def clean_aliases(self) -> list[str]:
        """Take one alias from each line."""
        return [line.strip() for line in self.cleaned_data["aliases"].splitlines() if line.strip()]

    @staticmethod
    def initial_of(institution: Institution) -> dict[str, Any]:
        """Return what the form shows of an institution."""
        names = ("name", "short_name", "sector", "branch", "is_obliged")
        return {name: getattr(institution, name) for name in names} | {"aliases": "\n".join(institution.aliases)}


class PeopleSearchForm(forms.Form):
    """Narrow the list of offices."""

    q = forms.CharField(label=_("Search by role, institution or email"), required=False)
    role = forms.ChoiceField(label=_("Role"), required=False)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["role"].choices = [("", _("All"))] + [  # type: ignore[attr-defined]
            (role.code, role.name) for role in queries.roles()
        ]


class InviteForm(RefusableForm):
    """Somebody is offered an office."""

    email = forms.EmailField(label=_("E-mail of whoever you invite"))
    institution = forms.ChoiceField(label=_("Institution"))
    role = forms.ChoiceField(label=_("Role"), widget=forms.RadioSelect)
    title = forms.CharField(
        label=_("Title of the role"),
        help_text=_(
            "It is public: write a title, never a person's name. If you leave it empty, the role and the institution "
            "are used."
        ),
        max_length=160,
        required=False,
    )
    starts_on = forms.DateField(
        label=_("From"), help_text=_("Leave it empty to start today."), widget=DAY, required=False
    )
    ends_on = forms.DateField(label=_("Until"), help_text=_("Empty: until further notice."), widget=DAY, required=False)

    def __init__(self, *args: Any, jurisdiction: Jurisdiction, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        known = queries.institutions_of(jurisdiction, is_internal=True)
        self.institutions = {one.public_id: one for one in known if not one.ended_on}
        self.fields["institution"].choices = [CHOOSE] + [  # type: ignore[attr-defined]
            (public_id, one.name) for public_id, one in self.institutions.items()
        ]
        self.fields["role"].choices = [(one.code, _describe_role(one)) for one in queries.roles()]  # type: ignore[attr-defined]

    def clean_institution(self) -> Institution:
        """Return the institution chosen."""
        return self.institutions[self.cleaned_data["institution"]]


class OfficeTitleForm(RefusableForm):
    """What an office is really called; where that is public, why it changes."""

    title = InviteForm.base_fields["title"]

    def __init__(self, data: Any, *, office: Office) -> None:
        super().__init__(data, initial={"title": office.title})
        if office.institution.is_listed:
            self.fields["reason"] = reason_field()


class EndOfficeForm(RefusableForm):
    """Why an office ends, and who comes next."""

    reason = forms.CharField(
        label=_("Reason"),
        help_text=_("Only the coordination and whoever held the role read it."),
        widget=forms.Textarea(attrs={"rows": 3}),
    )
    successor = forms.EmailField(
        label=_("Who comes next"),
        help_text=_("Their email address. They are invited to this same role, with a link to what is handed over."),
        required=False,
    )


class AcceptForm(RefusableForm):
    """Whoever accepts an office: with a password if the account is opened now."""

    password = forms.CharField(
        label=_("Choose a password"),
        help_text=PASSWORD_HELP,
        widget=forms.PasswordInput(attrs={"autocomplete": "new-password"}),
        strip=False,
    )

    def __init__(self, *args: Any, is_new: bool, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if not is_new:
            del self.fields["password"]

    def clean(self) -> dict[str, Any]:
        """Say that there is no password where none is asked."""
        return {"password": None, **self.cleaned_data}


class DeleteAccountForm(RefusableForm):
    """Whoever deletes an account means it."""

    sure = forms.BooleanField(label=_("I understand that this cannot be undone"))


class PostForm(RefusableForm):
    """A post of an institution."""

    NEEDED = ("title",)
    unit = forms.CharField(label=pgettext_lazy("of an institution", "Unit"), max_length=200, required=False)
    title = forms.CharField(
        label=_("Post"), help_text=_("Write the post, its unit, or both."), max_length=200, required=False
    )


class ContactForm(RefusableForm):
    """A contact of a post."""

    kind = forms.ChoiceField(label=_("Kind"), choices=ContactKind.choices)
    value = forms.CharField(label=_("Contact"), max_length=254)

    def clean_value(self) -> str:
        """Return the contact; where it is an e-mail, it must be an address."""
        if self.cleaned_data.get("kind") == ContactKind.EMAIL:
            validate_email(self.cleaned_data["value"])
        return str(self.cleaned_data["value"])


class MergeIntoForm(RefusableForm):
    """What an institution or a post that stands here twice is merged into."""

    kind = forms.CharField(widget=forms.HiddenInput)
    merged = forms.CharField(widget=forms.HiddenInput)
    kept = forms.ChoiceField()

    def __init__(self, thing: Institution | Post, choices: list[Institution | Post]) -> None:
        super().__init__(initial={"kind": thing._meta.model_name, "merged": thing.public_id})
        shown = [(one.public_id, one.label if isinstance(one, Post) else one.name) for one in choices]
        self.fields["kept"].choices = [CHOOSE, *shown]  # type: ignore[attr-defined]
        is_post = isinstance(thing, Post)
        self.fields["kept"].label = _("Merge this post with…") if is_post else _("Merge this institution with…")


class MergeForm(RefusableForm):
    """Two posts that are one."""

    kept = forms.ChoiceField(label=_("Post that stays"))
    merged = forms.ChoiceField(label=_("The same post, written otherwise"))

    def __init__(self, *args: Any, posts: list[Post], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.posts = {post.public_id: post for post in posts}
        choices = [CHOOSE] + [(public_id, post.label) for public_id, post in self.posts.items()]
        self.fields["kept"].choices = choices  # type: ignore[attr-defined]
        self.fields["merged"].choices = choices  # type: ignore[attr-defined]

    def clean_kept(self) -> Post:
        """Return the post that stays."""
        return self.posts[self.cleaned_data["kept"]]

    def clean_merged(self) -> Post:
        """Return the post that goes."""
        return self.posts[self.cleaned_data["merged"]]
