"""An evaluation keeps each score as it was given, and asks each office on its days."""

from __future__ import annotations

from functools import partial

from tequio.kit import clock
from tequio.people.tests.rows import DAY, assert_has, put
from tequio.plans.models import Commitment
from tequio.record import queries as record
from tequio.tracking.evaluations import actions, exports, policies, queries
from tequio.tracking.evaluations.models import Criterion, EvaluationRules
from tequio.tracking.evaluations.queries.evaluations import Judged, Mean
from tequio.tracking.evaluations.slots import evaluation_duties
from tequio.tracking.tests.checks import allowed, last_fact, last_trace, read_api
from tequio.tracking.tests.worlds_under_way import PILOT
from tests.refusals import denied, refused


def test_sectors_agree_within_a_quarter_of_the_scale_and_differ_from_a_half():
    scale = Criterion(least=1, most=9)
    for given, expected in (((1,), (0, 0)), ((1, 3), (1, 0)), ((1, 4), (0, 0)), ((1, 5), (0, 1))):
        judged = Judged(scale, [Mean("", [one], scale) for one in given], None)
        assert (judged.is_agreed, judged.is_disputed) == expected
    assert_has(Mean("", [2, 2, 2, 3], scale), mean_text="2.3", percent=16)


def test_a_draft_takes_the_scale_of_its_place_and_is_deleted_only_before_it_opens(story):
    EvaluationRules.objects.create(jurisdiction=story.jurisdiction, scale_from=2, scale_to=7)
    assert queries.evaluation_rules_of(story.abroad.jurisdiction).scale_to == 5
    draft = actions.draft_evaluation(commitment=story.sheet, values=PILOT, criteria=[{"name": "Uso"}] * 40, **story.by)
    criteria = [{"name": "Uso"}, {"name": ""}, {"name": "Costo", "least": 0, "most": 100}]
    actions.change_evaluation(
        evaluation=draft, values=PILOT | {"title": "Otra"}, criteria=criteria, revision=0, **story.by
    )
    assert_has(draft, title="Otra", revision=1)
    assert list(draft.criteria.values_list("order", "least", "most")) == [(1, 2, 7), (2, 0, 100)]
    assert record.trail_of(story.sheet.urn).filter(type="tracking.evaluation-drafted").count() == 2
    assert not policies.can_publish_evaluation(story.coordination, draft)
    assert not policies.can_copy_scores(story.coordination, draft)
    assert allowed(story, policies.can_delete_evaluation, draft) == {"coordination"}
    with denied("cannot be deleted: evaluators have already read it"):
        actions.WORKFLOW.delete(item=story.evaluation, **story.by)
    actions.WORKFLOW.delete(item=draft, **story.by)
    assert last_trace(story.sheet, "evaluation-deleted")["evaluation"] == draft.urn
    assert not queries.evaluations_of(story.sheet, story.coordination)


def test_scores_are_told_when_they_change_and_published_whole(story, at):
    EvaluationRules.objects.create(jurisdiction=story.jurisdiction, least_sectors=1)
    assert_has(last_fact(story.lab, "evaluation-opened"), criteria=1, first="2023-06-11", last="2023-06-12")
    copy = partial(
        actions.copy_scores, evaluation=story.evaluation, sector="academia", name="Colegio", comment="Poco.", **story.by
    )
    with refused("takes a score", "score-1"):
        copy(scores={})
    for value in (1, 2, 2):
        copied = copy(scores={1: (value, "Lento.")})
    for comment in ("Bien.", "Muy bien."):
        actions.score_evaluation(
            evaluation=story.evaluation, scores={1: (4, "Se usa.")}, comment=comment, actor=story.monitoring, at=at
        )
    assert record.feed(type="tracking.evaluation-scored").count() == 4
    assert_has(
        last_fact(story.lab, "evaluation-scored"),
        sector="academia",
        by_hand=False,
        institution=story.institutions.monitoring.urn,
    )
    assert allowed(story, policies.can_change_scores, copied) == {"coordination"}
    published = actions.publish_evaluation(evaluation=story.evaluation, findings="Sirve.", **story.by)
    assert_has(published, opened_at=at, published_at=at, findings="Sirve.")
    assert_has(last_fact(story.lab, "evaluation-published"), evaluators=2, sectors=1)
    assert_has(
        exports.scores(published)[1], evaluator="Colegio", by_hand=True, score=2, reason="Lento.", least=1, most=5
    )
    for told in (queries.report_document(published), *read_api("evaluations")):
        assert_has(told, findings="Sirve.", starts_on="2023-06-11", ends_on="2023-06-12")
        assert_has(told["criteria"][0], explanation="Sirve.", least=1, most=5)
        assert_has(told["evaluators"][1], comment="Poco.", scores=[{"criterion": 1, "score": 2, "reason": "Lento."}])
    assert queries.scores_document(copied)["salt"] == copied.salt
    assert [one["comment"] for one in queries.personal_evaluations(story.monitoring.user)["evaluations"]] == [
        "Muy bien."
    ]
    assert queries.owed_alerts(Commitment.objects.filter(pk=story.lab.pk), at + DAY) == []


def test_it_asks_for_scores_until_its_last_day_and_then_for_its_report(story, at):
    def owed(at):
        actors = (story.coordination, story.other_liaison, story.monitoring, story.liaison)
        return [[one.uid.partition("#")[2] for one in evaluation_duties(actor, at)] for actor in actors]

    assert owed(at) == [["score"], ["score"], [], []]
    put(story.evaluator, institution=story.institutions.coordination)
    assert owed(at + DAY) == [["report"], [], [], []]
    assert not policies.can_score_evaluation(story.abroad.monitoring, story.evaluation)
    for state, said in (
        ("open", "0 published evaluations. One is open."),
        ("published", "1 published evaluation."),
        ("draft", None),
    ):
        put(story.evaluation, state=state)
        assert getattr(queries.evaluations_aspect(story.lab, story.citizen, at), "sentence", None) == said
    for state, expected in (("published", {"coordination"}), ("withdrawn", set())):
        story.lab.state = state
        assert allowed(story, policies.can_manage_evaluations, story.lab) == expected
        assert allowed(story, policies.can_link_gathering, story.lab) == expected


def test_it_is_withdrawn_without_scores_or_with_too_few_at_its_end_and_never_for_them(story):
    held = story.evaluation
    withdraw = partial(actions.WORKFLOW.withdraw, item=held, reason="No se juntaron los sectores.", **story.by)
    with clock.frozen(story.by["at"]):
        today = story.jurisdiction.day_of(clock.now())
        put(held, starts_on=today - 9 * DAY, ends_on=today)
        with denied("It has scores"):
            withdraw()
        put(held, ends_on=today - DAY)
        rules = EvaluationRules.objects.create(jurisdiction=story.jurisdiction, least_sectors=1)
        with denied("It has scores"):
            withdraw()
        rules.delete()
        gone = withdraw()
    assert last_fact(story.lab, "evaluation-withdrawn")["evaluation"] == gone.urn
    assert not policies.can_score_evaluation(story.monitoring, gone)
    assert not policies.can_publish_evaluation(story.coordination, gone)
