"""Going on from an ark, and erasing what came in it."""

from tequio.ark.heritage.actions.continuing import continue_ark, erase_relic, repeat_erasure
