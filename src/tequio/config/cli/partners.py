"""The commands by which two installations become witnesses of each other's logs."""

from __future__ import annotations

import json
from typing import Annotated

import typer

from tequio.config.cli.frame import Json, _, command, require_ready
from tequio.config.cli.record import group

Address = Annotated[str, typer.Argument(help=_("The address of the other site: https://example.gob.mx"))]
Private = Annotated[bool, typer.Option("--private", help=_("Let that site lie in a private network, or use http."))]


@command(_("Invite another site: each becomes a witness of the other's log."), group=group)
def invite_partner(address: Address, private: Private = False) -> None:
    require_ready()
    from tequio.observatory.witnessing import cli

    typer.echo(cli.invite_site(address, is_private=private))


@command(_("Accept the invitation of another site."), group=group)
def accept_partner(
    link: Annotated[str, typer.Argument(help=_("The link that the other site gave you."))], private: Private = False
) -> None:
    require_ready()
    from tequio.observatory.witnessing import cli

    typer.echo(cli.accept_link(link, is_private=private))


@command(_("Take an invitation back, or stop being witnesses of each other."), group=group)
def drop_partner(address: Address) -> None:
    require_ready()
    from tequio.observatory.witnessing import cli

    typer.echo(cli.drop_site(address))


@command(_("Say which sites this one witnesses, with their keys and how each stands."), group=group)
def partners(
    look: Annotated[bool, typer.Option("--look", help=_("Read each of them now."))] = False, as_json: Json = False
) -> None:
    require_ready()
    from tequio.observatory.witnessing import cli

    told = cli.describe_partners(looks=look)
    text = "\n\n".join("\n".join(f"{name}: {value}" for name, value in one.items()) for one in told)
    typer.echo(json.dumps(told, ensure_ascii=False) if as_json else text or _("No other site yet"))
