"""A file that is handed in, and what it would bring once somebody has looked at it. The file itself is never kept."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import astuple, replace
from typing import Any

from django import forms
from django.core import signing
from django.core.exceptions import BadRequest
from django.http import QueryDict
from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from tequio.contributions.vocab import LONGEST_SOURCE, LONGEST_TEXT, Channel, Kind
from tequio.drafting.exchange.vocab import PDF_SECONDS, Said
from tequio.drafting.models import Document, Draft
from tequio.drafting.shapes import find_picture
from tequio.drafting.vocab import LONGEST_PARAGRAPH, Line
from tequio.files.queries import find_held_upload
from tequio.files.vocab import CREDIT_LENGTH, TITLE_LENGTH, Consent
from tequio.kit import text
from tequio.kit.actor import Actor
from tequio.paper.manuscripts.parts import Copy
from tequio.paper.manuscripts.reading import read_copy, read_pdf_copy
from tequio.paper.package import MOST_BYTES, Unreadable
from tequio.paper.pdfs.reader import is_pdf
from tequio.paper.photos import draw_thumbnail
from tequio.paper.richtext import PictureLine, write_picture
from tequio.web.editor import NewPicture
from tequio.web.fields import list_box
from tequio.web.forms import RefusableForm

FOUND = "found"  # the hidden field that carries what was read from one page to the next


class FileForm(RefusableForm):
    """A Word or OpenDocument text, whatever it is called."""

    file = forms.FileField(
        label=_("The file"),
        help_text=_("Word (.docx) or OpenDocument (.odt), up to 20 MB. It is read here and not kept."),
        widget=forms.FileInput(attrs={"accept": ".docx,.odt"}),
    )

    def clean_file(self) -> Copy:
        """Return what it holds."""
        sent = self.cleaned_data["file"]
        if sent.size > MOST_BYTES:
            raise forms.ValidationError(_("The file has more than 20 MB. Save a copy without its pictures."))
        try:
            return self._read_copy(sent.read())
        except Unreadable as error:
            if error.code in ("unknown", "encrypted"):
                said = _("This file cannot be read. Save it as Word (.docx) or OpenDocument (.odt), with no password.")
                raise forms.ValidationError(said) from error
            if error.code in ("pdf-too-heavy", "pdf-too-long"):  # some of its pages would replace the whole text
                said = _(
                    "This PDF is too long to be read here. Upload the Word or OpenDocument file that it was made "
                    "from, or paste its text into the working copy."
                )
                raise forms.ValidationError(said) from error
            raise forms.ValidationError(gettext(error.reason)) from error

    def _read_copy(self, data: bytes) -> Copy:
        return read_copy(data, is_rich=True)


class TextFileForm(FileForm):
    """The same, or a PDF."""

    file = forms.FileField(
        label=_("The file"),
        help_text=_("Word (.docx), OpenDocument (.odt) or PDF, up to 20 MB. It is read here and not kept."),
        widget=forms.FileInput(attrs={"accept": ".docx,.odt,.pdf"}),
    )

    def _read_copy(self, data: bytes) -> Copy:
        return read_pdf_copy(data, seconds=PDF_SECONDS) if is_pdf(data) else super()._read_copy(data)


def _seal_found(document: Document, what: str, found: Any) -> str:
    return signing.dumps(found, salt=f"drafting {what} {document.public_id}", compress=True)


def _open_found(document: Document, what: str, data: QueryDict) -> Any:
    try:
        return signing.loads(data.get(FOUND, ""), salt=f"drafting {what} {document.public_id}")
    except signing.BadSignature as error:
        raise BadRequest("no page of this document sent that") from error


class TextForm(RefusableForm):
    """The yes to the text of a file, and what is said of its new pictures. `held` has the ticket of each of those."""

    found = forms.CharField(widget=forms.HiddenInput)
    NEEDED = ("consent", "checked")

    def __init__(
        self,
        data: QueryDict | None,
        document: Document,
        lines: Sequence[Line] = (),
        held: Mapping[str, str] | None = None,
        actor: Actor | None = None,
    ) -> None:
        found: list[Any] = [document.revision, [astuple(one) for one in lines], held or {}]
        super().__init__(data, initial={FOUND: _seal_found(document, "text", found)})
        if data is not None:
            found = [*_open_found(document, "text", data), {}]  # a page of an earlier release has no tickets
        self.revision, sealed, tickets = found[:3]
        self.document, self.lines = document, [Line(*one) for one in sealed]
        self.uploads = {name: actor and find_held_upload(ticket, actor) for name, ticket in tickets.items()}
        pictures = ((n, find_picture(one)) for n, one in enumerate(self.lines))
        self.pictures = {n: one for n, one in pictures if one and one.reference in tickets}
        for n, one in self.pictures.items():
            self._ask_about(n, one)
        if self.pictures:
            self.fields["consent"] = forms.ChoiceField(
                label=_("The people in the pictures"), choices=Consent.choices, widget=forms.RadioSelect, required=False
            )
            checked = _("I looked at them: they show no personal data, such as a CURP or a voter's card")
            self.fields["checked"] = forms.BooleanField(label=checked, required=False)

    def _ask_about(self, n: int, picture: PictureLine) -> None:
        self.fields[f"text_{n}"] = words = forms.CharField(
            label=_("What it shows: its caption"), initial=picture.text, max_length=LONGEST_PARAGRAPH, required=False
        )
        words.is_needed = True  # type: ignore[attr-defined]
        self.fields[f"credit_{n}"] = forms.CharField(
            label=_("Its credit or source"), initial=picture.credit, max_length=LONGEST_PARAGRAPH, required=False
        )
        self.fields[f"omit_{n}"] = forms.BooleanField(label=_("Leave this picture out"), required=False)

    @property
    def rows(self) -> Iterator[tuple[str, list[forms.BoundField]]]:
        """Each new picture, small and in base 64, with its fields."""
        for n, one in self.pictures.items():
            small = b""
            if upload := self.uploads[one.reference]:
                upload.seek(0)
                small = draw_thumbnail(upload.read())
            yield b64encode(small).decode(), [self[f"{name}_{n}"] for name in ("text", "credit", "omit")]

    @property
    def taken(self) -> list[int]:
        """The places of the new pictures that are not left out."""
        return [n for n in self.pictures if not self.cleaned_data[f"omit_{n}"]]

    def clean(self) -> None:
        """Ask of the pictures that come in what is asked of any that is uploaded."""
        given = self.cleaned_data
        if not all(self.uploads[self.pictures[n].reference] for n in self.taken):
            raise forms.ValidationError(_("The pictures of this file were held for a day only. Upload it again."))
        asked = {f"text_{n}": _("Say what the picture shows, for people who cannot see it.") for n in self.taken}
        if self.taken:
            asked["consent"] = _("Say whether the people in the picture agreed. If they did not, leave it out.")
            asked["checked"] = _("Confirm that the picture shows no personal data. If it does, leave it out.")
        for name in [name for name in asked if name in given and not given[name]]:
            self.add_error(name, asked[name])

    @property
    def arguments(self) -> dict[str, Any]:
        """The lines, their new pictures, and the revision that they were held against."""
        lines, pictures = dict(enumerate(self.lines)), {}
        taken = self.taken if self.pictures and self.is_valid() else []
        authors = ", ".join(one.name for one in self.document.authors.all()) if taken else ""
        for n, one in self.pictures.items():
            if n not in taken or not (upload := self.uploads[one.reference]):
                del lines[n]
                continue
            said, credit = self.cleaned_data[f"text_{n}"], self.cleaned_data[f"credit_{n}"]
            lines[n] = replace(lines[n], shaped=write_picture(PictureLine(said, one.reference, credit)))
            described = said[:TITLE_LENGTH], (credit or authors)[:CREDIT_LENGTH]
            pictures[one.reference] = NewPicture(upload, *described, self.cleaned_data["consent"], is_checked=True)
        return {"document": self.document, "lines": [*lines.values()], "pictures": pictures, "revision": self.revision}


class ReviewForm(RefusableForm):
    """Which comments and changes of a file are published, in which words, and where they were said."""

    found = forms.CharField(widget=forms.HiddenInput)
    channel = forms.ChoiceField(
        label=_("How they came"),
        choices=[one for one in Channel.choices if one[0] != Channel.WEB],
        initial=Channel.LETTER,
    )
    source = forms.CharField(
        label=pgettext_lazy("comments", "Where they come from"),
        help_text=_("This is public. Name the group or the organisation, never a person."),
        max_length=LONGEST_SOURCE,
        required=False,
    )

    def __init__(self, data: QueryDict | None, draft: Draft, said: Sequence[Said]) -> None:
        bare = [astuple(replace(one, text="")) for one in said]
        super().__init__(data, initial={FOUND: _seal_found(draft.document, "review", [draft.number, bare])})
        self.draft, self.said = draft, said
        for n, one in enumerate(said, start=1):
            name = f"{n}. {Kind(one.kind).label}"
            take = _("Publish number %(n)s") % {"n": n}
            self.fields[f"take_{n}"] = forms.BooleanField(label=take, required=False, initial=True)
            self.fields[f"text_{n}"] = words = forms.CharField(label=name, required=False, initial=one.text)
            words.widget = list_box(min(2 + len(one.text) // 70 + one.text.count("\n"), 12))
            words.is_needed = True  # type: ignore[attr-defined]

    @classmethod
    def read_sent(cls, data: QueryDict, document: Document) -> ReviewForm:
        """Return the form that somebody filled in."""
        number, said = _open_found(document, "review", data)
        return cls(data, document.drafts.get(number=number), [Said(*one) for one in said])

    @property
    def rows(self) -> Iterator[tuple[Said, forms.BoundField, forms.BoundField]]:
        """Each with its words and its box."""
        return ((one, self[f"text_{n}"], self[f"take_{n}"]) for n, one in enumerate(self.said, start=1))

    def clean(self) -> None:
        """Ask for words of each that is ticked, and for one at least."""
        taken = [words.name for _one, words, box in self.rows if self.cleaned_data.get(box.name)]
        if not taken:
            raise forms.ValidationError(_("Tick at least one, or go back without publishing."))
        for name in (one for one in taken if one not in self.errors):
            if not 0 < text.length(text.tidy(self.cleaned_data[name])) <= LONGEST_TEXT:
                self.add_error(name, _("Write from 1 to %(most)s characters, or untick it.") % {"most": LONGEST_TEXT})

    @property
    def arguments(self) -> dict[str, Any]:
        """What was ticked, as it was left."""
        given = self.cleaned_data
        said = [replace(one, text=given[words.name]) for one, words, box in self.rows if given[box.name]]
        return {"draft": self.draft, "said": said, "channel": given["channel"], "source": given["source"]}
