"""The sections that close a commitment, a workshop or the work on a milestone…"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from datetime import UTC, date, datetime
from decimal import Decimal
from io import BytesIO
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import translation
from PIL import Image

from tequio.agreements.tests import worlds as pledges
from tequio.diagnostics.tests import worlds as diagnostics
from tequio.drafting.tests import worlds as drafting
from tequio.gatherings.actions import add_lesson
from tequio.gatherings.tests import worlds as gatherings
from tequio.kit.days import keep_digits
from tequio.kit.part import note_unused
from tequio.paper.writing import Items, Picture, Table
from tequio.plans import actions as plans
from tequio.plans.tests import worlds as promised
from tequio.reports.sections import accounts
from tequio.reports.sections.closing import SECTIONS
from tequio.reports.sections.closing.route import choose_phase
from tequio.reports.sections.saying import draw_loom
from tequio.reports.sections.telling import Figure, Gap, Scope, Shot, Subchapter, Told
from tequio.reports.tests.worlds_busy import open_proofs
from tequio.tracking.evaluations.actions import link_gathering
from tequio.tracking.tests import worlds as tracking
from tequio.training.tests import worlds as training
from tequio.web.loom import Row, Thread

pytestmark = pytest.mark.django_db

FINAL, WORKSHOP, ACTIVITY = (
    [name for name in SECTIONS if name.startswith(kind)] for kind in ("final", "workshop", "activity")
)
PHASES = (("Planeación", date(2023, 1, 1), date(2023, 3, 1)), ("Datos", date(2023, 3, 1), date(2023, 7, 1)))


@pytest.fixture
def at() -> datetime:
    return datetime(2024, 2, 15, 17, tzinfo=UTC)


@pytest.fixture
def world(at: datetime) -> Any:
    made = tracking.nuevo_leon(at)
    made.by = {"actor": made.coordination, "at": at}
    made.scope = Scope(made.jurisdiction, made.jurisdiction.day_of(at), plan=made.plan, commitment=made.lab)
    return made


@keep_digits  # as a report collects them
def tell(scope: Scope, *names: str, language: str = "es") -> list[Told]:
    with translation.override(language):
        return [one for name in names for one in SECTIONS[name](scope)]


def keep(kind: type, told: Iterable[Told]) -> list[Any]:
    return [one for one in open_proofs(told) if isinstance(one, kind)]


def read_figures(told: Iterable[Told]) -> dict[str, str]:
    return {one.key: one.value for one in keep(Figure, told)}


def cut_parts(told: Iterable[Told]) -> dict[str, str]:
    """Return all that each subchapter says, by its heading."""
    parts, heading = {}, ""
    for one in told:
        heading = one.heading if isinstance(one, Subchapter) else heading
        parts[heading] = parts.get(heading, "") + repr(one)
    return parts


def lay_phases(world: Any, phases: Iterable[tuple[str, date, date]] = PHASES) -> None:
    rows = [{"title": title, "start": start, "end": end} for title, start, end in phases]
    plans.save_roadmap(commitment=world.lab, rows=rows, revision=None, reason="Se acordó.", **world.by)


def hold_session(world: Any, at: datetime, **values: Any) -> Any:
    met = gatherings.report(gatherings.session(world, at, **values), world, at)
    link_gathering(commitment=world.lab, gathering=met, **world.by)
    return met


def hand_in_photograph(world: Any, at: datetime, title: str, tone: str = "red") -> Any:
    written = BytesIO()
    Image.new("RGB", (60, 40), tone).save(written, "PNG")
    said = {"title": title, "credit": "Archivo de la mesa", "upload": SimpleUploadedFile("a.png", written.getvalue())}
    return tracking.hand_in(promised.milestone(world.lab, "Reglas"), world.liaison, at, "photograph", **said)


@pytest.mark.parametrize(
    ("first", "last", "chosen"),
    [(1, 3, 0), (1, 6, 1), (2, 2, 0), (5, 5, 3), (4, 9, 1), (10, 11, None)],
)
def test_put_a_thing_in_the_phase_whose_days_are_most_like_its_own(first: int, last: int, chosen: int | None) -> None:
    def span(first: int, last: int) -> tuple[date, date]:
        return date(2023, first, 1), date(2023, last, 28)

    assert choose_phase(span(first, last), [span(1, 3), span(1, 7), None, span(5, 5)]) == chosen


@pytest.mark.slow
def test_tell_each_milestone_once_in_its_phase_and_lose_nothing_that_falls_in_none(world: Any, at: datetime) -> None:
    lay_phases(world)
    hold_session(world, at, on=date(2023, 5, 1))
    hold_session(world, at, title="Segunda sesión")

    told = tell(world.scope, "final_phases")

    parts = cut_parts(told)
    assert "Reglas de convivencia" in parts["Planeación"]
    assert all(one in parts["Datos"] for one in ("Inventario de datos", "Momento 3", "achievement 0", "learning 3"))
    assert "Momento 0" in parts["Segunda sesión"]
    listed = [row[0] for one in keep(Table, told) for row in one.rows]
    assert sorted(listed) == sorted(world.lab.milestones.values_list("title", flat=True))
    assert len(read_figures(told)) == len(keep(Figure, told)), "no key twice"


@pytest.mark.slow
def test_keep_the_key_of_a_phase_that_is_renamed_and_in_every_language(world: Any) -> None:
    lay_phases(world)
    before = [one.key for one in keep(Subchapter, tell(world.scope, "final_phases"))]
    lay_phases(world, [(f"Otra {title}", *days) for title, *days in PHASES])

    assert [one.key for one in keep(Subchapter, tell(world.scope, "final_phases", language="en"))] == before


@pytest.mark.slow
@pytest.mark.parametrize("which", ["lab", "sheet"])
def test_say_of_a_commitment_with_nothing_yet_what_is_missing_and_print_no_blank(world: Any, which: str) -> None:
    commitment = getattr(world, which)

    told = tell(replace(world.scope, commitment=commitment), *FINAL)

    gaps = [one.says for one in keep(Gap, told)]
    assert sum("no tiene evidencia aceptada" in one for one in gaps) == commitment.milestones.count()
    assert any("no tiene hoja de ruta" in one for one in gaps)
    assert all(one.url.startswith("http") for one in keep(Gap, told))
    assert all(one.rows and 0 < len(one.columns) <= 6 for one in keep(Table, told))
    assert all(one.items for one in keep(Items, told))
    assert len(keep(Subchapter, told)) == {"lab": 2, "sheet": 3}[which], "its horizons, or its key actions"


@pytest.mark.slow
def test_keep_what_was_reported_apart_from_what_was_verified(world: Any, at: datetime) -> None:
    first, second = (promised.milestone(world.lab, one) for one in ("Reglas", "Inventario"))
    tracking.finish(first, world.liaison, world.coordination, at)
    tracking.hand_in(second, world.liaison, at, "report")
    tracking.report(second, "finished", world.liaison, at)

    told = tell(world.scope, "final_outcome")

    figures = read_figures(told)
    assert (figures["kept"], figures["reported"][:2], figures["verified"][:2]) == ("1", "29", "14")
    assert "Verificado: 1" in keep(Picture, told)[0].alt


def test_show_a_photograph_with_its_credit_only_once_it_was_accepted(world: Any, at: datetime) -> None:
    piece = hand_in_photograph(world, at, "La primera mesa")
    assert "La primera mesa" not in repr(tell(world.scope, *FINAL))

    tracking.accept(piece, world.coordination, at)

    (shot,) = keep(Shot, tell(world.scope, *FINAL))
    assert (shot.file, shot.alt, shot.credit) == (piece.file.public_id, "La primera mesa", "Archivo de la mesa")


@pytest.mark.slow
def test_tell_nothing_that_is_private(world: Any, at: datetime) -> None:
    link_gathering(commitment=world.lab, gathering=gatherings.session(world, at, title="Sesión SECRETA"), **world.by)
    held = training.draft(world, at, title="Taller SECRETO", commitment=world.lab)
    pledges.draft(world, at, commitment=world.lab, practices=["Práctica SECRETA"])
    drafting.written(world, at, title="Guía SECRETA", commitment=world.lab)
    unpublished = promised.lab(world, world.plan, at, title="Compromiso SECRETO")
    leaf = promised.milestone(world.lab, "Reglas")
    tracking.hand_in(leaf, world.liaison, at, "agreement", title="Pieza SECRETA")

    assert "SECRET" not in repr(tell(replace(world.scope, milestone=leaf), *FINAL, *ACTIVITY))
    hidden = tell(replace(world.scope, commitment=unpublished, workshop=held), *FINAL, *WORKSHOP)
    assert {type(one) for one in hidden} == {Gap}


@pytest.mark.slow
@pytest.mark.postgres
def test_tell_nothing_of_a_part_that_the_place_does_without(world: Any, at: datetime) -> None:
    hold_session(world, at)
    pledges.published(world, at, commitment=world.lab)
    assert all(one in repr(tell(world.scope, *FINAL)) for one in ("Momento 0", "recommendation 0", "Cartas compromiso"))

    type(world.jurisdiction).objects.filter(pk=world.jurisdiction.pk).update(unused_parts=["gatherings", "agreements"])
    world.jurisdiction.refresh_from_db()
    try:
        told = repr(tell(world.scope, *FINAL))
    finally:
        note_unused(world.jurisdiction.slug, ())

    assert not any(one in told for one in ("Momento 0", "recommendation 0", "Cartas compromiso", "/aprendizajes"))


@pytest.mark.slow
def test_tell_a_diagnosis_once_the_commitment_cites_its_page(world: Any, at: datetime) -> None:
    area = diagnostics.asking(world, at)
    diagnostics.answer(area.recipients.first(), at)
    study = diagnostics.publish(world, area.diagnosis, at)
    key = f"{study.public_id}-answered"
    assert key not in read_figures(tell(world.scope, "final_phases"))

    rows = [{"title": "Diagnóstico", "url": f"https://nl.example{study.get_absolute_url()}"}]
    plans.save_deliverables(commitment=world.lab, rows=rows, revision=None, reason="Se entregó.", **world.by)

    assert read_figures(tell(world.scope, "final_phases"))[key] == "1"


def test_take_only_the_lessons_that_name_the_commitment_and_sort_them_by_whom_they_are_for(world: Any) -> None:
    for text, addressee, source in (
        ("Seguir", "", world.lab.title.upper()),
        ("Usen la guía", "Universidades", world.lab.title),
        ("Enséñenla", "universidades", world.lab.title),
        ("De otro", "", world.sheet.title),
    ):
        said = {"kind": "recommendation", "text": text, "addressee": addressee, "source": source}
        add_lesson(jurisdiction=world.jurisdiction, values=said, **world.by)

    assert [one.items for one in keep(Items, tell(world.scope, "final_future"))] == [("Seguir",)]
    (asked,) = keep(Table, tell(world.scope, "final_exhortations"))
    assert asked.rows == (("Universidades", "Usen la guía\nEnséñenla"),)


@pytest.mark.slow
def test_cost_no_more_queries_for_more_workshops_pledges_and_photographs(world: Any, at: datetime) -> None:
    costs = []
    for tone in ("red", "blue"):
        training.report(world, training.draft(world, at, commitment=world.lab), at)
        pledges.published(world, at, commitment=world.lab, topic=tone)
        tracking.accept(hand_in_photograph(world, at, "La mesa", tone), world.coordination, at)
        tell(world.scope, *FINAL)
        with CaptureQueriesContext(connection) as asked:
            told = tell(world.scope, *FINAL)
        costs.append(len(asked))

    assert costs[0] == costs[1]
    assert [read_figures(told)[key] for key in ("workshops", "attendances", "pledging", "pledged")] == [
        "2",
        "98",
        "1",
        "4",
    ]


@pytest.mark.postgres
def test_tell_a_workshop_in_sentences_with_only_its_public_materials(world: Any, at: datetime) -> None:
    stage = training.cycle(world, at).stages.first()
    held = training.announced(world, at, commitment=world.lab, stage=stage, facilitator="Dirección de Formación")
    training.material(world, at, held)
    training.material(world, at, held, title="Láminas SECRETAS", publish=False)
    training.report(world, held, at, tasks=[{"text": "Repetirlo", "owner": world.institutions.culture}])
    held.gathering.refresh_from_db()

    told = tell(replace(world.scope, workshop=held), *WORKSHOP)

    said = (
        "La actividad se llevó a cabo el 15 de febrero de 2024",
        "saber qué son los datos abiertos.",
        f"del compromiso «{world.lab.title}»",
        "a la primera de las tres etapas del Primer ciclo (",
        "Se fijó este propósito: saber",
        "La actividad estuvo dirigida a quienes publican datos.",
        "a cargo de la Dirección de Formación.",
        "Asistieron 27 mujeres y 22 hombres.",
        "estas 2 instituciones",
        "Repetirlo",
        "Láminas del taller",
    )
    assert [one for one in said if one not in repr(told)] == []
    assert read_figures(told).items() >= {"institutions": "2", "people": "49", "hours": "2", "lessons": "1"}.items()
    assert [one for one in ("SECRET", "49 personas", "no es abierta", "del plan «") if one in repr(told)] == []
    assert [one.says for one in keep(Gap, told)] == ["Su galería no tiene imágenes."]


@pytest.mark.slow
@pytest.mark.postgres
def test_tell_of_a_milestone_only_what_fell_in_the_period(world: Any, at: datetime) -> None:
    leaf = promised.milestone(world.lab, "Reglas")
    may = hold_session(world, at, title="De mayo", on=date(2023, 5, 1))
    june = hold_session(world, at, title="De junio", on=date(2023, 6, 1))
    hold_session(world, at, title="De otro hito", on=date(2023, 6, 2))
    hold_session(world, at, title="De diciembre")
    for title, day, met in (("Acta de junio", date(2023, 6, 10), june), ("Acta de julio", date(2023, 7, 1), may)):
        said = {"title": title, "dated_on": day, "url": f"https://nl.example{met.get_absolute_url()}"}
        piece = tracking.hand_in(leaf, world.liaison, at, "minutes", **said)
        tracking.accept(piece, world.coordination, at)
    scope = replace(world.scope, milestone=leaf, first=date(2023, 5, 15), last=date(2023, 6, 30))

    told = tell(scope, *ACTIVITY)

    assert [read_figures(told)[key] for key in ("gatherings", "attendances", "pieces")] == ["2", "20", "1"]
    assert all(one in repr(told) for one in ("De mayo", "Acta de junio", "achievement 0", "recommendation 3"))
    assert not any(one in repr(told) for one in ("De diciembre", "Acta de julio"))
    assert ["De otro hito" in repr(keep(kind, told)) for kind in (Table, Gap)] == [False, True]
    empty = tell(replace(scope, first=date(2022, 1, 1), last=date(2022, 1, 31)), *ACTIVITY)
    assert (len(keep(Gap, empty)), keep(Table, empty)) == (2, [])


def test_say_of_a_milestone_what_the_report_of_a_period_says(world: Any, at: datetime) -> None:
    counted = tracking.counted(promised.milestone(world.lab, "Inventario"), "10")
    tracking.report(counted, "in-progress", world.liaison, at, value=Decimal(6))
    tracking.finish(promised.milestone(world.lab, "Reglas"), world.liaison, world.coordination, at)

    outcome, final = (tell(world.scope, name, language="en") for name in ("final_outcome", "final_phases"))
    with translation.override("en"):
        axis = keep_digits(list)(accounts.SECTIONS["axis_progress"](world.scope))

    said, same = ({row[0]: row[2] for one in keep(Table, told) for row in one.rows} for told in (axis, final))
    assert said == same
    assert said[counted.title].startswith("In progress\n6 of 10")
    assert said["Reglas de convivencia de la mesa"].endswith("\n15/02/2024")
    assert keep(Picture, axis)[0].alt == keep(Picture, outcome)[0].alt


def test_cut_a_long_loom_into_pictures_that_fit_a_page_and_explain_it_once() -> None:
    with translation.override("en"):
        pictures = list(draw_loom([Row("<Datos>", [Thread("stuck", "")] * 250), Row("Sin hitos", [])]))

    assert [one.svg.count("<rect") for one in pictures] == [240, 10 + 1]
    assert [("&lt;Datos&gt;" in one.svg, "Stuck: 250" in one.svg) for one in pictures] == [(True, False), (False, True)]
    assert not list(draw_loom([Row("", [])]))
