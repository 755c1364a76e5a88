"""A witness of the site that signs with ML-DSA-44, as C2SP recommends: named, believed and shown."""

from __future__ import annotations

import json
import struct
from datetime import datetime

import pytest
from cryptography.hazmat.primitives.asymmetric.mldsa import MLDSA44PrivateKey
from django.test import Client

from tequio.record import custody, keeper, queries
from tequio.record.models import Entry, Witness
from tequio.record.tests.bells import ring
from tequio.tlog import mldsa
from tequio.tlog.checkpoint import Checkpoint, cosignature_times
from tequio.tlog.folder import Folder
from tequio.tlog.note import MLDSA_COSIGNATURE, Note, Signature, VerifierKey
from tequio.tlog.policy import Policy

pytestmark = pytest.mark.django_db


@pytest.mark.postgres
def test_its_signature_counts_and_its_key_fits_into_the_record(client: Client, log: Folder, at: datetime) -> None:
    ring(at)
    keeper.settle(at=at)
    pairs = [MLDSA44PrivateKey.generate() for _ in range(3)]
    keys = [
        VerifierKey(f"testigo{number}.example.org", MLDSA_COSIGNATURE, one.public_key().public_bytes_raw())
        for number, one in enumerate(pairs)
    ]
    for key in keys:
        custody.add_witness(key=str(key), name="", url="", at=at)
    keeper.settle(at=at)
    note = Note.parse(log.read("checkpoint"))
    stated, time = Checkpoint.parse(note.text), int(at.timestamp())
    message = mldsa.build_message(keys[0].name, time, stated.origin, stated.size, stated.root)
    signature = Signature(keys[0].name, keys[0].key_id, struct.pack(">Q", time) + pairs[0].sign(message))

    answer = client.post("/bitacora/cosignatures", signature.line.encode(), content_type="text/plain")

    assert answer.status_code == 200, answer.content
    assert cosignature_times(Note.parse(log.read("checkpoint")), keys) == {str(keys[0]): time}
    assert Witness.objects.get(key=str(keys[0])).size == stated.size
    assert set(Policy.parse(str(queries.policy())).witnesses) == {key.name for key in keys}
    newest = Entry.objects.filter(type="record.policy-changed").order_by("-id")[0]
    cited = json.loads(bytes(newest.entry))["data"]["witnesses"]
    assert [one.partition("+sha256:")[0] for one in cited] == [f"{key.name}+{key.key_id.hex()}" for key in keys]
    assert client.get("/registro/bitacora/").status_code == 200
