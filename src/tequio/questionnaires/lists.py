"""The public list of this room."""

from __future__ import annotations

from datetime import datetime
from operator import attrgetter
from typing import Annotated, Any

from django.db.models import Prefetch, QuerySet
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy
from ninja import Field, Schema

from tequio.kit.bounds import Bounds
from tequio.kit.figures import write_amount
from tequio.questionnaires import policies, queries
from tequio.questionnaires.models import Questionnaire, Version
from tequio.questionnaires.vocab import Audience, State
from tequio.web.api import code_schema
from tequio.web.lists import API, DATA, FILES, PAGE, Address, Column, ForPrograms, Order, PublicList, Urn
from tequio.web.ranges import list_bound_columns
from tequio.web.ways import Way


class VersionOut(Schema):
    """The questions as they were published. They never change."""

    number: int = Field(description="Its number: 1 is the first")
    published_at: datetime | None = Field(description="When it was published (UTC)")
    sha256: str = Field(description="Fingerprint that the record cites")
    document: dict[str, Any] = Field(description="Its sections and questions; canonical, they have that hash")


def _all_questionnaires() -> QuerySet[Questionnaire]:
    return queries.with_least(queries.with_counts(Questionnaire.objects.select_related("jurisdiction")))


def _public_questionnaires() -> QuerySet[Questionnaire]:
    return _all_questionnaires().exclude(state=State.DRAFT)


def _with_versions() -> QuerySet[Questionnaire]:
    published = queries.with_questions(Version.objects.filter(published_at__isnull=False).order_by("-number"))
    return _public_questionnaires().prefetch_related(Prefetch("versions", published))


def _tell_received(one: Any) -> int | None:
    """Say how many answered, unless they are a few people."""
    return None if one.audience == Audience.ANYBODY and 0 < one.received < one.ruled_least else int(one.received)


def _bound_received(one: Any) -> Bounds:
    return queries.bound_received(one, one.received, one.ruled_least)


def _say_received(one: Any) -> str:
    return write_amount(_bound_received(one))


def _describe_versions(one: Questionnaire) -> list[VersionOut]:
    return [
        VersionOut(
            number=version.number,
            published_at=version.published_at,
            sha256=version.sha256,
            document=queries.version_text(version),
        )
        for version in one.versions.all()
    ]


QUESTIONNAIRES = PublicList(
    name="questionnaires",
    route="cuestionarios",
    title=_("Questionnaires"),
    lede=_("What is asked here, with what wording, and what institutions answered."),
    empty=_("The coordination writes them; each published version stays as it is."),
    rows=_public_questionnaires,
    every=_all_questionnaires,
    keeps=policies.can_manage_questionnaires,
    columns=(
        Column("questionnaire", _("Permanent name of the questionnaire"), Urn, attrgetter("urn"), where=FILES),
        Column("title", _("Title")),
        Column("purpose", _("What it is for"), where=DATA),
        Column("audience", pgettext_lazy("questionnaire", "Who responds"), Audience),
        Column("state", _("State"), Annotated[State, code_schema(State)], meaning=_("Whether it takes answers")),
        Column("is_public", _("Whether everybody reads what institutions answer"), bool, where=DATA),
        Column("received", _("Answers"), int | None, _tell_received, _say_received, where=PAGE | FILES),
        Column("merged", _("Answers that do not count: merged duplicates, and corrected ones"), int, where=DATA),
        Column(
            "versions", _("Its published versions, the newest first"), list[VersionOut], _describe_versions, where=API
        ),
        Column("url", _("Page"), Address, Questionnaire.get_absolute_url, where=FILES),
        *list_bound_columns("received", _("Answers"), _bound_received),
    ),
    url=Questionnaire.get_absolute_url,
    searched=("title",),
    search_word="q",
    orders=(Order("", ("title",)),),
    buttons=(
        Way(_("Write a questionnaire"), "questionnaires:create", policies.can_manage_questionnaires),
        Way(_("Import an XLSForm"), "questionnaires:bring_xlsform", policies.can_manage_questionnaires),
    ),
    programs=ForPrograms("questionnaire", "A set of typed questions.", rows=_with_versions),
)
