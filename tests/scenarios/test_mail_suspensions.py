"""A fault of the sender or of the server suspends nobody and loses no mail."""

from datetime import UTC, datetime, timedelta

import pytest
from django.apps import apps
from django.db import connection
from django.db.migrations.loader import MigrationLoader

from tequio.config.ops.checks.mail import check_mail
from tequio.config.ops.checks.worker import check_worker
from tequio.jobs import actions, queries, worker
from tequio.jobs.models import SuspendedAddress
from tequio.kit import clock

pytestmark = pytest.mark.django_db
NOON = datetime(2023, 6, 12, 18, 0, tzinfo=UTC)
FIVE = [f"vecina{n}@example.org" for n in range(5)]
POSTFIX = "550 5.1.0 <avisos@gob.example>: Sender address rejected: User unknown in virtual mailbox table"


def send(*addresses, hours=0):
    with clock.frozen(NOON + timedelta(hours=hours)):
        worker.drain()
        for one in addresses:
            actions.send_mail.enqueue(to=one, subject="Hola", text="Hola")
            worker.drain()


def received(smtp):
    return sorted(mail["To"] for mail in smtp.mails)


@pytest.mark.postgres
@pytest.mark.parametrize(
    ("step", "answer"),
    [
        ("DATA", "554 5.2.252 SendAsDenied; cuenta@gob.example not allowed to send as avisos@gob.example"),
        ("RCPT", POSTFIX),
        ("RCPT", "550 5.1.1 User unknown"),
        ("RCPT", "550 No Such User Here"),
    ],
)
def test_when_all_fail_alike_the_doctor_says_why_and_all_leave_once_it_is_mended(smtp, step, answer):
    smtp.answers[step] = answer
    send(*FIVE)

    assert queries.suspended_since(FIVE) == {}
    (said,) = [one.says for one in check_worker() if one.says.startswith("5 correos")]
    assert said.endswith(f"La causa: {answer}")
    send(hours=100)
    assert queries.suspended_since(FIVE) == {}
    smtp.answers.clear()
    send(hours=103)
    assert received(smtp) == FIVE


def test_the_doctor_names_the_sender_that_is_refused_at_rcpt(smtp):
    smtp.answers["RCPT"] = POSTFIX

    assert "TEQUIO_EMAIL_FROM" in str(next(check_mail()))


def test_a_fault_that_met_only_two_is_forgiven_at_the_second_try(smtp):
    smtp.unknown = set(FIVE)
    send(*FIVE[:2])
    with clock.frozen(NOON):
        assert "2 (550 5.1.1)" in list(check_worker())[-1].says
    smtp.unknown.clear()
    send(FIVE[0], hours=1)
    send(hours=24)

    assert received(smtp) == [FIVE[0], *FIVE[:2]]
    assert queries.suspended_since(FIVE) == {}


@pytest.mark.postgres
@pytest.mark.parametrize(("others", "suspended"), [([], 0), (["luz@example.org"], 3)])
def test_refusals_days_apart_are_alike_only_if_no_mail_left_between(smtp, others, suspended):
    smtp.unknown = set(FIVE)
    for day in range(3):
        send(FIVE[day], *others, hours=30 * day)

    assert len(queries.suspended_since(FIVE)) == suspended


def test_several_dead_addresses_stop_no_other_mail_and_are_suspended_after_four_days(smtp):
    smtp.unknown = set(FIVE)
    for one in FIVE:
        send(one, "luz@example.org")
    send(hours=95)
    assert (len(smtp.mails), queries.suspended_since(FIVE)) == (5, {})

    send(hours=98)

    assert queries.suspended_since(FIVE) == dict.fromkeys(FIVE, NOON + timedelta(hours=98))
    assert not queries.Row.objects.exists()


def test_the_upgrade_lifts_every_suspension(smtp):
    SuspendedAddress.objects.create(pk=queries.hash_address(FIVE[0]), since=NOON)
    send(FIVE[0])
    assert received(smtp) == []

    step = MigrationLoader(None).get_migration("jobs", "0003_suspensions_lifted").operations[-1]
    step.code(apps, connection.schema_editor())
    send(FIVE[0])

    assert received(smtp) == FIVE[:1]
