"""Reads of rulings."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta
from typing import Any

from django.db.models import QuerySet
from django.utils.translation import gettext as _

from tequio.formalities.signing.models import Instrument, Signatory
from tequio.formalities.signing.queries import list_lines
from tequio.formalities.signing.vocab import InstrumentState, LineState
from tequio.kit.canonical import encode_document, hash_text
from tequio.kit.policy import Denied
from tequio.kit.urn import parse
from tequio.practices.applications.events import ApplicationAdmitted
from tequio.practices.applications.models import Application
from tequio.practices.applications.queries import read_last_facts
from tequio.practices.applications.vocab import ApplicationState
from tequio.practices.bank.models import PracticeSheet, name_award
from tequio.practices.bank.vocab import Award, SheetState
from tequio.practices.juries import queries as juries
from tequio.practices.juries.models import Jury, JurySeat
from tequio.practices.juries.vocab import WAIT_DAYS, SeatState, Stage
from tequio.practices.models import Call
from tequio.practices.queries import write_text
from tequio.practices.rulings.events import RulingAmended, RulingPublished
from tequio.practices.rulings.models import Ruling
from tequio.practices.scoring import queries as scoring
from tequio.practices.scoring.vocab import BALLOT, REVISION
from tequio.record import queries as record
from tequio.record.queries import Resolved
from tequio.web.templatetags.tequio import day


def rulings() -> QuerySet[Ruling]:
    """Return every ruling, with its call and its act."""
    return Ruling.objects.select_related(
        "call__jurisdiction", "call__convener__jurisdiction", "call__jury", "instrument__jurisdiction"
    )


def public_rulings() -> QuerySet[Ruling]:
    """Return those that everybody reads."""
    return rulings().exclude(published_on=None)


def is_signed(ruling: Ruling) -> bool:
    """Tell whether the signing of an act ended with the signatures of more than half of those who scored."""
    return ruling.instrument.state == InstrumentState.COMPLETE and _has_majority(list_lines(ruling.instrument))


def _has_majority(lines: Sequence[Signatory]) -> bool:
    return 2 * sum(one.is_signed for one in lines) > len(lines)


def find_signatures_due(act: Instrument) -> date:
    """Return the last day on which a sheet has to stay open, if it is to count without a majority.

    The days run anew once a correction lets somebody sign whom the sheet had shut out.
    """
    since = max([act.frozen_at, *(datetime.fromisoformat(one["at"]) for one in act.corrections)])
    return act.jurisdiction.day_of(since) + timedelta(days=WAIT_DAYS)


def is_enough(act: Instrument) -> bool:
    """Tell whether a closed sheet counts: by a majority, or because each of the others declined or had their days."""
    if not (act.state == InstrumentState.COMPLETE and act.completed_at):
        return False
    lines, was_open = list_lines(act), act.jurisdiction.day_of(act.completed_at) > find_signatures_due(act)
    return was_open or _has_majority(lines) or all(one.is_signed or one.state == LineState.DECLINED for one in lines)


def list_overdue(act: Instrument, at: datetime) -> list[Signatory]:
    """Return the lines that still wait after the days of a sheet that somebody signed: publishing it notes them."""
    if act.state != InstrumentState.OPEN or act.jurisdiction.day_of(at) <= find_signatures_due(act):
        return []
    lines = list_lines(act)
    return [one for one in lines if one.state == LineState.WAITING] if any(one.is_signed for one in lines) else []


def list_missing(act: Instrument, call: Call) -> list[JurySeat]:
    """Return the seats that did not sign an act, if they are half or more."""
    if _has_majority(lines := list_lines(act)):
        return []
    seats = JurySeat.objects.filter(jury__call=call, state=SeatState.SEALED).select_related("institution")
    return [seat for seat, line in zip(seats, lines, strict=True) if not line.is_signed]


def was_never_signed(call: Call, _at: datetime) -> bool:
    """Tell whether an act was voided after lying, without one signature, for as long as a jury may stall."""
    ruling = rulings().filter(call=call, instrument__state=InstrumentState.VOID).first()
    if not (ruling and (act := ruling.instrument).voided_at):
        return False
    has_lain = (act.voided_at - act.frozen_at).days > ruling.call.jury.stalled_days
    return has_lain and not any(one.is_signed for one in list_lines(act))


def is_standing(ruling: Ruling) -> bool:
    """Tell whether an act is signed, or may still be."""
    return bool(ruling.published_on) or (not is_outdated(ruling) and _may_count(ruling.instrument))


def _may_count(act: Instrument) -> bool:
    return act.state == InstrumentState.OPEN or is_enough(act)


def is_outdated(ruling: Ruling) -> bool:
    """Tell whether a score was set aside between the writing of an act and its publication."""
    return not ruling.published_on and ruling.document.get("set_aside", []) != list_set_aside(ruling)[0]


def list_set_aside(ruling: Ruling) -> tuple[list[dict[str, str]], list[dict[str, str]]]:
    """Return the scores that its results leave out, and those that wait for an addendum."""
    return juries.split_set_aside(ruling.call.jury)


def find_addendum(ruling: Ruling) -> Instrument | None:
    """Return the act of the addendum that is signed or may still be, unless another score was set aside since."""
    is_current = ruling.addendum and json.loads(ruling.addendum_text)["set_aside"] == list_set_aside(ruling)[1]
    return ruling.addendum if is_current and ruling.addendum and _may_count(ruling.addendum) else None


def has_ruling(call: Call) -> bool:
    """Tell whether a call has an act that stands."""
    return any(map(is_standing, rulings().filter(call=call)))


def is_as_recorded(ruling: Ruling) -> bool:
    """Tell whether the text and the act of a ruling are those of its signed publication; one query."""
    truths = record.judge_entries(
        record.entries_of(ruling.urn).filter(type__in=(RulingPublished.name, RulingAmended.name))
    )
    stated = [(one.statement.subject, one.statement.data) for one in truths if one.statement]
    cited = [cite_ruling(ruling), *(cite_addenda(ruling.addenda[: n + 1]) for n in range(len(ruling.addenda)))]
    return stated == [(ruling.urn, one) for one in reversed(cited)]


def cite_addenda(addenda: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """Return what the publication of the last of some addenda states."""
    return {"addenda": encode_document(list(addenda))[1], "act": addenda[-1]["act_sha256"]}


def cite_ruling(ruling: Ruling) -> dict[str, Any]:
    """Return what the publication of a ruling states."""
    return {"call": ruling.call.urn, "text": hash_text(ruling.text), "act": ruling.instrument.sha256}


def has_final_order(call: Call) -> bool:
    """Tell whether a jury ended its calibration, and no tie waits."""
    jury = juries.juries().filter(call=call, stage=Stage.CLOSED).first()
    return jury is not None and not scoring.open_count(jury).ties


def counts_all_admitted(call: Call) -> bool:
    """Tell whether exactly those applications compete that the record holds as admitted."""
    count = scoring.open_count(juries.juries().get(call=call))
    urns = count.scored | {one.urn for one in call.applications.exclude(number=None)}
    stated = read_last_facts(urns)
    admitted = {urn for urn, one in stated.items() if one.type == ApplicationAdmitted.name}
    return set(stated) == urns and admitted == set(count.applications)


def read_final(call: Call) -> scoring.Ranking:
    """Return the final ranking of a call. Raises Denied without one."""
    ranking = scoring.read_ranking(call)
    if not (ranking and ranking.is_final):
        raise Denied(_("The jury has not reached its final order yet."))
    return ranking


def award_of(row: scoring.Ranked) -> str:
    """Say what a jury gave an application; nothing of most."""
    return Award.PRIZE.value if row.prize else Award.MENTION.value if row.is_mention else ""


def describe_outcome(ranking: scoring.Ranking) -> dict[str, Any]:
    """Return what a jury decided. Only what it recognised is named, and never a person."""
    rows, awards, means = [], [], {}
    for row in ranking.rows:
        one = row.application
        told = {
            "application": row.urn,
            "folio": one.folio,
            "points": str(row.points),
            "award": award_of(row),
            "prize": row.prize,
        }
        rows.append(told | {"rank": row.rank, "scores": row.scores})
        if told["award"]:
            means[row.urn] = [[it["name"], str(mean)] for it, mean in zip(ranking.criteria, row.means, strict=True)]
            awards.append(told | {"title": one.title, "applicant": "" if one.is_individual else one.applicant})
    void = {
        "is_void": ranking.is_void,
        "void_prizes": list(ranking.void_prizes),
        "void_mentions": ranking.void_mentions,
    }
    return {"ranking": rows, "awards": awards, "means": means, "decisions": list(ranking.decisions), **void}


def _describe_jury(jury: Jury) -> dict[str, Any]:
    count, told = scoring.open_count(jury), juries.describe_jury(jury)
    scored = {one["seat"]: one["marks"] for one in count.of_kind(BALLOT)}
    for seat, said in zip(jury.seats.all(), told["seats"], strict=True):
        conflicts = [urn for urn in count.applications if urn not in scored[seat.urn]] if seat.urn in scored else []
        said |= {"name": seat.institution.name, "conflicts": conflicts}
    kept = {name: told[name] for name in ("seats", "rubric", "rules", "amendments")}
    if count.set_aside:
        changes = scoring.compare_counts(replace(count, set_aside=()), count)
        kept |= {"set_aside": juries.split_set_aside(jury)[0], "changes": changes}
    return kept | {"jury": jury.urn, "revisions": len(count.of_kind(REVISION))}


def recount_ruling(ruling: Ruling) -> dict[str, Any]:
    """Return the results without the scores that wait for an addendum, and how they differ from those that hold."""
    before, waiting = scoring.open_count(juries.juries().get(call=ruling.call)), list_set_aside(ruling)[1]
    after = replace(before, set_aside=(*before.set_aside, *scoring.name_scores(waiting)))
    lots = [after.draw_lots(one) for one in replace(after, has_lots=False).ties]
    outcome = describe_outcome(scoring.rank_count(ruling.call, after))
    return outcome | {"set_aside": waiting, "changes": scoring.compare_counts(before, after), "lots": lots}


def write_addendum(ruling: Ruling, *, city: str, on: date) -> str:
    """Return, as canonical JSON, all that the next addendum says."""
    told = {"type": "ruling-addendum", "number": len(ruling.addenda) + 1, "city": city, "ruled_on": on.isoformat()}
    return encode_document(told | {"ruling": cite_ruling(ruling)} | recount_ruling(ruling))[0]


def write_ruling(ruling: Ruling, *, city: str, on: date) -> str:
    """Return, as canonical JSON, all that an act says."""
    call = ruling.call
    sent = list(call.applications.exclude(number=None).order_by("number"))
    states = Counter(one.state for one in sent)
    told = {
        "type": "ruling",
        "id": ruling.urn,
        "call": call.urn,
        "call_sha256": write_text(call)[1],
        "title": call.title,
        "convener": call.answerer.name,
        "legal_basis": call.legal_basis,
        "opening": call.spell_instant(call.opens_at),
        "closing": call.spell_instant(call.closes_at),
        "city": city,
        "ruled_on": on.isoformat(),
        "folios": {one.urn: one.folio for one in sent},
        "received": len(sent),
        "rejected": states[ApplicationState.REJECTED],
        "withdrawn": states[ApplicationState.WITHDRAWN],
    }
    return encode_document(told | describe_outcome(read_final(call)) | _describe_jury(juries.juries().get(call=call)))[
        0
    ]


def find_sheets(call: Call) -> dict[str, PracticeSheet]:
    """Return what the bank has of a call, by the urn of each application."""
    found = PracticeSheet.objects.filter(application__call=call, state=SheetState.PUBLISHED)
    return {one.application.urn: one for one in found.select_related("jurisdiction", "application") if one.application}


def dress_row(row: Mapping[str, Any], sheets: Mapping[str, PracticeSheet]) -> dict[str, Any]:
    """Give a row of a ruling the name of its award, the code of its diploma and its sheet in the bank."""
    urn = row["application"]
    return {**row, "honour": name_award(row["award"], row["prize"]), "code": parse(urn).id, "sheet": sheets.get(urn)}


def find_award(told: Mapping[str, Any], code: str) -> dict[str, Any] | None:
    """Return what an edition of a ruling gives to the application of a diploma's code."""
    return next((dress_row(one, {}) for one in told["awards"] if parse(one["application"]).id == code), None)


