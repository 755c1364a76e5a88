"""What the register erases of members, contact points and those who ask to take part."""

from __future__ import annotations

import pytest

from tequio.formalities.tests.checks import AT, saved, stated
from tequio.forum import actions
from tequio.forum.joining import actions as joining
from tequio.forum.joining.events import InterestRemoved
from tequio.forum.joining.models import Interest
from tequio.forum.models import Holder
from tequio.forum.personal import REGISTER
from tequio.forum.queries.text import write_text
from tequio.forum.tests import halls
from tequio.forum.tests.worlds_floor import opened
from tequio.forum.tests.worlds_governance import name_contact
from tequio.people.tests.worlds import STRANGER
from tequio.record.queries import beside, entries_of
from tests.personal_rows import erase_address, find_words

w = halls.idle
pytestmark = pytest.mark.postgres
ADDRESS = "zenaida@grupo.example"


def test_a_member_loses_her_name_and_address_and_the_post_keeps_its_seat(w):
    holder = opened(w, AT).attendees.exclude(holder=None).first().holder
    said = {"name": "Zenaida", "sex": "women", "email": ADDRESS}
    actions.correct_holder(holder=holder, values=said, why="Faltaba.", actor=w.keeper, at=AT)
    name_contact(holder.seat, w.keeper, AT, value=ADDRESS, is_public=True)

    assert erase_address(REGISTER, ADDRESS, AT) == ["body-members", "contact-points"]

    assert (find_words("enaida"), Holder.objects.filter(pk=holder.pk, sex="women").exists()) == ([], False)
    saved(holder, title=holder.title, ended_at=None)
    stated(w.body, "holder-corrected", holder=holder.urn, text=write_text(w.body)[1])


def test_only_the_listed_line_of_several_stays_and_a_restore_repeats_a_removal(w):
    who = {"actor": w.keeper, "at": AT}
    appeal = joining.draft_appeal(body=w.body, values={"title": "Súmate", "text": "Buscamos grupos."}, **who)
    appeal, sent = joining.WORKFLOW.publish(item=appeal, **who), []
    for applicant, signatories in (("Colectivo", 12), ("Zenaida", 1), ("Las de Zenaida", 3)):
        line = {"applicant": applicant, "signatories": signatories}
        private = {"contact": "Zenaida", "email": ADDRESS, "message": "Soy Zenaida."}
        sent.append(joining.express_interest(appeal=appeal, values=line | private, actor=STRANGER, at=AT))
        if signatories != 3:
            joining.list_interest(interest=sent[-1], values=line, **who)
    backup = Interest.objects.get(applicant="Zenaida")

    assert erase_address(REGISTER, ADDRESS, AT) == ["interests"] * 3
    backup.save()
    beside.returned.ask(InterestRemoved.name, {"subject": backup.urn, "data": {}, "at": AT.isoformat()})

    assert appeal.interests.get().applicant == "Colectivo"
    assert entries_of(backup.urn).filter(type=InterestRemoved.name).count() == 1
    assert [one for one in find_words("enaida") if not one.startswith("jobs.")] == []  # mails go with the address
