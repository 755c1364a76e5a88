"""Many milestones on one page: each row as somebody wrote it, the evidence that it lacks, and why it does not hold."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from functools import cached_property
from typing import Any

from django import forms
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _

from tequio.evidence.vocab import EvidenceKind
from tequio.files import queries as files
from tequio.files.vocab import CONSENT_FIELD, TITLE_LENGTH, Licence
from tequio.kit import text
from tequio.kit.policy import Refused
from tequio.people.queries import Officer
from tequio.tracking import progress, queries
from tequio.tracking.actions import Attachment, Report
from tequio.tracking.vocab import Status
from tequio.web.fields import DayInput, NumberField
from tequio.web.forms import RefusableForm

NOBODY = ""
ANY = "any"  # the piece of a milestone that announces no kind
SAID = frozenset({"status", "value", "note", "happened_on"})


class AttachedForm(RefusableForm):
    """A piece of evidence that a row lacks: a file or an address. What else a piece says has a default."""

    kind = forms.ChoiceField(label=_("What it is"), choices=EvidenceKind.choices)
    upload = forms.FileField(label=_("File"), required=False)
    url = forms.URLField(label=_("Or a link to it"), required=False, assume_scheme="https", max_length=500)
    title = forms.CharField(label=_("What it shows"), max_length=TITLE_LENGTH, required=False)
    dated_on = forms.DateField(
        label=_("Date of the document"),
        help_text=_("Empty: the day that you write in this row."),
        required=False,
        widget=DayInput(),
    )
    value = NumberField(
        label=_("Value that it proves"),
        help_text=_("Empty: the value reached."),
        required=False,
        min_value=0,
        decimal_places=2,
        max_digits=14,
    )
    consent = forms.ChoiceField(**CONSENT_FIELD)
    consent.is_needed = True  # type: ignore[attr-defined]  # of a picture
    held = forms.CharField(required=False, widget=forms.HiddenInput)

    def __init__(self, data: Any, sent: Any, *, kind: str, row: queries.LeafRow, actor: Officer) -> None:
        self.announced, self.actor = kind, actor
        self.name = kind or ANY
        self.label = EvidenceKind(kind).label if kind else _("evidence of any kind")
        title = Truncator(f"{self.label}: {row.milestone.title}" if kind else row.milestone.title).chars(TITLE_LENGTH)
        super().__init__(data, sent, prefix=f"{row.milestone.public_id}-{self.name}", initial={"title": title})
        self.fields["title"].widget.attrs["placeholder"] = title
        if kind:
            del self.fields["kind"]
        if not progress.has_target(row.milestone.target):
            del self.fields["value"]
        self.ticket = self["held"].data or "" if self.is_bound else ""

    @property
    def is_sent(self) -> bool:
        """Tell whether there is a file or an address; the rest alone is nothing."""
        return self.is_bound and any(self[name].data for name in ("upload", "url", "held"))

    @property
    def asks_consent(self) -> bool:
        """Tell whether a photograph is announced, or a picture came; a page of many rows asks no more than it must."""
        return self.announced == EvidenceKind.PHOTOGRAPH or bool(self["consent"].data or self["consent"].errors)

    @property
    def fresh_upload(self) -> Any:
        """The file that came with this request, unless it is what does not hold."""
        return self["upload"].data if self.is_bound and "upload" not in self.errors else None

    @property
    def held_name(self) -> str:
        """The name of the file that was sent with the same row before, and waits for it."""
        return files.name_held_upload(self.ticket, self.actor)

    def clean(self) -> dict[str, Any]:
        """Take the file that waits where no other came."""
        said = super().clean() or {}
        if self.ticket and not said.get("upload") and not said.get("url"):
            said["upload"] = files.find_held_upload(self.ticket, self.actor)
            if not said["upload"]:
                self.ticket = ""
                self.add_error(
                    "upload", _("Choose this file again: it is only held for a few hours, and has been erased.")
                )
        return said

    def attachment(
        self, shared: Mapping[str, str], *, day: date | None = None, value: Decimal | None = None
    ) -> Attachment:
        """Return the piece as its action takes it: with the day and value of its row, unless it says its own."""
        said = self.cleaned_data
        return Attachment(
            name=self.name,
            kind=self.announced or said["kind"],
            title=said["title"] or self.initial["title"],
            credit=shared["credit"],
            licence=shared["licence"],
            upload=said["upload"],
            url=said["url"],
            dated_on=said["dated_on"] or day,
            value=value if said.get("value") is None else said["value"],
            consent=said["consent"],
        )


class CreditForm(forms.Form):
    """What holds for all the evidence of one page, unless somebody changes it."""

    credit = forms.CharField(label=_("Whose work it is"), required=False)
    licence = forms.ChoiceField(label=_("What others may do with it"), choices=Licence.choices, required=False)

    def __init__(self, data: Any, *, actor: Officer) -> None:
        super().__init__(
            data, prefix="all", initial={"credit": str(actor.office.institution), "licence": Licence.CC_BY}
        )

    @property
    def values(self) -> dict[str, str]:
        """Whose work it is, and its licence: what was chosen, or the default. The action judges both."""
        return {name: str(self[name].data or self.initial[name]) for name in self.fields}


class RowForm(RefusableForm):
    """How one milestone stands. What is left as it was is not reported."""

    SCREENED = ("note",)

    status = forms.ChoiceField(label=_("How it stands"), required=False)
    happened_on = forms.DateField(
        label=_("When did it happen?"),
        required=False,
        widget=DayInput(),
    )
    value = NumberField(label=_("Value reached"), required=False, min_value=0, decimal_places=2, max_digits=14)
    note = forms.CharField(
        label=_("Note or reason"), required=False, widget=forms.Textarea(attrs={"rows": 2, "cols": 24})
    )
    seen = forms.IntegerField(min_value=0, widget=forms.HiddenInput)

    def __init__(self, data: Any, sent: Any = None, *, row: queries.LeafRow, seen: int, actor: Officer) -> None:
        self.row = row
        first = {"status": row.status if row.is_confirmed else NOBODY, "value": row.value, "seen": seen}
        super().__init__(data, prefix=row.milestone.public_id, initial=first, auto_id=f"{row.milestone.public_id}-%s")
        choices = list(Status.choices) if row.is_confirmed else [(NOBODY, _("Not reported yet")), *Status.choices]
        if self.is_bound and self["status"].data not in dict(choices):
            choices = [(NOBODY, _("Choose how it stands.")), *Status.choices]  # else a browser would choose the first
        self.fields["status"].choices = choices  # type: ignore[attr-defined]
        self.fields["seen"].show_hidden_initial = False
        if not progress.has_target(row.milestone.target):
            del self.fields["value"]
        for name, field in self.fields.items():
            field.widget.attrs["aria-label"] = f"{field.label}: {row.milestone.short}"
            if name != "seen":
                field.widget.attrs["aria-describedby"] = f"{row.milestone.public_id}-wrong"
        kinds = dict.fromkeys([*row.missing_kinds, *_sent_kinds(row.milestone.public_id, data, sent)])
        self.pieces = [AttachedForm(data, sent, kind=kind, row=row, actor=actor) for kind in kinds]
        self.is_refused = False

    @property
    def target(self) -> str:
        """The number to reach, without needless zeros."""
        return f"{(self.row.milestone.target or Decimal(0)).normalize():,f}"

    @property
    def sent_pieces(self) -> list[AttachedForm]:
        """The pieces of evidence that came with the row."""
        return [piece for piece in self.pieces if piece.is_sent]

    @property
    def is_changed(self) -> bool:
        """Tell whether something was written that is not kept yet."""
        return self.is_bound and bool(self.sent_pieces or (self._says_something and not self._is_kept))

    @property
    def is_repeated(self) -> bool:
        """Tell whether all that was written is kept already."""
        return self.is_bound and self._says_something and not self.is_changed

    @property
    def seen_value(self) -> Any:
        """The last change that whoever saves next has seen: the newest one, once the row told of it."""
        return self.initial["seen"] if "seen" in self.errors else self["seen"].value()

    @property
    def needs_evidence(self) -> bool:
        """Tell whether its evidence is what to look at: some came, or it is said to be finished."""
        return self.is_bound and bool(self.sent_pieces or self["status"].data == Status.FINISHED)

    @property
    def reasons(self) -> list[Any]:
        """Everything that is wrong in the row."""
        if not self.is_changed and not self.is_refused:
            return []
        wrong = [self.errors, *(piece.errors for piece in self.sent_pieces)]
        return [reason for errors in wrong for reasons in errors.values() for reason in reasons]

    def is_valid(self) -> bool:
        """Check the row and the evidence that came with it."""
        return all([super().is_valid(), *(piece.is_valid() for piece in self.sent_pieces)])

    def clean(self) -> dict[str, Any]:
        """Ask for the status where only a number or a note was written."""
        said = super().clean() or {}
        if self._says_something and "status" not in self.errors and not said.get("status"):
            self.add_error("status", _("Choose how it stands."))
        return said

    def refuse(self, refusal: Refused) -> None:
        """Put a refusal beside its cell, or beside the field of its piece of evidence."""
        self.is_refused = True
        name, _dash, field = (refusal.field or "").rpartition("-")
        for piece in self.pieces:
            if name and piece.name == name:
                return piece.refuse(Refused(field, refusal.reason))
        return self.add_error(refusal.field if refusal.field in self.fields else None, refusal.reason)

    def report(self, shared: Mapping[str, str]) -> Report:
        """Return what is said of the milestone."""
        said = self.cleaned_data
        value = said.get("value") if "value" in self.changed_data else None
        # A day that has not come is refused where it was typed, not in the evidence.
        day = said["happened_on"] if said["happened_on"] and said["happened_on"] <= self.row.on else None
        return Report(
            milestone=self.row.milestone,
            status=said["status"] if self._says_something and not self._is_kept else "",
            seen=said["seen"],
            value=value,
            note=said["note"],
            happened_on=said["happened_on"],
            evidence=[piece.attachment(shared, day=day, value=value) for piece in self.sent_pieces],
        )

    @cached_property
    def _says_something(self) -> bool:
        return bool(SAID & set(self.changed_data))

    @cached_property
    def _is_kept(self) -> bool:
        """Tell whether the row was kept since it was shown, or today: Back, or the same workbook, sends it again."""
        said, now = self.cleaned_data if super().is_valid() else {}, self.row.standing
        if not said or (said["status"], text.tidy(said["note"])) != (now.status, now.note):
            return False
        if said.get("value") not in (None, now.value):
            return False
        is_older = said["seen"] < self.initial["seen"]
        if is_older and said["happened_on"] in (None, now.began_on, now.finished_on):
            return True
        last = queries.find_change(self.initial["seen"]) if now.is_confirmed else None
        if last is None or last.happened_on != said["happened_on"]:
            return False
        return is_older or last.jurisdiction.day_of(last.at) == self.row.on


@dataclass(frozen=True)
class Board:
    """The rows of one page, and what holds for all their evidence."""

    forms: list[RowForm]
    credit: CreditForm

    @property
    def changed_rows(self) -> list[RowForm]:
        """The rows in which somebody wrote something that is not kept yet."""
        return [form for form in self.forms if form.is_changed]

    @property
    def wrong_rows(self) -> list[RowForm]:
        """The rows that do not hold."""
        return [form for form in self.forms if form.reasons]

    @property
    def lacks_evidence(self) -> bool:
        """Tell whether a row has a place for evidence."""
        return any(form.pieces for form in self.forms)

    def keep_wrong(self) -> Board:
        """Return the page with nothing but the rows that do not hold."""
        return Board(self.wrong_rows, self.credit)

    def reports(self) -> list[Report]:
        """Return what is said in the changed rows that hold by themselves."""
        return [form.report(self.credit.values) for form in self.changed_rows if form.is_valid()]

    def refuse(self, rows: Mapping[str, Refused]) -> None:
        """Put each refusal in its row."""
        for form in self.forms:
            if refusal := rows.get(form.row.milestone.public_id):
                form.refuse(refusal)


def make_board(rows: Iterable[queries.LeafRow], data: Any = None, sent: Any = None, *, actor: Officer) -> Board:
    """Lay out some milestones; one more query, for the last change of each."""
    listed = list(rows)
    seen = queries.last_changes(row.milestone.pk for row in listed)
    found = [RowForm(data, sent, row=row, seen=seen.get(row.milestone.pk, 0), actor=actor) for row in listed]
    return Board(found, CreditForm(data, actor=actor))


def _sent_kinds(public_id: str, data: Any, sent: Any) -> Iterator[str]:
    """Yield the kinds of which a piece came with a row: it may have been handed in by somebody else since."""
    for kind in ("", *EvidenceKind.values) if data else ():
        name = f"{public_id}-{kind or ANY}"
        if data.get(f"{name}-url") or data.get(f"{name}-held") or (sent and sent.get(f"{name}-upload")):
            yield kind


class UploadForm(RefusableForm):
    """A workbook that comes back."""

    upload = forms.FileField(label=_("Workbook (.xlsx)"), widget=forms.ClearableFileInput(attrs={"accept": ".xlsx"}))
