"""The public list of documents, and that of their drafts for programs."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.drafting import policies, queries
from tequio.drafting.models import Document
from tequio.drafting.vocab import Genre, Phase
from tequio.kit.figures import write_part
from tequio.web.lists import API, DATA, FILES, PAGE, Address, Badge, Column, Filter, ForPrograms, Order, PublicList, Urn
from tequio.web.templatetags.tequio import day
from tequio.web.ways import Link, Way


def _show_phase(document: Document) -> list[Any]:
    if not document.is_public:
        return [Badge(_("Not public yet"), "private")]
    badge = Badge(document.get_phase_display(), {"final": "done", "draft": "draft"}.get(document.phase, ""))
    return [badge, _("Last day: %(day)s") % {"day": day(document.closes_on)} if document.closes_on else ""]


def _link_authors(document: Document) -> list[Link]:
    return [Link(one.name, one.get_absolute_url()) for one in document.authors.all()]


def _link_drafts(document: Any) -> Link | None:
    return Link(str(document.issued), document.address("drafts")) if document.issued else None


def _name_authors(document: Document) -> str:
    return "\n".join(one.name for one in document.authors.all())


def _read_detail(name: str) -> Any:
    return lambda document: queries.describe_document(document)[name]


def _count_plain(jurisdiction: Any) -> list[tuple[Any, Any]]:
    counted = queries.count_plain_documents(jurisdiction)
    plain = write_part(counted["plain"] if counted["measured"] else None, counted["measured"])
    figures = [
        (counted["public"], _("Public documents")),
        (plain, _("In plain language: their newest text reads at the average grade or better")),
        (counted["became"], _("Were hard in their first draft, and are plain now")),
    ]
    return figures if counted["became"] else figures[:2]


DOCUMENTS = PublicList(
    name="documents",
    route="documentos",
    title=_("Documents written together"),
    lede=_("Guides, guidelines and methods, draft after draft: what people said of each, and what changed."),
    empty=_("The documents that institutions write with the public will be here, from their first draft on."),
    rows=queries.public_documents,
    every=queries.counted_documents,
    keeps=policies.can_keep_documents,
    figures=_count_plain,
    columns=(
        Column("document", _("Permanent name"), Urn, lambda one: one.urn, where=FILES),
        Column("title", _("Title")),
        Column("kind", _("Kind of document"), Genre),
        Column("summary", _("Summary"), where=DATA),
        Column("aliases", _("Other names"), value=lambda one: "\n".join(one.aliases), where=FILES),
        Column("aliases", _("Other names"), list[str], where=API),
        Column("authors", _("Who writes it"), value=_name_authors, cell=_link_authors, where=PAGE | FILES),
        Column("authors", _("Institutions that write it (urns)"), list[str], _read_detail("authors"), where=API),
        Column("commitment", _("Commitment that it cites (urn)"), str | None, _read_detail("commitment"), where=DATA),
        Column("isbn", _("ISBN"), where=DATA),
        Column("print_run", _("Printed copies"), int | None, where=DATA),
        Column("drafts", _("Versions issued"), int, lambda one: one.issued, cell=_link_drafts),
        Column("phase", _("Phase"), Phase, cell=_show_phase),
        Column("closes_on", _("Last day to comment"), date | None, where=DATA),
        Column(
            "shortenings",
            _("Each time that its last day was brought forward, the newest first: on, before, after, reason"),
            list[dict[str, str]],
            where=API,
        ),
        Column(
            "withdrawals",
            _("Each draft that was withdrawn, the newest first: number, on, sha256, reason"),
            list[dict[str, int | str]],
            where=API,
        ),
        Column("reason", _("Why it was last corrected"), where=DATA),
        Column(
            "details_url", _("The exact text (JSON), for verification"), Address, lambda one: one.details_url, where=API
        ),
    ),
    url=lambda one: one.get_absolute_url() if one.is_public else one.address("workbench"),
    searched=("title", "aliases", "summary", "isbn", "authors__name", "authors__short_name"),
    filters=(Filter("phase", _("Phase"), Phase.choices), Filter("kind", _("Kind of document"), Genre.choices)),
    orders=(Order(_("The newest first"), ("-issued_at", "-pk")), Order(_("By title"), ("title",), "title")),
    buttons=(Way(_("Begin a document"), "drafting:begin", policies.can_keep_documents),),
    programs=ForPrograms("document", "A text that institutions write together, draft after draft."),
)

DRAFTS = PublicList(
    name="drafts",
    route="borradores",
    title=_("Drafts of documents"),
    lede=_("Each draft as it was issued, with what changed since the one before."),
    rows=queries.public_drafts,
    place="document__jurisdiction",
    columns=(
        Column("document", _("Its document (urn)"), value=lambda one: one.document.urn),
        Column("number", _("Number"), int),
        Column("title", _("Title")),
        Column("changes", _("What changed")),
        Column("issued_at", _("When it was issued"), datetime),
        Column("is_final", _("Final version"), bool),
        Column("approved_by", _("Approved by")),
        Column("approved_on", _("Day of the approval"), date | None),
        Column("text_url", _("The exact text (JSON), for verification"), Address),
        Column("sha256", _("SHA-256 of that JSON")),
        Column("ease", _("Ease of reading on the INFLESZ scale; null for a text that is too short"), float | None),
    ),
    programs=ForPrograms("draft", "The whole text of a document at one time.", chain=lambda one: one.document.urn),
)
