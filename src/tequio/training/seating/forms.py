"""What is chosen to arrange tables, and to move somebody."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.training.seating.models import Layout
from tequio.training.seating.queries import Room, Sitter
from tequio.training.seating.vocab import Crowd
from tequio.web.fields import NumberField
from tequio.web.forms import RefusableForm

_OUT = "ninguna"


class LayoutForm(RefusableForm):
    """Whom to seat, and at what tables."""

    crowd = forms.ChoiceField(label=_("Whom to seat"), choices=Crowd.choices, widget=forms.RadioSelect)
    least = NumberField(label=_("Fewest people at a table"), is_whole=True)
    most = NumberField(label=_("Most people at a table"), is_whole=True)
    teams = NumberField(label=_("Teams at each table"), is_whole=True)
    tables = NumberField(
        label=_("How many tables"), help_text=_("Left empty, tables get a middle size."), is_whole=True, required=False
    )

    def __init__(self, data: Any, *, layout: Layout) -> None:
        super().__init__(data, initial={name: getattr(layout, name) for name in ("crowd", "least", "most", "teams")})


class MoveForm(RefusableForm):
    """Where somebody goes."""

    def __init__(self, data: Any, *, room: Room, who: Sitter) -> None:
        super().__init__(data)
        size = _("%(team)s (%(n)s at the table)")
        teams = [
            (team.public_id, size % {"team": team, "n": table.size})
            for table in room.tables
            for team, _members in table.teams
            if team != who.team
        ]
        others = [(one.person.public_id, f"{one} · {one.team}") for one in room.seated if one.team != who.team]
        choices: list[Any] = [("", "—"), (_("Move to a team"), teams), (_("Swap seats with"), others)]
        self.fields["to"] = forms.ChoiceField(label=_("New seat"), choices=[*choices, (_OUT, _("No table"))])

    def clean_to(self) -> str:
        """Return the id of a team or of a person; none to leave the seat."""
        return "" if self.cleaned_data["to"] == _OUT else str(self.cleaned_data["to"])
