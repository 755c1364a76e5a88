"""Who presided over a session and who was its secretary: as the roll has it, unless its keeper says otherwise."""

from __future__ import annotations

from dataclasses import dataclass

from django.utils.translation import gettext as _

from tequio.forum.acts.models import Act
from tequio.forum.acts.papers import blocks
from tequio.forum.acts.papers.blocks import Block
from tequio.forum.acts.papers.phrases import word_attendee
from tequio.forum.acts.vocab import NOBODY, SOMEBODY_ELSE, ActKind
from tequio.forum.floor.models import Attendee
from tequio.forum.floor.queries import Floor
from tequio.forum.models import Holder
from tequio.forum.queries.wording import fill_wording
from tequio.people.models import Office


@dataclass(frozen=True)
class Officers:
    """Who presided, in their order, and the secretary. One who is not on the roll is an attendee without a key.

    `office` is that by which such a secretary signs in the platform.
    """

    presidents: tuple[Attendee, ...] = ()
    secretary: Attendee | None = None
    office: Office | None = None

    def add_roles(self, title: str, one: Attendee | None) -> str:
        """Return the post of a signer with what she was in the session."""
        roles = [_("Presidency of the session")] * (one in self.presidents)
        roles += [_("Secretary of the session")] * (one is not None and one == self.secretary)
        return " · ".join([title, *roles])

    @property
    def public_data(self) -> dict[str, object]:
        """What is frozen of them."""
        return {
            "presided": [_describe_officer(one) for one in self.presidents],
            "secretary": _describe_officer(self.secretary) if self.secretary else None,
        }


def find_officers(act: Act, floor: Floor) -> Officers:
    """Return the officers of a session; of an act on paper only that paper tells."""
    if act.kind == ActKind.PAPER:
        return Officers()
    came, said = {one.key: one for one in floor.attendees}, act.officers
    presidents = (came[said["president"]],) if said.get("president") in came else list_presidents(floor)
    presidents = () if said.get("president") == NOBODY or act.kind == ActKind.NOT_HELD else presidents
    if said.get("secretary") in (*came, NOBODY):
        return Officers(presidents, came.get(said["secretary"]))
    key = act.session.body.secretary_id
    if said.get("secretary") == SOMEBODY_ELSE and said["title"]:
        return Officers(presidents, Attendee(name=said["name"], title=said["title"]))
    if key and said.get("secretary") != SOMEBODY_ELSE:
        own = Holder.objects.filter(office=key, pk__in=[one.holder_id for one in came.values() if one.holder_id])
        if holder := own.values_list("pk", flat=True).first():
            return Officers(presidents, next(one for one in came.values() if one.holder_id == holder))
    if (office := Office.objects.select_related("institution").filter(pk=key).first() if key else None) is None:
        return Officers(presidents)
    secretary = Attendee(name=said.get("name", ""), title=office.title, institution=office.institution.name)
    return Officers(presidents, secretary, office)


def list_presidents(floor: Floor) -> tuple[Attendee, ...]:
    """Return who filled the presiding seat whenever the seats were counted."""
    stages = [floor.session.procedure, *floor.session.procedure.get("later", ())]
    seats = {one["id"] for stage in stages for one in stage.get("seats", ()) if one["presides"]}
    keys = (key for step in floor.steps for seat, key in step.frozen.get("by", {}).items() if seat in seats)
    came = {one.key: one for one in floor.attendees}
    return tuple(came[key] for key in dict.fromkeys(keys) if key in came)


def word_officers(officers: Officers, *, is_held: bool) -> list[Block]:
    """Return the paragraph that names them, or says that there was none. Nobody presides over what was not held."""
    first, *later = [word_attendee(one) for one in officers.presidents] or [""]
    sentences = []
    if is_held:
        sentences.append(_say_who(_("The session was presided over by %(who)s."), first))
        sentences += [_say_who(_("Later it was presided over by %(who)s."), one) for one in later]
        sentences[0] = sentences[0] if first else _("Nobody presided over the session.")
    if is_held and officers.presidents == (officers.secretary,):
        sentences.append(_("The same person was its secretary."))
    elif officers.secretary:
        sentences.append(_say_who(_("Its secretary was %(who)s."), word_attendee(officers.secretary)))
    else:
        sentences.append(_("It is not on record who was its secretary."))
    return [blocks.make_paragraph(" ".join(sentences))]


def _say_who(sentence: str, who: str) -> str:
    return fill_wording(sentence, {"who": who.removesuffix(".")}, "who")


def _describe_officer(one: Attendee) -> dict[str, str]:
    return {"name": one.name, "title": one.title, "institution": one.institution}
