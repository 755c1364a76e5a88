"""Reading the layers of others' servers. Nothing that they say is trusted."""
