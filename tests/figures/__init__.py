"""Every figure of every public page, worked out again from the open data by a program that knows nothing of Tequio.

A recipe (`recipes/<app>.py`) reads the API and the files, and writes the phrases that one type of page may say. Any
number left on the page is a figure that is wrong, or that nobody worked out.
"""
