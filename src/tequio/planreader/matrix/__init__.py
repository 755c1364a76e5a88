"""A plan in a spreadsheet: one row for each activity, or for each commitment."""
