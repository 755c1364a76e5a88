"""Addresses of cards and of the gallery."""

from __future__ import annotations

from django.urls import re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.training.cards.views import cards, gallery
from tequio.training.vocab import WORKSHOP_ROUTE

_CARDS, _GALLERY = rf"{WORKSHOP_ROUTE}/fichas", rf"{WORKSHOP_ROUTE}/galeria"

urlpatterns = [
    re_path(rf"{_CARDS}/$", cards.show_cards, name="cards"),
    re_path(rf"{_CARDS}/nueva/$", cards.write_card, name="add_card"),
    re_path(rf"{_CARDS}/repartir/$", cards.hand_out, name="hand_out_cards"),
    re_path(rf"{_CARDS}/publicar/$", cards.publish_cards, name="publish_cards"),
    re_path(rf"{_CARDS}/(?P<card>{PUBLIC_ID})/editar/$", cards.write_card, name="edit_card"),
    re_path(rf"{_CARDS}/(?P<card>{PUBLIC_ID})/eliminar/$", cards.delete_card, name="delete_card"),
    re_path(rf"{_GALLERY}/$", gallery.show_gallery, name="gallery"),
    re_path(rf"{_GALLERY}/nueva/$", gallery.add_picture, name="add_picture"),
    re_path(rf"{_GALLERY}/(?P<picture>{PUBLIC_ID})/editar/$", gallery.describe_picture, name="describe_picture"),
    re_path(rf"{_GALLERY}/(?P<picture>{PUBLIC_ID})/retirar/$", gallery.erase_picture, name="erase_picture"),
]
