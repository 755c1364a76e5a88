"""What can be corrected of a line. One between other institutions, or of another kind, is another line."""

CORRECTABLE = ("starts_on", "ends_on", "source", "source_url", "is_withdrawn")
