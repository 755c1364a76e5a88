"""What an amendment does to how a commitment is followed."""

from __future__ import annotations

import csv
import io
import re
from datetime import UTC, date, datetime
from decimal import Decimal

import pytest
from django.urls import reverse
from PIL.ImageDraw import ImageDraw

from tequio.contributions.tests import worlds as talk
from tequio.kit import clock
from tequio.kit.policy import Denied
from tequio.people import queries as people
from tequio.people.tests.rows import DAY
from tequio.plans import actions as plans
from tequio.plans.models import Commitment, Milestone
from tequio.tracking import actions, queries
from tequio.tracking.queries import past
from tequio.tracking.queries.word import words_of
from tequio.tracking.tests import worlds

pytestmark = pytest.mark.postgres

NEW = {"title": "Taller con vecinas", "end": date(2024, 3, 1), "precision": "month"}
EARLY = datetime(2023, 2, 1, 15, tzinfo=UTC)  # nothing is due yet


def amend(story, kind, leaf=None, **more):
    said = story.by | {"reason": "Lo pidió la mesa."} | more
    return plans.amend_commitment(commitment=story.lab, kind=kind, milestone=leaf, **said)


def reweigh(story, **more):
    leaves = Milestone.objects.filter(commitment=story.lab)
    weights = {leaf.urn: Decimal(1) for leaf in leaves} | {story.kept.urn: Decimal(101 - len(leaves))}
    return amend(story, "reweigh", weights=weights, **more)


def read(story):
    return Commitment.objects.select_related("plan__jurisdiction").get(pk=story.lab.pk)


def judge(story, at):
    return queries.verdicts_of([read(story)], at=at)[story.lab.pk]


def test_dropping_the_late_step_is_said_in_headline_word_and_score_until_it_comes_back(story, at):
    amend(story, "drop", story.silent)
    verdict = judge(story, at)
    assert (verdict.late, verdict.steps) == (0, 6)
    assert verdict.headline == "Not completed yet: it is stuck. An overdue milestone was dropped."
    assert verdict.word.endswith("(a milestone was dropped)")
    assert "pending milestones were dropped" in queries.score_verdicts([verdict]).sentence
    amend(story, "drop", story.last)
    assert judge(story, at).headline.endswith("2 pending milestones were dropped, 1 of them overdue.")
    amend(story, "restore", story.silent)
    assert judge(story, at).late == 1
    assert "A pending milestone was dropped." in judge(story, at).headline


@pytest.mark.parametrize(
    "change",
    [
        reweigh,
        lambda story, **more: amend(story, "add", story.last, steps=[NEW], **more),
        lambda story, **more: amend(story, "split", story.silent, steps=[{"title": "A"}, {"title": "B"}], **more),
        lambda story, **more: amend(story, "drop", story.kept, **more),
    ],
)
@pytest.mark.parametrize("is_behind", [True, False])
def test_any_other_amendment_is_said_if_a_step_was_late(story, at, change, is_behind):
    change(story, at=at if is_behind else EARLY)
    assert judge(story, at).headline.endswith("amended when it was already behind.") == is_behind


def test_a_date_that_moved_hides_no_delay_from_an_amendment(story, at):
    plans.move_milestone(milestone=story.silent, start=None, end=date(2024, 1, 1), reason="Más tiempo.", **story.by)
    amend(story, "drop", story.silent)
    assert judge(story, at).headline.endswith("An overdue milestone was dropped.")


