"""How quick it is: ratios against named peers, measured in the same run. `make bench` runs them."""

import secrets

# What every installation that is measured starts from: one that nobody founded has no secret key.
SETTINGS = {
    "DJANGO_SETTINGS_MODULE": "tequio.config.settings",
    "TEQUIO_SECRET_KEY": secrets.token_urlsafe(50),
    "TEQUIO_COPY_LINKS": "0",
}
