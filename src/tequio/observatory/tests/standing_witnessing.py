"""What this subject adds to the standing world."""

from tequio.observatory.witnessing.models import Partnership
from tequio.observatory.witnessing.vocab import Conduct, Stage
from tequio.tlog.checkpoint import Checkpoint
from tequio.tlog.contradiction import Contradiction
from tequio.tlog.note import SigningKey, sign


def build(world, at):
    """Add a partner that signed two histories; by hand, because this world's log is not open."""
    key = SigningKey.make("vecino.example/bitacora")
    one, other = (sign(Checkpoint(key.name, 12, root * 32).text, key) for root in (b"a", b"b"))
    world.partnership = Partnership.objects.create(
        code="ab" * 16,
        address="https://vecino.example",
        stage=Stage.ENDED,
        log_keys=[str(key.verifier)],
        cosigned=str(one),
        conduct=Conduct.REWROTE,
        proof=Contradiction(one.encode(), other.encode(), (key.verifier,)).encode().decode(),
        **dict.fromkeys(("began_at", "ended_at", "cosigned_at", "seen_at", "since"), at),
    )