def describe_ceremony(ruling: Ruling) -> str:
    """Say in which event, when and where the diplomas are handed over; nothing until that is said."""
    return " · ".join((ruling.ceremony, day(ruling.ceremony_on), ruling.venue)) if ruling.ceremony_on else ""


def _explain_tie(decision: Mapping[str, Any]) -> str:
    return _("Lots were drawn. %(reason)s") % decision if decision["by_lot"] else str(decision["reason"])


def explain_results(ruling: Ruling, applications: Iterable[Application]) -> list[dict[str, Any]]:
    """Return what each of some applicants is told: place, marks and the jurors' words, or why it did not compete."""
    ranking, sheets = read_final(ruling.call), find_sheets(ruling.call)
    rows, found = {one.urn: one for one in ranking.rows}, []
    for one in applications:
        told: dict[str, Any] = {
            "ruling": ruling,
            "application": one,
            "row": rows.get(one.urn),
            "sheet": sheets.get(one.urn),
            "is_unscored": one.state == ApplicationState.ADMITTED and one.urn not in rows,
        }
        if row := rows.get(one.urn):
            told |= {
                "honour": name_award(award_of(row), row.prize),
                "total": len(rows),
                "marks": [
                    (it["name"], f"{mean} / {ranking.best_mark}")
                    for it, mean in zip(ranking.criteria, row.means, strict=True)
                ],
                "ties": [_explain_tie(it) for it in ranking.decisions if one.urn in it.get("order", ())],
            }
        found.append(told)
    return found


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what rulings some urns name: the public ones."""
    prefix = record.urn("ruling", "")
    asked = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    found = public_rulings().filter(public_id__in=asked) if asked else ()
    return {one.urn: Resolved(str(one), one.get_absolute_url(), **one.chain) for one in found}
