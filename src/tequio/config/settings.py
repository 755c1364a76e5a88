"""Django's settings. The environment is read here and nowhere else."""

from __future__ import annotations

import os
import sys
import tempfile
from pathlib import Path
from typing import Any

from csp.constants import NONE, SELF
from django.utils.translation import gettext_lazy as _

from tequio.config.given import database, files, hosts, kept, logs, mail
from tequio.config.given.trouble import read_number
from tequio.config.languages import folders
from tequio.config.rooms import ROOMS

PACKAGE = Path(__file__).resolve().parent.parent
# Everything that this installation keeps on disk: database, files, secret, collected static files.
TESTING = "pytest" in sys.modules
# Tests never touch a real installation, and each process of theirs has a folder of its own.
HOME = Path(tempfile.mkdtemp(prefix="tequio-test-") if TESTING else os.environ.get("TEQUIO_HOME", "var")).resolve()
for _name, _value in kept.read_settings(HOME).items():
    os.environ.setdefault(_name, _value)
IS_DEMO = os.environ.get("TEQUIO_DEMO") == "1"


def _old_secret_keys() -> list[str]:
    """Return the keys that came before this one: they open what they closed, and close nothing."""
    kept = HOME / "secret.old"
    given = os.environ.get("TEQUIO_SECRET_KEY_FALLBACKS", "")
    return [*given.split(), *(kept.read_text().split() if kept.exists() else [])]


# Nothing is made by reading the settings: a home without a key is begun by `tequio init` and its like.
SECRET_KEY = os.environ.get("TEQUIO_SECRET_KEY") or (kept.make_secret if TESTING else kept.read_secret)(HOME)
SECRET_KEY_FALLBACKS = _old_secret_keys()
IS_SECRET_KEY_GIVEN = bool(os.environ.get("TEQUIO_SECRET_KEY"))  # the file `secret` then says nothing
DEBUG = os.environ.get("TEQUIO_DEBUG") == "1"
GIVEN_URL = os.environ.get("TEQUIO_BASE_URL", "").strip()
BASE_URL = hosts.read_site(GIVEN_URL)
ALLOWED_HOSTS = hosts.list_hosts(BASE_URL, os.environ.get("TEQUIO_HOSTS", ""))
CSRF_TRUSTED_ORIGINS = [BASE_URL] if BASE_URL.startswith("https://") else []
if BASE_URL.startswith("https://"):
    SECURE_PROXY_SSL_HEADER = ("HTTP_X_FORWARDED_PROTO", "https")
    SESSION_COOKIE_SECURE = CSRF_COOKIE_SECURE = True
    SECURE_HSTS_SECONDS = 31_536_000
# How many proxies stand in front and say whom they speak for: without it, all visitors would share one rate limit.
ALLAUTH_TRUSTED_PROXY_COUNT = read_number(
    "TEQUIO_PROXIES", os.environ.get("TEQUIO_PROXIES", "1" if BASE_URL.startswith("https://") else "0")
)

INSTALLED_APPS = [
    "django.contrib.auth",
    "django.contrib.sessions",
    "django.contrib.messages",
    "django.contrib.staticfiles",
    "django.contrib.humanize",
    "django.contrib.contenttypes",  # auth's permissions need it; no model of ours uses it
    "allauth",
    "allauth.account",
    "allauth.mfa",
    "allauth.socialaccount",
    "allauth.socialaccount.providers.openid_connect",
    "django_htmx",
    "django_tasks_db",
    "csp",
    "tequio.config.apps.TequioConfig",
    *(f"tequio.{room}" for room in reversed(ROOMS)),
]

