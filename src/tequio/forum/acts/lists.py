"""The public list of acts."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.forum.acts import queries
from tequio.forum.acts.models import Act
from tequio.forum.acts.vocab import ActKind
from tequio.kit.canonical import hash_text
from tequio.web.lists import API, DATA, FILES, PAGE, Address, Badge, Column, Filter, ForPrograms, Order, PublicList, Urn
from tequio.web.ways import Link


def _is_signed(act: Act) -> bool:
    return act.instrument is None or act.instrument.completed_at is not None


def _signing_badge(act: Any) -> Badge:
    if act.instrument is None:
        return Badge(pgettext_lazy("act", "Signed on paper"), "done")
    if not _is_signed(act):
        return Badge(_("Signatures are missing"))
    return (
        Badge(_("Closed without all signatures"))
        if act.lacks_signature
        else Badge(pgettext_lazy("act", "Signed"), "done")
    )


def _hash_paper(act: Act) -> str:
    return act.original.original_id if act.original else act.instrument.sha256 if act.instrument else ""


def _describe_addenda(act: Act) -> list[dict[str, Any]]:
    return [
        {"number": one.number, "sha256": hash_text(one.text), "paper": one.instrument.sha256 if one.instrument else ""}
        for one in act.addenda.all()
    ]


def _link_body(act: Act) -> Link:
    return Link(act.session.body, act.session.body.get_absolute_url())


ACTS = PublicList(
    name="acts",
    route="actas",
    title=pgettext_lazy("act", "Minutes of sessions"),
    lede=_("What each body did and agreed in each session, as it was approved and signed."),
    empty=_("The minutes of each session will be here once its body has approved them."),
    rows=queries.listed_acts,
    place="session__body__jurisdiction",
    columns=(
        Column("act", _("Permanent name"), Urn, lambda one: one.urn, where=FILES),
        Column("title", pgettext_lazy("act", "Minutes"), is_title=True),
        Column("kind", _("What kind of minutes they are"), ActKind, where=DATA),
        Column(
            "body", pgettext_lazy("act", "Body"), str, lambda one: one.session.body.name, _link_body, where=PAGE | FILES
        ),
        Column("body", _("Its body (urn)"), Urn, lambda one: one.session.body.urn, where=API),
        Column("session", _("Its session (urn)"), Urn, lambda one: one.session.urn, where=DATA),
        Column("held_on", _("Day of the session"), date, lambda one: one.jurisdiction.day_of(one.session.starts_at)),
        Column("frozen_at", _("Since when it is public and changes no more"), datetime, where=DATA),
        Column(
            "is_signed",
            _("Signatures"),
            bool,
            _is_signed,
            _signing_badge,
            _("Whether its signature sheet is closed"),
            PAGE | FILES,
        ),
        Column("addenda", pgettext_lazy("act", "Addenda"), int, lambda one: len(one.addenda.all()), where=PAGE | FILES),
        Column(
            "addenda", _("Each addendum: number, sha256, paper"), list[dict[str, Any]], _describe_addenda, where=API
        ),
        Column("sha256", _("SHA-256 of its text"), where=DATA),
        Column("paper", _("SHA-256 of the paper that is signed"), str, _hash_paper, where=DATA),
        Column(
            "package_url",
            _("Its package, with annexes and proof"),
            Address,
            lambda one: one.address("act_package"),
            where=API,
        ),
    ),
    url=lambda one: one.get_absolute_url(),
    searched=("title", "public_id", "session__body__name", "session__body__short_name", "searched"),
    filters=(Filter("kind", _("What kind of minutes they are"), ActKind.choices),),
    orders=(
        Order(_("The newest first"), ("-session__starts_at",)),
        Order(_("The oldest first"), ("session__starts_at",), "oldest"),
    ),
    programs=ForPrograms(
        "act", "The act of a session, frozen. Its text is at its `url`, with `.json` for the last slash."
    ),
)
