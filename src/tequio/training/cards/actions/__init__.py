"""Every change of a card or of the gallery."""

from tequio.training.cards.actions.cards import delete_card, hand_out_cards, publish_cards, save_card
from tequio.training.cards.actions.pictures import (
    describe_picture,
    erase_picture,
    erase_picture_again,
    erase_preview,
    publish_picture,
)
