"""Institutions and posts: by any of their names, in the directory or only in drafts, and what uses each."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from datetime import date, datetime
from functools import cached_property
from itertools import compress
from typing import Any

from django.db import connection
from django.db.models import CASCADE, ForeignKey, Model, Prefetch, Q, QuerySet
from django.db.models.fields.reverse_related import ForeignObjectRel
from django.urls import reverse

from tequio.kit.aspect import Aspect
from tequio.kit.cache import cached_in_pages
from tequio.kit.part import keep_used
from tequio.kit.slot import Slot
from tequio.kit.text import fold
from tequio.people import names
from tequio.people.models import Contact, Institution, Jurisdiction, Office, Post
from tequio.web.ways import Link

MOST_USES = 20  # of each kind; one is enough to keep a thing
# Between a post and its institution.
_MARK, _OF = re.compile(r"[,;(]|\s[-–—]\s"), re.compile(r"\s(?:del?|en)\s", re.IGNORECASE)

# Filled by the room that follows promises. Given a listed institution and a query: the template of the page of its
# word, which includes people/_institution.html, and its context. Given many: that word in short, by their keys.
word_pages: Slot[[Institution, Mapping[str, Any], datetime], tuple[str, dict[str, Any]]] = Slot("people.word_pages")
short_words: Slot[[Collection[Institution], datetime], Mapping[int, str]] = Slot("people.short_words")

# Filled by the rooms above: given an institution, the way to what it has there, if it has anything.
institution_aspects: Slot[[Institution], Aspect | None] = Slot("people.institution_aspects")

# Filled by the rooms that name an institution by its urn, which no foreign key tells: the pages where they do.
mentions: Slot[[Institution], list[Link]] = Slot("people.mentions")


def institutions_of(
    jurisdiction: Jurisdiction, *, text: str = "", sector: str = "", is_internal: bool = False
) -> list[Institution]:
    """Return the directory of a place, as everybody or as whoever works there may see it.

    The text is looked for in names and aliases, accents or not.
    """
    known = Institution.objects.with_unlisted() if is_internal else Institution.objects.listed()
    found = known.filter(jurisdiction=jurisdiction, merged_into=None).select_related("jurisdiction")
    if sector:
        found = found.filter(sector=sector)
    return [one for one in found if fold(text) in fold(" ".join(one.names))] if text else list(found)


def institution_and_merged(institution: int) -> QuerySet[Institution]:
    """Return an institution and those merged into it: what names one of them counts for the one that was kept."""
    return Institution.objects.with_unlisted().filter(Q(pk=institution) | Q(merged_into=institution))


class InstitutionNames:
    """The institutions of a place by all their names (X05), read once, for whoever asks of many names.

    It may be one that only drafts name: whoever writes there asks.
    """

    def __init__(self, jurisdiction: Jurisdiction) -> None:
        rows = Institution.objects.with_unlisted().filter(jurisdiction=jurisdiction)
        self._rows = list(rows.select_related("merged_into").order_by("pk"))
        self._jurisdiction = jurisdiction
        self._by_key: dict[str, Institution] = {}
        for one in self._rows:
            for name in one.names:
                self._by_key.setdefault(names.key(name), one.current)

    @property
    def titles(self) -> list[str]:
        """The name of each, as the directory writes it."""
        return sorted(one.name for one in self._rows if one.merged_into is None)

    @property
    def suggestions(self) -> list[str]:
        """Whom somebody may name as who answers: each institution, then each post with its institution."""
        bodies = sorted(one.name for one in self._rows if not (one.merged_into or one.ended_on))
        return bodies + sorted(str(one) for one in self._posts if not one.institution.ended_on)

    @cached_property
    def _posts(self) -> list[Post]:
        rows = Post.objects.with_unlisted().filter(institution__jurisdiction=self._jurisdiction, merged_into=None)
        return list(rows.exclude(title="").select_related("institution__merged_into"))

    @cached_property
    def _posts_by_key(self) -> dict[str, list[Post]]:
        found: dict[str, list[Post]] = {}
        for post in self._posts:
            for key in {names.key(name) for name in (post.title, post.label, *post.aliases)}:
                found.setdefault(key, []).append(post)
        return found

    def find_posts(self, title: str, of: Institution | None = None) -> list[Post]:
        """Return the posts that have a title, in one institution or in any."""
        return [one for one in self._posts_by_key.get(names.key(title), ()) if of in (None, one.institution.current)]

    def split_post(self, name: str) -> tuple[str, Institution] | None:
        """Return the title and the institution of “Jefa de Archivo, Secretaría de Cultura”; None if it is no post."""
        splits = self.split_name(name)
        return next(
            ((title, body) for title, body in splits if names.names_post(title) or self.find_posts(title, body)), None
        )

    def split_name(self, name: str) -> list[tuple[str, Institution]]:
        """Return each way in which a name is some words beside an institution, but for a person or another of them."""
        found = []
        for mark in _MARK.finditer(name):
            left, right = name[: mark.start()].strip(), name[mark.end() :].strip(" )" if mark[0] == "(" else " ")
            found += [(words, body) for words, other in ((left, right), (right, left)) if (body := self.find(other))]
        for of in _OF.finditer(name):
            # Only its whole name: a “Regidora de Cultura” is not of the ministry that is called “Cultura” for short.
            body = self.find(name[of.end() :])
            if body and names.names_post(name) and names.key(body.name) == names.key(name[of.end() :]):
                found.append((name[: of.start()], body))
        return [(words, body) for words, body in found if words and not (self.find(words) or names.names_person(words))]

    def find(self, name: str) -> Institution | None:
        """Return the one that a name means, however it is written.

        Accents, case, punctuation, small words and the legal form tell nothing apart; a name never matches by likeness.
        """
        key = names.key(name)
        return self._by_key.get(key) if key else None

    def find_alike(self, name: str) -> list[Institution]:
        """Return those that a name may mean, so that somebody chooses; the nearest first."""
        current = (one for one in self._rows if one.merged_into is None)
        near = [(max(names.likeness(name, known) for known in one.names), one) for one in current]
        return [one for share, one in sorted(near, key=lambda pair: -pair[0]) if share >= names.ALIKE]


def institution_called(jurisdiction: Jurisdiction, name: str) -> Institution | None:
    """Return the institution that a document means by a name: any of its names, however it is written (X05)."""
    return InstitutionNames(jurisdiction).find(name)


def institutions_like(jurisdiction: Jurisdiction, name: str) -> list[Institution]:
    """Return the institutions that a name may mean, so that somebody chooses; the nearest first."""
    return InstitutionNames(jurisdiction).find_alike(name)


def post_called(institution: Institution, *, unit: str = "", title: str = "") -> Post | None:
    """Return the post that a document means, following merges: by its names, with or without a title before (X05)."""
    wanted = (names.key(unit), names.key(title, is_titled=True))
    rows = Post.objects.with_unlisted().filter(institution=institution)
    for one in rows.select_related("merged_into").order_by("pk"):
        for known in (one.title, *one.aliases):
            if (names.key(one.unit), names.key(known, is_titled=True)) == wanted:
                return one.current
    return None


def posts_of(
    institution: Institution, *, public_only: bool, on: date | None = None, is_internal: bool = False
) -> QuerySet[Post]:
    """Return the posts of an institution with their contacts: only those published, or in use on a day, if asked.

    Posts that only drafts name are for whoever sees private contacts, and where the read `is_internal`.
    """
    posts = Post.objects.listed() if public_only and not is_internal else Post.objects.with_unlisted()
    contacts = Contact.objects.order_by("kind", "pk")
    if public_only:
        contacts = contacts.filter(is_public=True)
    if on is not None:
        contacts = contacts.filter(Q(ends_on__isnull=True) | Q(ends_on__gte=on))
    return (
        posts.filter(institution=institution, merged_into__isnull=True)
        .prefetch_related(Prefetch("contacts", queryset=contacts, to_attr="shown_contacts"))
        .order_by("unit", "title")
    )


def offices_of(institution: Institution) -> QuerySet[Office]:
    """Return the offices of an institution, by role."""
    return institution.offices.select_related("role").order_by("role__order", "title")


@cached_in_pages
def find_aspects(institution: Institution) -> list[Aspect]:
    """Return the ways to what an institution has in the rooms above."""
    return keep_used(one for one in institution_aspects.ask(institution) if one)


def uses_of(thing: Institution | Post) -> list[Link]:
    """Return what names an institution or a post, in every room: each with the page where that is changed.

    What would go away with it is no use of it: its contacts, and the posts of an institution while nothing names them.
    """
    own: QuerySet[Post] = Post.objects.with_unlisted().filter(pk=thing.pk)
    naming: list[tuple[str, QuerySet[Any]]] = []
    if isinstance(thing, Institution):
        own = Post.objects.with_unlisted().filter(institution=thing)
        naming = [(column, rows) for column, rows in _rows_naming(Institution, [thing]) if rows.model is not Post]
    said = mentions.ask(thing) if isinstance(thing, Institution) else []
    found = {link: True for links in said for link in links}
    for column, rows in (*naming, *_rows_naming(Post, own)):
        for one in rows[:MOST_USES]:
            is_own = one == thing or (isinstance(one, Post) and one.institution_id == thing.pk)
            if not is_own or isinstance(thing, Post):
                found[_link_to_change(one, column)] = True
    return list(found)


def merge_choices_of(thing: Institution | Post) -> list[Institution | Post]:
    """Return what an institution or a post may be merged into: none for one that has offices, since those name it."""
    found: Iterable[Institution | Post]
    if isinstance(thing, Post):
        found = posts_of(thing.institution, public_only=False)
    else:
        found = [] if thing.offices.exists() else institutions_of(thing.jurisdiction, is_internal=not thing.is_listed)
    return [one for one in found if one.pk != thing.pk]


def _link_to_change(one: Any, column: str) -> Link:
    """Return the page where a row ceases to name something in one of its columns, or else the row's own, if any."""
    if column == "transparency_post":
        return Link(str(one), reverse("people:name_liaison", args=[one.jurisdiction.slug, one.public_id]))
    if column == "merged_into":
        body = one.institution if isinstance(one, Post) else one
        return Link(str(one), reverse("people:suggestions", args=[body.jurisdiction.slug]))
    if hasattr(one, "edit_link"):
        link: Link = one.edit_link
        return link
    return Link(str(one), one.get_absolute_url() if hasattr(one, "get_absolute_url") else "")


