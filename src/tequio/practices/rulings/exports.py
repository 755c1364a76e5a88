"""The act of a ruling and its diplomas, on paper. Both are made of the ruling's frozen text."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from typing import Any

from django.conf import settings
from django.urls import reverse
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from tequio.formalities.signing.queries import read_pdf
from tequio.kit.canonical import hash_text
from tequio.kit.days import spell_day, write_digits
from tequio.paper.diploma import MOST_SIGNERS, Diploma
from tequio.paper.writing import Block, Heading, Items, Letterhead, Paper, Paragraph, Signatures, table
from tequio.people.queries import make_letterhead
from tequio.practices.bank.models import name_award
from tequio.practices.bank.vocab import Award
from tequio.practices.juries.vocab import Amendment, Matter
from tequio.practices.rulings import queries
from tequio.practices.rulings.models import Ruling

Told = Mapping[str, Any]


def build_act(ruling: Ruling, *, is_draft: bool = False) -> Paper:
    """Lay out the act: what came before, who judged and how, what is resolved, and who signs."""
    told, digest = ruling.document, hash_text(ruling.text)
    opening = _("In %(city)s, on %(day)s, the jury of “%(title)s” issues this ruling. Convener: %(convener)s.")
    blocks = (
        Paragraph(opening % {**told, "day": _spell_ruled(told)}, "lede"),
        *_tell_background(told),
        *_tell_jury(told),
        *_tell_scoring(told),
        Heading(_("V. The jury resolves")),
        Items(tuple(_list_resolutions(told)), is_numbered=True),
        Paragraph(_("Having read this ruling, the members who scored sign it. Its signature sheet says how and when.")),
        _list_signatures(told),
        *_list_digests(told, digest),
    )
    return Paper(
        _("Ruling: %(title)s") % told,
        get_language() or settings.LANGUAGE_CODE,
        told["ruled_on"],
        header=_("Draft") if is_draft else told["title"],
        footer=ruling.urn,
        keywords=(digest,),
        blocks=blocks,
        letterhead=_make_letterhead(ruling, told),
        address="" if is_draft else settings.BASE_URL + ruling.get_absolute_url(),
    )


def build_addendum(ruling: Ruling) -> Paper:
    """Lay out the addendum that waits: which scores were set aside, what that changes, and what holds instead."""
    told, digest = ruling.document | json.loads(ruling.addendum_text), hash_text(ruling.addendum_text)
    opening = _(
        "In %(city)s, on %(day)s, the jury of “%(title)s” amends its ruling of %(first)s, which stands in all else."
    )
    cited = [(_("Ruling: %(title)s") % told, told["ruling"]["act"]), (_("Data of this ruling (JSON)"), digest)]
    blocks: tuple[Block, ...] = (
        Paragraph(opening % {**told, "day": _spell_ruled(told), "first": _spell_ruled(ruling.document)}, "lede"),
        Heading(_("Scores set aside")),
        *map(Paragraph, list_recount(told)),
        Heading(_("Recognised practices")),
        Items((*_list_awards(told), *list_voids(told)), is_numbered=True),
        _list_signatures(told),
        table((_("Document"), "SHA-256"), cited, (1, 1.9)),
    )
    return Paper(
        _("Addendum %(number)s to the ruling: %(title)s") % told,
        get_language() or settings.LANGUAGE_CODE,
        told["ruled_on"],
        header=told["title"],
        footer=ruling.urn,
        keywords=(digest,),
        blocks=blocks,
        letterhead=_make_letterhead(ruling, told),
        address=settings.BASE_URL + ruling.get_absolute_url(),
    )


def _make_letterhead(ruling: Ruling, told: Told) -> Letterhead:
    call, day = ruling.call, date.fromisoformat(told["ruled_on"])
    return make_letterhead(call.jurisdiction, institution=call.answerer, authority=told["convener"], day=day)


def _list_signatures(told: Told) -> Signatures:
    seats = [one for one in told["seats"] if one["digest"]]
    return Signatures(tuple((one["post"] or _("Member of the jury"), one["name"]) for one in seats))


def list_recount(told: Told) -> list[str]:
    """Say which scores were set aside and why, and of each application that moved, where it stood and stands."""
    if not told.get("set_aside"):
        return []
    names = {one["id"]: one["name"] for one in told["seats"]}
    aside = _("On %(day)s a score of %(folio)s was set aside: that of %(seat)s. The conflict: %(reason)s")
    said = [aside % {**one, "day": write_digits(one["on"]), "seat": names[one["seat"]]} for one in told["set_aside"]]
    moved = [
        _("%(folio)s. Before: %(before)s. After the recount: %(after)s.")
        % {"folio": told["folios"][one["application"]], **{it: _tell_placing(one[it]) for it in ("before", "after")}}
        for one in told["changes"]
    ]
    lots = _("The recount left a tie, which lots broke in this order: %(order)s.")
    drawn = [lots % {"order": _name_folios(told, one)} for one in told.get("lots", ())]
    return [*said, *(moved or [_("The recount changes no points and no place.")]), *drawn]


def _tell_placing(row: Told | None) -> str:
    if row is None:
        return _("no score is left, so it has no place")
    honour = (
        _("Tied for an award") if row["waits"] else name_award(Award.MENTION if row["is_mention"] else "", row["prize"])
    )
    return ", ".join(filter(None, (_("%(points)s points, position %(rank)s") % row, honour)))


def is_text_of_act(ruling: Ruling) -> bool:
    """Tell whether the signed PDF was made of a ruling's text: its keywords, never compressed, hold the hash."""
    return hash_text(ruling.text).encode() in read_pdf(ruling.instrument.pdf)


