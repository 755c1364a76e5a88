"""Whoever writes a report is told that…"""

from __future__ import annotations

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from tequio.kit.policy import Denied
from tequio.people.tests.worlds import STRANGER
from tequio.plans import actions as plans
from tequio.reports import actions, forms
from tequio.reports.actions.beginning import LONGEST_LINE, MOST_CHAPTERS
from tequio.reports.models import Draft
from tequio.reports.tests import worlds
from tests.refusals import denied, refused


@pytest.fixture
def draft(small, at):
    """A draft and who works on it, as its actions take them."""
    return {"report": worlds.begin(small, at, "small"), "actor": small.coordination, "at": at}


def test_it_has_a_known_kind_language_and_licence_and_a_title_that_fits(small, at):
    for wrong, words, field in (
        ({"kind": "unknown"}, "the available options", None),
        ({"language": "xx"}, "the available options", None),
        ({"details": {"title": "a" * (LONGEST_LINE + 1)}}, "of up to", "title"),
        ({"details": {"credit": " "}}, "Write something", "credit"),
        ({"details": {"licence": "unknown"}}, "Choose the licence", "licence"),
    ):
        with refused(words, field):
            worlds.begin(small, at, **wrong)


def test_a_stranger_begins_none(small, at):
    with pytest.raises(Denied):
        worlds.begin(small, at, actor=STRANGER)


def test_its_chapters_are_few_have_headings_and_are_not_all_hidden(draft):
    for wrong in ([{"heading": " "}], [{"heading": "Otro"}] * MOST_CHAPTERS):
        with refused("each with its heading"):
            actions.arrange_chapters(chapters=wrong, **draft)
    actions.arrange_chapters(chapters=[one | {"is_hidden": True} for one in Draft.objects.get().outline], **draft)
    with refused("says nothing yet"):
        actions.publish_report(**draft)


def test_a_draft_is_not_withdrawn_but_deleted_and_then_is_gone(draft):
    by = {"item": draft["report"], "actor": draft["actor"], "at": draft["at"]}
    with denied("delete it instead"):
        actions.WORKFLOW.withdraw(reason="Sobra.", **by)
    actions.WORKFLOW.delete(**by)
    with refused("removed it meanwhile"):
        actions.publish_report(**draft)


def test_new_data_are_asked_by_its_writers_and_of_what_is_still_public(small, draft, at):
    with denied("Only"):
        actions.ask_for_data(**draft | {"actor": small.other_liaison})
    actions.ask_for_data(**draft)
    assert Draft.objects.get().asked_at == at
    plans.withdraw_commitment(commitment=small.lab, reason="Se revisa.", actor=small.coordination, at=at)
    with refused("no longer public"):
        actions.renew_report(**draft)


def test_a_file_that_comes_back_is_too_large(monkeypatch):
    monkeypatch.setattr("tequio.web.returning.MOST_BYTES", 4)
    form = forms.FileForm({}, {"file": SimpleUploadedFile("informe.docx", b"12345")})
    assert "20 MB" in form.errors["file"][0]


def test_no_page_serves_an_unknown_kind_a_draft_as_evidence_or_the_pack_of_no_member(small, draft, client):
    small.jurisdiction.is_ogp_member = False
    small.jurisdiction.save()
    client.force_login(small.coordination.user)
    for name, *more in (("begin", "unknown"), ("offer", draft["report"].public_id), ("evidence",)):
        assert client.get(reverse(f"reports:{name}", args=["nl", *more])).status_code == 404
