"""A report is worth reading…"""

from __future__ import annotations

import re
import zipfile
from datetime import UTC, date, datetime
from io import BytesIO
from typing import Any

import pikepdf
import pytest
from django.conf import settings
from django.urls import reverse
from django.utils import translation
from lxml import html

from tequio.agreements.tests import worlds as pledges
from tequio.kit.days import keep_digits
from tequio.kit.policy import Refused
from tequio.outreach.tests.worlds import browse
from tequio.paper.passages import Returned
from tequio.paper.richtext import parse_line
from tequio.reports import actions
from tequio.reports.exports import find_outside, lay_paper
from tequio.reports.models import Report
from tequio.reports.queries.arranging import ANNEX, place_photos
from tequio.reports.queries.documents import is_news, write_document
from tequio.reports.queries.linking import shape_links
from tequio.reports.queries.passages import Chapter
from tequio.reports.sections.prose import join_sentences, say_purpose, say_when, write_sentence
from tequio.reports.tests import worlds
from tequio.reports.tests.test_closing import hand_in_photograph, hold_session, lay_phases
from tequio.tracking import actions as tracking_actions
from tequio.tracking.models import Evidence
from tequio.tracking.queries import Span
from tequio.tracking.tests import worlds as tracking

pytestmark = pytest.mark.django_db

HALF = {"first_on": date(2024, 1, 1), "last_on": date(2024, 6, 30)}


@pytest.fixture
def at() -> datetime:
    return datetime(2024, 2, 15, 17, tzinfo=UTC)


@pytest.fixture
def world(site: str, at: datetime) -> Any:
    """A commitment in phases, with a session, a letter and two accepted photographs."""
    made = tracking.nuevo_leon(at)
    made.by = {"actor": made.coordination, "at": at}
    lay_phases(made)
    hold_session(made, at, on=date(2023, 5, 1))
    pledges.published(made, at, commitment=made.lab)
    made.pieces = [hand_in_photograph(made, at, *one) for one in (("La firma", "red"), ("La mesa", "blue"))]
    for piece in made.pieces:
        tracking.accept(piece, made.coordination, at)
    made.first, made.second = (one.file.public_id for one in made.pieces)
    return made


def read(report: Report) -> dict[str, Any]:
    return write_document(Report.objects.get(pk=report.pk).draft)


def list_photos(document: dict[str, Any]) -> dict[str, str]:
    return {one["alt"]: part["key"] for part in document["parts"] for one in part["blocks"] if one["kind"] == "photo"}


def list_rows(document: dict[str, Any]) -> list[list[list[str]]]:
    return [one["values"] for part in document["parts"] for one in part["blocks"] if one["kind"] == "figures"]


def test_it_opens_with_three_figures_and_its_sentences_lead_to_the_annex(world: Any, at: datetime) -> None:
    document = read(worlds.begin(world, at))

    *story, annex = document["parts"]
    assert list_rows(document) == [story[0]["blocks"][0]["values"]]
    assert list_rows(document)[0] == [
        ["7", "Pasos fuera de plazo, sin informe"],
        ["2", "Prácticas comprometidas"],
        ["1", "Instituciones que se comprometieron"],
    ], "what is past its date comes before what was achieved"
    assert ("://" in repr(story), re.findall(r"(?:Cuándo|Objetivo|Para qué|Día): ", repr(story))) == (False, [])
    headings = [one["text"] for one in annex["blocks"] if one["kind"] == "heading"]
    assert (annex["key"], headings) == (
        ANNEX,
        ["1. Cómo va cada paso", "2. Cartas compromiso", "3. Evidencia aceptada", "4. Dónde leer más"],
    )
    assert "No hay publicaciones registradas (anexo 2)." in repr(story)
    assert all(one in repr(annex) for one in world.lab.milestones.values_list("title", flat=True))


