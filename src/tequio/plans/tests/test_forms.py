"""What the forms offer, ask again and hand to their actions, without their pages."""

from __future__ import annotations

from datetime import date
from functools import partial

import pytest
from django.urls import reverse

from tequio.people.queries import InstitutionNames
from tequio.people.tests.facts import trace_row
from tequio.people.tests.rows import rewrite
from tequio.planreader import recognise
from tequio.plans import actions, document, queries
from tequio.plans.forms import details, roadmap, tree
from tequio.plans.forms.cited import CitedChoices
from tequio.plans.forms.matrix import LayoutForm
from tequio.plans.forms.plain import PlainForm
from tequio.plans.forms.plans import ConfirmForm, DraftForm, PlanForm
from tequio.plans.forms.reviews import OpeningForm
from tequio.plans.forms.rows import PartyRow
from tequio.plans.forms.sections import SectionForm
from tequio.plans.forms.shares import SharesForm, share_rows
from tequio.plans.models import Commitment, Term
from tequio.plans.tests.worlds_full import JUNE, MARCH, cells, show


def shown(*forms):
    """Return what a browser would send of some forms and lists of rows, untouched."""
    every = [one for form in forms for one in ([form.management_form, *form] if hasattr(form, "forms") else [form])]
    values = {field.html_name: field.value() for form in every for field in form}
    return {name: one if isinstance(one, list) else str(one) for name, one in values.items() if one is not None}


def valid(form):
    assert form.is_valid(), form.errors
    return form


def test_a_party_is_found_or_asked_about_and_never_a_person(rich):
    row, culture = partial(PartyRow, directory=InstitutionNames(rich.jurisdiction)), rich.institutions.culture
    for typed, wrong in (
        ({"name": "Secretaria de Cultra"}, "meant"),
        ({"name": "Lic. Juana Pérez López"}, "meant"),
        ({"name": "Director de Museos"}, "meant"),
        ({"name": "agua@example.org"}, "name"),
        ({"unit": "81 0000 0000"}, "unit"),
        ({"unit": "Lic. Juana Pérez López"}, "unit"),
        ({"post_names": "Jefatura"}, "adds_posts"),
    ):
        assert list(row({"name": culture.name} | typed).errors) == [wrong], typed
    for name, meant, told in (
        ("ap", "", ["Agua Potable", rich.water, None]),
        ("Secretaria de Cultra", culture.public_id, [culture.name, culture, None]),
        ("Secretaria de Cultra", "as-typed", ["Secretaria de Cultra", None, None]),
        ("Jefatura", rich.head.public_id, ["Agua Potable", rich.water, rich.head.label]),
        ("Director de Museos, Rastro", "as-post", ["Rastro", None, "Director de Museos"]),
    ):
        said = valid(row({"name": name, "meant": meant})).cleaned_data
        assert [said.get(key) for key in ("name", "institution", "typed_post")] == told
    said = valid(row({"name": "AP", "post_names": "jefatura; Caja", "adds_posts": "on"})).cleaned_data
    assert (said["posts"], said["new_posts"]) == ([rich.head], ["Caja"])


def test_a_section_hands_on_what_is_ticked_and_asks_before_public_dates_leave_the_plan(rich, at):
    def send(key, **typed):
        form = partial(SectionForm, commitment=rich.lab, asked=rich.lab.template.section(key), on=at.date())
        return form(shown(form()) | typed)

    areas, values = (list(Term.objects.in_scheme(one)) for one in ("policy-area", "ogp-value"))
    assert valid(send("policy_areas")).chosen_rows == [{"term": one} for one in areas[:2]]
    assert [send("policy_areas", terms=terms).is_valid() for terms in ([], [areas[0].pk])] == [True, False]
    rows = valid(send("values", **{f"is_{values[1].code}": "on", f"why_{values[2].code}": "Oye"})).chosen_rows
    assert [(one["term"], one["why"][:3]) for one in rows] == list(zip(values, ["Pub", "", "Oye"], strict=False))
    assert send("period", end="01/2025").is_valid()
    rich.lab.state = "published"
    assert list(send("period", end="01/2025").errors) == ["is_meant"]
    assert send("period", end="01/2025", is_meant="on").is_valid()
    assert send("period", start="01/2022", end="12/2024").is_valid()


def test_shares_phases_and_deliverables_that_are_sent_back_stay_as_they_are(rich):
    full, leaves = rich.full, rich.leaves
    build = partial(share_rows, full, joiners=queries.joiners())
    sent = shown(build())
    party, ally = valid(build(sent)).values
    assert (party["jurisdiction"], list(party["milestones"]), party["minimum"], party["note"], ally["institution"]) == (
        rich.elsewhere,
        leaves[:2],
        1,
        "Pipas",
        rich.institutions.monitoring,
    )
    assert build(sent | {"rows-0-minimum": "2"}).is_valid()
    for name, value in (("minimum", "3"), ("milestones", []), ("milestones", [rich.lab.milestones.first().pk])):
        assert name in build(sent | {f"rows-0-{name}": value}).errors[0]
    before = document.commitment_document(full)
    for rows, save in (
        (roadmap.phase_rows, actions.save_roadmap),
        (roadmap.deliverable_rows, actions.save_deliverables),
    ):
        save(commitment=full, rows=valid(rows(full, shown(rows(full)))).values, revision=None, **rich.by)
    assert document.commitment_document(full) == before


