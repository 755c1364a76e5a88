"""A published commitment is amended in the open…"""

from __future__ import annotations

import json
from datetime import date
from decimal import Decimal
from fractions import Fraction

import pytest
from django.db import connection
from django.urls import reverse
from django.utils import translation

from tequio.kit import approval
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Denied, Refused
from tequio.plans import actions, policies, queries
from tequio.plans.actions._amendment_effects import _fit_weights
from tequio.plans.models import Commitment, FormRules, Milestone, Party, Publication
from tequio.plans.tests import worlds
from tequio.record.queries import entries_of

pytestmark = pytest.mark.postgres

NEW = {"title": "Taller con vecinas", "end": date(2024, 3, 1), "precision": "month"}


@pytest.fixture(autouse=True)
def english():
    with translation.override("en"):
        yield


def amend(world, at, kind, start="", *, of=None, **more):
    whole = of or world.lab
    leaf = Milestone.with_dropped.get(commitment=whole, title__startswith=start) if start else None
    said = {"reason": "Lo pidió la mesa.", "actor": world.coordination, "at": at} | more
    return actions.amend_commitment(commitment=whole, kind=kind, milestone=leaf, **said)


def weigh(world, at, *weights):
    urns = [leaf.urn for leaf in world.lab.milestones.all()]
    return amend(world, at, "reweigh", weights=dict(zip(urns, (one and Decimal(one) for one in weights), strict=True)))


def weights_of(whole):
    return [leaf.weight for leaf in Milestone.objects.filter(commitment=whole)]


def text_of(whole):
    return json.loads(whole.publications.latest("number").document)


def ask_for(world, rule):
    FormRules.objects.filter(jurisdiction=world.jurisdiction).update(amendments=rule)


def test_by_one_more_milestone_under_the_heading_of_its_neighbour(world, at):
    said = NEW | {"means": "Lista\nFotos", "name": world.institutions.participation.name}
    made = amend(world, at, "add", "Convenios", steps=[said], reference="Sesión 4")
    before, new = list(Milestone.objects.filter(commitment=world.lab))[2:4]
    assert (new.title, new.ends_on, new.group, new.weight) == (NEW["title"], date(2024, 3, 31), before.group, None)
    assert [one.text for one in new.means.all()] == ["Lista", "Fotos"]
    assert new.parties.get().institution == world.institutions.participation
    fact, version = entries_of(world.lab.urn).first().stated, world.lab.publications.latest("number")
    assert (fact.type, fact.data["text"], fact.data["number"]) == ("plans.commitment-amended", version.sha256, 2)
    assert (fact.data["why"], fact.data["reference"]) == (hash_text("Lo pidió la mesa."), hash_text("Sesión 4"))
    assert text_of(world.lab)["amendments"] == [made.changes]
    assert (made.changes["added"], len(made.changes["late"]), made.version) == ([new.urn], 2, 2)
    assert Commitment.objects.get(pk=world.lab.pk).is_published


def test_and_weights_keep_their_proportions_and_their_sum(world, at):
    weigh(world, at, 40, 10, 10, 10, 10, 10, 10)
    amend(world, at, "drop", "Reglas")
    assert sorted(weights_of(world.lab)) == [Decimal("16.666")] * 2 + [Decimal("16.667")] * 4
    amend(world, at, "restore", "Reglas")
    assert weights_of(world.lab) == [40, 10, 10, 10, 10, 10, 10]
    amend(world, at, "split", "Reglas", steps=[{"title": "Borrador"}, {"title": "Firma"}])
    assert weights_of(world.lab) == [20, 20, 10, 10, 10, 10, 10, 10]
    amend(world, at, "add", "Firma", steps=[NEW])
    assert (weights_of(world.lab)[2], sum(weights_of(world.lab))) == (Decimal("11.111"), 100)
    assert _fit_weights({1: Fraction(1, 10**6), 2: Fraction(100)}) == {1: Decimal("0.001"), 2: Decimal("99.999")}


