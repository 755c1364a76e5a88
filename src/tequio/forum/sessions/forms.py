"""What is written of a session, of an item and of a paper."""

from __future__ import annotations

from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

from django import forms
from django.db.models import QuerySet
from django.utils.text import capfirst
from django.utils.translation import gettext_lazy as _

from tequio.formalities.correspondence.models import Letter
from tequio.forum.models import Body
from tequio.forum.sessions import queries
from tequio.forum.sessions.models import Item, Session
from tequio.forum.sessions.vocab import COLUMNS, LONGEST_ITEM, USUAL_MINUTES, ItemKind, SessionKind, SessionMode
from tequio.forum.vocab import LONGEST_LINE, LONGEST_TITLE
from tequio.kit.days import write_day, write_digits
from tequio.kit.ordinal import MOST
from tequio.web.fields import DayInput, NumberField
from tequio.web.forms import RefusableForm, reason_field

_FAR_DAYS = 31
_HOURS = ("%H:%M", "%H:%M:%S", "%H.%M", "%H")
# What the next session of a body is offered from its last one.
_USUAL = ("minutes", "mode", "venue", "room", "street", "accessibility")
# What a copy has besides. Its number, day, purpose and links are its own.
_COPIED = (*_USUAL, "kind", "hour", "remote_is_public", "on_implementation")


def _address_field(label: Any, help_text: Any) -> forms.URLField:
    return forms.URLField(
        label=label, help_text=help_text, max_length=LONGEST_LINE, assume_scheme="https", required=False
    )


def _short_notice_field(*, required: bool) -> forms.CharField:
    field = forms.CharField(
        label=_("Why the notice is short"),
        help_text=_("Needed only with fewer days than the rule asks for. It is published."),
        widget=forms.Textarea(attrs={"rows": 3}),
        max_length=LONGEST_ITEM,
        required=required,
    )
    field.is_needed = True  # type: ignore[attr-defined]
    return field


class SessionForm(RefusableForm):
    """When, where and what for: of a new session, of one that is changed, or of the second call of `first`."""

    kind = forms.ChoiceField(label=_("Kind of session"), choices=SessionKind.choices, widget=forms.RadioSelect)
    number = NumberField(label=_("Number of the session"), is_whole=True, min_value=1, max_value=MOST, required=False)
    objective = forms.CharField(
        label=_("What for"), widget=forms.Textarea(attrs={"rows": 3}), max_length=LONGEST_ITEM, required=False
    )
    on = forms.DateField(label=_("Day"), help_text=_("Any day will do, also a Saturday."), widget=DayInput())
    hour = forms.TimeField(label=_("Hour"), input_formats=_HOURS, widget=forms.TimeInput({"type": "time"}, "%H:%M"))
    minutes = NumberField(label=_("Minutes to keep free in the calendars"), is_whole=True, min_value=1)
    mode = forms.ChoiceField(label=_("How people take part"), choices=SessionMode.choices, widget=forms.RadioSelect)
    venue = forms.CharField(
        label=_("Venue"),
        help_text=_("Needed to send the call, unless nobody attends in person."),
        max_length=LONGEST_LINE,
        required=False,
    )
    room = forms.CharField(label=_("Hall or room"), max_length=LONGEST_TITLE, required=False)
    street = forms.CharField(label=_("Street address, with its postal code"), max_length=LONGEST_LINE, required=False)
    accessibility = forms.CharField(
        label=_("Accessibility of the venue"),
        help_text=_("Ramps, sign language, captions, transport, care of children."),
        max_length=LONGEST_LINE,
        required=False,
    )
    remote_url = _address_field(
        _("Link to the video call"),
        _("Needed to send the call if anybody attends remotely. Only members get it, unless you publish it."),
    )
    remote_is_public = forms.BooleanField(label=_("Publish that link: anybody may join"), required=False)
    watch_url = _address_field(_("Link to the broadcast"), _("Where anybody can watch the session. It is public."))
    on_implementation = forms.BooleanField(
        label=_("It deals with how the action plan is carried out"),
        help_text=_("Such sessions count for the Partnership's minimum of two a year with civil society."),
        required=False,
    )

    def __init__(self, data: Any, *, body: Body, session: Session | None = None, first: Session | None = None) -> None:
        super().__init__(data, initial=_offer_values(body, session or first))
        self.zone = (session.time_zone if session else "") or body.jurisdiction.time_zone
        self.fields["hour"].help_text = _("Local time in %(place)s.") % {"place": body.jurisdiction.name}
        if first or (session and session.has_fixed_numerals):
            del self.fields["kind"], self.fields["number"]
        else:
            offered = {kind: queries.offer_number(body, kind) for kind in SessionKind.values}
            next_is = _(
                "Leave it empty for the next one: %(ordinary)s if ordinary, %(extraordinary)s if extraordinary."
            )
            self.fields["number"].help_text = "" if session else next_is % offered
            self.fields["number"].required = session is not None
        for name in ("venue", "remote_url"):
            self.fields[name].is_needed = True  # type: ignore[attr-defined]
        if first:
            del self.initial["on"]
        if session:
            self.fields["revision"] = forms.IntegerField(widget=forms.HiddenInput, initial=session.revision)
        if session and session.is_public:
            self.fields["reason"] = reason_field()
        if session and session.called_at:
            self.fields["short_notice"] = _short_notice_field(required=False)
        self.called_for = session.on if session and session.called_at else None

    def clean(self) -> None:
        """Ask before a session that was called is put off by more than a month: its members are told at once."""
        day, old = self.cleaned_data.get("on"), self.called_for
        if day and old and (days := (day - old).days) > _FAR_DAYS:
            asked = _("Until now: %(old)s. New date: %(new)s, %(n)s days later. Members get the call again.")
            said = {"old": write_day(old), "new": write_day(day), "n": f"{days:,}"}
            self.ask_first(asked % said, _("Yes, change the date"))

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written, its day and hour as one instant; of what is there already, which revision and why."""
        said = self.cleaned_data
        values = said | {"starts_at": datetime.combine(said["on"], said["hour"], ZoneInfo(self.zone))}
        return {"values": values} | {
            name: said[name] for name in ("revision", "reason", "short_notice") if name in said
        }


def _offer_values(body: Body, session: Session | None) -> dict[str, Any]:
    if session:
        return {name: getattr(session, name) for name in (*COLUMNS, "on", "hour")}
    last = body.sessions.first()
    usual = {"kind": SessionKind.ORDINARY, "mode": SessionMode.IN_PERSON, "minutes": USUAL_MINUTES}
    return usual | ({name: getattr(last, name) for name in _USUAL} if last else {})


class CopyForm(SessionForm):
    """A new session that begins as an earlier one was: its place, its hour and its standing agenda."""

    def __init__(self, data: Any, *, body: Body, like: Session) -> None:
        super().__init__(data, body=body)
        self.like, self.initial = like, {name: getattr(like, name) for name in _COPIED}
        points = queries.read_standing_agenda(like)
        items = [one for point in points for one in (point, *point.subitems) if one.kind == ItemKind.OTHER]
        if items:
            self.fields["repeated"] = forms.MultipleChoiceField(
                label=_("Matters that are repeated"),
                help_text=_("The usual points and what is pending are always added. Papers are not copied."),
                choices=[(one.public_id, f"{capfirst(one.cite)}: {one.text}") for one in items],
                initial=[one.public_id for one in items if one.parent_id is None],
                widget=forms.CheckboxSelectMultiple,
                required=False,
            )

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written, and what is repeated of which session."""
        return super().arguments | {"like": self.like, "repeated": self.cleaned_data.get("repeated", ())}


