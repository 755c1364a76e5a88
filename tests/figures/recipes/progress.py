"""The pages of a plan, a commitment, a milestone and an institution, and the list of what is late."""

from __future__ import annotations

import re
from collections import Counter
from datetime import date, datetime, timedelta
from decimal import Decimal
from fractions import Fraction
from zoneinfo import ZoneInfo

from tests.figures.institutions import list_owed, list_stakes, tell_arrears, tell_institution
from tests.figures.promises import (
    FINISHED,
    lacks_evidence,
    list_promises,
    list_steps,
    tell_course,
    tell_steps,
    write_delay,
)
from tests.figures.site import Label, Near, NotOpen, days_between, figures_of, percent


def find_day(data, promise, at):
    zone = ZoneInfo(data.api("jurisdictions", urn=promise.row["jurisdiction"])[0]["time_zone"])
    return str(datetime.fromisoformat(at).astimezone(zone).date())


def find_end(data, promise, step):
    """Return the day on which a milestone ended, as its office says; else that of the report."""
    return step["finished_on"] or find_day(data, promise, step["finished_at"] or step["since"])


def write_number(text):
    return f"{Decimal(text or 0).normalize():,f}"


def tell_step(data, promise, step):
    if step["days_late"]:
        yield write_delay(step)
    yield f"{step['evidence']['accepted']} …aceptada"
    yield f"{step['evidence']['submitted']} …en revisión"
    yield f"{step['evidence']['returned']} devuelta"
    if step["first_ends_on"] and step["ends_on"]:
        moved = days_between(step["first_ends_on"], step["ends_on"])
        yield f"{abs(moved):,} día… {'después' if moved > 0 else 'antes'} de lo acordado"
        if step["status"] in FINISHED:
            yield f"{days_between(step['first_ends_on'], find_end(data, promise, step)):,} día… de la fecha acordada"
    if step["target"]:
        target, value, accepted = (write_number(step[name]) for name in ("target", "value", "accepted_value"))
        yield from (f"Meta: {target} ", f"reportado {value}, aceptado {accepted}")
        yield f"{percent(min(1, Fraction(step['value'] or 0) / Fraction(step['target'])))} de su meta"
        for change in (one for one in data.api("changes", milestone=step["urn"]) if one["value"]):
            yield f"{write_number(change['value'])} {step['unit'] or 'de'}"


@figures_of("tracking:commitment", "tracking:milestone", "tracking:late", "portal:place", "portal:summary")
def tell_milestones(page, data):
    for promise in list_promises(data, page.place):
        for step in promise.steps:
            is_own = step["id"] == page.arguments.get("public_id")
            yield from (one if is_own else Near(step["title"][:40], one) for one in tell_step(data, promise, step))
        for one in promise.text["key_actions"]:
            yield Label(rf"\b[\d.]+ {re.escape(one['title'][:30])}")


@figures_of("tracking:plan", "portal:card")
def draw_course(page, data):
    found = [one for one in list_promises(data) if one.row["plan"].endswith(f":{page.arguments.get('public_id')}")]
    if not found:
        return
    steps, today = list_steps(found), found[0].on
    due, reported, verified = [one["ends_on"] for one in steps if one["ends_on"]], [], []
    for promise, step in ((one, step) for one in found for step in one.steps if step["status"] in FINISHED):
        reported.append(min(today, find_end(data, promise, step)))
        if step["status"] == "finished":
            verified.append(min(today, max(reported[-1], find_day(data, promise, step["since"]))))
    yield from tell_course(steps, today)
    yield f"{len(due):,} prometido…, {len(reported):,} reportado…, {len(verified):,} verificado"
    lines = {"prometidos": due, "reportados": reported, "verificados": verified}
    for day in {today, max([today, *due]), *map(_end_month, [*due, *reported, *verified])}:
        written = "/".join(reversed(day.split("-")))
        yield from (Near(written, f"{name}: {sum(one <= day for one in days):,}") for name, days in lines.items())
    yield f"{sum(one['ends_on'] != one['first_ends_on'] for one in steps)} paso… de fecha"
    yield f"{len(steps) - len(due)} paso… no tiene… fecha"
    yield Label(r"^[\d,]+$")  # its scale, and the ends of the lines that its description counts


def _end_month(day):
    return str((date.fromisoformat(day).replace(day=28) + timedelta(4)).replace(day=1) - timedelta(1))


