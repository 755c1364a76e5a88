"""Mails and tables are read as they come."""

from __future__ import annotations

from contextlib import suppress
from datetime import UTC, datetime, timedelta
from email.message import EmailMessage
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

import openpyxl
import pytest

from tequio.kit.policy import Refused
from tequio.outreach.inbox.imports.mail import read_mail
from tequio.outreach.inbox.imports.table import MessageTable, read_moment
from tequio.outreach.inbox.vocab import Arrival
from tests.chance import dice

AT, ZONE = datetime(2024, 6, 14, 18, tzinfo=UTC), ZoneInfo("America/Monterrey")
HEAD = b"From: Vecina <vecina@example.org>\r\nDate: Thu, 13 Jun 2024 10:00:00 -0600\r\n"
CAME = datetime(2024, 6, 13, 10, tzinfo=ZONE)


def write_mail(text: str = "¿Y la guía?", subject: str = "Duda", **how: Any) -> EmailMessage:
    mail = EmailMessage()
    mail["From"], mail["Subject"], mail["Date"] = "Señora <vecina@example.org>", subject, CAME
    mail.set_content(text, **how)
    return mail


@pytest.mark.slow
def test_words_survive_every_encoding() -> None:
    chance = dice(172)
    for _turn in range(100):
        text = " ".join(chance.choices(["año", "¿qué?", "=3D", "From", "<b>", "agua"], k=chance.randint(1, 9)))
        charset, cte = (
            chance.choice(["utf-8", "iso-8859-1", "windows-1252", "iso-8859-15"]),
            chance.choice(["8bit", "base64", "quoted-printable"]),
        )
        (one,) = read_mail(bytes(write_mail(text, "La guía de año", charset=charset, cte=cte)), AT)
        assert (one.text, one.author, one.received_at) == (
            f"La guía de año\n\n{text}",
            "Señora <vecina@example.org>",
            CAME,
        )


@pytest.mark.parametrize(
    "rest",
    [
        b"\r\nA\xf1o",
        b"Subject: A\xc3\xb1o\r\n\r\n",
        b"Content-Type: text/plain; charset=nonsense\r\n\r\nA\xc3\xb1o\0",
        b"Content-Type: text/html\r\n\r\n<title>t</title><style>p</style><![x]><p>A&ntilde;<b>o</b><script>x</script>",
        b"Content-Type: multipart/alternative; boundary=b\n\n--b\n\n \n--b\nContent-Type: text/html\n\nA&#241;o",
    ],
)
def test_careless_mails_and_html_are_read_as_text(rest: bytes) -> None:
    assert [one.text for one in read_mail(HEAD + rest, AT)] == ["Año"]


@pytest.mark.parametrize(
    "header", [b"Auto-Submitted: Auto-Replied", b"Return-Path: <>", b"Content-Type: multipart/report"]
)
def test_nobody_waits_behind_an_automatic_reply(header: bytes) -> None:
    assert read_mail(HEAD + header + b"\r\n\r\nEstoy fuera", AT) == []


def test_a_notification_has_its_network_and_the_time_of_the_server(monkeypatch: Any) -> None:
    monkeypatch.setattr("tequio.outreach.inbox.imports.mail._NOTIFIERS", {"red.example": "facebook"})
    raw = b"Received: by mx; 13 Jun 2024 16:00 +0000\nFrom: a@mx.red.example\nDate: 1 Jan 1970 00:00 +0000\n"
    (one,) = read_mail(raw + b"Auto-Submitted: auto-generated\n\nHola", AT)
    assert (one.network, one.received_at) == ("facebook", CAME)


def test_a_forwarded_mail_is_of_whoever_wrote_it() -> None:
    inner, outer = write_mail(), write_mail("", "RV: Duda")
    inner.add_attachment(b"123", "image", "png", filename="baché.png")
    outer.replace_header("From", "enlace@example.org")
    outer.add_attachment(inner)
    (one,) = read_mail(bytes(outer), AT)
    assert [one] == read_mail(bytes(inner), AT)
    assert one.text.endswith("baché.png")
    (inline,) = read_mail(bytes(write_mail("---\nDe: Otra <otra@example.org>\n\nHola", "Fwd: Duda")), AT)
    assert inline.author == "Otra <otra@example.org>"


@pytest.mark.slow
def test_a_damaged_mail_is_read_or_refused() -> None:
    chance, outer, read = dice(11), write_mail("<p>Ve</p>", "RV: ñ", subtype="html"), []
    outer.add_attachment(write_mail(cte="base64"), filename="ñ.eml")
    outer.set_boundary("b")
    whole = bytes(outer)
    for _turn in range(600):
        raw = bytearray(whole)
        for _cut in range(4):
            raw[chance.randrange(len(raw))] = chance.choice(b'\0\xff\n";=?<*(9')
        with suppress(Refused):
            read += read_mail(bytes(raw), AT)
    assert len(read) > 400
    assert all(b"\0" not in (one.text + one.author).encode() and one.received_at <= AT for one in read)


def test_a_moment_is_the_same_however_it_is_written() -> None:
    chance = dice(3)
    for _turn in range(100):
        moment = (AT - timedelta(minutes=chance.randrange(500_000))).astimezone(ZONE)
        for text in (
            f"{moment:%d/%m/%Y %H:%M} hrs",
            f"{moment:%d-%m-%Y, %I:%M:%S %p}",
            moment.isoformat(),
            f"{moment.astimezone(UTC):%Y-%m-%dT%H:%M:%S.000Z}",
        ):
            assert read_moment(text, ZONE) == moment
        assert read_moment(f"{moment:%m/%d/%Y %H:%M}", ZONE, is_month_first=True) == moment


