"""A pilot, and the works that belong to it: prototypes, its report, and its hand-overs."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import pairwise
from typing import Any, ClassVar, Self

from django.core.validators import URLValidator
from django.db import models
from django.db.models import Q, QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.models import Version
from tequio.catalogue.queries.datasets import pick_ids, public_versions
from tequio.consultations.priorities.models import Candidate
from tequio.files.vocab import Licence
from tequio.kit.actor import Actor
from tequio.kit.event import json_value
from tequio.kit.policy import YES, Decision, Refused, no
from tequio.lab.events import WorkPassedOn
from tequio.lab.maps.models import Map
from tequio.lab.models import WorkKind
from tequio.lab.pilots import vocab
from tequio.lab.pilots.vocab import Answer
from tequio.lab.programme.models import Team
from tequio.lab.vocab import LONGEST_SUMMARY, LONGEST_TEXT, State, Writer
from tequio.people.models import Inheritable, Institution, User
from tequio.plans.models import Commitment, Milestone
from tequio.tracking.evaluations.models import LEAST_SECTORS, Evaluation

WEB_ADDRESS = URLValidator(schemes=("http", "https"))


class Pilot(WorkKind):
    """A team tries an answer to a topic, by dated stages (R132). How far it is follows from what is published."""

    NOUN, LABEL, PLURAL, WRITER = "piloto", _("Pilot project"), _("Pilot projects"), Writer.COORDINATION
    TOLD = ("title", "summary", "topic", "why", "team", "commitment", "plan", *vocab.DAYS, "sources", "maps")
    RELATED = (
        "topic",
        "team__jurisdiction",
        "commitment__plan__jurisdiction",
        "evaluation__commitment__plan__jurisdiction",
    )

    topic = models.ForeignKey(Candidate, models.PROTECT, "+", null=True, blank=True, verbose_name=_("Topic"))
    why = models.TextField(
        _("Why this topic"),
        max_length=LONGEST_SUMMARY,
        blank=True,
        help_text=_("Needed unless it came first in its ranking. Everybody reads it."),
    )
    team = models.ForeignKey(Team, models.PROTECT, "+", verbose_name=_("Team in charge"))
    commitment = models.ForeignKey(
        Commitment, models.PROTECT, "+", null=True, blank=True, verbose_name=_("Commitment that it is part of")
    )
    plan = models.TextField(_("What the team will do"), max_length=LONGEST_TEXT)
    starts_on = models.DateField(_("First day"))
    prototype_by = models.DateField(_("Last day for the prototype"))
    report_by = models.DateField(_("Last day for the results"))
    evaluation_by = models.DateField(_("Last day for the evaluation"))
    handover_by = models.DateField(_("Last day for the adoption"))
    sources = models.JSONField(_("Data of the catalogue that it uses"), default=list, blank=True)  # urns of versions
    maps = models.JSONField(_("Maps that it uses"), default=list, blank=True)  # their urns
    # No correction reaches these: each has an action of its own.
    evaluation = models.ForeignKey(Evaluation, models.PROTECT, "+", null=True, blank=True)
    stopped_on = models.DateField(null=True, blank=True)
    why_stopped = models.TextField(blank=True)

    @property
    def public_data(self) -> dict[str, Any]:
        stop = {"stopped_on": json_value(self.stopped_on), "why_stopped": self.why_stopped}
        return super().public_data | stop | {"evaluation": self.evaluation.urn if self.evaluation else None}

    @property
    def is_running(self) -> Decision:
        return YES if self.stands and not self.stopped_on else no(_("This pilot is not under way."))

    @property
    def shown_evaluation(self) -> Evaluation | None:
        """Its evaluation, which is public as long as the commitment is that it belongs to."""
        from tequio.tracking.queries import is_public

        held = self.evaluation
        return held if held and held.stands and is_public(held.commitment) else None

    def was_evaluated(self) -> bool:
        """Tell whether three sectors judged it in public, even in a place that asks fewer of other evaluations."""
        from tequio.tracking.evaluations.queries import sectors_heard

        held = self.shown_evaluation
        return bool(held and held.is_published and len(sectors_heard(held)) >= LEAST_SECTORS)

    def list_versions(self) -> Iterable[Version]:
        named = pick_ids("dataset-version", self.sources)
        return public_versions().filter(dataset__jurisdiction=self.jurisdiction_id, public_id__in=named)

    def list_maps(self) -> QuerySet[Map]:
        """Return its maps, also those that were withdrawn since."""
        found = Map.objects.filter(jurisdiction=self.jurisdiction_id, public_id__in=pick_ids("work", self.maps))
        return found.exclude(state=State.DRAFT)

    def narrow_offer(self, table: Any) -> Q:
        if table is Candidate:
            return Q(ranking__jurisdiction=self.jurisdiction, ranking__state=State.PUBLISHED)
        return super().narrow_offer(table)

    def clean(self) -> None:
        from tequio.consultations.priorities.queries import find_standing

        if not self.why and not (self.topic and find_standing(self.topic).place == 1):
            raise Refused("why", _("This topic did not come first in a ranking: say in public why it gets a pilot."))
        for before, after in pairwise(vocab.DAYS):
            if getattr(self, after) < getattr(self, before):
                raise Refused(after, _("This date cannot be earlier than the one above it."))
        self.sources, self.maps = sorted(set(self.sources)), sorted(set(self.maps))
        for name, found in (("sources", self.list_versions()), ("maps", self.list_maps())):
            if len(getattr(self, name)) > vocab.MOST_MATERIALS:
                raise Refused(name, _("Choose the %(n)s that matter most.") % {"n": vocab.MOST_MATERIALS})
            if len(list(found)) < len(getattr(self, name)):
                raise Refused(name, _("Choose one of the available options."))


class PilotWork(WorkKind):
    """What belongs to one pilot."""

    RELATED: ClassVar[tuple[str, ...]] = ("pilot__jurisdiction", "pilot__team__jurisdiction")
    WRITER = Writer.TEAM

    pilot = models.ForeignKey(Pilot, models.PROTECT, "+", verbose_name=_("Pilot project"))

    class Meta:
        abstract = True

    @classmethod
    def shared_with(cls, account: User) -> Q:
        return Q(pilot__team__in=Team.objects.filter(Team.keep_own(account))) if cls.WRITER is Writer.TEAM else Q()

    @property
    def is_left_to_author(self) -> Decision:
        said = _("The evaluation of the pilot rests on this: only the coordination withdraws it, with its reason.")
        return no(said) if self.pilot.evaluation_id else YES

    def lock_row(self) -> Self:
        self.pilot.lock_row()  # so that two of a kind are not published at once
        return super().lock_row()

    def list_siblings(self) -> QuerySet[Any]:
        """Return the other published works of its kind and its pilot."""
        return type(self).objects.filter(pilot=self.pilot_id, state=State.PUBLISHED).exclude(pk=self.pk)


class Prototype(PilotWork):
    """Something that people can try, version by version (R133)."""

    NOUN, LABEL, PLURAL = "prototipo", _("Prototype"), _("Prototypes")
    TOLD = ("title", "summary", "pilot", "problem", "hypothesis", "sort", "licence", "repository", "editions")
    TAKES_COMMENTS = True

    problem = models.TextField(_("The problem that it takes on"), max_length=LONGEST_SUMMARY)
    hypothesis = models.TextField(
        _("Hypothesis"),
        max_length=LONGEST_SUMMARY,
        help_text=_("What you expect, so that it can be checked: “If we do this, then that will happen”."),
    )
    sort = models.CharField(_("Type of prototype"), max_length=12, choices=vocab.Sort.choices)
    licence = models.CharField(_("Licence"), max_length=20, choices=[*vocab.CODE_LICENCES, *Licence.choices])
    repository = models.URLField(
        _("Repository of its code or files"), max_length=500, blank=True, validators=[WEB_ADDRESS]
    )
    # Its versions from the first on, each with the fields of `forms.EditionForm`.
    editions = models.JSONField(_("Versions"), default=list, blank=True)

    def clean(self) -> None:
        if len(self.editions) > vocab.MOST_EDITIONS:
            raise Refused(
                None, _("A prototype has at most %(n)s versions: begin another.") % {"n": vocab.MOST_EDITIONS}
            )
        if any(after["on"] < before["on"] for before, after in pairwise(self.editions)):
            raise Refused("on", _("Versions must be in date order: check this date."))


class PilotReport(PilotWork):
    """What came of a pilot, also of one that was stopped (R134)."""

    NOUN, LABEL, PLURAL = "informe", _("Results of a pilot"), _("Results of pilots")
    TOLD = ("title", "summary", "pilot", "results", "learnings", "adjustments")

    results = models.TextField(_("What was achieved, and what was not"), max_length=LONGEST_TEXT)
    learnings = models.TextField(_("What the pilot taught"), max_length=LONGEST_TEXT)
    adjustments = models.TextField(_("What must be adjusted"), max_length=LONGEST_TEXT)

    @property
    def chapters(self) -> list[tuple[Any, str]]:
        """Each of its texts under its heading."""
        return [(one.verbose_name, getattr(self, one.name)) for one in self._meta.fields if one.name in self.TOLD[3:]]

    def clean(self) -> None:
        if self.list_siblings().exists():
            raise Refused(None, _("This pilot has its results already: correct those."))


class Handover(PilotWork, Inheritable):
    """The offer of an evaluated pilot to an institution, its own answer, and what it became in a plan (R135)."""

    PASSED = WorkPassedOn

    NOUN, LABEL, PLURAL = "entrega", _("Hand-over of a pilot"), _("Hand-overs of pilots")
    TOLD = ("title", "summary", "pilot", "institution", "answer_by")
    RELATED = (*PilotWork.RELATED, "institution__merged_into", "commitment__plan__jurisdiction", "milestone")
    WRITER = Writer.COORDINATION

    institution = models.ForeignKey(Institution, models.PROTECT, "+", verbose_name=_("Institution that would adopt it"))
    answer_by = models.DateField(_("Last day for its answer"))
    # Only the institution writes these three.
    answer = models.CharField(max_length=10, choices=Answer.choices, blank=True)
    reply = models.TextField(blank=True)
    answered_on = models.DateField(null=True, blank=True)
    # The urn of one of the next two. It stays when their draft is deleted, because the record cites it.
    became = models.CharField(max_length=200, blank=True)
    commitment = models.ForeignKey(Commitment, models.SET_NULL, "+", null=True, blank=True)
    milestone = models.ForeignKey(Milestone, models.SET_NULL, "+", null=True, blank=True)

    @property
    def public_data(self) -> dict[str, Any]:
        more = ("answer", "reply", "answered_on", "became")
        return super().public_data | {name: json_value(getattr(self, name)) for name in more}

    @property
    def speaker(self) -> Any:
        """The institution that gave the answer, or has yet to."""
        end = self.institution.current.ended_on
        return self.institution if self.answered_on and end and self.answered_on < end else self.answerer

    @property
    def is_accepted(self) -> bool:
        return self.answer == Answer.ACCEPTED

    @property
    def promise(self) -> Milestone | Commitment | None:
        """What it became, public or not."""
        return next((one for one in (self.milestone, self.commitment) if one and one.urn == self.became), None)

    @property
    def is_promised(self) -> bool:
        """Whether everybody can follow what it became."""
        from tequio.tracking.queries import is_public

        return bool(self.promise and self.commitment and is_public(self.commitment))

    @property
    def is_changeable(self) -> Decision:
        return no(_("The institution has answered this offer, so it stays.")) if self.answer else super().is_changeable

    def can_write(self, actor: Actor) -> Decision:
        if not self.pilot.was_evaluated():
            return no(_("A pilot is handed over only once three sectors or more have evaluated it in public."))
        if self.list_siblings().exclude(answer=Answer.DECLINED).exists():
            return no(_("Another institution has adopted this pilot, or has yet to answer."))
        return self.pilot.is_running

    def narrow_offer(self, table: Any) -> Q:
        return super().narrow_offer(table) & (Q(sector__in=vocab.PUBLIC_BODIES) if table is Institution else Q())

    def clean(self) -> None:
        if not self.institution.offices.filter(role__in=vocab.RECEIVERS).exists():
            raise Refused("institution", _("This institution has nobody who could reply: invite its liaison first."))