MIDDLEWARE = [
    "tequio.kit.stack.reserve_stack",
    "django.middleware.security.SecurityMiddleware",
    "tequio.ark.heritage.middleware.OldHostMiddleware",
    "whitenoise.middleware.WhiteNoiseMiddleware",
    "tequio.record.middleware.PublishedFilesMiddleware",
    # Pages travel compressed; Django pads each at random, so that their length tells nothing (BREACH).
    "tequio.web.middleware.GZipPagesMiddleware",
    "tequio.catalogue.usage.middleware.UsageMiddleware",
    "tequio.catalogue.explorer.middleware.AnswersMiddleware",
    "tequio.forum.console.middleware.FollowersMiddleware",
    "tequio.web.middleware.ContentPolicyMiddleware",
    "tequio.portal.middleware.PreviewMiddleware",
    "django.contrib.sessions.middleware.SessionMiddleware",
    "tequio.web.language.LanguageMiddleware",
    "tequio.config.middleware.HostMiddleware",
    "django.middleware.common.CommonMiddleware",
    "tequio.sendings.middleware.FormOriginMiddleware",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
    "allauth.account.middleware.AccountMiddleware",
    "tequio.sendings.middleware.SendingMiddleware",
    "django.contrib.messages.middleware.MessageMiddleware",
    "django.middleware.clickjacking.XFrameOptionsMiddleware",
    "django_htmx.middleware.HtmxMiddleware",
    "tequio.web.middleware.RefusalMiddleware",
    "tequio.people.middleware.WhoAndWhereMiddleware",
    "tequio.ark.heritage.middleware.RelicMiddleware",
    "tequio.portal.middleware.FramingMiddleware",
    "tequio.portal.middleware.RecordCacheMiddleware",
    "tequio.web.middleware.ExcelMiddleware",
    "tequio.people.privacy.middleware.add_short_notice",
]

ROOT_URLCONF = "tequio.config.urls"
WSGI_APPLICATION = "tequio.config.wsgi.application"
FORM_RENDERER = "tequio.web.renderer.FormRenderer"
_LOADERS: list[Any] = [
    "django.template.loaders.filesystem.Loader",
    "django.template.loaders.app_directories.Loader",
]
TEMPLATES = [
    {
        "BACKEND": "django.template.backends.django.DjangoTemplates",
        "DIRS": [PACKAGE / "web" / "templates"],
        "OPTIONS": {
            "loaders": [("tequio.web.page.TemplateLoader", _LOADERS)],
            "builtins": [
                "tequio.web.templatetags.tequio",
                "tequio.web.templatetags.components",
                "tequio.web.templatetags.fragments",
            ],
            "context_processors": [
                "django.template.context_processors.request",
                "django.template.context_processors.i18n",
                "django.contrib.messages.context_processors.messages",
                "tequio.web.page.everywhere",
            ],
        },
    }
]

_DATABASE = os.environ.get("TEQUIO_TEST_DATABASE_URL" if TESTING else "DATABASE_URL", "")
DATABASES = {"default": database.configure_database(_DATABASE, HOME, is_test=TESTING)}

CACHES = {
    # Counters that guard doors: nothing that may be forgotten.
    "default": {"BACKEND": "tequio.web.counters.LastingCache", "LOCATION": "tequio_cache"},
    # Visitors' pages and officers' duties. Tests read a page's context and replace functions: most do without.
    "pages": {"BACKEND": "django.core.cache.backends.dummy.DummyCache" if TESTING else "tequio.kit.cache.BoundedCache"},
}
_QUEUES = ["default", "heavy", "mail", "checks", "reports"]
TASKS = {"default": {"BACKEND": "django_tasks_db.DatabaseBackend", "QUEUES": _QUEUES}}

LANGUAGE_CODE = "es-mx"
# Each further language is a folder of words in the home; what Django reads is made of them, and again where it is lost.
LANGUAGES_ROOT, WORDS_ROOT = HOME / folders.FOLDER, HOME / "words"
ADDED_LANGUAGES = folders.find_languages(LANGUAGES_ROOT)
LANGUAGES = [("es-mx", "Español"), ("en", "English"), *((one.code, one.name) for one in ADDED_LANGUAGES)]
LOCALE_PATHS = [WORDS_ROOT, PACKAGE / "locale"] if ADDED_LANGUAGES else [PACKAGE / "locale"]
FORMAT_MODULE_PATH = "tequio.config.languages.formats"
USE_THOUSAND_SEPARATOR = True
TIME_ZONE = "America/Mexico_City"
USE_TZ = True

