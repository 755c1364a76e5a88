"""The page of an institution's word…"""

from __future__ import annotations

import csv
import io
from collections.abc import Iterator
from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils.html import strip_tags

from tequio.contributions.models import Contribution, thread_url
from tequio.contributions.tests import worlds as asking
from tequio.kit import clock
from tequio.kit.days import write_day
from tequio.kit.policy import Refused
from tequio.people import actions as offices
from tequio.people.models import Institution
from tequio.people.tests import worlds as people
from tequio.plans import actions as plans
from tequio.plans.models import Commitment, Milestone, Party
from tequio.plans.vocab import Section, State
from tequio.tracking import queries
from tequio.tracking.queries.answering import responsible_of
from tequio.tracking.queries.lists import public_milestones
from tequio.tracking.queries.word import OwedStep, Stake, Word, words_of
from tequio.tracking.tests import worlds

pytestmark = pytest.mark.slow


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[SimpleNamespace]:
    """Culture answers for the lab's seven milestones: it kept one, and says so of another."""
    with clock.frozen(at):
        made = worlds.nuevo_leon(at)
        worlds.finish(worlds.milestone(made.lab, "Reglas"), made.liaison, made.coordination, at)
        made.claimed = worlds.milestone(made.lab, "Inventario")
        worlds.hand_in(made.claimed, made.liaison, at)
        worlds.report(made.claimed, "finished", made.liaison, at)
        made.culture = made.institutions.culture
        yield made


def read_page(body: Institution, query: str = "") -> str:
    answer = Client().get(body.get_absolute_url() + query)
    assert answer.status_code == 200
    return " ".join(strip_tags(answer.content.decode()).split())


def add_body(world: SimpleNamespace, name: str, at: datetime) -> Institution:
    by = {"actor": world.coordination, "at": at}
    return offices.add_institution(jurisdiction=world.jurisdiction, name=name, sector="government", **by)


def share_abroad(world: SimpleNamespace, at: datetime) -> Institution:
    """Let an institution of another place take one milestone of the lab."""
    body: Institution = people.mexico(at).institutions.culture
    taken = [worlds.milestone(world.lab, "Convenios")]
    rows = [{"name": body.name, "institution": body, "jurisdiction": body.jurisdiction, "milestones": taken}]
    plans.save_shares(
        commitment=world.lab, rows=rows, revision=None, reason="Se suma.", actor=world.coordination, at=at
    )
    return body


def ask_institution(body: Institution, text: str) -> Contribution:
    """Go as a stranger does: from the page, by its button, to the form."""
    client, address = Client(), thread_url(body.jurisdiction, body.urn)
    assert f'href="{address}#write">Pregúntale<' in client.get(body.get_absolute_url()).content.decode()
    assert client.post(address, {"kind": "question", "text": text}, follow=True).status_code == 200
    return Contribution.objects.get(text=text)


def test_answers_first_with_its_steps_kept_late_and_unproven(world: SimpleNamespace, at: datetime) -> None:
    with clock.frozen(at.replace(year=2025)):
        said = read_page(world.culture)

    assert (
        "Es responsable de 7 pasos. Verificados: 1. Los demás: 1 reportado como terminado sin verificar"
        " y 5 que vencieron sin informe. Cifras al 12 de junio de 2025. Pregúntale"
    ) in said
    assert "1 de 7 pasos verificados. Los demás: 1 reportado" in said
    assert "Dirección, Unidad de Datos" in said


@pytest.mark.parametrize(
    ("steps", "said"),
    [
        ("k", "Es responsable de un paso, ya verificado. Otra persona revisó y aceptó la evidencia."),
        ("kk", "Es responsable de 2 pasos, todos verificados. Otra persona revisó y aceptó la evidencia."),
        ("l", "Es responsable de un paso, aún sin verificar. Situación: 1 atrasado."),
        (
            "cc",
            "Es responsable de 2 pasos y ninguno está verificado aún."
            " Situación: 2 reportados como terminados sin verificar.",
        ),
        ("kp", "Es responsable de 2 pasos. Verificados: 1. Los demás: 1 pendiente sin atraso."),
        ("", "No es responsable de ningún paso. Ningún compromiso público la menciona."),
    ],
)
def test_has_a_sentence_for_each_way_in_which_steps_stand(steps: str, said: str) -> None:
    kinds = {
        "k": ("finished", False, True, None, 0),
        "c": ("finished", True, True, None, 0),
        "p": ("in-progress", False, True, None, 0),
        "l": ("stuck", False, False, None, 3),
    }
    word = Word([OwedStep(1, "", "", Commitment(), *kinds[one]) for one in steps], stakes=[])

    assert f"{word.headline} {word.detail}".split() == said.split()


