"""What one core does in a second, for whoever asks when a site outgrows a machine: python -m benchmarks.capacity

Counts the processor's time, not the clock's, so that whatever else the machine does falls on nobody. A visitor's page
is made anew, or remembered, or held by who asks (304). Evidence is a photo of 4 million pixels, cleaned and kept.
"""

from __future__ import annotations

import io
import os
import sys
import tempfile
import time
from collections.abc import Callable

from benchmarks import SETTINGS

ROUNDS = 30


def main() -> int:
    """Found a site in a folder of its own, and tell what it costs."""
    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as home:
        # As a site is served: without pytest, with pages that are remembered.
        os.environ |= {"TEQUIO_HOME": home, **SETTINGS, "TEQUIO_LOG": "ERROR"}
        os.environ["DATABASE_URL"] = ""
        tell_costs()
    return 0


def tell_costs() -> None:
    """Print how often a second of one core is enough for each thing."""
    from benchmarks import seed

    seed.main(25)
    from django.core.cache import caches
    from django.core.files.uploadedfile import SimpleUploadedFile
    from django.test import Client
    from PIL import Image

    from tequio.files import actions as files
    from tequio.kit.actor import SYSTEM
    from tequio.kit.clock import now
    from tequio.plans.models import Commitment

    page = Commitment.objects.order_by("pk").first().get_absolute_url()
    visitor = Client(SERVER_NAME="localhost")
    tag = visitor.get(page)["ETag"]

    def make_page() -> None:
        caches["pages"].clear()
        assert visitor.get(page).status_code == 200

    def keep_photo() -> None:
        photo = io.BytesIO()
        Image.effect_noise((2400, 1700), 60).save(photo, "JPEG")
        upload = SimpleUploadedFile("foto.jpg", photo.getvalue(), "image/jpeg")
        said = {"title": "Una mesa", "credit": "Vecinas", "licence": "cc0-1.0", "dated_on": None}
        files.keep_file(upload=upload, **said, actor=SYSTEM, at=now())

    tell("page made anew", make_page)
    tell("page remembered", lambda: visitor.get(page))
    tell("page held (304)", lambda: visitor.get(page, headers={"If-None-Match": tag}))
    tell("photo kept", keep_photo)


def tell(what: str, do: Callable[[], object]) -> None:
    """Do something often, and print how often a second is enough for it."""
    do()
    began = time.process_time()
    for _round in range(ROUNDS):
        do()
    print(f"{what:<20}{ROUNDS / (time.process_time() - began):>8.0f} a second of one core")


if __name__ == "__main__":
    sys.exit(main())
