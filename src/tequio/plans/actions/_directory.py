"""The institutions and posts that a draft names: found by any of their names, or added by who may."""

from __future__ import annotations

import re
from collections.abc import Collection
from datetime import datetime

from django.db.models import Q

from tequio.kit.actor import Actor
from tequio.kit.text import fold, tidy
from tequio.people import actions as people
from tequio.people import policies as people_policies
from tequio.people import queries as people_queries
from tequio.people.models import Institution, Post
from tequio.people.vocab import Sector
from tequio.planreader import draft as reader
from tequio.plans.models import ActionPlan, Commitment, Party, Share
from tequio.plans.vocab import LONGEST_UNIT, Section

# What tells the sector of an organisation that no directory knows yet: its legal form, or how its name begins. A later
# word only says what it is about. Coordination can correct it.
_SECTORS = (
    (Sector.CIVIL_SOCIETY, r"\b(?:a\.? ?c|i\.? ?a\.? ?p)\.?$|asociacion civil$"),
    (Sector.PRIVATE, r"\bs\.? ?a\.?(?: de c\.? ?v\.?)?$|^camara (?:nacional|de comercio|de la industria)"),
    (Sector.OVERSIGHT, r"^(?:instituto|comision)\b.*transparencia|^(?:inai|info ?nl)\b"),
    (Sector.OVERSIGHT, r"^(?:(?:organismo|organo|autoridad) garante|transparencia para el pueblo)\b"),
    (Sector.INTERNATIONAL, r"alianza para el gobierno abierto|^unidad de apoyo$|naciones unidas"),
    (
        Sector.ACADEMIA,
        r"^(?:el |la )?(?:universidad|colegio|academia|cide|escuela|facultad|(?:instituto )?tecnologico)\b",
    ),
    (
        Sector.GOVERNMENT,
        r"^(?:el |la |h\. )?(?:(?:sub)?(?:secretaria|direccion)|municipio|gobierno|ayuntamiento|contraloria"
        r"|congreso|poder|procuraduria|oficialia"
        r"|coordinacion|jefatura|unidad|departamento|tesoreria|fiscalia|archivo general)\b"
        r"|^(?:instituto|comision|archivo|sistema)\b.*\b(?:estatal|municipal|nacional|del estado)\b",
    ),
    (Sector.CITIZENS, r"^(?!fundacion)(?:\w+ )?ciudadan"),
    (
        Sector.CIVIL_SOCIETY,
        r"^(?:sociedad civil|asociacion|organizacion|colectiv|fundacion|red de|(?:\w+ (?:de )?)?vecin)",
    ),
)


