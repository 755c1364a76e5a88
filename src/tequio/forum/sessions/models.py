"""Sessions, their agendas and their papers."""

from __future__ import annotations

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from tequio.files.models import File
from tequio.formalities.correspondence.models import Letter
from tequio.forum.models import Body
from tequio.forum.sessions.vocab import ItemKind, SessionKind, SessionMode, SessionState
from tequio.forum.vocab import LONGEST_LINE, LONGEST_TITLE
from tequio.kit import ids
from tequio.kit.ordinal import write_alphabetic, write_roman
from tequio.people.models import Jurisdiction
from tequio.record import queries as record


class Session(models.Model):
    """A session of a body (R070). One on second call has the number of its `first_call`."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    body = models.ForeignKey(Body, on_delete=models.PROTECT, related_name="sessions")
    kind = models.CharField(_("kind"), max_length=16, choices=SessionKind.choices, default=SessionKind.ORDINARY)
    number = models.PositiveSmallIntegerField(_("number"))
    first_call = models.OneToOneField(
        "self", on_delete=models.PROTECT, null=True, blank=True, related_name="second_call"
    )
    objective = models.TextField(_("what for"), blank=True)
    starts_at = models.DateTimeField()
    mode = models.CharField(max_length=10, choices=SessionMode.choices, default=SessionMode.IN_PERSON)
    venue = models.CharField(_("place"), max_length=LONGEST_LINE, blank=True)
    # Whether it deals with how the plan is carried out: the Partnership's requirement 5.1.
    on_implementation = models.BooleanField(default=True)
    # It was written down after it took place: nobody was called from here, and its hours are those of its act.
    is_retold = models.BooleanField(default=False)
    state = models.CharField(max_length=10, choices=SessionState.choices, default=SessionState.DRAFT)
    called_at = models.DateTimeField(null=True, blank=True)

    # What `floor` writes: how many steps it has, and the rules and seats that it is judged by from the opening on.
    steps = models.PositiveIntegerField(default=0)
    procedure = models.JSONField(default=dict, blank=True)
    opened_at = models.DateTimeField(null=True, blank=True)
    agenda_approved_at = models.DateTimeField(null=True, blank=True)
    closed_at = models.DateTimeField(null=True, blank=True)
    # When its act was frozen: nothing of it changes afterwards.
    sealed_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["-starts_at", "-pk"]
        indexes = [models.Index(fields=["body", "-starts_at"], name="forum_sessions_of_body")]

    def __str__(self) -> str:
        said = {"numeral": self.numeral, "kind": self.get_kind_display().lower()}
        return gettext("%(numeral)s %(kind)s session") % said

    def get_absolute_url(self) -> str:
        return self.address("session")

    def address(self, name: str) -> str:
        """Return one of its pages, by the name of the address; needs its body and place at hand."""
        return reverse(f"forum:{name}", args=[self.jurisdiction.slug, self.public_id])

    @property
    def jurisdiction(self) -> Jurisdiction:
        return self.body.jurisdiction

    @property
    def numeral(self) -> str:
        return write_roman(self.number)

    @property
    def urn(self) -> str:
        return record.urn("session", self.public_id)

    @property
    def is_public(self) -> bool:
        return self.state != SessionState.DRAFT


class Item(models.Model):
    """A point of an agenda, or a sub-item of one (R071). `order` counts from 1 among its siblings.

    `matter` is the urn of what it deals with, where that stands on this site.
    """

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    session = models.ForeignKey(Session, on_delete=models.CASCADE, related_name="items")
    parent = models.ForeignKey("self", on_delete=models.CASCADE, null=True, blank=True, related_name="children")
    order = models.PositiveSmallIntegerField()
    kind = models.CharField(max_length=10, choices=ItemKind.choices, default=ItemKind.OTHER)
    text = models.TextField(_("what"))
    presenter = models.CharField(_("who presents it"), max_length=LONGEST_TITLE, blank=True)
    matter = models.CharField(max_length=160, blank=True, db_index=True)

    class Meta:
        ordering = ["order", "pk"]

    def __str__(self) -> str:
        return self.text

    @property
    def mark(self) -> str:
        """What stands before it: IV, or c."""
        return write_alphabetic(self.order) if self.parent_id else write_roman(self.order)

    @property
    def cite(self) -> str:
        """How an act cites it; needs its parent at hand."""
        if self.parent is None:
            return gettext("point %(numeral)s") % {"numeral": self.mark}
        return gettext("point %(numeral)s, letter %(letter)s)") % {"numeral": self.parent.mark, "letter": self.mark}


class Paper(models.Model):
    """A document of a session (R071, R077): a file, a letter, or a page at `url`."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    session = models.ForeignKey(Session, on_delete=models.CASCADE, related_name="papers")
    item = models.ForeignKey(Item, on_delete=models.SET_NULL, null=True, blank=True, related_name="papers")
    title = models.CharField(_("title"), max_length=LONGEST_TITLE)
    file = models.ForeignKey(File, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    letter = models.ForeignKey(Letter, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    url = models.CharField(max_length=500, blank=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.title
