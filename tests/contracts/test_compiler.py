"""A read whose columns and order were remembered is the read that Django writes."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime

import pytest
from django.apps import apps
from django.db import connection
from django.db.models import Count, Exists, F, Model, OuterRef, Q, QuerySet, Value
from django.db.models.sql.compiler import SQLCompiler
from django.utils import timezone

from tequio.config.compiler import Compiler
from tequio.people.models import User
from tests import same_sql
from tests.chance import IS_SOAK

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.fixture(autouse=True)
def compared(monkeypatch: pytest.MonkeyPatch, the_database: None) -> None:
    same_sql.compare(monkeypatch)


def vary(model: type[Model], number: int) -> Iterator[QuerySet]:
    """Read a table in ways that differ in one thing each."""
    rows, keys = model._base_manager.all(), [one.name for one in model._meta.fields if one.is_relation]
    yield from (rows, rows.reverse(), rows.order_by("-pk"), rows.order_by("-pk").reverse(), rows.only("pk"))
    yield rows.annotate(varied=Value(number)).order_by("pk")
    yield rows.annotate(varied=Value(str(number))).order_by("varied")
    yield rows.annotate(varied=Exists(rows.filter(pk=OuterRef("pk")) if number else rows.none()))
    for key in keys[:1]:
        joined = rows.select_related(*keys)
        yield from (joined, joined.order_by(key), joined.order_by(F(key).desc()), rows.order_by(f"{key}__pk"))
        yield from (rows.defer(key), rows.only(key), joined.distinct(), joined.annotate(varied=Count(key)))
    with_keys = rows.select_related(*keys) if keys else rows
    for one in [one for one in model._meta.related_objects if not one.hidden][:2]:
        had, lacked = (Q(**{f"{one.name}__isnull": is_null}) for is_null in (False, True))
        yield from (with_keys.filter(asked).order_by(f"{one.name}__pk") for asked in (had, lacked))


def test_whatever_the_table_and_the_second_time_too() -> None:
    """Every table is read in a soak, and every tenth in the check."""
    for model in list(apps.get_models())[:: 1 if IS_SOAK else 10]:
        for number in (0, 1):
            for read in vary(model, number):
                assert str(read.query).startswith("SELECT")  # which `compared` holds to Django's


def test_an_annotation_has_the_value_and_the_type_of_this_time(site: str, at: datetime) -> None:
    User.objects.create(email="enlace@nl.example")

    for value in (1, "uno", at, True):
        (found,) = User.objects.annotate(varied=Value(value))
        assert (found.varied, type(found.varied)) == (value, type(value))


def test_an_order_by_days_follows_the_zone_of_this_time() -> None:
    for zone in ("America/Tijuana", "America/Cancun"):
        with timezone.override(zone):
            assert zone in User.objects.order_by("last_login__date").query.sql_with_params()[1]


def test_the_columns_are_written_once(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr(Compiler, "as_sql")  # no comparing
    list(User.objects.filter(pk=1).order_by("email"))
    monkeypatch.setattr(SQLCompiler, "get_default_columns", lambda *_args, **_options: pytest.fail("again"))

    assert list(User.objects.filter(pk=0).order_by("email")) == []


def test_a_per_cent_sign_is_no_place_of_a_value() -> None:
    with connection.cursor() as cursor:
        cursor.execute("SELECT '%%s', %s", ["%s"])
        assert cursor.fetchone() == ("%s", "%s")
