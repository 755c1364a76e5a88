"""What calls, their results, rankings and surveys refuse."""

from datetime import timedelta
from functools import partial

from django.utils import translation

from tequio.catalogue.tests import worlds as catalogue
from tequio.consultations import actions, queries
from tequio.consultations.actions import results
from tequio.consultations.clarity import actions as clarity
from tequio.consultations.deliveries import actions as deliveries
from tequio.consultations.deliveries.forms import FoliosForm
from tequio.consultations.deliveries.vocab import KEPT_DAYS, MOST_AT_ONCE, MOST_COMMENTS
from tequio.consultations.priorities import actions as priorities
from tequio.consultations.tests import worlds
from tequio.consultations.tests.worlds_proposals import open_call, propose
from tequio.consultations.tests.worlds_sums import YES, confirmed_programme, rated_survey
from tequio.consultations.vocab import LONGEST_TITLE, MOST_PEOPLE
from tequio.kit.actor import SYSTEM
from tequio.people.tests.worlds import STRANGER
from tequio.questionnaires import actions as questionnaires
from tequio.questionnaires.keeping.actions import merge_responses
from tests.refusals import denied, refused


def test_a_call_has_a_short_title_and_no_results_while_it_is_private(world, at, by):
    with refused(f"more than {LONGEST_TITLE} characters", "title"):
        worlds.draft(world, at, title="a" * (LONGEST_TITLE + 1))
    call = worlds.draft(world, at, title="a" * LONGEST_TITLE)
    with denied("not public yet"):
        actions.save_need(consultation=call, title="Agua", **by)


def test_a_call_is_not_published_once_its_questionnaire_is_only_for_some(world, at, by):
    values = {"title": "Necesidades", "audience": "anybody"}
    survey = questionnaires.open_questionnaire(jurisdiction=world.jurisdiction, values=values, **by)
    call = worlds.draft(world, at, questionnaire=survey)
    questionnaires.change_questionnaire(questionnaire=survey, values={"audience": "asked"}, **by)
    with refused("that anybody may answer", "questionnaire"):
        actions.WORKFLOW.publish(item=call, **by)
    assert not queries.consultations().get().is_public


def test_a_need_is_named_once_and_counted_as_its_source_allows(world, at, by, monkeypatch):
    monkeypatch.setattr(results, "MOST_NEEDS", 2)
    call = worlds.published(world, at)
    save = partial(actions.save_need, consultation=call, title="Agua", **by)
    coded, heard = save(), save(mechanism="gathering", stated=MOST_PEOPLE)
    for wrong, words, field in (
        ({"mechanism": "rumour"}, "from the list", "mechanism"),
        ({"mechanism": "chosen"}, "from the list", "mechanism"),
        ({"stated": 3}, "counted here", "stated"),
        ({"need": heard}, "how many people", "stated"),
        ({"need": heard, "stated": MOST_PEOPLE + 1}, "how many people", "stated"),
        ({"title": " AGUA"}, "a need of that name", "title"),
        ({"title": "Luz"}, "at most 2 needs", None),
    ):
        with refused(words, field):
            save(**wrong)
    with refused("from the list", "question"):
        actions.count_options(consultation=call, question="tema", **by)
    for into in (coded, heard):
        with refused("from the list", "into"):
            actions.remove_need(need=coded, into=into, **by)
    actions.remove_need(need=coded, **by)
    with refused("This need was removed"):
        save(need=coded)


def test_results_quote_only_so_many_answers_and_none_that_was_merged(world, at, by, monkeypatch):
    monkeypatch.setattr(results, "MOST_QUOTATIONS", 1)
    call = worlds.asking(world, at)
    kept, twice = (worlds.answer(world, call, at, text="Falta agua") for _time in range(2))
    first, second = (queries.open_answers(call).get(response=one) for one in (kept, twice))
    quote = partial(actions.quote_answer, consultation=call, text="Falta agua", **by)
    assert quote(answer=first) == quote(answer=first, text="agua")
    with refused("at most 1 quotations"):
        quote(answer=second)
    merge_responses(kept=kept, others=[twice], **by)
    with refused("merged into another"):
        quote(answer=second)


def test_a_ranking_takes_only_what_it_offers_and_has_room_for(world, at, by, monkeypatch):
    monkeypatch.setattr(priorities, "MOST_TOPICS", 2)
    with refused("from the list", "demand"):
        worlds.ranking(world, at, {}, demand=0)
    ranking, (proposal, _token) = worlds.ranking(world, at, {}), propose(open_call(world, at), at)
    save = partial(priorities.save_topic, ranking=ranking, title="Agua", scores={}, **by)
    topic = save(title="Luz", proposal=proposal)
    with refused("from the list", "proposal"):
        save(proposal=proposal)
    with refused("published datasets", "datasets"):
        save(datasets=[catalogue.draft(world, at)])
    save()
    with refused("at most 2 topics"):
        save(title="Aire")
    priorities.remove_topic(topic=topic, **by)
    with refused("This topic was removed"):
        save(topic=topic)
    with denied("It is a draft"):
        priorities.WORKFLOW.withdraw(item=ranking, reason="Ya no sirve.", **by)


def test_a_survey_of_clarity_needs_a_title_and_all_three_answers(world, at, by):
    with refused("Give it a title", "title"):
        clarity.publish_survey(institution=world.institutions.culture, title=" ", **by)
    survey = rated_survey(world, at, readers=0)
    with refused("needs an answer", "direct"):
        clarity.rate_clarity(survey=survey, ratings=YES | {"direct": ""}, actor=STRANGER, at=at)


def test_a_programme_asks_in_time_about_so_many_deliveries_until_they_are_erased(world, at, by, monkeypatch):
    monkeypatch.setattr(deliveries.vocab, "MOST_DELIVERIES", 2)
    said = {"institution": world.institutions.culture, "title": "Becas", "support": "Una beca", "closes_on": at.date()}
    publish = partial(deliveries.publish_programme, **said, **by)
    with refused("today or a later day", "closes_on"):
        publish(closes_on=at.date() - timedelta(days=1))
    for field in ("title", "support"):
        with refused("Write something", field):
            publish(**{field: " "})
    programme = publish()
    state = partial(deliveries.state_deliveries, programme=programme, **by)
    assert state(folios=["F-1", "F-2"]) == 2
    with refused("holds 2 deliveries", "folios"):
        state(folios=["F-3"])
    deliveries.erase_deliveries(programme=programme, actor=SYSTEM, at=at + timedelta(days=KEPT_DAYS + 1))
    with denied("only the totals remain"):
        state(folios=["F-3"])


def test_only_so_many_folios_are_pasted_at_once():
    with translation.override("en"):
        errors = FoliosForm({"folios": "F-1\n" * (MOST_AT_ONCE + 1)}).errors
        assert errors == {"folios": [f"At most {MOST_AT_ONCE:,} lines fit."]}


def test_a_beneficiary_chooses_among_the_answers_and_comments_a_few_times(world, at):
    delivery = confirmed_programme(world, at, folios=1, answers=()).deliveries.get()
    confirm = partial(deliveries.confirm_delivery, delivery=delivery, outcome="none", actor=STRANGER, at=at)
    with refused("one of the options", "outcome"):
        confirm(outcome="disputed")
    for _time in range(MOST_COMMENTS):
        confirm(comment="Sigo esperando.")
    with refused("No more comments fit", "comment"):
        confirm(comment="Sigo esperando.")
    confirm()
