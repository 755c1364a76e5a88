"""Without this the tests still pass, and take several times as long."""

from django.db import connection, transaction

from tequio.kit.versions import read_versions
from tequio.people.models import Jurisdiction
from tequio.people.tests.kept import kept
from tequio.record.models import Installation
from tests.flush import WITHOUT_MODEL


def test_a_world_is_built_once_and_its_tables_get_new_versions(db, at):
    built, versions = [], set()
    world = kept(lambda _at: built.append(Jurisdiction.objects.create(slug="once")))
    Installation.objects.get_or_create(defaults={"site": "once", "born_at": at})

    for _time in range(3):
        with transaction.atomic():
            world(at)
            assert Jurisdiction.objects.get().slug == "once"
            versions.add(read_versions()["people_jurisdiction"])
            transaction.set_rollback(True)

    assert (len(built), len(versions)) == (1, 3)


def test_every_table_without_a_model_is_emptied_after_real_transactions(db):
    known = {*connection.introspection.django_table_names(), "django_migrations", "record_tableversion"}
    others = {name for name in connection.introspection.table_names() if not name.startswith("portal_words_")} - known

    assert others == WITHOUT_MODEL