class CallForm(RefusableForm):
    """The last look before a call leaves; it asks why, if the notice is short."""

    def __init__(self, data: Any, *, is_short: bool) -> None:
        super().__init__(data)
        if is_short:
            self.fields["short_notice"] = _short_notice_field(required=True)


class WhyForm(RefusableForm):
    """The reason of taking something away, where that was public."""

    def __init__(self, data: Any, *, session: Session) -> None:
        super().__init__(data)
        if session.is_public:
            self.fields["reason"] = reason_field()


class ItemForm(RefusableForm):
    """A point or a letter of an agenda."""

    text = forms.CharField(label=_("Matter"), widget=forms.Textarea(attrs={"rows": 3}), max_length=LONGEST_ITEM)
    presenter = forms.CharField(
        label=_("Who presents it"), help_text=_("A post or an institution."), max_length=LONGEST_TITLE, required=False
    )

    def __init__(self, data: Any, *, session: Session, item: Item | None = None) -> None:
        super().__init__(data, initial={"text": item.text, "presenter": item.presenter} if item else None)
        if item and session.is_public:
            self.fields["reason"] = reason_field()

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written, and why."""
        return {"values": self.cleaned_data, "reason": self.cleaned_data.get("reason", "")}


class _LetterField(forms.ModelChoiceField):  # type: ignore[type-arg]
    def label_from_instance(self, obj: Letter) -> str:
        return " · ".join(filter(None, (obj.number, write_digits(obj.dated_on), obj.subject[:60])))


class PaperForm(RefusableForm):
    """A file, a letter or a page of this site."""

    title = forms.CharField(label=_("Title"), help_text=_("It is public with the call."), max_length=LONGEST_TITLE)
    upload = forms.FileField(
        label=_("File"), help_text=_("It is searched for personal data before anybody reads it."), required=False
    )
    letter = _LetterField(
        Letter.objects.none(), label=_("Or a letter"), to_field_name="public_id", required=False, empty_label="–"
    )
    url = forms.CharField(
        label=_("Or a link to a page of this site"),
        help_text=_(
            "The minutes keep the text of a public commitment, format, reform, call or social media report."
            " Of any other page they state only the address: upload it as a file."
        ),
        max_length=LONGEST_LINE,
        required=False,
    )

    def __init__(self, data: Any, files: Any, *, letters: QuerySet[Letter]) -> None:
        super().__init__(data, files)
        self.fields["upload"].is_needed = True  # type: ignore[attr-defined]
        self.fields["letter"].queryset = letters  # type: ignore[attr-defined]