def test_a_dropped_step_is_owed_by_nobody(story, at):
    def list_owed():
        answers = [people.duties.ask(who, at) for who in (story.liaison, story.coordination, story.other_liaison)]
        return " ".join(f"{one.uid} {one.url}" for sources in answers for source in sources for one in source)

    gone = [story.silent, story.counted, story.claimed, story.stuck, story.last]
    assert all(leaf.public_id in list_owed() for leaf in gone)
    for leaf in gone:
        amend(story, "drop", leaf)
    assert [leaf for leaf in gone if leaf.public_id in list_owed()] == []
    desk = queries.desk(story.liaison, at=at)
    assert ({row.milestone for row in desk.rows}, desk.returned) == ({story.kept, story.moved}, [])
    assert story.waiting not in queries.review_queue(story.coordination)
    assert not queries.late_milestones(at=at).filter(commitment=story.lab).exists()
    assert len(words_of([story.culture], at=at)[story.culture.pk].steps) == 2
    assert queries.progress_of([story.lab])[story.lab.pk].verified_percent == 50
    for refused in (
        lambda: worlds.report(story.silent, "finished", story.liaison, at),
        lambda: worlds.hand_in(story.silent, story.coordination, at),
        lambda: worlds.accept(story.waiting, story.coordination, at),
        lambda: actions.decide_move(proposal=story.proposal, accept=True, **story.by),
    ):
        with pytest.raises(Denied, match="nobody owes it"):
            refused()


def test_the_past_and_a_closed_period_keep_their_steps_and_weights(story, at):
    def recall(moment, **more):
        (then,) = past.recall_commitments([read(story)], at=moment, **more)
        rows = [(row.milestone.pk, row.code, row.is_late, row.answerers) for row in past.add_answerers(then.rows)]
        told = queries.read_history([read(story)], at=moment + 9 * DAY).judge_at(moment)[story.lab.pk]
        return then.progress.figures, then.verdict.sentence, rows, told.parts, told.headline

    closing = datetime(2023, 7, 20, 15, tzinfo=UTC)
    reweigh(story)
    actions.close_period(period=story.half, reason="Nadie reportó.", actor=story.coordination, at=closing)
    story.half.refresh_from_db()
    before = recall(at - DAY), recall(closing, closed=story.half), story.half.snapshot.document
    later = {"at": closing + DAY}
    amend(story, "drop", story.silent, **later)
    amend(story, "split", story.stuck, steps=[{"title": "A"}, {"title": "B"}], **later)
    amend(story, "add", story.last, steps=[NEW], **later)
    between = recall(closing + DAY)
    reweigh(story, at=closing + 2 * DAY)
    amend(story, "restore", story.silent, at=closing + 3 * DAY)

    story.half.refresh_from_db()
    assert (recall(at - DAY), recall(closing, closed=story.half), story.half.snapshot.document) == before
    assert recall(closing + DAY) == between != before[1]
    assert "amended" not in before[0][1]
    assert "amended" in before[1][1]


def test_add_one_leads_to_the_amendment_and_the_public_page_shows_both(story, at, client_of):
    browser, place = client_of(story.coordination), [story.jurisdiction.slug, story.lab.public_id]
    form = browser.get(reverse("plans:add_node", args=[*place, "hito"]), follow=True)
    assert "cuando ya tenía atraso" in form.text
    url, typed = form.redirect_chain[-1][0], {"title": "Taller", "end": "03/2024", "after": story.last.public_id}
    refused = browser.post(url, typed)
    assert (refused.status_code, "Taller" in refused.text) == (422, True)
    browser.post(url, typed | {"reason": "Lo pidió la mesa."})
    drop = browser.get(reverse("plans:remove_node", args=[*place, "hito", story.counted.pk])).url
    done = browser.post(drop, {"reason": "Ya no hay aliadas."}, follow=True)
    assert "Ya no hay aliadas." in done.text

    anybody = client_of(None)
    page = anybody.get(story.lab.get_absolute_url()).text
    assert all(
        one in page for one in ("Se le quitó un paso pendiente.", "No estaba", "Se quitó", "30 de junio de 2023")
    )
    kept = anybody.get(story.counted.get_absolute_url()).text
    assert all(one in kept for one in ("Ya no hay aliadas.", "Van sesenta.", story.partial.title, story.culture.name))
    assert "report-status" not in browser.get(story.counted.get_absolute_url()).text


