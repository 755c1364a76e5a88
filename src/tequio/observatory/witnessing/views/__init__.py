"""Pages for people, and the doors that partners and monitors use."""
