"""The pages of scoring: the sealed round, and what follows it."""
