"""Forms that every room builds on."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import SuspiciousOperation
from django.db import models
from django.http import HttpRequest, QueryDict, RawPostDataException
from django.http.multipartparser import MultiPartParserError
from django.utils.translation import gettext_lazy as _

from tequio.kit.canonical import hash_text
from tequio.kit.days import write_day
from tequio.kit.policy import Held, Refused
from tequio.web.fields import DayInput, NumberField
from tequio.web.screening import ScreeningForm
from tequio.web.ways import Link

# The name of a field whose file may lie nowhere unsealed: where its form has to wait, the file is chosen again.
UNKEPT = "unkept_file"
USUAL_DAYS = 30  # of a public period, where its place has no rule; one that is twice as long as usual is asked about


def posted(request: HttpRequest) -> QueryDict | None:
    """Return what was sent, though it be nothing; None when a page is only looked at."""
    return request.POST if request.method == "POST" else None


def list_typed(request: HttpRequest) -> list[tuple[str, str]]:
    """Return what a form held, field by field; nothing if a password was in it, or if it cannot be read any more."""
    try:
        sent = request.POST
    except OSError, SuspiciousOperation, MultiPartParserError, RawPostDataException:
        return []
    if any("password" in name for name in sent):
        return []
    return [(name, str(value)) for name, values in sent.lists() for value in values]


class ShownRefusals:
    """A `with` block that ends where an action refuses: the refusal is shown, and the view goes on below the block.

    What was done before it in the block stays done, for each action is atomic by itself.
    """

    def __init__(self, show: Callable[[Refused], None]) -> None:
        self.show = show

    def __enter__(self) -> None:
        """Begin."""

    def __exit__(self, kind: object, error: BaseException | None, trace: object) -> bool:
        if not isinstance(error, Refused):
            return False
        if isinstance(error, Held):
            error.note()
        self.show(error)
        return True


def showing_refusals(request: HttpRequest) -> ShownRefusals:
    """Do an action of a button that has no form: what it refuses is a message of the next page."""
    return ShownRefusals(lambda refusal: messages.error(request, refusal.reason))


def read_obstacle(request: HttpRequest, check: Callable[[], object]) -> str:
    """Return what a check refuses, for a page to say instead of its button. What is sent, its action refuses."""
    try:
        if request.method != "POST":
            check()
    except Refused as refusal:
        return str(refusal.reason)
    return ""


class RefusableForm(ScreeningForm):
    """A form that shows what an action refused, beside its field, or above them all if it has none here."""

    NEEDED: tuple[str, ...] = ()  # fields that are not required, but never say «(opcional)»: their help says when

    @property
    def arguments(self) -> dict[str, Any]:
        """What its action is given besides who acts, and when."""
        return self.cleaned_data

    def refuse(self, refusal: Refused) -> None:
        """Put a refusal where it belongs."""
        self.add_error(refusal.field if refusal.field in self.fields else None, refusal.reason)

    def ask_first(self, question: str, answer: Any, name: str = "") -> None:
        """From `clean`: keep the form until a box is ticked under what follows from it. Other words need a new tick."""
        name = name or f"sure_{hash_text(question)[:8]}"
        self.fields = {name: forms.BooleanField(label=answer, required=False), **self.fields}
        if not self.data.get(name):
            self.error_title = self.error_title if self.errors else _("Nothing was saved yet: confirm this first.")
            self.add_error(None, question)

    def showing_refusals(self) -> ShownRefusals:
        """Do the action of this form: what it refuses is shown here."""
        return ShownRefusals(self.refuse)


class ValuesForm(RefusableForm):
    """A form whose action takes all that was written as one: `values`."""

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written."""
        return {"values": self.cleaned_data}


class PublicForm(RefusableForm):
    """A form for people without an office: every field of words is searched for personal data (`screening.py`)."""

    UNSCREENED: tuple[str, ...] = ()  # what is never published or quoted: `<room>/tests/unscreened.csv` says why
    is_official = False

    def is_screened(self, name: str) -> bool:
        """Tell whether a field is searched for personal data."""
        return name not in self.UNSCREENED


class TrappedForm(PublicForm):
    """A form that anybody may send. Whoever fills `website` is no person; `components/trapped.html` shows it."""

    website = forms.CharField(required=False, widget=forms.TextInput(attrs={"tabindex": "-1", "autocomplete": "off"}))

    def clean_website(self) -> str:
        """Refuse what only a program fills in."""
        if self.cleaned_data["website"]:
            raise forms.ValidationError(_("Leave the hidden field empty: your browser filled it in."))
        return ""

    @property
    def arguments(self) -> dict[str, Any]:
        """Return what was written, without the trap."""
        return {name: value for name, value in self.cleaned_data.items() if name != "website"}

    @property
    def fields_to_fill(self) -> list[Any]:
        """Return the fields that people fill in."""
        return [self[name] for name in self.fields if name != "website"]


def find_errors(form: forms.BaseForm, rows: Any = None) -> list[Link]:
    """Return all that is wrong in a form and in its rows (a formset, or several), each with the way to its field."""
    found = _errors_of_form(form)
    for table in [rows] if isinstance(rows, forms.BaseFormSet) else rows or ():
        found += [Link(error, "") for error in table.non_form_errors()]
        for number, row in enumerate(table, start=1):
            name = _("Row %(n)s") % {"n": number}
            found += [Link(f"{name}. {one.text}", one.url) for one in _errors_of_form(row)]
    return found


