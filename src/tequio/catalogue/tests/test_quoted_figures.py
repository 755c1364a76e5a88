"""What a reader in a hurry takes from the catalogue's figures is true: nothing is no share, and unknown no zero."""

from __future__ import annotations

from datetime import UTC, date, datetime

import pytest
from django.test import Client
from lxml import html

from tequio.catalogue.models import Dataset, Version
from tequio.catalogue.templatetags.catalogue import lowest_points
from tequio.catalogue.tests import worlds
from tequio.catalogue.usage import counters
from tequio.catalogue.usage.models import UseDay
from tequio.catalogue.vocab import tell_score
from tequio.people.tests import worlds as places
from tequio.tables.quality import Family, Score

AT = datetime(2024, 6, 30, 18, 0, tzinfo=UTC)


def read(address):
    page = Client(headers={"User-Agent": "bot"}).get(address)
    return " ".join(" ".join(html.fromstring(page.text).find(".//main").itertext()).split())


@pytest.mark.parametrize(
    ("good", "whole", "percent", "points"),
    [(11, 13, "85 %", "84"), (999, 1000, ">99 %", "99"), (5, 5, "100 %", "100"), (0, 0, "sin dato", "–")],
)
def test_a_quality_is_rounded_as_every_share_and_of_nothing_there_is_none(good, whole, percent, points):
    score = Score(Family.CONTEXTUAL, good, whole, "")
    stored = {"family": "contextual", "good": good, "all": whole, "points": score.points, "text": {"es": "", "en": ""}}

    assert (" ".join(tell_score(stored)["percent"].split()), score.points_text) == (percent, points)
    assert lowest_points(Version(quality={"scores": [stored]})) == (score.points if whole else None)


@pytest.mark.django_db
def test_use_says_since_when_it_was_counted_and_is_no_zero_before():
    counters.write_counts()
    dataset = worlds.published(places.nuevo_leon(AT), AT)
    address = f"/nl/datos/{dataset.public_id}/uso/"
    assert "Aún no se ha contado ningún uso" in read(address)
    assert "0 Visitas" not in read(address)

    for month in (7, 9):
        UseDay.objects.create(dataset=dataset, day=date(2024, month, 2), views=600)

    assert "1,200 Visitas" in read(address)
    assert "Son veces, no personas. Contadas desde julio 2024." in read(address)


@pytest.mark.django_db
def test_a_small_group_is_not_zero_per_cent_nor_a_large_one_all():
    text = "tema,monto\n" + "".join(f"Agua,{n}\n" for n in range(2999)) + "Luz,1\n"
    dataset = worlds.published(places.nuevo_leon(AT), AT, text)

    said = read(f"/nl/datos/{dataset.public_id}/v1/tabla/?agrupar=tema")

    assert "Agua 2,999 >99 % Luz 1 <1 %" in said


@pytest.mark.django_db
def test_datasets_that_do_not_say_whom_they_are_about_stand_beside_the_share():
    world = places.nuevo_leon(AT)
    worlds.published(world, AT)
    Dataset.objects.filter(pk=worlds.published(world, AT, title="Otras solicitudes").pk).update(by_sex="")

    assert "1 de 1 . Conjuntos que no dicen si tratan de personas, y no cuentan arriba: 1." in read(
        "/nl/datos/inclusion/"
    )
