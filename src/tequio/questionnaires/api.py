"""Questionnaires and their public answers, for programs: published versions, and what institutions sent openly."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Annotated, Any

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from ninja import Field, P, PathEx, Query, Router, Schema

from tequio.questionnaires import queries
from tequio.questionnaires.lists import QUESTIONNAIRES
from tequio.questionnaires.models import Response
from tequio.questionnaires.results import api as results
from tequio.questionnaires.vocab import Kind, State
from tequio.record import queries as record
from tequio.web.api import (
    ID,
    ONE_ID,
    Listed,
    Newest,
    Paging,
    Thing,
    code_schema,
    filter_rows,
    newest_by_subject,
    page_by_id,
    thing_fields,
)
from tequio.web.api.lists import add_list

router = Router(tags=["questionnaires"])
ROUTERS = (
    router,
    results.router,
)
_Kind = Annotated[Kind, code_schema(Kind)]
_State = Annotated[State, code_schema(State)]


class AnsweredOut(Schema):
    """One answer."""

    code: str = Field(description="Code of the question, the same in every version")
    question: str = Field(description="The question as it was asked here")
    kind: _Kind = Field(description="What it takes")
    value: Any = Field(description="The answer as data: codes of choices, days in ISO 8601, numbers as text")


class ResponseOut(Thing):
    """What an institution answered, where answers are public."""

    questionnaire: str = Field(description="To which questionnaire (urn)")
    version: int = Field(description="To which of its versions")
    institution: str = Field(description="Who answered (urn)")
    submitted_at: datetime = Field(description="When it was sent (UTC)")
    sha256: str = Field(description="Fingerprint that the record cites")
    corrects: str = Field(description="The earlier response in whose place it counts (urn), if any")
    reason: str = Field(description="Why it corrects that one")
    answers: list[AnsweredOut] = Field(description="What it says")
    document: dict[str, Any] = Field(description="The same as one text; canonical, it has that hash")


class Responses(Paging):
    """Which responses."""

    questionnaire: str = Field("", pattern=ONE_ID, description="Only to the questionnaire of this id")
    institution: str = Field("", pattern=ONE_ID, description="Only of the institution of this id")


add_list(router, QUESTIONNAIRES)


@router.get("/responses", response=Listed[ResponseOut], summary="Answers", url_name="responses")
def responses(request: HttpRequest, response: HttpResponse, asked: Query[Responses]) -> Any:
    """List what institutions answered to questionnaires whose answers are public."""
    where = {"questionnaire": "version__questionnaire__public_id", "institution": "institution__public_id"}
    found = filter_rows(_public_responses(), asked, **where)
    return page_by_id(request, response, found, asked, lambda rows: _describe_responses(request, rows))


@router.get("/responses/{id}", response=ResponseOut, summary="One of them", url_name="response")
def response(request: HttpRequest, id: PathEx[str, P(pattern=ID)]) -> Any:
    """Give what one institution answered."""
    return _describe_responses(request, [get_object_or_404(_public_responses(), public_id=id)])[0]


def _public_responses() -> QuerySet[Response]:
    found = Response.objects.open_to_all().exclude(version__questionnaire__state=State.DRAFT)
    return queries.with_answers(found.select_related("corrects"))


def _describe_responses(request: HttpRequest, rows: Sequence[Response]) -> list[ResponseOut]:
    told = newest_by_subject(request, record.newest_of(one.version.questionnaire.urn for one in rows))
    texts = queries.response_texts(one.pk for one in rows)
    return [
        ResponseOut(
            **_name_response(request, one, told),
            institution=one.institution.urn if one.institution else "",
            submitted_at=one.submitted_at or one.started_at,
            sha256=one.sha256,
            corrects=one.corrects.urn if one.corrects else "",
            reason=one.reason,
            document=texts[one.pk],
            answers=[
                AnsweredOut(
                    code=answer.question.code,
                    question=one.question_text(answer.question),
                    kind=Kind(answer.question.kind),
                    value=_numbers_as_text(answer.answer_value),
                )
                for answer in one.answers.all()
            ],
        )
        for one in rows
    ]


def _name_response(request: HttpRequest, one: Response, told: Mapping[str, Newest]) -> dict[str, Any]:
    """Name a response by its questionnaire, whose page and chain tell of it."""
    asked = one.version.questionnaire
    return thing_fields(request, one, told, chain=asked.urn, path=asked.get_absolute_url()) | {
        "questionnaire": asked.urn,
        "version": one.version.number,
    }


def _numbers_as_text(plain: Any) -> Any:
    """Write numbers as text, so that nobody's program rounds them."""
    return plain if plain is None or isinstance(plain, bool | str | list) else str(plain)