def test_a_milestone_that_would_end_after_its_commitment_is_asked_about(story, client_of):
    browser = client_of(story.coordination)
    url = reverse("plans:amend", args=[story.jurisdiction.slug, story.lab.public_id, "agregar"])
    typed = {"title": "Taller tardío", "end": "03/2042", "after": story.last.public_id, "reason": "Faltaba."}
    added = Milestone.objects.filter(title="Taller tardío")

    asked = browser.post(url, typed).text
    assert ("Terminaría el 31 de marzo de 2042" in asked, added.exists()) == (True, False)
    assert browser.post(url, typed | {"end": "pronto"}).status_code == 422
    browser.post(url, typed | dict.fromkeys(re.findall(r'name="(sure_\w+)"', asked), "on"))
    assert added.get().ends_on == date(2042, 3, 31)


def test_a_misspelt_milestone_is_corrected_from_its_page_and_not_added_twice(story, client, client_of):
    browser, place = client_of(story.coordination), [story.jurisdiction.slug, story.lab.public_id]
    url = reverse("plans:amend", args=[*place, "agregar"])
    typed = {"title": "Evalar la guía", "end": "06/2023", "after": story.last.public_id, "reason": "Faltaba."}
    browser.post(url, typed)

    assert "Ya hay un paso «Evalar la guía»" in browser.post(url, typed | {"title": "Evaluar la guía"}).text
    added = Milestone.objects.get(title__endswith="ar la guía")
    correct = reverse("plans:edit_node", args=[*place, "hito", added.pk])
    assert correct in browser.get(added.get_absolute_url()).text
    assert "Evalar la guía" in browser.get(correct).text
    assert correct not in client.get(added.get_absolute_url()).text


def test_splitting_and_reweighing_from_their_pages(story, at, client_of):
    browser, place = client_of(story.coordination), [story.jurisdiction.slug, story.lab.public_id]
    split = reverse("plans:amend", args=[*place, "dividir"]) + f"?paso={story.counted.public_id}"
    typed = {"title1": "Norte", "target1": "50", "title2": "Sur", "target2": "20", "reason": "Son dos."}
    assert "sumar 80" in browser.post(split, typed).text
    browser.post(split, typed | {"target2": "30", "end2": "05/2023"})
    leaves = list(Milestone.objects.filter(commitment=story.lab))
    assert [(one.target, one.unit, one.ends_on.month) for one in leaves[2:4]] == [
        (50, "personas", 6),
        (30, "personas", 5),
    ]
    weights = {f"weight_{one.public_id}": "12,5 %" for one in leaves}
    with clock.frozen(at + DAY):
        done = browser.post(reverse("plans:amend", args=[*place, "pesos"]), weights | {"reason": "Así."}, follow=True)
    assert "Norte: igual que los demás → 12.5" in done.text


def test_withdrawing_instead_says_how_many_questions_leave_the_desks(story, at, client_of):
    def count_asked():
        return sum(asked.public_id in one.uid for source in people.duties.ask(story.liaison, at) for one in source)

    url = reverse("plans:withdraw_commitment", args=[story.jurisdiction.slug, story.lab.public_id])
    assert "sin respuesta" not in client_of(story.coordination).get(url).text
    asked, _token = talk.ask(story, story.silent, at)
    assert "1 pregunta o comentario sin respuesta" in client_of(story.coordination).get(url).text
    before = count_asked()
    plans.withdraw_commitment(commitment=story.lab, reason="Un momento.", **story.by)
    meanwhile = count_asked()
    plans.publish_commitment(commitment=story.lab, reason="De nuevo.", **story.by)
    assert (before, meanwhile, count_asked()) == (1, 0, 1)


