"""How the demo tells certificates."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.people.actions import add_post, keep_contacts, publish_contact
from tequio.people.models import Post
from tequio.training.certificates.actions import issue_certificates
from tequio.training.certificates.exports import write_certificate
from tequio.training.library.actions import save_material
from tequio.training.queries import workshops_of


def tell_certificates(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Issue theirs to the invented people who came to a workshop, and perhaps publish one for visitors to verify."""
    workshop = workshops_of(plan.jurisdiction, who["actor"]).get(gathering__title=told["workshop"])
    signer = _find_signer(told["signer"], who)
    first, *_rest = issue_certificates(workshop=workshop, signers=[signer], **who)
    if "sample" in told:
        values = told["sample"] | {"upload": SimpleUploadedFile("constancia.pdf", write_certificate(first))}
        save_material(jurisdiction=plan.jurisdiction, values=values | {"publish": True}, workshop=workshop, **who)


def _find_signer(told: Mapping[str, str], who: Mapping[str, Any]) -> Post:
    own = who["actor"].office.institution
    post = Post.objects.listed().filter(institution=own, title=told["title"]).first()
    post = post or add_post(institution=own, unit="", title=told["title"], **who)
    (name,) = keep_contacts(post=post, contacts=[("name", told["name"])], **who)
    publish_contact(contact=name, is_public=True, **who)
    return post


TELLERS = {"workshop_certificates": tell_certificates}
