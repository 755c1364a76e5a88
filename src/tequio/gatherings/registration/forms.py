"""What is typed to open registration, to register, and at the door."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

from django import forms
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from tequio.gatherings.models import Gathering
from tequio.gatherings.registration import queries
from tequio.gatherings.registration.models import Registration, Seating
from tequio.gatherings.registration.queries.doubles import find_alike
from tequio.gatherings.registration.vocab import (
    CODE_LENGTH,
    KEEP_DAYS,
    LONGEST_INSTITUTION,
    LONGEST_NAME,
    LONGEST_NEEDS,
    MOST_NOTES,
    REMIND_DAYS,
)
from tequio.gatherings.tables.queries import tables_of
from tequio.kit.days import write_day
from tequio.kit.text import fold
from tequio.people.queries import (
    GROUPS_QUESTION,
    ask_needs_consent,
    ask_to_switch_groups,
    institutions_of,
    profile_fields,
    sensitive_fields,
)
from tequio.web.fields import DayInput, NumberField, list_box
from tequio.web.forms import RefusableForm, TrappedForm, ValuesForm


class TermsForm(RefusableForm):
    """How many places, until when, and how long names are kept."""

    places = NumberField(
        label=_("How many places"), is_whole=True, help_text=_("Whoever comes after them joins the waiting list.")
    )
    closes_on = forms.DateField(
        label=_("Last day to register"),
        widget=DayInput(),
        help_text=_("To close an open registration now, choose yesterday."),
    )
    keep_days = NumberField(label=_("Days that names are kept after the event"), is_whole=True)
    remind_days = NumberField(
        label=_("Days before the event to remind people"),
        help_text=_("Whoever has a place gets one email with their code. Write 0 to send none."),
        is_whole=True,
        required=False,
    )
    asks_groups = ask_to_switch_groups()

    def __init__(self, data: Any = None, *, gathering: Gathering) -> None:
        if seating := queries.seating_of(gathering):
            initial = {"places": seating.places, "closes_on": seating.last_day, "keep_days": seating.keep_days}
            initial["asks_groups"] = seating.asks_groups
        else:
            initial = {"closes_on": gathering.on, "keep_days": queries.usual_keep_days(gathering.jurisdiction)}
        super().__init__(data, initial=initial | {"remind_days": seating.remind_days if seating else REMIND_DAYS})
        self.seating = seating
        told = _("Then names, email addresses and needs are erased, and the counts stay. The default is %(n)s.")
        self.fields["keep_days"].help_text = told % {"n": KEEP_DAYS}

    def clean(self) -> dict[str, Any]:
        """Ask before names are kept for less than people were told: it cannot be made longer again."""
        seating, days = self.seating, self.cleaned_data.get("keep_days")
        if seating and days and 0 < days < seating.keep_days and seating.registrations.exists():
            last = write_day(seating.gathering.on + timedelta(days=int(days)))
            said = _(
                "Names would be erased after %(day)s, and no certificate issued later. It cannot be extended again."
            )
            self.ask_first(said % {"day": last}, _("Yes, shorten it"))
        return self.cleaned_data

    @property
    def arguments(self) -> dict[str, Any]:
        """The terms, in whole numbers."""
        return self.cleaned_data | {name: int(self.cleaned_data[name]) for name in ("places", "keep_days")}


class WalkInForm(ValuesForm):
    """Who somebody is, the table that they want, and what they choose to say of themselves."""

    name = forms.CharField(label=_("Name"), max_length=LONGEST_NAME, widget=forms.TextInput({"autocomplete": "off"}))

    def __init__(self, data: Any = None, *, gathering: Gathering) -> None:
        super().__init__(data)
        listed = sorted(institutions_of(gathering.jurisdiction), key=lambda one: fold(one.name))
        bodies = {one.public_id: one for one in listed}
        self.fields["institution"] = forms.TypedChoiceField(
            label=_("Institution"),
            choices=[("", _("None, or another one")), *((key, one.name) for key, one in bodies.items())],
            coerce=bodies.get,
            empty_value=None,
            required=False,
        )
        self.fields["other_institution"] = forms.CharField(
            label=_("Another institution, if it is not in that list"), max_length=LONGEST_INSTITUTION, required=False
        )
        if (tables := tables_of(gathering)).exists():
            self.fields["table"] = forms.ModelChoiceField(
                tables, label=_("Preferred table"), empty_label=_("Any table"), required=False
            )
        self.profile = profile_fields(gathering.jurisdiction)
        self.fields.update(self.profile)

    def ask_groups(self, seating: Seating | None, *, is_typed_in: bool = False) -> None:
        """Add the sensitive question, where the organisers switched it on and it can still be counted."""
        if seating and seating.asks_groups and not seating.gathering.is_reported:
            self.profile |= sensitive_fields([GROUPS_QUESTION], is_typed_in=is_typed_in)
            self.fields.update(self.profile)

    def ask_needs_consent(self, kept: str = "", *, is_typed_in: bool = False) -> None:
        """Put the box of consent under the support that is needed."""
        names = list(self.fields)
        self.fields["needs_consent"] = ask_needs_consent(kept, is_typed_in=is_typed_in)
        self.order_fields([*names[: names.index("needs") + 1], "needs_consent"])


class DoorForm(WalkInForm):
    """A walk-in, unless the list has them already: `alike` are those who are called much the same."""

    def __init__(self, data: Any, *, seating: Seating) -> None:
        super().__init__(data, gathering=seating.gathering)
        self.ask_groups(seating, is_typed_in=True)
        self.alike = find_alike(seating.gathering, data["name"][:LONGEST_NAME]) if data and data.get("name") else []

    def clean(self) -> dict[str, Any]:
        """Ask before somebody is written down again."""
        if self.alike:
            question = _("The list has a name like this already: %(names)s.")
            names = "; ".join(one.name for one in self.alike)
            self.ask_first(question % {"names": names}, gettext("It is somebody else: add them"))
        return self.cleaned_data


class CorrectionForm(WalkInForm):
    """What a registration says. Its profile is shown to nobody: it is only replaced."""

    SCREENED, is_official = ("other_institution",), False

    email = forms.EmailField(label=_("Email"), max_length=254, widget=forms.EmailInput({"autocomplete": "off"}))
    needs = forms.CharField(
        label=_("Support that is needed"), max_length=LONGEST_NEEDS, widget=list_box(2), required=False
    )

    def __init__(self, data: Any, *, person: Registration, has_link: bool = False) -> None:
        super().__init__(data, gathering=person.seating.gathering)
        self.initial = {
            name: getattr(person, name) for name in ("name", "email", "needs", "other_institution", "table")
        }
        self.initial["institution"] = person.institution.current.public_id if person.institution else ""
        self.fields["email"].required = has_link
        self.ask_needs_consent(person.needs, is_typed_in=not has_link)
        self.fields["sector"].help_text = _(
            "From here on nothing is shown of what was said. Leave it all empty to keep it, or fill it all in anew."
        )
        if has_link and person.was_seen:
            self.fields["name"].help_text = _(
                "After the event you can mend the spelling once. For more, ask the organisers."
            )
            self.fields.pop("table", None)
        if person.seating.gathering.is_reported:
            self.fields = {name: self.fields[name] for name in ("name", "email")}
        if person.seating.gathering.is_reported and not has_link:
            told = _("It counts for certificates. The published counts are corrected in the report.")
            self.fields["was_seen"] = forms.BooleanField(label=_("This person came"), help_text=told, required=False)
            self.initial["was_seen"] = person.was_seen


class DoublesForm(RefusableForm):
    """Whether two registrations are of one person, and which of them is written well."""

    def __init__(self, data: Any, *, one: Registration, other: Registration) -> None:
        super().__init__(data)
        self.pair = one, other
        same = _("One person. Keep this: %(who)s")
        choices = [(each.public_id, same % {"who": _describe_briefly(each)}) for each in self.pair]
        self.fields["right"] = forms.ChoiceField(
            label=_("Are they one person or two?"),
            choices=[*choices, ("two", _("Two people: join nothing"))],
            widget=forms.RadioSelect,
        )

    @property
    def arguments(self) -> dict[str, Any]:
        """Those of `join_doubles`; of two people, those of `tell_apart`."""
        said = self.cleaned_data["right"]
        one, other = sorted(self.pair, key=lambda each: each.public_id != said)
        return {"one": one, "other": other} if said == "two" else {"right": one, "wrong": other}


def _describe_briefly(person: Registration) -> str:
    came = gettext("Checked in") if person.was_seen else ""
    return " · ".join(filter(None, [person.name, person.email, person.institution_name, person.spoken_code, came]))


class PersonForm(WalkInForm, TrappedForm):
    """What a visitor types to register. Whoever fills `website` is no person."""

    UNSCREENED = ("name", "needs")

    name = forms.CharField(
        label=_("Your name"),
        help_text=_("To find you at the door. It is never published."),
        max_length=LONGEST_NAME,
        widget=forms.TextInput({"autocomplete": "name"}),
    )
    email = forms.EmailField(
        label=_("Your email"),
        help_text=_("We send your code there, and tell you if anything changes."),
        max_length=254,
        widget=forms.EmailInput({"autocomplete": "email"}),
    )
    needs = forms.CharField(
        label=_("Do you need any support to take part?"),
        help_text=_("Sign language, a ramp, an interpreter, care of children. Only the organisers read it."),
        max_length=LONGEST_NEEDS,
        widget=list_box(2),
        required=False,
    )

    def __init__(self, data: Any = None, *, gathering: Gathering, seating: Seating | None = None) -> None:
        super().__init__(data, gathering=gathering)
        self.ask_needs_consent()
        self.ask_groups(seating or queries.seating_of(gathering))

    @property
    def own_fields(self) -> list[forms.BoundField]:
        """What is kept with the name."""
        return [self[name] for name in self.fields if name != "website" and name not in self.profile]

    @property
    def counted_fields(self) -> list[forms.BoundField]:
        """What is only counted."""
        return [self[name] for name in self.profile]


class ArrivalForm(RefusableForm):
    """At which table somebody sits."""

    def __init__(self, data: Any, *, gathering: Gathering) -> None:
        super().__init__(data)
        self.fields["table"] = forms.ModelChoiceField(tables_of(gathering), required=False)


class NoteForm(forms.Form):
    """One thing that a telephone noted at the door."""

    key = forms.RegexField(r"\A[0-9a-z]{10,32}\Z")
    code = forms.RegexField(rf"\A[0-9a-z]{{{CODE_LENGTH}}}\Z")
    is_undone = forms.BooleanField(required=False)
    name = forms.CharField(max_length=LONGEST_NAME, required=False)
    other_institution = forms.CharField(max_length=LONGEST_INSTITUTION, required=False)
    sex = forms.CharField(required=False)


class NotesForm(forms.Form):
    """All that a telephone sends at once."""

    notes = forms.JSONField()

    def clean_notes(self) -> list[dict[str, Any]]:
        """Take all of them or none."""
        sent = self.cleaned_data["notes"]
        is_list = isinstance(sent, list) and len(sent) <= MOST_NOTES and all(isinstance(one, dict) for one in sent)
        notes = [NoteForm(one) for one in sent] if is_list else []
        if not notes or not all(one.is_valid() for one in notes):
            raise forms.ValidationError(_("The site could not read what this telephone sent."))
        return [one.cleaned_data for one in notes]
