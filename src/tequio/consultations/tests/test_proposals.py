"""Proposing, supporting, merging and answering, by their actions and in their pages."""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from tequio.consultations.models import Consultation
from tequio.consultations.proposals import actions, queries, tasks
from tequio.consultations.proposals.models import Participant, Proposal
from tequio.consultations.queries import list_unanswered
from tequio.consultations.tests import worlds_proposals as worlds
from tequio.consultations.tests.worlds_proposals import STRANGER, TITLE, again, propose, support
from tequio.contributions import actions as contributions
from tequio.contributions import queries as said
from tequio.files.tests import makers
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.questionnaires.models import Rules
from tequio.tracking.tests import worlds as tracking
from tests.chance import dice

pytestmark = pytest.mark.usefixtures("that_day")


@pytest.fixture
def call(world: SimpleNamespace, at: datetime) -> Consultation:
    return worlds.open_call(world, at)


def address(name: str, proposal: Proposal) -> str:
    return reverse(f"consultations:{name}", args=["nl", proposal.public_id])


@pytest.mark.slow
@pytest.mark.postgres
def test_a_stranger_sees_what_is_alike_proposes_and_gets_a_private_link(
    call: Any, client: Client, at: datetime
) -> None:
    propose(call, at)
    propose(call, at, "Más camiones de noche")
    first = client.get(call.address("propose"), {"que": "ALUMBRAR el parque"}).text
    assert TITLE in first
    assert "camiones" not in first

    sent = client.post(call.address("propose"), {"title": " <b>Bancas</b> ", "sex": "women"}, follow=True)

    made = again(call.proposals.get(number=3))
    assert (made.title, made.origin, made.words.due_on is not None) == ("<b>Bancas</b>", "web", True)
    assert made.get_absolute_url() in sent.text
    assert "<b>" not in client.get(made.get_absolute_url()).text
    assert queries.count_participants(call)["counts"]["sex"] == {"women": 1}


@pytest.mark.postgres
def test_what_is_refused_keeps_its_words(world: Any, call: Any, client: Client, at: datetime) -> None:
    contributions.change_rules(
        jurisdiction=world.jurisdiction, answer_days=10, most_per_hour=2, mail_days=30, actor=world.coordination, at=at
    )
    url, typed = call.address("propose"), {"title": "Bancas", "text": "A la sombra."}
    trapped = client.post(url, typed | {"website": "x"})
    long = client.post(url, typed | {"text": "A la sombra." * 300})
    assert client.post(url, typed).status_code == 302
    flooded = client.post(url, typed)
    worlds.close(world, call, at)
    late = client.post(url, typed)

    answers = (trapped, long, flooded, late)
    assert [one.status_code for one in answers] == [422, 422, 429, 403]
    assert all("A la sombra." in one.text for one in answers)
    assert call.proposals.count() == 1


@pytest.mark.postgres
def test_each_origin_is_told_and_the_core_has_its_list(world: Any, call: Any, client_of: Any, at: datetime) -> None:
    typed = {"origin": "paper", "title": "Banquetas", "files": tracking.text_file("Un croquis.")}
    assert client_of(world.coordination).post(call.address("enter_proposal"), typed).status_code == 302
    paper = again(call.proposals.get())
    own, _token = propose(call, at, "Huertos", actor=world.civil_society)
    core, _token = propose(call, at, "Contraloría vecinal", actor=world.civil_society, is_of_core=True)

    assert [one.origin for one in (paper, own, core)] == ["paper", "organisation", "core"]
    words = paper.words
    assert (words.entered_by, words.office, words.files.count()) == (world.coordination.office, None, 1)
    projects = client_of(None).get(reverse("consultations:projects", args=["nl"])).text
    assert ("Contraloría vecinal" in projects, "Huertos" in projects) == (True, False)
    for actor, more in ((world.liaison, {"is_of_core": True}), (world.coordination, {})):
        with pytest.raises(Denied):
            propose(call, at, actor=actor, **more)
    with pytest.raises(Refused):
        worlds.type_in(world, call, at, organisation=world.institutions.culture)


def test_a_browser_and_an_account_support_once_and_take_it_back(
    world: Any, call: Any, client_of: Any, at: datetime
) -> None:
    made, _token = propose(call, at)
    browser = client_of(None)
    for client in (browser, browser, client_of(world.citizen), client_of(world.citizen)):
        client.post(address("support_proposal", made), {"sex": "men"})
    browser.force_login(world.liaison.user)
    browser.post(address("support_proposal", made))
    assert client_of(None).post(address("support_proposal", made), {"website": "x"}).status_code == 422
    assert again(made).supports == 2

    browser.post(address("unsupport_proposal", made))

    assert again(made).supports == 1
    assert queries.count_participants(call)["counts"]["sex"] == {"men": 1}


