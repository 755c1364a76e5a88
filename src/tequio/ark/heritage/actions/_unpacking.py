"""Filling empty tables from an ark (decision 0041). No fact is stated again: the log that came with it tells them."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from datetime import datetime
from typing import Any

from django.core.management.color import no_style
from django.db import connection

from tequio.ark import names
from tequio.ark.exports.bounds import name_view, read_filters
from tequio.ark.heritage import vocab
from tequio.ark.heritage.imports import pages, rows
from tequio.ark.heritage.models import Continuation, Relic
from tequio.ark.heritage.queries.columns import list_tables
from tequio.ark.heritage.queries.relics import name_nearest
from tequio.ark.imports.verifying import Verified
from tequio.contributions.models import Contribution
from tequio.contributions.queries import copies_by_entry
from tequio.files import actions as files
from tequio.files.models import Blob, File
from tequio.files.queries import open_incoming
from tequio.kit.actor import Actor
from tequio.record.actions import keep_unproven
from tequio.tlog.note import Malformed


def fill_tables(ark: Verified, actor: Actor, at: datetime) -> set[str]:
    """Take the rows and their bytes; return the ids and the hashes of what lives again."""
    live: set[str] = set()
    for table, found in rows.read_tables(ark):
        for row in found:
            live |= {getattr(row, name, "") for name in ("public_id", "sha256")}
            if isinstance(row, File):
                row.is_inherited = True
        # What the usual roles are, this installation says.
        table.model._base_manager.bulk_create(found, batch_size=500, ignore_conflicts=table.name == "people.role")
    connection.check_constraints()
    with connection.cursor() as cursor:
        for statement in connection.ops.sequence_reset_sql(no_style(), [one.model for one in list_tables().values()]):
            cursor.execute(statement)
    paths = {digest: name for name, digest in ark.manifest.items()}
    for blob in Blob.objects.all():
        if name := paths.get(blob.sha256):
            if ark.bag.sizes[name] != blob.size:
                raise Malformed(f"{name} has not the size that its row says")
            _keep_pieces(ark.chunks(name), blob.media_type, actor, at)
    for said in Contribution.objects.prefetch_related("points", "files").iterator(500):
        for entry, held in copies_by_entry(said).items():
            keep_unproven(event_id=entry, values={name: getattr(said, name, "") for name in held})
    return live


def keep_relics(ark: Verified, continuation: Continuation, live: Collection[str], actor: Actor) -> None:
    """Keep what answered at the addresses that nothing here makes anew."""
    answers = {address: answer for address, answer in ark.addresses().items() if pages.is_address(address)}
    relics = {address: relic for address in answers if (relic := pages.plan_relic(address, live))}
    for relic in relics.values():
        relic.continuation = continuation
    # Of several addresses of a file: the page's own, rather than one that led there; else the fullest path.
    ranked = sorted(answers, key=lambda one: (names.name_page(one) == answers[one][0], "?" not in one, len(one)))
    links = {answers[one][0]: relics[one].get_absolute_url() if one in relics else one for one in ranked}
    kept: dict[str, dict[str, Any]] = {}
    for address, relic in relics.items():
        file, kind, name = answers[address]
        if file not in kept:
            kept[file] = _keep_answer(ark, file, rows.tame_type(kind), links, actor, continuation.at)
        vars(relic).update(kept[file])
        if links[file] != relic.get_absolute_url() or not pages.is_searched(relic):
            relic.words = ""
        relic.title, relic.media_type = " ".join((relic.title or name or address).split())[:300], rows.tame_type(kind)
    _note_ways(ark, answers, {names.name_page(one.address): one for one in filter(pages.is_cut_off, relics.values())})
    Relic.objects.bulk_create(relics.values(), batch_size=500)


def _note_ways(ark: Verified, answers: Mapping[str, tuple[str, str, str]], own: Mapping[str, Relic]) -> None:
    """Note which living pages led to some that are only read; `own` are these by their files."""
    for address, (file, _kind, _name) in answers.items():
        is_page = file == names.name_page(address) and ark.bag.sizes[file] <= vocab.LARGEST_PAGE
        if is_page and name_view(address) in vocab.THINNED and not read_filters(address):
            for linked in pages.list_linked(ark.read(file), file) & own.keys():
                own[linked].led_from += f" {name_nearest(address.partition('?')[0])} "


def _keep_answer(
    ark: Verified, file: str, kind: str, links: Mapping[str, str], actor: Actor, at: datetime
) -> dict[str, Any]:
    if not file.startswith("data/p/") or ark.bag.sizes[file] > vocab.LARGEST_PAGE:
        return {"blob_id": _keep_pieces(ark.chunks(file), kind, actor, at)}
    title, sheets, middle = pages.clean_page(ark.read(file), file, links)
    return {
        "is_page": True,
        "title": title,
        "sheets": sheets,
        "words": pages.read_text(middle),
        "blob_id": _keep_pieces([middle], vocab.BYTES, actor, at),
    }


def _keep_pieces(pieces: Iterable[bytes], media_type: str, actor: Actor, at: datetime) -> str | None:
    with open_incoming() as file:
        for piece in pieces:
            file.write(piece)
        if not file.size:
            return None
        file.settle()
        return files.keep_bytes(path=file.path, sha256=file.sha256, media_type=media_type, actor=actor, at=at).sha256