def test_a_workbook_and_what_windows_saves_say_the_same(tmp_path: Path) -> None:
    book, head = openpyxl.Workbook(), ["FECHA", "Hora", "Red social", "Mensaje", "Fecha de respuesta"]
    for row in (["Junio"], [], head, [CAME.date(), CAME.time(), "Twitter", "¿Sí; o no?", CAME.date()]):
        book.active.append(row)
    book.save(tmp_path / "a")
    text = f'Junio\r\n\r\n{";".join(head)}\r\n13 de junio de 2024;10:00 a. m.;X;"¿Sí; o no?";13/06/2024\r\n'
    (tmp_path / "b").write_bytes(text.encode("cp1252"))
    meant = [Arrival("x", CAME, "¿Sí; o no?", answered_at=CAME.replace(hour=23, minute=59), line=4)]
    assert [MessageTable(ZONE, AT).read_file(tmp_path / name) for name in "ab"] == [meant, meant]


@pytest.mark.parametrize(
    ("dates", "is_ticked", "first", "doubts"),
    [
        (["03/04/2024;", "03/13/2024;"], False, "03-04 00:00", 0),
        (["03/04/2024;", "13/03/2024;"], True, "04-03 00:00", 0),
        (["03/04/2024;"], False, "04-03 00:00", 1),
        (["03/04/2024;"], True, "03-04 00:00", 0),
        (["04/04/2024;"], False, "04-04 00:00", 0),
        (["2024-04-03;", "03/13/2024;"], False, "04-03 00:00", 1),
        (["45456,33333;"], False, "06-13 08:00", 0),
        (["45456;0.75"], False, "06-13 18:00", 0),
    ],
)
def test_a_table_shows_the_order_of_its_dates_or_hears_what_was_assumed(
    tmp_path: Path, dates: list[str], is_ticked: bool, first: str, doubts: int
) -> None:
    (path := tmp_path / "a").write_text("Fecha;Hora;Mensaje\n" + "".join(f"{one};Hola\n" for one in dates))
    table = MessageTable(ZONE, AT, "x", is_ticked)
    assert f"{table.read_file(path)[0].received_at.astimezone(ZONE):%m-%d %H:%M}" == first
    assert len(table.doubts) == doubts


def test_dates_in_both_orders_are_refused(tmp_path: Path) -> None:
    (path := tmp_path / "a").write_text("Fecha,Mensaje\n13/03/2024,Hola\n03/14/2024,Hola\n")
    with pytest.raises(Refused, match=r"13/03/2024.*03/14/2024"):
        MessageTable(ZONE, AT, "x").read_file(path)


def test_other_signs_of_an_automatic_reply_count_too() -> None:
    for header in ("Precedence: auto_reply", "X-Autoreply: yes", "Subject: Respuesta automática: Hola"):
        assert read_mail(HEAD + f"{header}\r\n\r\nEstoy fuera".encode(), AT) == []


def test_a_mail_came_neither_in_the_future_nor_ninety_days_before_it_was_forwarded() -> None:
    inner, outer = write_mail(), write_mail("Urge", "RV: Duda")
    inner.replace_header("Date", CAME - timedelta(days=91))
    outer.add_attachment(inner)
    (one,) = read_mail(bytes(outer), AT)
    assert (one.received_at, one.text) == (CAME - timedelta(days=90), "Duda\n\n¿Y la guía?\n\n—\nUrge")
    outer.replace_header("Subject", "Queja")
    (one,) = read_mail(bytes(outer), early := CAME - timedelta(hours=1))
    assert (one.received_at, one.text.split()[:2]) == (early, ["Queja", "Urge"])


def test_only_the_words_of_a_mail_are_read_in_the_charset_that_it_names() -> None:
    mail = write_mail("De: 500 €", charset="iso-8859-15")
    mail.add_alternative("<p>Oculto</p>", subtype="html")
    mail.add_attachment("Oculto", filename="a.txt")
    (one,) = read_mail(bytes(mail), AT)
    assert ("500 €" in one.text, "Oculto" in one.text, one.author) == (True, False, "Señora <vecina@example.org>")
    assert one.known_as != read_mail(bytes(write_mail()), AT)[0].known_as
    for raw in (b"Hola", HEAD + b"\n" * 200_000, HEAD + b"\r\n" + b"content-type" * 201):
        with pytest.raises(Refused):
            read_mail(raw, AT)


def test_every_column_of_a_table_reaches_its_message(tmp_path: Path) -> None:
    head = "Fecha (UTC);Mensaje;Usuario;Liga;Tema;Red;Respuesta;Fecha de respuesta"
    rows = [
        "2024-06-13 16:00;'=Hola;Ana;x.com/a;Agua;;Sí;2024-06-14",
        head,
        "2024-06-13 16:00;Dos;;-;n/a;Radio;Pendiente;-",
    ]
    (path := tmp_path / "a").write_text("\n".join([head, *rows]), "utf-8")
    assert MessageTable(ZONE, AT, "mail").read_file(path) == [
        Arrival("x", CAME, "=Hola", "Ana", "https://x.com/a", "Agua", "Sí", AT, line=2),
        Arrival("other", CAME, "Dos", line=4),
    ]
    with pytest.raises(Refused):
        read_moment("junio de 2024", ZONE)
