"""How people's words come back from a file (`paper/passages.py`): one form reads it, another takes what is ticked.

`components/passage_changes.html` shows the second.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from django import forms
from django.core import signing
from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils import translation
from django.utils.safestring import SafeString
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from tequio.kit.policy import Refused
from tequio.paper.changes import Brought, Change
from tequio.paper.package import MOST_BYTES, Unreadable
from tequio.paper.passages import Returned, read_passages
from tequio.paper.richtext import PictureLine, list_pictures, parse_picture
from tequio.web.editor import PICTURE_LACKS, NewPicture
from tequio.web.forms import RefusableForm
from tequio.web.richtext import Notes, PictureStore, render_text

MOST_PICTURES = 30  # new ones in a file
_LEFT_OUT = "left-out"
_ENDINGS = {b"\x89": "png", b"R": "webp"}  # by their first byte; whoever keeps one examines it


def find_new_pictures(changes: list[Change], returned: Returned) -> dict[str, bytes]:
    """Return the bytes of the pictures that some changes bring. Raises Refused for too many."""
    named = (line.reference for one in changes for line in list_pictures(one.brought))
    found = {name: returned.pictures[name] for name in named if name in returned.pictures}
    if len(found) > MOST_PICTURES:
        said = _("The file has %(n)s new pictures. Bring at most %(most)s at a time.")
        raise Refused("file", said % {"n": len(found), "most": MOST_PICTURES})
    return found


def hold_pictures(brought: Brought, hold: Callable[..., str]) -> list[Change]:
    """Return the changes of a file, with the ticket that `hold(upload=…)` gives for each of its new pictures."""
    tickets = {
        name: hold(upload=SimpleUploadedFile(f"imagen.{_ENDINGS.get(image[:1], 'jpg')}", image))
        for name, image in brought.pictures.items()
    }
    return [one._replace(tickets=tickets) for one in brought.changes]


class EditedFileForm(RefusableForm):
    """A paper of ours that was worked on in Word or LibreOffice."""

    file = forms.FileField(
        label=_("The file"),
        help_text=_("Word (.docx) or OpenDocument (.odt), up to 20 MB. It is read here and not kept."),
        widget=forms.FileInput(attrs={"accept": ".docx,.odt"}),
    )

    def clean_file(self) -> Returned:
        """Return what it holds."""
        sent = self.cleaned_data["file"]
        if sent.size > MOST_BYTES:
            raise forms.ValidationError(_("The file has more than 20 MB. Save a copy without its pictures."))
        try:
            return read_passages(sent.read(), translation, is_rich=True)
        except Unreadable as error:
            raise forms.ValidationError(gettext(error.reason)) from error


class ChangesForm(RefusableForm):
    """Which of a file's passages are taken. The page carries them, so that the file is kept nowhere.

    Its new pictures are held for a day, and each is asked about as one that is uploaded.
    """

    found = forms.CharField(
        widget=forms.HiddenInput, error_messages={"required": _("What was read is lost. Upload the file again.")}
    )

    def __init__(self, data: Any, *, store: PictureStore, changes: Sequence[Change] = ()) -> None:
        salt = store.owner
        if data is not None:
            try:
                changes = [Change(*one) for one in signing.loads(data.get("found", ""), salt=salt)]
            except signing.BadSignature:
                data = {}  # so it lacks what was found
        super().__init__(data, initial={"found": signing.dumps(list(changes), salt=salt, compress=True)})
        self.store, self.changes = store, changes
        for number, one in enumerate(changes):
            label = _("Use the file's text for “%(heading)s”") % {"heading": one.heading}
            is_safe = bool(one.brought) and not one.is_crossed
            self.fields[f"take-{number}"] = forms.BooleanField(label=label, initial=is_safe, required=False)
            for place, line in enumerate(one.new_pictures):
                self._ask_about(f"picture-{number}-{place}", line)

    def _ask_about(self, name: str, line: PictureLine) -> None:
        answers = [*self.store.consents, (_LEFT_OUT, _("Leave this picture out"))]
        asked = {
            "text": forms.CharField(label=_("What it shows: its caption"), initial=line.text),
            "credit": forms.CharField(label=_("Its credit, as in “Photo: Municipal Archive”"), initial=line.credit),
            "consent": forms.ChoiceField(label=_("The people in it"), choices=answers, widget=forms.RadioSelect),
            "checked": forms.BooleanField(
                label=_("It shows no personal data, such as a CURP, a voter's card or a private signature")
            ),
        }
        for part, one in asked.items():
            one.required, one.is_needed = False, True  # type: ignore[attr-defined]
            self.fields[f"{name}-{part}"] = one

    def clean(self) -> dict[str, Any]:
        """Add the new `pictures` of what is ticked, by their references; None for one that is left out."""
        pictures: dict[str, NewPicture | None] = {}
        for number, one in enumerate(self.changes):
            for place, line in enumerate(one.new_pictures if self.cleaned_data[f"take-{number}"] else ()):
                picture = self._read_picture(f"picture-{number}-{place}", one.tickets[line.reference])
                pictures[line.reference] = picture or pictures.get(line.reference)
        return self.cleaned_data | {"pictures": pictures}

    def _read_picture(self, name: str, ticket: str) -> NewPicture | None:
        said = {part: self.cleaned_data.get(f"{name}-{part}", "") for part in PICTURE_LACKS}
        if said["consent"] == _LEFT_OUT:
            return None
        for part in [part for part in said if not said[part]]:
            self.add_error(f"{name}-{part}", PICTURE_LACKS[part])
        if not (upload := self.store.find_held(ticket)):
            raise forms.ValidationError(_("What was read is lost. Upload the file again."))
        return NewPicture(upload, said["text"], said["credit"], said["consent"], is_checked=True)

    @property
    def rows(self) -> list[dict[str, Any]]:
        """Each change as it is shown, with its box and the fields of each new picture."""
        rows = []
        for number, one in enumerate(self.changes):
            names = [f"picture-{number}-{place}" for place in range(len(one.new_pictures))]
            asked = [[self[f"{name}-{part}"] for part in PICTURE_LACKS] for name in names]
            shown = self._show_change(one, number)
            rows.append({"change": one, "box": self[f"take-{number}"], "pictures": asked, **shown})
        return rows

    @property
    def ticked(self) -> list[Change]:
        """The changes that are taken."""
        return [one for number, one in enumerate(self.changes) if self.cleaned_data[f"take-{number}"]]

    def _show_change(self, change: Change, number: int) -> dict[str, SafeString]:
        """Return a passage as it is and as the file has it; a picture that is not kept yet is named by its place."""
        said = _("New picture %(n)s")
        names = {one.reference: f"*[{said % {'n': n}}]*" for n, one in enumerate(change.new_pictures, 1)}
        lines = ((line, parse_picture(line)) for line in change.brought.split("\n"))
        brought = "\n".join(names.get(picture.reference, line) if picture else line for line, picture in lines)
        pictures = self.store.find_kept(f"{change.now}\n{brought}")
        return {
            side: render_text(text, pictures=pictures, depth=3, notes=Notes(f"{side}{number}"))
            for side, text in (("now", change.now), ("brought", brought))
        }
