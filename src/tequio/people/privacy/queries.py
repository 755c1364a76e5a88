"""The words of a notice, from the register and from what its place stated.

Numerals are those of article 21 of the Ley General de Protección de Datos Personales en Posesión de Sujetos Obligados
(DOF 20-03-2025). The short notice holds I, IV, VII and VIII (article 22).
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.conf import settings
from django.urls import reverse
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.kit.canonical import encode_document
from tequio.kit.part import list_off
from tequio.kit.personal import PersonalData, list_personal_data
from tequio.people.models import Jurisdiction
from tequio.web.register import describe_kind, describe_kinds
from tequio.web.ways import Link


def list_collected(place: Jurisdiction) -> list[PersonalData]:
    """Return the kinds of data that a place collects with the parts that it has on."""
    off = list_off(place.unused_parts)
    return [kind for kind in list_personal_data() if kind.part not in off]


def hash_collected(place: Jurisdiction) -> dict[str, str]:
    """Return a short hash of what the register says of each of those kinds, in the site's language."""
    with translation.override(settings.LANGUAGE_CODE):
        return {kind.code: encode_document(describe_kind(kind))[1][:8] for kind in list_collected(place)}


def list_changes(place: Jurisdiction) -> list[str]:
    """Name the kinds that came, went or are described otherwise since the newest version."""
    if not place.short_notice:
        return []
    then, today = place.short_notice["hashes"], hash_collected(place)
    names = {kind.code: str(kind.name) for kind in list_personal_data()}
    gone = _("Data that this site no longer keeps")
    return list(dict.fromkeys(names.get(code, gone) for code in today | then if then.get(code) != today.get(code)))


def list_notices() -> list[Link]:
    """Return the way to the notice of each place."""
    places = Jurisdiction.objects.values_list("name", "slug")
    return [Link(name, reverse("people:privacy_notice", args=[slug])) for name, slug in places]


def write_sections(place: Jurisdiction, stated: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Word the whole notice. With nothing stated, it is what the site knows by itself."""
    said, collected = stated.get, list_collected(place)
    consents = {kind.code: _describe_consent(is_exempt=kind.code in stated["exempt"]) for kind in collected if stated}
    kinds = describe_kinds(collected, consents)
    sections = [
        _make_section(_("Who is responsible for your data"), said("controller"), said("address")),  # I
        _make_section(_("Which data are kept, and what for"), _list_sensitive(kinds), kinds=kinds),  # II, IV
        _make_section(_("Legal basis"), said("legal_basis")),  # III
        _make_section(_("Transfers"), stated and describe_transfers(stated)),  # VII
        _make_section(_("How to refuse"), describe_refusal()),  # VIII
        _make_section(_("Your rights"), *_describe_rights(), has_rights=True),  # V
        _make_section(_("Transparency unit"), said("unit_address"), said("unit_contact")),  # VI
        _make_section(  # IX
            _("Changes to this notice"),
            stated and _("Each change is published on this page, with its date. Earlier versions stay readable."),
        ),
    ]
    return [one for one in sections if one["texts"] or "kinds" in one]


def describe_transfers(stated: Mapping[str, Any]) -> str:
    """Say to whom data are handed with consent, and what for."""
    return str(stated["transfers"] or _("No transfers that need your consent are made."))


def describe_refusal() -> str:
    """Say how to refuse, before and after."""
    return _(
        "To refuse, do not send the form, or leave its optional fields empty. If you already sent it, you can oppose"
        " the use of your data or have them erased."
    )


def _describe_rights() -> list[str]:
    """Articles 43 to 46 and 86."""
    return [
        _(
            "You may see, correct and erase your data, and oppose their use (ARCO rights). It is free. Do so on this"
            " site with your email address, or write to the transparency unit."
        ),
        _(
            "In a written request give your name, a way to reach you, proof of your identity, and what you ask about"
            " which data."
        ),
        _(
            "The general law gives 20 working days to answer, which can be extended once by 10, and 15 more to carry"
            " it out. If you disagree or get no answer, you have 15 working days to appeal (recurso de revisión)"
            " before the transparency unit or the guarantor authority."
        ),
    ]


def _describe_consent(*, is_exempt: bool) -> str:
    return _("By law, it does not need your consent.") if is_exempt else _("It needs your consent.")


def _list_sensitive(kinds: list[dict[str, Any]]) -> str:
    names = "; ".join(one["name"] for one in kinds if one["is_sensitive"])
    return _("These data are sensitive: %(names)s.") % {"names": names} if names else ""


def _make_section(title: str, *texts: Any, **more: Any) -> dict[str, Any]:
    return {"title": title, "texts": [one for one in texts if one], **more}
