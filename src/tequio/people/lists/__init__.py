"""The lists of this room, most of them public."""

from tequio.people.lists.allies import ALLIES
from tequio.people.lists.heard import POPULATIONS
from tequio.people.lists.institutions import INSTITUTIONS, OBLIGED
from tequio.people.lists.leaders import LEADERS, WITH_CONTACTS
from tequio.people.lists.organisations import APPROACHES, ORGANISATIONS
from tequio.people.lists.posts import DIRECTORY, WITH_HOLDERS

LISTS = (INSTITUTIONS, DIRECTORY, OBLIGED, ORGANISATIONS, ALLIES, POPULATIONS)
