"""The copy of a link…"""

from __future__ import annotations

import shutil

from tequio.copies import actions
from tequio.copies.tests.worlds import URL, WORDS, copy_link
from tequio.people.terms.actions import set_term_day
from tequio.people.tests import worlds
from tests.refusals import refused


def test_is_withdrawn_once_and_served_only_as_what_it_is_while_it_is_there(db, at, client, folder) -> None:
    world = worlds.nuevo_leon(at)
    by = {"actor": world.coordination, "at": at}
    set_term_day(jurisdiction=world.jurisdiction, term="guarantor", since=None, source="Ley", source_url=URL, **by)
    copy = copy_link(URL, at)

    assert WORDS.encode() in client.get(copy.content_url).getvalue()
    assert client.get(copy.content_url.replace(".html", ".pdf")).status_code == 404
    shutil.rmtree(folder)
    assert client.get(copy.content_url).status_code == 404

    actions.decide_copy(copy=copy, state="withdrawn", reason="Lo pidió su autora.", **by)
    with refused("decided that already", "state"):
        actions.decide_copy(copy=copy, state="withdrawn", reason="Lo pidió otra vez.", **by)