def _errors_of_form(form: forms.BaseForm) -> list[Link]:
    found = [Link(error, "") for error in form.non_field_errors()]
    for field in form if form.errors else ():
        for error in field.errors:
            if field.is_hidden:
                found.append(Link(error, ""))
            else:
                found.append(Link(f"{field.label}: {error}", f"#{field.id_for_label or field.auto_id}"))
    return found


def add_blank_rows(data: QueryDict, prefix: str, *, more: int, most: int) -> QueryDict:
    """Return what was typed with more blank rows in one of its tables; what its count claims is read with care."""
    name = f"{prefix}-TOTAL_FORMS"
    told = str(data.get(name, ""))
    count = int(told) if told.isdecimal() and len(told) < 6 else 0
    whole = data.copy()
    whole[name] = str(min(most, count + more))
    return whole


def reason_field() -> forms.CharField:
    """Return the field that every change of something public adds to its form."""
    field = forms.CharField(
        label=_("Why?"),
        help_text=_("This is public: your reason is published beside the change."),
        widget=forms.Textarea(attrs={"rows": 3}),
        max_length=2000,
    )
    field.is_screened = True  # type: ignore[attr-defined]
    return field


def notice_edited_words[F: forms.Form](form: F, edit: object) -> F:
    """Stop once an answer to words that their author edited while it was written; `edit` names their last edit."""
    now, key = str(edit), form.add_prefix("words_read")
    if form.is_bound:
        if form.data.get(key, now) != now:
            form.add_error(None, _("Its author edited the text while you wrote. Read it again; then send your answer."))
        form.is_valid()  # before it has the field, which its action is not given
        data: Any = form.data
        form.data = data = data.copy()
        data[key] = now
    form.fields["words_read"] = forms.CharField(widget=forms.HiddenInput, required=False, initial=now)
    return form


def question_long_period(
    form: RefusableForm,
    *,
    since: date | None,
    usual: int = USUAL_DAYS,
    most: int | None = None,
    after: date | None = None,
    name: str = "closes_on",
) -> None:
    """Send a form back while its last day is unusually far and not confirmed; say the day in words, and the days.

    Call it once the form has all its fields, or in its `clean()`. The day that the form came with is not asked about,
    nor one beyond the `most` days that its action takes. An extension gives the day that it must come `after`.
    """
    day = form.cleaned_data.get(name) if form.is_bound and name not in form.errors else None
    days = (day - since).days if day and since and day != form.initial.get(name) else 0
    if not (day and since) or days <= max(2 * usual, USUAL_DAYS) or days > (most or days):
        return
    asked = _(
        "That is %(n)s days, until %(day)s: much longer than usual. Correct the day or, if it is right, mark this."
    )
    box = f"until_{day:%Y%m%d}"  # another day is asked about again
    said = {"day": write_day(day), "n": f"{days:,}"}
    form.ask_first(asked % said, _("Keep %(day)s as the last day") % said, box)  # a «yes» would answer the guess below
    swapped = date(day.year, day.day, day.month) if day.day <= 12 else day
    if not form[box].data and since <= swapped < day and not (after and swapped <= after):
        form.add_error(name, _("Did you mean %(day)s?") % {"day": write_day(swapped)})


class PublishableForm(RefusableForm):
    """A `people.models.Publishable` by the fields of its table, but for those that a form of its own declares."""

    KEPT: tuple[str, ...] = ()  # what is not asked

    def __init__(self, data: Any, *, item: Any) -> None:
        super().__init__(data, initial={name: item.serializable_value(name) for name in item.TOLD})
        self.item = item
        asked = (name for name in item.TOLD if name not in self.KEPT)
        self.fields = {name: self.fields.get(name) or self.build_field(name) for name in asked} | self.fields
        if item.pk:
            self.fields["revision"] = forms.IntegerField(widget=forms.HiddenInput, initial=item.revision)
        if item.is_public:
            self.fields["reason"] = reason_field()

    def read_saved(self, name: str) -> Any:
        """Return what a column holds already."""
        return getattr(self.item, name, "") if self.item.pk else ""

    def build_field(self, name: str) -> forms.Field:
        """Return the field in which a column is filled in."""
        column: Any = self.item._meta.get_field(name)
        how: dict[str, Any] = {}
        nothing = _("None") if column.blank else _("Choose one…")
        if column.is_relation:
            how = {"queryset": self.item.offer_rows(name), "empty_label": nothing}
        elif column.choices:
            how = {"choices": [("", nothing), *column.choices]}
        elif isinstance(column, models.DateField):
            how = {"widget": DayInput}
        elif isinstance(column, models.TextField):
            how = {"widget": forms.Textarea(attrs={"rows": 4})}
        elif isinstance(column, models.URLField):
            how = {"assume_scheme": "https"}
        elif isinstance(column, models.IntegerField):
            how = {"form_class": NumberField, "is_whole": True}
        made: forms.Field = column.formfield(**how)
        return made

    def list_missing(self) -> list[Link]:
        """Return the ways to what must be written before this can be."""
        return []

    @property
    def arguments(self) -> dict[str, Any]:
        """What it says; of one that is there already, which revision changes and why."""
        said = self.cleaned_data
        return {"values": said} | {name: said[name] for name in ("revision", "reason") if name in said}


class WithdrawalForm(RefusableForm):
    """Why something public is withdrawn, or changes."""

    reason = reason_field()
