"""The pages of a jury: those of its convener, and those of its members and of everybody."""
