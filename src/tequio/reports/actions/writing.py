"""People's words in a draft, and the data beside them."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import datetime

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.files import queries as files
from tequio.files.actions import keep_picture
from tequio.files.queries import examine_first
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.paper.richtext import PictureLine, escape_text, list_pictures, replace_pictures
from tequio.paper.writing import tidy_passage
from tequio.record.actions import audit
from tequio.reports import events, policies
from tequio.reports.actions._locking import lock_report, show_details
from tequio.reports.models import Draft, Report
from tequio.reports.queries.collecting import Collected, collect_data
from tequio.reports.queries.documents import mark_stamp, write_document
from tequio.reports.queries.passages import choose_figures, find_writable, mark_figures, mark_text, may_lean, read_words
from tequio.reports.queries.phases import keep_phases
from tequio.reports.vocab import LONGEST_PASSAGE, MOST_REMEMBERED
from tequio.web.editor import NewPicture

_BULLET = re.compile(r"^[•◦▪·\uf0b7] ?(?=\S)", re.MULTILINE)  # as a list is pasted from a word processor


@examine_first
@transaction.atomic
def write_passage(
    *,
    report: Report,
    key: str,
    text: str,
    seen: str = "",
    beside: str = "",
    is_rich: bool = False,
    picture: NewPicture | None = None,
    actor: Actor,
    at: datetime,
) -> Report:
    """Write the words of a chapter beside its figures of today; the same words again say that they still hold.

    If `is_rich`, they are in the notation of `paper/richtext.py`. They may get one more `picture`. Raises Refused if
    somebody else changed them since the wording that `seen` names, or if they may lean on figures that are no longer
    those that `beside` names.
    """
    report = lock_report(report)
    require(policies.can_write_report(actor, report))
    draft, before = report.draft, report.draft.words.get(key)
    text = text if is_rich else escape_text(tidy_passage(text))
    if picture:
        text = picture.insert(text, _keep_picture(draft, picture, actor, at).reference)
    _put_words(draft, key, text, seen)
    if beside and beside != mark_figures(draft) and may_lean(draft, key):
        raise Refused(
            "beside", _("Figures in the report changed while you were writing. Check your text, and save again.")
        )
    draft.words[key].pop("is_unchecked", None)
    draft.words[key]["figures"] = choose_figures(draft, key, read_words(draft, key))
    if draft.words[key] == before:
        return report
    draft.save()
    audit(events.ReportDrafted(**report.envelope, after={key: read_words(draft, key)}), actor=actor, at=at)
    return report


@examine_first
@transaction.atomic
def take_passages(
    *,
    report: Report,
    passages: Mapping[str, tuple[str, str, str]],
    is_rich: bool = False,
    pictures: Mapping[str, NewPicture | None] | None = None,
    actor: Actor,
    at: datetime,
) -> Report:
    """Take the words of a file, each with the wording that it replaces and the file's stamp: all, or none.

    Whoever wrote in the file may not have seen the figures of today, so what was marked stays marked; and if its
    data are older, what may lean on a figure is marked. Of its new `pictures`, by the references that the words have
    for them, each is kept or left out.
    """
    report = lock_report(report)
    require(policies.can_write_report(actor, report))
    if not passages:
        return report
    draft = report.draft
    today = mark_stamp(write_document(draft))
    lines = {name: _keep_picture(draft, one, actor, at) if one else None for name, one in (pictures or {}).items()}
    for key, (text, seen, stamp) in passages.items():
        _put_words(draft, key, replace_pictures(text, lines) if is_rich else escape_text(tidy_passage(text)), seen)
        kept = draft.words[key]
        kept["figures"] = choose_figures(draft, key, read_words(draft, key)) | (kept["figures"] if kept["text"] else {})
        if (kept.pop("is_unchecked", False) or stamp != today) and may_lean(draft, key):
            kept["is_unchecked"] = True
    draft.save()
    taken = {key: read_words(draft, key) for key in passages}
    audit(events.ReportDrafted(**report.envelope, after=taken), actor=actor, at=at)
    return report


@transaction.atomic
def ask_for_data(*, report: Report, actor: Actor, at: datetime) -> Report:
    """Say that the worker is to gather the data of a report; whoever asks puts the job in line."""
    report = lock_report(report)
    require(policies.can_write_report(actor, report))
    Draft.objects.filter(report=report).update(asked_at=at, done=0, step="")
    audit(events.DataGathered(**report.envelope), actor=actor, at=at)
    return report


@transaction.atomic
def note_progress(*, report: Report, done: int | None, step: str, actor: Actor, at: datetime) -> None:
    """Say how many chapters the worker has, and which part it is at; without a number, why it gave up."""
    require(policies.can_collect_data(actor, report))
    how_far = {"asked_at": None} if done is None else {"done": done}
    if not Draft.objects.filter(report=report, asked_at__isnull=False).update(step=step, **how_far):
        return
    audit(events.DataGathered(**report.envelope, after={"step": step}), actor=actor, at=at)


@transaction.atomic
def renew_report(*, report: Report, collected: Collected | None = None, actor: Actor, at: datetime) -> bool:
    """Give a draft the data of today, and tell whether they are others. If not, its stamp and its bytes stay."""
    report = lock_report(report)
    require(policies.can_collect_data(actor, report))
    draft = report.draft
    collected = collected or collect_data(report, draft.outline, report.jurisdiction.day_of(at))
    data = keep_phases(draft, collected.data)
    has_moved = draft.data_on is None or data != draft.data
    if not (has_moved or draft.asked_at or draft.step):
        return False
    if has_moved:
        draft.data, draft.data_on, draft.record_size = data, collected.on, collected.record_size
        for key, chapter in find_writable(draft).items():
            if key in draft.words:
                draft.words[key]["heading"] = chapter.heading
    draft.asked_at, draft.step = None, ""
    draft.save()
    if not report.is_public:
        show_details(report)
        report.save()
    audit(events.DataGathered(**report.envelope, after={"record_size": draft.record_size}), actor=actor, at=at)
    return has_moved


def _keep_picture(draft: Draft, picture: NewPicture, actor: Actor, at: datetime) -> PictureLine:
    owner, tenant = draft.report.urn, draft.report.jurisdiction.urn
    file = keep_picture(picture=picture, owner=owner, licence=draft.licence, tenant=tenant, actor=actor, at=at)
    return PictureLine(picture.text, file.public_id, picture.credit)


def _check_pictures(draft: Draft, text: str) -> None:
    kept = files.find_pictures(draft.report.urn, text, is_public=False)
    if strange := [one for one in list_pictures(text) if one.reference not in kept]:
        said = _("The picture “%(title)s” is not one of this report. Delete its line, and add the picture again.")
        raise Refused("text", said % {"title": strange[0].text})


def _put_words(draft: Draft, key: str, text: str, seen: str) -> None:
    chapter, now, text = find_writable(draft).get(key), read_words(draft, key), _BULLET.sub("- ", tidy_passage(text))
    if chapter is None:
        raise Refused(None, _("This chapter is no longer in the report. Copy your text before you leave."))
    if len(text) > LONGEST_PASSAGE:
        told = {"heading": chapter.heading, "n": len(text), "most": LONGEST_PASSAGE}
        raise Refused("text", _("“%(heading)s” has %(n)s characters, and a chapter takes %(most)s.") % told)
    if seen and seen != mark_text(now) and text != now:
        raise Refused("seen", _("Somebody else changed “%(heading)s” meanwhile.") % {"heading": chapter.heading})
    kept = dict(draft.words.get(key) or {"text": "", "figures": {}, "revision": 0, "before": "", "earlier": []})
    if text != now:
        _check_pictures(draft, text)
        draft.revision += 1
        earlier = [*kept["earlier"], mark_text(now)][-MOST_REMEMBERED:]
        kept |= {"text": text, "is_rich": True, "revision": draft.revision, "before": now, "earlier": earlier}
    draft.words[key] = kept | {"heading": chapter.heading}
