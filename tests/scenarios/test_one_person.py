"""One person takes part in every public form, downloads her data and erases them. Then she is looked for everywhere.

She comes twice, without an account and signed in, and writes another word in each form (`one_person_forms.py`). It
happens in a real installation (`one_person.py`): SQLite's files, the data folder and the console are searched too.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from datetime import timedelta
from typing import Any

import pytest

from tequio.kit.personal import list_personal_data
from tests import warm
from tests.cli.installation import installation
from tests.contracts.test_hurry import LISTED
from tests.contracts.test_pages import ROWS
from tests.erasing import find_kind
from tests.house.sources import nobody
from tests.ports import free_port
from tests.scenarios.one_person import ARK, EVERYTHING, SWEPT_WITHIN, find_codes
from tests.scenarios.one_person_forms import ALONE, PLANTS, SENSITIVE, SIGNED_IN, spell_word, write_file

pytestmark = [pytest.mark.slow, pytest.mark.postgres]

NOT_PLANTED = {
    "The story sends it on its way.": """
        account_signup lab:move_work notices:confirm people:confirm people:download_data people:erase_data
        people:export-account people:my_data practices:submit_application questionnaires:start
    """,
    "It has only buttons and choices: nothing is typed.": """
        account_logout catalogue:support_want consultations:rate_clarity drafting:join_group lab:roster notices:manage
        notices:mine notices:switch_reminders people:choose-office people:try_mail portal:calendar web:language
    """,
    "It only takes back or erases.": """
        catalogue:unsupport_want consultations:unsupport_proposal contributions:erase contributions:forget_address
        contributions:my_voice contributions:voice gatherings:ticket lab:cancel_booking lab:withdraw_work notices:leave
        people:delete-account people:erase_own_item people:leave_mapping people:release-identity
        practices:erase_application practices:remove_attachment practices:withdraw_application
        training:decline_invitation
    """,
    "What is sent is looked up or judged, and not saved.": """
        catalogue:ckan catalogue:ckan_place catalogue:oai formalities:instrument_check people:lost_link training:verdict
        training:verify web:gallery web:plain web:plain-field
    """,
    "It retypes the columns that a planted form fills.": "contributions:edit_mine people:correct_own_item",
    "It gives a role or a seat, whose acts stay.": "people:invitation practices:jury_invitation",
    "Another site sends it, not a person.": "observatory:partner_call observatory:partner_submission",
    "Everybody reads the page, and only an office has its form.": """
        ark:ark consultations:dossier drafting:exercises tracking:accountability tracking:assessments
        tracking:evaluation_rules tracking:milestone_dates tracking:observations tracking:periods tracking:rules
    """,
}
SENT = {
    one.name_code(letter): one
    for one in PLANTS
    for letter in (ALONE, SIGNED_IN)
    if one.takes_words and (letter == SIGNED_IN or not one.needs_account)
}
ADDRESSES = {f"{ALONE}zz", f"{SIGNED_IN}zz"}
TIED = {code for code, one in SENT.items() if not one.untied} | ADDRESSES
STORY = """
import django, json, sys; django.setup()
from tests.scenarios.one_person import tell_story
print(json.dumps(tell_story(sys.argv[1])))
"""


@pytest.fixture(scope="module")
def seen(the_database: None, tmp_path_factory: pytest.TempPathFactory) -> Iterator[dict[str, Any]]:
    """All that was seen in the story, with what the site wrote to its console."""
    folder = tmp_path_factory.mktemp("person")
    given = {"TEQUIO_BASE_URL": f"http://127.0.0.1:{free_port()}", "TEQUIO_HOSTS": "testserver"}
    given |= {"TEQUIO_EMAIL_URL": "console:", "TEQUIO_LOG": "DEBUG", "DJANGO_SETTINGS_MODULE": "tequio.config.settings"}
    with installation(folder, "site") as site:
        site.run("migrate")
        ended, said, logged = warm.run(["-c", STORY, str(folder / "monitor")], site.environment | given)
        assert ended == 0, logged
        yield json.loads(said.splitlines()[-1]) | {"console": logged}


def join_codes(found: dict[str, list[str]]) -> set[str]:
    return {code for codes in found.values() for code in codes}


def name_form(code: str) -> str:
    return f"{SENT[code].route if code in SENT else 'her address'} ({code})"


def test_every_public_form_is_planted_or_says_why_not() -> None:
    routes = LISTED | {route for kind in list_personal_data() for route in kind.routes if ":" not in route}
    refusals = {"login", "401", "403", "404", "405"}
    rows = [one for one in ROWS if one["name"] in routes or one["method"] == "POST"]
    public = {one["name"] for one in rows if {one["anonymous"], one["citizen"]} - refusals}
    listed = {name for names in NOT_PLANTED.values() for name in names.split()}

    nobody(f"{name}: plant it, or say why not" for name in public - listed - {one.route for one in PLANTS})
    nobody(f"{name} is no public form" for name in listed - public)


def test_she_was_there_before(seen: dict[str, Any]) -> None:
    before = seen["before"]
    public = {code for code, one in SENT.items() if one.route in ("contributions:thread", "consultations:propose")}

    nobody(name_form(code) for code in {*SENT, *ADDRESSES} - join_codes(before["tables"]))
    assert public <= {*before["index"]} & {*seen["cached"]} & join_codes(before["files"])
    assert public <= {*before["answers"][ARK]} & {*before["answers"][EVERYTHING]}
    assert public <= join_codes({url: codes for url, codes in before["answers"].items() if url.startswith("/api/")})
    assert not ADDRESSES & join_codes(before["answers"])


@pytest.mark.parametrize("letter", [ALONE, SIGNED_IN])
def test_her_download_holds_all_that_is_tied_to_her_and_no_more(seen: dict[str, Any], letter: str) -> None:
    got, hers = seen["downloads"][letter], {code for code in TIED if code.startswith(letter)}
    with_files = {code for code in hers if code in seen["uploaded"]}

    for text in (got["json"], got["zip"].pop("mis-datos.json"), *([got["account"]] if letter == SIGNED_IN else [])):
        nobody(name_form(code) for code in find_codes(text.encode()) ^ hers)
        assert not any(words in text for words in (SENSITIVE, "con VIH", "with HIV"))
    assert "subscriptions" in {one["kind"] for one in json.loads(got["json"])["items"]}
    assert with_files
    assert sorted(got["zip"].values()) == sorted(write_file(spell_word(code)) for code in with_files)


def test_her_sensitive_answers_are_counted_and_stand_in_no_row(seen: dict[str, Any]) -> None:
    assert seen["sensitive"] == {"readable": 0, "sealed": 10}  # twice in each of five forms
    assert "people_sensitivecount" not in seen["before"]["tables"]


def omit_requests(tables: dict[str, Any]) -> dict[str, Any]:
    """Return all tables but that of her requests, which the register names as kept: it holds them and her address."""
    kind = find_kind("rights_request")
    kept = kind.tables[0].model._meta.db_table
    assert kind.stays
    assert {name_form(code).partition(" (")[0] for code in tables[kept]} == {
        "people:send_rights_request",
        "her address",
    }
    return {table: codes for table, codes in tables.items() if table != kept}


def omit_requests_on_disk(files: dict[str, Any], seen: dict[str, Any]) -> dict[str, Any]:
    """Return what files hold, without those requests in SQLite's own."""
    kept = {*seen["after"]["tables"]["people_rightsrequest"]}
    return {path: {*codes} - kept if path == "tequio.sqlite3" else codes for path, codes in files.items()}


