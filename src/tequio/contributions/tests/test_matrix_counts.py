"""Which points of a matrix are late, owed, next, or reached by one decision."""

from dataclasses import astuple
from datetime import timedelta
from functools import partial
from types import SimpleNamespace

from tequio.contributions import policies, slots
from tequio.contributions.matrix import actions as arranging
from tequio.contributions.matrix import queries as matrix
from tequio.contributions.matrix import reactions as mails
from tequio.contributions.matrix.loom import share_threads
from tequio.contributions.matrix.policies import can_link
from tequio.contributions.models import Contribution, Group, Point
from tequio.contributions.tests.worlds import ask, like
from tequio.contributions.tests.worlds_matrix import assign, crowd, group, read_rows, rule
from tequio.kit.canonical import hash_text
from tequio.people.tests.facts import stated
from tequio.people.tests.rows import clone, day, put, reread, saved
from tequio.record import queries as record
from tests.refusals import refused


def test_a_point_is_late_after_either_of_its_days_and_only_while_it_waits(world, at):
    today, promised, assigned, answered, hidden, own = crowd(world, 6, at)
    Contribution.objects.update(due_on=day())
    Point.objects.update(due_on=day())
    for row in (promised.contribution, assigned, answered, hidden, hidden.contribution):
        put(row, due_on=day(-1))
    rule(answered, world.liaison, at)
    put(own.contribution, office=world.coordination.office)
    clone(
        hidden,
        contribution=put(hidden.contribution, state="hidden", office=world.coordination.office),
        number=2,
        ruling="viable",
    )
    rows, summary = read_rows(world, at), matrix.summary_of(world.thread, at=at)
    assert (
        [one.pk for one in rows if one.is_late]
        == [one.pk for one in read_rows(world, at, late=True)]
        == [promised.pk, assigned.pk]
    )
    assert not any(one.was_answered_late for one in rows)
    assert (
        summary.rulings["viable"],
        summary.answered,
        summary.waiting,
        summary.late,
        summary.own,
        summary.gone,
        summary.total,
    ) == (1, 1, 4, 2, 1, 2, 5)
    for asked, found in (
        ({"ruling": "viable"}, [answered]),
        ({"state": "answered"}, [answered]),
        ({"state": "waiting", "order": "due", "group": "none"}, [promised, assigned, today, own]),
        ({"q": hidden.key}, [hidden]),
    ):
        assert matrix.points_of(world.thread, matrix.Filters(**asked), at=at) == [one.pk for one in found]
    assert read_rows(world, at, order="ruling")[0].pk == answered.pk
    assert share_threads([600, 300, 100]) == [60, 30, 10]


def test_a_matrix_takes_no_point_of_another_thread_and_offers_institutions_that_can_answer(world, at):
    own, error = crowd(world, 2, at)
    put(error.contribution, kind="error")
    points = [own, error, ask(world, world.leaf, at)[0].points.get()]
    assert (
        list(matrix.points_by_key(world.thread, [one.key for one in points]))
        == [row.key for row in matrix.rows_of(world.thread, [one.pk for one in points], at=at)]
        == [own.key]
    )
    assert matrix.find_matrix(world.elsewhere, "commitment", world.lab.public_id) is None
    chief, culture, *others = vars(world.institutions).values()
    clone(culture, name="Sin oficinas")
    for body, odd in zip(others, ({"ended_on": day()}, {"merged_into": culture}, {"is_listed": False}), strict=True):
        put(body, **odd)
    assert matrix.assignees_of(world.jurisdiction) == [culture, chief]


def test_an_arrangement_states_only_the_points_that_changed(world, by, at, monkeypatch):
    monkeypatch.setattr(arranging, "MOST_PER_GROUP", 2)
    first, second, third = crowd(world, 3, at)
    body, title = world.institutions.participation, "a" * 120

    def arrange(action, kind, said, **values):
        assert [
            action(thread=world.thread, points=some, **values, **by) for some in ([first], [first, second], [second])
        ] == [1, 1, 0]
        assert stated(f"contributions.{kind}", "points", "count", *said) == [
            ([one.key], 1, *said.values()) for one in (first, second)
        ]

    arrange(
        arranging.assign_points,
        "points-assigned",
        {"institution": body.urn, "due_on": "2023-06-13"},
        institution=body,
        due_on=day(1),
    )
    assert (assign(world, [first], at, due_on=day(2)), saved(first, "due_on")) == (1, day(2))
    assert not can_link(world.other_liaison, world.thread, [reread(first), third])
    arrange(arranging.assign_points, "points-unassigned", {}, institution=None, due_on=day(1))
    assert saved(first, "due_on") is None
    arrange(arranging.link_outcome, "outcome-linked", {"outcome": world.leaf.urn}, outcome=world.leaf.urn)
    arrange(arranging.group_points, "points-grouped", {"title": hash_text(title)}, title=title)
    for wrong, words in ((" ", "in common"), (title + "a", "in common"), (title.upper(), "at most 2")):
        with refused(words, "title"):
            group(world, [third], at, wrong)
    group(world, [third], at)
    monkeypatch.setattr(arranging, "MOST_PER_FACT", 2)
    with refused("at most 2 points at a time"):
        assign(world, [first, second, third], at)
    arrange(arranging.ungroup_points, "points-ungrouped", {})
    assert Group.objects.get().points.get() == third


