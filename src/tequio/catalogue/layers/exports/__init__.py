"""What a service of layers answers."""