@pytest.mark.slow
def test_one_connection_cannot_flood_a_proposal(call: Any, at: datetime) -> None:
    made, _token = propose(call, at)

    answers = [Client().post(address("support_proposal", made)).status_code for _try in range(12)]

    assert (answers.count(429), again(made).supports) == (2, 10)


@pytest.mark.slow
def test_few_supports_show_in_no_number_and_in_no_order(call: Any, client: Client, at: datetime) -> None:
    for title, people in (("Uno", 1), ("Cuatro", 4), ("Cinco", 5)):
        support(propose(call, at, title)[0], range(people), at)

    rows = client.get(call.address("call_proposals_json")).json()["records"]

    assert [(one["title"], one["supports"]) for one in rows] == [("Cinco", 5), ("Uno", None), ("Cuatro", None)]
    Rules.objects.create(jurisdiction=call.jurisdiction, least=6)
    rows = client.get(call.address("call_proposals_json")).json()["records"]
    assert [(one["number"], one["supports"]) for one in rows] == [(1, None), (2, None), (3, None)]


@pytest.mark.slow
@pytest.mark.postgres
def test_no_order_of_merging_and_undoing_loses_or_doubles_a_support(world: Any, call: Any, at: datetime) -> None:
    chance, by = dice(20), {"actor": world.coordination, "at": at}
    made = [propose(call, at)[0] for _one in range(5)]
    given: list[set[int]] = [set() for _one in made]
    parent: dict[int, int] = {}

    def lead(one: int) -> int:
        return lead(parent[one]) if one in parent else one

    for _step in range(120):
        one, other, person = chance.randrange(5), chance.randrange(5), chance.randrange(6)
        family = [each for each in range(5) if lead(each) == lead(one)]
        verb = chance.choice(["support", "support", "withdraw", "merge", "merge", "undo"])
        if verb == "merge" and one != other and not {one, other} & set(parent):
            actions.merge_proposal(proposal=made[one], kept=made[other], **by)
            parent[one] = other
        elif verb == "undo":
            actions.separate_proposal(proposal=made[one], **by)
            parent.pop(one, None)
        elif verb == "support":
            support(made[one], [person], at)
            given[lead(one)] |= set() if any(person in given[each] for each in family) else {person}
        elif verb == "withdraw":
            support(made[one], [person], at, is_given=False)
            for each in family:
                given[each].discard(person)
        counted = [len({who for each in range(5) if lead(each) == top for who in given[each]}) for top in range(5)]
        assert list(call.proposals.values_list("supports", flat=True)) == counted


@pytest.mark.postgres
def test_a_merged_one_leads_to_the_other_and_shares_its_answer(
    world: Any, call: Any, client_of: Any, at: datetime
) -> None:
    kept, twin, apart = (propose(call, at, title)[0] for title in (TITLE, "Luz en los parques", "Bancas"))
    staff = client_of(world.coordination)
    assert [staff.post(address("merge_proposal", twin), {"kept": n}).status_code for n in (2, 9, 1)] == [422, 422, 302]
    assert staff.post(address("merge_proposal", kept), {"kept": 2}).status_code == 422
    assert kept.get_absolute_url() in client_of(None).get(twin.get_absolute_url()).text
    assert len(list_unanswered(world.jurisdiction, at, call)) == 3

    staff.post(address("answer_proposal", kept), {"ruling": "viable", "text": "Se hará en julio."})

    assert "Se hará en julio." in client_of(None).get(twin.get_absolute_url()).text
    assert [one.url for one in list_unanswered(world.jurisdiction, at, call)] == [apart.get_absolute_url()]
    waiting = client_of(None).get(call.address("call_proposals_json"), {"standing": "waiting"}).json()["records"]
    assert [one["title"] for one in waiting] == ["Bancas"]


def test_an_answer_names_the_commitment_that_it_became(db: None, client: Client, at: datetime) -> None:
    world = tracking.nuevo_leon(at)
    made, _token = propose(worlds.open_call(world, at), at)
    answer = {"proposal": made, "text": "Entra.", "commitment": world.lab, "actor": world.coordination, "at": at}
    with pytest.raises(Refused):
        actions.answer_proposal(ruling="not-viable", **answer)

    actions.answer_proposal(ruling="viable", **answer)

    assert world.lab.get_absolute_url() in client.get(made.get_absolute_url()).text
    told = client.get(f"/api/v1/citizen-proposals/{made.public_id}").json()
    assert (told["commitment"], told["ruling"], told["standing"]) == (world.lab.urn, "viable", "committed")


