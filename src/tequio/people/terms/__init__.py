"""Words that the law changed, and the day on which each place began to say them."""
