"""The reading of an uploaded PDF, as a job: a child does the work, and this process waits, tells and keeps."""

from __future__ import annotations

import logging
import time
from collections.abc import Callable
from contextlib import suppress
from datetime import timedelta

from django.core.cache import cache
from django.db import DatabaseError
from django.utils.translation import gettext_noop

from tequio.jobs.actions import give_way, job
from tequio.jobs.vocab import CHECKS, SILENCE
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.paper.package import Unreadable
from tequio.paper.pdfs import reader as pdfs
from tequio.plans import actions, queries
from tequio.plans.models import ImportedDocument

log = logging.getLogger("tequio.plans")
SECONDS_BETWEEN = 0.5  # two reports of progress
_CRASHED = gettext_noop(
    "The site failed while reading it. Upload it again; if it happens again, tell whoever runs the site."
)


class _Discarded(Exception):
    """Somebody discarded the document while it was read."""


@job(queue=CHECKS, wait=timedelta(seconds=10))
def extract_pdf(document: str) -> None:
    """Take the words out of a PDF, unless that was done or is wanted no more."""
    waiting = ImportedDocument.objects.filter(public_id=document, account__has_key="is_extracting")
    for one in waiting.select_related("jurisdiction"):
        with suppress(_Discarded):
            _extract_and_keep(one)
        cache.delete(queries.name_extraction(one))


def _extract_and_keep(document: ImportedDocument) -> None:
    report = _build_reporter(document)
    try:
        report(0, document.pages)
        extracted = pdfs.extract(bytes(document.body), report)
        actions.keep_extraction(document=document, extracted=extracted, actor=SYSTEM, at=now())
    except Unreadable as no:
        actions.keep_extraction(document=document, failure=no.reason, actor=SYSTEM, at=now())
    except DatabaseError, _Discarded:
        raise
    except Exception:
        log.exception("document %s could not be read", document.public_id)
        actions.keep_extraction(document=document, failure=_CRASHED, actor=SYSTEM, at=now())


def _build_reporter(document: ImportedDocument) -> Callable[[int, int], None]:
    """Return what tells the page how far the child has come."""
    due = 0.0

    def report(done: int, _pages: int) -> None:
        nonlocal due
        if time.monotonic() < due:
            return
        due = time.monotonic() + SECONDS_BETWEEN
        with suppress(DatabaseError):  # it is busy for a moment: the child need not begin again for that
            cache.set(queries.name_extraction(document), done, SILENCE.total_seconds())
            give_way()
            if not ImportedDocument.objects.filter(pk=document.pk).exists():
                raise _Discarded

    return report
