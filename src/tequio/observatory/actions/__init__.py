"""What the actions of all subjects share."""
