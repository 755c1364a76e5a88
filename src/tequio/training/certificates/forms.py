"""What is typed to issue, verify, correct or revoke a certificate."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.gatherings.registration.vocab import LONGEST_NAME
from tequio.people.models import Post
from tequio.training.certificates.queries.verifying import read_code
from tequio.training.certificates.vocab import Ground
from tequio.web.forms import RefusableForm


class CodeForm(RefusableForm):
    """The code of a certificate, however it is typed."""

    error_title = _("It could not be verified yet.")
    code = forms.CharField(
        label=_("Code of the certificate"),
        help_text=_("It is next to the QR. Capitals, spaces and hyphens do not matter."),
        max_length=300,
        widget=forms.TextInput(attrs={"autocomplete": "off", "autocapitalize": "characters", "spellcheck": "false"}),
    )

    def clean_code(self) -> str:
        """Return the code as the site writes it."""
        if code := read_code(self.cleaned_data["code"]):
            return code
        raise forms.ValidationError(_("A code has four groups of four letters or digits, and no U. Look at it again."))


class SignersForm(RefusableForm):
    """Who signs some certificates, from left to right."""

    NEEDED = ("first",)
    first = forms.ChoiceField(label=_("Who signs"), required=False)
    second = forms.ChoiceField(label=_("Second signature"), required=False)
    third = forms.ChoiceField(label=_("Third signature"), required=False)

    def __init__(self, data: Any, *, posts: Sequence[tuple[Post, str]], last: Iterable[str], own: str) -> None:
        super().__init__(data, initial=dict(zip(self.base_fields, last, strict=False)))
        self.posts = {one.public_id: one for one, _name in posts}
        unnamed = _("%(post)s (without a name)")
        choices = [(one.public_id, f"{name}, {one}") for one, name in posts if name]
        choices += [(one.public_id, unnamed % {"post": one}) for one, name in posts if not name]
        for name, field in self.fields.items():
            field.choices = [("", unnamed % {"post": own} if name == "first" else "—"), *choices]  # type: ignore[attr-defined]

    @property
    def arguments(self) -> dict[str, Any]:
        """The posts; None stands for the office that issues."""
        first, *others = (self.posts.get(key) for key in self.cleaned_data.values())
        return {"signers": [first, *filter(None, others)]}


class HolderForm(RefusableForm):
    """The name on a certificate."""

    name = forms.CharField(
        label=_("Name on the certificate"),
        max_length=LONGEST_NAME,
        widget=forms.TextInput(attrs={"autocomplete": "off"}),
    )


class GroundForm(RefusableForm):
    """Why a certificate is revoked."""

    ground = forms.ChoiceField(label=_("Why?"), choices=Ground.choices, widget=forms.RadioSelect)
