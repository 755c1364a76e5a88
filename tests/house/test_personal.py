"""Every column that can hold personal data stands in the register, or says that it holds none.

`<app>/tests/impersonal.csv` has a line for each table: the columns that hold `none` (codes, hashes, figures), and the
`official` ones, which an office writes in its duty and the register covers as one kind. Tables of libraries belong to
the app that uses them.
"""

from __future__ import annotations

import csv
from collections import Counter
from pathlib import Path

import pytest
from django.apps import apps
from django.db import models
from django.test.utils import isolate_apps
from django.urls import get_resolver
from django.utils.functional import Promise

import tequio
from tequio.kit.part import every_part
from tequio.kit.personal import list_personal_data

SOURCE = Path(tequio.__file__).parent
OPEN_FIELDS = (models.CharField, models.TextField, models.JSONField, models.BinaryField, models.FileField)
OPEN_TABLES = {"people.User", "files.File", "files.Blob"}
APPS = sorted({one._meta.app_label for one in apps.get_models()})


def list_open_columns(model):
    """Return the columns of a table that take any text, a file or an account."""
    return {
        f"{model._meta.label}.{one.name}"
        for one in model._meta.local_concrete_fields
        if (one.is_relation and one.related_model._meta.label in OPEN_TABLES)
        or isinstance(one, models.GenericIPAddressField)
        or (isinstance(one, OPEN_FIELDS) and not one.choices and one.name != "public_id")
    }


def list_registered():
    return {
        f"{table.model._meta.get_field(name).model._meta.label}.{name}"
        for kind in list_personal_data()
        for table in kind.tables
        for name in (*table.columns, *table.internal)
    }


def list_impersonal():
    rows = (
        row
        for path in SOURCE.glob("*/tests/impersonal.csv")
        for row in csv.DictReader(path.read_text(encoding="utf-8").splitlines())
    )
    return [f"{row['table']}.{name}" for row in rows for name in f"{row['none']} {row['official']}".split()]


def list_routes(resolver, prefix=""):
    yield from (prefix + name for name in resolver.reverse_dict if isinstance(name, str))
    for name, (_path, inner) in resolver.namespace_dict.items():
        yield from list_routes(inner, f"{prefix}{name}:")


@pytest.mark.parametrize("app", APPS)
def test_every_column_says_whether_it_holds_personal_data(app):
    own = (one for one in apps.get_app_config(app).get_models() if ".tests." not in one.__module__)
    columns = set().union(*map(list_open_columns, own))

    silent = sorted(columns - list_registered() - set(list_impersonal()))

    assert not silent, f"declare each in {app}/personal.py or {app}/tests/impersonal.csv: {' '.join(silent)}"


@isolate_apps("tequio.people")
def test_a_new_column_of_text_mail_or_file_is_noticed():
    class Guest(models.Model):
        name, mail, photo = models.CharField(max_length=9), models.EmailField(), models.FileField()
        age, kind = models.IntegerField(), models.CharField(max_length=1, choices=[("a", "a")])

        class Meta:
            app_label = "people"

        def __str__(self):
            return self.name

    assert list_open_columns(Guest) == {"people.Guest.name", "people.Guest.mail", "people.Guest.photo"}


def test_what_is_called_impersonal_exists_and_is_said_once():
    said = list_impersonal()

    assert set(said) - set().union(*map(list_open_columns, apps.get_models())) == set()
    assert set(said) & list_registered() == set()
    assert [name for name, times in Counter(said).items() if times > 1] == []


def test_a_column_of_mail_is_never_impersonal_and_always_leads_to_its_rows():
    found = {
        (table.model, lookup) for kind in list_personal_data() for table in kind.tables for lookup in table.addresses
    }
    mails = {
        (model, one.name)
        for model in apps.get_models()
        for one in model._meta.local_concrete_fields
        if isinstance(one, models.EmailField)
    }

    assert mails - found == set()


def test_each_kind_says_whose_it_is_why_for_how_long_and_how_it_leaves():
    kinds, routes = list_personal_data(), set(list_routes(get_resolver()))

    assert len({kind.code for kind in kinds}) == len(kinds)
    for kind in kinds:
        words = [kind.name, kind.whose, kind.what, kind.purpose, kind.period]
        words += [label for table in kind.tables for label in table.columns.values()]
        assert all(isinstance(one, Promise) for one in words), kind.code
        assert kind.erase or kind.stays, f"{kind.code}: say why an erasure leaves it"
        assert kind.is_findable or not (kind.erase or kind.correctable), f"{kind.code}: no address leads to it"
        assert kind.part in {"", *(part.code for part in every_part())}, kind.code
        assert set(kind.routes) <= routes, kind.code
        assert not kind.correctable or set(kind.correctable) <= set(kind.tables[0].columns), kind.code


def test_every_lookup_of_the_register_can_be_asked():
    for kind in list_personal_data():
        for table in kind.tables:
            table.model._base_manager.values_list(*table.addresses, *filter(None, [table.parent]))
        if kind.is_findable:
            kind.tables[0].model._base_manager.values_list(
                kind.title or "pk", f"{kind.place}__slug" if kind.place else "pk"
            )
