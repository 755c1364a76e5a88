"""The facts of registration. Only its terms are public; no trace holds what a person typed."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown
from tequio.kit.topic import Topic


class RegistrationOffered(Fact):
    """People may register for a gathering, on these terms from here on."""

    name = "gatherings.registration-offered"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s offered %(places)s places at %(subject)s, with registration until %(closes_on)s.")
    shown = (Shown("gatherings", says={"registration.places": "places", "registration.closes_on": "closes_on"}),)

    places: int
    closes_on: date
    keep_days: int


class PersonRegistered(Trace):
    """Somebody got a place, joined the waiting list, or was written down at the door."""

    name = "gatherings.person-registered"
    sentence = _("Somebody registered for an event.")

    registration: str
    standing: str


class RegistrationCancelled(Trace):
    """A registration was given up or taken off the list, and its personal data are gone."""

    name = "gatherings.registration-cancelled"
    sentence = _("A registration for an event was cancelled.")

    registration: str


class RegistrationCorrected(Trace):
    """What a registration says was corrected, by its owner or by whoever keeps the list."""

    name = "gatherings.registration-corrected"
    sentence = _("A registration for an event was corrected.")

    registration: str


class DoublesJudged(Trace):
    """Two registrations that look alike were joined into the first, or are of two people."""

    name = "gatherings.doubles-judged"
    sentence = _("%(actor)s said whether two registrations are of one person.")

    registration: str
    other: str
    is_joined: bool


class ArrivalNoted(Trace):
    """Somebody was checked in at the door, or that was undone."""

    name = "gatherings.arrival-noted"
    sentence = _("%(actor)s noted an arrival at an event, or undid it.")

    registration: str
    has_arrived: bool


class NamesErased(Trace):
    """The names, addresses and needs of whoever registered for a gathering were erased."""

    name = "gatherings.names-erased"
    sentence = _("%(actor)s erased the names of whoever registered for an event.")


class ChangeTold(Trace):
    """Whoever registered was sent a mail, because the gathering was corrected or cancelled."""

    name = "gatherings.change-told"
    sentence = _("Those who registered were told that an event changed.")


class NotesTaken(Trace):
    """What a telephone noted at the door reached the site, and changed so many registrations."""

    name = "gatherings.notes-taken"
    sentence = _("%(actor)s sent the arrivals that a telephone had noted.")

    people: int


class ReminderSet(Trace):
    """Of the terms of a registration only the reminder changed, which is no promise to the public."""

    name = "gatherings.reminder-set"
    sentence = _("%(actor)s chose when to remind people of an event.")

    days: int


class GroupsAsked(Trace):
    """A registration began or ceased to ask for priority groups, and its public terms are the same."""

    name = "gatherings.groups-asked"
    sentence = _("%(actor)s chose whether an event asks people for their priority groups.")

    is_asked: bool


class PeopleReminded(Trace):
    """Whoever has a place was sent a mail, because the day is near."""

    name = "gatherings.people-reminded"
    sentence = _("Everybody with a place was reminded of an event.")
