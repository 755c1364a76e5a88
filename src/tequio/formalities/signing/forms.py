"""What signatories and keepers send.

A field with a secret has "password" in its name: of such a form nothing waits in `sendings`, nor is shown again.
"""

from __future__ import annotations

from typing import Any

from allauth.account.authentication import get_authentication_records
from allauth.mfa.base.forms import ReauthenticateForm
from allauth.mfa.models import Authenticator
from django import forms
from django.conf import settings
from django.utils.safestring import mark_safe
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy
from django.views.decorators.debug import sensitive_variables

from tequio.files.models import File
from tequio.files.vocab import PICTURES, SCAN_FIELD
from tequio.formalities.signing import signer
from tequio.formalities.signing.models import Instrument, Signatory
from tequio.formalities.signing.queries import Sheet
from tequio.formalities.signing.vocab import FRESH_FOR, MOST_KEY_BYTES, MOST_TRIES, NOTED
from tequio.kit.clock import now
from tequio.web.fields import DayInput
from tequio.web.forms import RefusableForm, posted, reason_field
from tequio.web.rate import HOUR, describe_wait, is_spent


class BytesField(forms.FileField):
    """A file, read whole if it is no larger than `most` bytes (without: than any upload)."""

    def __init__(self, *, accept: str, most: int = 0, **named: Any) -> None:
        super().__init__(widget=forms.FileInput(attrs={"accept": accept}), **named)
        self.most = most

    def clean(self, data: Any, initial: Any = None) -> bytes:
        """Return its bytes."""
        upload, most = super().clean(data), self.most or settings.FILES_LIMIT
        if upload and upload.size > most:
            raise forms.ValidationError(_("This file is too large to be the one that is asked for."))
        return bytes(upload.read()) if upload else b""


class _SigningForm(RefusableForm):
    """A form of somebody who signs."""

    error_title: Any = _("It is not signed yet:")

    def __init__(self, request: Any, instrument: Instrument) -> None:
        super().__init__(posted(request), request.FILES or None, initial={"sha256": instrument.sha256})
        self.request = request

    def count_try(self) -> None:
        """Refuse once an account has had too many keys or PDF opened."""
        if is_spent(self.request, "signing", most=MOST_TRIES, who=f"account {self.request.user.pk}"):
            raise forms.ValidationError(
                pgettext_lazy("attempts", "Too much was sent in a short time. %(wait)s") % {"wait": describe_wait(HOUR)}
            )


class CodeForm(_SigningForm):
    """The second step. allauth takes each code once, and counts wrong ones with those of signing in."""

    sha256 = forms.CharField(widget=forms.HiddenInput)
    one_time_password = forms.CharField(
        label=_("Your two-step verification code"),
        help_text=_("The six digits that your app shows now, or a recovery code. Each code works once."),
        max_length=40,
        widget=forms.PasswordInput(attrs={"autocomplete": "one-time-code", "inputmode": "numeric"}),
    )

    def __init__(self, request: Any, instrument: Instrument) -> None:
        super().__init__(request, instrument)
        self.factor = _find_touched_key(request)
        if self.factor:
            del self.fields["one_time_password"]

    def clean_one_time_password(self) -> str:
        """Try the code."""
        tried = ReauthenticateForm({"code": self.cleaned_data["one_time_password"]}, user=self.request.user)
        if not tried.is_valid():
            raise forms.ValidationError(list(tried.errors["code"]))
        tried.authenticator.record_usage()
        self.factor = tried.authenticator
        return ""

    @property
    def arguments(self) -> dict[str, Any]:
        """What was shown, and the second step that was passed."""
        return {"sha256": self.cleaned_data["sha256"], "factor": self.factor}


def _find_touched_key(request: Any) -> Authenticator | None:
    """Return the security key with which this session was confirmed just now; signing in with it does not count."""
    for one in reversed(get_authentication_records(request, request.user)):
        is_fresh = one["at"] > (now() - FRESH_FOR).timestamp()
        if is_fresh and one.get("reauthenticated") and one.get("type") == Authenticator.Type.WEBAUTHN:
            return Authenticator.objects.filter(pk=one["id"], user=request.user).first()
    return None


