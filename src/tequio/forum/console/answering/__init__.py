"""What the pages of a session are told, and what becomes of each note."""
