"""What the team writes and brings."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any
from zoneinfo import ZoneInfo

from django import forms
from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.files.queries import incoming_folder
from tequio.kit.policy import Refused
from tequio.outreach.inbox import queries, vocab
from tequio.outreach.inbox.imports.mail import read_mail
from tequio.outreach.inbox.imports.table import MessageTable
from tequio.outreach.inbox.models import Message
from tequio.outreach.inbox.vocab import Arrival, Dismissal, Fate, Via
from tequio.people.models import Jurisdiction, Office
from tequio.web.fields import NumberField, list_box
from tequio.web.forms import RefusableForm


def _moment_field(label: Any, **how: Any) -> forms.DateTimeField:
    return forms.DateTimeField(label=label, widget=forms.DateTimeInput({"type": "datetime-local"}), **how)


def _offer_offices(field: Any, offices: QuerySet[Office]) -> None:
    field.queryset, field.label_from_instance = offices, lambda one: one.full_title


class PasteForm(RefusableForm):
    """One message, copied from its network."""

    text = forms.CharField(label=_("Message"), widget=list_box(5), max_length=vocab.LONGEST_TEXT)
    network = forms.ChoiceField(label=_("Social network"), choices=[("", _("Choose one…")), *Via.choices])
    received_at = _moment_field(_("When it came"), help_text=_("As the network says. It cannot be changed later."))
    author = forms.CharField(label=_("Who wrote"), required=False, max_length=vocab.LONGEST_AUTHOR)
    link = forms.URLField(
        label=_("Link of the message"), required=False, assume_scheme="https", max_length=vocab.LONGEST_LINK
    )

    @property
    def arguments(self) -> dict[str, Any]:
        """The message."""
        return {"arrivals": [Arrival(**self.cleaned_data)]}


class BringForm(RefusableForm):
    """A table of messages, or a mail."""

    upload = forms.FileField(
        label=_("A table (Excel, ODS, CSV) or an email (.eml)"),
        help_text=_(
            "A table needs the columns Date and Message. These are read too: Time, Network, Author, Link, Topic, "
            "Reply and Reply date."
        ),
    )
    network = forms.ChoiceField(
        label=_("Network of the rows that name none"), choices=[("", "–"), *Via.choices], required=False
    )
    is_month_first = forms.BooleanField(
        label=_("Its dates have the month first: 03/31/2024"),
        help_text=_("Needed only if no day is above 12."),
        required=False,
    )

    def __init__(self, data: Any, files: Any, *, place: Jurisdiction, at: datetime) -> None:
        super().__init__(data, files or None)
        self.zone, self.at = ZoneInfo(place.time_zone), at
        self.doubts: set[str] = set()

    @property
    def arguments(self) -> dict[str, Any]:
        """The messages of the file, which is not kept. Raises Refused."""
        said = self.cleaned_data
        if said["upload"].size > vocab.MOST_MB * 1_000_000:
            raise Refused("upload", _("The file can be up to %(most)s MB.") % {"most": vocab.MOST_MB})
        if said["upload"].name.lower().endswith((".eml", ".msg")):
            if not (arrivals := read_mail(said["upload"].read(), self.at)):
                raise Refused("upload", _("This is an automatic reply: nobody waits for an answer."))
            return {"arrivals": arrivals}
        with TemporaryDirectory(dir=incoming_folder()) as folder:
            (path := Path(folder, "mensajes")).write_bytes(said["upload"].read())
            table = MessageTable(self.zone, self.at, said["network"], said["is_month_first"], self.doubts)
            return {"arrivals": table.read_file(path)}


class SortForm(RefusableForm):
    """What one message or several are given."""

    dismissal = forms.ChoiceField(
        label=_("Why it needs no reply"),
        help_text=_("It still counts as received, and the public figures say why."),
        choices=[("", "–"), *(one for one in Dismissal.choices if one[0] != Dismissal.UNDONE)],
        required=False,
    )
    topic = forms.CharField(
        label=_("Topic"),
        help_text=_("Name nobody: a topic of five messages or more is public."),
        widget=forms.TextInput({"list": "topics"}),
        max_length=vocab.LONGEST_TOPIC,
        required=False,
    )
    office = forms.ModelChoiceField(Office.objects.none(), label=_("Responsible"), empty_label="–", required=False)

    def __init__(self, data: Any, *, place: Jurisdiction, **how: Any) -> None:
        super().__init__(data, **how)
        _offer_offices(self.fields["office"], queries.team_of(place.pk))
        self.topics = list(queries.topics_of(place).values())


class ReplyForm(SortForm):
    """The reply to a message, or why it needs none."""

    NEEDED = ("reply",)

    reply = forms.CharField(
        label=_("Reply given"),
        help_text=_("Leave it empty only if no reply was given."),
        widget=forms.Textarea({"rows": 4}),
        max_length=vocab.LONGEST_TEXT,
        required=False,
    )
    answered_at = _moment_field(
        _("When it was answered"),
        help_text=_(
            "If empty, the current time is used. If it was over an hour ago, the public figures count it as written "
            "down later."
        ),
        required=False,
    )
    field_order = ("reply", "answered_at")

    def __init__(self, data: Any, *, message: Message) -> None:
        super().__init__(data, place=message.jurisdiction, initial={"topic": message.topic, "office": message.office})
        if message.fate != Fate.WAITING and not (data and "reply" in data):
            self.fields = {"topic": self.fields["topic"]}


class TeamForm(RefusableForm):
    """Who answers, and by when."""

    answer_days = NumberField(
        label=_("Working days to reply"),
        help_text=_("Only for messages entered from now on. The public figures show the time limit."),
        is_whole=True,
        min_value=1,
        max_value=vocab.MOST_ANSWER_DAYS,
    )
    team = forms.ModelMultipleChoiceField(
        Office.objects.none(),
        label=_("Roles that reply, besides the coordination"),
        help_text=_("They read every message and who wrote it."),
        widget=forms.CheckboxSelectMultiple,
        required=False,
    )

    def __init__(self, data: Any, *, place: Jurisdiction) -> None:
        super().__init__(
            data, initial={"answer_days": queries.inbox_of(place).answer_days, "team": queries.team_of(place.pk)}
        )
        offices = Office.objects.existing().filter(institution__jurisdiction=place).exclude(role="coordination")
        _offer_offices(self.fields["team"], offices.select_related("institution"))
