"""Totals among the rows of a table: how they are found, and how those that stay are marked."""
