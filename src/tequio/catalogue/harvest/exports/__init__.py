"""The catalogue in the standards that harvesters, search engines and feed readers speak."""
