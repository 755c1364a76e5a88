"""A plan's review uses the matrix, its forms carry each point, and a proposal leads to its commitment (R033, R056)."""

from __future__ import annotations

import io
from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

import docx
import pytest
from django.test import Client
from django.urls import reverse

from tequio.contributions import actions as contributions
from tequio.contributions.matrix import actions as matrix
from tequio.contributions.models import Contribution, Point
from tequio.kit.policy import Refused
from tequio.plans import actions, queries
from tequio.plans.models import CitizenProposal
from tequio.plans.papers import comments
from tequio.plans.tests import worlds

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
ONE, TWO = "Que haya un laboratorio de datos.", "Que abra los sábados."
SECRET = "Un borrador que nadie ve"


@pytest.fixture
def world(at: datetime) -> SimpleNamespace:
    """A plan and two commitments, all drafts."""
    made = worlds.drafts(at)
    made.by = {"actor": made.coordination, "at": at}
    made.secret = worlds.lab(made, made.plan, at, title=SECRET)
    return made


def propose(world: Any, thing: Any, text: str) -> Contribution:
    about = {"thing": thing.urn, "jurisdiction": world.jurisdiction, "kind": "proposal", "channel": "table"}
    return contributions.enter_contribution(**about, text=text, **world.by)[0]


def answer(world: Any, point: Point, text: str) -> None:
    contributions.answer_point(point=point, ruling="viable", text=text, **world.by)


def read(url: str) -> str:
    found = Client().get(url)
    assert found.status_code == 200, url
    return found.content.decode()


@pytest.mark.postgres
def test_a_proposal_to_a_plan_leads_to_its_commitment_and_back_and_no_draft_shows(world: Any, at: datetime) -> None:
    review = actions.open_review(thing=world.plan, **world.by)
    said = propose(world, world.plan, ONE)
    answer(world, said.points.get(), "Será un compromiso.")
    assert queries.offer_commitments(world.plan.urn) == []
    later = {"actor": world.coordination, "at": at + timedelta(days=20)}
    actions.publish_plan(plan=world.plan, **later)
    actions.publish_commitment(commitment=world.lab, **later)
    linking = {"thread": said.thread, "points": list(said.points.all()), **later}
    origins = reverse("tracking:origins", args=["nl", world.lab.public_id, world.lab.slug])
    assert origins not in read(world.lab.get_absolute_url())

    assert [one.urn for one in queries.offer_commitments(world.plan.urn)] == [world.lab.urn]
    assert queries.offer_commitments(world.lab.urn) == queries.offer_commitments(world.plan.urn)
    assert queries.offer_commitments(world.secret.urn) == []
    with pytest.raises(Refused):
        matrix.link_outcome(outcome=world.secret.urn, **linking)
    matrix.link_outcome(outcome=world.lab.urn, **linking)

    assert queries.review_address(review) in read(world.plan.get_absolute_url())
    assert said.thread.matrix_url in read(queries.review_address(review))
    for url in (queries.review_address(review), said.thread.matrix_url, said.get_absolute_url()):
        assert world.lab.get_absolute_url() in read(url)
        assert SECRET not in read(url)
    assert origins in read(world.lab.get_absolute_url())
    assert ONE in read(origins)
    assert world.lab.title in str(comments.annex(world.plan))
    contributions.hide_contribution(contribution=said, reason="spam", **later)
    assert origins not in read(world.lab.get_absolute_url())
    assert ONE not in read(origins)


@pytest.mark.postgres
def test_what_a_point_became_is_not_told_once_it_is_not_public(world: Any) -> None:
    review = actions.open_review(thing=world.plan, **world.by)
    other = actions.open_review(thing=world.secret, **world.by)
    said = propose(world, world.plan, ONE)
    matrix.link_outcome(thread=said.thread, points=list(said.points.all()), outcome=world.secret.urn, **world.by)
    assert SECRET in read(queries.review_address(review))

    actions.withdraw_review(review=other, reason="Se mostró por error.", **world.by)

    for url in (queries.review_address(review), said.thread.annex_url, said.thread.matrix_url):
        assert SECRET not in read(url)
        assert world.secret.public_id not in read(url)


def test_the_final_form_carries_each_point_with_the_answer_that_counts(world: Any, at: datetime) -> None:
    actions.publish_plan(plan=world.plan, **world.by)
    actions.open_review(thing=world.lab, **world.by)
    said = propose(world, world.lab, f"{ONE} {TWO}")
    contributions.separate_points(contribution=said, texts=[ONE, TWO], **world.by)
    first, second = said.points.all()
    for point, text in ((first, "Nos equivocamos."), (first, "Habrá uno."), (second, "Desde marzo.")):
        answer(world, point, text)
    actions.publish_commitment(commitment=world.lab, actor=world.coordination, at=at + timedelta(days=20))
    where = world.lab.get_absolute_url()

    paper = docx.Document(io.BytesIO(Client().get(f"{where}ficha.docx").content))
    rows = [[cell.text for cell in row.cells] for table in paper.tables for row in table.rows]
    told = [row for row in rows if ONE in row[-1] or TWO in row[-1]]
    records = Client().get(said.thread.annex_url).json()

    assert [row[0] for row in told] == [said.text, ""], "a form that comes back brings the comment once"
    assert ["Habrá uno." in told[0][-1], "Desde marzo." in told[1][-1]] == [True, True]
    assert "Nos equivocamos." not in str(rows)
    assert [(one["point_text"], one["answer"], one["channel"]) for one in records] == [
        (ONE, "Habrá uno.", "table"),
        (TWO, "Desde marzo.", "table"),
    ]
    sheet = read(f"{where}ficha/")
    assert sheet.index("Habrá uno.") < sheet.index("Desde marzo.") < sheet.index(said.thread.matrix_url)


@pytest.mark.postgres
def test_of_very_many_comments_a_form_carries_the_first_and_says_where_all_are(world: Any, at: datetime) -> None:
    review = actions.open_review(thing=world.plan, **world.by)
    thread = propose(world, world.plan, ONE).thread
    many = (Contribution(thread=thread, kind="comment", text=f"Aporte {n}.", submitted_at=at) for n in range(1, 1010))
    Point.objects.bulk_create(Point(contribution=one) for one in Contribution.objects.bulk_create(many))

    page, paper = read(queries.review_address(review)), str(comments.annex(world.plan))
    first = Client().get(thread.annex_url)
    rest = Client().get(first["Link"].split(">")[0][1:])

    for text, last in ((page, 49), (paper, 199)):
        assert f"Aporte {last}." in text
        assert f"Aporte {last + 1}." not in text
        assert "1010" in text.replace(",", "")
        assert thread.matrix_url in text
    assert (len(first.json()), len(rest.json())) == (1000, 10)


def test_the_proposals_of_an_axis_stand_on_the_same_page(world: Any, at: datetime) -> None:
    actions.publish_plan(plan=world.plan, **world.by)
    axis = worlds.axis(world, world.plan, at)
    CitizenProposal.objects.create(commitment=axis, text=TWO, answer="Se toma.", state="accepted")
    axis = actions.publish_commitment(commitment=axis, approval="Sesión XVIII", **world.by)
    origins = reverse("tracking:origins", args=["nl", axis.public_id, axis.slug])

    assert origins in read(axis.get_absolute_url())
    assert TWO in read(origins)
    assert "Se toma." in read(origins)
