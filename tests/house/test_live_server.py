"""The threads of the tests' live server share one connection to SQLite, and do not disturb each other."""

from concurrent.futures import ThreadPoolExecutor

import pytest
from django.db import connections

pytestmark = [pytest.mark.slow, pytest.mark.one_database]


def test_threads_that_ask_the_same_at_once_each_get_their_own_answer(live_server, request):
    if (shared := connections["default"]).vendor != "sqlite":
        pytest.skip("on PostgreSQL each thread has its own connection")
    shared.inc_thread_sharing()  # the server does, unless it started before the database was made
    request.addfinalizer(shared.dec_thread_sharing)

    def ask(number):
        with shared.cursor() as cursor:
            cursor.execute("SELECT %s", [number])
            return cursor.fetchone()

    with ThreadPoolExecutor(8) as pool:
        assert list(pool.map(ask, range(5000))) == [(number,) for number in range(5000)]
