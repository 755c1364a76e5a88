"""The fields in which shaped text is typed: a box that needs no JavaScript, and beside it a picture to add.

    text = forms.CharField(widget=RichTextarea(attrs={"rows": 14}))
    picture = PictureField(consents=Consent.choices)      # for `files.actions.keep_picture`

Give the form `request.FILES`. Both bring their own styles and script (`css/richtext.*`).
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from django import forms
from django.core.files.uploadedfile import UploadedFile
from django.template.loader import render_to_string
from django.utils.safestring import SafeString
from django.utils.translation import gettext_lazy as _

from tequio.kit.text import tidy
from tequio.paper.richtext import PictureLine, write_picture

# What is asked about each picture, and what is said where an answer lacks.
PICTURE_LACKS = {
    "text": _("Say what the picture shows, for people who cannot see it."),
    "credit": _("Say whose work it is: an institution, an organization or a person."),
    "consent": _("Say whether the people in the picture agreed. If they did not, leave it out."),
    "checked": _("Confirm that the picture shows no personal data. If it does, leave it out."),
}
_PARTS = (*PICTURE_LACKS, "line")


class RichTextarea(forms.Textarea):
    """A box with a fold that explains the signs, and with a toolbar that types them. It may take no headings."""

    def __init__(self, attrs: dict[str, Any] | None = None, *, has_headings: bool = True) -> None:
        super().__init__(attrs)
        self.has_headings = has_headings

    def render(self, name: str, value: Any, attrs: Any = None, renderer: Any = None) -> SafeString:
        """Return the box between its toolbar and its help."""
        box = super().render(name, value, attrs, renderer)
        context = {"box": box, "id": (attrs or {}).get("id", ""), "has_headings": self.has_headings}
        return SafeString(render_to_string("components/editor.html", context))


@dataclass(frozen=True)
class NewPicture:
    """A picture for a text. It goes below so many `lines`, or at the end.

    It `is_checked` if whoever adds it saw no personal data in it; otherwise it is private until somebody has looked.
    """

    upload: UploadedFile[bytes]
    text: str
    credit: str
    consent: str
    is_checked: bool = False
    lines: int | None = None

    def insert(self, text: str, reference: str) -> str:
        """Return a text with the line of this picture."""
        found = text.splitlines()
        line = write_picture(PictureLine(self.text, reference, self.credit))
        found.insert(len(found) if self.lines is None else self.lines, line)
        return "\n".join(found)


class PictureWidget(forms.Widget):
    """A fold with the file, and all that is asked about it."""

    needs_multipart_form = True
    use_fieldset = True
    consents: Iterable[tuple[str, Any]] = ()

    def value_from_datadict(self, data: Mapping[str, Any], files: Mapping[str, Any], name: str) -> dict[str, Any]:
        """Return what was sent, by its parts."""
        return {"file": files.get(name), **{part: tidy(data.get(f"{name}-{part}", "")) for part in _PARTS}}

    def render(self, name: str, value: Any, attrs: Any = None, renderer: Any = None) -> SafeString:
        """Return the fold; it is open where a picture was begun."""
        sent = value or {}
        context = {"name": name, "id": (attrs or {}).get("id", name), "sent": sent, "consents": self.consents}
        return SafeString(render_to_string("components/editor_picture.html", context | {"is_open": _is_begun(sent)}))


def _is_begun(sent: Mapping[str, Any]) -> bool:
    return any(sent.get(part) for part in ("file", "text", "credit"))


class PictureField(forms.Field):
    """Gives a NewPicture, or None. A form that comes back has lost its file, and asks for it again."""

    widget = PictureWidget

    def __init__(self, *, consents: Iterable[tuple[str, Any]]) -> None:
        super().__init__(label=_("Picture"), required=False)
        self.widget.consents = list(consents)

    def to_python(self, value: Any) -> NewPicture | None:
        """Raise ValidationError with all that lacks."""
        if not _is_begun(value):
            return None
        asked = {"file": _("Choose the picture's file. To save without a picture, empty its text and its credit.")}
        if lacking := [says for part, says in (asked | PICTURE_LACKS).items() if not value[part]]:
            raise forms.ValidationError(lacking)
        lines = int(value["line"][:9]) if value["line"].isdecimal() else None
        return NewPicture(value["file"], value["text"], value["credit"], value["consent"], is_checked=True, lines=lines)
