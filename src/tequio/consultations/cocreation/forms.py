"""What is chosen to tie a gathering to a commitment or a consultation."""

from __future__ import annotations

from operator import attrgetter
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.consultations.cocreation import queries
from tequio.consultations.queries import consultations_for
from tequio.gatherings.models import Gathering
from tequio.gatherings.tables.models import Table
from tequio.gatherings.tables.queries import tables_of
from tequio.gatherings.vocab import LONGEST_TITLE
from tequio.kit.actor import Actor
from tequio.people.models import Institution
from tequio.people.policies import coordinates
from tequio.people.queries import Officer
from tequio.people.vocab import Publicity
from tequio.plans import queries as plans
from tequio.plans.vocab import State
from tequio.web.forms import RefusableForm


class DraftForm(RefusableForm):
    """Where the draft of a table's commitment goes, and who writes the rest. A liaison's own institution does."""

    title = forms.CharField(label=_("Title"), max_length=LONGEST_TITLE)

    def __init__(self, data: Any, *, table: Table, actor: Actor) -> None:
        super().__init__(data, initial={"title": table.theme})
        place, choose = table.gathering.jurisdiction, _("Choose one…")
        self.fields["plan"] = forms.ModelChoiceField(
            plans.plans_of(place, actor),
            label=_("Action plan"),
            help_text=_("If there is none yet, the coordination opens a plan first."),
            empty_label=choose,
        )
        self.fields["template"] = field = forms.ModelChoiceField(
            plans.templates(), label=_("Form of the commitment"), empty_label=choose
        )
        field.label_from_instance = attrgetter("name")  # type: ignore[method-assign,assignment]
        authors = Institution.objects.listed().existing().filter(jurisdiction=place, merged_into=None).order_by("name")
        self.author = actor.office.institution if isinstance(actor, Officer) else None
        if coordinates(actor, place):
            self.fields["author"] = forms.ModelChoiceField(authors, label=_("Who writes it"), required=False)

    @property
    def arguments(self) -> dict[str, Any]:
        """What was chosen."""
        return {"author": self.author} | self.cleaned_data


class OriginForm(RefusableForm):
    """Which commitment comes from a gathering, and from which of its tables."""

    def __init__(self, data: Any, *, gathering: Gathering, actor: Actor, table: str = "") -> None:
        super().__init__(data, initial={"table": table})
        visible = plans.commitments_of(gathering.jurisdiction, actor)
        self.fields["commitment"] = forms.ModelChoiceField(
            visible if coordinates(actor, gathering.jurisdiction) else visible.exclude(state=State.PUBLISHED),
            label=_("Commitment or axis"),
            empty_label=_("Choose one…"),
        )
        self.fields["table"] = forms.ModelChoiceField(
            tables_of(gathering),
            to_field_name="public_id",
            label=_("Working table"),
            empty_label=_("The whole event"),
            required=False,
        )


class BelongingForm(RefusableForm):
    """Which consultation a gathering is part of."""

    def __init__(self, data: Any, *, gathering: Gathering, actor: Actor) -> None:
        super().__init__(data, initial={"consultation": queries.consultation_of(gathering, actor)})
        self.fields["consultation"] = forms.ModelChoiceField(
            consultations_for(actor, gathering.jurisdiction).exclude(state=Publicity.WITHDRAWN),
            label=_("Consultation that it is part of"),
            empty_label=_("Not part of any"),
            required=False,
        )