STATIC_URL = "/static/"
STATIC_ROOT = HOME / "static"
STATICFILES_DIRS = [("tequio", PACKAGE / "web" / "css")]
STORAGES = {
    "default": {"BACKEND": "django.core.files.storage.FileSystemStorage"},
    "staticfiles": {
        "BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"
        if TESTING or DEBUG
        else "tequio.config.static.Storage"
    },
}
WHITENOISE_USE_FINDERS = WHITENOISE_AUTOREFRESH = TESTING or DEBUG
WHITENOISE_SKIP_COMPRESS_EXTENSIONS = ["map"]
MEDIA_ROOT = HOME / "media"  # nothing is served from here: files/ serves what it has checked
FILES_ROOT, FILES_BUCKET = files.read_place(os.environ, HOME)
COPIES_ROOT = HOME / "copies"  # what is made of stored datasets, and made again where it is lost
BACKUPS_ROOT = Path(os.environ.get("TEQUIO_BACKUPS", HOME / "backups"))
# The public record's files, which anybody may copy; its private keys; and the log's name, fixed when it is opened:
# it stays closed while the name is empty.
LOG_ROOT = Path(os.environ.get("TEQUIO_LOG_ROOT", HOME / "log"))
KEYS_ROOT = Path(os.environ.get("TEQUIO_KEYS", HOME / "keys"))
TRUST_ROOT = HOME / "trust"  # certificates of the authorities whose signatures in a PDF this site vouches for
LOG_ORIGIN = os.environ.get("TEQUIO_LOG_ORIGIN") or hosts.name_log(BASE_URL, is_trial=IS_DEMO or TESTING)
FILES_LIMIT = read_number("TEQUIO_FILES_LIMIT_MB", os.environ.get("TEQUIO_FILES_LIMIT_MB", "25"), least=1) * 1024 * 1024
# Threads of each web process, as `tequio serve` tells them: long downloads leave one of them to the pages.
WEB_THREADS = read_number("GRANIAN_BLOCKING_THREADS", os.environ.get("GRANIAN_BLOCKING_THREADS", "4"), least=1)
BODY_LIMIT = 4 * FILES_LIMIT  # a request that is longer is refused unread, and its connection closed
DATA_UPLOAD_MAX_MEMORY_SIZE = 5 * 1024 * 1024
DATA_UPLOAD_MAX_NUMBER_FIELDS = 5000
DATA_UPLOAD_MAX_NUMBER_FILES = 1000  # a page of many milestones has a place for each piece that they lack
FILE_UPLOAD_TEMP_DIR = FILES_ROOT / "tmp"
FILE_UPLOAD_HANDLERS = [
    "django.core.files.uploadhandler.MemoryFileUploadHandler",
    "tequio.files.adapters.UploadHandler",
]

