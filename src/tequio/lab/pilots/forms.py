"""What people write on the way of a pilot."""

from __future__ import annotations

from datetime import date
from typing import Any

from django import forms
from django.conf import settings
from django.db.models import QuerySet
from django.urls import reverse
from django.utils import translation
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.queries.citing import name_version, offer_versions
from tequio.consultations.priorities.queries import published_rankings, rank_topics
from tequio.files.vocab import Licence
from tequio.kit.actor import Actor
from tequio.kit.clock import now
from tequio.kit.event import json_value
from tequio.kit.suppression import LEAST
from tequio.kit.text import split_points, tidy
from tequio.lab.forms import WorkForm
from tequio.lab.maps.models import Map
from tequio.lab.pilots.models import WEB_ADDRESS, Handover, Pilot, Prototype
from tequio.lab.pilots.queries.telling import commitments_to_grow, milestones_to_join
from tequio.lab.pilots.vocab import USUAL_CRITERIA, Answer
from tequio.lab.queries import published_works
from tequio.lab.vocab import LONGEST_LINE, LONGEST_SUMMARY, State
from tequio.plans import queries as plans
from tequio.tracking.queries import answered_by
from tequio.tracking.vocab import NO_MILESTONE
from tequio.web.fields import DayInput, NumberField, list_box
from tequio.web.forms import RefusableForm
from tequio.web.ways import Link

MOST_MAPS_OFFERED = 40


def _ask_words(label: Any, **more: Any) -> forms.CharField:
    return forms.CharField(label=label, max_length=LONGEST_SUMMARY, widget=forms.Textarea(attrs={"rows": 3}), **more)


def _ask_row(label: Any, rows: QuerySet[Any], **more: Any) -> forms.Field:
    return forms.ModelChoiceField(rows, label=label, empty_label=_("Choose one…"), **more)


def _refuse_past(day: date, work: Pilot | Handover) -> date:
    if day < work.jurisdiction.day_of(now()):
        raise forms.ValidationError(_("That day has passed: choose a later one."))
    return day


class PilotForm(WorkForm):
    """A pilot; a new one begins with the winner of the newest ranking."""

    NEEDED = ("why",)

    summary = _ask_words(
        _("The question that it wants to answer"), help_text=_("Write it as a local resident would ask it.")
    )

    def __init__(self, data: Any, *, item: Pilot) -> None:
        super().__init__(data, item=item)
        place = item.jurisdiction
        self._offer_topics()
        versions = (*item.list_versions(), *offer_versions(place))
        newest = published_works(Map).filter(jurisdiction=place).order_by("-pk")[:MOST_MAPS_OFFERED]
        self._offer_several("sources", {one.urn: name_version(one) for one in versions})
        self._offer_several("maps", {one.urn: one.title for one in (*item.list_maps(), *newest)})

    def _offer_topics(self) -> None:
        field: Any = self.fields["topic"]
        groups = [
            (ranking.title, [(one.topic.pk, f"{one.place}. {one.topic}") for one in rank_topics(ranking)])
            for ranking in published_rankings().filter(jurisdiction=self.item.jurisdiction)
        ]
        held = self.item.topic
        gone = [(held.pk, held.title)] if held and held.ranking.state != State.PUBLISHED else []
        field.choices = [*groups, *gone, ("", _("Another topic, not in any ranking"))]
        if groups and not self.item.pk:
            self.initial["topic"] = groups[0][1][0][0]

    def _offer_several(self, name: str, offered: dict[str, str]) -> None:
        label, boxes = self.fields[name].label, forms.CheckboxSelectMultiple
        self.fields[name] = forms.MultipleChoiceField(label=label, choices=offered, widget=boxes, required=False)
        if not offered:
            del self.fields[name]

    def list_missing(self) -> list[Link]:
        front = reverse("lab:front", args=[self.item.jurisdiction.slug])
        return [] if self.item.offer_rows("team").exists() else [Link(_("A pilot needs a published team first"), front)]


class PilotWorkForm(WorkForm):
    """A prototype without its versions, or a report."""

    KEPT: tuple[str, ...] = ("pilot", "editions")


class HandoverForm(PilotWorkForm):
    """An offer. Once its institution was told, it is withdrawn rather than turned to another."""

    summary = _ask_words(_("What it is asked to do, and what it gets"))

    def __init__(self, data: Any, *, item: Handover) -> None:
        super().__init__(data, item=item)
        self.fields["institution"].disabled = item.is_public

    def clean_answer_by(self) -> date:
        """Refuse to make an institution late from the start."""
        day: date = self.cleaned_data["answer_by"]
        return day if day == self.item.answer_by else _refuse_past(day, self.item)