def test_a_chapter_that_is_left_out_takes_its_annexes_and_figures_along(world: Any, at: datetime) -> None:
    report = worlds.begin(world, at)
    chapters = [one | {"is_hidden": one["key"] == "phases"} for one in report.draft.outline]

    document = read(actions.arrange_chapters(report=report, chapters=chapters, **world.by))

    assert not any(one in repr(document) for one in ("Cartas compromiso", "Prácticas comprometidas", "La firma"))


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["final", "activity", "axis", "institution", "oversight", "self-assessment"])
def test_every_kind_has_figures_first_a_cover_a_letterhead_and_named_links(world: Any, at: datetime, kind: str) -> None:
    leaf, met = world.pieces[0].milestone, hold_session(world, at, title="De enero", on=date(2024, 1, 10))
    minutes = tracking.hand_in(leaf, world.liaison, at, "minutes", url=f"https://nl.example{met.get_absolute_url()}")
    tracking.accept(minutes, world.coordination, at)
    about = {
        "activity": leaf,
        "institution": world.institutions.culture,
        "oversight": None,
        "self-assessment": world.plan,
    }
    report = worlds.begin(world, at, kind, about=about.get(kind, world.lab), **HALF)
    document = read(report)

    paper, pdf = lay_paper(report, document), worlds.draft_file(report)

    first = document["parts"][0]["blocks"][0]
    assert (first["kind"], len(first["values"])) == ("figures", 3)
    assert sorted([document["cover"]["alt"], *list_photos(document)]) == ["La firma", "La mesa"], "each once"
    assert paper.cover is not None
    assert paper.letterhead is not None
    assert paper.letterhead.authority == world.jurisdiction.name
    assert re.findall(r"https?://[\w.]+", worlds.read_pdf(pdf)) == ["https://creativecommons.org"]
    with pikepdf.open(BytesIO(pdf)) as opened:
        followed = {
            str(one.A.URI)
            for page in opened.pages
            for one in page.get("/Annots", ())
            if "/A" in one and "/URI" in one.A
        }
    address = document["parts"][-1]["blocks"][-1]["lines"][0].split("\n")[1]
    assert address in followed
    for shape, member in (("docx", "word/_rels/document.xml.rels"), ("odt", "content.xml")):
        assert address.encode() in zipfile.ZipFile(BytesIO(worlds.draft_file(report, shape))).read(member)


@pytest.mark.postgres
def test_people_choose_its_cover_its_figures_and_the_chapter_of_a_photograph(world: Any, at: datetime) -> None:
    report = worlds.publish(world, worlds.begin(world, at), at)
    signed, client = report.editions.get().text, browse(world.coordination)
    url = reverse("reports:layout", args=["nl", report.public_id])
    (form,) = html.fromstring(client.get(url).text).xpath("//main//form")
    assert (form.fields["cover"], form.fields[f"place-{world.second}"]) == (world.first, "phases.phase-1")
    untouched = {name: [one for key, one in form.form_values() if key == name] for name in dict(form.form_values())}
    assert client.post(url, untouched).status_code == 302
    assert not is_news(Report.objects.get().draft, report.editions.get())

    chosen = {"cover": world.second, f"place-{world.first}": "learnings", f"place-{world.second}": "-"}
    assert client.post(url, chosen | {"figures": ["outcome:milestones"]}).status_code == 302

    actions.renew_report(report=report, **world.by)
    document = read(report)
    assert (document["cover"]["alt"], list_photos(document)) == ("La mesa", {"La firma": "learnings"})
    assert list_rows(document) == [[["7", "Pasos"]]]
    assert report.editions.get().text == signed
    page = html.fromstring(browse().get(worlds.publish(world, report, at, "Otra portada.").get_absolute_url()).text)
    assert page.xpath("//header//figure/img/@alt") == ["La mesa"]
    assert client.post(url, {"cover": "-"}).status_code == 302
    assert ("cover" in read(report), list_rows(read(report))) == (False, [])


def test_what_it_does_not_offer_is_refused_and_a_chapter_that_leaves_gives_its_photograph_back(
    world: Any, at: datetime
) -> None:
    report = worlds.begin(world, at)
    four = [f"outcome:{one}" for one in ("milestones", "kept", "verified", "reported")]
    for layout in ({"cover": "0" * 10}, {"places": {world.first: "other"}}, {"figures": ["x"]}, {"figures": four}):
        with pytest.raises(Refused):
            actions.lay_out_report(report=report, layout=layout, **world.by)
    actions.lay_out_report(report=report, layout={"cover": "", "places": {world.first: "future"}}, **world.by)
    chapters = [one | {"is_hidden": one["key"] == "future"} for one in report.draft.outline]

    actions.arrange_chapters(report=report, chapters=chapters, **world.by)

    assert list_photos(read(report))["La firma"] == "phases.phase-1"


def test_a_photograph_stands_in_the_phase_of_its_day_and_a_scanned_paper_in_none(world: Any, at: datetime) -> None:
    Evidence.objects.filter(pk=world.pieces[0].pk).update(kind="minutes")
    Evidence.objects.filter(pk=world.pieces[1].pk).update(dated_on=date(2023, 6, 1))

    report = worlds.begin(world, at)
    assert read(report)["cover"]["alt"] == "La mesa"

    document = read(actions.lay_out_report(report=report, layout={"cover": ""}, **world.by))

    assert list_photos(document) == {"La mesa": "phases.phase-2"}
    assert "La firma" in repr(document["parts"][-1])


def test_a_cover_that_is_no_longer_public_leaves_the_page_and_the_files(world: Any, at: datetime) -> None:
    report = worlds.publish(world, worlds.begin(world, at), at)
    Evidence.objects.filter(pk=world.pieces[0].pk).update(state="submitted")

    assert world.first not in browse().get(report.get_absolute_url()).text
    assert lay_paper(report, report.editions.get().document).cover is None