class KeyForm(_SigningForm):
    """A certificate, its key and the key's password."""

    sha256 = forms.CharField(widget=forms.HiddenInput)
    certificate: Any = BytesField(
        label=_("Certificate (.cer)"),
        help_text=_("Leave it out only if your key is a .p12 or .pfx file, which has it inside."),
        accept=".cer,.crt,.pem",
        most=MOST_KEY_BYTES,
        required=False,
    )
    key = BytesField(
        label=_("Your private key"),
        help_text=mark_safe(_("The file that ends in <code>.key</code>.")),
        accept=".key,.pem,.p12,.pfx",
        most=MOST_KEY_BYTES,
    )
    password: Any = forms.CharField(
        label=_("Password of the private key"),
        required=False,
        strip=False,
        max_length=256,
        widget=forms.PasswordInput(attrs={"autocomplete": "off"}),
    )
    knows = forms.BooleanField(label=_("I know that the signed PDF publishes what my certificate says."))
    certificate.is_needed = password.is_needed = True

    @sensitive_variables()
    def clean(self) -> dict[str, Any]:
        """Open the key, and hand on nothing else of what was sent."""
        sent = self.cleaned_data
        if not self.errors:
            self.count_try()
            with self.showing_refusals():
                opened = signer.open_credential(sent["certificate"], sent["key"], sent["password"], at=now())
                return {"sha256": sent["sha256"], "credential": opened}
        return {}


class SignedPdfForm(_SigningForm):
    """The PDF that another program signed."""

    upload = BytesField(label=_("The signed PDF"), accept=".pdf")
    knows = forms.BooleanField(label=_("Whoever signed knows that this PDF publishes what their certificate says."))

    def clean(self) -> dict[str, Any]:
        """Count the try."""
        self.count_try()
        return {"pdf": self.cleaned_data.get("upload")}


class ScanForm(RefusableForm):
    """A scan, which is looked at before it signs anything."""

    upload = forms.FileField(
        label=_("The scan"),
        help_text=_(
            "A PDF or a picture. Next you see it and tick whose signatures it bears; until then it is private."
        ),
        widget=forms.FileInput(attrs={"accept": f".pdf,{PICTURES}"}),
    )

    def __init__(self, request: Any, instrument: Instrument) -> None:
        del instrument
        super().__init__(posted(request), request.FILES or None)


def _tick_lines(label: Any, lines: list[tuple[int, str]], **more: Any) -> forms.Field:
    widget = forms.CheckboxSelectMultiple
    return forms.TypedMultipleChoiceField(label=label, choices=lines, coerce=int, widget=widget, **more)


def _name_line(line: Signatory) -> str:
    return ", ".join(filter(None, (line.name, str(line))))


class ReviewForm(RefusableForm):
    """Which lines the scan on the page bears, and who may read it."""

    seen = forms.CharField(widget=forms.HiddenInput)
    signed_on = forms.DateField(label=_("The day on which they signed"), widget=DayInput)
    shows_personal_data = forms.TypedChoiceField(**SCAN_FIELD, widget=forms.RadioSelect)

    def __init__(self, data: Any, instrument: Instrument, scan: File, replaces: File | None) -> None:
        lines = list(instrument.signatories.all())
        borne = [one for one in lines if replaces and one.scan == replaces]
        day = borne[0].signed_on if borne else instrument.jurisdiction.day_of(now())
        super().__init__(data, initial={"signed_on": day, "numbers": [one.order for one in borne]})
        # Another scan may have come meanwhile: the form names the one that its page shows.
        self.fields["seen"].initial = scan.public_id
        offered = [(one.order, _name_line(one)) for one in lines if not one.is_signed or one in borne]
        self.fields["numbers"] = _tick_lines(_("Whose signatures it bears"), offered)
        self.order_fields(["numbers"])
        if replaces:
            self.fields["reason"] = reason_field()


class CorrectionForm(RefusableForm):
    """Which lines were noted by mistake, and which scans are taken down."""

    reason = reason_field()

    def __init__(self, data: Any, sheet: Sheet) -> None:
        super().__init__(data)
        lines = [
            (one.order, f"{_name_line(one)}: {one.get_state_display()}") for one in sheet.lines if one.state in NOTED
        ]
        self.fields["numbers"] = _tick_lines(_("Noted by mistake"), lines, required=bool(not sheet.scans))
        self.scans = {one.public_id: one for one in sheet.scans}
        if self.scans:
            self.fields["scans"] = forms.MultipleChoiceField(
                label=_("Scans to take down"),
                help_text=_("Every signature that one bears comes off the sheet with it."),
                choices=[(name, one.name) for name, one in self.scans.items()],
                widget=forms.CheckboxSelectMultiple,
                required=False,
            )
        self.order_fields(["numbers", "scans"])

    @property
    def arguments(self) -> dict[str, Any]:
        """The lines, the files and the reason."""
        return self.cleaned_data | {"scans": [self.scans[one] for one in self.cleaned_data.get("scans", ())]}


class CheckForm(RefusableForm):
    """A file that somebody holds."""

    error_title: Any = _("It was not compared:")

    upload = BytesField(label=_("Your copy"), accept=f".pdf,{PICTURES}")
