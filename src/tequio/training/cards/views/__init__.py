"""The pages of cards and of the gallery."""
