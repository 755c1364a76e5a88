"""Languages that were added: a folder with a fault stops nothing, so here is where it is told."""

from __future__ import annotations

from collections.abc import Iterator

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.config.apps import wire_rooms
from tequio.config.languages import compiling, folders, translating
from tequio.config.ops.finding import Finding, fine, warning
from tequio.kit.tongue import sentence


def check_languages() -> Iterator[Finding]:
    """Say of each folder whether it is offered, and how much of it is used."""
    for folder in folders.list_folders(settings.LANGUAGES_ROOT):
        wire_rooms()  # some words come from a slot
        try:
            found = translating.measure_language(folder)
        except folders.Unusable as no:
            says = _("The folder %(folder)s is not offered as a language.") % {"folder": folder}
            yield warning("languages", says, sentence(no.args[0].says, no.args[0].values, translation))
            continue
        told = {"name": found.language.name, "translated": found.done, "messages": found.total}
        says = _("%(name)s: %(translated)d of %(messages)d messages are translated (%(percent)d %%).")
        says %= told | {"percent": found.percent}
        if not compiling.is_prepared(found.language):
            do = _("Its words could not be prepared. Let this account write to %(folder)s.")
            yield warning("languages", says, do % {"folder": settings.WORDS_ROOT})
        elif found.sifted.faults:
            yield warning("languages", says, _("Some translations are left out: run `tequio language check`."))
        else:
            yield fine("languages", says)
