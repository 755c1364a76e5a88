"""Acts of sessions as they exist, read into drafts: what they say, on which line, and every doubt."""
