"""The facts of certificates. A `key` is the hash of a code, a `seal` that of a code with a name."""

from __future__ import annotations

from typing import Any, ClassVar

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Keyed, Shown
from tequio.kit.topic import Topic
from tequio.training.certificates.vocab import Ground


class CertificatesIssued(Fact):
    """Certificates were issued: `text` cites what they say, with their keys and seals."""

    name = "training.certificates-issued"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s issued certificates of attendance at %(subject)s.")
    shown = (Shown("workshops", says={"certificates": lambda body: Keyed({body["data"]["text"]: True})}),)

    text: str


class CertificateCorrected(Fact):
    """A certificate bears another name from here on."""

    name = "training.certificate-corrected"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s corrected the name on a certificate of %(subject)s.")
    shown = ()

    key: str
    seal: str


class CertificateRevoked(Fact):
    """A certificate holds no more."""

    name = "training.certificate-revoked"
    topic = Topic.PARTICIPATION
    sentence = _("%(actor)s revoked a certificate of %(subject)s: “%(ground)s”.")
    shown = ()
    labels: ClassVar[dict[str, Any]] = {"ground": dict(Ground.choices)}

    key: str
    ground: str


class HolderFollowed(Trace):
    """The certificates of somebody followed their registration, which was corrected or joined."""

    name = "training.holder-followed"
    sentence = _("A certificate followed the correction of a registration.")


class HoldersErased(Trace):
    """Some certificates lost their names and codes."""

    name = "training.holders-erased"
    sentence = _("The names on some certificates were erased.")
