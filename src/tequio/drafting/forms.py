"""What authors write: what a document is, its text, and what goes with a draft or a phase."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from django import forms
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from tequio.drafting import queries
from tequio.drafting.difference import align
from tequio.drafting.marks import read_marks, write_marks
from tequio.drafting.merging import merge_texts, take_fingerprints
from tequio.drafting.models import Document
from tequio.drafting.shapes import find_picture
from tequio.drafting.vocab import (
    LONGEST_CHANGES,
    LONGEST_SUMMARY,
    LONGEST_TITLE,
    MOST_PARAGRAPHS,
    OF_THE_EDITION,
    Genre,
    Line,
    Phase,
)
from tequio.files.vocab import Consent
from tequio.kit.policy import Refused
from tequio.people.models import Institution, Jurisdiction
from tequio.plans.models import Commitment
from tequio.plans.vocab import State
from tequio.web.editor import NewPicture, PictureField, RichTextarea
from tequio.web.fields import DayInput, NumberField, list_box
from tequio.web.forms import RefusableForm, reason_field

_ADDED = "new-picture"  # its reference until it is kept


class DetailsForm(RefusableForm):
    """What a document is, and who writes it."""

    title = forms.CharField(label=_("Title"), max_length=LONGEST_TITLE)
    kind = forms.ChoiceField(label=_("Kind of document"), choices=[("", _("Choose one…")), *Genre.choices])
    summary = forms.CharField(
        label=_("Summary"),
        help_text=_("What it is for and for whom, in two or three sentences."),
        widget=forms.Textarea(attrs={"rows": 3}),
        max_length=LONGEST_SUMMARY,
        required=False,
    )
    aliases = forms.CharField(
        label=_("Other names"),
        help_text=_("What else people call it, one name on each line. The search finds it by all of them."),
        widget=list_box(2),
        required=False,
    )
    authors = forms.ModelMultipleChoiceField(
        Institution.objects.none(),
        label=_("Who writes it"),
        help_text=_("Those with a role in them edit the text, issue drafts and answer what people say."),
        widget=forms.CheckboxSelectMultiple,
    )
    commitment = forms.ModelChoiceField(
        Commitment.objects.none(), label=_("Commitment that it cites"), empty_label=_("None"), required=False
    )
    isbn = forms.CharField(label=_("ISBN"), max_length=40, required=False)
    print_run = NumberField(label=_("Printed copies"), min_value=1, max_value=10**8, is_whole=True, required=False)

    def __init__(self, data: Any = None, *, jurisdiction: Jurisdiction, document: Document | None = None) -> None:
        super().__init__(data, initial=self.initial_of(document) if document else None)
        self.fields["authors"].queryset = Institution.objects.listed().filter(  # type: ignore[attr-defined]
            jurisdiction=jurisdiction, merged_into=None
        )
        self.fields["commitment"].queryset = Commitment.objects.filter(  # type: ignore[attr-defined]
            Q(state=State.PUBLISHED, plan__state=State.PUBLISHED) | Q(pk=self.initial.get("commitment")),
            plan__jurisdiction=jurisdiction,
        )
        if document is None:
            return
        if document.phase == Phase.FINAL:
            self.fields = {name: self.fields[name] for name in OF_THE_EDITION}
        self.fields["seen"] = forms.CharField(widget=forms.HiddenInput, initial=queries.write_details(document)[1])
        if document.is_public:
            self.fields["reason"] = reason_field()

    @staticmethod
    def initial_of(document: Document) -> dict[str, Any]:
        """Return what the form shows of a document."""
        return queries.describe_document(document) | {
            "aliases": "\n".join(document.aliases),
            "authors": [one.current_id for one in document.authors.all()],
            "commitment": document.commitment_id,
        }

    @property
    def arguments(self) -> dict[str, Any]:
        """What the document is; of one that is there already, which details were seen and why they change."""
        values = self.cleaned_data | {"aliases": self.cleaned_data["aliases"].splitlines()}
        besides = {name: values.pop(name) for name in ("seen", "reason") if name in values}
        return {"values": values} | besides


class TextForm(RefusableForm):
    """Some paragraphs with their marks. What somebody else saved of them meanwhile is joined with what was typed.

    Where both changed the same paragraph nothing is saved: the box comes back with both wordings, the `clashes`.
    """

    text = forms.CharField(label=_("Text"), widget=RichTextarea, required=False)
    picture = PictureField(consents=Consent.choices)
    seen = forms.CharField(widget=forms.HiddenInput, required=False, max_length=13 * MOST_PARAGRAPHS)

    def __init__(self, data: Any = None, *, saved: Sequence[Line], rows: int, files: Any = None) -> None:
        initial = {"text": write_marks(saved), "seen": "-".join(take_fingerprints(saved))}
        super().__init__(data.copy() if data is not None else None, files, initial=initial)
        self.fields["text"].widget.attrs |= {"rows": rows, "lang": "es"}
        self.fields["text"].is_needed = True  # type: ignore[attr-defined]
        self.saved = saved
        self.lines: list[Line] = []
        self.clashes: list[Line] = []

    @property
    def is_merged(self) -> bool:
        """Whether somebody else saved while it was open."""
        return bool(self.cleaned_data["seen"] != self.initial["seen"])

    @property
    def pictures(self) -> dict[str, NewPicture]:
        """The picture that was added, by the reference that its line has."""
        return {_ADDED: added} if (added := self.cleaned_data["picture"]) else {}

    def clean(self) -> None:
        """Read the marks, and join the work of both."""
        if self.errors:
            return
        text, added = self.cleaned_data["text"], self.cleaned_data["picture"]
        typed, seen = read_marks(added.insert(text, _ADDED) if added else text), self.cleaned_data["seen"]
        if len(typed) > MOST_PARAGRAPHS:  # its action says so
            self.lines = typed
            return
        self.lines, self.clashes = merge_texts(seen.split("-") if seen else [], self.saved, typed)
        if self.clashes:
            kept = [one for one in self.lines if not ((found := find_picture(one)) and found.reference == _ADDED)]
            self.data["text"], self.data["seen"] = write_marks(kept), self.initial["seen"]  # type: ignore[index]
            raise forms.ValidationError(
                _("Somebody else changed the same paragraphs. Both wordings are in the box: keep one, and save again.")
            )


class ParagraphForm(TextForm):
    """One paragraph of the working copy, which may become several or none."""

    def __init__(self, data: Any = None, *, whole: Sequence[Line], anchor: str, files: Any = None) -> None:
        saved = [one for one in whole if one.anchor == anchor]
        super().__init__(data, saved=saved, rows=8, files=files)
        self.fields["text"].help_text = _("A new line begins another paragraph. An empty box removes this one.")
        self.whole, self.place = whole, whole.index(saved[0]) if saved else None

    def clean(self) -> None:
        """Put what was typed in the place of the paragraph. However it is reworded, it stays the same one."""
        if self.place is None:
            said = _("Somebody removed this paragraph meanwhile. Copy what you wrote from here into the whole text.")
            raise forms.ValidationError(said)
        super().clean()
        lines = align(self.saved, self.lines)
        if lines and not any(one.anchor for one in lines):
            lines[0] = replace(lines[0], anchor=self.saved[0].anchor)
        self.lines = [*self.whole[: self.place], *lines, *self.whole[self.place + 1 :]]


class RevisionForm(RefusableForm):
    """Nothing but which working copy was looked at."""

    revision = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(self, data: Any = None, *, document: Document) -> None:
        super().__init__(data.copy() if data is not None else None, initial={"revision": document.revision})

    def refuse(self, refusal: Refused) -> None:
        """Show a refusal. Whoever was told that the text changed may look at it, and send the same form again."""
        super().refuse(refusal)
        if refusal.field == "revision":
            self.data["revision"] = self.initial["revision"]  # type: ignore[index]


class IssueForm(RevisionForm):
    """What goes with a draft."""

    changes = forms.CharField(
        label=_("What changed"),
        help_text=_("What is new in this text, and why. It is published with it."),
        widget=forms.Textarea(attrs={"rows": 5}),
        max_length=LONGEST_CHANGES,
        required=False,
    )


class FinalForm(IssueForm):
    """What goes with the final version."""

    approved_by = forms.CharField(
        label=_("Approved by"),
        help_text=_("The body, session or agreement that approved it; never a person's name."),
        max_length=LONGEST_TITLE,
        required=False,
    )
    approved_on = forms.DateField(label=_("Day of the approval"), widget=DayInput, required=False)


class LastDayForm(RefusableForm):
    """Until when a phase takes comments."""

    closes_on = forms.DateField(
        label=_("Last day to comment"),
        help_text=_("That day included. It can be extended later. Shortening it takes a public reason."),
        widget=DayInput,
        required=False,
    )


class ShorteningForm(RefusableForm):
    """An earlier last day, and why."""

    closes_on = forms.DateField(label=_("New last day"), widget=DayInput)
    reason = reason_field()
