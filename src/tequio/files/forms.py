"""What whoever reviews a file says about who reads it."""

from __future__ import annotations

import json
import re
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.files.vocab import COLUMNS, ROWS, SCAN_FIELD, Sharing
from tequio.kit.canonical import hash_text
from tequio.paper.pdfs.boxes import WHOLE
from tequio.web.fields import NumberField
from tequio.web.forms import RefusableForm

_BOX = re.compile(r"[0-9]{1,4}(,[0-9]{1,4}){3}")


class SharingForm(RefusableForm):
    """Who may read a file, and why."""

    NEEDED = ("reason",)
    sharing = forms.ChoiceField(label=_("Who may read it"), choices=Sharing.choices, widget=forms.RadioSelect)
    reason = forms.CharField(
        label=_("Why"),
        required=False,
        widget=forms.Textarea(attrs={"rows": 3}),
        help_text=_(
            "Needed to show the whole file, for example: “They are the telephones of public offices.” Only roles with"
            " access to the file read it."
        ),
    )

    def __init__(self, *args: Any, has_part: bool, is_unclean: bool = False, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        asked: Any = self.fields["sharing"]
        offered = [Sharing.WHOLE, Sharing.PART] if has_part else [Sharing.WHOLE]
        asked.choices = [(one.value, one.label) for one in ([] if is_unclean else offered) + [Sharing.NONE]]


class ScanReviewForm(RefusableForm):
    """Whether a scan or photo shows personal data."""

    shows_personal_data = forms.TypedChoiceField(**SCAN_FIELD, widget=forms.RadioSelect)


class BoxesForm(RefusableForm):
    """The black boxes of one page: those that are ticked as `box`, and one more by its rows and columns."""

    NEEDED = ("first_row", "last_row", "first_column", "last_column")
    first_row = NumberField(label=_("From row"), is_whole=True, min_value=1, max_value=ROWS, required=False)
    last_row = NumberField(label=_("To row"), is_whole=True, min_value=1, max_value=ROWS, required=False)
    first_column = NumberField(label=_("From column"), is_whole=True, min_value=1, max_value=COLUMNS, required=False)
    last_column = NumberField(label=_("To column"), is_whole=True, min_value=1, max_value=COLUMNS, required=False)

    def list_ticked(self) -> list[list[int]]:
        """Return the boxes that were sent and can be read."""
        sent: Any = self.data
        return [list(map(int, one.split(","))) for one in dict.fromkeys(sent.getlist("box")) if _BOX.fullmatch(one)]

    def clean(self) -> dict[str, Any]:
        """Return all as `boxes`. One row alone is a range of one; a column that is left out is the edge."""
        sent: Any = self.data
        boxes, said = self.list_ticked(), self.cleaned_data
        rows = [row for key in ("first_row", "last_row") if (row := said.get(key))]
        first, last = said.get("first_column"), said.get("last_column")
        if len(boxes) < len(set(sent.getlist("box"))):
            raise forms.ValidationError(_("A box could not be read. Draw it again."))
        if (first or last) and not rows and not self.errors:
            self.add_error("first_row", _("Say in which row the box begins."))
        elif rows:
            high, wide, columns = WHOLE // ROWS, WHOLE // COLUMNS, (first or 1, last or COLUMNS)
            boxes.append([(min(columns) - 1) * wide, (min(rows) - 1) * high, max(columns) * wide, max(rows) * high])
        return {"boxes": boxes}


class BlackoutForm(RefusableForm):
    """That its reviewer has seen a blacked-out copy, and why what is left may be read."""

    NEEDED = ("reason",)
    seen = forms.CharField(widget=forms.HiddenInput, required=False)
    is_checked = forms.BooleanField(
        label=_("I looked at every page, and no personal data is left in sight"),
        error_messages={"required": _("Look at every page, and tick this box.")},
    )
    reason = forms.CharField(
        label=_("Why the rest may be read"),
        required=False,
        widget=forms.Textarea(attrs={"rows": 2}),
        help_text=_(
            "For example: “Only the names and telephones of public offices are left.” Only roles with access to the "
            "file read it."
        ),
    )

    def __init__(self, data: Any, *, boxes: dict[str, Any], needs_reason: bool) -> None:
        self.drawn = hash_text(json.dumps(boxes, sort_keys=True))
        self.is_stale = data is not None and data.get("seen") != self.drawn
        if self.is_stale:  # the page that answers shows the present boxes, and asks again
            data = {"seen": self.drawn, "reason": data.get("reason", "")}
        super().__init__(data, initial={"seen": self.drawn})
        if not needs_reason:
            del self.fields["reason"]

    def clean(self) -> dict[str, Any]:
        """Refuse a copy that its reviewer has not seen."""
        if self.is_stale:
            raise forms.ValidationError(_("The boxes changed meanwhile. Look at the result again."))
        return {"reason": self.cleaned_data.get("reason", "")}
