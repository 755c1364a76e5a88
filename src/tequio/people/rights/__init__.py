"""Access, rectification, cancellation and opposition: a person's data in every app, and her requests to a place."""
