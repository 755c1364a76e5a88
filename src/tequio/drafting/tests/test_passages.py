"""What a comment keeps, where it stands in later drafts, and which changes it is credited with."""

from __future__ import annotations

import pytest

from tequio.contributions.models import Contribution, Point, Thread
from tequio.drafting import queries
from tequio.drafting.margins import queries as margins
from tequio.drafting.margins.actions import enter_comment
from tequio.drafting.margins.views.asked import Reader
from tequio.drafting.tests import worlds
from tequio.drafting.tests.worlds_margins import SAID, comment
from tequio.drafting.tests.worlds_reviews import LINES, SECOND
from tequio.people.tests.facts import trace_row
from tequio.people.tests.rows import rewrite
from tequio.record import queries as record
from tests.refusals import refused


def read(draft, **more):
    return margins.read_margins(draft, list(queries.issued_drafts(draft.document)), **more)


def test_a_comment_keeps_all_that_was_said_with_it(reviews, at):
    guide, anchor = reviews.guide, reviews.anchors[1]
    said = {"text": SAID, "kind": "question", "name": "Vecina", "email": "vecina@example.org", "quote": "un tema"}
    first = comment(guide, at, **said)
    assert trace_row(guide).data == {"contribution": first.urn, "number": 1}
    assert comment(guide, at, voice=first.voice).voice == first.voice
    late = reviews.by | {"at": worlds.after_review(guide)}
    entered, _token = enter_comment(document=guide, **said, anchor=anchor, channel="letter", said_on=at.date(), **late)
    for one, channel in ((first, "web"), (entered, "letter")):
        wanted = said | {"channel": channel, "passage": record.urn("paragraph", anchor), "is_late": False}
        assert Contribution.objects.values(*wanted).get(pk=one.pk) == wanted
    with refused("not in the paragraph", "quote"):
        comment(guide, at, quote="otro asunto")
    assert Reader(None, guide, [], None).days_left == (guide.closes_on - at.date()).days


@pytest.mark.slow
def test_comments_are_placed_counted_and_sorted_in_the_next_draft(reviews, at, client):
    guide, anchor = reviews.guide, reviews.anchors[1]
    stays, edited = (comment(guide, at, quote=quote) for quote in ("elige", "tema y"))
    orphan, whole = comment(guide, at, "Habla"), comment(guide, at, "")
    second = worlds.reissue(reviews, guide, at, SECOND)
    hidden = rewrite(comment(guide, at, quote="elige"), state="hidden", answered_at=at)
    rewrite(stays, answered_at=at)
    found = read(second)
    assert [
        (one.contribution, one.fate, one.quote, one.number, one.position)
        for one in margins.join_comments(found, found.notes)
    ] == [
        (stays, "carried", "elige", 1, 2),
        (edited, "edited", "tema y", 1, 2),
        (orphan, "orphaned", LINES[2], 1, None),
        (whole, "carried", "", 1, None),
        (hidden, "", "", 2, 2),
    ]
    assert (found.total, found.total_answered, found.counts) == (4, 1, {anchor: 2, "": 2})
    assert [[note.key for note in notes] for notes in (found.orphans, found.general)] == [[orphan.pk], [whole.pk]]
    assert [note.fate for note in read(reviews.draft).notes] == [""] * 4
    assert list(margins.tell_fates(guide.urn, [edited.pk, whole.pk, hidden.pk])) == [edited.pk]
    spots = [spot for block in margins.lay_out(guide, found.lines, found.counts) for spot in block.spots]
    assert [(one.number, one.comments) for one in spots] == [(1, 0), (2, 2), (3, 0), (4, 0)]
    rewrite(hidden, answered_at=None)
    shown = client.get(guide.address("comments"), {"ver": "sin-respuesta"}).context
    assert [one.contribution for one in shown["rows"]] == [edited, orphan, whole]
    assert [words[-2] for words, _url in shown["tabs"]] == list("43111")
    shown = client.get(guide.address("paragraph", reviews.anchors[2])).context
    assert [one.contribution for one in shown["rows"]] == [orphan]
    Thread.objects.update(purpose="talk")
    assert not read(second).notes


def test_a_point_is_credited_with_the_first_change_that_followed_it(reviews, at):
    guide, anchor = reviews.guide, reviews.anchors[1]
    early, slow = comment(guide, at), comment(guide, at)
    second = worlds.reissue(reviews, guide, at, SECOND)
    late = comment(guide, at)
    third = worlds.reissue(reviews, guide, at, f"{LINES[4]}\n" + SECOND.replace("año", "mes").replace(LINES[4], ""))
    Point.objects.update(outcome=record.urn("paragraph", anchor))
    slow.points.update(outcome=record.urn("paragraph", reviews.anchors[4]))

    def changed(old, new):
        found = margins.tell_changes(old, read(new, also=[old]), public={anchor})
        rows = [row for one in found if not one.is_still for row in one.rows]
        return [
            (row.was, row.now, row.section, bool(row.url), [one.contribution for one in row.causes], row.more_causes)
            for row in rows
        ]

    assert changed(reviews.draft, second) == [(2, 2, "Agua", True, [early], 0), (3, None, "Agua", False, [], 0)]
    assert changed(second, third) == [(4, 1, "", False, [slow], 0), (2, 3, "Agua", True, [late], 0)]
    assert [one.contribution for one in margins.causes_of(guide, anchor)] == [early, late]
    for place, told in ((0, [(1, "added")]), (2, [(2, "removed"), (1, "added")])):
        history = margins.history_of(reviews.anchors[place], [reviews.draft, second, third])
        assert [(draft.number, change.kind) for draft, change, _words in history] == told


def test_only_a_public_document_has_passages_and_only_its_own(reviews):
    assert [one.urn[-10:] for one in margins.list_passages(reviews.guide.urn)] == reviews.anchors
    assert margins.find_comment_page(reviews.private.urn) == ""
    assert [margins.shorten("agua y\nluz", most) for most in (10, 9)] == ["agua y luz", "agua y…"]