def test_says_where_all_its_steps_are_shared(world: SimpleNamespace, at: datetime) -> None:
    def is_told() -> bool:
        culture = world.institutions.culture
        return "responsabilidad compartida" in words_of([culture], at=at)[culture.pk].summary

    assert not is_told()
    for one in Commitment.objects.all():
        one.shares.create(name="Otra", institution=world.institutions.monitoring).milestones.set(one.milestones.all())
    assert is_told()


def test_tells_honestly_of_a_body_that_only_takes_part_or_only_leads(world: SimpleNamespace) -> None:
    leading = Word(stakes=[Stake(commitment=world.lab, is_lead=True)])

    assert "No es responsable de ningún paso. Participa en 2 compromisos." in read_page(
        world.institutions.civil_society
    )
    assert leading.detail == "Encabeza 1 compromiso, en el que ningún paso está a su nombre."


@pytest.mark.postgres
@pytest.mark.parametrize("case", ["as written", "nearer", "shared", "merged", "society", "nobody", "draft"])
def test_counts_what_the_pages_of_commitments_say(world: SimpleNamespace, at: datetime, case: str) -> None:
    other = world.institutions.monitoring
    if case == "nearer":
        first, second, *_rest = worlds.activities(world.sheet, "1")
        named = {"commitment": world.sheet, "name": "Otra"}
        Party.objects.filter(commitment=world.sheet, key_action=first.key_action).delete()
        Party.objects.create(**named, key_action=first.key_action, section=Section.KEY_ACTION, institution=other)
        Party.objects.create(**named, milestone=first, section=Section.MILESTONE, institution=world.culture)
        Party.objects.create(**named, milestone=second, section=Section.MILESTONE)
    elif case == "shared":
        share_abroad(world, at)
    elif case == "merged":
        worlds.written_otherwise(world, world.culture, at)
    elif case == "society":
        worlds.let_society_answer(world, at)
    elif case == "nobody":
        Party.objects.filter(commitment=world.lab).delete()
        Party.objects.create(commitment=world.lab, name="Otra", section=Section.NONGOVERNMENT, institution=other)
    elif case == "draft":
        Commitment.objects.filter(pk=world.lab.pk).update(state=State.DRAFT)
    bodies, then = list(Institution.objects.listed().filter(merged_into=None)), at + timedelta(days=200)
    rows, who = queries.leaves(public_milestones(), at=then), responsible_of(public_milestones())

    words = words_of(bodies, at=then)

    assert any(one.steps for one in words.values())
    assert bool(words[other.pk].steps) == (case in ("nearer", "nobody"))
    for body in bodies:
        named = {
            key for key, all_ in who.items() for one in all_ if one.institution and one.institution.current == body
        }
        told = {(one.pk, one.is_kept, one.is_claim, one.days_late, one.has_evidence) for one in words[body.pk].steps}
        assert len(told) == len(words[body.pk].steps)
        assert words_of([body], at=then)[body.pk].steps == words[body.pk].steps
        assert told == {
            (row.milestone.pk, row.is_finished, row.is_claim, row.days_late, row.has_evidence)
            for row in rows
            if row.milestone.pk in named
        }


def test_lists_its_steps_by_name_page_by_page_and_as_files(world: SimpleNamespace) -> None:
    worlds.add_steps(world.lab, 20)
    address = world.culture.get_absolute_url()

    kept, last = read_page(world.culture, "?ver=cumplidos"), read_page(world.culture, "?ver=pasos&page=2")
    rows = list(csv.DictReader(io.StringIO(Client().get(f"{address}hitos.csv").content.decode("utf-8-sig"))))

    assert ("Reglas de convivencia" in kept, "Inventario de datos" in kept) == (True, False)
    assert "Página 2 de 2" in last
    assert read_page(world.culture, "?ver=otra&page=x") == read_page(world.culture)
    assert {row["milestone"] for row in rows} == {one.public_id for one in world.lab.milestones.all()}
    assert Client().get(f"{address}hitos.xlsx").content.startswith(b"PK")


def test_takes_a_question_to_its_desk_and_shows_the_wait_and_the_answer(
    world: SimpleNamespace, at: datetime, client_of: Any
) -> None:
    asked = ask_institution(world.culture, "¿Cuándo <b>abren</b> el archivo?")
    desks = [client_of(one).get(reverse("portal:desk")) for one in (world.liaison, world.other_liaison)]
    answer = reverse("contributions:answer", args=["nl", asked.public_id, 1])
    said = {"p1-ruling": "answered", "p1-text": "El archivo abre en marzo."}

    assert [asked.get_absolute_url() in one.content.decode() for one in desks] == [True, False]
    with clock.frozen(at + timedelta(days=40)):
        waiting = read_page(world.culture)
    assert "1 pregunta espera su respuesta ¿Cuándo &lt;b&gt;abren&lt;/b&gt; el archivo? Lleva 40 días" in waiting
    assert f"el plazo venció el {write_day(asked.due_on)}" in waiting
    assert client_of(world.other_liaison).post(answer, said).status_code == 403
    assert client_of(world.liaison).post(answer, said).status_code == 302
    assert "El archivo abre en marzo." in read_page(world.culture)
    assert "Ninguna pregunta espera" in read_page(world.culture)


