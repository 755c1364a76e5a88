"""The six verbs of OAI-PMH 2.0."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from email.utils import parseaddr
from xml.etree.ElementTree import Element

from django.conf import settings
from django.http import QueryDict
from django.utils.translation import gettext as _

from tequio.catalogue.harvest.exports import oai
from tequio.catalogue.harvest.forms import Fault, read_arguments, read_selection, refuse_token
from tequio.catalogue.harvest.queries import listing
from tequio.catalogue.harvest.queries.choosing import choose_datasets
from tequio.catalogue.harvest.queries.describing import Described, describe_datasets
from tequio.catalogue.harvest.queries.listing import Catalogue
from tequio.catalogue.harvest.vocab import PER_PAGE
from tequio.catalogue.queries.datasets import pick_ids
from tequio.catalogue.vocab import State

Arguments = dict[str, str]


def answer_verb(catalogue: Catalogue, sent: QueryDict, at: datetime) -> bytes:
    """Answer a request. A wrong one gets the protocol's own error, which repeats no argument that is illegal."""
    arguments: Arguments = {}
    try:
        arguments = read_arguments(sent)
        verb = arguments["verb"]
        inside = _identify(catalogue, at) if verb == "Identify" else _ANSWERS[verb](catalogue, arguments)
        body = oai.make_element(verb, inside)
    except Fault as fault:
        arguments = {} if fault.code == "badArgument" else arguments
        body = oai.make_element("error", str(fault), {"code": fault.code})
    return oai.write_answer(body, url=catalogue.locate("oai"), arguments=arguments, at=at)


def _identify(catalogue: Catalogue, at: datetime) -> list[Element]:
    mail = parseaddr(settings.CONTACT_EMAIL or settings.DEFAULT_FROM_EMAIL)[1]
    said = {
        "repositoryName": catalogue.title,
        "baseURL": catalogue.locate("oai"),
        "protocolVersion": "2.0",
        "adminEmail": mail if "." in mail.rpartition("@")[2] else f"{mail}.invalid",  # the schema wants a domain
        "earliestDatestamp": oai.write_stamp(listing.find_first_issue(catalogue.place) or at),
        # What is withdrawn stays as deleted, but not in a place that gives up its catalogue.
        "deletedRecord": "transient",
        "granularity": "YYYY-MM-DDThh:mm:ssZ",
    }
    return oai.make_fields(said)


def _list_formats(catalogue: Catalogue, arguments: Arguments) -> list[Element]:
    if "identifier" in arguments and _find_item(catalogue, arguments).dataset.state == State.WITHDRAWN:
        raise Fault("noMetadataFormats", _("This dataset was withdrawn"))
    return [oai.make_element("metadataFormat", oai.make_fields(oai.FORMAT))]


def _list_sets(catalogue: Catalogue, arguments: Arguments) -> list[Element]:
    if "resumptionToken" in arguments:
        raise refuse_token()
    sets = listing.name_sets(catalogue.place)
    if not sets:
        raise Fault("noSetHierarchy", _("There are no datasets yet."))
    return [oai.make_element("set", oai.make_fields({"setSpec": word, "setName": name})) for word, name in sets.items()]


def _get_record(catalogue: Catalogue, arguments: Arguments) -> list[Element]:
    _check_prefix(arguments)
    return [oai.make_record(_find_item(catalogue, arguments))]


def _list_items(catalogue: Catalogue, arguments: Arguments) -> list[Element]:
    selection = read_selection(arguments)
    _check_prefix(arguments)
    found = choose_datasets(catalogue.place, with_withdrawn=True).filter(**selection.bounds)
    found = listing.keep_set(found, selection.set) if selection.set else found
    try:
        rest = found.filter(pk__gt=listing.find_key(selection.after)) if selection.after else found
    except ValueError as error:
        raise refuse_token() from error
    told = describe_datasets(rest[: PER_PAGE + 1])
    if not told:
        raise Fault("noRecordsMatch", _("No dataset meets these conditions."))
    items = list(map(oai.make_record if arguments["verb"] == "ListRecords" else oai.make_header, told[:PER_PAGE]))
    has_more = len(told) > PER_PAGE
    if not has_more and not selection.after:
        return items
    # Counted once; it grows if datasets were published meanwhile.
    total = max(selection.total or found.count(), selection.cursor + len(told))
    last = told[len(items) - 1].dataset.public_id
    following = replace(selection, after=last, cursor=selection.cursor + len(items), total=total)
    counts = {"completeListSize": str(total), "cursor": str(selection.cursor)}
    return [*items, oai.make_element("resumptionToken", following.token if has_more else "", counts)]


def _check_prefix(arguments: Arguments) -> None:
    if arguments.get("metadataPrefix") not in (None, oai.FORMAT["metadataPrefix"]):
        raise Fault("cannotDisseminateFormat", _("The only format is “oai_dc”."))


def _find_item(catalogue: Catalogue, arguments: Arguments) -> Described:
    found = choose_datasets(catalogue.place, with_withdrawn=True)
    for told in describe_datasets(found.filter(public_id__in=pick_ids("dataset", [arguments["identifier"]]))):
        return told
    raise Fault("idDoesNotExist", _("No dataset has this identifier."))


_ANSWERS = {
    "ListMetadataFormats": _list_formats,
    "ListSets": _list_sets,
    "GetRecord": _get_record,
    "ListIdentifiers": _list_items,
    "ListRecords": _list_items,
}
