"""One installation that answers on its standard input: which page, and it says how long it took and how many queries.

place          → {"queries": 31, "seconds": 0.021, "bytes": 20480}
"""

from __future__ import annotations

import json
import sys
import time

import django

from benchmarks.load import vary

# The pages that are measured, by what grows.
PAGES = {"plans": ("place", "plan", "commitment"), "places": ("home", "institution", "late")}


def main(grown: str) -> None:
    """Answer until the input ends."""
    django.setup()
    from django.db import connection
    from django.test import Client
    from django.test.utils import CaptureQueriesContext

    from tequio.plans.models import ActionPlan

    plan = ActionPlan.objects.select_related("jurisdiction").order_by("-start", "pk").first()
    assert plan
    commitment = plan.commitments.select_related("plan__jurisdiction").order_by("order").first()
    assert commitment
    assert commitment.author
    known = {
        "place": f"/{plan.jurisdiction.slug}/",
        "plan": plan.get_absolute_url(),
        "commitment": commitment.get_absolute_url(),
        "home": "/?page=1",  # without a word, a site of one place leads to that place
        "institution": commitment.author.get_absolute_url(),
        "late": "/atrasados/",
    }
    addresses = {page: known[page] for page in PAGES[grown]}
    client = Client(SERVER_NAME="localhost")
    print(json.dumps(addresses), flush=True)
    for number, line in enumerate(sys.stdin):
        address = vary(addresses[line.strip()], str(number))
        with CaptureQueriesContext(connection) as queries:
            answer = client.get(address)
        count = len(queries)  # before the next request forgets them
        started = time.perf_counter()
        client.get(f"{address}-again")
        seconds = time.perf_counter() - started
        assert answer.status_code == 200, answer.status_code
        said = {"queries": count, "seconds": seconds, "bytes": len(answer.content)}
        print(json.dumps(said), flush=True)


if __name__ == "__main__":
    main(sys.argv[1])
