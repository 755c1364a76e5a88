"""A report that somebody signs…"""

from __future__ import annotations

from datetime import UTC, date, datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.utils import translation

from tequio.gatherings.queries.laying import lay_attendance
from tequio.kit.days import keep_digits
from tequio.paper.writing import Paragraph, Table
from tequio.people.vocab import Sector
from tequio.plans.tests.worlds import milestone
from tequio.reports.sections.prose import say_audience, say_venue, write_naming
from tequio.reports.sections.telling import Scope
from tequio.reports.tests.test_closing import cut_parts, keep, lay_phases, tell
from tequio.tracking import actions
from tequio.tracking.tests import worlds as tracking
from tequio.training.queries.workshops import say_speakers

AT = datetime(2024, 2, 15, 17, tzinfo=UTC)


@pytest.fixture
def world(db: None) -> Any:
    made = tracking.nuevo_leon(AT)
    made.by = {"actor": made.coordination, "at": AT}
    made.scope = Scope(made.jurisdiction, made.jurisdiction.day_of(AT), plan=made.plan, commitment=made.lab)
    return made


def test_puts_a_milestone_that_runs_through_several_phases_in_none(world: Any) -> None:
    lay_phases(world, [(f"Fase {n}", date(2023, 3 * n - 2, 1), date(2023, 3 * n, 1)) for n in (1, 2, 3)])
    long, short = (milestone(world.lab, one) for one in ("Reglas", "Inventario"))
    for leaf, first, last in ((long, 1, 9), (short, 3, 6)):
        days = {"start": date(2023, first, 1), "end": date(2023, last, 1)}
        world.lab.milestones.filter(pk=leaf.pk).update(precision="month", **days)

    told = tell(world.scope, "final_phases")

    phases = {row[0]: row[-1] for one in keep(Table, told) for row in one.rows}
    assert (phases[long.title], phases[short.title]) == ("Varias fases", "Fase 2")
    assert [name for name, said in cut_parts(told).items() if long.title in said] == [""]


def test_leaves_to_the_annex_that_the_government_is_done_unless_somebody_differs(world: Any) -> None:
    def read_story() -> str:
        return " ".join(one.text for one in tell(world.scope, "final_outcome") if isinstance(one, Paragraph))

    said: dict[str, Any] = {"commitment": world.lab, "at": AT}
    actions.assess_commitment(
        track="government", completion="complete", explanation="Listo.", actor=world.coordination, **said
    )
    assert ("Listo." in read_story(), "Listo." in repr(tell(world.scope, "final_outcome"))) == (False, True)
    assert "Se reporta como concluido. Listo." in repr(tell(world.scope, "final_outcome"))

    actions.assess_commitment(
        track="society", completion="limited", explanation="Falta.", actor=world.monitoring, **said
    )

    assert all(one in read_story() for one in ("Listo.", "Falta."))


@pytest.mark.parametrize(("role", "said"), [("lead", "Líder"), ("", "Líder"), ("support", "Contraparte")])
def test_calls_nobody_a_lead_who_only_supports(world: Any, role: str, said: str) -> None:
    world.lab.parties.filter(milestone=None, key_action=None).update(section="nongovernment", role=role)

    (listed,) = keep(Table, tell(world.scope, "final_presentation"))

    assert listed.rows[0][0] == f"{said} no gubernamental"


@pytest.mark.parametrize(
    ("name", "said"),
    [("Plan de Acción", "del Plan de Acción"), ("Guía Breve", "de la Guía Breve"), ("Abrir", "de «Abrir»")],
)
def test_names_a_thing_with_its_article_or_else_in_quotes(name: str, said: str) -> None:
    with translation.override("es-mx"):
        assert keep_digits(write_naming)("Es de %(it)s.", "it", name) == f"Es {said}."


def test_says_where_and_for_whom_and_lowers_no_name() -> None:
    with translation.override("es-mx"):
        venues = [keep_digits(say_venue)(one) for one in ("Salón de usos múltiples", "LABNL")]
        audiences = [say_audience(one) for one in ("Personal estatal", "Monterrey y Apodaca")]

    assert venues == ["en el Salón de usos múltiples", "en LABNL"]
    assert audiences == [
        f"La actividad estuvo dirigida {one}" for one in ("a personal estatal", "a: Monterrey y Apodaca")
    ]


def test_says_in_a_sentence_who_speaks_of_whatever_sector() -> None:
    def say(*sectors: str) -> str:
        lines: Any = [SimpleNamespace(segment=SimpleNamespace(sector=one)) for one in sectors]
        with translation.override("es-mx"):
            return say_speakers(lines)

    said = "El programa incluye 2 intervenciones del gobierno y 1 de la ciudadanía."
    assert (say("citizens", "government", "", "government"), say("")) == (said, "")
    assert all(map(say, Sector.values))


def test_counts_no_zero_beside_people_who_are_not_broken_down() -> None:
    counts = {"women": 0, "men": 20, "other": 0}
    with translation.override("es-mx"):
        laid = lay_attendance([("A", counts | {"unsaid": 7}), ("B", counts | {"unsaid": 0})])

    assert laid.columns[4] == "Sin desglose"
    assert laid.rows == (("A", "sin dato", "20", "sin dato", "7", "27"), ("B", "0", "20", "0", "0", "20"))
