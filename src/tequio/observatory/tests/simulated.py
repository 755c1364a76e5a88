"""Simulated sites: a real signed log, and the lists, texts and pages that follow from it, on the loopback."""

import json
import threading
import time
from collections import defaultdict
from contextlib import contextmanager, suppress
from hashlib import sha256
from html import escape
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlsplit

from tequio.kit import clock
from tequio.kit.canonical import canonical
from tequio.plans.words import COMMITMENT, PLAN
from tequio.tlog.note import ED25519, SigningKey
from tequio.tlog.policy import Policy
from tequio.tlog.tests import stories

(LEAVES,) = (one for one in COMMITMENT.parts if one.where == "milestones")


class Simulated(ThreadingHTTPServer):
    """A site. `asked` has the beginning, end and path of each request; `refusal` is a status and its headers."""

    def __init__(self, name):
        super().__init__(("127.0.0.1", 0), _Answering)
        self.name, self.url = name, f"http://127.0.0.1:{self.server_port}"
        self.log = stories.Site(key=SigningKey(f"{name}.example/bitacora", ED25519, sha256(name.encode()).digest()))
        self.lists, self.texts, self.asked = defaultdict(dict), {}, []
        self.refusal, self.at = None, clock.now()

    def add_place(self, name, level="municipality", parent=None):
        """Found a place with a plan; return the urns of both."""
        place, plan = self._name("jurisdiction"), self._name("plan")
        told = {"slug": "x", "level": level, "parent": parent}
        self.state("people.jurisdiction-founded", place, place, title=name, **told)
        self._list("jurisdictions", place, name=name, **told)
        text = dict.fromkeys(PLAN.says) | {
            "id": plan,
            "jurisdiction": place,
            "name": "Primer plan",
            "start": "2022-01-01",
        }
        self._publish("plans", "plans.plan-published", place, text, PLAN)
        return place, plan

    def promise(self, place, plan, title, ends_on, *, steps=1, urn=None, **more):
        """Publish a commitment, or publish one again; return its urn."""
        urn = urn or self._name("commitment")
        leaf = dict.fromkeys(("start", "key_action", "weight", "target", "unit", "label")) | {"end": ends_on}
        text = {"id": urn, "plan": plan, "number": "1", "title": title, "lede": "", "text": "", "start": None}
        text |= {"end": ends_on, "precision": "day", "sdgs": [{"goal": 16, "target": ""}], "parties": []}
        text |= {"classifications": [{"scheme": "policy-area", "code": "open-data"}], "key_actions": []}
        text |= {"template": {"code": "own", "version": 1}, **more}
        text["milestones"] = [leaf | {"id": f"{urn}-{n}", "title": f"Paso {n + 1}"} for n in range(steps)]
        self._publish("commitments", "plans.commitment-published", place, text, COMMITMENT, plan=plan)
        for one in text["milestones"]:
            said = {name: read(one, text) if callable(read) else one[read] for name, read in LEAVES.says.items()}
            pieces = dict.fromkeys(("submitted", "accepted", "returned"), 0)
            self._list("milestones", one["id"], **LEAVES.starts, **said, evidence=pieces)
        return urn

    def state(self, kind, subject, place, **data):
        index = self.log.state(kind, subject, tenant=place, data=data, at=f"{self.at:%Y-%m-%dT%H:%M:%S}.000Z")
        body = json.loads(self.log.entries[index])
        self.lists["entries"][index] = {"id": body["id"], "index": index, "body": body}
        return body

    def sign(self):
        self.log.publish(witnesses=0)
        self.log.store.write("policy.txt", str(Policy(logs=((self.log.key.verifier, ""),))).encode())

    def _name(self, kind):
        return f"urn:tequio:{self.name}:{kind}:{len(self.log.entries):010}"

    def _list(self, where, urn, **row):
        self.lists[where][urn] = {"urn": urn, "id": urn, "url": f"{self.url}/{where}/{urn}/", **row}

    def _publish(self, where, kind, place, text, words, **more):
        urn, hash, number = text["id"], sha256(canonical(text)).hexdigest(), len(self.log.entries)
        body = self.state(kind, urn, place, number=number, text=hash, **more)
        self.texts[urn] = text
        said = {name: read(text) if callable(read) else text[read] for name, read in words.says.items()}
        self._list(where, urn, **said | {"jurisdiction": place})
        version = {"thing": urn, "number": number, "sha256": hash, "at": body["at"], "office": body["actor"]}
        self.lists["versions"][number] = version

    def find(self, address):
        """Return what stands at an address; raise LookupError."""
        parts = urlsplit(address)
        match parts.path.strip("/").split("/"):
            case ["bitacora", *file]:
                return self.log.store.files["/".join(file)]
            case ["api", "v1", where]:
                rows, start = list(self.lists[where].values()), int(dict(parse_qsl(parts.query)).get("after", 0))
                following = f"{self.url}{parts.path}?after={start + 100}" if rows[start + 100 :] else None
                return json.dumps({"items": rows[start : start + 100], "next": following}).encode()
            case ["api", "v1", _, urn]:
                return canonical({"now": self.texts[urn]})
            case [_, name] if name.endswith(".json"):
                return canonical(self.texts[name.removesuffix(".json")])
            case [where, urn]:
                return f'<h1 data-urn="{urn}" data-says="title">{escape(self.lists[where][urn]["title"])}</h1>'.encode()
            case [_, urn, _paper]:
                held = [one for one in self.texts.values() if urn in (one["id"], one.get("plan"))]
                return f"<main>{escape(str(held))}</main>".encode()
        raise LookupError(address)


class _Answering(BaseHTTPRequestHandler):
    def do_GET(self):
        began = time.monotonic()
        try:
            status, headers, body = (
                (*self.server.refusal, b"") if self.server.refusal else (200, {}, self.server.find(self.path))
            )
        except LookupError:
            status, headers, body = 404, {}, b""
        self.server.asked.append((began, time.monotonic(), self.path))
        with suppress(OSError):
            self.send_response(status)
            for name, value in {"Content-Length": len(body), **headers}.items():
                self.send_header(name, value)
            self.end_headers()
            self.wfile.write(body)

    def log_message(self, *args):
        """Say nothing."""


@contextmanager
def simulate(name, poll=0.01):
    with Simulated(name) as site:
        threading.Thread(target=site.serve_forever, args=(poll,), daemon=True).start()
        try:
            yield site
        finally:
            site.shutdown()
