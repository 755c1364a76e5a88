"""The index of the site search: written after facts, and made again whole by a command.

It repeats what is public and states nothing, so no action writes it. A crash between the row and its words leaves
neither: both stand in one transaction, and the reaction is told again. Things are read before that transaction begins.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import nullcontext
from functools import partial

from django.conf import settings
from django.db import connection, transaction
from django.db.models import Q
from django.utils import translation

from tequio.jobs.actions import clear_journal
from tequio.kit import words
from tequio.kit.finding import Document, sources
from tequio.kit.urn import parse
from tequio.portal import spelling
from tequio.portal.models import Findable, Spelling
from tequio.portal.queries import findings
from tequio.record import queries as record

BATCH = 500
# A phrase may not begin in the title and end in the text.
_GAP = 10
_APART = 8000
_SAID = "contribution"


def refresh_subject(subject: str, *, contributions: Sequence[str] | None = None) -> int:
    """Read again what a fact about a subject may have changed; return how many things were found.

    Of the thousands of things that people may have said about it, only `contributions` (urns), if they are given.
    """
    return _replace_rows(partial(_find_beneath, subject, contributions))


def _find_beneath(subject: str, contributions: Sequence[str] | None) -> tuple[Q, list[str]]:
    asked = [one for one in sources.ask() if contributions is None or _SAID not in one.kinds]
    urns = {urn for source in asked for urn in source.under(subject)} | set(contributions or ())
    beneath = Q(subject=subject) if contributions is None else Q(subject=subject) & ~Q(kind=_SAID)
    return beneath | Q(urn__in=urns), sorted(urns)


def _replace_rows(find: Callable[[], tuple[Q, list[str]]]) -> int:
    """Put things in the place of rows, as `find` names both.

    What was read while a fact came may be erased by now, so it is read again; the third time nobody else may write.
    """
    for is_last in (False, False, True):
        with transaction.atomic() if is_last else nullcontext():
            mark = _mark_record()
            stale, urns = find()
            with translation.override(settings.LANGUAGE_CODE):  # not that of the terminal in which a command runs
                rows = _Rows(findings.documents(urns).values())
            with transaction.atomic():
                held = Findable.objects.select_for_update().filter(stale).order_by("pk")
                keys = list(held.values_list("pk", flat=True))
                if is_last or _mark_record() == mark:
                    _delete_rows(keys)
                    rows.insert()
                    break
    return len(rows.findables)


def _mark_record() -> str:
    return f"{record.newest_entries()} {record.newest_trace()}"


def find_unsettled(subject: str) -> list[str]:
    """Return the contributions about a subject that are public and not in the index, or the other way round."""
    public = {urn for source in sources.ask() if _SAID in source.kinds for urn in source.under(subject)}
    return sorted(public ^ set(Findable.objects.filter(subject=subject, kind=_SAID).values_list("urn", flat=True)))


def rebuild() -> int:
    """Make the whole index again, some things at a time; return how many are found."""
    _empty_index()
    return refresh()


def refresh() -> int:
    """Read everything again while the index answers, some things at a time; return how many are found."""
    batches = (urns for source in sources.ask() for urns in _batches(source.every()))
    return sum(_replace_rows(partial(_find_named, urns)) for urns in batches)


def refresh_in_batches(subject: str) -> None:
    """Read again a subject that may tell thousands of things, some at a time."""
    held = Findable.objects.filter(subject=subject).values_list("urn", flat=True)
    _refresh_urns({*held, *(urn for source in sources.ask() for urn in source.under(subject))})


def settle_kinds(kinds: Collection[str]) -> int:
    """Add what is public of some kinds and not in the index, and take out the reverse; return how many were added."""
    asked = (source for source in sources.ask() if source.kinds.keys() & kinds)
    public = {urn for source in asked for urn in source.every() if parse(urn).kind in kinds}
    return _refresh_urns(public ^ set(Findable.objects.filter(kind__in=kinds).values_list("urn", flat=True)))


def refresh_kind(kind: str) -> None:
    """Read again all that the index holds of one kind."""
    _refresh_urns(Findable.objects.filter(kind=kind).values_list("urn", flat=True))


def add_new_kinds() -> int:
    """Index the kinds of which the index holds nothing, as after an upgrade; return how many things were found."""
    return settle_kinds(findings.kinds().keys() - Findable.objects.values_list("kind", flat=True).distinct())


def _refresh_urns(urns: Iterable[str]) -> int:
    return sum(_replace_rows(partial(_find_named, some)) for some in _batches(sorted(urns)))


def _find_named(urns: list[str]) -> tuple[Q, list[str]]:
    return Q(urn__in=urns), urns


def is_lacking() -> bool:
    """Tell whether something stands in the index without its words, or there are no things or no spellings at all."""
    with connection.cursor() as cursor:
        cursor.execute(
            "SELECT NOT EXISTS (SELECT 1 FROM portal_findable) OR NOT EXISTS (SELECT 1 FROM portal_spelling) "
            "OR EXISTS (SELECT 1 FROM portal_findable f WHERE f.id NOT IN (SELECT rowid FROM portal_words))"
        )
        return bool(cursor.fetchone()[0])


def forget_for_good() -> None:
    """Leave nothing of words that were deleted: the spellings keep them, and SQLite's index does until it is merged."""
    with connection.cursor() as cursor:
        if connection.vendor == "sqlite":
            cursor.execute("INSERT INTO portal_words(portal_words) VALUES ('optimize')")
            held = """portal_words WHERE portal_words MATCH '"' || word || '"'"""
        else:
            held = "(SELECT unnest(tsvector_to_array(words)) AS said FROM portal_words) AS held WHERE said = word"
        cursor.execute(" ".join(["DELETE FROM portal_spelling WHERE NOT EXISTS (SELECT 1 FROM", held, ")"]))


