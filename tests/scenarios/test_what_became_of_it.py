"""S01, steps 8 and 9, as a citizen lives them · What became of what I said.

Somebody without an account comments twice on a draft, on a telephone without JavaScript. The coordination answers each.
She gets one mail with both answers, by real SMTP, and follows its private link on another device: one page tells what
became of all that she said. There she asks for no more mail, and a later correction sends none.
"""

from __future__ import annotations

import re
from datetime import datetime
from typing import Any

import pytest
from django.core.cache import cache
from django.test import Client

from tequio.contributions.models import Contribution
from tequio.jobs import worker
from tequio.kit import clock
from tequio.plans import actions, queries
from tequio.plans.tests import worlds
from tequio.record.tasks import deliver
from tests.browser import LOOKS, Visit, axe, overflow
from tests.smtp import Mailbox

pytestmark = pytest.mark.browser

ADDRESS = "vecina@example.org"
ANSWERS = {
    "Que haya un equipo que responda en las redes.": "Dos personas responderán desde agosto.",
    "Que la difusión no se quede en la capital.": "Habrá sesiones en cinco municipios.",
}


def test_a_stranger_comments_twice_gets_one_mail_and_follows_its_private_link(
    at: datetime, visit: Visit, smtp: Mailbox, settings: Any, live_server: Any
) -> None:
    cache.clear()
    settings.BASE_URL = live_server.url
    world = worlds.drafts(at)
    review = actions.open_review(thing=world.lab, actor=world.coordination, at=at)
    with clock.frozen(at):
        comment_twice(visit, queries.review_address(review))
        assert len(receive_mails(smtp)) == 1, "one receipt for both"
        first, second = ANSWERS
        answer(world, visit, first, ANSWERS[first])
        assert receive_mails(smtp) == [], "one still waits"
        answer(world, visit, second, ANSWERS[second])
        (mail,) = receive_mails(smtp)

        (link,) = re.findall(r"http\S+/aportes/\S+", mail)
        page = visit(link, look=LOOKS[0])
        for words in (*ANSWERS, *ANSWERS.values(), world.coordination.office.title):
            assert words in mail
            assert words in page.locator("main").inner_text()
        assert (axe(page), overflow(page)) == ([], 0)
        page.click("details:has(button[value=quiet]) summary")
        page.click("button[value=quiet]")
        assert page.locator("button[value=quiet]").count() == 0
        answer(world, visit, first, "Serán tres personas.")
        assert receive_mails(smtp) == []


def comment_twice(visit: Visit, draft: str) -> None:
    """The second time she only says that it is her again."""
    first, second = ANSWERS
    page = visit(draft, look=LOOKS[0], javascript=False)
    page.click(".notice a.btn")
    page.check("[name=kind][value=comment]")
    page.fill("[name=text]", first)
    page.fill("[name=email]", ADDRESS)
    page.click("#write button[type=submit]")
    page.click("button[value=write]")
    page.check("[name=kind][value=comment]")
    page.fill("[name=text]", second)
    page.check("[name=same_voice]")
    page.click("#write button[type=submit]")
    assert page.locator("main .file").count() == 2


def answer(world: Any, visit: Visit, said: str, text: str) -> None:
    """The coordination rules on a comment and says why."""
    client = Client()
    client.force_login(world.coordination.user)
    url = Contribution.objects.get(text=said).get_absolute_url()
    page = visit(url, cookies={"sessionid": client.cookies["sessionid"].value})
    page.check("#p-1 input[value=viable]")
    page.fill("#p-1 textarea", text)
    page.click("#p-1 button[type=submit]")
    assert text in page.locator(".answer").inner_text()


def receive_mails(smtp: Mailbox) -> list[str]:
    """Let the worker work, and return what reached her since the last time."""
    smtp.mails.clear()
    while deliver():
        pass
    worker.drain()
    bodies = [one.get_body(("plain",)) for one in smtp.mails if one["To"] == ADDRESS]
    return [str(body.get_content()) for body in bodies if body is not None]
