"""What stands in the way of publishing a draft, whatever is typed: its page says so, and its action refuses."""

from __future__ import annotations

from datetime import date, datetime

from django.utils.translation import gettext as _

from tequio.kit.policy import Refused
from tequio.reports.models import Draft
from tequio.reports.queries.collecting import collect_data, count_facts
from tequio.reports.queries.documents import Document, is_news, mark_draft, write_document
from tequio.reports.queries.passages import find_moved, find_writable
from tequio.reports.queries.phases import keep_phases
from tequio.reports.queries.reports import find_edition
from tequio.reports.queries.shaping import find_own_pictures


def check_draft(report: int, seen: str, at: datetime) -> bool:
    """Tell whether a report has a draft that says something new; raise Refused if that cannot be published."""
    draft = Draft.objects.select_related("report__jurisdiction").filter(report=report).first()
    if not draft or not is_news(draft, find_edition(draft.report)):
        return False
    if seen and seen != mark_draft(draft):
        raise Refused(None, _("The draft changed since you read it. Go back to it, read it, and publish from there."))
    today = draft.report.jurisdiction.day_of(at)
    is_fresh = (draft.data_on, draft.record_size) == (today, count_facts())
    if not draft.data_on or not (is_fresh or _tells_the_same(draft, today)):
        raise Refused(None, _("The data have changed. Go back to the draft, choose “Update the data”, and read it."))
    if moved := find_moved(draft):
        chapters = find_writable(draft)
        headings = "; ".join(chapters[key].heading for key in moved)
        raise Refused(
            None, _("Figures changed since this text was written: %(list)s. Read it first.") % {"list": headings}
        )
    _check_parts(write_document(draft))
    return True


def _check_parts(document: Document) -> None:
    if not document["parts"]:
        raise Refused(None, _("This report says nothing yet. Write a chapter first."))
    if private := [file.title for file in find_own_pictures(document).values() if file.is_private]:
        said = _("The picture “%(title)s” is private. Decide whether it may be published, or take it out of the text.")
        raise Refused(None, said % {"title": private[0]})


def _tells_the_same(draft: Draft, today: date) -> bool:
    return bool(keep_phases(draft, collect_data(draft.report, draft.outline, today).data) == draft.data)
