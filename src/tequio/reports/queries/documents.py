"""A report as one document: what a version freezes, and what every page and file of it is made of."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from django.utils import translation
from django.utils.translation import gettext as _

from tequio.files import queries as files
from tequio.files.models import File
from tequio.files.vocab import LICENCE_URL, Licence
from tequio.kit.canonical import encode_document
from tequio.kit.event import json_value
from tequio.reports.models import Draft, Edition
from tequio.reports.queries.arranging import ANNEX, arrange_blocks, choose_cover, place_photos, write_first_figures
from tequio.reports.queries.passages import Chapter, list_chapters, read_words
from tequio.reports.queries.shaping import shape_parts
from tequio.reports.sections.saying import shorten_licence
from tequio.web.templatetags.tequio import day, thousands

Document = Mapping[str, Any]
DETAILS = ("title", "credit", "licence", "data_on", "record_size")
_SAID = ("title", "credit", "licence", "parts", "cover")  # a stamp alone says nothing


def write_document(draft: Draft, *, with_prompts: bool = False) -> dict[str, Any]:
    """Return what a draft says. `with_prompts`, for its writers, also the parts that only wait for words."""
    report, told = draft.report, list_chapters(draft)
    with translation.override(report.language):
        unsaid = [one for one in (str(report.template.name), report.period) if one not in draft.title]
        parts = _write_parts(draft, told, with_prompts)
    cover = choose_cover(place_photos(told, draft.layout), draft.layout)
    return {name: json_value(getattr(draft, name)) for name in DETAILS} | {
        **({"cover": cover} if cover else {}),
        "type": "report",
        "id": report.urn,
        "jurisdiction": report.jurisdiction.urn,
        "kind": report.kind,
        "language": report.language,
        "first_on": json_value(report.first_on),
        "last_on": json_value(report.last_on),
        "subtitle": " · ".join((report.jurisdiction.name, *unsaid)),
        "revision": draft.revision,
        "parts": shape_parts(report.urn, parts),
    }


def _write_parts(draft: Draft, told: Sequence[Chapter], with_prompts: bool) -> list[dict[str, Any]]:
    """The first figures follow the words of the first chapter that is printed."""
    chapters, annex = arrange_blocks(told, draft.layout)
    opening = write_first_figures(told, draft.layout)
    shown = {one.key.partition(".")[0] for one in chapters if one.blocks or _words_of(draft, one)}
    if opening:
        at = next((at for at, one in enumerate(chapters) if one.key in shown), 0)
        chapters[at] = replace(chapters[at], blocks=[*opening, *chapters[at].blocks])
    if annex:
        chapters.append(Chapter(ANNEX, _("Annexes: proofs and sources"), 1, "", annex, {}, []))
    shown = {one.key for one in chapters if one.blocks or _words_of(draft, one) or (with_prompts and one.prompt)}
    shown |= {key.partition(".")[0] for key in shown}
    return [_write_part(draft, one, with_prompts) for one in chapters if one.key in shown]


def _words_of(draft: Draft, chapter: Chapter) -> str:
    return read_words(draft, chapter.key) if chapter.prompt else ""


def _write_part(draft: Draft, chapter: Chapter, with_prompts: bool) -> dict[str, Any]:
    told = {"key": chapter.key, "heading": chapter.heading, "level": chapter.level, "blocks": chapter.blocks}
    return told | {"words": _words_of(draft, chapter)} | ({"prompt": chapter.prompt} if with_prompts else {})


def is_news(draft: Draft, edition: Edition | None) -> bool:
    """Tell whether a draft says something that a version does not."""
    told = write_document(draft)
    return not edition or any(told.get(name) != edition.document.get(name) for name in _SAID)


def mark_draft(draft: Draft) -> str:
    """Return a short name for all that a draft says."""
    told = write_document(draft)
    return encode_document([told[name] for name in _SAID if name in told])[1][:16]


def mark_stamp(document: Document) -> str:
    """Return its stamp as one word, by which a file says what data it shows."""
    return f"{document['data_on']}/{document['record_size']}"


def say_version(document: Document) -> str:
    """Say which version it is, in the active language."""
    if "version" not in document:
        return _("Draft: not published.")
    return _("Version %(n)s, issued on %(day)s.") % {"n": document["version"], "day": day(document["issued_on"])}


def say_data_day(document: Document) -> str:
    """Say how old its data are."""
    return _("Data as of %(day)s.") % {"day": day(document["data_on"])}


def say_stamp(document: Document) -> str:
    """Say, for whoever verifies it, how long the record was on the day of its data."""
    told = {"day": day(document["data_on"]), "n": thousands(document["record_size"])}
    return _("Data as of %(day)s, when the public record held %(n)s entries.") % told


def name_licence(document: Document) -> tuple[str, str]:
    """Return the name of its licence, and its address if it has one."""
    return shorten_licence(document["licence"]), LICENCE_URL.get(Licence(document["licence"]), "")


def find_photos(document: Document) -> dict[str, File]:
    """Return those of its photographs whose very copy everybody may still see: a consent is not for ever."""
    named = {block["file"]: block.get("sha256") for block in _list_blocks(document) if block["kind"] == "photo"}
    kept = File.objects.filter(public_id__in=named).select_related("public_copy")
    found = [one for one in kept if one.public_copy_id == named[one.public_id]]
    public = files.visible([one.pk for one in found], files.Anybody())
    return {one.public_id: one for one in found if one.pk in public and one.is_picture and files.holds(one.public_copy)}


def find_cover(document: Document) -> dict[str, Any] | None:
    """Return the photograph of its cover with its file, while everybody may see it."""
    cover = document.get("cover")
    file = cover and find_photos({"cover": cover, "parts": ()}).get(cover["file"])
    return cover | {"file": file} if cover and file else None


def _list_blocks(document: Document) -> Iterator[Mapping[str, Any]]:
    yield from [document["cover"]] if "cover" in document else ()
    yield from (block for part in document["parts"] for block in part["blocks"])
