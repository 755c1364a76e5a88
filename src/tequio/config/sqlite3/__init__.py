"""Django's way to SQLite, on which a connection lasts as long as its file."""
