"""Bringing an act, and correcting every value that was read in it."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import date
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.forum.importing.queries.proposal import propose_rows, propose_session
from tequio.forum.importing.queries.seating import Seating
from tequio.forum.importing.vocab import MOST_ROWS, TABLES, Lapsed, Outcome
from tequio.forum.sessions.vocab import SessionKind
from tequio.forum.vocab import LONGEST_LINE, LONGEST_TEXT, LONGEST_TITLE, SEATED, Capacity
from tequio.kit import when
from tequio.kit.ordinal import MOST, write_alphabetic, write_roman
from tequio.kit.policy import Refused
from tequio.people.models import Institution
from tequio.planreader.acts.draft import DraftAct
from tequio.planreader.acts.source import CAUSES, MOST_MEGABYTES
from tequio.web.fields import DayInput, NumberField, list_box
from tequio.web.forms import RefusableForm

_NONE: list[tuple[str, Any]] = [("", "—")]
_NEEDED = forms.Field.default_error_messages["required"]


def _act_box(rows: int) -> forms.Textarea:
    """Return a box for the words of an act, which are Spanish whatever its reader's language."""
    box = list_box(rows)
    box.attrs["lang"] = "es"
    return box


def _ask_day(label: Any, *, required: bool = False) -> forms.DateField:
    return forms.DateField(label=label, widget=DayInput(), required=required)


def _ask_hour(label: Any, *, required: bool = False) -> forms.TimeField:
    return forms.TimeField(label=label, widget=forms.TimeInput({"type": "time"}, "%H:%M"), required=required)


def _ask_words(label: Any, most: int = LONGEST_TITLE, **more: Any) -> forms.CharField:
    return forms.CharField(label=label, max_length=most, required=False, **more)


def _ask_count(label: Any, least: int = 0) -> NumberField:
    return NumberField(label=label, is_whole=True, min_value=least, max_value=MOST, required=False)


class BringForm(RefusableForm):
    """The file of an act, or its text."""

    NEEDED = ("document", "pasted")
    document = forms.FileField(
        label=_("The minutes"),
        help_text=_("Word (.docx), LibreOffice (.odt), PDF or plain text. Of a scan, you check each value."),
        widget=forms.FileInput({"accept": ".docx,.odt,.pdf,.txt"}),
        required=False,
    )
    pasted = forms.CharField(label=_("Or paste its text"), widget=list_box(6), required=False, strip=False)

    def clean(self) -> None:
        """Take one of the two."""
        document = self.cleaned_data.get("document")
        if not self.errors and bool(document) == bool(self.cleaned_data["pasted"].strip()):
            self.add_error("document", _("Choose a file or paste the text: one of the two."))
        elif document and document.size > MOST_MEGABYTES * 1024 * 1024:
            self.add_error("document", CAUSES["heavy"] % {"megabytes": MOST_MEGABYTES})

    @property
    def arguments(self) -> dict[str, Any]:
        """The bytes and their name."""
        if document := self.cleaned_data["document"]:
            return {"data": document.read(), "name": document.name}
        return {"data": self.cleaned_data["pasted"].encode(), "name": "acta"}