@figures_of("tracking:plan", "tracking:commitment")
def tell_aspects(page, data):
    found = [one for one in list_promises(data) if page.id in one.row["urn"] + one.row["plan"]]
    urns, steps = {one.row["urn"] for one in found}, list_steps(found)
    yield f"{len({one['milestone'] for one in data.api('moves') if one['commitment'] in urns})} fecha… cambi"
    judged = {one["commitment"] for one in data.api("assessments") if one["track"] != "government"}
    yield f"valoraron {len(judged & urns)} compromiso"
    yield f"{sum(one.text['resources_assured'] == 'no' for one in found)} compromiso… recursos"
    periods = [one for one in data.api("periods") if one["plan"].endswith(page.id)]
    yield f"cerrado {sum(bool(one['closed_at']) for one in periods)} periodo"
    yield from (f"reporte {one['name']}" for one in periods)
    for name, words in (
        ("occasions", "encuentro"),
        ("evaluations", "evaluaci… publicada"),
        ("filled-formats", "periodo… medido"),
    ):
        yield f"{sum(one['commitment'] in urns for one in data.api(name))} {words}"
    said = data.api("contributions", state="shown")
    yield f"pública {sum(one['purpose'] == 'review' and one['about'].endswith(page.id) for one in said)} aportaci"
    things = urns | {one["urn"] for one in (*steps, *data.api("evidence")) if one["commitment"] in urns}
    is_about = things.__contains__ if page.name == "tracking:commitment" else lambda urn: urn.endswith(page.id)
    talk = [one for one in said if one["purpose"] == "talk" and is_about(one["about"])]
    yield from (f"{len(talk)} aportaci", f", {sum(not one['answered_at'] for one in talk)} sin respuesta")
    born = sum(any(point["outcome"] in urns for point in one["points"]) for one in said)
    yield f"Nació de {born + sum(len(one.text.get('proposals', ())) for one in found)} propuesta"


@figures_of("tracking:commitment")
def tell_text(page, data):
    for promise in list_promises(data, id=page.id):
        text, (start, end) = promise.text, (promise.row[name] for name in ("start", "end"))
        if start and end:
            yield f"{(int(end[:4]) - int(start[:4])) * 12 + int(end[5:7]) - int(start[5:7]) + 1} mes"
        for one in text["baselines"]:
            yield from (f"Valor: {value}" for value in (one["value_text"], write_number(one["value"])))
            if one["out_of"]:
                yield f"Valor: {write_number(one['value'])} de {write_number(one['out_of'])}"
        yield f"{sum(not one['depth'] for one in text.get('phases', ()))} fase"
        yield f"{len(text.get('deliverables', ()))} entregable"
        kept = {one["urn"] for one in promise.steps if one["part"] == "verified"}
        parties = [one for one in text.get("shares", ()) if one["role"] == "party"]
        done = sum(
            len(kept.intersection(one["milestones"])) >= min(one["minimum"] or 9999, len(one["milestones"])) > 0
            for one in parties
        )
        yield f"Cumple… {done} de sus {len(parties)} partes"
    yield Label(r"^Objetivos de Desarrollo Sostenible: .*")
    yield NotOpen(r"\d+ no tienen? una liga que funcione", "The site tries the links by itself.")


@figures_of("people:institutions")
def tell_directory(page, data):
    for body in data.api("institutions"):
        if f"/{page.place}/" in body["url"]:
            yield from (Near(body["name"], one) for one in tell_institution(data, body))


@figures_of("people:institution")
def tell_word(page, data):
    (body,) = data.api("institutions", id=page.id)
    own, arrears = list_owed(data, body)
    yield from tell_institution(data, body)
    yield from (f"Todos ({len(own)})", f"Verificados ({sum(one['part'] == 'verified' for one in own)})")
    yield f"Atrasados o sin informe ({sum(one['days_late'] > 0 for one in own)})"
    yield from (f"Sin evidencia ({sum(map(lacks_evidence, own))})", f"Heredados con atraso ({len(arrears)})")
    yield f"Heredados ({sum(one['is_inherited'] for one in own)})"
    yield from (Near(one["title"][:40], write_delay(one)) for one in (*own, *arrears) if one["days_late"])
    for promise in list_stakes(data, body):
        steps, late = ([one for one in some if one["commitment"] == promise.row["urn"]] for some in (own, arrears))
        phrases = (*tell_steps(steps), tell_arrears(late), f"quitaron {promise.dropped} pasos")
        yield from (Near(promise.row["title"][:100], one) for one in phrases)
    for decree in data.api("successions", state="in-effect"):
        line = [decree["institution"], *decree["successors"]]
        if body["urn"] in line:
            yield from (said for urn in line for said in _tell_years(data, data.api("institutions", urn=urn)[0]))
            rows = data.csv(f"{decree['url']}traspasos.csv")
            yield from (f"{name} ({count})" for name, count in Counter(one["kind_name"] for one in rows).items())


def _tell_years(data, body):
    own, arrears = list_owed(data, body)
    for year in {(one["ends_on"] or "")[:4] for one in (*own, *arrears)}:
        steps, late = ([one for one in some if (one["ends_on"] or "")[:4] == year] for some in (own, arrears))
        phrases = (
            f"Pasos: {len(steps)}",
            f"heredados: {sum(one['is_inherited'] for one in steps)}",
            f"Pasos verificados: {sum(one['part'] == 'verified' for one in steps)}",
            f"sin informe: {sum(one['days_late'] > 0 for one in steps)}",
            f"con atraso: {len(late)}",
            f"(verificados: {sum(one['part'] == 'verified' for one in late)})",
        )
        yield from (Near(f"{year} ·" if year else "·", one) for one in phrases)
