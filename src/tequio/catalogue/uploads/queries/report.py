"""The report of a file as its page says it: the verdict, and each finding with what to do, in the reader's language."""

from __future__ import annotations

from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.catalogue.uploads.models import Upload
from tequio.catalogue.uploads.vocab import ADVICE, FAMILIES, Stage
from tequio.catalogue.vocab import choose_sentence, tell_score
from tequio.tables.personal.suspicion import COMBINATION, STILL_ALONE
from tequio.tables.totals.choice import CODES


def list_findings(upload: Upload) -> list[dict[str, Any]]:
    """Return the findings of a file, each with its sentence and, where that does not say it, its advice."""
    return [
        one | {"text": choose_sentence(one["text"]), "advice": ADVICE.get(one["code"], "")}
        for one in upload.report.get("findings", ())
    ]


def describe_report(upload: Upload) -> dict[str, Any]:
    """Return the findings in three groups, the scores, and the verdict with the kind of notice that says it."""
    findings = list_findings(upload)
    kept = [one for one in findings if not one["is_loss"]]
    losses = [one for one in findings if one["is_loss"]]
    faults = [one for one in kept if one["severity"] != "note"]
    scores = [tell_score(one) | {"question": FAMILIES[one["family"]]} for one in upload.report.get("scores", ())]
    personal = _tell_personal(upload) if upload.stage == Stage.READY else []
    kind, verdict = _tell_verdict(upload, len(losses), len(faults), is_personal=bool(personal))
    totals = next((one for one in findings if one["code"] in CODES.values()), None)  # it has a place of its own
    problem = upload.report.get("problem")
    return {
        "kind": kind,
        "verdict": verdict,
        "problem": choose_sentence(problem) if problem else "",
        "personal": personal,
        "losses": losses,
        "faults": [one for one in faults if one is not totals],
        "notes": [one for one in kept if one["severity"] == "note" and one is not totals],
        "scores": scores,
        "totals": totals,
    }


def _tell_personal(upload: Upload) -> list[str]:
    """Say which columns would be published with personal data because that was decided, and how many rows are alone."""
    suspects = upload.report.get("suspects", ())
    by = next((one["by"] for one in upload.decisions if "by" in one), ())
    ways = {one.get("column"): one["do"] for one in upload.decisions}
    altered = {one["column"] for one in suspects if one["is_decided"] and ways.get(one["column"], "keep") != "keep"}
    is_coarser = any(COMBINATION in one["kinds"] and one["column"] in altered for one in suspects)
    code = f"personal-{STILL_ALONE if is_coarser else COMBINATION}"
    alone = {one["column"]: said["count"] for one in suspects for said in one["findings"] if said["code"] == code}
    kept = {one["column"] for one in suspects if set(one["kinds"]) - {COMBINATION, STILL_ALONE}} - altered
    shown = kept & set(by) if by else kept | set(alone)
    if not shown:
        return []
    columns = ", ".join(one["column"] for one in suspects if one["column"] in shown)
    told = [_("Because that was decided, these columns with personal data will be public: %(columns)s.")]
    if alone and not by:
        told.append(_("Unique rows, in which somebody can be recognised without a name: %(alone)s of %(rows)s."))
    values = {"columns": columns, "alone": f"{max(alone.values(), default=0):,}", "rows": f"{upload.report['rows']:,}"}
    return [one % values for one in told]


def _tell_verdict(upload: Upload, losses: int, faults: int, *, is_personal: bool) -> tuple[str, str]:
    if upload.stage == Stage.REFUSED:
        return "error", _("This file could not be checked, so nothing was published.")
    if upload.stage == Stage.UNDECIDED:
        waiting = sum(one["is_open"] for one in upload.report.get("suspects", ()))
        if not waiting:
            return "warning", _("It cannot be published yet: what was decided about its columns does not fit it.")
        says = ngettext(
            "It cannot be published yet: %(n)s column seems to hold personal data. Decide what is done with it.",
            "It cannot be published yet: %(n)s columns seem to hold personal data. Decide what is done with each.",
            waiting,
        )
        return "warning", says % {"n": waiting}
    if losses:
        return "warning", _("The file can be used, but part of it would be left out. Correct it, or accept that.")
    if faults:
        says = ngettext(
            "The whole file can be published, but %(n)s thing in it should be corrected.",
            "The whole file can be published, but %(n)s things in it should be corrected.",
            faults,
        )
        return "warning", says % {"n": faults}
    if is_personal and upload.has_many_gone:
        return "warning", _("The file holds personal data, and it lacks many rows of the published version.")
    if is_personal:
        return "warning", _("The file can be published, but it holds personal data.")
    if upload.has_many_gone:
        return "warning", _("The file is clean, but it lacks many rows of the published version.")
    return "success", _("The file is clean: there is nothing to correct.")
