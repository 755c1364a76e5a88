"""What happens to institutions and posts before everybody knows of them, and what is removed from a directory."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, ClassVar

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown
from tequio.kit.topic import Topic
from tequio.people.vocab import OutreachResult, Slip


class InstitutionRemoved(Fact):
    """An institution that nothing used left the directory."""

    name = "people.institution-removed"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s removed an institution that nothing used from the directory of %(subject)s.")
    shown = (Shown("institutions", key={"urn": "institution"}, is_listed=False),)

    institution: str


class PostRemoved(Fact):
    """A post that nothing used left the directory."""

    name = "people.post-removed"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s removed a post that nothing used from %(institution)s.")
    shown = ()

    institution: str
    post: str


class NetworkRemoved(Fact):
    """A network of agents of change that approached nobody was published by mistake."""

    name = "people.network-removed"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s removed the network “%(title)s”. Reason: %(slip)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {"slip": dict(Slip.choices)}
    shown = (Shown("networks", key={"urn": "network"}, is_listed=False),)

    network: str
    title: str
    slip: str


class ApproachRemoved(Fact):
    """An approach was noted by mistake, and its result no longer counts."""

    name = "people.approach-removed"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s removed an organisation approached through %(network)s (%(result)s). Reason: %(slip)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {
        "result": dict(OutreachResult.choices),
        "slip": dict(Slip.choices),
    }
    shown = (Shown("approaches", key={"urn": "approach"}, is_listed=False),)

    network: str
    approach: str
    result: str
    slip: str


class PopulationRemoved(Fact):
    """The figures of a population that nothing names were published by mistake."""

    name = "people.population-removed"
    topic = Topic.RULES
    sentence = _("%(actor)s removed the figures of a population of %(total)s people. Reason: %(slip)s.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {"slip": dict(Slip.choices)}
    shown = (Shown("populations", key={"urn": "population"}, is_listed=False),)

    population: str
    total: int
    slip: str


class PostListed(Trace):
    """A post that only private drafts named is in the directory from now on."""

    name = "people.post-listed"
    sentence = _("%(actor)s put a post in the directory.")

    post: str


class InstitutionNoted(Trace):
    """An institution that only private drafts name was added, or its data corrected."""

    name = "people.institution-noted"
    sentence = _("%(actor)s noted an institution that is not public yet.")

    institution: str


class UnlistedMerged(Trace):
    """An institution that was not public turned out to be another one."""

    name = "people.unlisted-merged"
    sentence = _("%(actor)s merged an institution that was not public into another.")

    kept: str
    merged: str


class UnlistedParted(Trace):
    """An institution that is not public was parted again from another."""

    name = "people.unlisted-parted"
    sentence = _("%(actor)s separated an institution that is not public from another.")

    kept: str
    merged: str


class UnlistedRemoved(Trace):
    """An institution or post that nothing used was removed before anybody knew of it."""

    name = "people.unlisted-removed"
    sentence = _("%(actor)s removed something that was not public from the directory.")

    thing: str
