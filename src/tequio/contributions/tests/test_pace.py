"""The page of response times leaves out nothing that waits, and says in which days it counts."""

from __future__ import annotations

from datetime import datetime, timedelta

import pytest
from django.test import Client
from lxml import html

from tequio.contributions.tests import worlds
from tequio.kit import clock
from tequio.kit.days import write_day

pytestmark = pytest.mark.django_db


def test_one_quick_answer_does_not_hide_those_that_are_overdue(at: datetime) -> None:
    world, today = worlds.nuevo_leon(at), at + timedelta(days=40)
    asked = [worlds.ask(world, world.lab, day, text=f"¿Y el mapa {n}?")[0] for n, day in enumerate((at, at, at, today))]
    worlds.answer(asked[0], world.liaison, at + timedelta(minutes=20))

    with clock.frozen(today):
        page = html.fromstring(Client().get("/nl/preguntas/tiempos/").text)
        oldest = write_day(world.jurisdiction.day_of(at))

    assert [" ".join(one.text_content().split()) for one in page.find_class("figure")] == [
        "1 de 4 aportaciones tienen respuesta Siguen esperando: 3; de ellas, con atraso: 2. "
        f"La más antigua llegó el {oldest}.",
        "1 de 3 se respondieron a tiempo De las que ya tienen respuesta o cuyo plazo venció.",
        "<1 días naturales para responder (mediana) Solo de las que ya tienen respuesta. "
        "Cuentan fines de semana y días festivos.",
    ]
