"""How a place looks."""

from __future__ import annotations

from typing import Any

from django import forms
from django.core.files.uploadedfile import UploadedFile
from django.utils.translation import gettext_lazy as _

from tequio.files.queries import shrink_picture
from tequio.files.vocab import PICTURES
from tequio.kit.policy import Refused
from tequio.people.models import Jurisdiction
from tequio.people.vocab import INTRODUCTION_LENGTH, PICTURE_BYTES
from tequio.web.forms import RefusableForm


class LookForm(RefusableForm):
    """The colour of a place, and the picture and introduction of its front page."""

    NEEDED = ("picture_alt",)
    accent = forms.CharField(
        label=_("Colour"),
        help_text=_("Its code, such as #0A6B5C. The site darkens or lightens it until it can be read."),
        max_length=7,
        required=False,
    )
    introduction = forms.CharField(
        label=_("Introduction"),
        help_text=_("Two lines: who makes this site, and what for."),
        max_length=INTRODUCTION_LENGTH,
        widget=forms.Textarea({"rows": 3}),
        required=False,
    )
    upload = forms.FileField(
        label=_("Picture"),
        help_text=_("A landscape or a building, without people, that you may publish. It is cropped and shown small."),
        widget=forms.ClearableFileInput(attrs={"accept": PICTURES}),
        required=False,
    )
    picture_alt = forms.CharField(
        label=_("What the picture shows"),
        help_text=_("Needed if there is a picture, for people who cannot see it."),
        max_length=120,
        required=False,
    )
    forget_picture = forms.BooleanField(label=_("Remove the current picture"), required=False)

    def clean_upload(self) -> UploadedFile[bytes] | None:
        """Make the picture light enough for a first visit."""
        try:
            return shrink_picture(upload, PICTURE_BYTES) if (upload := self.cleaned_data["upload"]) else None
        except Refused as refusal:
            raise forms.ValidationError(refusal.reason) from refusal

    @staticmethod
    def initial_of(place: Jurisdiction) -> dict[str, Any]:
        """Return what the form shows of a place."""
        accent = place.accent and f"#{place.accent.upper()}"
        return {"accent": accent, "introduction": place.introduction, "picture_alt": place.picture_alt}


class LogoForm(RefusableForm):
    """The logo of an institution."""

    NEEDED = ("upload",)
    upload = forms.FileField(
        label=_("Logo"),
        help_text=_("PNG or JPEG. It is printed on white."),
        widget=forms.ClearableFileInput(attrs={"accept": PICTURES}),
        required=False,
    )
    forget_logo = forms.BooleanField(label=_("Remove the current logo"), required=False)

    def __init__(self, *args: Any, has_logo: bool) -> None:
        super().__init__(*args)
        if not has_logo:
            del self.fields["forget_logo"]

    def clean(self) -> None:
        """Ask for a picture, unless the logo is only removed."""
        if not (self.errors or any(self.cleaned_data.values())):
            self.add_error("upload", _("Choose a picture: PNG or JPEG."))

    @property
    def arguments(self) -> dict[str, Any]:
        """The new logo, or none."""
        return {"upload": self.cleaned_data["upload"]}
