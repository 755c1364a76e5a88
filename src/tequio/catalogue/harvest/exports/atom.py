"""New versions, for feed readers (RFC 4287)."""

from __future__ import annotations

from collections.abc import Iterable
from html import escape

from django.conf import settings
from django.utils.feedgenerator import Atom1Feed, Enclosure
from django.utils.translation import gettext as _

from tequio.catalogue.harvest.exports.linked import keep_writable
from tequio.catalogue.models import Version
from tequio.catalogue.vocab import MEDIA_TYPES, Shape


def write_feed(versions: Iterable[Version], *, title: str, page: str, url: str) -> bytes:
    """Write the feed at `url`, which follows a `page`; each entry brings its CSV."""
    feed = Atom1Feed(keep_writable(title), page, None, language=settings.LANGUAGE_CODE, feed_url=url, feed_guid=url)
    for version in versions:
        dataset, link = version.dataset, settings.BASE_URL + version.get_absolute_url()
        stored = [one for one in version.distributions.all() if one.shape == Shape.CSV]
        named = _("%(title)s, version %(number)s") % {"title": dataset.title, "number": version.number}
        feed.add_item(
            title=keep_writable(named),
            link=link,
            unique_id=link,
            description=escape(keep_writable(version.note or dataset.description or dataset.title)),
            author_name=keep_writable(version.author.current.name),
            categories=[dataset.get_theme_display()],
            enclosures=[Enclosure(f"{link}datos.csv", str(one.size), MEDIA_TYPES[Shape.CSV]) for one in stored],
            pubdate=version.published_at,
            updateddate=version.published_at,
        )
    return feed.writeString("utf-8").encode()
