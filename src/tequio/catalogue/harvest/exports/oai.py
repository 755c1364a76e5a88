"""The XML of OAI-PMH 2.0, and a dataset in unqualified Dublin Core."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import UTC, datetime
from xml.etree.ElementTree import Element, tostring

from tequio.catalogue.harvest.exports.linked import keep_writable
from tequio.catalogue.harvest.queries.describing import Described
from tequio.catalogue.harvest.queries.listing import tell_sets
from tequio.catalogue.vocab import State

_OAI = "http://www.openarchives.org/OAI/2.0/"
_XSI = "http://www.w3.org/2001/XMLSchema-instance"
FORMAT = {"metadataPrefix": "oai_dc", "schema": f"{_OAI}oai_dc.xsd", "metadataNamespace": f"{_OAI}oai_dc/"}
_ROOT = {"xmlns": _OAI, "xmlns:xsi": _XSI, "xsi:schemaLocation": f"{_OAI} {_OAI}OAI-PMH.xsd"}
_DC = {
    "xmlns:oai_dc": FORMAT["metadataNamespace"],
    "xmlns:dc": "http://purl.org/dc/elements/1.1/",
    "xmlns:xsi": _XSI,
    "xsi:schemaLocation": f"{FORMAT['metadataNamespace']} {FORMAT['schema']}",
}


def make_element(tag: str, inside: str | Iterable[Element], attributes: Mapping[str, str] | None = None) -> Element:
    """Return an element with its text or its children."""
    made = Element(tag, dict(attributes or {}))
    if isinstance(inside, str):
        made.text = keep_writable(inside)
    else:
        made.extend(inside)
    return made


def make_fields(said: Mapping[str, str]) -> list[Element]:
    """Return an element for each text."""
    return [make_element(tag, text) for tag, text in said.items()]


def write_answer(body: Element, *, url: str, arguments: Mapping[str, str], at: datetime) -> bytes:
    """Write the answer to a request, or its error."""
    head = [make_element("responseDate", write_stamp(at)), make_element("request", url, arguments)]
    return bytes(tostring(make_element("OAI-PMH", [*head, body], _ROOT), encoding="UTF-8", xml_declaration=True))


def write_stamp(at: datetime) -> str:
    """Write an instant to the second, in UTC."""
    return f"{at.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ}"


def make_header(told: Described) -> Element:
    """Return the header of a dataset; one that was withdrawn is deleted."""
    fields = make_fields({"identifier": told.dataset.urn, "datestamp": write_stamp(told.changed_at)})
    status = {"status": "deleted"} if told.dataset.state == State.WITHDRAWN else {}
    return make_element("header", [*fields, *(make_element("setSpec", one) for one in tell_sets(told))], status)


def make_record(told: Described) -> Element:
    """Return the record of a dataset; of one that was withdrawn, only its header."""
    if told.dataset.state == State.WITHDRAWN:
        return make_element("record", [make_header(told)])
    fields = [make_element(f"dc:{name}", one) for name, some in _tell_core(told).items() for one in some if one]
    metadata = make_element("metadata", [make_element("oai_dc:dc", fields, _DC)])
    return make_element("record", [make_header(told), metadata])


def _tell_core(told: Described) -> dict[str, list[str]]:
    dataset = told.dataset
    period = [day.isoformat() if day else ".." for day in (dataset.covers_from, dataset.covers_to)]
    # The words of info:eu-repo are those that OpenAIRE and LA Referencia select by.
    access = "info:eu-repo/semantics/openAccess"
    return {
        "title": [dataset.title],
        "creator": [told.publisher.name],
        "subject": [*dataset.keywords, dataset.get_theme_display()],
        "description": [told.summary],
        "publisher": [told.publisher.name],
        "date": [dataset.jurisdiction.day_of(told.issued_at).isoformat()],
        "type": ["Dataset"],
        "format": list(dict.fromkeys(one.format.media_type for one in told.files)),
        "identifier": [told.url, dataset.urn],
        "source": [dataset.source],
        "language": ["spa"],
        "relation": [one.url for one in told.files],
        "coverage": [dataset.territory, "/".join(period) if dataset.covers_from or dataset.covers_to else ""],
        "rights": [access, dataset.licence_url, dataset.get_licence_display()],
    }
