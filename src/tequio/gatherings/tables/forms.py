"""What is written of a table."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.gatherings.tables.models import Table
from tequio.gatherings.tables.vocab import TEXTS
from tequio.gatherings.vocab import LONGEST_TITLE
from tequio.web.fields import list_box
from tequio.web.forms import RefusableForm, reason_field

_LONG = forms.Textarea(attrs={"rows": 4})


class TableForm(RefusableForm):
    """A table's theme, what it starts from and what it comes to."""

    NEEDED = ("reason",)

    theme = forms.CharField(label=_("Theme or axis"), max_length=LONGEST_TITLE)
    inputs = forms.CharField(
        label=TEXTS["inputs"],
        help_text=_("Its questions, diagnoses and documents, one on each line. A web address becomes a link."),
        widget=list_box(3),
        required=False,
    )
    conclusions = forms.CharField(
        label=TEXTS["conclusions"], help_text=_("Leave out the names of people."), widget=_LONG, required=False
    )
    proposals = forms.CharField(
        label=TEXTS["proposals"], help_text=_("One proposal on each line."), widget=list_box(4), required=False
    )
    wording = forms.CharField(
        label=TEXTS["wording"],
        help_text=_("The wording that the table agreed on. A commitment can begin with it."),
        widget=_LONG,
        required=False,
    )

    def __init__(self, data: Any = None, *, table: Table | None = None) -> None:
        super().__init__(data, initial={name: getattr(table, name) for name in self.base_fields} if table else None)
        if table:
            self.fields["revision"] = forms.IntegerField(widget=forms.HiddenInput, initial=table.revision)
        if table and table.is_public:
            self.fields["reason"] = reason = reason_field()
            reason.required = False
            reason.help_text = _("Needed only if you change what was public already. It is published.")

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written; of what is there already, which revision changes and why."""
        values = self.cleaned_data
        return {"values": values} | {name: values[name] for name in ("revision", "reason") if name in values}
