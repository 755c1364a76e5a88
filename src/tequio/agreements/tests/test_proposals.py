"""What a data agreement needs at each step from its template to its end."""

import json
from datetime import timedelta
from functools import partial
from types import SimpleNamespace

import pytest
from django.http import Http404
from django.utils import translation

from tequio.agreements.pacts import actions, forms, papers, policies
from tequio.agreements.pacts.models import Pact
from tequio.agreements.pacts.queries import owing, reading, telling
from tequio.agreements.tests import worlds_pacts as worlds
from tequio.gatherings.models import Gathering
from tequio.kit.actor import SYSTEM
from tequio.people.tests.facts import stated
from tequio.people.tests.rows import clone, day, put, reread, saved, stored
from tests.refusals import denied, refused


def whole(pact):
    return reading.pacts().get(pk=pact.pk)


def lacks(pact, after=0):
    with translation.override("en"):
        return " ".join(str(one.text) for one in reading.list_lacks(whole(pact), day(after)))


def test_each_step_has_its_state_and_its_office(world):
    steps = {one: getattr(policies, f"can_{one}_pact") for one in ("change", "recall", "enact", "end", "offer")}
    steps["delete"] = actions.WORKFLOW.can_delete
    for state, number, signed_on, allowed in (
        ("proposed", "", None, {"change", "delete"}),
        ("proposed", "1", None, {"change", "end"}),
        ("signing", "1", None, {"recall"}),
        ("in-force", "1", day(), {"end", "offer"}),
        ("ended", "1", day(), {"offer"}),
    ):
        pact = Pact(jurisdiction=world.jurisdiction, state=state, number=number, signed_on=signed_on)
        for actor, hers in (
            (world.coordination, allowed),
            (world.liaison, allowed & {"offer"}),
            (world.citizen, set()),
        ):
            assert {one for one, may in steps.items() if may(actor, pact)} == hers
    assert not policies.can_watch_terms(world.coordination)


def test_a_place_has_one_draft_of_its_template_and_what_was_approved_stays(world, by):
    clone(world.template, jurisdiction=world.elsewhere, version=9)
    word = partial(actions.word_template, jurisdiction=world.jurisdiction, **by)
    with refused("is not recognised", "text"):
        word(text=worlds.SHORT + " {")
    assert word(text=worlds.SHORT) == world.template
    draft = word(text=f"{worlds.SHORT} Uno.")
    assert saved(word(text=f"{worlds.SHORT} Dos."), "pk", "version", "text") == (draft.pk, 2, f"{worlds.SHORT} Dos.")
    assert reading.find_approved(world.jurisdiction) == world.template
    assert set(telling.resolve_pacts([draft.urn, world.template.urn, world.pact.urn])) == {world.template.urn}
    assert not actions.TEMPLATE_WORKFLOW.can_publish(world.liaison, draft)
    actions.TEMPLATE_WORKFLOW.delete(item=clone(draft, version=3), **by)
    actions.approve_template(template=draft, approved_by="Cabildo", approved_on=day(-1), **by)
    text, digest = telling.write_template_text(world.jurisdiction.pact_templates.first())
    assert [json.loads(text)[one] for one in ("version", "approved_by", "approved_on")] == [2, "Cabildo", "2023-06-11"]
    assert stated("agreements.template-approved", "text")[-1] == digest
    with denied("cannot be deleted: it has been public"):
        actions.TEMPLATE_WORKFLOW.delete(item=draft, **by)


def test_a_proposal_lacks_nothing_on_the_last_day_and_says_each_thing_that_it_does(world, by):
    pact, promise, (own, ally) = put(world.pact, ends_on=day(30)), world.pact.promises.get(), world.pact.parties.all()
    assert lacks(pact) == lacks(pact, 30) == ""
    assert all(one in lacks(pact, 31) for one in ("term is over", "first delivery"))
    for row, wrong, words in (
        (world.template, {"approved_on": None}, "Approve a template"),
        (pact, {"presented_on": None}, "meeting"),
        (pact, {"presented_on": day(1)}, "meeting"),
        (promise, {"first_due_on": day(31)}, "first delivery"),
        (ally.institution, {"merged_into": own.institution}, "two parties"),
        (ally, {"heir": world.institutions.monitoring, "heir_of": ally.institution}, "no longer exists"),
    ):
        right = stored(row, wrong)
        put(row, **wrong)
        assert words in lacks(pact)
        put(row, **right)
    assert lacks(put(ally, institution=None).pact) == ""
    assert "two parties" in lacks(put(own, institution=None).pact)
    actions.remove_part(part=ally, **by)
    with refused("one promised dataset"):
        actions.send_pact(pact=pact, **by)
    actions.WORKFLOW.delete(item=pact, **by)
    assert not Pact.objects.exists()