def _rows_naming(kind: type[Model], things: Iterable[Model]) -> Iterator[tuple[str, QuerySet[Any]]]:
    """Yield each column that points at some rows, and what names them there; what is erased with them is not asked."""
    keys = [one.pk for one in things]
    relations = [
        one
        for one in kind._meta.get_fields(include_hidden=True)
        if isinstance(one, ForeignObjectRel)
        and not one.related_model._meta.auto_created
        and one.on_delete is not CASCADE
    ]
    for relation in compress(relations, _probe_columns(relations, keys)) if keys else ():
        rows = relation.related_model._base_manager.filter(**{f"{relation.field.name}__in": keys})
        yield relation.field.name, _find_wholes(rows)


def is_pointed_at(institution: Institution) -> bool:
    """Tell whether any row at all names an institution, also one that would be deleted with it."""
    relations = [one for one in Institution._meta.get_fields(include_hidden=True) if isinstance(one, ForeignObjectRel)]
    return any(_probe_columns(relations, [institution.pk]))


def _probe_columns(relations: Iterable[ForeignObjectRel], keys: list[int]) -> Iterable[bool]:
    """Tell of each relation whether it names any of some keys. Written out: the ORM takes seconds for so many."""
    quote, listed, asked = connection.ops.quote_name, ", ".join(f"{key:d}" for key in keys), []
    for one in relations:
        fields: list[Any] = [one.field]
        if one.many_to_many:  # between institutions both of its columns are asked: a yes too many does no harm
            fields = [key for key in fields[0].remote_field.through._meta.fields if key.related_model is one.model]
        where = " OR ".join(f"{quote(field.column)} IN ({listed})" for field in fields)
        asked.append(f"EXISTS (SELECT 1 FROM {quote(fields[0].model._meta.db_table)} WHERE {where})")  # noqa: S608
    with connection.cursor() as cursor:
        cursor.execute(f"SELECT {', '.join(asked)}")
        return [bool(found) for found in cursor.fetchone()]


def _list_required(model: type[Model], depth: int = 5) -> list[str]:
    """Return the paths to the rows without which a row of a model cannot be."""
    keys = [one for one in model._meta.concrete_fields if depth and isinstance(one, ForeignKey) and not one.null]
    further = (f"{one.name}__{path}" for one in keys for path in _list_required(one.related_model, depth - 1))
    return [*(one.name for one in keys), *further]


def _find_wholes(rows: QuerySet[Any]) -> QuerySet[Any]:
    """Return the rows themselves if they have a page, or else the things with a page that they belong to."""
    keys = [one for one in rows.model._meta.concrete_fields if isinstance(one, ForeignKey)]
    above = next((one for one in keys if not one.null), None)
    joined = rows.select_related(*_list_required(rows.model)) if above else rows
    if hasattr(rows.model, "edit_link"):
        return joined.prefetch_related(*(one.name for one in keys if one.null))
    if above is None or (hasattr(rows.model, "get_absolute_url") and not hasattr(rows.model, "HAS_PRIVATE_PAGE")):
        return joined
    return _find_wholes(above.related_model._base_manager.filter(pk__in=rows.values(above.attname)))