def _spell_ruled(told: Told) -> str:
    return spell_day(date.fromisoformat(told["ruled_on"]))


def _name_folios(told: Told, urns: Iterable[str]) -> str:
    return ", ".join(told["folios"].get(one, one) for one in urns)


def _tell_background(told: Told) -> Iterator[Block]:
    yield Heading(_("I. Background"))
    if told["legal_basis"]:
        yield Paragraph(_("Legal basis of the call: %(legal_basis)s") % told)
    yield Paragraph(_("Applications were received from %(opening)s to %(closing)s.") % told)
    yield Paragraph(count_applications(told))


def count_applications(told: Told) -> str:
    """Say how many applications came, and what became of them."""
    said = _(
        "Applications received: %(received)s. Not admitted: %(rejected)s. Withdrawn: %(withdrawn)s. Scored: %(n)s."
    )
    return said % {**told, "n": len(told["ranking"])}


def _tell_jury(told: Told) -> Iterator[Block]:
    seats = told["seats"]
    yield Heading(_("II. The jury, its absences and its conflicts of interest"))
    yield Paragraph(
        _(
            "Of %(seats)s members, %(sealed)s handed in their ballot; the quorum is %(quorum)s. Nobody scored an "
            "application of their own, of their institution, or with which they declared a conflict."
        )
        % {"seats": len(seats), "sealed": sum(bool(one["digest"]) for one in seats), **told["rules"]}
    )
    rows = [
        (
            one["name"],
            _("Sealed the ballot") if one["digest"] else _("Absent: did not score"),
            _name_folios(told, one["conflicts"]) or "–",
        )
        for one in seats
    ]
    yield table((_("Institution"), _("Part taken"), _("Did not score, for a conflict")), rows, (3, 1.4, 1.6))
    names = {one["institution"]: f" ({one['name']})" for one in seats}
    for one in told["amendments"]:
        folio = f", {one['folio']}" if "folio" in one else ""
        yield Paragraph(
            f"{write_digits(one['on'])}. {Amendment(one['what']).label}"
            f"{names.get(one['institution'], '')}{folio}: {one['reason']}"
        )


def _tell_scoring(told: Told) -> Iterator[Block]:
    rubric = told["rubric"]
    yield Heading(_("III. Method"))
    yield Paragraph(
        _(
            "The jury approved this rubric on %(day)s, before it scored. Each criterion is marked from 0 to "
            "%(best_mark)s. The score of a practice is the mean of the weighted marks that it got, out of 100; it is "
            "compared unrounded."
        )
        % {**rubric, "day": write_digits(rubric["on"])}
    )
    yield table(
        (_("Criterion"), _("Weight")), [(one["name"], str(one["weight"])) for one in rubric["criteria"]], (5, 1)
    )
    if rubric["guide"]:
        yield Paragraph(rubric["guide"])
    yield Paragraph(
        _(
            "The ballots were sealed one by one and opened together. Scores revised afterwards, each with its reason:"
            " %(revisions)s."
        )
        % told
    )
    yield Heading(_("IV. Final order and decisions"))
    if rows := [
        (str(one["rank"]), one["folio"], one["points"], str(one["scores"]), name_award(one["award"], one["prize"]))
        for one in told["ranking"]
    ]:
        yield table(
            (
                _("Rank"),
                _("Folio of the application"),
                _("Points out of 100"),
                _("Jurors who scored"),
                _("What the jury gave it"),
            ),
            rows,
            (1, 1, 1.3, 1.6, 2),
        )
    yield from map(Paragraph, (*list_decisions(told), *list_recount(told)))


