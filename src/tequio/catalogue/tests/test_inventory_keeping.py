"""Who sees and changes the lines of a place, and what each change saves and states."""

from __future__ import annotations

import json
from functools import partial

from tequio.catalogue.inventory import actions, forms, imports, policies, queries
from tequio.catalogue.inventory.lists import APPRAISALS, HOLDINGS
from tequio.catalogue.inventory.models import Appraisal, Attribute, Holding, Need, Phase, Strategy, Want
from tequio.catalogue.inventory.vocab import DEFAULT_ATTRIBUTES
from tequio.catalogue.tests.worlds_inventory import draft_line, review_version
from tequio.catalogue.tests.worlds_rows import (
    AT,
    TODAY,
    add_dataset,
    add_decoys,
    add_version,
    assert_has,
    assert_saved,
    change,
    digest,
    list_facts,
    read_context,
    read_row,
)
from tequio.people.models import Institution
from tequio.people.queries import InstitutionNames
from tests.refusals import denied, refused

STATES = ("draft", "published", "withdrawn")


def add_holding(body, title="Museos", state="published", **more):
    return Holding.objects.create(jurisdiction=body.jurisdiction, institution=body, title=title, state=state, **more)


def test_a_line_is_stated_when_it_is_published_corrected_and_withdrawn(nl):
    by = {"item": (line := draft_line(nl, Need, AT)), **nl.by_coordination}
    actions.WORKFLOW.change(values={"title": " Aula "}, reason="Nada.", **by)
    assert_saved(line, title="Aula", reason="", revision=1)
    first = queries.write_line_text(line)[1]
    for _twice in range(2):
        actions.WORKFLOW.publish(**by)
        actions.WORKFLOW.change(values={"title": "Sala"}, reason="Mal.", revision=1, **by)
    with refused("Somebody else"):
        actions.WORKFLOW.change(values={"title": "Foro"}, reason="Mal.", revision=1, **by)
    with refused("", "reason"):
        actions.WORKFLOW.change(values={"title": "Foro"}, **by)
    for _twice in range(2):
        actions.WORKFLOW.withdraw(reason="Sobra.", **by)
    assert_saved(line, title="Sala", state="withdrawn", reason="Sobra.", revision=2)
    text, second = queries.write_line_text(line)
    assert [(one.get("text"), one.get("why")) for one in list_facts(line)] == [
        (first, None),
        (second, digest("Mal.")),
        (None, digest("Sobra.")),
    ]
    assert_has(json.loads(text), title="Sala", id=line.urn, jurisdiction=nl.jurisdiction.urn)


def test_what_is_seen_of_a_line_and_done_with_it_follows_its_state(nl):
    place, _foreign = nl.jurisdiction, Strategy.objects.create(jurisdiction=nl.sonora, state="published")
    lines = [Strategy.objects.create(jurisdiction=place, state=one) for one in STATES]
    for policy, allowed in (
        (actions.WORKFLOW.can_delete, lines[:1]),
        (policies.can_publish_line, lines[:2]),
        (policies.can_withdraw_line, lines[1:]),
    ):
        assert [one for one in lines if policy(nl.coordination, one)] == allowed
        assert not policy(nl.liaison, allowed[0])
    assert set(queries.lines_for(nl.liaison, place, Strategy)) == set(lines[1:])
    assert queries.resolve_inventory(one.urn for one in lines).keys() == {one.urn for one in lines[1:]}
    Strategy.objects.filter(jurisdiction=place).update(state="withdrawn")
    made = actions.WORKFLOW.change(item=draft_line(nl, Strategy, AT), values={"scope": "Todo."}, **nl.by_coordination)
    assert queries.strategy_for(nl.coordination, place) == made
    assert draft_line(nl, Phase, AT, starts_on=TODAY, ends_on=TODAY)
    assert not policies.can_keep_inventory(nl.seat, place)