def test_an_answer_reaches_those_of_its_group_that_wait_or_had_the_same(world, by, at):
    first, same, reworded, hidden, waiting = points = crowd(world, 5, at)
    group(world, points, at)
    put(hidden.contribution, state="hidden")
    for point, text in ((same, "Antes."), (first, "Sí."), (same, "Sí."), (reworded, "Claro.")):
        arranging.answer_group(
            point=put(point, outcome=world.leaf.urn), ruling="viable", text=text, with_others=False, **by
        )
    assert (matrix.find_companions(same), saved(same, "outcome")) == ([first, waiting], world.leaf.urn)
    arranging.answer_group(point=same, ruling="partly", text="En parte.", outcome="", **by)
    assert [saved(one, "ruling", "outcome") for one in (first, reworded)] == [
        ("partly", ""),
        ("viable", world.leaf.urn),
    ]


def test_an_office_owes_and_goes_on_to_what_waits_for_it(world, at):
    first, free, own, answered, last = points = crowd(world, 5, at)
    body = world.institutions.participation
    for point, due in ((first, 5), (answered, 1), (last, 4)):
        put(point, assignee=body, due_on=day(due))
    put(free, due_on=day(2), contribution=first.contribution, number=2)
    put(answered, ruling="viable", contribution=first.contribution, number=3)
    put(own.contribution, office=world.other_liaison.office)
    assert astuple(matrix.count_owed(world.thread, body)) == (2, day(4))
    assert [
        [(one.what[0], one.due) for one in slots.duties(who, at)] for who in (world.other_liaison, world.liaison)
    ] == [[("2", day(4))], [("4", day(2))]]
    following = partial(matrix.find_next, world.thread, [one.pk for one in points], officer=world.other_liaison)
    assert [following(one, is_any=True) for one in (first, free, last)] == [free, last, first]
    assert following(first, is_any=False) == last
    Point.objects.update(assignee=world.institutions.culture)
    assert len(slots.duties(world.liaison, at)) == 1


def test_each_institution_hears_once_of_what_it_was_assigned_at_one_instant(world, at, monkeypatch):
    monkeypatch.setattr(mails, "queue_letter", (letters := []).append)
    held = world.liaison.user.tenures.get()
    clone(held, user=put(world.citizen.user, is_active=False))
    clone(held, user=world.monitoring.user, cut_on=day())
    asked = ((world.liaison, 0), (world.liaison, 0), (world.other_liaison, 0), (world.liaison, 1))
    for point, (officer, after) in zip(crowd(world, 4, at), asked, strict=True):
        assign(world, [point], at + timedelta(after), institution=officer.office.institution)
        fact = record.feed().first()
        heard = SimpleNamespace(
            id=fact.event_id, type=fact.type, tenant=fact.tenant, subject=fact.subject, data=fact.stated.data
        )
        mails.tell_assignee(heard)
    Point.objects.update(ruling="viable")
    mails.tell_assignee(heard)
    assert [one.to for one in letters] == [officer.user.email for officer, _after in asked[1:]]


def test_what_waited_for_an_institution_passes_to_its_successor_with_its_day(world, by, at):
    old, heir = world.institutions.participation, world.institutions.monitoring
    merged = clone(old, name="Unida", merged_into=old)
    waiting, hidden, withdrawn, answered = points = [
        put(one, assignee=merged, due_on=day(3)) for one in crowd(world, 4, at)
    ]
    put(hidden.contribution, state="hidden")
    put(withdrawn.contribution, state="withdrawn")
    put(answered, ruling="viable")
    asked, _token = ask(world, old, at)
    like(asked, thread=clone(asked.thread, purpose="review"))
    ask(world, world.leaf, at)
    assert list(matrix.find_held_points(old)) == [waiting, hidden, asked.points.get()]
    assert slots.addressed_institutions([merged.urn, world.lab.urn]) == {merged.urn: {old.pk}}
    assert [len(slots.asked_of_institution(one)) for one in (old, heir)] == [1, 0]
    for thread in (world.thread, asked.thread, asked.thread):
        arranging.pass_on_points(
            thread=thread,
            points=[*points[1:], asked.points.get()],
            ended=old,
            successor=heir,
            succession=world.lab.urn,
            day=day(-1),
            **by,
        )
    assert stated("contributions.points-passed-on", "points", "ended", "successor", "on") == [
        ([one.key], old.urn, heir.urn, "2023-06-11") for one in (hidden, asked.points.get())
    ]
    assert saved(hidden, "assignee", "due_on") == (heir, day(3))
    assert policies.can_answer(world.monitoring, asked)


def test_the_page_leads_an_office_to_the_points_that_it_may_answer(world, at, client_of):
    assigned, own, _free = crowd(world, 3, at)
    put(assigned, assignee=world.institutions.participation, due_on=day(-1))
    put(own.contribution, office=world.liaison.office)
    for actor, offered in ((world.liaison, [True, False, True]), (world.other_liaison, [True, False, False])):
        shown = client_of(actor).get(world.thread.matrix_url).context
        assert ([bool(url) for _row, _face, url in shown["lines"]], shown["may_bring"]) == (offered, True)
    assert [(one.count, len(one.threads)) for one in shown["strands"]] == [(3, 2), (1, 1)]
