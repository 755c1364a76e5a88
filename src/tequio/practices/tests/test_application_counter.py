"""The counter of an application, in a browser…"""

from __future__ import annotations

import re
from datetime import datetime

import pytest

from tequio.kit import clock
from tequio.kit.text import length, tidy
from tequio.practices.applications.forms import ApplicationForm
from tequio.practices.applications.models import Application
from tequio.practices.tests import worlds
from tests.browser import Visit
from tests.chance import dice

pytestmark = [pytest.mark.browser, pytest.mark.one_database, pytest.mark.django_db(transaction=True)]

PIECES = (*"aeñ \t\n\r\x0b\x1f\x85\xa0\u0301\u0303\u200b\u2028\u202e\u3000\ufeff\u0958😀", "\r\n", "🇲🇽", "👩\u200d💻")
TYPE_EACH = """texts => texts.map(text => {
  id_objective.value = text;
  id_objective.dispatchEvent(new Event('input'));
  return Number(id_objective_counter.firstElementChild.textContent);
})"""


def test_counts_what_the_server_keeps(visit: Visit, at: datetime) -> None:
    world, chance = worlds.open_call(at), dice(5)
    texts = ["".join(chance.choices(PIECES, k=chance.randrange(12))) for _ in range(1000)]
    session = {"sessionid": worlds.browse(world.citizen).cookies["sessionid"].value}
    clean = ApplicationForm.base_fields["cost"].clean
    with clock.frozen(at):
        page = visit(worlds.locate("apply", world.call), cookies=session)
        # A browser sends each line break as CRLF.
        sent = [re.sub(r"\r\n?|\n", "\r\n", one) for one in texts]
        assert page.evaluate(TYPE_EACH, texts) == [length(tidy(clean(one))) for one in sent]

        (counted,) = page.evaluate(TYPE_EACH, ["".join(texts[:80])])
        page.fill("#id_title", "Larga")
        page.click("text=Guardar y revisar")

    assert len(Application.objects.get().objective) == counted
