"""What only the place knows of its privacy notice."""

from __future__ import annotations

from typing import Any

from django import forms
from django.core.validators import URLValidator
from django.utils.translation import gettext_lazy as _

from tequio.people.models import Jurisdiction
from tequio.people.privacy.queries import list_collected
from tequio.web.fields import list_box
from tequio.web.forms import RefusableForm


class NoticeForm(RefusableForm):
    """Who answers for the data, where, and by which law."""

    NEEDED = ("unit_address", "legal_basis")

    controller = forms.CharField(
        label=_("Institution responsible for the data"), max_length=200, help_text=_("Its full official name.")
    )
    address = forms.CharField(
        label=_("Its street address"), max_length=300, help_text=_("Street, number, neighbourhood, city and postcode.")
    )
    unit_address = forms.CharField(label=_("Street address of its transparency unit"), max_length=300, required=False)
    unit_contact = forms.CharField(label=_("Email, telephone and hours of that unit"), max_length=300, required=False)
    legal_basis = forms.CharField(
        label=_("Legal basis"),
        max_length=3000,
        required=False,
        widget=list_box(3),
        help_text=_("The laws and articles that empower the institution to use these data."),
    )
    transfers = forms.CharField(
        label=_("Transfers that need consent"),
        max_length=1000,
        required=False,
        widget=list_box(2),
        help_text=_("To whom you hand data, and what for. If you leave it empty, the notice says that there are none."),
    )
    own_url = forms.URLField(
        label=_("Link to your own whole notice"),
        max_length=500,
        required=False,
        assume_scheme="https",
        validators=[URLValidator(schemes=["http", "https"])],
        help_text=_("Only if one already covers this site. Then you may leave out the unit and the legal basis."),
    )
    exempt = forms.MultipleChoiceField(
        label=_("Uses that need no consent"),
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text=_(
            "We propose those that are official work, or that keep the site running. Leave ticked only those that fall "
            "under an exception of the law (article 16 of the general law)."
        ),
    )

    def __init__(self, *args: Any, place: Jurisdiction, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        kinds = [one for one in list_collected(place) if not one.is_sensitive]
        self.fields["exempt"].choices = [(one.code, one.name) for one in kinds]  # type: ignore[attr-defined]
        self.fields["exempt"].initial = [one.code for one in kinds if one.is_duty]

    def clean(self) -> dict[str, Any]:
        """Ask for what only the whole notice holds, unless the place links its own."""
        for name in () if self.data.get("own_url", "").strip() else self.NEEDED:
            if self.cleaned_data.get(name) == "":
                self.add_error(name, _("Write this, or link your own whole notice."))
        return self.cleaned_data