def test_a_line_comes_back_unless_another_took_its_place_or_its_version_is_gone(nl, client):
    flow, gone = actions.WORKFLOW, add_holding(nl.culture, state="withdrawn", exists=False)
    double = add_holding(nl.culture, "museos", state="draft")
    client.force_login(nl.liaison.user)
    page = client.get(gone.get_absolute_url()).text
    assert ("ya tiene estos datos" in page, gone.get_step_url("publish") in page) == (True, False)
    with refused("has these data already", "title"):
        flow.restore(item=gone, reason="Sí va.", **nl.by)
    flow.delete(item=double, **nl.by)
    assert flow.restore(item=gone, reason="Sí va.", **nl.by).want.is_shown

    version, by = add_version(add_dataset(nl.culture)), {"actor": nl.monitoring, "at": AT}
    review = flow.withdraw(item=review_version(nl, version, AT), reason="Sobra.", **by)
    change(version, standing="erased")
    with denied("still published"):
        flow.restore(item=review, reason="Sí va.", **by)


def test_only_what_a_place_lacks_is_added(nl):
    for body, title, state in (
        (nl.merged, "MUSEOS", "draft"),
        (nl.culture, "Foros", "withdrawn"),
        (nl.other, "Cines", "draft"),
    ):
        add_holding(body, title, state)
    bring = partial(actions.draft_holdings, jurisdiction=nl.jurisdiction)
    rows = [{"institution": nl.culture, "title": one} for one in ("Museos", "Foros", "Cines", "cines")]
    assert [one.title for one in bring(rows=rows, **nl.by)] == ["Foros", "Cines"]
    with denied("Only its institution"):
        bring(rows=rows, **nl.by_other)
    unlisted = Institution.objects.create(jurisdiction=nl.jurisdiction, name="Oculta", is_listed=False)
    for field, wrong in (("institution", unlisted), ("dataset", add_dataset(nl.foreign)), ("exists", False)):
        with refused("", field):
            bring(rows=[rows[0] | {"dataset": add_dataset(nl.culture), field: wrong}], **nl.by_coordination)
    for place, state in ((nl.jurisdiction, "withdrawn"), (nl.sonora, "published")):
        Attribute.objects.create(jurisdiction=place, state=state, title=str(DEFAULT_ATTRIBUTES[0][0]))
    made = actions.adopt_attributes(jurisdiction=nl.jurisdiction, **nl.by_coordination)
    assert [(one.title, one.definition, one.is_mandatory, one.norm) for one in made] == list(DEFAULT_ATTRIBUTES)


def test_data_are_open_while_their_dataset_stands(nl):
    public, (_draft, withdrawn, _foreign) = add_dataset(nl.culture), add_decoys(nl)
    line = add_holding(nl.merged, "Foros", dataset=withdrawn)
    actions.WORKFLOW.change(item=line, values={"quality": "poor"}, reason="Mal.", **nl.by)
    for more in (*[{"dataset": public}] * 2, *[{"exists": False}] * 3, {"state": "withdrawn"}, {"state": "draft"}):
        add_holding(nl.culture, **more)
    add_holding(nl.foreign)
    assert queries.sum_holdings(nl.jurisdiction) == [queries.Sum(nl.culture, 6, 2, 1, 3, 1, 1)]
    assert [count for count, _words in HOLDINGS.figures(nl.jurisdiction)] == ["2 de 6", "1 de 6", "3 de 6"]
    told = read_context("/nl/inventario-de-datos/", nl.liaison)
    assert (told["drafts"], told["page_obj"].paginator.count) == (1, 8)
    own, every = (forms.LineForm(None, line=line, actor=one).fields for one in (nl.liaison, nl.coordination))
    assert (list(own["institution"].queryset), every["institution"].queryset.count()) == ([nl.culture], 5)
    assert (set(own["dataset"].queryset), own["institution"].initial) == ({public, withdrawn}, nl.culture.pk)