def list_decisions(told: Told) -> Iterator[str]:
    """Say what the jury voted after it opened the ballots, and why."""
    for one in told["decisions"]:
        if one["kind"] == Matter.CLOSE:
            what = _("On %(day)s the jury made its scores final.")
        elif not one["for"]:
            what = _("On %(day)s, as no order had a majority in time, lots broke a tie in this order: %(order)s.")
        elif one["by_lot"]:
            what = _("On %(day)s, as every member had a conflict, lots broke a tie in this order: %(order)s.")
        else:
            what = _("On %(day)s the jury broke a tie in this order: %(order)s.")
        votes = {name: len(one[name]) for name in ("for", "against", "abstained")}
        counted = _("Votes when it had its majority: %(for)s for, %(against)s against. Excused: %(abstained)s.") % votes
        said = (
            what % {"day": write_digits(one["on"]), "order": _name_folios(told, one.get("order", ()))},
            _tell_late_closing(told, one) if "silent" in one else counted if one["for"] else "",
            _("Its reason: %(reason)s") % one if one["reason"] else "",
        )
        yield " ".join(filter(None, said))


def _tell_late_closing(told: Told, decision: Told) -> str:
    silent = ", ".join(one["name"] for one in told["seats"] if one["id"] in decision["silent"])
    said = _(
        "It was proposed on %(day)s and carried after the wait, with %(for)s votes for and %(against)s against. "
        "Did not vote: %(seats)s. Why it waited no longer: %(reason)s"
    )
    votes = {name: len(decision[name]) for name in ("for", "against")}
    day = write_digits(decision["proposed_on"])
    return said % {**votes, "day": day, "seats": silent or "–", "reason": decision["late_reason"]}


def list_exceptions(told: Told, amendments: Iterable[Told]) -> list[str]:
    """Say whose ballots and signatures were gone on without, when and why."""
    sentences = {
        Amendment.SECOND_CALL: _("On %(day)s the jury went on, on second call. Had not sealed: %(seats)s."),
        Amendment.UNSIGNED: _("On %(day)s it was published without a majority of signatures. Did not sign: %(seats)s."),
    }
    names, groups = {one["institution"]: one["name"] for one in told["seats"]}, defaultdict(list)
    for one in amendments:
        if one["what"] in sentences:
            groups[one["what"], one["on"], one["reason"]].append(names[one["institution"]])
    return [
        " ".join(
            (
                sentences[what] % {"day": write_digits(on), "seats": ", ".join(seats)},
                _("Its reason: %(reason)s") % {"reason": reason},
            )
        )
        for (what, on, reason), seats in groups.items()
    ]


def list_voids(told: Told) -> list[str]:
    """Say what the jury gave to nobody."""
    if told["is_void"]:
        return [_("The call is declared void: no practice is recognised.")]
    said = [_("%(place)s: declared void.") % {"place": name_award("", one)} for one in told["void_prizes"]]
    return [*said, _("Mentions declared void: %(void_mentions)s.") % told] if told["void_mentions"] else said


def _list_awards(told: Told) -> Iterator[str]:
    for one in told["awards"]:
        named = {
            "honour": name_award(one["award"], one["prize"]),
            "who": one["applicant"] or _("A person, in their own name"),
        }
        yield _("%(honour)s to “%(title)s”, folio %(folio)s, with %(points)s points. Put forward by: %(who)s.") % (
            one | named
        )


def _list_resolutions(told: Told) -> Iterator[str]:
    yield from _list_awards(told)
    yield from list_voids(told)
    yield _("The admitted practices enter the bank of practices, where their applicants agreed.")
    yield _("Let this ruling be published, and every applicant be told its reasons.")
    yield _("These results are final. There is no appeal.")


def _list_digests(told: Told, digest: str) -> Iterator[Block]:
    yield Heading(_("Annex. Fingerprints that the public record holds"))
    rows = [(_("Call for practices"), told["call_sha256"]), (_("Data of this ruling (JSON)"), digest)]
    rows += [(_("Ballot: %(name)s") % one, one["digest"]) for one in told["seats"] if one["digest"]]
    yield table((_("Document"), "SHA-256"), rows, (1, 1.9))


def build_diploma(ruling: Ruling, award: Told, *, person: str = "") -> Diploma:
    """Return the words of a diploma. That of a `person` has her name only in the copy that she is given."""
    told = ruling.results
    address = settings.BASE_URL + reverse("practices:diploma", args=[ruling.call.jurisdiction.slug, award["code"]])
    jurors = tuple(("", *one) for one in _list_signatures(ruling.document).signers)
    return Diploma(
        authority=told["convener"],
        letterhead=_make_letterhead(ruling, told),
        signers=jurors if len(jurors) <= MOST_SIGNERS else (("", _("The jury"), told["convener"]),),
        title=award["honour"],
        lead=_("This diploma is given to"),
        holder=award["applicant"] or person or _("Whoever put forward folio %(folio)s") % award,
        reason=_("for the practice"),
        matter=award["title"],
        details=told["title"],
        place_and_day=queries.describe_ceremony(ruling) or f"{told['city']}, {_spell_ruled(told)}",
        verify=_("Anybody can verify this diploma at %(address)s") % {"address": address},
        code=award["code"],
        address=address,
        language=get_language() or settings.LANGUAGE_CODE,
        dated=told["ruled_on"],
    )
