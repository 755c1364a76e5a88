"""The pages of successions."""
