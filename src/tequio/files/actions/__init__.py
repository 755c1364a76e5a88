"""Everything that happens to a file."""

from tequio.files.actions.blackout import draw_boxes, keep_hints, publish_blackout
from tequio.files.actions.keeping import (
    decide_sharing,
    drop_bytes,
    forget_file,
    hold_bytes,
    hold_upload,
    keep_bytes,
    keep_file,
    keep_screening,
    renew_copy,
    reopen_sharing,
    review_scans,
)
from tequio.files.actions.pictures import keep_picture
