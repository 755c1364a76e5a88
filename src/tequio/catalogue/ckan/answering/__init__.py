"""The actions. Each takes what was sent and the place, or None for the whole site, and returns its `result`."""
