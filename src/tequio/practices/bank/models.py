"""The bank: practices told so that others can repeat them, and who did."""

from __future__ import annotations

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.kit import ids
from tequio.kit.proactive import Progress
from tequio.kit.route import make_slug
from tequio.people.models import Inheritable, Institution, Jurisdiction, Publishable, User
from tequio.people.vocab import Level, Sector
from tequio.plans.models import Commitment
from tequio.practices.applications.models import Application
from tequio.practices.bank.events import SheetPassedOn
from tequio.practices.bank.vocab import LONGEST_ADDRESS, Award, NationalRelation, PracticeKind, SheetState
from tequio.practices.vocab import LONGEST_LINE
from tequio.web.ways import Link


def name_award(award: str, prize: int | None) -> str:
    """Say what a jury gave; nothing where it gave nothing."""
    if prize:
        named = {1: _("First place"), 2: _("Second place"), 3: _("Third place")}
        return named.get(prize) or _("Place number %(n)s") % {"n": prize}
    return str(Award(award).label) if award else ""


class PracticeSheet(Publishable, Inheritable):
    """A practice in the bank (R153: ficha). Its texts are in Spanish; `vocab.TEXTS` says which each kind has."""

    ROUTE = "practices:bank_{}"
    PASSED = SheetPassedOn
    IS_SIGNED = True

    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="practice_sheets")
    kind = models.CharField(max_length=16, choices=PracticeKind.choices)
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # An organisation that the directory lacks; never a person.
    author = models.CharField(max_length=LONGEST_LINE, blank=True)
    sector = models.CharField(max_length=16, choices=Sector.choices, blank=True)
    scope = models.CharField(max_length=16, choices=Level.choices, blank=True)
    components = models.JSONField(default=list)
    tags = models.JSONField(default=list)
    source = models.CharField(max_length=LONGEST_LINE, blank=True)
    link = models.URLField(max_length=LONGEST_ADDRESS, blank=True)

    title = models.CharField(max_length=LONGEST_LINE)
    objective = models.TextField()
    before = models.TextField(blank=True)
    milestones = models.TextField(blank=True)
    participation = models.TextField(blank=True)
    transparency = models.TextField(blank=True)
    accountability = models.TextField(blank=True)
    social_innovation = models.TextField(blank=True)
    technology = models.TextField(blank=True)
    topic = models.TextField(blank=True)
    need = models.TextField(blank=True)
    audience = models.TextField(blank=True)
    format = models.TextField(blank=True)
    identify = models.TextField(blank=True)
    generate = models.TextField(blank=True)
    publish = models.TextField(blank=True)
    spread = models.TextField(blank=True)
    results = models.TextField(blank=True)
    cost = models.TextField(blank=True)
    needs = models.TextField(blank=True)
    # The same texts as somebody wrote them in English; and those whose Spanish changed since, which nobody is shown.
    english = models.JSONField(default=dict)
    outdated = models.JSONField(default=dict)

    # R159. The key of a pledged practice: then `progress` and `link` are empty, for its pledge says both.
    pledged = models.CharField(max_length=10, blank=True)
    progress = models.CharField(max_length=11, choices=Progress.choices, blank=True)
    exercises = models.JSONField(default=list)
    # R154. A commitment of this site, or one with its address.
    relation = models.CharField(max_length=12, choices=NationalRelation.choices, blank=True)
    commitment = models.ForeignKey(Commitment, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    commitment_name = models.CharField(max_length=LONGEST_LINE, blank=True)
    commitment_url = models.URLField(max_length=LONGEST_ADDRESS, blank=True)

    application = models.OneToOneField(Application, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    award = models.CharField(max_length=8, choices=Award.choices, blank=True)
    prize = models.PositiveSmallIntegerField(null=True, blank=True)
    # Who receives its messages: private.
    contact = models.ForeignKey(User, on_delete=models.SET_NULL, null=True, blank=True, related_name="+")

    state = models.CharField(max_length=10, choices=SheetState.choices, default=SheetState.DRAFT)
    changed_on = models.DateField()

    # Set by `queries.sheets`: its own, or those of its pledge.
    seen_at: str
    standing: str

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return self.address("sheet", self.slug)

    def address(self, name: str, *more: str) -> str:
        """Return one of its pages."""
        return reverse(f"practices:bank_{name}", args=[self.jurisdiction.slug, self.public_id, *more])

    @property
    def edit_link(self) -> Link:
        """Its page, from which it is changed."""
        return Link(self.title, self.get_absolute_url())

    @property
    def slug(self) -> str:
        return make_slug(self.title) or "practica"

    @property
    def urn_kind(self) -> str:
        return "practice"

    @property
    def is_erased(self) -> bool:
        """Whether its words went with those of its application."""
        return self.title == self.public_id

    @property
    def honour(self) -> str:
        """What a jury gave it, in words."""
        return name_award(self.award, self.prize)

    @property
    def whose(self) -> Link:
        """Who carried it out."""
        if self.institution:
            return Link(self.institution.name, self.institution.get_absolute_url())
        return Link(self.author or _("A person, in their own name"), "")

    @property
    def national(self) -> Link:
        """The national commitment that it replicates or complements."""
        if not (cited := self.commitment):
            return Link(self.commitment_name, self.commitment_url)
        if cited.is_published and cited.plan.is_published:
            return Link(cited.title, cited.get_absolute_url())
        return Link(_("A commitment that was withdrawn"), "")

    def get_sector_display(self) -> str:  # type: ignore[no-redef]
        """Call its sector by the word of the day on which it last changed."""
        return self.jurisdiction.name_sector(self.sector, self.changed_on)


class PracticeCopy(models.Model):
    """An organisation says that it repeated a practice. Private, and not counted, until somebody accepts it."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    sheet = models.ForeignKey(PracticeSheet, on_delete=models.CASCADE, related_name="copies")
    organisation = models.CharField(max_length=LONGEST_LINE)
    place = models.CharField(max_length=LONGEST_LINE)
    text = models.TextField()
    url = models.URLField(max_length=LONGEST_ADDRESS, blank=True)
    told_on = models.DateField()
    # Only of an officer and only while it waits, so that she does not accept her own.
    sender = models.ForeignKey(User, on_delete=models.SET_NULL, null=True, blank=True, related_name="+")
    is_accepted = models.BooleanField(default=False)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.organisation}, {self.place}"

    @property
    def public_data(self) -> dict[str, str]:
        """What the text of its sheet says of it."""
        return {name: str(getattr(self, name)) for name in ("organisation", "place", "text", "url", "told_on")}
