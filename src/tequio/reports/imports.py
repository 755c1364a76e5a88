"""A report that comes back from Word or LibreOffice: which of its passages changed, and what else did."""

from __future__ import annotations

from django.utils.translation import gettext as _

from tequio.files import queries as files
from tequio.kit.policy import Refused
from tequio.paper.changes import Brought, Change
from tequio.paper.passages import Returned
from tequio.paper.richtext import is_same_text
from tequio.reports.models import Draft
from tequio.reports.queries.documents import mark_stamp, write_document
from tequio.reports.queries.passages import find_writable, mark_text, read_words
from tequio.web.returning import find_new_pictures


def compare_passages(draft: Draft, returned: Returned) -> Brought:
    """Hold a file against a draft. Raises Refused if it was not written from this report."""
    public_id, revision, stamp, *_rest = *returned.mark.split(" "), "", ""
    if public_id != draft.report.public_id or not revision.isdecimal():
        raise Refused("file", _("This file belongs to another report. Upload it there."))
    if returned.pictures:
        kept_files = {file.public_id: file for file in files.list_kept_pictures(draft.report.urn)}
        returned = returned.match_pictures(files.read_pictures(kept_files))
    writable, changes = find_writable(draft), []
    for key, chapter in writable.items():
        now, kept = read_words(draft, key), draft.words.get(key, {})
        brought, is_newer = returned.passages.get(key, now), kept.get("revision", 0) > int(revision[:12])
        is_untouched = is_newer and mark_text(brought) in kept["earlier"]
        if not is_same_text(brought, now) and not is_untouched:
            changes.append(Change(key, chapter.heading, now, brought, is_newer, stamp))
    gone = ((key, text) for key, text in returned.passages.items() if key not in writable)
    strays = [text for key, text in gone if not is_same_text(text, read_words(draft, key))]
    lost = [one.heading for key, one in writable.items() if key not in returned.passages and read_words(draft, key)]
    notes = returned.notes
    if changes and stamp != mark_stamp(write_document(draft)):
        notes += (_("This file has older data than the draft. Text that may depend on a figure will be marked."),)
    return Brought(changes, list(filter(None, strays)), lost, notes, find_new_pictures(changes, returned))
