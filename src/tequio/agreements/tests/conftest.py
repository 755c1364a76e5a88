"""What several files of these tests begin with."""

import pytest

from tequio.agreements.tests import worlds_pacts
from tequio.catalogue.models import Dataset, Version
from tequio.files.tests import makers
from tequio.kit.clock import frozen
from tequio.paper import typeset
from tequio.people.models import Organisation
from tequio.people.tests import worlds as places
from tequio.people.tests.kept import kept
from tequio.people.tests.rows import clone, put


@kept
def _with_proposal(at):
    world = places.nuevo_leon(at)
    world.template, world.pact = worlds_pacts.approve(world, at), worlds_pacts.propose(world, at)
    world.elsewhere = clone(world.jurisdiction, slug="sonora")
    return world


@pytest.fixture
def world(db, at):
    """A place with its template and a proposal that lacks nothing, beside an empty place."""
    with frozen(at):
        yield _with_proposal(at)


@pytest.fixture
def by(world, at):
    return {"actor": world.coordination, "at": at}


@pytest.fixture
def dataset(world, at):
    """What Culture published today, without its files."""
    made = Dataset.objects.create(
        jurisdiction=world.jurisdiction,
        institution=world.institutions.culture,
        title="Entradas",
        licence="cc-by-4.0",
        state="published",
        created_at=at,
        updated_at=at,
    )
    return put(made, current=Version.objects.create(dataset=made, rows=1, created_at=at))


@pytest.fixture
def group(world, at):
    """An organisation of the mapping."""
    return Organisation.objects.create(
        jurisdiction=world.jurisdiction,
        name="Red",
        state="published",
        contact_email="red@example.org",
        registered_at=at,
    )


@pytest.fixture
def printed(monkeypatch):
    """The papers that would have been typeset."""
    papers = []
    monkeypatch.setattr(typeset, "pdf", lambda paper: papers.append(paper) or makers.pdf(len(papers)))
    return papers
