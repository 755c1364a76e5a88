"""Personal data in texts that are kept already: each text is searched once, and moderation decides on the finds."""
