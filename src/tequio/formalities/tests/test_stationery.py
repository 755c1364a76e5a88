"""Units count their own folios, templates fill a draft, and its paper says how it stands."""

from __future__ import annotations

from functools import partial

from tequio.formalities.correspondence import actions, papers, queries, slots
from tequio.formalities.correspondence.views import issuing
from tequio.formalities.signing.queries import read_pdf
from tequio.formalities.tests import desks, worlds_letters
from tequio.formalities.tests.checks import AT, TODAY, holds, in_silence, offered, saved, shown, traced, unless, what_if
from tequio.people.tests.rows import DAY, HOUR, clone, put
from tests.refusals import denied, refused

w = desks.office


def test_a_unit_counts_by_itself_and_by_year_and_a_thing_takes_one_folio(w):
    said = {"name": "Jurídico", "pattern": "J/{folio}/{año}", "digits": 2, "first_number": 7}
    save = partial(actions.save_unit, institution=w.unit.institution, values=said, **w.who)
    unit = save(at=AT - 365 * DAY, values=said | {"first_number": 50})
    take = partial(actions.take_folio, unit=unit, **w.who)
    assert take(about=w.place.urn, at=AT - 365 * DAY).written == "J/50/2022"
    saved(save(unit=unit), **said, first_year=2023)
    assert [take(about=one.urn).number for one in (w.letter, w.far.letter, w.letter)] == [7, 8, 7]
    traced(w.letter, "folio-taken", data={"folio": "J/07/2023"})
    saved(save(unit=unit, values=said | {"name": "Archivo"}), name="Archivo")
    assert queries.list_units(w.coordination, 2023) == [(unit, 2, "J/09/2023"), (w.unit, 0, "SGA/P/001/2023")]
    assert (take(unit=w.unit, about=w.letter.urn).number, list(queries.units_of(w.citizen))) == (1, [])


def test_a_template_is_of_its_place_and_what_is_written_beside_it_prevails(w):
    said = {"subject": "De {tema}", "addressee": "A", "text": "{Tema}", "legal_basis": "B", "copies": "C"}
    template = actions.save_template(jurisdiction=w.place, values=said | {"name": "Aviso"}, **w.who)
    assert [queries.find_template(one, template.public_id) for one in (w.place, w.far.place)] == [template, None]
    values = {"sender": "D", "addressee": "E", "number": "9"}
    draft = actions.draft_letter(unit=w.unit, template=template, fillings={"TEMA": "agua"}, values=values, **w.who)
    saved(draft, subject="De agua", text="agua", addressee="E", legal_basis="B", copies="C", number="", direction="out")
    saved(actions.change_letter(letter=draft, values={"dated_on": TODAY}, **w.who), dated_on=None)
    for field in ("addressee", "text", "sender"):
        with refused("Write something", field):
            actions.change_letter(letter=draft, values={field: ""}, **w.who)
    delete = partial(actions.TEMPLATE_WORKFLOW.delete, item=template, **w.who)
    with denied("write templates"):
        delete(actor=w.far.coordination)
    delete()
    for late in (delete, partial(actions.save_template, jurisdiction=w.place, template=template, values=said, **w.who)):
        with refused("removed it meanwhile"):
            late()
    assert not w.place.letter_templates.exists()
    clone(draft, sender="F")
    clone(draft, sender="G", unit=None)
    clone(draft, sender="H", office=w.liaison.office)
    form = shown(issuing.draft_letter, w.coordination, w.place, path=f"/?responde={w.letter.public_id}").form
    holds(form.initial, sender="F", answers=w.letter, addressee=w.letter.sender)
    assert (offered(form, "answers"), offered(form, "unit")) == ({w.letter}, {w.unit})


def test_a_letter_is_issued_once_signed_whole_and_voided_with_its_sheet(w, monkeypatch):
    monkeypatch.setattr(actions.issuing, "write_pdf", lambda paper: f"%PDF-{paper}".encode())
    letter = worlds_letters.issued(w, AT + 14 * HOUR, w.unit, text="una@example.org")
    saved(letter, state="filed", dated_on=TODAY, number_key="sgap/1//2023/")
    traced(letter, "letter-filed")
    by = w.who | {"letter": letter}
    with in_silence():
        actions.issue_letter(**by)
    ask = partial(actions.request_signature, office=w.coordination.office, **by)
    put(ask().instrument, voided_at=AT)
    sheet = ask().instrument
    with denied("already been sent for signature"):
        ask()
    assert b"una@example.org" in read_pdf(sheet.pdf)
    assert [queries.find_signed_letter(one, sheet) for one in (w.coordination, w.liaison)] == [letter, None]
    void = partial(actions.void_letter, reason="Errata.", **by)
    what_if(void, sheet, completed_at=AT, state="complete")
    put(letter, state="filed")
    void()
    saved(sheet, state="void", reason="Errata.")
    assert slots.link_signed_letter(w.coordination, sheet).text == "This letter was voided."


def test_a_paper_says_what_keeps_it_from_being_the_letter_in_force(w):
    build = partial(papers.build_letter, put(w.letter, unit=w.unit), is_whole=False)
    holds(build(), header="", address="", dated="2023-06-07")
    for change, words in (
        ({"state": "draft"}, "Draft"),
        ({"state": "voided", "reason": "Doble"}, "Voided: Doble"),
        ({"unit": None}, "Copied"),
        ({"text": "una@example.org"}, "Public version"),
    ):
        assert what_if(build, w.letter, **change).header.startswith(words)
    unless(lambda: "Legal basis: artículo 13" in str(build()), w.letter, text=w.letter.legal_basis)
    unless(lambda: "Sincerely" in str(build()), w.letter, unit=None)
    assert queries.cut_private("CURP BOXW310820HNERXN09, folio 12") == "CURP […], folio 12"
