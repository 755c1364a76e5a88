"""Lists, counts and files hold what everybody may read of their own thing and place, and nothing else."""

from dataclasses import astuple
from datetime import timedelta

from tequio.contributions import exports, forms, policies, queries, slots
from tequio.contributions.models import Contribution, Rules
from tequio.contributions.tests import worlds
from tequio.contributions.tests.worlds import ask, like
from tequio.contributions.tests.worlds_matrix import read_rows, rule, say
from tequio.people.tests.rows import clone, day, put


def test_a_talk_counts_what_is_shown_and_a_disagreement_stands_until_it_is_turned_down(world, at):
    first, _token = ask(world, world.leaf, at, kind="dispute")
    lost, upheld = like(first, answered_at=at), like(first, answered_at=at)
    lost.points.update(ruling="not-viable")
    upheld.points.update(ruling="viable")
    clone(first.points.get(), number=2)
    above = like(first, kind="question", thread=clone(first.thread, thing=world.lab.urn))
    hidden = like(first, state="hidden")
    like(first, kind="error")
    reviewed = like(first, thread=clone(first.thread, purpose="review"))
    foreign = like(
        first, thread=clone(first.thread, thing=world.leaves[1].urn, subject="", jurisdiction=world.elsewhere)
    )
    assert astuple(queries.talk_of(world.leaf.urn)) == (3, 2, upheld)
    assert [queries.count_talk(world.lab.urn, one) for one in ("talk", "review")] == [(4, 2), (1, 1)]
    assert list(map(astuple, queries.disputes_in([world.lab.urn]))) == [
        (world.lab.urn, world.leaf.urn, one.public_id, one == first) for one in (first, upheld)
    ]
    assert list(queries.contributions_about(world.lab.urn)) == [hidden, above, upheld, lost, first]
    assert list(queries.contributions_about(world.leaf.urn, "review")) == [reviewed]
    assert list(queries.contributions_of(world.elsewhere)) == [foreign]
    assert queries.thread_about(world.leaf.urn, "review") == reviewed.thread
    source = slots.findable_contributions()
    assert list(source.under(world.lab.urn)) == [one.urn for one in (first, lost, upheld, above, reviewed)]
    worlds.withdraw(world.leaf)
    assert list(source.under(world.lab.urn)) == [one.urn for one in source.read([first.urn, above.urn])] == [above.urn]


def test_the_last_day_is_in_time_in_the_pace_and_in_a_search(world, at, client):
    today = put(ask(world, world.leaf, at)[0], due_on=day())
    late, hidden = (
        like(today, due_on=day(-1), name="Vecina"),
        like(today, due_on=day(-1), state="hidden", name="Vecina"),
    )
    answered = [
        like(today, submitted_at=at - timedelta(waited), answered_at=at, due_on=day(due))
        for waited, due in ((9, -1), (2.5, 0), (1, 1))
    ]
    undated = like(today, origin="document", due_on=None)
    like(late, kind="error")
    Rules.objects.create(jurisdiction=world.elsewhere, answer_days=3)
    names = ("answer_days", "received", "answered", "waiting", "overdue", "in_time", "median_days")
    told = {
        one["jurisdiction"]: [one[name] for name in names]
        for one in client.get("/api/v1/response-times").json()["items"]
    }
    assert told == {world.jurisdiction.urn: [10, 5, 3, 2, 1, 2, 2.5], world.elsewhere.urn: [3, 0, 0, 0, 0, 0, None]}
    assert queries.pace_of(world.elsewhere, at=at).received == 0

    def search(form=forms.ContributionSearch, **asked):
        return list(form(asked).narrow(Contribution.objects.without_error_reports(), on=day()))

    assert (
        search(state="overdue")
        == search(q="vecina datos")
        == [one for one in search() if one.is_overdue(day())]
        == [late]
    )
    assert search(state="answered", order="old") == search(state="answered")[::-1] == answered
    assert search(forms.QueueSearch) == [late, hidden, answered[0], today, *answered[1:], undated]
    assert list(queries.answerable_by(world.liaison).without_error_reports()) == [late, today, undated]
    worlds.answer(today, world.liaison, at)
    assert search(q="jirafa") == []


def test_an_annex_has_the_review_and_the_document_and_an_outcome_its_public_sources(world, at):
    name, outcome = world.lab.urn, world.leaves[1].urn
    said = clone(put(say(world, "Agua.", at), outcome=outcome), number=2).contribution
    talk = like(said, thread=clone(world.thread, purpose="talk"), state="hidden")
    brought = like(talk, origin="document", state="shown", submitted_at=at - timedelta(1))
    like(said, thread=clone(world.thread, thing=world.leaf.urn))
    plain = say(world, "Luz.", at).contribution
    worlds.withdraw(world.leaf)
    for most in (1, 3, 4):
        annex = queries.begin_annex(name, most=most)
        assert (annex.rows, annex.total, annex.review, annex.is_cut) == (
            [brought, said, plain][:most],
            3,
            world.thread,
            most == 1,
        )
    assert (list(queries.contributions_behind(outcome)), queries.count_behind(outcome)) == ([brought, said], 2)


