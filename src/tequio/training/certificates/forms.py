"""What is typed to verify, correct or revoke a certificate."""

from __future__ import annotations

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.gatherings.registration.vocab import LONGEST_NAME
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
