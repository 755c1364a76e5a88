"""What the API says is validated once."""

import pytest
from pydantic import ValidationError

from tequio.web.api import Listed, Thing

SAID = {"id": "a", "urn": "urn:a", "url": "/a"}


class Secret(Thing):
    note: str


def test_a_thing_is_not_validated_again_in_its_list() -> None:
    thing = Thing(**SAID)

    assert Listed[Thing](items=[thing]).items[0] is thing


def test_whatever_else_stands_in_a_list_is_validated_and_cut_to_its_schema() -> None:
    listed = Listed[Thing](items=[SAID, Secret(**SAID, note="private")])

    assert [type(one) for one in listed.items] == [Thing, Thing]
    with pytest.raises(ValidationError):
        Listed[Thing](items=[{"id": "a"}])