def forget_things(urns: Iterable[str]) -> None:
    """Take things that were erased out of the index, to their last word."""
    with transaction.atomic():
        _delete_rows(list(Findable.objects.filter(urn__in=urns).values_list("pk", flat=True)))
    forget_for_good()
    clear_journal()


def _empty_index() -> None:
    with transaction.atomic(), connection.cursor() as cursor:
        Findable.objects.all().delete()
        Spelling.objects.all().delete()
        cursor.execute("DELETE FROM portal_words")


def _delete_rows(keys: Sequence[int]) -> None:
    if keys:
        Findable.objects.filter(pk__in=keys).delete()
        with connection.cursor() as cursor:
            cursor.executemany("DELETE FROM portal_words WHERE rowid = %s", [[key] for key in keys])


def index_documents(documents: Iterable[Document]) -> int:
    """Index some documents that are not there yet; return how many."""
    rows = _Rows(documents)
    rows.insert()
    return len(rows.findables)


class _Rows:
    """All that the index keeps of some documents, ready to be inserted."""

    def __init__(self, documents: Iterable[Document]) -> None:
        ranks = {kind: rank for kind, (_name, rank) in findings.kinds().items()}
        read = list(documents)
        self.findables = [
            Findable(
                urn=one.urn,
                subject=one.subject,
                kind=one.kind,
                jurisdiction_id=one.place,
                rank=ranks[one.kind],
                open_until=one.open_until,
            )
            for one in read
        ]
        self.words = [_fts5_columns(one) if connection.vendor == "sqlite" else [_write_tsvector(one)] for one in read]
        said = {word for one in read for part in _document_words(one) for word in part}
        # In one order, so that two writers never wait for each other.
        found = sorted(filter(spelling.may_be_misspelt, said))
        self.spellings = [Spelling(word=one, sound=its) for one, its in zip(found, spelling.sounds(found), strict=True)]

    def insert(self) -> None:
        made = Findable.objects.bulk_create(self.findables)
        with connection.cursor() as cursor:
            # A key may have been used before, by rows that were emptied without this module: tests do.
            cursor.executemany("DELETE FROM portal_words WHERE rowid = %s", [[row.pk] for row in made])
            cursor.executemany(
                "INSERT INTO portal_words (rowid, title, text, title_words, text_words) VALUES (%s, %s, %s, %s, %s)"
                if connection.vendor == "sqlite"
                else "INSERT INTO portal_words (rowid, words) VALUES (%s, %s::tsvector)",
                [[row.pk, *columns] for row, columns in zip(made, self.words, strict=True)],
            )
        Spelling.objects.bulk_create(self.spellings, ignore_conflicts=True)


def _fts5_columns(one: Document) -> list[str]:
    title, text = _document_words(one)
    return [" ".join(part) for part in (words.roots(title), words.roots(text), title, text)]


def _write_tsvector(one: Document) -> str:
    """Write a tsvector: roots weigh A (title) and C (text), words as they stand B and D (which is no letter)."""
    title, text = _document_words(one)
    places: dict[str, list[str]] = {}
    for found, start, of_root, of_word in ((title, 1, "A", "B"), (text, len(title) + _GAP, "C", "")):
        for place, said in enumerate(found, start=start):
            places.setdefault(words.root(said), []).append(f"{place}{of_root}")
            # At other places than the roots: one place of a word has one weight.
            places.setdefault(said, []).append(f"{place + _APART}{of_word}")
    return " ".join(f"'{said}':{','.join(found)}" for said, found in places.items())


def _document_words(one: Document) -> tuple[list[str], list[str]]:
    return words.split_words(one.title)[: words.MOST_IN_TITLE], words.split_words(one.text)[: words.MOST_WORDS]


def _batches(urns: Iterable[str]) -> Iterator[list[str]]:
    batch: list[str] = []
    for urn in urns:
        batch.append(urn)
        if len(batch) == BATCH:
            yield batch
            batch = []
    if batch:
        yield batch
