"""Plans that follow no official form: headings, labelled lines, lists and tables, read as plain commitments."""
