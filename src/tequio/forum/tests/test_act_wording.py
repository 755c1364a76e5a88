"""An act says what a jurist looks for: its officers, its articles, its ties and its annexes."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client

from tequio.forum.acts import actions, queries
from tequio.forum.acts.papers import assembly, printing
from tequio.forum.acts.papers.grounds import find_grounds
from tequio.forum.floor import actions as floor
from tequio.forum.models import Body, Holder, Seat
from tequio.forum.queries.wording import fill_with_seat, quote_sentences, word_post
from tequio.forum.sessions import actions as sessions
from tequio.forum.sessions import exports
from tequio.forum.tests import worlds, worlds_acts, worlds_floor
from tequio.forum.tests.worlds_acts import read_draft, read_words, upload
from tequio.forum.tests.worlds_bodies import nominate
from tequio.forum.tests.worlds_floor import noting
from tequio.forum.tests.worlds_governance import enact_rules
from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.people.models import Institution

AT = datetime(2024, 6, 24, 16, 0, tzinfo=UTC)
RULES = """Capítulo I. Sesiones
Artículo 11. Sesiona cada mes.
Artículo 12. Las sesiones son públicas.
Hay quórum con más de la mitad de sus integrantes.
Artículo 13. Los acuerdos se toman por mayoría de votos.
Art. 14 bis.- En caso de empate, el asunto no se aprueba.
Transitorios
Primero. La primera sesión no necesita quórum."""
pytestmark = pytest.mark.django_db


@pytest.fixture
def board() -> SimpleNamespace:
    return worlds.governed(AT)


@pytest.fixture
def keeper(board: SimpleNamespace) -> Client:
    client = Client()
    client.force_login(board.keeper.user)
    return client


def test_it_names_who_presided_and_the_secretary_who_signs_it(board: Any) -> None:
    Holder.objects.filter(pk=board.titulars[0].pk).update(title="Comisionada Presidenta")
    session = worlds_floor.opened(board, AT)
    by, signers = noting(board, session, AT), [one.key for one in session.attendees.all()]
    said = read_words(read_draft(session))
    assert "las personas integrantes del Secretariado Técnico Local para" in said
    assert "de la sesión que el Secretariado Técnico Local celebró" in said
    assert "Presidió la sesión la Comisionada Presidenta de" in said
    assert "Comisionada Presidenta · Presidencia de la sesión" in said
    assert "No consta quién tuvo a su cargo la secretaría." in said

    Body.objects.update(secretary=board.world.liaison.office, name="Nosotras Abiertas")
    told = read_draft(session)
    assert "a cargo de la persona Representante 2 de la Secretaría de Cultura." in read_words(told)
    assert "integrantes del órgano «Nosotras Abiertas» para" in read_words(told)
    assert len(told["signatories"]) == 7

    other = {"president": "(nobody)", "secretary": "(other)", "name": "Persona Uno", "title": "Secretaria técnica"}
    actions.adjust_sheet(signers=signers, officers=other, **by)
    told = read_draft(session)
    assert "la sesión. La secretaría estuvo a cargo de Persona Uno, Secretaria técnica." in read_words(told)
    assert "nadie presidió la sesión." in read_words(told)
    assert told["signatories"][7:] == [told["secretary"]]
    assert told["presided"] == []
    actions.adjust_sheet(signers=signers, officers=other | {"name": "", "title": "Secretario técnico"}, **by)
    assert "La secretaría estuvo a cargo del Secretario técnico." in read_words(read_draft(session))
    for wrong in ({"president": "nadie"}, {"secretary": signers[0], "name": "Otra"}):
        with pytest.raises(Refused):
            actions.adjust_sheet(signers=signers, officers=wrong, **by)


@pytest.mark.postgres
def test_nobody_presides_while_the_presiding_seat_is_empty(board: Any) -> None:
    session = worlds.called(board, AT)
    by = noting(board, session, AT)
    Body.objects.update(secretary=board.keeper.office)
    for holder in board.titulars[1:7]:
        floor.note_arrival(holder=holder, **by)
    floor.open_session(**by)
    told = read_draft(session)
    assert "Se hace constar que nadie presidió la sesión." in read_words(told)
    assert told["signatories"][-1]["title"] == board.keeper.office.title

    floor.note_arrival(holder=board.titulars[0], **by)
    worlds_floor.voted(board, session, AT)
    assert "Presidió la sesión la persona Representante 1" in read_words(read_draft(session))


@pytest.mark.postgres
def test_it_cites_the_articles_of_the_rules_in_force_unless_others_are_written(board: Any) -> None:
    session = worlds_floor.opened(board, AT)
    vote = floor.open_vote(question="Otra sede", method="totals", **noting(board, session, AT)).vote
    floor.close_vote(vote=vote, totals={"yes": 3, "no": 3, "abstain": 1}, **noting(board, session, AT))
    assert "con fundamento" not in read_words(read_draft(session))
    rules = enact_rules(board, AT, title="Lineamientos del Secretariado", clauses=RULES)

    said = read_words(read_draft(session))

    assert "«Otra sede» quedó en empate, por lo que no se aprobó." in said
    assert "se verificó con fundamento en el artículo 12 de los Lineamientos del Secretariado." in said
    assert "se realizaron con fundamento en los artículos 13 y 14 bis de los Lineamientos del Secretariado." in said
    actions.write_act(words={"quorum_basis": "el artículo 9 de la ley"}, **noting(board, session, AT))
    assert "se verificó con fundamento en el artículo 9 de la ley." in read_words(read_draft(session))
    kept = type(rules).objects.filter(pk=rules.pk)
    kept.update(title="Pacto", clauses="Tercera. Deciden por unanimidad.")
    found = find_grounds(session)
    assert (found.quorum, found.votes) == ("el documento «Pacto»", "la cláusula Tercera del documento «Pacto»")
    kept.update(title="Reglamento", clauses="\n".join(f"Artículo {n}. Hay quórum." for n in (1, 2, 3)))
    assert find_grounds(session).quorum == "los artículos 1, 2 y 3 del Reglamento"
    kept.update(in_force_on=AT.date() + timedelta(days=1))
    assert find_grounds(session).quorum == ""


@pytest.mark.postgres
def test_what_was_approved_is_annexed_unless_it_is_left_out(board: Any, keeper: Client) -> None:
    session = worlds_floor.opened(board, AT)
    by, points = noting(board, session, AT), list(session.items.all())
    papers = [
        sessions.add_paper(title=f"Plan {n}", upload=upload(f"Plan {n}"), item=points[n], **by) for n in (1, 3, 4)
    ]
    worlds_floor.voted(board, session, AT, item=points[1], purpose="other")
    worlds_floor.voted(board, session, AT, item=points[3])
    told = read_draft(session)
    assert [one["title"] for one in told["annexes"]] == ["Plan 3"]
    assert "Se agrega como anexo 1: Plan 3." in read_words(told)

    keeper.post(session.address("act_grounds"), {"revision": 0, "unannexed": papers[1].public_id})
    assert read_draft(session)["annexes"] == []
    keeper.post(session.address("act_grounds"), {"revision": 1})
    assert len(read_draft(session)["annexes"]) == 1
    floor.take_agreement(values={"text": "Sea.", "item": points[3]}, papers=[papers[2]], **by)
    assert [one["title"] for one in read_draft(session)["annexes"]] == ["Plan 4"]


@pytest.mark.slow
def test_each_blank_name_is_pointed_out_with_the_page_that_fills_it(board: Any, keeper: Client) -> None:
    Holder.objects.exclude(pk=board.titulars[1].pk).update(name="Persona con nombre")
    session = worlds_acts.approved(board, AT)
    mend = board.titulars[1].address("correct_holder")
    for name in ("act", "freeze_act"):
        shown = keeper.get(session.address(name)).text
        assert shown.count("Falta el nombre en la hoja de firmas") == 1
        assert mend in shown
        assert "El acta no dice quién llevó la secretaría." in shown
    assert read_draft(session)["blocks"][-1]["columns"][-1] == "Nombre y firma"

    keys = [one.key for one in session.attendees.all()]
    keeper.post(session.address("act_sheet"), {"signers": keys[2:], "secretary": keys[0]})

    assert "Completa esto" not in keeper.get(session.address("act")).text
    assert read_draft(session)["blocks"][-1]["columns"][-1] == "Firma"


@pytest.mark.postgres
def test_a_nomination_comes_first_and_its_approval_accredits(board: Any) -> None:
    who = {"actor": board.keeper, "at": AT - timedelta(days=10)}
    named = nominate(board.world, board.seats[1], who["at"], title="Directora de Archivo")
    session = sessions.draft_session(body=board.body, values={"starts_at": AT, "venue": "Sala"}, **who)
    by, item = noting(board, sessions.call_session(session=session, **who), AT), session.items.get(matter=named.urn)
    for holder in (named, *board.titulars[2:7]):
        floor.note_arrival(holder=holder, **by)
    floor.open_session(**by)
    worlds_floor.voted(board, session, AT, item=item, purpose="other")
    lost = floor.open_vote(question=item.text, method="totals", item=item, **by).vote
    floor.close_vote(vote=lost, totals={"no": 5}, **by)
    assert Holder.objects.get(pk=named.pk).is_waiting

    assert worlds_floor.voted(board, session, AT, item=item).yes == 5

    assert worlds_floor.voted(board, session, AT).yes == 6
    assert item.cite == "fracción I, inciso a)"
    assert item.text.startswith("Designación de la Directora de Archivo como suplente de la Secretaría de Cultura,")
    told = read_draft(session)
    assert "acreditada a la Directora de Archivo como suplente de la Secretaría de Cultura." in read_words(told)
    assert "de Cultura. A partir de ese momento contó para el quórum." in read_words(told)
    assert [one["kind"] for one in told["annexes"]] == ["letter"]


def test_it_says_which_annexes_are_only_an_address(board: Any) -> None:
    session = worlds_floor.opened(board, AT)
    by = noting(board, session, AT)
    page = sessions.add_paper(title="Formato", url=session.get_absolute_url(), **by)
    file = sessions.add_paper(title="Plan", upload=upload("Plan"), **by)
    floor.take_agreement(values={"text": "Sea."}, papers=[file], **by)
    said = read_words(read_draft(session))
    assert ("solo se asienta" in said, "Se tomó un acuerdo." in said) == (False, True)

    floor.take_agreement(values={"text": "También."}, papers=[page, file], **by)

    said = read_words(read_draft(session))
    assert "Se agregan como anexos 1 y 2: Plan; Formato." in said
    assert "El anexo 1 forma parte de la presente acta y se identifica por la huella" in said
    assert "Del anexo 2 solo se asienta la dirección electrónica: carece de huella" in said
    assert "Se tomaron dos acuerdos: Primero y Segundo." in said


@pytest.mark.parametrize("is_retold", [False, True])
def test_every_point_is_accounted_for_in_its_order(board: Any, is_retold: bool) -> None:
    session = worlds_floor.opened(board, AT)
    by, points = noting(board, session, AT), {one.kind: one for one in session.items.all()}
    for text in ("Visto", "Omitido"):
        sessions.save_item(values={"text": text}, parent=points["specific"], **by)
    worlds_floor.voted(board, session, AT, item=points["agenda"], purpose="agenda", question=points["agenda"].text)
    floor.take_item(item=session.items.get(text="Visto"), **by)
    type(session).objects.update(is_retold=is_retold)
    expected = [
        "para asuntos generales\nNo consta el desahogo de este punto.\nFracción III.",
        "Sometido a votación, el orden del día se aprobó por unanimidad de votos.",
        "Visto\nNo se asentaron intervenciones.\nFracción IV, inciso b). Omitido\nNo consta el desahogo",
        "Fracción V. Asuntos generales\nNo se registraron asuntos generales.\nFracción VI.",
        "firma del acta\nLa presente acta está pendiente de aprobación.\nCierre",
    ]

    said = read_words(read_draft(session))

    assert [one for one in expected if one not in said] == []
    assert sorted(expected, key=said.index) == expected
    act = queries.find_act(session)
    to_edit = assembly.assemble_act(act, with_blanks=True).document
    assert [
        one for one in ("No consta el d", "No se asentaron", "No se registraron") if one in read_words(to_edit)
    ] == []
    assert printing.make_head(act, to_edit).place_and_day == "24 de junio de 2024"
    worlds_acts.approve(board, session, AT)
    assert "firma del acta\nLeída la presente acta, su texto se aprobó por" in read_words(read_draft(session))


def test_a_post_and_a_seat_are_named_as_people_say_them() -> None:
    for title, institution, said in (
        ("Facilitadora", "Facilitación", "Facilitadora"),
        ("Representante titular", "Vecinas por Villa Ejemplo", "quien representa a Vecinas por Villa Ejemplo"),
        ("Representante", "Sistema de Agua", "quien representa al Sistema de Agua"),
        ("Difusora", "DIF Estatal", "Difusora (DIF Estatal)"),
    ):
        assert word_post(title, institution) == said
    for label, said in (("IACIP", "del IACIP"), ("Vecinas", "de Vecinas"), ("Poder Judicial", "del Poder Judicial")):
        seat = Seat(label=label, institution=Institution(name="Instituto de Acceso"))
        assert fill_with_seat("de %(seat)s", {}, seat) == said


@pytest.mark.postgres
def test_a_call_is_a_letter_with_its_ground_that_the_chair_signs(board: Any) -> None:
    clauses = "Artículo 1. Abre una convocatoria pública.\nArtículo 2. La presidencia convoca a las sesiones."
    Holder.objects.filter(pk=board.titulars[0].pk).update(title="Comisionada Presidenta")
    session = worlds.called(board, AT)
    session.changed_at, session.notice_given = AT, 10
    assert "Por este conducto se les convoca a la primera sesión ordinaria" in str([*exports._call_blocks(session)])
    enact_rules(board, AT, title="Lineamientos del Secretariado", clauses=clauses)

    addressee, _presentes, called, *_agenda, closing, signed = exports._call_blocks(session)

    assert "Integrantes titulares y suplentes del Secretariado Técnico Local" in addressee.text
    assert called.text.startswith(
        "Con fundamento en el artículo 2 de los Lineamientos del Secretariado, se les convoca"
    )
    assert closing.text.endswith(
        "se emite con diez días hábiles de anticipación.\n\nAtentamente\nLa Presidencia del Secretariado Técnico Local"
    )
    assert signed.signers[0][0] == "Comisionada Presidenta"
    Holder.objects.filter(pk=board.titulars[0].pk).update(term_ends_on=AT.date() - timedelta(days=60))
    session.body.secretary = board.keeper.office
    assert [*exports._call_blocks(session)][-1].signers[0][0] == board.keeper.office.title


def test_a_quote_ends_where_a_sentence_does() -> None:
    long = "Se pide al Lic. Uno, conforme al art. 13, " + "y a quien corresponda, " * 40 + "que informe."
    assert quote_sentences(long) == long
    assert quote_sentences(f"{long}\n\nY nada más.") == f"{long} […]"
    assert quote_sentences("Uno.\nDos.") == "Uno. Dos."


@pytest.mark.postgres
def test_a_session_is_copied_from_the_last_without_its_day_or_what_happened(board: Any, keeper: Client) -> None:
    who = {"actor": board.keeper, "at": AT - timedelta(days=10)}
    last = sessions.draft_session(body=board.body, values={"starts_at": AT, "venue": "Sala Uno"}, **who)
    sessions.save_item(session=last, values={"text": "Informe de la secretaría"}, **who)
    sessions.save_item(session=last, values={"text": "Un contrato"}, parent=last.items.get(kind="specific"), **who)
    sessions.save_item(session=last, values={"text": "Asuntos del día"}, item=last.items.get(kind="specific"), **who)
    sessions.call_session(session=last, **who)
    address = f"{board.body.address('draft_session')}?copia=1"
    assert address in keeper.get(board.body.get_absolute_url()).text
    assert 'href="?copia=1"' in keeper.get(board.body.address("draft_session")).text
    past = {"starts_at": AT - timedelta(days=30), "venue": "Sala Cero"}
    earlier = sessions.retell_session(session=sessions.draft_session(body=board.body, values=past, **who), **who)
    own = f"{board.body.address('draft_session')}?copia={earlier.public_id}"
    assert own in keeper.get(earlier.get_absolute_url()).text
    assert keeper.get(own).context["form"].initial["venue"] == "Sala Cero"

    form = keeper.get(address).context["form"]
    sent = {one.name: one.value() for one in form if one.value()}
    assert (sent["hour"], sent["venue"], {"on", "number"} & set(sent)) == ("10:00", "Sala Uno", set())
    with clock.frozen(AT):
        assert keeper.post(address, sent | {"on": "2024-07-24"}).status_code == 302

    made = board.body.sessions.first()
    assert (made.number, made.state, made.hour, made.steps) == (3, "draft", "10:00", 0)
    assert [one.text for one in made.items.all()] == [one.text for one in last.items.filter(parent=None)]
