"""Networks of agents of change and whom they approached, for programs: named only if they joined (R191)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from ninja import Field, P, PathEx, Query, Router, Schema

from tequio.people.lists import APPROACHES
from tequio.people.models import AgentNetwork
from tequio.people.queries import results_in
from tequio.people.vocab import OutreachResult
from tequio.record import queries as record
from tequio.web.api import (
    ID,
    ONE_ID,
    Listed,
    OfPlace,
    Paging,
    Thing,
    filter_rows,
    newest_by_subject,
    page_by_id,
    thing_fields,
)
from tequio.web.api.lists import add_list

router = Router(tags=["people"])


class ResultOut(Schema):
    """How many organisations answered in one way."""

    result: OutreachResult = Field(description="What came of it")
    count: int = Field(description="Of how many organisations")


class NetworkOut(Thing):
    """A network through which more organisations are brought in."""

    jurisdiction: str = Field(description="Its place (urn)")
    name: str = Field(description="Its name")
    strategy: str = Field(description="Strategy to involve more organisations")
    results: list[ResultOut] = Field(description="What came of its approaches")


class OfNetwork(Paging):
    """Through which network."""

    network: str = Field("", pattern=ONE_ID, description="Only through the network of this id")


@router.get("/networks", response=Listed[NetworkOut], summary="Networks", url_name="networks")
def networks(request: HttpRequest, response: HttpResponse, asked: Query[OfPlace]) -> Any:
    """List the networks of agents of change with their strategies."""
    found = filter_rows(_all_networks(), asked, jurisdiction="jurisdiction__public_id")
    return page_by_id(request, response, found, asked, lambda rows: _describe_networks(request, rows))


@router.get("/networks/{id}", response=NetworkOut, summary="One network", url_name="network")
def network(request: HttpRequest, id: PathEx[str, P(pattern=ID)]) -> Any:
    """Give one network."""
    return _describe_networks(request, [get_object_or_404(_all_networks(), public_id=id)])[0]


add_list(router, APPROACHES, "result", asks=OfNetwork, network="network__public_id")


def _all_networks() -> QuerySet[AgentNetwork]:
    return AgentNetwork.objects.select_related("jurisdiction")


def _describe_networks(request: HttpRequest, rows: Sequence[AgentNetwork]) -> list[NetworkOut]:
    told = newest_by_subject(request, record.newest_of(one.jurisdiction.urn for one in rows))
    counted = results_in(rows)
    return [
        NetworkOut(
            **thing_fields(request, one, told, chain=one.jurisdiction.urn),
            jurisdiction=one.jurisdiction.urn,
            name=one.name,
            strategy=one.strategy,
            results=[
                ResultOut(result=code, count=counted[one.pk][code]) for code in OutreachResult if counted[one.pk][code]
            ],
        )
        for one in rows
    ]
