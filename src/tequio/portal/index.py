"""The index of the site search: written after facts, and made again whole by a command.

It repeats what is public and states nothing, so no action writes it. A crash between the row and its words leaves
neither: both stand in one transaction, and the reaction is told again.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from django.db import connection, transaction

from tequio.kit import words
from tequio.kit.finding import Document, sources
from tequio.kit.journal import empty_journal
from tequio.portal import spelling
from tequio.portal.models import Findable, Spelling
from tequio.portal.queries import findings

BATCH = 500
# A phrase may not begin in the title and end in the text.
_GAP = 10
_APART = 8000
_SAID = "contribution"


@transaction.atomic
def refresh_subject(subject: str, *, contributions: Sequence[str] | None = None) -> int:
    """Read again what a fact about a subject may have changed; return how many things were found.

    Of the thousands of things that people may have said about it, only `contributions` (urns), if they are given.
    """
    asked = [one for one in sources.ask() if contributions is None or _SAID not in one.kinds]
    urns = {urn for source in asked for urn in source.under(subject)} | set(contributions or ())
    beneath = Findable.objects.select_for_update().filter(subject=subject)
    stale = (beneath if contributions is None else beneath.exclude(kind=_SAID)) | Findable.objects.filter(urn__in=urns)
    _delete_rows(list(stale.order_by("pk").values_list("pk", flat=True)))
    return index_documents(findings.documents(sorted(urns)).values())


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
    found = 0
    for source in sources.ask():
        for urns in _batches(source.every()):
            with transaction.atomic():
                _delete_rows(list(Findable.objects.filter(urn__in=urns).values_list("pk", flat=True)))
                found += index_documents(findings.documents(urns).values())
    return found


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
    empty_journal()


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
    ranks = {kind: rank for kind, (_name, rank) in findings.kinds().items()}
    read = list(documents)
    rows = [
        Findable(urn=one.urn, subject=one.subject, kind=one.kind, jurisdiction_id=one.place, rank=ranks[one.kind])
        for one in read
    ]
    made = Findable.objects.bulk_create(rows)
    with connection.cursor() as cursor:
        # A key may have been used before, by rows that were emptied without this module: tests do.
        cursor.executemany("DELETE FROM portal_words WHERE rowid = %s", [[row.pk] for row in made])
        if connection.vendor == "sqlite":
            cursor.executemany(
                "INSERT INTO portal_words (rowid, title, text, title_words, text_words) VALUES (%s, %s, %s, %s, %s)",
                [[row.pk, *_fts5_columns(one)] for row, one in zip(made, read, strict=True)],
            )
        else:
            cursor.executemany(
                "INSERT INTO portal_words (rowid, words) VALUES (%s, %s::tsvector)",
                [[row.pk, _write_tsvector(one)] for row, one in zip(made, read, strict=True)],
            )
    _add_spellings(read)
    return len(read)


def _add_spellings(read: Sequence[Document]) -> None:
    said = {word for one in read for part in _document_words(one) for word in part}
    # In one order, so that two writers never wait for each other.
    found = sorted(filter(spelling.may_be_misspelt, said))
    rows = [Spelling(word=word, sound=sound) for word, sound in zip(found, spelling.sounds(found), strict=True)]
    Spelling.objects.bulk_create(rows, ignore_conflicts=True)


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
