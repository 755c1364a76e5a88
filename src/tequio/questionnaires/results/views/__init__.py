"""The pages and files of results."""
