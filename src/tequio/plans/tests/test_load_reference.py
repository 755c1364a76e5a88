"""Templates and vocabularies come with the program, once, and keep what an installation changed."""

from __future__ import annotations

import json
from datetime import datetime
from importlib.resources import files
from types import SimpleNamespace

import pytest

from tequio.kit.actor import SYSTEM
from tequio.kit.policy import Denied
from tequio.people.tests import worlds as people
from tequio.planreader import lexicon, sdg
from tequio.plans import actions, sections, vocab
from tequio.plans.models import Template, Term

pytestmark = pytest.mark.postgres


def test_loading_twice_adds_nothing_the_second_time(site: str, at: datetime) -> None:
    assert actions.load_reference(actor=SYSTEM, at=at) > 60
    assert actions.load_reference(actor=SYSTEM, at=at) == 0


def test_what_an_installation_changed_stays(site: str, at: datetime) -> None:
    actions.load_reference(actor=SYSTEM, at=at)
    Term.objects.filter(code="beneficial-ownership").update(name_es="Personas beneficiarias finales")
    Term.objects.filter(code="civic-space").delete()

    assert actions.load_reference(actor=SYSTEM, at=at) == 1

    assert Term.objects.get(code="beneficial-ownership").name_es == "Personas beneficiarias finales"


def test_nobody_but_the_installation_loads_them(db: None, at: datetime) -> None:
    world = people.nuevo_leon(at)
    with pytest.raises(Denied):
        actions.load_reference(actor=world.coordination, at=at)


def test_every_section_of_every_template_is_known_numbered_in_order_and_explained(drafts: SimpleNamespace) -> None:
    assert Template.objects.count() == 4
    for template in Template.objects.all():
        assert [one["number"] for one in template.sections] == [str(n + 1) for n in range(len(template.sections))]
        for one in template.sections:
            assert one["key"] in sections.SECTIONS
            assert all(one[words][language] for words in ("label", "help") for language in ("es", "en"))


def test_the_vocabularies_have_the_sizes_of_their_sources(drafts: SimpleNamespace) -> None:
    counts = {scheme: Term.objects.in_scheme(scheme).count() for scheme in ("policy-area", "thematic-area", "sdg-goal")}
    assert counts == {"policy-area": 25, "thematic-area": 30, "sdg-goal": 17}
    assert len(vocab.SDG_TARGETS) == len(set(vocab.SDG_TARGETS)) == 169
    assert {"5.b", "9.c", "11.a", "16.10", "16.b", "17.16"} <= set(vocab.SDG_TARGETS)


def test_the_codes_are_those_of_the_vocabularies() -> None:
    terms = json.loads((files("tequio.plans") / "data" / "terms.json").read_text())
    codes = {(term["scheme"], term["code"]) for term in terms}

    for words, scheme in (
        (lexicon.POLICY_AREAS, vocab.Scheme.POLICY_AREA),
        (lexicon.THEMATIC_AREAS, vocab.Scheme.THEMATIC_AREA),
        (lexicon.VALUES, vocab.Scheme.OGP_VALUE),
        (lexicon.VULNERABLE, vocab.Scheme.VULNERABLE_GROUP),
    ):
        assert set(words.values()) == {code for kind, code in codes if kind == scheme}
    assert set(lexicon.ROLES.values()) == set(vocab.PartyRole)
    assert set(lexicon.ASSURED.values()) == set(vocab.Assured)
    assert set(lexicon.EVIDENCE.values()) == set(vocab.EvidenceKind) - {vocab.EvidenceKind.OTHER}


def test_the_targets_are_the_169_of_the_agenda() -> None:
    assert len(vocab.SDG_TARGETS) == 169
    assert all(sdg.is_target(code) for code in vocab.SDG_TARGETS)


def test_a_plan_announces_the_kinds_that_offices_hand_in() -> None:
    said = ("acta de la sesion", "oficio de entrega", "listas de asistencia", "informacion publica de oficio", "actual")

    assert [lexicon.evidence_kind(one) for one in said] == ["act", "official-letter", "attendance-list", None, None]