def test_files_programs_and_the_matrix_get_the_newest_answer_and_no_hidden_word(world, at, client):
    office, words = world.monitoring.office, {"text": "Falta agua.", "name": "Vecina", "source": "Mesa 2"}
    point = put(say(world, "Agua.", at, passage=world.leaf.urn, quote="cita"), text="agua", outcome=world.leaves[1].urn)
    said = put(point.contribution, **words, office=office, is_late=True, channel="table")
    rule(point, world.liaison, at + timedelta(1.5), text="Sí.")
    rule(point, world.coordination, at + timedelta(3), "partly", "En parte.")
    alike = {
        "is_late": True,
        "channel": "table",
        "passage": world.leaf.urn,
        "answer_by": "2023-06-26",
        "submitted_at": "2023-06-12T15:00:00Z",
        "answered_at": "2023-06-14T03:00:00Z",
    }
    for shown in (True, False):
        if not shown:
            worlds.hide(said, world.coordination, at)
        (filed,), (row,) = exports.read_place(world.jurisdiction, at), read_rows(world, at)
        told = client.get(f"/api/v1/contributions/{said.public_id}").json()
        wanted = alike | {name: text * shown for name, text in words.items()}
        assert {name: filed[name] for name in wanted} == {name: told[name] for name in wanted} == wanted
        assert filed["point_text"] == told["points"][0]["text"] == row.text == "agua" * shown
        assert [filed[one] for one in ("office", "answer", "answered_by", "outcome")] == [
            str(office) * shown,
            "En parte.",
            str(world.coordination.office),
            point.outcome,
        ]
        assert told["hidden_for"] == row.hidden_for == ("" if shown else "insults")
        assert set(
            map(
                bool,
                (
                    told["quote"],
                    told["institution"],
                    told["disclosures"],
                    row.name,
                    row.office,
                    row.source,
                    row.quote,
                    queries.disclosable_values([str(said.fact)]),
                ),
            )
        ) == {shown}
    assert (told["waited_days"], [one["text"] for one in told["points"][0]["answers"]]) == (1.5, ["En parte.", "Sí."])
    assert (row.answer, row.answers, row.answered_by, row.came_late) == (
        "En parte.",
        2,
        world.coordination.office,
        True,
    )
    assert (row.first_answered_at, row.answered_at) == (at + timedelta(1.5), at + timedelta(3))
    for one in world.leaves:
        worlds.withdraw(one)
    assert [(one["passage"], one["outcome"]) for one in exports.read_place(world.jurisdiction, at)] == [(None, None)]


def test_programs_list_neither_errors_nor_what_is_about_a_withdrawn_thing(world, at, client):
    first, second, gone = (ask(world, one, at)[0] for one in (world.leaf, world.lab, world.leaves[1]))
    for one in (first, gone, worlds.report(world, at)[0]):
        worlds.answer(one, world.coordination, at)
    worlds.withdraw(world.leaves[1])
    for asked, found in (
        ({"about": world.lab.urn}, [first, second]),
        ({"about": world.leaf.urn}, [first]),
        ({"is_answered": True}, [first]),
        ({"after": first.public_id}, [second]),
    ):
        assert [one["urn"] for one in client.get("/api/v1/contributions", asked).json()["items"]] == [
            one.urn for one in found
        ]
    assert [one["contribution"] for one in client.get("/api/v1/answers").json()["items"]] == [first.urn]
    assert queries.disclosable_values([str(gone.fact)]) == {}
    assert client.get(first.get_absolute_url().replace("/nl/", "/sonora/")).status_code == 404
    for tab, found in (("respondidas", first), ("sin-respuesta", second)):
        page = client.get(f"/nl/preguntas/sobre/commitment/{world.lab.public_id}/", {"ver": tab})
        assert list(page.context["shown"]) == [found]


def test_the_queue_and_the_rule_agree_on_who_answers(world, at):
    asked, gone, error = (
        ask(world, world.lab, at)[0],
        ask(world, world.leaf, at)[0],
        worlds.report(world, at, actor=world.coordination)[0],
    )
    hidden = like(asked, state="hidden")
    gone.points.update(assignee=world.institutions.monitoring)
    worlds.withdraw(world.leaf)
    worlds.BEHIND[world.jurisdiction.urn] = worlds.BEHIND[world.lab.urn]
    put(world.institutions.civil_society, ended_on=day(), successor=world.institutions.participation)
    for name in ("coordination", "liaison", "other_liaison", "civil_society", "monitoring", "foreign", "citizen"):
        actor, hers = (
            getattr(world, name),
            {"coordination": [asked, error], "liaison": [asked], "other_liaison": [asked]}.get(name, []),
        )
        assert (
            list(queries.answerable_by(actor))
            == [one for one in (asked, gone, error, hidden) if policies.can_answer(actor, one)]
            == hers
        ), name
    assert not queries.answerable_by(world.coordination, world.elsewhere)
    assert [queries.find_heir(one.office.institution.urn) for one in (world.civil_society, world.liaison)] == [
        world.institutions.participation,
        None,
    ]
    asked.points.update(assignee=world.institutions.monitoring)
    assert not policies.can_answer(world.monitoring, asked)
    assert [[one.about for one in slots.duties(who, at)] for who in (world.coordination, world.liaison)] == [
        [world.lab.title, error.path],
        [],
    ]
    for one in (error, put(hidden, state="withdrawn")):
        assert not policies.can_moderate(world.coordination, one)
        assert not policies.can_separate_points(world.coordination, one)
