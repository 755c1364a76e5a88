"""Stories: Markdown whose numbers, tables, charts and maps are answers of pinned versions."""