def test_erasing_one_address_leaves_the_other_whole(seen: dict[str, Any]) -> None:
    second = {code for code in TIED if code.startswith(SIGNED_IN)}
    left = join_codes(omit_requests(seen["between"])) | {*seen["between"]["people_rightsrequest"]} & second

    assert left & TIED == second


def test_nothing_that_was_tied_to_her_is_left_anywhere(seen: dict[str, Any]) -> None:
    after = seen["after"]
    places = [
        *omit_requests(after["tables"]).items(),
        *omit_requests_on_disk(after["files"], seen).items(),
        *after["answers"].items(),
        *seen["at once"].items(),
    ]
    places.append(("the search", after["index"]))

    nobody(f"{name_form(code)} in {place}" for place, codes in places for code in codes if code in TIED)
    assert seen["old ark"] == 404
    assert "files that nothing refers to" in seen["console"]
    assert find_codes(seen["console"].encode()) == set()


def test_only_her_files_wait_for_the_sweep_as_the_register_says(seen: dict[str, Any]) -> None:
    unswept = omit_requests_on_disk(seen["unswept"], seen)
    waiting = {path.partition("/")[0] for path, codes in unswept.items() if TIED & {*codes}}

    assert waiting <= {*find_kind("files").folders}
    assert f"{SWEPT_WITHIN // timedelta(hours=1)} horas" in str(find_kind("files").stays)


def test_the_register_names_each_folder_in_which_she_stood(seen: dict[str, Any]) -> None:
    folders = {path.partition("/")[0] for path in seen["before"]["files"] if "/" in path}

    assert {"files", "downloads"} <= folders <= {name for kind in list_personal_data() for name in kind.folders}


def test_the_register_names_all_that_is_left(seen: dict[str, Any]) -> None:
    after = seen["after"]

    for table, codes in after["tables"].items():
        for code in set(codes) - TIED:
            kind = find_kind(SENT[code].untied)
            keepers = [kind, *(find_kind(one) for one in ("record", "search-index") if kind.public)]
            tables = {one.model._meta.db_table for keeper in keepers if keeper.stays for one in keeper.tables}
            assert kind.stays, kind.code
            assert table in tables, name_form(code)
    nobody(name_form(code) for code in join_codes(after["files"]) - join_codes(after["tables"]))
    nobody(name_form(code) for code in join_codes(after["answers"]) - TIED if not find_kind(SENT[code].untied).public)


def test_the_monitor_accuses_nothing(seen: dict[str, Any]) -> None:
    assert seen["accusations"] == []
