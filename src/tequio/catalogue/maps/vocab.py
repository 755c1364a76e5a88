"""The limits of maps. Past them a map is thinned out; its files always have every place."""

MOST_PLACES = 200_000  # rows of a version that are all drawn
MOST_SHAPE_BYTES = 50_000_000  # of the CSV of a version whose lines or areas are drawn from all their corners
SAMPLE_PLACES, SAMPLE_CORNERS = 50_000, 300_000  # of the drawing of a larger one
MOST_MOVING_BYTES = 15_000_000  # of a CSV whose GeoJSON a browser bears whole; our own map reads tiles
TONES = 5
LISTED = 25  # rows of the table beside a map
AT_ONCE = 300_000  # bytes of the CSV of a version that is drawn for each request; a larger one is drawn once
MOST_GLANCED = 5_000_000  # bytes of the CSV of a version that is drawn on the page of its dataset
ROW_NUMBERS = {"fid", "ogc_fid", "gid", "objectid"}  # columns that a GIS adds: they give the tones only when asked
NO_AMOUNT = "-"  # in an address: all places in one tone

TILE_LAYER = "datos"  # the name of the one layer of a tile: a style goes on working with the next version
DEEPEST = 18  # the last zoom of tiles
TILE_PLACES, TILE_CELL_BYTES, TILE_CORNERS = 20_000, 4_000_000, 500_000  # the most that a tile is made of
DEEPEST_ROOM = 5  # so many times as much at the last zoom, whose tiles are 150 metres wide at most
