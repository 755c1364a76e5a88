"""Data Packages (datapackage.org, versions 1 and 2): tables with their descriptions, read and written."""
