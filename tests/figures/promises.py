"""How milestones and commitments stand, and their one sentence: from the API's rows, by the rules of the manual."""

from __future__ import annotations

import calendar
from collections import Counter
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

from tests.figures.site import OpenData, days_between

FINISHED = ("finished", "claim")
PARTS = {
    "claimed": "reportado… sin verificar",
    "incomplete": "incompleto",
    "late": "atrasado",
    "late_unreported": "…venci… sin informe",
    "open": "pendiente… sin atraso",
    "not_due": "que aún no vence",
    "unreported": "sin informe",
}


@dataclass(frozen=True)
class Promise:
    """A commitment on the day `on`: today, or the last that its plan has information of.

    `steps` are its milestones as the API has them, each with its `days_late` and the `part` in which it is counted.
    """

    row: dict[str, Any]
    text: dict[str, Any]
    steps: list[dict[str, Any]]
    on: str
    is_past_plan: bool
    dropped: int
    dropped_late: int
    is_amended: bool

    @property
    def is_kept(self):
        return self._is_done({"verified"})

    @property
    def is_claimed(self):
        return self._is_done({"verified", "claimed"}) and not self.is_kept

    @property
    def is_unknown(self):
        """No report of a past plan tells of what it still owed."""
        owed = [one for one in self.steps if one["status"] not in FINISHED]
        is_silent = self.is_past_plan and bool(owed) and not any(one["is_confirmed"] for one in owed)
        return is_silent and not (self.is_kept or self.is_claimed)

    @property
    def due(self):
        """Its last day as agreed first: its own, or its last step's."""
        end = self.row["end"] or ""
        if end and self.row["precision"] == "month":
            end = f"{end[:7]}-{calendar.monthrange(int(end[:4]), int(end[5:7]))[1]}"
        return max([end, *(one["first_ends_on"] or one["ends_on"] or "" for one in self.steps)])

    @property
    def late(self):
        return [one for one in self.steps if one["days_late"]]

    @property
    def delay(self):
        """The days of its most overdue step; its own, if no step that it owes is late or was given more time."""
        if self.is_kept or self.is_claimed or self.is_unknown:
            return 0
        if self.late:
            return max(one["days_late"] for one in self.late)
        owed = [one for one in self.steps if one["status"] not in FINISHED]
        is_moved = any((one["first_ends_on"] or self.on) < min(self.on, one["ends_on"] or "") for one in owed)
        if is_moved or not self.due or all(one["status"] == "incomplete" for one in owed):
            return 0
        return max(0, days_between(self.due, self.on))

    @property
    def is_late_unreported(self):
        missed = self.late or [one for one in self.steps if one["status"] not in FINISHED]
        return self.delay > 0 and not any(one["is_confirmed"] for one in missed)

    def _is_done(self, parts):
        """All its steps; in a transversal one, as many as each party must, and all that are nobody's."""
        owed = {one["urn"] for one in self.steps if one["part"] not in parts}
        every, rest = {one["urn"] for one in self.steps}, set(owed)
        for share in (one for one in self.text.get("shares", ()) if one["role"] == "party"):
            own = every.intersection(share["milestones"])
            least = len(own) if share["minimum"] is None else min(share["minimum"], len(own))
            if owed and (not own or len(own - owed) < least):
                return False
            rest -= own
        return bool(every) and not rest


def judge_step(row, on, *, is_past_plan=False):
    """Return a milestone with its days late and its part."""
    is_open = row["status"] not in FINISHED and (row["is_confirmed"] or not is_past_plan)
    days = max(0, days_between(row["ends_on"], on)) if is_open and row["ends_on"] else 0
    if row["status"] in FINISHED:
        part = "verified" if row["status"] == "finished" else "claimed"
    elif not row["is_confirmed"]:
        part = "late_unreported" if days else "unreported" if is_past_plan else "not_due"
    else:
        part = "late" if days else "incomplete" if row["status"] == "incomplete" else "open"
    return row | {"days_late": days, "part": part}


@lru_cache(maxsize=2)
def _read_promises(data: OpenData) -> list[Promise]:
    found, plans = [], {one["urn"]: one for one in data.api("plans")}
    for row in data.api("commitments"):
        until = plans[row["plan"]]["reported_until"]
        on = min(str(data.today), until or str(data.today))
        steps = [judge_step(one, on, is_past_plan=bool(until)) for one in data.api("milestones", commitment=row["urn"])]
        text = data.json(f"/api/v1/commitments/{row['id']}")["now"]
        found.append(Promise(row, text, steps, on, bool(until), *_count_amended(data, row)))
    return found


def _count_amended(data, row):
    """Count the pending steps that were dropped and those that were late then; say if any change flatters it."""
    told = data.api("commitment-amendments", commitment=row["urn"])
    changes = [(one["kind"], one["changes"]) for one in sorted(told, key=lambda one: one["decided_at"] or "")]
    gone, is_amended = {}, False
    for kind, change in (one for one in changes if one[1]):
        gone = {key: was_late for key, was_late in gone.items() if key not in change["added"]}
        gone |= {key: key in change["late"] for key in change["pending"] if kind != "split"}
        is_amended |= "was_due" in change or (kind != "extend" and bool(change["late"]))
    return len(gone), sum(gone.values()), is_amended or bool(gone)