def test_by_parts_that_inherit_who_answers_and_gain_no_time(world, at):
    with pytest.raises(Refused, match="No part can end after"):
        amend(world, at, "split", "Directorio", steps=[NEW, NEW])
    with pytest.raises(Refused, match="two parts"):
        amend(world, at, "split", "Directorio", steps=[{"title": "Uno"}])
    old = worlds.milestone(world.lab, "Directorio")
    actions.save_shares(
        commitment=world.lab,
        rows=[{"name": "Norte", "milestones": [old]}],
        revision=None,
        reason="Se sumó.",
        actor=world.coordination,
        at=at,
    )
    with pytest.raises(Denied, match="only milestone of a party"):
        amend(world, at, "drop", "Directorio")
    amend(world, at, "split", "Directorio", steps=[{"title": "Uno", "end": date(2023, 2, 9)}, {"title": "Dos"}])
    first, second = world.lab.shares.get().milestones.all()
    assert (first.ends_on, second.ends_on, second.start) == (date(2023, 2, 9), old.ends_on, old.start)
    assert [one.posts.count() for one in first.parties.all()] == [1, 0]
    assert (first.means.count(), second.means.count(), old.means.count()) == (0, 2, 2)
    assert (Party.objects.filter(milestone=old).count(), Party.with_dropped.filter(milestone=old).count()) == (0, 2)


@pytest.mark.parametrize(
    ("weights", "says"),
    [
        ([50, 10, 10, 10, 10, 10, 10], "add up to 110"),
        ([100, *[None] * 6], "to each"),
        ([0, 50, 10, 10, 10, 10, 10], "greater than 0"),
        ([None] * 7, "already"),
    ],
)
def test_but_not_by_weights_that_do_not_hold(world, at, weights, says):
    with pytest.raises(Refused, match=says):
        weigh(world, at, *weights)


def test_only_by_the_coordination_with_a_reason_and_never_to_nothing(world, at):
    with pytest.raises(Denied, match="Only the coordination"):
        amend(world, at, "drop", "Reglas", actor=world.liaison)
    with pytest.raises(Refused, match="Say why"):
        amend(world, at, "drop", "Reglas", reason=" ")
    with pytest.raises(Refused, match="by when"):
        amend(world, at, "add", "Reglas", steps=[{"title": "Sin fecha"}])
    for label in ("1.1", "1.2"):
        amend(world, at, "drop", f"Actividad {label}", of=world.sheet)
    for label, says in (("1.3", "add another one first"), ("1.1", "nobody owes it")):
        with pytest.raises(Denied, match=says):
            amend(world, at, "drop", f"Actividad {label}", of=world.sheet)


def test_and_a_dropped_milestone_outlives_its_headings(world, at):
    by = {"revision": None, "reason": "Sobra.", "actor": world.coordination, "at": at}
    leaf = worlds.milestone(world.lab, "Informe")
    for start in ("Informe", "Convocatoria"):
        amend(world, at, "drop", start)
    actions.remove_objective(objective=leaf.objective, **by)
    actions.remove_group(group=worlds.milestone(world.lab, "Reglas").group, **by)
    assert Milestone.with_dropped.filter(commitment=world.lab).count() == 7


def test_naming_the_session_where_the_place_asks_for_it(world, at):
    ask_for(world, "cited")
    with pytest.raises(Refused, match="which session"):
        amend(world, at, "drop", "Reglas")
    assert amend(world, at, "drop", "Reglas", reference="Sesión 9").state == "in-force"


@pytest.mark.parametrize(("rule", "is_withdrawn"), [("cited", False), ("voted", False), ("voted", True)])
def test_and_there_no_correction_puts_off_its_end(world, at, rule, is_withdrawn):
    by = {"commitment": world.lab, "reason": "Una errata.", "actor": world.coordination, "at": at}
    ask_for(world, rule)
    if is_withdrawn:
        actions.withdraw_commitment(**by)
    with pytest.raises(Refused, match="only a session can give"):
        actions.edit_section(key="period", values={"end": date(2030, 1, 1)}, revision=None, **by)
    assert Commitment.objects.get(pk=world.lab.pk).end == world.lab.end
    assert actions.edit_section(key="period", values={"start": date(2022, 1, 1)}, revision=None, **by).start.month == 1


