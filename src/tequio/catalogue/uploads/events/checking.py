"""The traces of a whole file, from its check to its end. `upload` is its public id; none holds a cell."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class CheckAdvanced(Trace):
    """The check of a file began a step."""

    name = "catalogue.check-advanced"
    sentence = _("%(actor)s went on with the check of a file.")

    upload: str
    step: str


class UploadChecked(Trace):
    """The check of a file ended in a stage."""

    name = "catalogue.upload-checked"
    sentence = _("%(actor)s checked a file for a dataset.")

    upload: str
    stage: str


class UploadCompared(Trace):
    """A version that waits was compared again, because another one stands published now."""

    name = "catalogue.upload-compared"
    sentence = _("%(actor)s compared a file with the published version again.")

    upload: str


class CheckAsked(Trace):
    """A file is to be checked again: with other decisions, on another sheet, or as it was."""

    name = "catalogue.check-asked"
    sentence = _("%(actor)s asked for another check of a file.")

    upload: str


class UploadClosed(Trace):
    """A delivered file was forgotten; `losses` are the codes of what its publisher accepted that the version lacks."""

    name = "catalogue.upload-closed"
    sentence = _("%(actor)s finished with a file for a dataset.")

    upload: str
    stage: str
    losses: tuple[str, ...] = ()
