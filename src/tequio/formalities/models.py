"""The tables of this room stand in its subjects."""
