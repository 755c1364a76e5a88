"""Which datasets and versions are listed, offered and cited, and what is told of each."""

from __future__ import annotations

from copy import deepcopy
from datetime import date

from tequio.catalogue import actions
from tequio.catalogue.explorer.queries import find_readable
from tequio.catalogue.forms.datasets import DatasetForm
from tequio.catalogue.lists import DATASETS, VERSIONS
from tequio.catalogue.models import Dataset, Series, Version
from tequio.catalogue.queries import citing, texts
from tequio.catalogue.queries import datasets as queries
from tequio.catalogue.templatetags.catalogue import has_map, level_points, lowest_points
from tequio.catalogue.tests.worlds_rows import (
    DAY,
    POINTS,
    TODAY,
    add_dataset,
    add_decoys,
    add_version,
    assert_has,
    assert_saved,
    read_context,
    read_row,
)
from tequio.people.models import Institution
from tequio.record import queries as record


def test_only_what_stands_in_the_place_is_offered_and_cited(nl):
    own, other, draft, withdrawn, foreign = map(
        add_version, (add_dataset(nl.merged), add_dataset(nl.other), *add_decoys(nl))
    )
    taken_back, place = add_version(own.dataset, 2, standing="withdrawn"), nl.jurisdiction
    assert (citing.offer_versions(place), citing.offer_versions(place, nl.culture.pk)) == ([other, own], [own])
    urls = [citing.write_address(one).replace("/son/", "/nl/") for one in (own, draft, withdrawn, foreign)]
    assert citing.name_addresses(place, urls) == {urls[0]: "Becas"}
    assert citing.find_cited_file(own).sha256 == own.sha256
    for one in (taken_back, withdrawn):
        assert citing.find_cited_file(one) is find_readable(*one.address) is None
    assert (find_readable(*own.address), find_readable("son", *own.address[1:])) == (own, None)
    assert citing.find_next_day(own.dataset, "daily") == TODAY + DAY
    assert set(queries.datasets_for(nl.citizen, place)) == {one.dataset for one in (own, other, withdrawn)}
    assert queries.datasets_for(nl.coordination, place).count() == 4
    urns = [one.urn for one in (own.dataset, own, draft.dataset, add_version(own.dataset, None))]
    assert {urn: (one.is_open, one.subject) for urn, one in texts.resolve_datasets(urns).items()} == {
        urns[0]: (True, urns[0]),
        own.urn: (False, urns[0]),
    }
    assert texts.find_publishers(urns) == {urns[0]: {nl.culture.pk}}
    assert set(VERSIONS.rows()) == {own, other, foreign, taken_back}


def test_a_list_leads_to_the_rows_that_can_be_read(nl):
    dataset = add_dataset(nl.merged, series=Series.objects.create(jurisdiction=nl.jurisdiction, title="Foros"))
    gone = add_version(dataset, standing="withdrawn")
    assert_has(read_row(DATASETS, dataset), institution=nl.culture.name, series="Foros", version=None, csv_url="")
    assert_has(read_row(VERSIONS, gone), is_shown=False, csv_url="", dataset=dataset.urn)
    version = add_version(dataset, 2)
    files = {f"{one}_url": f"{version.get_absolute_url()}datos.{one}" for one in ("csv", "parquet")}
    assert_has(read_row(DATASETS, dataset), files, version=2, rows=6)
    assert_has(read_row(VERSIONS, version), files, is_shown=True)
    assert read_row(DATASETS, add_dataset(nl.culture, current=version))["version"] is None


def test_each_place_has_its_own_limit(nl):
    for _twice in range(2):
        actions.set_catalogue_rules(jurisdiction=nl.jurisdiction, most_mb=1, **nl.by_coordination)
    assert [queries.rules_of(one).most_mb for one in (nl.jurisdiction, nl.sonora)] == [1, 500]
    assert_saved(record.trail_of(nl.jurisdiction.urn)[0], before={"most_mb": 500}, after={"most_mb": 1})


def test_the_form_offers_the_institutions_that_exist_here_and_asks_for_a_plan_about_sex(nl):
    Institution.objects.create(jurisdiction=nl.jurisdiction, name="Extinta", ended_on=TODAY - DAY)
    form = DatasetForm({"by_sex": "no"}, jurisdiction=nl.jurisdiction)
    assert set(form.fields["institution"].queryset) == set(vars(nl.institutions).values())
    assert "sex_plan" in form.errors
    shown = DatasetForm.initial_of(Dataset(institution=nl.merged, covers_from=TODAY, covers_to=date(2023, 12, 31)))
    assert (shown["institution"], shown["covers_from"].precision, shown["covers_to"].precision) == (
        nl.culture.pk,
        "day",
        "year",
    )


def test_a_map_needs_both_coordinates_and_the_weakest_score_speaks(nl):
    dataset = add_dataset(nl.culture)
    assert [has_map(add_version(dataset, None, one)) for one in (POINTS, {"x": POINTS["x"]})] == [True, False]
    assert lowest_points(Version(quality={"scores": [{"points": one} for one in (90, 40, 70)]})) == 40
    sparse = [Version(quality={"scores": [{"family": "contextual", "all": 100, "points": n}]}) for n in (29, 30, 95)]
    assert [level_points(one) for one in sparse] == [29, 70, 95]


def test_an_organisation_that_is_obliged_is_not_spoken_for_by_its_seat(nl):
    ally = deepcopy(nl.civil_society)
    ally.office.institution.is_obliged = True
    assert queries.find_publisher(ally) is None


def test_the_coordination_chooses_the_institution_and_is_told_which_version_would_be_left(nl):
    dataset = add_dataset(nl.culture)
    for number, standing in enumerate(("published", "withdrawn", "published"), start=1):
        add_version(dataset, number, standing=standing)
    add_version(add_dataset(nl.other), 3)
    assert "institution" in read_context("/nl/datos/nuevo/", nl.coordination)["form"].fields
    assert (
        "versión 1" in read_context(f"/nl/datos/{dataset.public_id}/v3/retirar/", nl.coordination)["warnings"][1].text
    )
