"""The pages of pilots: what they show, and their forms."""
