"""A second thread draws a story's charts from its end, and nobody can tell which it drew."""

from __future__ import annotations

import threading

import pytest
from django.conf import settings
from django.utils import translation

from tequio.catalogue.queries.copies import _SERVING, database_path, provide_database
from tequio.lab.charts.queries import ahead, figures
from tequio.lab.questions.models import Asking
from tequio.lab.stories.models import Story
from tequio.lab.stories.queries import pin_addresses
from tequio.lab.stories.queries.figures import answer_stories
from tequio.lab.tests import worlds
from tests.waiting import HANG

pytestmark = pytest.mark.django_db


@pytest.fixture
def world(at):
    made = worlds.build(at)
    made.version = worlds.publish_data(made, at)
    made.asked = [Asking(made.version, f"agrupar={one}") for one in ("municipio", "fecha.mes")]
    return made


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", settings.LANGUAGE_CODE])
def test_two_are_drawn_at_once_as_each_would_be_alone(world, at, monkeypatch, language):
    text = "\n\n".join(settings.BASE_URL + one.address("lab:make_chart") for one in world.asked)
    story = worlds.publish(world, at, Story, title="Fugas", text=pin_addresses(text, world.jurisdiction))
    both, draw, spoken = threading.Barrier(2, timeout=HANG), figures.draw, []

    def draw_together(*given):
        both.wait()
        spoken.append(translation.get_language())
        return draw(*given)

    with translation.override(language):
        alone = [figures.draw_figure(one) for one in world.asked]
        _SERVING.forget(database_path(world.version))
        monkeypatch.setattr(figures, "draw", draw_together)

        assert [one.drawn for one in answer_stories([story])[0].values()] == alone
        assert spoken == [translation.get_language()] * 2


def test_neither_sql_nor_a_missing_copy_is_taken_from_whoever_asked(world):
    copy = provide_database(world.version)
    with ahead.draw_ahead([(Asking(world.version, sql="SELECT 1"), "")] * 2):
        assert not ahead._HELPER.locked()

    copy.unlink()
    with ahead.draw_ahead([(one, "") for one in world.asked]):
        assert not ahead._HELPER.locked()


def test_a_page_that_fails_leaves_the_thread_to_the_next(world, monkeypatch):
    provide_database(world.version)
    monkeypatch.setattr(ahead, "draw_figure", lambda *_: figures.Figure(""))

    with pytest.raises(LookupError, match="True"), ahead.draw_ahead([(one, "") for one in world.asked]):
        raise LookupError(ahead._HELPER.locked())

    assert not ahead._HELPER.locked()