AUTH_USER_MODEL = "people.User"
AUTHENTICATION_BACKENDS = ["allauth.account.auth_backends.AuthenticationBackend"]
LOGIN_REDIRECT_URL = "portal:desk"
LOGIN_URL = "account_login"
LOGOUT_REDIRECT_URL = "portal:home"
AUTH_PASSWORD_VALIDATORS = [
    {"NAME": "django.contrib.auth.password_validation.UserAttributeSimilarityValidator"},
    {"NAME": "django.contrib.auth.password_validation.MinimumLengthValidator", "OPTIONS": {"min_length": 12}},
    {"NAME": "django.contrib.auth.password_validation.CommonPasswordValidator"},
]
ACCOUNT_USER_DISPLAY = "tequio.people.adapters.display"
ACCOUNT_ADAPTER = "tequio.people.adapters.AccountAdapter"
ACCOUNT_FORMS = {"login": "tequio.people.forms.entering.LoginForm"}
ACCOUNT_LOGIN_METHODS = {"email"}
ACCOUNT_SIGNUP_FIELDS = ["email*", "password1*", "password2*"]
ACCOUNT_USER_MODEL_USERNAME_FIELD = None
ACCOUNT_EMAIL_VERIFICATION = "mandatory"
ACCOUNT_PREVENT_ENUMERATION = True
ACCOUNT_LOGOUT_ON_GET = False
ACCOUNT_REAUTHENTICATION_METHODS = ["password", "mfa"]  # never a code by mail, which allauth would offer
ACCOUNT_SESSION_REMEMBER = True
MFA_SUPPORTED_TYPES = ["totp", "webauthn", "recovery_codes"]
MFA_PASSKEY_LOGIN_ENABLED = True
MFA_WEBAUTHN_ALLOW_INSECURE_ORIGIN = not BASE_URL.startswith("https://")  # localhost is allowed by browsers themselves
MFA_ADAPTER = "tequio.people.adapters.MFAAdapter"
MFA_FORMS = {
    "authenticate": "tequio.people.forms.entering.SecondStepForm",
    "add_webauthn": "tequio.people.forms.entering.AddKeyForm",
    "edit_webauthn": "tequio.people.forms.entering.RenameKeyForm",
}
# An institution's own identity (OpenID Connect): it only opens accounts that exist, by an address proven on both sides.
OIDC_URL = os.environ.get("TEQUIO_OIDC_URL", "").rstrip("/")
SOCIALACCOUNT_ADAPTER = "tequio.people.adapters.SocialAdapter"
SOCIALACCOUNT_LOGIN_ON_GET, SOCIALACCOUNT_STORE_TOKENS = False, False
SOCIALACCOUNT_EMAIL_AUTHENTICATION = SOCIALACCOUNT_EMAIL_AUTHENTICATION_AUTO_CONNECT = True
_OIDC_APP = {
    "provider_id": "institucion",
    "name": os.environ.get("TEQUIO_OIDC_NAME", "OpenID Connect"),
    "client_id": os.environ.get("TEQUIO_OIDC_CLIENT", ""),
    "secret": os.environ.get("TEQUIO_OIDC_SECRET", ""),
    "settings": {"server_url": OIDC_URL, "oauth_pkce_enabled": True},
}
SOCIALACCOUNT_PROVIDERS = {"openid_connect": {"APPS": [_OIDC_APP] if OIDC_URL else []}}
MFA_TOTP_ISSUER = "Tequio"
# All that a child process inherits which reads other sites: no secret.
_BARE = ("PYTHONPATH", "LD_LIBRARY_PATH", "SSL_CERT_FILE", "SSL_CERT_DIR", "TMPDIR")
BARE_ENVIRONMENT = {name: os.environ[name] for name in _BARE if name in os.environ}
# Decision 0044. The addresses of the demo and of the tests are invented: nobody is asked for them.
COPIES_LINKS = os.environ.get("TEQUIO_COPY_LINKS", "0" if IS_DEMO or TESTING else "1") != "0"
# Coordination must use a second factor. The demo's passwords are printed on a screen, so there it may be skipped.
SECOND_FACTOR_REQUIRED = not IS_DEMO and os.environ.get("TEQUIO_SECOND_FACTOR") != "0"

EMAIL_URL = os.environ.get("TEQUIO_EMAIL_URL", "console:" if IS_DEMO else "")
MAILERS = {"default": mail.configure_mailer(EMAIL_URL)}
if IS_DEMO and "TEQUIO_EMAIL_URL" not in os.environ:
    MAILERS["default"]["BACKEND"] = "tequio.config.console.EmailBackend"
DEFAULT_FROM_EMAIL = os.environ.get("TEQUIO_EMAIL_FROM", "tequio@localhost")
# Where people may write to whoever runs this installation; shown on the contact page and in security.txt.
CONTACT_EMAIL = os.environ.get("TEQUIO_CONTACT", DEFAULT_FROM_EMAIL)

SECURE_CONTENT_TYPE_NOSNIFF = True
SECURE_REFERRER_POLICY = "same-origin"
SECURE_CROSS_ORIGIN_OPENER_POLICY = "same-origin"
X_FRAME_OPTIONS = "DENY"
SESSION_COOKIE_HTTPONLY = True
SESSION_COOKIE_SAMESITE = "Lax"
CSRF_FAILURE_VIEW = "tequio.web.views.csrf_failure"
SILENCED_SYSTEM_CHECKS = ["files.E001"]  # the folder of unfinished uploads is made with the first
CONTENT_SECURITY_POLICY = {
    "DIRECTIVES": {
        "default-src": [SELF],
        "script-src": [SELF],
        "style-src": [SELF],
        "img-src": [SELF, "data:"],
        "object-src": [NONE],
        "base-uri": [SELF],
        "form-action": [SELF],
        "frame-ancestors": [NONE],
    }
}
MESSAGE_STORAGE = "django.contrib.messages.storage.session.SessionStorage"

LOGGING = logs.configure_logging(os.environ.get("TEQUIO_LOG", "INFO"))
# What a collector on another machine must show to read this site's numbers; from here nobody needs it.
METRICS_TOKEN = os.environ.get("TEQUIO_METRICS_TOKEN", "")
SITE_TITLE = _("Open government")
