"""Every page of a document counts its comments alike."""

from __future__ import annotations

import re
from datetime import datetime

from django.test import Client

from tequio.contributions.tests.worlds import hide
from tequio.drafting.tests import worlds
from tequio.drafting.tests.worlds_margins import comment
from tequio.kit import clock
from tequio.people.tests import worlds as people


def test_a_hidden_comment_counts_on_no_page(site: str, at: datetime) -> None:
    with clock.frozen(at):
        world = people.nuevo_leon(at)
        document = worlds.in_review(world, at)
        comment(document, at, "")
        hide(comment(document, at, "", text="Palabrotas."), world.coordination, at)

        tabs, text = (Client().get(one).text for one in (document.address("comments"), document.get_absolute_url()))

    assert all(one in tabs for one in ("Todos los comentarios (1)", "Sobre el documento completo (1)"))
    assert re.search(r"1 comentario; .*Sobre el documento completo</a>\s*\(1\)", text, re.DOTALL)
