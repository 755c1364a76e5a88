"""The results of questionnaires, for programs: what everybody reads on their page."""

from __future__ import annotations

from decimal import Decimal
from typing import Annotated, Any

from django.http import Http404, HttpRequest
from django.shortcuts import get_object_or_404
from ninja import Field, P, PathEx, Router, Schema

from tequio.people.queries import describe_heard
from tequio.questionnaires.models import Questionnaire
from tequio.questionnaires.results import exports, queries
from tequio.questionnaires.vocab import Kind
from tequio.web.api import ID, code_schema
from tequio.web.api.heard import HeardOut

router = Router(tags=["questionnaires"])


class ResultCellOut(Schema):
    """One answer to a question."""

    code: str = Field(description="Code of the option, or where its band of values begins")
    label: str = Field(description="Its words")
    former_labels: list[str] = Field(description="Its other words in earlier versions, whose answers it counts too")
    count: int | None = Field(description="How many gave it, or put it first in a ranking; null where it is withheld")
    count_low: int = Field(description="The fewest that they can be")
    count_high: int = Field(description="The most that they can be")
    mean_place: Decimal | None = Field(description="In a ranking; whoever left it out put it last. Null if rounded")
    mean_place_low: Decimal | None = Field(description="The best that it can be, where counts are rounded")
    mean_place_high: Decimal | None = Field(description="The worst that it can be, where counts are rounded")
    percent: int | None = Field(description="Of those who answered; null where the rounding leaves it unsure")
    percent_low: int | None = Field(description="The least that the per cent can be")
    percent_high: int | None = Field(description="The most that the per cent can be")


class ResultTableOut(Schema):
    """What was answered to one question, or to one row of a matrix."""

    code: str = Field(description="Code of the question, the same in every version")
    kind: Annotated[Kind, code_schema(Kind)] = Field(description="What it takes")
    text: str = Field(description="The question, as its newest version asks it")
    row: str = Field(description="The words of the row, in a matrix")
    former_texts: list[str] = Field(description="The other words of the question in earlier versions")
    former_rows: list[str] = Field(description="Those of the row")
    row_code: str = Field(description="Its code")
    versions: list[int] = Field(description="The versions whose answers are counted together")
    is_conditional: bool = Field(description="Whether only some were asked")
    answered: int | None = Field(description="How many answered it; null where that is withheld")
    mean: Decimal | None = Field(description="Of a scale or a number, where counts are exact")
    mean_low: Decimal | None = Field(description="The least that a scale's mean can be, where counts are rounded")
    mean_high: Decimal | None = Field(description="The most that it can be")
    cells: list[ResultCellOut] = Field(description="Its answers; none for free texts and files")


class ResultsOut(Schema):
    """The sums of a questionnaire, across its versions."""

    questionnaire: str = Field(description="Of which questionnaire (urn)")
    counted: int = Field(description="How many responses are counted; of people, the newest few may wait")
    received_low: int = Field(description="The fewest responses that there can be, counted or waiting")
    received_high: int = Field(description="The most that there can be")
    on_paper: int | None = Field(description="How many of them came on paper; null where that is withheld")
    rounded_to: int = Field(description="Counts are multiples of this, and less than this from the truth; 1 is exact")
    tables: list[ResultTableOut] = Field(description="In the order of the questions")


@router.get("/questionnaires/{id}/results", response=ResultsOut, summary="Its results", url_name="results")
def results(request: HttpRequest, id: PathEx[str, P(pattern=ID)]) -> Any:
    """Give the sums of a questionnaire whose results are public. Small counts of people are withheld."""
    asked = get_object_or_404(Questionnaire.objects.select_related("jurisdiction"), public_id=id)
    if (told := queries.results_of(asked, None)) is None:
        raise Http404
    return {
        "questionnaire": asked.urn,
        "counted": told.counted,
        "received_low": told.crowd.low if told.crowd else told.counted,
        "received_high": told.crowd.high if told.crowd else told.counted,
        "on_paper": told.on_paper,
        "rounded_to": 1 if told.is_exact else told.least,
        "tables": [_describe_table(one) for one in told.tables],
    }


@router.get("/questionnaires/{id}/heard", response=HeardOut, summary="Who answered it", url_name="questionnaire-heard")
def tell_heard(request: HttpRequest, id: PathEx[str, P(pattern=ID)]) -> Any:
    """Give who answered a questionnaire whose results are public."""
    asked = get_object_or_404(Questionnaire.objects.select_related("jurisdiction"), public_id=id)
    if (told := queries.results_of(asked, None)) is None:
        raise Http404
    return describe_heard({"answers": told.balance})


def _describe_table(table: queries.Table) -> dict[str, Any]:
    cells = [vars(one) | exports.describe_share(one) for one in table.cells]
    return vars(table) | exports.describe_mean(table) | {"cells": cells}
