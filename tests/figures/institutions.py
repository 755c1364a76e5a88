"""The milestones that count for an institution. Its table says which they are; the API's rows say how each stands."""

from __future__ import annotations

from contextlib import suppress

from tests.figures.promises import FINISHED, judge_step, list_promises, list_steps, tell_amended, tell_steps


def list_owed(data, body):
    """Return the milestones that count for an institution, and those that it inherited when they were late."""
    steps, own, arrears = {one["id"]: one for one in list_steps(list_promises(data))}, [], []
    with suppress(FileNotFoundError):
        for row in data.csv(f"{body['url']}hitos.csv"):
            step = steps[row["milestone"]] | {"is_inherited": bool(row["inherited_from"]) and not body["ended_on"]}
            if body["name"] not in row["counts_for"].split("; "):
                arrears.append(step)
            else:
                own.append(_leave_step(data, step, body["ended_on"]) if row["inherited_from"] else step)
    return own, arrears


def _leave_step(data, step, day):
    """What an institution left late stands as on the day on which it ended, whatever its successor did."""
    is_done = step["status"] in FINISHED and (step["finished_on"] or step["finished_at"])[:10] < (day or "")
    if not day or is_done or list_promises(data, urn=step["commitment"])[0].is_past_plan:
        return step
    is_reported = any(one["at"][:10] <= day for one in data.api("changes", milestone=step["urn"]))
    return judge_step(step | {"status": "in-progress", "is_confirmed": is_reported}, day)


def list_stakes(data, body):
    """Return the commitments that name an institution, or have a milestone that counts for it."""
    owed = {one["commitment"] for some in list_owed(data, body) for one in some}
    return [one for one in list_promises(data) if one.row["urn"] in owed or list_roles(one, body)]


def list_roles(promise, body):
    named = (*promise.row["parties"], *promise.text.get("shares", ()))
    return [one["role"] for one in named if one["institution"] == body["urn"]]


def tell_institution(data, body):
    """Yield the phrases of an institution's sentence."""
    (own, arrears), stakes = list_owed(data, body), list_stakes(data, body)
    yield from (*tell_steps(own), tell_arrears(arrears), tell_amended(stakes))
    yield f"Participa en {len(stakes)} compromiso"
    yield f"Encabeza {sum(_is_lead(one, body) for one in stakes)} compromiso"


def _is_lead(promise, body):
    named = [one for one in promise.row["parties"] if one["role"] != "supervision"]
    named = [one for one in named if one["section"] == "government"] or named
    return body["urn"] in {one["institution"] for one in [one for one in named if one["role"] == "lead"] or named}


def tell_arrears(steps):
    return f"Heredó {len(steps)} paso… Verificados: {sum(one['part'] == 'verified' for one in steps)}"