def test_a_public_gathering_gives_its_exact_day_and_must_have_been_held(world, by, at):
    met = Gathering.objects.create(jurisdiction=world.jurisdiction, on=day(1), state="announced", changed_at=at)
    reported = clone(met, state="reported")
    clone(met, state="draft")
    clone(met, jurisdiction=world.elsewhere)
    assert set(reading.meetings_to_cite(world.jurisdiction)) == {met, reported}
    for precision, presented_on in (("day", day(1)), ("month", day())):
        values = worlds.words(at, meeting=put(met, precision=precision))
        pact = actions.save_pact(jurisdiction=world.jurisdiction, pact=world.pact, values=values, **by)
        assert stored(pact, values) == values | {"presented_on": presented_on}
    assert ["meeting" in lacks(pact, n) for n in (0, 1)] == [True, False]
    put(met, state="cancelled")
    assert "meeting" in lacks(pact, 1)


def test_a_party_is_a_public_institution_or_organisation_once(world, group, by, printed):
    pact, culture, said = world.pact, world.institutions.culture, {"signatory": "Dirección", "declaration": "Existe."}
    save = partial(actions.save_party, pact=pact, **by)
    party = save(values=said | {"who": world.institutions.monitoring})
    assert reread(party).public_data == {
        "name": "Observatorio del Plan",
        "sector": "academia",
        "signatory": "Dirección",
        "institution": world.institutions.monitoring.urn,
    }
    save(part=party, values=said | {"who": group})
    assert saved(party, "institution", "organisation", "sector") == (None, group, "civil-society")
    for who, words in (
        (clone(group, state="pending"), "from the list"),
        (clone(culture, name="A", is_listed=False), "from the list"),
        (clone(culture, name="B", merged_into=culture), "already"),
        (group, "already"),
    ):
        with refused(words, "who"):
            save(values=said | {"who": who})
    for odd in (clone(culture, name="C", ended_on=day()), clone(culture, jurisdiction=world.elsewhere)):
        clone(world.liaison.office, institution=odd)
    fields = forms.PartyForm(None, pact=pact, part=party).fields
    assert {key for _label, some in fields["who"].choices[1:] for key, _name in some} == {
        one.public_id for one in (group, *vars(world.institutions).values())
    }
    assert fields["office"].queryset.count() == 5
    papers.write_pact_pdf(whole(pact), "{declaraciones}\n{reunion}; {fecha}", day(1))
    assert [one.text for one in printed[0].blocks[:-1]] == [
        "I. Declara «Red»: Existe.",
        "12 de junio de 2023; 13 de junio de 2023",
    ]


def test_a_line_in_capitals_is_a_heading_and_a_numbered_one_stands_below_a_plain_one():
    assert [
        level for level, _line in papers.read_clauses("I. A\nII. B\nCLÁUSULAS\n\nPRIMERA. C\nTexto\n{OBJETO}\nANEXO")
    ] == [1, 1, 1, 2, 0, 0, 1]


def test_a_first_delivery_falls_from_today_to_the_last_day_and_two_parties_may_promise_alike(world, by, at):
    def save(**more):
        return actions.save_promise(pact=world.pact, values=worlds.terms(world.pact, at, **more), **by)

    for after in (-1, 366):
        with refused("between today", "first_due_on"):
            save(title="Otro", first_due_on=day(after))
    with refused("from 1 to 250", "title"):
        save(title=" ")
    save(title="a" * 250, first_due_on=day(365))
    assert saved(save(party=world.pact.parties.first(), first_due_on=day()), "public_data") == {
        "title": "Visitas",
        "party": "Secretaría de Gobierno Abierto",
        "format": "csv",
        "frequency": "quarterly",
        "licence": "cc-by-4.0",
        "first_due_on": "2023-06-12",
        "dataset": "",
    }


