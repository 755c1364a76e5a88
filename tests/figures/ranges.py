"""What follows from a published count of people, and who was heard: for the recipes of several apps."""

from __future__ import annotations

import math
from contextlib import suppress
from fractions import Fraction

from tests.figures.site import Near, percent

BATCH = "los resultados son de las primeras {:,}"


def find_ends(count, step, total=None):
    """A published count is less than a step from the true one; an empty one is a step or fewer."""
    low, high = (0, step) if count is None else (max(count - step + 1, min(count, step)), count + step - 1)
    return low, high if total is None else min(high, total)


def write_ends(low, high):
    return f"{low:,}" if low == high else f"{low:,} a {high:,}" if low else f"{high:,} o menos"


def write_share(low, high):
    """Write the range of a share, or a dash where it is too wide."""
    first, last = math.floor(low * 100), math.ceil(high * 100)
    if math.floor(low * 100 + Fraction(1, 2)) == math.floor(high * 100 + Fraction(1, 2)):
        return percent((low + high) / 2)
    return f"{first} a {last} %" if last - first <= 50 else "–"


def list_shares(counts, step, whole, *, may_overlap=False):
    """Return each count's share of a whole between two ends; the others surely take their fewest."""
    ends, found = [find_ends(one, step) for one in counts], []
    for count, (low, high) in zip(counts, ends, strict=True):
        others = 0 if may_overlap else sum(one[0] for one in ends) - low
        most = min(high, whole[1] - others)
        top = Fraction(most, max(whole[0], most + others, 1))
        found.append("–" if count is None else write_share(min(Fraction(low, max(whole[1], 1)), top), top))
    return found


def draw_bars(counts, step, whole, total, *, unit="Cuántos", may_overlap=False):
    """Yield the rows of a chart of (label, published count)."""
    shares = list_shares([count for _label, count in counts], step, whole, may_overlap=may_overlap)
    for (label, count), share in zip(counts, shares, strict=True):
        yield Near(label, f"{unit}: {write_ends(*find_ends(count, step, total))}")
        yield Near(label, f"%: {share}")


def tell_heard(data, thing):
    """Yield who was heard at something of the API, such as "gatherings/<id>"."""
    with suppress(FileNotFoundError):
        for crowd in data.json(f"/api/v1/{thing}/heard")["crowds"]:
            yield f"Personas que …: {write_ends(crowd['people_low'], crowd['people_high'])}."
            yield BATCH.format(crowd["counted"])
            for census in data.api("populations", urn=crowd["population"]):
                yield from _tell_census(census, crowd)
            for side in crowd["sides"]:
                yield from _tell_side(side, side["asked"] or crowd["counted"])


def _tell_census(census, crowd):
    for side in crowd["sides"]:
        counts = census["counts"].get(side["trait"], {})
        for one in (one for one in side["shares"] if one["code"] in counts):
            yield Near(one["label"], f"Población: {percent(counts[one['code']], census['total'])}")


def _tell_side(side, total):
    step, counts = side["rounded_to"], [one["count"] for one in side["shares"]]
    unsaid = find_ends(side["unsaid"], step) if side["unsaid"] else (0, 0)
    shares = list_shares(counts, step, (total - unsaid[1], total - unsaid[0]), may_overlap=side["may_overlap"])
    for one, share in zip(side["shares"], shares, strict=True):
        people = write_ends(*find_ends(one["count"], step, total))
        if step == 1 and one["count"] is not None:
            yield Near(one["label"], f": {percent(one['count'], total - unsaid[0] or 1)} {people} persona")
        elif step > 1:
            yield Near(one["label"], f": {share.strip('–')} {people}")
    yield f"porque no lo dijeron: {write_ends(unsaid[0], min(unsaid[1], total))}."
    yield from (f"Porcentajes de …{total:,} personas", f"{write_ends(0, min(step, total))}:")