def test_after_the_vote_where_the_place_asks_for_that(world, at, monkeypatch):
    ask_for(world, "voted")
    by = {"actor": world.coordination, "at": at}
    drop, again, weights = *(amend(world, at, "drop", "Reglas") for _n in range(2)), weigh(world, at, 40, *[10] * 6)
    assert (drop.state, world.lab.milestones.count(), world.lab.publications.count()) == ("waiting", 7, 1)
    with pytest.raises(Denied, match="No session has voted"):
        actions.enact_amendment(amendment=drop, **by)
    monkeypatch.setattr(approval.approvals, "ask", lambda _urn: [[approval.Approval("Sesión 9", "", "", at.date())]])
    assert actions.enact_amendment(amendment=drop, **by).reference == "Sesión 9"
    assert world.lab.milestones.count() == 6
    for stale, says in ((drop, "no longer waits"), (again, "nobody owes it"), (weights, "changed since")):
        with pytest.raises(Denied, match=says):
            actions.enact_amendment(amendment=stale, **by)
    assert actions.withdraw_amendment(amendment=again, reason="Repetida.", **by).state == "withdrawn"


def test_and_withdrawing_it_gets_round_neither_the_session_nor_the_headline(world, at):
    by = {"actor": world.coordination, "at": at}
    late = worlds.milestone(world.lab, "Directorio")
    actions.withdraw_commitment(commitment=world.lab, reason="Un momento.", **by)
    ask_for(world, "cited")
    with pytest.raises(Refused, match="only by an amendment"):
        actions.remove_milestone(milestone=late, revision=None, **by)
    ask_for(world, "reason")
    actions.remove_milestone(milestone=late, revision=None, **by)
    back = actions.publish_commitment(commitment=world.lab, reason="De nuevo.", **by)
    assert queries.read_caveat(text_of(back)["amendments"]) == (1, 1, True, False)
    assert [(one.title, one.url) for one in queries.compare_promises(back) if one.is_amended] == [(late.title, "")]
    assert policies.is_frozen(back)


@pytest.mark.parametrize("is_thorough", [False, True])
def test_and_neither_that_nor_a_move_signs_what_was_forged_in_the_database(world, at, is_thorough):
    with connection.cursor() as cursor:
        cursor.execute("UPDATE plans_commitment SET title = 'Otra cosa' WHERE id = %s", [world.lab.pk])
    if is_thorough:
        forged = world.lab.publications.get().document.replace(world.lab.title, "Otra cosa")
        Publication.objects.filter(commitment=world.lab).update(document=forged, sha256=hash_text(forged))
    move = {"start": None, "end": date(2024, 1, 1), "reason": "Más tiempo.", "actor": world.coordination, "at": at}
    with pytest.raises(Refused, match="outside the site"):
        actions.move_milestone(milestone=worlds.milestone(world.lab, "Informe"), **move)
    with pytest.raises(Refused, match="outside the site"):
        amend(world, at, "drop", "Reglas")
    assert world.lab.publications.count() == 1


def test_and_whoever_relaxes_the_rule_for_a_moment_does_so_in_public(world, at, client):
    url, name = reverse("plans:amendment_rule", args=[world.jurisdiction.slug]), "plans.amendment-rule-set"
    client.force_login(world.coordination.user)
    assert client.post(url, {"rule": "voted", "reason": "Lo acordó la mesa."}).status_code == 302
    assert client.post(url, {"rule": "reason", "reason": " "}).status_code == 422
    client.post(reverse("plans:form_rules", args=[world.jurisdiction.slug]), {"amendments": "reason"})
    assert FormRules.objects.get(jurisdiction=world.jurisdiction).amendments == "voted"

    client.post(url, {"rule": "reason", "reason": "No hay quórum."})
    made = amend(world, at, "drop", "Informe")
    client.post(url, {"rule": "voted", "reason": "Ya hay quórum."})

    client.logout()
    shown = client.get(made.get_absolute_url()).text
    assert all(one in shown for one in ("Lo acordó la mesa.", "No hay quórum.", "Ya hay quórum."))
    stated = [one.stated.data for one in entries_of(world.jurisdiction.urn).filter(type=name)]
    assert len(stated) == 3
    assert {"was": "voted", "rule": "reason", "why": hash_text("No hay quórum.")} in stated
