"""What one side keeps of two installations that witness each other."""

from __future__ import annotations

from django.conf import settings
from django.db import models
from django.utils.crypto import salted_hmac

from tequio.kit import secret
from tequio.observatory.witnessing.vocab import DOOR, LONGEST_SITE, Conduct, Stage
from tequio.tlog.checkpoint import Checkpoint
from tequio.tlog.note import COSIGNATURE, Note, SigningKey, VerifierKey
from tequio.tlog.witness import Memory, Watched


class Partnership(models.Model):
    """An invitation and what came of it. Both sides know it by its `code`; the row is the witness's memory."""

    code = models.CharField(max_length=32, unique=True)
    address = models.CharField(max_length=LONGEST_SITE)
    is_private = models.BooleanField(default=False)  # whoever runs the server lets it lie in a private network
    stage = models.CharField(max_length=10, choices=Stage.choices)
    expires_at = models.DateTimeField(null=True)
    began_at = models.DateTimeField(null=True)
    ended_at = models.DateTimeField(null=True)
    is_ended_here = models.BooleanField(default=False)

    salt = models.CharField(max_length=64, default=secret.make)
    witness_key = models.CharField(max_length=200, blank=True)
    rekeyed_at = models.DateTimeField(null=True)
    log_number = models.PositiveSmallIntegerField(default=1)
    log_keys = models.JSONField(default=list)

    cosigned = models.TextField(blank=True)
    cosigned_at = models.DateTimeField(null=True)
    grown_at = models.DateTimeField(null=True)
    seen_at = models.DateTimeField(null=True)
    conduct = models.CharField(max_length=10, choices=Conduct.choices, default=Conduct.SOUND)
    since = models.DateTimeField(null=True)
    proof = models.TextField(blank=True)
    trouble = models.CharField(max_length=300, blank=True)

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["address"], condition=~models.Q(stage="ended"), name="observatory_partner_once"
            )
        ]

    def __str__(self) -> str:
        return self.address.partition("://")[2]

    @property
    def link(self) -> str:
        """Where this site answers as the other's witness. It is also the invitation."""
        return f"{settings.BASE_URL}{DOOR}{self.code}"

    @property
    def their_link(self) -> str:
        """Where the other answers as this site's witness."""
        return f"{self.address}{DOOR}{self.code}"

    @property
    def signer(self) -> SigningKey:
        """The key that cosigns the other's log: every machine of the site derives it, and the database lacks it."""
        seed = salted_hmac("tequio.witnessing", self.code + self.salt, algorithm="sha256").digest()
        return SigningKey(name_witness_at(settings.BASE_URL), COSIGNATURE, seed)

    @property
    def watched(self) -> Watched:
        """The other's log."""
        keys = tuple(map(VerifierKey.parse, self.log_keys))
        return Watched(keys[0].name, keys, f"{self.address}/bitacora/{self.log_number}".removesuffix("/1"))

    @property
    def memory(self) -> Memory:
        """The newest tree that was cosigned."""
        if not self.cosigned:
            return Memory()
        note = Note.parse(self.cosigned.encode())
        stated = Checkpoint.parse(note.text)
        return Memory(stated.size, stated.root, note)


def name_witness_at(address: str) -> str:
    """Return the only name that a site's key may bear as a witness: none passes for somebody else."""
    return f"{address.partition('://')[2].lower()}/testigo"
