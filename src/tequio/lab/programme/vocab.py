"""The limits of the programme (R129, R130). The privacy notice and docs/pilotos.md repeat them."""

from __future__ import annotations

from datetime import timedelta

WEEK = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")  # the columns of a space
SHORTEST_BOOKING = timedelta(minutes=30)
BOOK_AHEAD = timedelta(days=90)
MOST_BOOKINGS = 5  # still to come, of one account in one place
KEEP_BOOKING = timedelta(days=30)  # after its end

MOST_MEMBERS = 50  # of one team; and as many requests
MOST_REQUESTS_PER_DAY = 10  # of one account: each writes to a team
INVITATION_LASTS = timedelta(days=14)
KEEP_REQUEST = timedelta(days=60)
KEEP_MEMBER = timedelta(days=730)  # after they last saved their data, unless they chose to be credited
LONGEST_NAME, LONGEST_NOTE, LONGEST_LINK = 80, 500, 500
PER_PAGE = 25
NEWEST = 6  # teams and mentors on the site of a programme
