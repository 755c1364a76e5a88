"""How the demo tells cards, and draws what teams might have built of them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from io import BytesIO
from itertools import cycle
from pathlib import Path
from typing import Any

import font_source_sans_pro
from django.core.files.uploadedfile import SimpleUploadedFile
from PIL import Image, ImageDraw, ImageFont

from tequio.catalogue.queries.datasets import readable_versions
from tequio.training.cards import actions, queries
from tequio.training.queries import workshops_of

_FONT = Path(font_source_sans_pro.__file__).with_name("files") / "SourceSansPro-Semibold.ttf"
_DYES = ("#a83245", "#3f6aa6", "#e3a62f", "#2f7d64")
_CLOTH, _INK = "#f3ede2", "#211c18"
_FLOOR, _BRICK, _TALLEST = 490, 32, 12


def tell_cards(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Make cards of a dataset, deal and publish them, and show an illustration of each."""
    workshop = workshops_of(plan.jurisdiction, who["actor"]).get(gathering__title=told["workshop"])
    version = readable_versions().filter(dataset__jurisdiction=plan.jurisdiction, dataset__title=told["dataset"])[0]
    places, cards = dict(version.columns.values_list("name", "position")), []
    for one in told["cards"]:
        values = one | {"grouped": places[one["grouped"]]}
        cards.append(actions.save_card(workshop=workshop, version=version, values=values, **who))
    teams = list(workshop.teams.all())
    dealt = {team.public_id: card.public_id for team, card in zip(teams, cycle(cards))}
    actions.hand_out_cards(workshop=workshop, dealt=dealt, **who)
    actions.publish_cards(workshop=workshop, **who)
    for team, card in zip(teams, cards, strict=False):
        rows = queries.read_face(card).rows
        alt = told["alt"] % "; ".join(", ".join(row) for row in rows)
        upload = SimpleUploadedFile("bloques.png", draw_bricks(rows, told["mark"]))
        values = told["picture"] | {"upload": upload, "alt": alt, "team": team, "shows_personal_data": False}
        actions.publish_picture(workshop=workshop, values=values, **who)


def draw_bricks(rows: Sequence[tuple[str, str]], mark: str) -> bytes:
    """Draw counts as towers of toy bricks, under a line that says what the picture is."""
    picture = Image.new("RGB", (800, 600), _CLOTH)
    pen, font = ImageDraw.Draw(picture), ImageFont.truetype(_FONT, 26)
    counts = [int(amount.replace(",", "")) for _label, amount in rows]
    pen.text((24, 14), mark, _INK, font)
    pen.rounded_rectangle((30, _FLOOR, 770, _FLOOR + 14), 4, "#8d8376")
    for place, ((label, amount), count, dye) in enumerate(zip(rows, counts, cycle(_DYES))):
        middle = 40 + 720 * (place + 0.5) / len(rows)
        top = _FLOOR - _BRICK * max(1, round(_TALLEST * count / max(counts)))
        for y in range(top, _FLOOR, _BRICK):
            pen.rounded_rectangle((middle - 56, y, middle + 56, y + _BRICK - 3), 3, dye)
        for x in (-42, -14, 14, 42):
            pen.rounded_rectangle((middle + x - 8, top - 7, middle + x + 8, top + 2), 2, dye)
        pen.text((middle, top - 16), amount, _INK, font, "ms")
        pen.text((middle, _FLOOR + 22), label.replace(" ", "\n", 1), _INK, font, "ma", align="center")
    written = BytesIO()
    picture.save(written, "PNG")
    return written.getvalue()


TELLERS = {"workshop_cards": tell_cards}