class Directory:
    """Institutions and posts that a document or a form names: found by any of their names, or added by who may.

    Whatever is added waits for the publication of the draft: until then only those who work in the place know of it.
    The name of a person is never added, nor a post as an institution.
    """

    def __init__(self, plan: ActionPlan, actor: Actor, at: datetime) -> None:
        self.jurisdiction = plan.jurisdiction
        self.actor, self.at = actor, at
        self.may_add = bool(people_policies.can_manage_institutions(actor, plan.jurisdiction))
        self._names = people_queries.InstitutionNames(plan.jurisdiction)
        self._known: dict[str, Institution | None] = {}

    def find_institution(self, name: str) -> Institution | None:
        """Return the institution meant by a name, if the directory has it."""
        return self._names.find(name)

    def find_or_add_institution(self, name: str, section: str, acronym: str = "") -> Institution | None:
        """Return the institution meant by a name; None where it is unknown and may not be added."""
        key = fold(name)
        if key not in self._known:
            found = self.find_institution(name) or self.find_institution(acronym)
            is_somebody = people_queries.names_person(name) or people_queries.names_post(name)
            if found is None and self.may_add and key and not is_somebody and not self._names.split_post(name):
                found = people.add_institution(
                    jurisdiction=self.jurisdiction,
                    name=tidy(name)[:200],
                    short_name=acronym[:60],
                    sector=_guess_sector(name, section),
                    is_listed=False,
                    actor=self.actor,
                    at=self.at,
                )
                self._names = people_queries.InstitutionNames(self.jurisdiction)
            self._known[key] = found
        return self._known[key]

    def place_person(self, institution: Institution | None, unit: str, person: reader.DraftPerson) -> Post | None:
        """Return the post of a person, and keep her contacts there: private, and never twice."""
        post = self.find_or_add_post(institution, unit, words_of(person.post))
        if post is None:
            return None
        contacts = [(c.kind, c.value) for c in person.contacts if not c.is_placeholder and c.value.strip()]
        if contacts and self.may_add:
            people.keep_contacts(post=post, contacts=contacts, actor=self.actor, at=self.at)
        return post

    def split_post(self, name: str, commitment: Commitment) -> tuple[str, Institution] | None:
        """Return the title and institution of a post: it names the institution, or one party of a commitment has it."""
        if self.find_institution(name):
            return None
        posts = Post.objects.with_unlisted().filter(institution__in=commitment.parties.values("institution"))
        own = {one.institution for one in posts if fold(one.title) == fold(name)}
        return (name, own.pop()) if len(own) == 1 else self._names.split_post(name)

    def name_post(self, party: Party, title: str) -> list[Post]:
        """Return the post of a party's institution with a title; where none may be added, the unit keeps the words."""
        found = self._names.find_posts(title, party.institution) if party.institution else []
        post = found[0] if len(found) == 1 else self.find_or_add_post(party.institution, "", title[:LONGEST_UNIT])
        if post is None:
            keep_title(party, title)
        return [post] if post else []

    def find_or_add_post(self, institution: Institution | None, unit: str, title: str) -> Post | None:
        """Return a post by its title; None where it is unknown and may not be added."""
        if institution is None or not (title or unit):
            return None
        post = people_queries.post_called(institution, unit=unit, title=title)
        if post is None and self.may_add and not people_queries.names_person(f"{unit}, {title}"):
            post = people.add_post(
                institution=institution, unit=unit, title=title, is_listed=False, actor=self.actor, at=self.at
            )
            self._names = people_queries.InstitutionNames(self.jurisdiction)
        return post


def keep_title(party: Party, title: str) -> None:
    """Write beside a party's unit the title of a post that the directory does not have."""
    if title and title not in party.unit and not people_queries.names_person(title):
        party.unit = ", ".join(part for part in (party.unit, title) if part)[:LONGEST_UNIT]


def section_for_sector(commitment: Commitment, section: str) -> str:
    """Return the list by which a new name's sector is guessed: a plain milestone names the office that reports."""
    return Section.GOVERNMENT if section == Section.MILESTONE and commitment.template.is_plain else section


def _guess_sector(name: str, section: str) -> str:
    for sector, words in _SECTORS:
        if re.search(words, fold(name)):
            return sector
    return Sector.GOVERNMENT if section in (Section.GOVERNMENT, Section.KEY_ACTION) else Sector.CIVIL_SOCIETY


def words_of(said_words: reader.Quote | None) -> str:
    """Return what the document says, tidy; nothing where it is silent."""
    return tidy(said_words.text) if said_words else ""


def list_named(commitments: Collection[Commitment], *, actor: Actor, at: datetime) -> None:
    """Let everybody know of the institutions and posts that some commitments name, once these are public.

    Called inside the transaction that publishes them.
    """
    parties = Party.objects.filter(commitment__in=commitments)
    shares = Share.objects.filter(commitment__in=commitments)
    named = Q(pk__in=parties.values("institution")) | Q(pk__in=shares.values("institution"))
    named |= Q(pk__in=[one.author_id for one in commitments if one.author_id])
    bodies = Institution.objects.with_unlisted().filter(named, is_listed=False).select_related("merged_into")
    for body in {one.current for one in bodies}:
        people.list_institution(institution=body, actor=actor, at=at)
    posts = Post.objects.with_unlisted().filter(pk__in=parties.values("posts"), is_listed=False)
    for post in {one.current for one in posts.select_related("merged_into")}:
        people.list_post(post=post, actor=actor, at=at)