def test_without_an_office_gives_the_question_to_the_coordination_and_keeps_it(
    world: SimpleNamespace, at: datetime, client_of: Any
) -> None:
    body, by = add_body(world, "Archivo General", at), {"actor": world.coordination, "at": at}
    asked = ask_institution(body, "¿Quién atiende?")

    assert "tu pregunta le llega a la coordinación" in read_page(body)
    assert asked.get_absolute_url() in client_of(world.coordination).get(reverse("portal:desk")).content.decode()
    with pytest.raises(Refused):
        offices.remove_institution(institution=body, **by)
    offices.merge_institutions(kept=world.culture, merged=body, **by)
    assert "¿Quién atiende?" in read_page(world.culture)
    assert asked.get_absolute_url() in client_of(world.liaison).get(reverse("portal:desk")).content.decode()


def test_counts_questions_about_its_steps_but_not_hidden_ones_nor_those_for_others(
    world: SimpleNamespace, at: datetime
) -> None:
    asking.ask(world, world.claimed, at, text="¿Y el inventario?")
    asking.ask(world, world.sheet, at, text="¿Y la ficha?")
    asking.ask(world, world.lab, at, text="Pregunta propia", actor=world.liaison)
    asking.hide(asking.ask(world, world.culture, at, text="Un insulto")[0], world.coordination, at)

    said = read_page(world.culture)

    assert "1 pregunta espera su respuesta ¿Y el inventario? Llegó hoy" in said
    assert "Un insulto" not in said
    assert "Ninguna pregunta espera" in read_page(world.institutions.civil_society)


@pytest.mark.postgres
def test_of_what_only_drafts_name_takes_no_question_and_gives_no_file(world: SimpleNamespace, at: datetime) -> None:
    body = add_body(world, "Archivo General", at)
    Institution.objects.with_unlisted().filter(pk=body.pk).update(is_listed=False)

    for address in (thread_url(world.jurisdiction, body.urn), f"{body.get_absolute_url()}hitos.csv"):
        assert Client().get(address).status_code == 404


@pytest.mark.postgres
def test_has_a_tag_that_moves_with_its_steps_elsewhere_its_questions_and_its_posts(
    world: SimpleNamespace, at: datetime
) -> None:
    body, tags = share_abroad(world, at), []
    leaf = worlds.milestone(world.lab, "Convenios")
    for change in (
        lambda: None,
        lambda: worlds.report(leaf, "in-progress", world.coordination, at),
        lambda: ask_institution(body, "¿Y los convenios?"),
    ):
        change()
        tags += [Client().get(one)["ETag"] for one in (body.get_absolute_url(), "/mexico/instituciones/")]
    before = Client().get(world.culture.get_absolute_url())["ETag"]

    assert (len(set(tags[::2])), len(set(tags[1::2]))) == (3, 2)  # the directory shows the report alone
    assert Client().get(world.culture.get_absolute_url(), headers={"if-none-match": before}).status_code == 304
    offices.add_post(institution=world.culture, unit="Archivo", title="Jefatura", actor=world.coordination, at=at)
    assert Client().get(world.culture.get_absolute_url(), headers={"if-none-match": before}).status_code == 200
    assert "Nuevo León" in read_page(body)


@pytest.mark.postgres
def test_asks_no_more_with_ten_times_the_steps_and_the_questions(world: SimpleNamespace, at: datetime) -> None:
    counts = []
    for more in (1, 70):
        Milestone.objects.bulk_create(Milestone(commitment=world.lab, title=f"Paso {n}") for n in range(more))
        for leaf in Milestone.objects.filter(commitment=world.lab).order_by("-pk")[:8]:
            asking.ask(world, leaf, at)
        with CaptureQueriesContext(connection) as asked:
            read_page(world.culture, "?ver=pasos")
        counts.append(len(asked))

    assert counts[0] == counts[1]


def test_stands_in_short_in_the_directory(world: SimpleNamespace, at: datetime) -> None:
    with clock.frozen(at.replace(year=2025)):
        assert (
            "Es responsable de 7 pasos. Verificados: 1. Los demás: 1 reportado como terminado sin verificar y 5"
            in Client().get("/nl/instituciones/").content.decode()
        )