class EditionForm(WorkForm):
    """One version of a prototype, by its number: the one after the last is a new one."""

    KEPT = Prototype.TOLD

    on = forms.DateField(label=_("Day"), widget=DayInput)
    notes = _ask_words(_("What is new in this version"))
    link = forms.URLField(label=_("Where to try it"), max_length=500, assume_scheme="https", required=False)
    testers = forms.CharField(
        label=_("Who tried it"),
        help_text=_("As a group and without names, such as “older neighbours of the north sector”."),
        max_length=LONGEST_LINE,
        required=False,
    )
    count = NumberField(
        label=_("How many people tried it"),
        help_text=_("Leave it empty if they were fewer than five, so that nobody is recognised."),
        is_whole=True,
        min_value=LEAST,
        max_value=10**8,
        required=False,
    )
    feedback = _ask_words(_("What they said of it"), required=False)
    response = _ask_words(_("What was done about it"), required=False)

    def __init__(self, data: Any, *, item: Prototype, number: int) -> None:
        super().__init__(data, item=item)
        self.number, self.today = number, item.jurisdiction.day_of(now())
        self.fields["link"].validators = [WEB_ADDRESS, *self.fields["link"].validators[1:]]
        if number <= len(item.editions):
            self.initial |= item.editions[number - 1]
            self.fields["is_removed"] = forms.BooleanField(label=_("Remove this version"), required=False)
        else:
            self.initial["on"] = self.today
            if not item.proposal:  # else the reason must also tell of what waits with it
                self.fields.pop("reason", None)

    def clean(self) -> None:
        said = self.cleaned_data
        if said.get("on", self.today) > self.today:
            self.add_error("on", _("That date is in the future. Add the version once it exists."))
        if (said.get("feedback") or said.get("count")) and not said.get("testers"):
            self.add_error("testers", _("Say who tried it."))

    @property
    def arguments(self) -> dict[str, Any]:
        """All the versions, with this one in its place. That one was added is its own reason."""
        said, editions = self.cleaned_data, list(self.item.editions)
        written = ((name, said[name]) for name in self.declared_fields)
        edition = {name: tidy(value) if isinstance(value, str) else json_value(value) for name, value in written}
        editions[self.number - 1 : self.number] = [] if said.get("is_removed") else [edition]
        with translation.override(settings.LANGUAGE_CODE):
            reason = _("Version %(n)s was added.") % {"n": self.number}
        return {"reason": reason} | super().arguments | {"values": {"editions": editions}}


class EvaluatingForm(RefusableForm):
    """By what a pilot is judged, and until when."""

    criteria = forms.CharField(label=_("Criteria, one on each line"), widget=list_box(6), max_length=LONGEST_SUMMARY)
    ends_on = forms.DateField(label=_("Last day for the evaluation"), widget=DayInput)

    def __init__(self, data: Any, *, pilot: Pilot) -> None:
        usual = "\n".join(map(str, USUAL_CRITERIA))
        super().__init__(
            data, initial={"criteria": usual, "ends_on": pilot.evaluation_by, "commitment": pilot.commitment_id}
        )
        self.pilot = pilot
        self.fields["commitment"] = _ask_row(
            _("Commitment that it is part of"),
            pilot.offer_rows("commitment").filter(state=State.PUBLISHED, plan__state=State.PUBLISHED),
            help_text=_(
                "The evaluation is filed under that commitment. The institutions responsible for it do not score."
            ),
        )

    def clean_criteria(self) -> list[str]:
        """Read them without their bullets, and each once."""
        found = list(dict.fromkeys(split_points(self.cleaned_data["criteria"])))
        if any(len(one) > LONGEST_LINE for one in found):
            raise forms.ValidationError(_("Write each criterion in %(n)s characters or fewer.") % {"n": LONGEST_LINE})
        return found

    def clean_ends_on(self) -> date:
        """It opens today."""
        return _refuse_past(self.cleaned_data["ends_on"], self.pilot)


class ReplyForm(RefusableForm):
    """What an institution says to an offer."""

    answer = forms.ChoiceField(
        label=_("Does your institution adopt it?"), choices=Answer.choices, widget=forms.RadioSelect
    )
    reason = _ask_words(
        _("What you will do, or why not"), help_text=_("It is published in the name of your institution.")
    )
    revision = forms.IntegerField(widget=forms.HiddenInput)


class _PromiseForm(RefusableForm):
    title = forms.CharField(label=_("What the institution promises"), max_length=LONGEST_LINE)
    ends_on = forms.DateField(label=_("Last day"), widget=DayInput)


class NewCommitmentForm(_PromiseForm):
    """In which plan an adopted pilot becomes a commitment."""

    def __init__(self, data: Any, *, handover: Handover, actor: Actor) -> None:
        super().__init__(data, initial={"title": handover.pilot.title})
        self.fields["plan"] = _ask_row(
            _("Plan"), plans.plans_visible_to(actor).filter(jurisdiction=handover.jurisdiction)
        )
        self.fields["template"] = _ask_row(_("Which form"), plans.templates())
        self.fields["template"].label_from_instance = lambda one: one.name  # type: ignore[attr-defined]


class NewMilestoneForm(_PromiseForm):
    """Of which commitment it becomes a milestone."""

    def __init__(self, data: Any, *, handover: Handover, actor: Actor) -> None:
        super().__init__(data, initial={"title": handover.pilot.title})
        why = _(
            "A published commitment cannot have new milestones: link the pilot to one it already has, or make a new "
            "commitment."
        )
        self.fields["commitment"] = _ask_row(_("Commitment"), commitments_to_grow(handover, actor), help_text=why)


class JoiningForm(RefusableForm):
    """Which milestone that was promised already takes it up."""

    def __init__(self, data: Any, *, handover: Handover, actor: Actor) -> None:
        super().__init__(data)
        why = _("Choose an unfinished milestone for which the adopting institution is responsible.")
        self.fields["milestone"] = _ask_row(_("Milestone"), milestones_to_join(handover), help_text=why)


class ProofForm(RefusableForm):
    """Which milestone a work proves; the first that announces its kind is suggested."""

    def __init__(self, data: Any, *, actor: Actor, kind: str) -> None:
        own = answered_by(actor).order_by("commitment_id", "order", "pk")
        suggested = own.filter(means__kind=kind).first()
        super().__init__(data, initial={"milestone": suggested})
        self.obstacle = "" if suggested or own.exists() else NO_MILESTONE
        self.fields["milestone"] = _ask_row(_("Milestone"), own)
        self.fields["licence"] = forms.ChoiceField(label=_("Licence"), choices=Licence.choices)
        if own.exclude(target=None).exists():
            label = _("Value reached, if it has a numeric target")
            self.fields["value"] = NumberField(
                label=label, required=False, min_value=0, decimal_places=2, max_digits=14
            )