class RowForm(RefusableForm):
    """One row of a review. Emptying the field that TABLES names leaves it out; otherwise it `needs` some others."""

    needs: tuple[str, ...] = ()

    def __init__(self, *args: Any, choices: Mapping[str, Any], key: str, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.key = key
        for name in set(choices) & set(self.fields):
            self.fields[name].choices = _NONE + choices[name]  # type: ignore[attr-defined]
        for name in (key, *self.needs):
            self.fields[name].is_needed = True  # type: ignore[attr-defined]

    def clean(self) -> None:
        """Ask for what a row that stays cannot do without."""
        for name in self.needs if self.cleaned_data.get(self.key) else ():
            if name in self.cleaned_data and not self.cleaned_data[name]:
                self.add_error(name, _NEEDED)


class PersonForm(RowForm):
    """Somebody who came."""

    needs: tuple[str, ...] = ("who",)
    title = _ask_words(_("Post"))
    name = _ask_words(_("Name"), 200)
    who = forms.ChoiceField(label=_("Takes part as"), required=False)


class SubstituteForm(PersonForm):
    """Somebody whom an agreement accredits."""

    needs = ("who", "agreement")
    agreement = _ask_count(_("Number of the agreement"), 1)
    letter = _ask_words(_("Number of the letter"))
    came = forms.BooleanField(label=_("Was present, and counts from that agreement on"), required=False)
    stays = forms.BooleanField(label=_("Is still the substitute today"), required=False)


class RemarkForm(RowForm):
    """An intervention."""

    needs = ("who", "agreement")
    text = _ask_words(_("Intervention"), LONGEST_TEXT, widget=_act_box(4))
    who = forms.ChoiceField(label=_("Who spoke"), required=False)
    agreement = _ask_count(_("Number of the agreement"), 1)


class AgreementForm(RowForm):
    """An agreement and its vote."""

    NEEDED = ("yes",)
    needs = ("outcome",)
    text = _ask_words(_("What was agreed"), LONGEST_TEXT, widget=_act_box(7))
    point = forms.ChoiceField(label=_("Point of the agenda"), widget=forms.Select({"lang": "es"}), required=False)
    outcome = forms.ChoiceField(label=_("How it was decided"), choices=_NONE + Outcome.choices, required=False)
    yes = _ask_count(_("In favour"))
    no = _ask_count(_("Against"))
    abstain = _ask_count(_("Abstention"))
    letters = _ask_words(_("Letters that it cites, with ; between them"), LONGEST_LINE)
    pages = _ask_words(_("Pages of this site that it annexes, one link on each line"), LONGEST_TEXT, widget=list_box(2))
    responsible = forms.ChoiceField(label=_("Who owes it"), required=False)
    due_on = _ask_day(_("Last day to do it"))
    observations_until = _ask_day(_("Observations until"))

    def clean_letters(self) -> list[str]:
        """Return each number."""
        return [one.strip() for one in self.cleaned_data["letters"].split(";") if one.strip()]

    def clean(self) -> None:
        """Hold the figures against the outcome."""
        super().clean()
        said = self.cleaned_data
        if not said.get("text") or self.errors:
            return
        if said["outcome"] in (Outcome.APPROVED, Outcome.REJECTED) and said["yes"] is None:
            self.add_error("yes", _("Write the votes. If the minutes do not count them, keep it as informative."))
        elif said["outcome"] == Outcome.UNANIMOUS and (said["no"] or said["abstain"]):
            self.add_error("outcome", _("With votes against or abstentions it is not unanimous."))


class LetterForm(RowForm):
    """A letter that follows the act."""

    needs = ("subject", "sender")
    number = _ask_words(_("Number of the letter"))
    dated_on = _ask_day(_("Date"))
    subject = _ask_words(_("What it is about"), LONGEST_LINE)
    sender = _ask_words(_("Who sends it"), LONGEST_LINE)
    addressee = _ask_words(_("To whom it is addressed"), LONGEST_LINE)
    received_by = _ask_words(_("Office that stamped it"))
    received_on = _ask_day(_("Day of the stamp"))
    received_at = _ask_hour(_("Hour of the stamp"))


_ROWS = dict(zip(TABLES, (PersonForm, AgreementForm, SubstituteForm, RemarkForm, LetterForm), strict=True))


def read_agenda(text: str) -> dict[str, str]:
    """Return each point by its key, "4" or "4.3": a line that begins with a dash is a letter of the point above."""
    points: dict[str, str] = {}
    top = below = 0
    for line in filter(None, (line.strip() for line in text.splitlines()[:MOST_ROWS])):
        words = re.sub(r"^[-–•]\s*", "", line)
        top, below = (top, below + 1) if top and words != line else (top + 1, 0)
        points[f"{top}.{below}" if below else str(top)] = words
    return points


def _label_point(key: str, text: str) -> str:
    top, _dot, below = key.partition(".")
    return f"{write_roman(int(top))}{f' {write_alphabetic(int(below))})' if below else '.'} {text[:60]}"


class ReviewForm(RefusableForm):
    """The session of an act, with the `tables` of its people, agreements and letters."""

    kind = forms.ChoiceField(label=_("Kind of session"), choices=_NONE + SessionKind.choices)
    number = NumberField(is_whole=True, label=_("Number"), min_value=1, max_value=MOST)
    on = _ask_day(_("Day"), required=True)
    opens = _ask_hour(_("It began at"), required=True)
    closes = _ask_hour(_("It ended at"))
    venue = _ask_words(_("Where it was held"), LONGEST_LINE, widget=_act_box(2))
    agenda = forms.CharField(
        label=_("Points of the agenda"),
        help_text=_(
            "One on each line, with a dash before each sub-item. If you move them, check each agreement's point."
        ),
        widget=_act_box(12),
        max_length=LONGEST_TEXT,
    )
    legal_basis = _ask_words(pgettext_lazy("act", "Legal basis"), LONGEST_TEXT, widget=_act_box(2))
    is_held = forms.BooleanField(label=_("There was quorum, and the session was held"), required=False)
    is_approved = forms.BooleanField(label=_("The minutes were approved unanimously in this session"), required=False)
    on_implementation = forms.BooleanField(label=_("It deals with how the action plan is carried out"), required=False)
    lapsed = forms.ChoiceField(
        label=_("Agreements whose deadline has passed"),
        help_text=_(
            "On record only, they keep their text but have no deadline and nobody responsible. Followed up, they "
            "return to each agenda until they are closed, and whoever is responsible gets overdue reminders."
        ),
        choices=_NONE + Lapsed.choices,
        required=False,
    )

    def __init__(self, data: QueryDict | None, *, act: DraftAct, seating: Seating, today: date) -> None:
        super().__init__(data, initial=propose_session(act), use_required_attribute=False)
        self.today, self.error_title = today, str(_("Correct this before importing the minutes:"))
        for name in ("closes", "lapsed"):
            self.fields[name].is_needed = True  # type: ignore[attr-defined]
        listed = Institution.objects.listed().filter(jurisdiction=seating.body.jurisdiction, merged_into=None)
        self.institutions = {one.public_id: one for one in listed.order_by("name")}
        seated = seating.places
        choices = {
            "point": [
                (key, _label_point(key, text)) for key, text in read_agenda(self["agenda"].value() or "").items()
            ],
            "responsible": [(key, one.name) for key, one in self.institutions.items()],
        }
        who = {
            "people": seated + [one for one in Capacity.choices if one[0] not in SEATED],
            "substitutes": [one for one in seated if one[0].endswith(Capacity.SUBSTITUTE)],
        }
        self.proposed = propose_rows(act, seating, today)
        self.tables: dict[str, Any] = {}
        for name, rows in self.proposed.items():
            table = forms.formset_factory(_ROWS[name], extra=0, max_num=MOST_ROWS, absolute_max=MOST_ROWS)
            given = {"choices": choices | {"who": who.get(name, seated)}, "key": TABLES[name]}
            self.tables[name] = table(data, initial=rows, prefix=name, form_kwargs=given)

    def clean_agenda(self) -> dict[str, str]:
        """Return the points."""
        if len(self.cleaned_data["agenda"].splitlines()) > MOST_ROWS:
            raise forms.ValidationError(CAUSES["long"])
        return read_agenda(self.cleaned_data["agenda"])

    def clean(self) -> None:
        """Hold the hours, and the rows, against each other."""
        said = self.cleaned_data
        if said.get("on") and not when.EARLIEST <= said["on"].year <= when.LATEST:
            self.add_error("on", _("Check the year."))
        if said.get("is_held") and "closes" in said and not said["closes"]:
            self.add_error("closes", _NEEDED)
        if said.get("closes") and said.get("opens") and said["closes"] < said["opens"]:
            self.add_error("closes", _("The session cannot end before it begins."))
        if all(table.is_valid() for table in self.tables.values()):
            self._check_rows()

    def _check_rows(self) -> None:
        numbers = {row["row"] + 1 for row in self._list_rows("agreements")}
        if numbers and not self.cleaned_data.get("is_held"):
            self.add_error("is_held", _("A session that was not held has no agreements."))
        if not self.cleaned_data.get("lapsed") and any(map(self._list_lapsed, self._list_rows("agreements"))):
            self.add_error(
                "lapsed", _("Some deadlines in these minutes have passed. Choose whether to follow them up.")
            )
        for name in ("substitutes", "remarks"):
            for row in self._list_rows(name):
                if row["agreement"] not in numbers:
                    self.tables[name].forms[row["row"]].add_error("agreement", _("No agreement has this number."))
        taken: set[str] = set()
        for row in self._list_rows("people"):
            if ":" in row["who"] and row["who"] in taken:
                self.tables["people"].forms[row["row"]].add_error("who", _("Somebody above already holds this seat."))
            taken.add(row["who"])

    def is_valid(self) -> bool:
        """Say whether the form and all its rows are."""
        return super().is_valid() and all(table.is_valid() for table in self.tables.values())

    def _list_rows(self, name: str) -> list[dict[str, Any]]:
        rows = enumerate(one.cleaned_data for one in self.tables[name])
        return [row | {"row": at} for at, row in rows if row.get(TABLES[name])]

    def _list_lapsed(self, row: Mapping[str, Any]) -> list[str]:
        """Return the fields of an agreement that would keep it open for a term that has ended."""
        terms = {"due_on": ("due_on", "responsible"), "observations_until": ("observations_until",)}
        return [name for term, names in terms.items() if row[term] and row[term] < self.today for name in names]

    @property
    def arguments(self) -> dict[str, Any]:
        """All that was written, as `values`."""
        rows = {name: self._list_rows(name) for name in TABLES}
        for row in rows["agreements"]:
            row["responsible"] = self.institutions.get(row["responsible"])
            if self.cleaned_data["lapsed"] == Lapsed.ON_RECORD:
                row.update(dict.fromkeys(self._list_lapsed(row)))
        return {"values": self.cleaned_data | rows}

    def refuse(self, refusal: Refused) -> None:
        """Put a refusal in its row."""
        name, *where = (refusal.field or "").split("-")
        if name in self.tables and where:
            self.tables[name].forms[int(where[0])].refuse(Refused(where[1], refusal.reason))
        else:
            super().refuse(refusal)