@pytest.mark.slow
def test_the_page_of_shares_saves_once_what_two_people_had_open(rich, client):
    full, url = rich.full, reverse("plans:edit_shares", args=[rich.jurisdiction.slug, rich.full.public_id])
    sent = shown(SharesForm(commitment=full), share_rows(full, joiners=queries.joiners()))
    client.force_login(rich.coordination.user)

    answers = [client.post(url, sent | {"rows-0-note": note}) for note in ("Cisternas", "Tinacos")]

    assert [one.status_code for one in answers] == [302, 422]
    assert "Tinacos" in answers[1].text
    assert full.shares.get(role="party").note == "Cisternas"


def test_a_picked_line_fills_only_the_blanks_of_a_citation(rich):
    show(rich.full)
    plan, law = versions = queries.list_cited_versions(rich.jurisdiction)
    row = partial(details.CitationRow, cited=CitedChoices(versions))
    said = valid(row({"line": next(iter(plan.lines)), "text": "Mío"})).cleaned_data
    assert [said[name] for name in ("instrument", "code", "text", "published_on")] == ["Plan", "3.1", "Mío", MARCH]
    assert valid(row({"line": law.key, "kind": "plan"})).cleaned_data["kind"] == "law"
    assert ("line" in row().fields, "line" in row({"line": "x", "instrument": "Ley"}).errors) == (True, True)


def test_goals_run_from_one_to_seventeen_and_a_review_of_three_days_is_asked_about():
    assert [details.SdgRow({"code": one}).is_valid() for one in ("0", "1", "17", "18", "1.9")] == [
        False,
        True,
        True,
        False,
        False,
    ]
    assert valid(details.BaselineRow({"name": "a", "value_text": "3 mil", "value": "0"})).cleaned_data["value"] == 0
    assert [OpeningForm({"closes_on": f"2023-06-0{n}"}, closes_on=JUNE, today=JUNE).is_valid() for n in (3, 4)] == [
        False,
        True,
    ]


def test_a_node_closes_what_was_public_and_offers_only_its_own_commitments_rows(rich):
    full = rich.full
    objective = partial(tree.ObjectiveForm, commitment=full)
    said = valid(objective(shown(objective()) | {"horizon": "short", "text": "Saber", "due": "02/2024"})).values
    assert (said["due"], said["precision"]) == (date(2024, 2, 29), "month")
    for state, closed in (
        ("draft", ""),
        ("withdrawn", "start end"),
        ("published", "key_action start end weight target"),
    ):
        full.state = state
        fields = tree.MilestoneForm(commitment=full, node=rich.leaves[0]).fields
        assert ([name for name, one in fields.items() if one.disabled], "reason" in fields) == (
            closed.split(),
            state == "published",
        )
    assert list(fields["overlaps"].queryset) == rich.leaves[1:]


def test_the_plain_form_changes_only_what_was_typed(rich, at):
    made = actions.save_plain_commitment(plan=rich.plan, author=rich.water, values={"title": "Luz"}, **rich.by)
    form = partial(PlainForm, directory=InstitutionNames(rich.jurisdiction))
    assert (made.author, form(None, commitment=made).leaves) == (rich.water, {})
    assert form(None, commitment=rewrite(made, state="withdrawn")).fields["end"].disabled
    full, (first, _second, third) = rewrite(rich.full, template=made.template), rich.leaves
    full.parties.create(milestone=first, section="milestone", name="Pipas", order=2)
    blank = form(None, commitment=full)
    sent = shown(blank, *blank.tables)
    assert not form(sent | {"hito-0-end": "02/2023"}, commitment=full).can_save()
    sent |= {
        "hito-0-end": "03/2023",
        "hito-0-means": "Acta\nFoto",
        "hito-0-name": "AP",
        "hito-0-ORDER": "9",
        "hito-1-DELETE": "on",
        "quien-0-name": "",
    }
    assert (filled := form(sent, commitment=full)).can_save()
    actions.save_plain_commitment(plan=rich.plan, commitment=full, **filled.arguments, **rich.by)
    assert (list(full.milestones.all()), rewrite(first).end) == ([third, first], MARCH)
    assert cells(first.means.values_list("text", "kind")) == ["Acta|minutes", "Foto|"]
    assert [one.name for one in first.parties.all()] == ["Agua Potable", "Pipas"]
    assert (set(trace_row(full).before), trace_row(full).after["government"]) == ({"government", "milestones"}, "")


def test_plans_are_chosen_in_their_place_and_published_with_what_is_ticked(rich, client):
    place = rich.jurisdiction
    assert list(PlanForm(jurisdiction=place).fields["predecessor"].queryset) == [rich.plan]
    confirm = partial(ConfirmForm, plans=place.plans.all(), may_open=True)
    assert [list(confirm(sent).errors) for sent in ({}, {"name": "Dos"})] == [["plan"], ["start", "end"]]
    form = DraftForm(plan=rich.plan, templates=queries.templates(), authors=None, code="national-sheet")
    assert form.initial == {"template": rich.sheet.template_id, "number": "4"}
    client.force_login(rich.coordination.user)
    client.post(
        reverse("plans:publish_plan", args=["nl", rich.plan.public_id]),
        {"commitments": [rich.full.public_id], "is_final_version": "on"},
    )
    assert (rewrite(rich.plan).version, Commitment.objects.get(state="published")) == ("final", rich.full)


def test_one_column_is_the_title_and_other_headings_are_guessed_again():
    form = partial(
        LayoutForm, matrix=recognise.read(b"Compromiso,Fecha de termino\nPlazas,31/12/2023\n", "a.csv").matrix
    )
    sent = shown(form())
    assert list(form(sent | {"column_1": sent["column_0"]}).errors) == ["column_0", "column_1"]
    layout = valid(form(sent | {"header": "2"})).layout
    assert (layout.header, layout.meanings) == (2, None)