def test_it_keeps_its_number_of_the_year_and_is_in_force_since_the_last_signature(world, by, at, printed):
    for more in (
        {"number": "001/2023"},
        {"number": "001/2022"},
        {"number": "001/2023", "jurisdiction": world.elsewhere},
    ):
        clone(world.pact, **more)
    pact = actions.send_pact(pact=world.pact, **by)
    assert (pact.instrument.is_public, owing.list_pact_duties(world.coordination, at)) == (False, [])
    assert [telling.link_signed_pact(one, pact.instrument) for one in (world.coordination, world.liaison)] == [
        pact.link,
        None,
    ]
    actions.recall_pact(pact=pact, reason="Otra cláusula.", **by)
    assert saved(pact, "state", "instrument", "template", "reason") == ("proposed", None, None, "Otra cláusula.")
    assert saved(pact.instrument, "state") != "open"
    pact = worlds.sign(world, pact, at)
    assert (pact.number, pact.reason, pact.template) == ("002/2023", "", world.template)
    assert [[one.uid for one in owing.list_pact_duties(who, at)] for who in (world.coordination, world.liaison)] == [
        [f"{pact.urn}#enact"],
        [],
    ]
    enact, line = partial(actions.WORKFLOW.publish, item=pact, **by), pact.instrument.signatories.first()
    signed = line.state
    put(line, state="waiting")
    with denied("Every party must sign"):
        enact()
    put(line, state=signed, signed_on=day(366))
    with refused("after its term"):
        enact()
    put(line, signed_on=day(365))
    assert saved(enact(at=at + timedelta(370)), "state", "signed_on") == ("in-force", day(365))
    assert saved(pact.instrument, "is_public")
    assert stated("agreements.pact-enacted", "sha256", "text") == [
        (pact.instrument.sha256, telling.write_pact_text(whole(pact))[1])
    ]


def test_an_end_is_early_before_the_last_day_and_stated_only_of_what_was_in_force(world, by):
    for last, signed_on, ended in ((1, day(-9), 0), (0, day(-9), 0), (-1, day(-9), -1), (2, None, 0)):
        pact = clone(
            world.pact,
            number=str(last),
            state="in-force" if signed_on else "proposed",
            signed_on=signed_on,
            ends_on=day(last),
        )
        assert saved(actions.end_pact(pact=pact, reason="Cerró.", **by), "state", "ended_on") == ("ended", day(ended))
    for state in ("ended", "in-force"):
        actions.expire_pact(pact=put(world.pact, state=state, ends_on=day(-1)), **by | {"actor": SYSTEM})
    assert stated("agreements.pact-ended", "is_early") == [True, False, False, False]


def test_only_the_coordination_and_its_parties_see_a_proposal(world):
    def find(actor, place=world.jurisdiction, pact=world.pact):
        return reading.find_pact(SimpleNamespace(actor=actor, jurisdiction=place), pact.public_id)

    world.pact.parties.first().delete()
    assert find(world.coordination) == find(world.liaison) == world.pact
    public = clone(world.pact, signed_on=day())
    for asked in ((world.other_liaison,), (world.citizen,), (world.citizen, world.elsewhere, public)):
        with pytest.raises(Http404):
            find(*asked)
    source = telling.findable_pacts()
    assert (
        [one.urn for one in source.read([world.pact.urn, public.urn])]
        == list(source.every())
        == list(source.under(public.urn))
        == [public.urn]
    )


def test_its_pages_change_the_proposal_that_they_name_and_show_no_draft(world, at, client):
    pact, page, promise = world.pact, world.pact.get_absolute_url(), world.pact.promises.get()
    assert client.get(clone(world.template, version=2, approved_on=None).get_absolute_url()).status_code == 404
    client.force_login(world.coordination.user)
    client.post(f"{page}corregir/", worlds.words(at, title="Otro"))
    client.post(f"{page}conjuntos/{promise.public_id}/", worlds.terms(pact, at, title="Becas", party=promise.party_id))
    assert (Pact.objects.get().title, saved(promise, "title")) == ("Otro", "Becas")
    assert client.get(f"{page[:-1]}.json").status_code == 404
