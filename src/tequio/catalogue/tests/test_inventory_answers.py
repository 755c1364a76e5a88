"""How wanted data stand, who answers for them, and what is found like them."""

from __future__ import annotations

from functools import partial

from tequio.catalogue.inventory import actions, policies, queries, slots
from tequio.catalogue.inventory.models import Want
from tequio.catalogue.tests.test_inventory_keeping import add_holding
from tequio.catalogue.tests.worlds_inventory import want_data
from tequio.catalogue.tests.worlds_rows import (
    AT,
    DAY,
    TODAY,
    add_dataset,
    add_decoys,
    assert_has,
    assert_saved,
    change,
    digest,
    list_facts,
    read_context,
)
from tequio.people.models import Institution
from tests.refusals import denied, refused


def add_want(holding, **more):
    return Want.objects.create(
        jurisdiction=holding.jurisdiction, holding=holding, created_at=AT, **{"institution": holding.institution} | more
    )


def standing_of(want):
    return queries.wants().values_list("standing", flat=True).get(pk=want.pk)


def test_a_want_is_addressed_promised_and_opened(nl):
    add_want(add_holding(nl.culture))
    want, dataset = (
        want_data(nl, AT, institution=None, title="a" * 160, email="vecina@example.org"),
        add_dataset(nl.culture),
    )
    assert_saved(want, title="a" * 160, purpose="Para planear visitas.")
    assert (want.contribution.email, slots.find_answer_page(want.contribution)) == (
        "vecina@example.org",
        f"{want.get_absolute_url()}responder/",
    )
    with denied("Only the coordination"):
        actions.address_want(want=want, institution=nl.culture, **nl.by)
    for wrong in (nl.foreign, Institution(jurisdiction=nl.jurisdiction, is_listed=False)):
        with refused("from this government's directory", "institution"):
            actions.address_want(want=want, institution=wrong, **nl.by_coordination)
    for _twice in range(2):
        actions.address_want(want=want, institution=nl.culture, **nl.by_coordination)
    answer = partial(actions.answer_want, want=want, outcome="will-open", text="a" * 2000, promised_on=TODAY, **nl.by)
    for field, wrong in (
        ("promised_on", TODAY - DAY),
        ("promised_on", None),
        ("text", "a" * 2001),
        ("dataset", dataset),
    ):
        with refused("", field):
            answer(**{field: wrong})
    assert_saved(answer(), outcome="will-open", promised_on=TODAY, office=nl.liaison.office, answered_at=AT)
    assert want.contribution.points.get().ruling == "viable"
    with refused("this government's published datasets", "dataset"):
        answer(outcome="opened", promised_on=None, dataset=add_dataset(nl.foreign))
    want = answer(outcome="opened", promised_on=None, dataset=dataset, text="Ya.")
    (addressed,) = [one for one in list_facts(want) if one.keys() == {"institution"}]
    promised, opened = (one for one in list_facts(want) if one.get("outcome") in ("will-open", "opened"))
    assert (addressed["institution"], promised["promised_on"]) == (nl.culture.urn, "2023-06-12")
    assert_has(opened, dataset=dataset.urn, answer=digest("Ya."))
    for state, standing in (("published", "opened"), ("withdrawn", "taken-back")):
        change(dataset, state=state)
        assert (standing_of(want), bool(policies.can_support_want(nl.citizen, want))) == (
            standing,
            state == "withdrawn",
        )
    assert standing_of(change(want, outcome="")) == "answered"


def test_what_is_hidden_or_withdrawn_has_no_words_and_takes_nothing(nl):
    asked, held = want_data(nl, AT, supports=1), add_want(add_holding(nl.culture, description="Todos."))
    assert_has(list_facts(asked)[-1], institution=nl.culture.urn, contribution=asked.contribution.urn)
    assert (held.purpose, bool(policies.can_address_want(nl.coordination, held))) == ("Todos.", False)
    assert not any(policies.can_answer_want(nl.other_liaison, one) for one in (asked, held))
    assert queries.resolve_inventory([asked.urn])[asked.urn].title != asked.title
    change(asked.contribution, state="hidden")
    change(held.holding, state="withdrawn")
    for one in (asked, held):
        assert (one.title, one.purpose) == ("", "")
        assert not any(
            may(nl.coordination, one)
            for may in (policies.can_support_want, policies.can_address_want, policies.can_answer_want)
        )
    with denied("was hidden"):
        actions.support_want(want=asked, supporter=["browser 1"], **nl.by)
    actions.support_want(want=asked, supporter=["browser 0"], is_given=False, **nl.by)
    assert (queries.shown_wants().count(), queries.wants().get(pk=asked.pk).supports) == (0, 0)


def test_the_want_of_a_line_stands_as_its_line_does(nl):
    line = partial(add_holding, nl.culture)
    made = [add_want(line(), outcome=one) for one in ("", "missing", "cannot")]
    made += [
        add_want(line(dataset=add_dataset(nl.culture, state=one)), dataset=add_dataset(nl.culture))
        for one in ("published", "withdrawn")
    ]
    assert [one.standing for one in queries.wants().order_by("pk")] == [
        "held",
        "held",
        "cannot",
        "opened",
        "taken-back",
    ]
    assert made[-1].opened_as == made[-1].holding.dataset


def test_a_promise_is_owed_by_its_institution_and_its_successor_and_late_after_its_day(nl):
    said = {"outcome": "will-open", "promised_on": TODAY, "office": nl.liaison.office}
    own, other = (add_want(add_holding(one), **said) for one in (nl.merged, nl.institutions.monitoring))
    unasked = add_want(add_holding(nl.culture), institution=None, **said | {"promised_on": TODAY - DAY})
    add_want(add_holding(nl.culture, state="withdrawn"), **said)
    add_want(add_holding(nl.culture), outcome="cannot")
    assert sorted(one.due for one in slots.list_promises(nl.liaison, AT)) == [TODAY - DAY, TODAY]
    assert [read_context(one.get_absolute_url())["want"].is_late for one in (own, unasked)] == [False, True]
    assert queries.find_answering([own.urn, unasked.urn]) == {own.urn: {nl.culture.pk}}
    assert [slots.holds_inventory(one) for one in (nl.jurisdiction, nl.sonora)] == [True, False]
    for one in (own, other, unasked):
        actions.pass_on_want(want=one, bequest=nl.bequest, **nl.by_coordination)
    assert (set(queries.promises_of(nl.other_liaison)), len(list_facts(own))) == ({own, unasked}, 1)


def test_what_is_alike_is_public_here_and_shares_a_third_of_its_words(nl):
    titles = ("Museo y teatro", "Museos, calles, plazas", "Museos, calles, plazas, ríos", "Datos")
    made, held, wanted = (
        [add_dataset(nl.culture, one) for one in titles],
        add_holding(nl.culture),
        add_want(add_holding(nl.culture)),
    )
    add_decoys(nl, title="Museos")
    add_holding(nl.culture, dataset=made[0])
    for body, state in ((nl.foreign, "published"), (nl.culture, "withdrawn")):
        add_holding(body, state=state)
        add_want(add_holding(body, state=state))
    assert queries.find_alike(nl.jurisdiction, "Datos de museos, teatros, cines y foros") == queries.Alike(
        made[:2], [held], [wanted]
    )


def test_its_words_are_edited_only_until_somebody_supports_them(nl):
    fresh, supported = want_data(nl, AT), want_data(nl, AT, title="Otros datos", supports=1)

    assert [bool(slots.find_edit_terms(one.contribution, AT).allowed) for one in (fresh, supported)] == [True, False]
