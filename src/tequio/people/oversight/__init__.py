"""Who watches whom: the lines that a place states, and how far the rule of the second person follows them."""
