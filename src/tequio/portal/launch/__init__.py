"""The guided launch: from the drafts of a plan to its first public page."""