@pytest.mark.slow
@pytest.mark.parametrize("how", ["hidden", "erased"])
def test_what_is_hidden_or_erased_is_nowhere(world: Any, call: Any, client: Client, at: datetime, how: str) -> None:
    made, token = propose(call, at, "Secreto a voces", text="Secreto mayor.")
    kept, _token = propose(call, at)
    committee = worlds.seat(world, call, at)
    worlds.document(made, token, at)
    actions.merge_proposal(proposal=made, kept=kept, actor=world.coordination, at=at)
    if how == "hidden":
        contributions.hide_contribution(contribution=made.words, reason="spam", actor=world.coordination, at=at)
    else:
        contributions.erase_contribution(contribution=made.words, token=token, keeps_text=False, actor=STRANGER, at=at)

    pages = [one.get_absolute_url() for one in (made, kept, call, committee)]
    pages += [
        address("dossier", made),
        call.address("call_proposals_csv"),
        "/api/v1/citizen-proposals",
        "/nl/propuestas/",
    ]
    for url in [*pages, f"{call.address('propose')}?que=voces"]:
        answer = client.get(url)
        assert answer.status_code == 200
        assert not any(word in answer.getvalue().decode() for word in ("Secreto", "Lámparas")), url
    assert hasattr(again(made), "dossier") == (how == "hidden")
    assert "Secreto" not in str(said.find_thing(made.urn))


@pytest.mark.postgres
def test_supports_stand_still_after_the_last_day_and_their_marks_go(call: Any, at: datetime) -> None:
    made, _token = propose(call, at)
    support(made, "a", at)
    for is_given in (True, False):
        with pytest.raises(Denied):
            support(made, "a", at + timedelta(days=31), is_given=is_given)

    known = []
    for days in (120, 121):
        with clock.frozen(at + timedelta(days=days)):
            tasks.forget_old_supporters.call()
        known.append(Participant.objects.filter(key__isnull=False).count())

    assert (known, again(made).supports) == ([1, 0], 1)


@pytest.mark.slow
def test_more_proposals_cost_no_more_queries(world: Any, call: Any, client: Client, at: datetime) -> None:
    kept, _token = propose(call, at)
    urls = [
        call.address("call_proposals"),
        call.get_absolute_url(),
        kept.get_absolute_url(),
        "/api/v1/citizen-proposals",
    ]
    costs = []
    for count in (1, 4):
        for _one in range(count):
            made = propose(call, at, actor=world.civil_society)[0]
            actions.merge_proposal(proposal=made, kept=kept, actor=world.coordination, at=at)
            actions.answer_proposal(proposal=made, ruling="viable", text="Sí.", actor=world.coordination, at=at)
            propose(call, at)
        with CaptureQueriesContext(connection) as seen:
            assert {client.get(url).status_code for url in urls} == {200}
        costs.append(len(seen))

    assert costs[1] <= costs[0]


@pytest.mark.postgres
def test_a_picture_comes_with_the_consent_of_the_people_in_it(call: Any, client: Client) -> None:
    def send(**more: str) -> Any:
        picture = makers.upload("parque.jpg", makers.picture())
        return client.post(call.address("propose"), {"title": "Bancas", "files": [picture], **more})

    assert list(send().context["form"].errors) == ["consent"]
    assert send(consent="given").status_code == 302
    assert Proposal.objects.get().contribution.files.get().file.consent == "given"


@pytest.mark.parametrize("rest", ["support", "merge", "absorb", "close"])
def test_its_author_edits_it_until_something_rests_on_it(
    world: Any, call: Any, client: Client, at: datetime, rest: str
) -> None:
    (made, token), (other, _token) = propose(call, at, "Más trasnporte"), propose(call, at)
    url, by = reverse("contributions:edit", args=[token, made.words.public_id]), {"actor": world.coordination, "at": at}
    assert client.get(url).context["form"]["title"].value() == "Más trasnporte"
    assert client.post(url, {"title": "a" * 141}).status_code == 422
    assert client.post(url, {"title": "Más transporte", "text": "De noche."}).status_code == 302
    assert (again(made).title, again(made).text) == ("Más transporte", "De noche.")
    assert "Texto editado" in client.get(made.get_absolute_url()).text

    if rest == "support":
        support(made, [1], at)
    elif rest == "close":
        worlds.close(world, call, at)
    else:
        actions.merge_proposal(
            proposal=made if rest == "merge" else other, kept=other if rest == "merge" else made, **by
        )

    assert client.get(url).status_code == 403
