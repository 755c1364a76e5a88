"""`config/creation_counters.py` changes where Django counts, and not what."""

from django.db import models
from django.db.models.manager import BaseManager


def test_new_fields_and_managers_keep_their_order_and_leave_their_classes_alone() -> None:
    before = [dict(vars(one)) for one in (models.Field, BaseManager)]

    made = [models.IntegerField(auto_created=True), models.CharField(), models.IntegerField()]
    managers = [models.Manager(), models.Manager()]

    assert made[0] < made[1] < made[2]
    assert managers[0].creation_counter < managers[1].creation_counter
    assert [dict(vars(one)) for one in (models.Field, BaseManager)] == before
