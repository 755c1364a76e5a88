"""Runs CKAN's own harvesters, in the Python of ckan_code.py. Only the database of the harvesting CKAN is replaced.

Takes a JSON list of sources: `url`, `config`, `is_dcat`, and `since` for a harvest after an earlier one. Prints, for
each, the `packages`, `groups` and `organizations` that CKAN's schemas let through, its `errors` and its `requests`.
"""

from __future__ import annotations

import json
import sys
from datetime import datetime
from types import SimpleNamespace
from typing import Any
from unittest.mock import Mock, patch

import requests
from ckan import logic
from ckan.common import config, config_declaration
from ckan.lib.munge import munge_title_to_name
from ckan.lib.navl.dictization_functions import validate
from ckan.logic import schema
from ckanext.dcat.harvesters import rdf
from ckanext.harvest.harvesters import ckanharvester
from flask import Flask
from flask_babel import Babel

# They ask the database whether a name is taken, or who may do what.
OF_THE_DATABASE = (
    "package_name_validator", "package_id_does_not_exist", "resource_id_does_not_exist", "owner_org_validator",
    "group_name_validator", "group_id_does_not_exist", "ignore_not_package_admin", "ignore_not_group_admin",
    "ignore_not_sysadmin",
)  # fmt: skip


class Harvest:
    """What would be kept of one source."""

    def __init__(self, source: dict[str, Any]) -> None:
        self.source, self.objects = source, []
        self.kept: dict[str, list[Any]] = {
            one: [] for one in ("packages", "groups", "organizations", "errors", "requests")
        }
        self.job = Mock(
            source=SimpleNamespace(id="source", url=source["url"], config=json.dumps(source.get("config", {})))
        )

    def run(self) -> dict[str, list[Any]]:
        is_dcat, since = self.source.get("is_dcat"), self.source.get("since")
        harvester = rdf.DCATRDFHarvester() if is_dcat else ckanharvester.CKANHarvester()
        harvester._save_gather_error = harvester._save_object_error = lambda why, *_: self.kept["errors"].append(why)
        harvester._get_user_name = lambda: "harvest"
        harvester._gen_new_name = munge_title_to_name
        harvester._mark_datasets_for_deletion = lambda *_: []
        harvester._create_or_update_package = lambda package, *_, **__: self.create("package", package)
        harvester.last_error_free_job = lambda _: since and Mock(gather_started=datetime.fromisoformat(since))
        send = requests.Session.send

        def listen(session: Any, request: Any, **more: Any) -> Any:
            answer = send(session, request, **more)
            self.kept["requests"].append([request.method, request.url, answer.status_code])
            return answer

        with (
            patch.object(requests.Session, "send", listen),
            patch.object(rdf if is_dcat else ckanharvester, "HarvestObject", self.keep_object),
            patch.object(ckanharvester, "get_action", lambda name: lambda _context, sent: self.act(name, sent)),
            patch("ckan.model.Package.get", return_value=SimpleNamespace(owner_org=None, url=self.source["url"])),
        ):
            harvester.gather_stage(self.job)
            for one in self.objects:
                if is_dcat:
                    self.create("package", json.loads(one.content))
                else:
                    harvester.import_stage(one)
        return self.kept

    def keep_object(self, **values: Any) -> Any:
        self.objects.append(SimpleNamespace(**values, id=len(self.objects), source=self.job.source, save=lambda: None))
        return self.objects[-1]

    def act(self, name: str, sent: dict[str, Any]) -> Any:
        kind, _sign, verb = name.partition("_")
        if verb == "create":
            return self.create(kind, sent)
        found = (
            [one for one in self.kept[f"{kind}s"] if sent["id"] in (one["id"], one["name"])]
            if kind != "package"
            else [{}]
        )
        if not found:
            raise logic.NotFound
        return found[0]

    def create(self, kind: str, sent: dict[str, Any]) -> None:
        rules = schema.default_create_package_schema() if kind == "package" else schema.default_create_group_schema()
        valid, errors = validate(sent, rules, {"ignore_auth": True})
        self.kept["errors" if errors else f"{kind}s"].append(f"{sent['name']}: {errors}" if errors else valid)


def main() -> None:
    config_declaration.load_core_declaration()
    config_declaration.make_safe(config)
    config_declaration.normalize(config)
    config["ckanext.dcat.rdf.profiles"] = "euro_dcat_ap_3"
    logic.get_validator("not_empty")  # fills the register
    logic._validators_cache.update(dict.fromkeys(OF_THE_DATABASE, lambda value: value))
    Babel(app := Flask(__name__))
    with app.test_request_context():
        json.dump([Harvest(one).run() for one in json.loads(sys.argv[1])], sys.stdout, default=str)


if __name__ == "__main__":
    main()
