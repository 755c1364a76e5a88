"""What people write about materials."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.files.vocab import ACCEPT, CREDIT_LENGTH, Licence
from tequio.gatherings.vocab import LONGEST_LINE, LONGEST_TITLE
from tequio.training.forms import DraftForm, ask_line
from tequio.training.library import queries
from tequio.training.library.vocab import MaterialKind
from tequio.training.models import Workshop
from tequio.web.forms import RefusableForm


class MaterialForm(DraftForm):
    """A file or an address, whose it is, and its licence."""

    NEEDED = ("upload", "link")

    title = forms.CharField(label=_("Title"), max_length=LONGEST_TITLE)
    kind = forms.ChoiceField(label=_("Kind"), choices=MaterialKind.choices)
    topic = ask_line(_("Topic"))
    upload = forms.FileField(label=_("File"), required=False, widget=forms.FileInput(attrs={"accept": ACCEPT}))
    link = forms.URLField(label=_("Or a link to it"), required=False, assume_scheme="https", max_length=LONGEST_LINE)
    credit = forms.CharField(label=_("Whose work it is"), max_length=CREDIT_LENGTH)
    licence = forms.ChoiceField(label=_("Licence"), choices=[("", "—"), *Licence.choices])


class ChoiceForm(RefusableForm):
    """Which materials of the library a workshop uses."""

    def __init__(self, data: Any, *, workshop: Workshop) -> None:
        super().__init__(data)
        self.fields["materials"] = forms.ModelMultipleChoiceField(
            queries.kept_materials().filter(jurisdiction=workshop.jurisdiction).order_by("title"),
            label=_("Materials of the library that it uses"),
            initial=workshop.materials.all(),
            widget=forms.CheckboxSelectMultiple,
            required=False,
        )