def test_lists_of_delays_and_the_shared_picture_do_not_lose_the_caveat(story, at, client_of, monkeypatch):
    worlds.report(story.silent, "stuck", story.liaison, at, "Falta gente.")
    amend(story, "drop", story.last)
    reweigh(story)
    anybody, written = client_of(None), []
    for url in ("/?page=1", "/atrasados/"):
        assert "Se le quitó un paso pendiente." in anybody.get(url).text
    monkeypatch.setattr(ImageDraw, "text", lambda _pen, _at, line, *_more, **_named: written.append(line))
    picture = re.search(r'og:image" content="([^"]+)', anybody.get(story.lab.get_absolute_url()).text)[1]
    assert anybody.get(picture).status_code == 200
    assert "cuando ya tenía atraso." in " ".join(written)


def test_institutions_the_sums_of_all_places_and_files_do_not_lose_the_caveat(story, at, client_of):
    def read_all():
        word = words_of([story.culture], at=at)[story.culture.pk]
        pages = [client_of(None).get(url).text for url in ("/?page=1", story.culture.get_absolute_url())]
        return word.in_directory != word.in_short, *("En 1 compromiso se quitaron" in one for one in pages)

    assert read_all() == (False, False, False)
    worlds.report(story.silent, "stuck", story.liaison, at, "Falta gente.")
    amend(story, "drop", story.last)
    assert read_all() == (True, True, True)
    figures = f"{story.lab.plan.get_absolute_url()}avance/"
    for url in (story.culture.get_absolute_url(), figures, reverse("portal:late_file", args=["csv"])):
        assert "Se le quitó un paso pendiente." in client_of(None).get(url).getvalue().decode()


@pytest.mark.parametrize("name", ["avance.csv", "hitos.csv", "ogp.csv"])
def test_the_tables_of_a_plan_end_in_what_was_dropped(story, client_of, name):
    def read_ends():
        table = client_of(None).get(story.lab.plan.get_absolute_url() + name).content.decode("utf-8-sig")
        heading, *rows = csv.reader(io.StringIO(table))
        assert heading[-3:] == ["caveat", "dropped_milestones", "reported_until"]
        return {(story.lab.public_id in " ".join(row), *row[-3:-1]) for row in rows}

    assert read_ends() == {(True, "", ""), (False, "", "")}
    amend(story, "drop", story.last)
    assert read_ends() == {(True, "Se le quitó un paso pendiente.", story.last.public_id), (False, "", "")}
    amend(story, "restore", story.last)
    amend(story, "split", story.silent, steps=[{"title": "A"}, {"title": "B"}])
    assert {one[2] for one in read_ends()} == {""}


def add_a_later_step(story, by):
    amend(story, "add", story.last, steps=[NEW | {"end": date(2030, 1, 1)}], **by)


def move_and_split(story, by):
    plans.move_milestone(milestone=story.silent, start=None, end=date(2030, 1, 1), reason="Más tiempo.", **by)
    amend(story, "split", story.silent, steps=[{"title": "A"}, {"title": "B"}], **by)


def correct_the_end(story, by):
    said = {"values": {"end": date(2030, 1, 1)}, "revision": None, "reason": "Una errata."}
    plans.edit_section(commitment=story.lab, key="period", **said, **by)


def come_back_with_a_later_end(story, by):
    plans.withdraw_commitment(commitment=story.lab, reason="Un momento.", **by)
    correct_the_end(story, by)
    plans.publish_commitment(commitment=story.lab, reason="De nuevo.", **by)


@pytest.mark.parametrize("change", [add_a_later_step, move_and_split, correct_the_end, come_back_with_a_later_end])
def test_more_time_is_said_though_nothing_was_late_yet(story, change, client_of):
    promised = judge(story, EARLY).promised
    change(story, story.by | {"at": EARLY})
    verdict = judge(story, EARLY)
    assert verdict.promised.last > promised.last
    assert verdict.headline.endswith("An amendment gave it more time than was first promised.")
    assert verdict.word.endswith("(given more time)")
    page = client_of(None).get(f"{story.lab.get_absolute_url()}modificaciones/").text
    assert "el compromiso debía terminar a más tardar el" in page
