"""What people write about pledges."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.agreements.models import Pledge, Practice
from tequio.agreements.vocab import LONGEST_LINE, MOST_PRACTICES
from tequio.catalogue.queries.citing import offer_versions, write_address
from tequio.kit.proactive import Progress
from tequio.kit.text import split_points
from tequio.people.models import Institution, Jurisdiction
from tequio.plans.models import Commitment
from tequio.plans.vocab import State as Publicity
from tequio.web.fields import NumberField
from tequio.web.forms import RefusableForm, reason_field


class PledgeForm(RefusableForm):
    """What the letter of an institution says."""

    institution = forms.ModelChoiceField(
        Institution.objects.none(), label=_("Institution that pledges"), empty_label=_("Choose one…")
    )
    signatory = forms.CharField(
        label=_("Office or post that signs"),
        help_text=_("Give a post, not a person's name, so it stays valid when the holder changes."),
        max_length=LONGEST_LINE,
    )
    signed_on = forms.DateField(
        label=_("Day of the letter"), widget=forms.DateInput(attrs={"type": "date"}, format="%Y-%m-%d")
    )
    topic = forms.CharField(label=_("Topic"), max_length=LONGEST_LINE)
    stated = NumberField(
        label=_("How many new practices the letter states"), min_value=1, max_value=MOST_PRACTICES, is_whole=True
    )
    practices = forms.CharField(
        label=_("The practices"), help_text=_("One practice on each line."), widget=forms.Textarea(attrs={"rows": 5})
    )
    commitment = forms.ModelChoiceField(
        Commitment.objects.none(), label=_("Commitment that it cites"), empty_label=_("None"), required=False
    )

    def __init__(self, data: Any = None, *, jurisdiction: Jurisdiction, pledge: Pledge | None = None) -> None:
        super().__init__(data, initial=self.initial_of(pledge) if pledge else None)
        bodies = Institution.objects.listed().filter(jurisdiction=jurisdiction, merged_into=None)
        self.fields["institution"].queryset = bodies.existing(self.initial.get("institution"))  # type: ignore[attr-defined]
        self.fields["commitment"].queryset = Commitment.objects.filter(  # type: ignore[attr-defined]
            plan__jurisdiction=jurisdiction, plan__state=Publicity.PUBLISHED, state=Publicity.PUBLISHED
        )
        if pledge:
            self.fields["revision"] = forms.IntegerField(widget=forms.HiddenInput, initial=pledge.revision)
        if pledge and pledge.is_public:
            self.fields["reason"] = reason_field()

    @staticmethod
    def initial_of(pledge: Pledge) -> dict[str, Any]:
        """Return what the form shows of a pledge."""
        titles = [one.title for one in pledge.practices.all()]
        shown = {name: getattr(pledge, name) for name in ("signatory", "signed_on", "topic", "commitment")}
        return shown | {
            "institution": pledge.institution.current_id,
            "stated": len(titles),
            "practices": "\n".join(titles),
        }

    @property
    def arguments(self) -> dict[str, Any]:
        """What the letter says; of one that is there already, which revision changes and why."""
        typed = self.cleaned_data["practices"]
        # A public practice is known by its words, so a correction keeps them as they are.
        values = self.cleaned_data | {
            "practices": typed.splitlines() if "reason" in self.fields else split_points(typed)
        }
        return {"values": values} | {name: values[name] for name in ("revision", "reason") if name in values}


class PracticeForm(RefusableForm):
    """How a practice stands."""

    NEEDED = ("url",)

    progress = forms.ChoiceField(label=_("How it stands"), choices=Progress.choices)
    url = forms.URLField(
        label=_("Where it can be seen"),
        help_text=_("Required if the practice is already published."),
        assume_scheme="https",
        max_length=500,
        required=False,
    )

    def __init__(self, data: Any = None, *, practice: Practice) -> None:
        super().__init__(data, initial={"progress": practice.progress, "url": practice.url})
        pledge = practice.pledge
        if versions := offer_versions(pledge.jurisdiction_id, pledge.answerer.current_id):
            self.fields["dataset"] = forms.ChoiceField(
                label=_("Or a dataset that you published"),
                help_text=_("Its link replaces the one above, and its page will mention this pledge."),
                choices=[("", _("None")), *((write_address(one.dataset), one.dataset.title) for one in versions)],
                required=False,
            )

    @property
    def arguments(self) -> dict[str, Any]:
        """How it stands, and where it can be seen."""
        said = self.cleaned_data
        return {"progress": said["progress"], "url": said.get("dataset") or said["url"]}
