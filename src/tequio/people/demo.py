"""How the demo tells populations, networks and the look of a place: what `demo/people/` says."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from io import BytesIO
from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile
from PIL import Image, ImageColor, ImageDraw

from tequio.files.queries import shrink_picture
from tequio.people import actions
from tequio.people.electoral import demo as electoral
from tequio.people.oversight import demo as oversight
from tequio.people.privacy import demo as privacy
from tequio.people.terms import demo as terms
from tequio.people.vocab import PICTURE_BYTES


def tell_population(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Publish the figures of the place's people."""
    actions.publish_population(jurisdiction=plan.jurisdiction, **told, **who)


def tell_network(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Publish a network's strategy, and whom it approached."""
    made = actions.publish_network(jurisdiction=plan.jurisdiction, name=told["name"], strategy=told["strategy"], **who)
    for one in told["approaches"]:
        actions.note_approach(network=made, **one | {"happened_on": date.fromisoformat(one["happened_on"])}, **who)


def tell_look(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Give the place a colour, an introduction, and a landscape and an emblem that are drawn here."""
    view, by = _draw_landscape(told["accent"], told["ridges"]), {"jurisdiction": plan.jurisdiction, **who}
    actions.change_look(
        accent=told["accent"],
        introduction=told["introduction"],
        upload=shrink_picture(_write_png(view), PICTURE_BYTES),
        picture_alt=told["shows"],
        forget_picture=False,
        **by,
    )
    emblem = _write_png(view.crop((180, 0, 780, 600)).resize((160, 160)).quantize(16))
    actions.change_image(motto="", official_url="", upload=emblem, logo_alt=told["emblem"], forget_logo=False, **by)


def _draw_landscape(colour: str, ridges: Sequence[Sequence[int]]) -> Image.Image:
    """Draw a sun behind ridges, each given by its heights in hundredths; the nearer, the more of the colour."""
    sky, full = ImageColor.getrgb("#f7dfb0"), ImageColor.getrgb(colour)
    pen = ImageDraw.Draw(picture := Image.new("RGB", (960, 600), sky))
    pen.ellipse((590, 70, 740, 220), "#e3a62f")
    for number, heights in enumerate(ridges, start=1):
        line = [(960 * step / (len(heights) - 1), 600 - 6 * height) for step, height in enumerate(heights)]
        shade = tuple(far + (near - far) * number // len(ridges) for far, near in zip(sky, full, strict=True))
        pen.polygon([(0, 600), *line, (960, 600)], shade)
    return picture


def _write_png(picture: Image.Image) -> SimpleUploadedFile:
    picture.save(written := BytesIO(), "PNG")
    return SimpleUploadedFile("dibujo.png", written.getvalue(), "image/png")


TELLERS = {
    "look": tell_look,
    "population": tell_population,
    "agent_network": tell_network,
    **electoral.TELLERS,
    **oversight.TELLERS,
    **privacy.TELLERS,
    **terms.TELLERS,
}
