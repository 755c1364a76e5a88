"""Weighted progress, dates, workloads, periods and assessments."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from fractions import Fraction

from tests.figures.promises import FINISHED, judge_step, list_steps, tell_course, tell_steps
from tests.figures.recipes.plans import name_parts, of_page, read_own, round_up, split_whole
from tests.figures.site import Label, Near, NotOpen, days_between, figures_of, percent

GRADES = ("no-evidence", "not-started", "limited", "substantial", "complete")
RULES = (
    r"\d+ días sin reporte|[Dd]e(?:sde)? \d+ %(?: reportado|:)|después de \d+ días|de \d+ meses, con \d+ días"
    r"|en \d+ días distintos|cada \d+ días|\d+ sectores|usual: de \d+ a \d+|tardar \d+ meses"
)


@figures_of(*(f"tracking:{one}" for one in ("rules", "evaluation_rules", "evaluations", "evaluation", "alerts")))
@figures_of("tracking:assessments", "tracking:plan_assessments", "tracking:accountability")
def skip_rules(page, data):
    yield NotOpen(RULES, "A threshold that the coordination chose is told on the pages of rules, and in no file.")


def weigh_step(step):
    """Return the parts of a step that are reported, verified and unknown."""
    if not float(step["target"] or 0):
        return step["status"] in FINISHED, step["status"] == "finished", not step["is_confirmed"]
    value, accepted, target = (Fraction(str(step[name] or 0)) for name in ("value", "accepted_value", "target"))
    return min(value / target, 1), min(min(value, accepted) / target, 1), not step["is_confirmed"]


def lay_out(promise):
    """Return (step, share of the whole, its three parts). What has no steps is unknown."""
    actions, found = promise.text.get("key_actions") or [{"id": None, "weight": None}], []
    for action, share in zip(actions, split_whole([one["weight"] for one in actions]), strict=True):
        steps = [one for one in promise.steps if one["key_action"] == action["id"]]
        shares = zip(steps, split_whole([one["weight"] for one in steps]), strict=True) if steps else ()
        found += [(one, share * own, weigh_step(one)) for one, own in shares] or [(None, share, (0, 0, 1))]
    return found


def add_up(lines):
    whole = sum(share for _step, share, _parts in lines)
    return [sum(share * parts[place] for _step, share, parts in lines) / whole for place in range(3)]


def tell_progress(figures):
    reported, verified, unknown = (round_up(100 * Fraction(one)) for one in figures)
    unknown = min(unknown, 100 - reported)
    parts = {"verificado": verified, "reportado sin verificar": reported - verified}
    parts |= {"por hacer": 100 - reported - unknown, "sin informe": unknown}
    return "ponderado: " + " · ".join(f"{share} % {words}" for words, share in parts.items() if share)


def tell_columns(figures, sign, columns=("Reportado, verificado o no", "Verificado", "Sin dato")):
    return [f"{name}: {one} {sign} {round_up(100 * one)} %" for name, one in zip(columns, figures, strict=False)]


@figures_of("tracking:commitment_progress", "tracking:assessments")
def weigh_commitment(page, data):
    for promise in of_page(page, data):
        lines, text = lay_out(promise), promise.text
        yield tell_progress(add_up(lines))
        yield from tell_columns(add_up(lines), "=", ("lo reportado", "lo verificado"))
        for step, share, parts in lines:
            said = (f"total: {share}", f"lo reportado: {share * parts[0]}", f"lo verificado: {share * parts[1]}")
            said += (f"{step['evidence']['accepted']} evidencia… aceptada",) if step else ()
            yield from (Near(step["title"][:30] if step else "sin partes", one) for one in said)
        actions = text.get("key_actions", [])
        for action, share in zip(actions, split_whole([one["weight"] for one in actions]), strict=True):
            yield Near(action["title"], f"· {percent(share)}")
        for horizon in {one["horizon"] for one in text.get("objectives", ())}:
            orders = {one["order"] for one in text["objectives"] if one["horizon"] == horizon}
            own = {one["id"] for one in text["milestones"] if one["objective"] in orders}
            if some := [one for one in lines if one[0] and one[0]["urn"] in own]:
                yield tell_progress(add_up(some))
        yield from (*name_parts(text), *tell_threads(promise.steps))


def tell_threads(steps):
    """Yield what a drawing of steps says to whoever does not see it."""
    words = {"finished": "verificado", "claim": "reportado, sin verificar", "in-progress": "en progreso"}
    words |= {"stuck": "atorado", "incomplete": "incompleto", "not-started": "sin empezar o sin informe"}
    faces = Counter("fecha, sin informe" if one["part"] == "late_unreported" else words[one["status"]] for one in steps)
    faces["atrasado"] = sum(one["part"] == "late" for one in steps)
    yield from (f"Pasos: {len(steps)} (", *(f"{face}: {count}" for face, count in faces.items()))


@figures_of("tracking:plan_progress")
def weigh_plan(page, data):
    promises = of_page(page, data)
    figures = [add_up(lay_out(one)) for one in promises]
    for promise, own in zip(promises, figures, strict=True):
        yield from (Near(promise.row["title"], one) for one in tell_columns(own, "·"))
    if promises:
        mean = [sum(column) / len(figures) for column in zip(*figures, strict=True)]
        yield from (tell_progress(mean), *tell_columns(mean, "="))
        yield from trace_course(list_steps(promises), promises[0].on, data)


def find_end(step):
    return step["finished_on"] or step["finished_at"][:10]


def trace_course(steps, today, data):
    """Yield the curve of a plan: the steps that were due, reported and verified by each day."""
    accepted = defaultdict(str)
    for one in data.api("evidence"):
        accepted[one["milestone"]] = max(accepted[one["milestone"]], (one["reviewed_at"] or "")[:10])
    due = [one["ends_on"] for one in steps if one["ends_on"]]
    ended = [min(today, find_end(one)) for one in steps if one["status"] in FINISHED]
    kept = [min(today, max(find_end(one), accepted[one["urn"]])) for one in steps if one["status"] == "finished"]
    yield from tell_course(steps, today)
    yield from (f"{len(due)} prometido", f"{len(ended)} reportado", f"{len(kept)} verificado")
    moved = sum(one["first_ends_on"] not in (None, one["ends_on"]) for one in steps)
    yield from (f"{moved} paso… de fecha", f"{len(steps) - len(due)} paso… no tiene")
    days = [today, *due, *ended, *kept]
    ends = (
        f"{year}-{month:02}-31" for year in range(int(min(days)[:4]), int(max(days)[:4]) + 1) for month in range(1, 13)
    )
    for day in {today, max(days), *ends}:
        row = f"{day[8:] if day == today else ''}/{day[5:7]}/{day[:4]}"
        for name, some in (("prometidos", due), ("reportados", ended), ("verificados", kept)):
            yield Near(row, f"Pasos {name}: {sum(one <= day for one in some)}")
    yield Label(r"^\d+$")  # the scale


@figures_of("tracking:gantt")
def count_bars(page, data):
    for promise in of_page(page, data):
        dated = [one for one in promise.steps if one["ends_on"] or one["begins_on"]]
        yield from (f"{len(dated)} paso…, de", f"{len(promise.steps) - len(dated)} paso… fecha")
        yield from name_parts(promise.text)
        yield from (Label(rf"(?<!\d){one['number'].rstrip('.')}\.?…") for one in dated if one["number"][:1].isdigit())


@figures_of("tracking:overdue", "tracking:unproven", "tracking:alerts", "tracking:changes")
def list_rows(page, data):
    promises = of_page(page, data)
    steps = list_steps(promises)
    unproven = [one for one in steps if not one["evidence"]["accepted"] + one["evidence"]["submitted"]]
    yield f"{len(unproven):,} paso… no tiene… evidencia"
    overdue = 0
    for promise, step in ((one, step) for one in promises for step in one.steps):
        first = judge_step(step | {"ends_on": step["first_ends_on"]}, promise.on, is_past_plan=promise.is_past_plan)
        overdue += first["days_late"] > 0
        said = [f"venció hace {step['days_late']:,} día", f"{step['days_late']:,} día… de atraso"]
        said += [f"{step['evidence']['accepted']} aceptada", f"{step['evidence']['submitted']} en revisión"]
        said += [f"{step['evidence']['returned']} devuelta", f"{percent(weigh_step(step)[0])} de su meta"]
        yield from (Near(step["title"][:30], one) for one in said)
    yield f"{overdue:,} paso… rebas… su fecha original"


@figures_of("tracking:*")
def skip_pager(page, data):
    yield Label(r"^Página \d+ de \d+$")


@figures_of("tracking:alerts")
def count_alerts(page, data):
    yield f"{len({(one['commitment'], one['milestone']) for one in read_own(page, data)}):,} paso… con alertas"


@figures_of("tracking:changes")
def quote_values(page, data):
    steps = {one["urn"]: one for one in list_steps(of_page(page, data))}
    for one in (one for one in data.api("changes") if one["milestone"] in steps and one["value"] is not None):
        step = steps[one["milestone"]]
        yield Near(step["title"][:30], f"{float(one['value']):,g} {step['unit']}")


@figures_of("tracking:commitment_moves", "tracking:plan_moves", "tracking:milestone_dates")
def tell_moves(page, data):
    steps = list_steps(of_page(page, data)) or data.api("milestones", id=page.id)
    dated = [one for one in steps if one["ends_on"] and one["first_ends_on"]]
    yield f"{sum(one['ends_on'] != one['first_ends_on'] for one in dated)} paso… con otra fecha"
    for step in dated:
        said = [f"{days_between(step['first_ends_on'], step['ends_on']):,} día… después de lo acordado"]
        for move in (one for one in data.api("moves", milestone=step["urn"]) if one["was_ends_on"]):
            said += [f"({days_between(move['was_ends_on'], move['ends_on']):+} día"]
        days = days_between(step["first_ends_on"], find_end(step) if step["status"] in FINISHED else data.today)
        said += [f"{abs(days):,} día… {'después' if days > 0 else 'antes'} de la fecha acordada"]
        yield from (one if step["id"] == page.id else Near(step["title"][:30], one) for one in said)


def count_punctual(steps):
    """Return the days after its first date on which each step ended, and how many were in time only as told later."""
    ended = [one for one in steps if one["status"] in FINISHED and one["first_ends_on"]]
    later = sum(find_end(one) <= one["first_ends_on"] < one["finished_at"][:10] for one in ended)
    return [days_between(one["first_ends_on"], find_end(one)) for one in ended], later


@figures_of("tracking:commitment_workload", "tracking:plan_workload")
def tell_workloads(page, data):
    steps = list_steps(of_page(page, data))
    days, later = count_punctual(steps)
    yield from (f"De {len(days)} paso… con fecha, {sum(one <= 0 for one in days)} termin", f"En {later} de ellos")
    mean = round(Fraction(sum(days), len(days) or 1))
    yield from (f"En promedio, {abs(mean)} día… {'después' if mean > 0 else 'antes'}", *tell_steps(steps))
    for name, (own, arrears) in share_out(page, data).items():
        days, later = count_punctual(own)
        late = sum(one["days_late"] > 0 for one in own)
        counts = {"Pasos": len(own), "Atrasado o sin informe": late, "Heredados con atraso": arrears}
        counts["terminados"] = sum(one["status"] in FINISHED for one in own)
        counts["fecha, sin informe"] = sum(one["part"] == "late_unreported" for one in own)
        counts["cambio de fecha"] = sum((one["ends_on"] or "") > (one["first_ends_on"] or "9") for one in own)
        counts["Sin evidencia"] = sum(not one["evidence"]["accepted"] + one["evidence"]["submitted"] for one in own)
        counts["A tiempo…"] = f"{sum(one <= 0 for one in days)} de {len(days) + late}"
        said = (*(f"{words}: {count}" for words, count in counts.items()), *tell_steps(own), f"{later} según")
        yield from (Near(name, one) for one in said)


def share_out(page, data):
    """Return the steps that count for each party, and how many it inherited late: those stay as they were left."""
    found = defaultdict(lambda: [[], 0])
    names = {one["urn"]: one["name"] for one in data.api("institutions")}
    for promise in of_page(page, data):
        rows = {one["milestone"]: one for one in data.csv(promise.row["url"] + "hitos.csv")}
        turns = [(turn, one) for turn in promise.text.get("inheritances", ()) for one in turn["steps"]]
        for step in promise.steps:
            own = dict.fromkeys(filter(None, rows[step["id"]]["counts_for"].split("; ")), step)
            for turn, then in (one for one in turns if one[1]["milestone"] == step["urn"]):
                was = {"status": then["status"] or "not-started", "is_confirmed": bool(then["status"])}
                if (left := judge_step(step | was | {"ends_on": then["ends_on"]}, turn["since"]))["days_late"]:
                    own[names[turn["former"]]] = left
                    found[names[turn["successor"]]][1] += not then["is_shared"]
            for name, one in own.items():
                found[name][0].append(one)
    return found


@figures_of("tracking:shares")
def tell_shares(page, data):
    (promise,) = of_page(page, data)
    parties = [one for one in promise.text["shares"] if one["role"] == "party"]
    complying = 0
    for party in parties:
        own = [one for one in promise.steps if one["urn"] in party["milestones"]]
        kept, needed = sum(one["part"] == "verified" for one in own), min(party["minimum"] or len(own), len(own))
        complying += bool(own) and kept >= needed
        yield f"{kept} verificado…, de {needed} que necesita"
    yield f"{complying} de {len(parties)} parte"


@figures_of("tracking:assessments", "tracking:plan_assessments")
def compare_sides(page, data):
    grades = defaultdict(list)
    for one in (one for one in read_own(page, data) if one["completion"] in GRADES):
        grades[one["commitment_title"]].append(GRADES.index(one["completion"]))
    yield f"difieren en {sum(len(set(one)) > 1 for one in grades.values())} compromiso"
    for title, own in grades.items():
        said = f"Difieren en {max(own) - min(own)} grado"
        yield said if page.name == "tracking:assessments" else Near(title, said)


@figures_of("tracking:periods", "tracking:period", "tracking:compare_periods")
def tell_periods(page, data):
    periods = [one for one in data.api("periods") if one["plan"].endswith(page.id)]
    bodies = [data.json(one["snapshot_url"]) for one in periods if one["snapshot_url"]]
    for body in (one for one in bodies if one["id"].endswith(page.arguments.get("period_id", ""))):
        steps, figures = body["milestones"], body["commitments"]
        late = Counter(one["is_confirmed"] for one in steps if one["is_late"])
        yield from (f"{len(steps)} paso", f"{late[True]} paso… atrasado", f"{late[False]} … su fecha, sin informe")
        names = ("reported", "verified", "unknown")
        yield tell_progress(sum(Fraction(one[name]) for one in figures) / (len(figures) or 1) for name in names)
        for one in figures:
            yield Near(one["title"], f"verificado o no: {round_up(100 * Fraction(one['reported']))} %")
            yield Near(one["title"], f"Verificado: {round_up(100 * Fraction(one['verified']))} %")
        yield from (Near(one["name"], f"{len(one['unexplained'])} paso… sin") for one in body["missing"])
    yield from (Label(re.escape(one["name"])) for one in periods)
    for period in (one for one in periods if one["id"] == page.arguments.get("period_id")):
        yield from count_owed(page, data, period["ends_on"])
    yield from (one for old in bodies for new in bodies if old is not new for one in compare_periods(old, new))


def count_owed(page, data, end):
    """Yield each institution's steps, and those that it must explain: not begun in time, late, stuck or under half."""

    def needs_reason(step):
        if step["status"] in (*FINISHED, "not-started"):
            return step["status"] == "not-started" and (step["begins_on"] or end) <= end
        is_low = float(step["target"] or 0) and round_up(100 * weigh_step(step)[0]) < 50
        is_past = step["days_late"] or (step["first_ends_on"] or "9") < str(data.today)
        return bool(step["status"] != "in-progress" or is_low or is_past)

    for name, (own, _arrears) in share_out(page, data).items():
        yield from (Near(name, f"Pasos: {len(own)}"), Near(name, f"Por explicar: {sum(map(needs_reason, own))}"))


def compare_periods(old, new):
    before = {one["id"]: one for one in (*old["commitments"], *old["milestones"])}
    for one in (one for one in new["commitments"] if one["id"] in before):
        for name, words in (("reported", "Reportado…"), ("verified", "Verificado")):
            was, now = (round_up(100 * Fraction(row[name])) for row in (before[one["id"]], one))
            yield f"{words}: {was} % → {now} %"
    for one in (one for one in new["milestones"] if one["id"] in before):
        yield f"aceptadas: {before[one['id']]['evidence_accepted']} → {one['evidence_accepted']}"
        yield f"Valor…: {before[one['id']]['value'] or '…'} → {one['value'] or '…'}"
