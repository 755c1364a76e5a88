"""Vector tiles: what each holds (`pyramid`), how shapes are cut (`clipping`), its bytes (`mvt`), and their TileJSON."""
