"""Juries, for programs."""

from __future__ import annotations

from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.practices.juries import queries
from tequio.practices.juries.vocab import Stage
from tequio.web.lists import Column, ForPrograms, PublicList, Urn


def _tell_part(name: str, heading: Any, kind: Any) -> Column:
    return Column(name, heading, kind, lambda one: queries.describe_jury(one)[name])


JURIES = PublicList(
    name="juries",
    route="jurados",
    title=_("Juries"),
    lede=_("Which institutions judge a call, by which rubric, and how far they have come."),
    place="call__jurisdiction",
    rows=queries.public_juries,
    columns=(
        _tell_part("call", _("Call that it judges (urn)"), Urn),
        Column("stage", _("How it stands"), Stage),
        _tell_part("rules", _("Rules of the jury"), dict[str, Any]),
        _tell_part("seats", _("Who judges"), list[dict[str, Any]]),
        _tell_part("rubric", _("Rubric"), dict[str, Any] | None),
        _tell_part("amendments", _("Changes since the list was published"), list[dict[str, str]]),
        Column("scores_sha256", _("SHA-256 of the file of scores; empty until the ruling")),
    ),
    programs=ForPrograms("jury", "The jury of a call for practices."),
)