def test_of_many_spare_photographs_a_few_are_printed() -> None:
    def chapter(key: int) -> Chapter:
        return Chapter(str(key), "", 2, "", [], {}, [], spares=[{"file": f"{key}-{n}"} for n in range(3)])

    placed = place_photos([chapter(key) for key in range(8)], {"places": {"7-2": "0"}})

    assert [file for file, one in placed.items() if one.now] == [*(f"{k}-{n}" for k in range(6) for n in (0, 1)), "7-2"]


def test_an_address_names_the_line_above_it_and_people_s_signs_stay_text() -> None:
    ours, lines = (
        f"{settings.BASE_URL}/nl/",
        ["*Uno* [a](b)\nhttps://a.example/(x)\n2^3^", "https://b.example/\n*a\nb*"],
    )

    shaped = shape_links({"kind": "points", "lines": [*lines, f"Plan\n{ours}"]})

    assert [[(run.text, run.address) for run in parse_line(one)] for one in shaped["lines"]] == [
        [("*Uno* [a](b)", "https://a.example/(x)"), (" (a.example)\n2^3^", "")],
        [("b.example", "https://b.example/"), ("\n*a\nb*", "")],
        [("Plan", ours)],
    ]
    plain = {"kind": "paragraph", "text": "Véase https://a.example/ *hoy*", "style": "plain"}
    assert shape_links(plain) is plain


@pytest.mark.slow
def test_nobody_is_said_to_have_typed_an_address_that_an_older_file_printed(world: Any, at: datetime) -> None:
    draft = worlds.begin(world, at).draft
    printed = write_document(draft)["parts"][-1]["blocks"][-1]["lines"][0]
    returned: Returned = type("Older", (), {"outside": [" ".join(printed.split()), "Son 20."]})()

    assert find_outside(draft, returned) == ["Son 20."]


@pytest.mark.parametrize(
    ("start", "end", "precision", "said"),
    [
        (date(2024, 2, 28), None, "day", "el 28 de febrero de 2024"),
        (date(2024, 3, 1), date(2024, 6, 2), "day", "del 1 de marzo al 2 de junio de 2024"),
        (date(2023, 1, 1), date(2024, 6, 1), "month", "de enero de 2023 a junio de 2024"),
        (date(2024, 3, 5), date(2024, 5, 1), "month", "de marzo a mayo de 2024"),
        (date(2024, 3, 5), date(2024, 5, 1), "year", "en 2024"),
        (None, None, "day", ""),
    ],
)
def test_it_says_when_as_a_person_does(start: Any, end: Any, precision: str, said: str) -> None:
    with translation.override("es-mx"):
        assert keep_digits(say_when)(start, end, precision) == said


def test_its_sentences_have_their_articles_and_their_stops() -> None:
    who = ["Municipio de Monterrey", "Secretaría de Cultura", "INFO NL"]
    with translation.override("es-mx"):
        said = keep_digits(write_sentence)("De %(who)s: %(n)s.", who=who, n=1200)
        aims = [say_purpose(one) for one in ("Revisar el año", "Que la usen", "Taller de datos", "")]

    assert said == "Del Municipio de Monterrey, la Secretaría de Cultura e INFO NL: 1,200."
    assert aims == ["El propósito es revisar el año", "El propósito es que la usen", "Taller de datos", ""]
    assert join_sentences("Uno", 0, "¿Dos?", " ", "«Tres.»") == "Uno. ¿Dos? «Tres.»"


@pytest.mark.postgres
def test_a_closed_period_leads_to_its_report_with_its_dates_filled_in(site: str, at: datetime) -> None:
    world = tracking.nuevo_leon(at)
    by = {"actor": world.coordination, "at": at}
    span = Span("Primer semestre", date(2024, 1, 1), date(2024, 6, 30), date(2024, 7, 1), date(2024, 7, 15))
    (period,) = tracking_actions.lay_periods(plan=world.plan, spans=[span], **by)
    by["at"] = datetime(2024, 7, 20, 17, tzinfo=UTC)
    tracking_actions.close_period(period=period, reason="Se avisó.", **by)

    def list_links(who: Any = None) -> list[str]:
        page = browse(who).get(f"{world.plan.get_absolute_url()}periodos/{period.public_id}/")
        return list(html.fromstring(page.text).xpath("//ul[@class='aspects']//@href"))

    assert (list_links(), [one.split("/")[4] for one in list_links(world.liaison)]) == ([], ["institution"])
    begin, *others = list_links(world.coordination)
    (form,) = html.fromstring(browse(world.coordination).get(begin).text).xpath("//main//form")
    filled = [form.fields[name] for name in ("about", "first_on", "last_on")]
    assert filled == [world.plan.public_id, "2024-01-01", "2024-06-30"]

    report = worlds.begin(world, by["at"], "self-assessment", about=world.plan, **HALF)
    assert (list_links(world.coordination), list_links()) == ([report.draft_url, *others], [])
    assert [worlds.publish(world, report, by["at"]).get_absolute_url()] == list_links()