def test_each_reviewer_has_one_review_of_each_version_of_others(nl):
    first, second = (add_version(add_dataset(nl.culture)) for _ in "ab")
    Appraisal.objects.create(jurisdiction=nl.jurisdiction, version=first, institution=nl.institutions.civil_society)
    actions.WORKFLOW.withdraw(item=review_version(nl, first, AT), reason="Mal.", actor=nl.monitoring, at=AT)
    review_version(nl, second, AT)
    review = review_version(nl, first, AT, reliable=("partly", " Suma mal. "))
    assert [queries.own_appraisal(nl.monitoring, first)] == list(queries.appraisals_of(first)) == [review]
    assert list(read_context(f"/nl/datos/{first.dataset.public_id}/revisiones/")["appraisals"]) == [review]
    assert_has(read_row(APPRAISALS, review), complete="met", reliable="partly", reliable_issue="Suma mal.")
    for result, field in (("", "timely"), ("partly", "timely_issue")):
        with refused("", field):
            review_version(nl, first, AT, timely=(result, ""))
    assert not policies.can_review_version(nl.stranger, first)
    assert not policies.can_review_version(nl.monitoring, add_version(add_dataset(nl.institutions.monitoring)))
    change(first, standing="withdrawn")
    actions.WORKFLOW.change(item=review, values={"version": second}, reason="Otra.", actor=nl.monitoring, at=AT)
    assert_saved(review, version=first, met=5)
    assert not policies.can_publish_line(nl.monitoring, review)


def test_a_successor_gets_the_lines_that_stand_and_one_title_twice_says_whose_it_was(nl):
    theirs = [add_holding(nl.other, "M" * 250), add_holding(nl.other, "Foros", "withdrawn")]
    public, draft = add_holding(nl.merged, "m" * 250), add_holding(nl.culture, "Foros", "draft")
    for one in (public, draft, add_holding(nl.culture, state="withdrawn"), add_holding(nl.institutions.monitoring)):
        actions.pass_on_line(line=one, bequest=nl.bequest, **nl.by_coordination)
    assert set(Holding.objects.filter(institution=nl.other)) == {*theirs, public, draft}
    assert_saved(public, title=f" ({nl.culture})".rjust(250, "m"), revision=1, reason=nl.bequest.reason)
    assert_saved(draft, title="Foros", reason="")
    assert_has(*list_facts(public), text=queries.write_line_text(public)[1], why=digest(public.reason))
    assert list_facts(draft) == []


def test_a_sheet_is_read_by_its_headings_and_an_empty_institution_is_that_above(nl):
    bodies = imports.Bodies(InstitutionNames(nl.jurisdiction), nl.culture, lambda _body: True)
    headings = ["Nombre", "Conjunto", "Dependencia", "Existe", "Formato", "Calidad", "Descripción"]
    rows = ["a,Los  foros,,x,N/A,Alta,Todos", f"b,,{nl.other.name},,,,", f"c,Los foros,,no,{'x' * 80},baja,"]
    sheet = imports.read_lines(headings, list(enumerate(one.split(",") for one in rows)), bodies)
    assert (sheet.unread, sheet.problems) == (["Nombre"], [])
    assert [list(one.values()) for one in sheet.rows] == [
        ["Los foros", "Todos", True, "", "good", nl.culture],
        ["Los foros", "", False, "x" * 80, "poor", nl.other],
    ]
    assert imports.read_lines(["Nombre"], [(2, ["Foros"])], bodies).rows[0]["exists"]
    for heading, cell in (("Folio", "1"), ("Nombre", ""), ("Nombre", "x" * 251)):
        assert imports.read_lines([heading], [(2, [cell])], bodies).problems


def test_its_pages_write_publish_and_correct_a_line_which_gets_a_want_of_its_own(nl, client):
    actions.follow_holding(holding=add_holding(nl.culture, exists=False), **nl.by)
    client.force_login(nl.liaison.user)
    here = client.post("/nl/datos/inventario/agregar/", typed := {"title": "Foros", "institution": nl.culture.pk}).url
    assert client.get(f"{here[:-1]}.json").status_code == 404
    client.post(f"{here}publicar/")
    client.post(f"{here}corregir/", typed | {"title": "Cines", "revision": 0, "reason": "Mal."})
    assert (client.get(f"{here[:-1]}.json").json()["title"], Want.objects.count()) == ("Cines", 2)