def list_promises(data, place="", **wanted):
    """Return the public commitments, of a place by its slug, whose rows have some values: `plan=urn`, `id=id`."""
    if place:
        wanted["jurisdiction"] = data.api("jurisdictions", slug=place)[0]["urn"]
    return [one for one in _read_promises(data) if all(one.row[key] == value for key, value in wanted.items())]


def list_steps(promises):
    return [step for one in promises for step in one.steps]


def lacks_evidence(step):
    return not step["evidence"]["submitted"] + step["evidence"]["accepted"]


def write_delay(step):
    """Write the days of a late milestone: nobody knows whether one without a report is late."""
    days = f"{step['days_late']:,} día"
    return f"{days}… de atraso" if step["is_confirmed"] else f"venció hace {days}"


def tell_steps(steps):
    """Yield the phrases that count some milestones in parts that add up."""
    total, parts = len(steps), Counter(one["part"] for one in steps)
    kept, late, silent = parts["verified"], parts["late"], parts["late_unreported"]
    if parts["unreported"] + parts["not_due"] == total:
        yield from (f"{total:,} paso… sin informe", f"{total:,} pasos, de los que este sitio no tiene informes")
    else:
        yield from (f"{kept:,} de {total:,} paso…verific", f"{total:,} pasos. Verificados: {kept:,}")
    if kept in (0, total):
        yield f"{total:,} pasos, todos verificados" if kept else f"{total:,} pasos y ninguno está verificado"
    yield from (f"{parts[name]:,} {words}" for name, words in PARTS.items() if parts[name])
    yield from (f"{late:,} paso… atrasado", f"{silent:,} paso… sin informe", f"{silent:,} … su fecha, sin informe")
    yield f"{sum(map(lacks_evidence, steps)):,} paso… sin evidencia"


def tell_course(steps, today):
    """Yield how many milestones were due, how many of those are finished, and how many others."""
    due = [one for one in steps if (one["ends_on"] or "9") <= today]
    ended = [one["status"] for one in due or steps if one["status"] in FINISHED]
    yield from (f"terminarse {len(due):,} paso", f"; {len(ended):,} … terminado")
    yield f"{ended.count('finished'):,} de ellos verificado"
    yield f"{sum(one['status'] in FINISHED for one in steps) - len(ended):,} que aún no vencía"
    yield f"no tiene informe… de {sum(one['part'] == 'unreported' for one in due):,}"
    moved = (one for one in steps if (one["first_ends_on"] or "9") < today < (one["ends_on"] or ""))
    yield f"{sum(one['status'] not in FINISHED for one in moved):,} más debía… terminarse ya"


def tell_commitment(promise):
    """Yield the phrases of a commitment's sentence."""
    total, parts = len(promise.steps), Counter(one["part"] for one in promise.steps)
    yield from tell_steps(promise.steps)
    yield f"se verific… {parts['verified']} de {total} pasos"
    yield f"son {total} pasos"
    if parts["verified"] in (0, total):
        yield f"sus {total} pasos están verificados" if parts["verified"] else f"ninguno de sus {total} pasos"
    yield from (f"y {parts['claimed']} espera… verificación", f"y {parts['late']} está… atrasado")
    if promise.delay:
        whose = "paso" if promise.late else "compromiso"
        yield from (f"{whose}… lleva {promise.delay:,} día", f"{whose}… venció hace {promise.delay:,} día")
    yield f"Responsables: … y {count_leads(promise) - 1}"
    if promise.dropped:
        yield from (f"quitaron {promise.dropped} pasos", f"{promise.dropped_late} de ellos")


def count_leads(promise):
    """Count who leads it for the government; else all of the government; else its parties."""
    named = [one for one in promise.row["parties"] if one["section"] == "government" and one["role"] != "supervision"]
    parties = [one for one in promise.text.get("shares", ()) if one["role"] == "party"]
    found = [one for one in named if one["role"] == "lead"] or named or parties
    return len({one["institution"] or one["name"] for one in found})


def tell_score(promises):
    """Yield the phrases of the sentence of a place or a plan."""
    total, kept = len(promises), sum(one.is_kept for one in promises)
    claimed, unknown = sum(one.is_claimed for one in promises), sum(one.is_unknown for one in promises)
    silent = sum(one.is_late_unreported for one in promises)
    late = sum(one.delay > 0 for one in promises) - silent
    yield f"{kept:,} de sus {total:,} compromisos está… cumplido"
    yield f"{claimed:,} de sus {total:,} compromisos se reporta"
    for holds, phrase in (
        (kept == total, "sus {} compromisos están cumplidos"),
        (claimed == total, "sus {} compromisos se reportan"),
        (unknown == total, "no tiene informes que digan si sus {} compromisos"),
        (not kept, "Ninguno de sus {} compromisos"),
        (silent == total, "En los {}, algún paso"),
    ):
        if holds:
            yield phrase.format(f"{total:,}")
    yield from (f"{late:,} va… atrasado", f"En {silent:,}… algún paso venció sin informe")
    yield from (f"{claimed:,} se reporta… terminado", f"De {unknown:,} no hay informes aquí")
    yield f"otros {total - kept - claimed - unknown - late - silent:,} no"
    yield f"Falta verificar {sum(one['part'] == 'claimed' for one in list_steps(promises)):,} paso"
    yield tell_amended(promises)


def tell_amended(promises):
    return f"En {sum(one.is_amended for one in promises):,} compromiso… se quitaron"
