"""A prepared read gives what its queryset gives, and writes its SQL once."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from datetime import datetime

import pytest
from django.contrib.auth import get_user_model
from django.contrib.auth.models import Group, Permission
from django.db import connections
from django.db.models import Count

from tequio.kit.prepared import LONGEST, prepared

pytestmark = [pytest.mark.postgres, pytest.mark.django_db]

READS = {
    "rows": lambda keys, app: Permission.objects.filter(pk__in=keys).exclude(content_type__app_label=app),
    "values": lambda keys, app: Permission.objects.filter(pk__in=keys).exclude(name=app).values_list("pk", "name"),
    "flat": lambda keys, app: Permission.objects.filter(pk__in=keys).exclude(name=app).values_list("pk", flat=True)[:2],
    "counts": lambda keys, app: (
        Permission.objects.filter(pk__in=keys, content_type__permission__in=keys)
        .exclude(content_type__app_label=app)
        .values("content_type")
        .annotate(n=Count("pk"))
        .order_by("content_type")
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", READS)
def test_gives_what_the_queryset_does(name: str) -> None:
    read, keys = prepared(READS[name]), list(Permission.objects.values_list("pk", flat=True))
    assert len(keys) > LONGEST

    for some in ([], keys[:1], keys[5:6], keys[:3], [keys[9], keys[9], keys[0]], keys, set(keys[:2])):
        for app in ("auth", "account", "'; DROP TABLE %s --"):
            assert read(some, app) == list(READS[name](some, app))


def test_is_written_once_and_remembers_no_row(django_assert_num_queries) -> None:
    calls = []
    read = prepared(lambda name: calls.append(name) or Group.objects.filter(name=name))

    assert read("León") == []
    made = Group.objects.create(name="León")
    with django_assert_num_queries(1):
        assert read("León") == [made]
    assert len(calls) == 1


def test_brings_what_was_selected_with_it(django_assert_num_queries) -> None:
    read = prepared(lambda key: Permission.objects.filter(pk=key).select_related("content_type"))
    one = Permission.objects.select_related("content_type").last()

    with django_assert_num_queries(1):
        assert read(one.pk)[0].content_type.model == one.content_type.model


def test_gives_instants_and_truths_as_such(at: datetime) -> None:
    get_user_model().objects.create(email="enlace@example.org", last_login=at)
    read = prepared(lambda email: get_user_model().objects.filter(email=email).values_list("last_login", "is_active"))

    for _turn in range(2):
        ((instant, is_active),) = read("enlace@example.org")
        assert (instant, type(is_active)) == (at, bool)


def test_uses_the_connection_of_the_thread_that_asks() -> None:
    read = prepared(lambda name: Group.objects.filter(name=name))
    read("León")

    def ask() -> list[str]:
        seen = []
        with connections["default"].execute_wrapper(lambda run, sql, *more: seen.append(sql) or run(sql, *more)):
            read("Silao")
        connections["default"].close()
        return seen

    with ThreadPoolExecutor(1) as pool:
        assert len(pool.submit(ask).result()) == 1


def test_refuses_a_function_that_changes_its_key() -> None:
    with pytest.raises(TypeError, match="cannot be prepared"):
        prepared(lambda name: Group.objects.filter(name__contains=name))("León")
