"""Addresses of letters."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.formalities.correspondence.lists import LETTERS
from tequio.formalities.correspondence.views import filing, issuing, reading
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

_ALL = r"^(?P<jurisdiction>[-\w]+)/oficios"
_ONE = rf"{_ALL}/(?P<public_id>{PUBLIC_ID})"
_NOTE, _TEMPLATE = rf"(?P<note_id>{PUBLIC_ID})", rf"{_ALL}/plantillas/(?P<template_id>[a-z0-9]+)"

urlpatterns: list[URLPattern] = [
    *addresses_of(LETTERS),
    re_path(rf"{_ALL}/oficialia/$", reading.show_register, name="register"),
    re_path(rf"{_ALL}/oficialia\.(?P<form>csv|json|xlsx)$", reading.show_register, name="register_file"),
    re_path(rf"{_ALL}/registrar/$", filing.register_letter, name="register_letter"),
    re_path(rf"{_ALL}/plantillas/$", issuing.show_stationery, name="stationery"),
    re_path(rf"{_ALL}/nueva-plantilla/$", issuing.save_template, name="add_template"),
    re_path(rf"{_TEMPLATE}/editar/$", issuing.save_template, name="change_template"),
    re_path(rf"{_TEMPLATE}/eliminar/$", issuing.TEMPLATE_PAGES.delete, name="delete_template"),
    re_path(rf"{_TEMPLATE}/redactar/$", issuing.draft_letter, name="fill_template"),
    re_path(rf"{_ALL}/redactar/$", issuing.draft_letter, name="draft_letter"),
    re_path(rf"{_ALL}/folios/nuevo/$", issuing.save_unit, name="add_unit"),
    re_path(rf"{_ALL}/folios/(?P<public_id>{PUBLIC_ID})/$", issuing.save_unit, name="change_unit"),
    re_path(rf"{_ONE}/$", reading.show_letter, name="letter"),
    re_path(rf"{_ONE}\.(?P<shape>json|pdf|docx)$", reading.download_letter, name="letter_file"),
    re_path(rf"{_ONE}/acuse\.pdf$", reading.download_stamped_copy, name="stamped_copy"),
    re_path(rf"{_ONE}/corregir/$", filing.change_letter, name="change_letter"),
    re_path(rf"{_ONE}/sellar/$", filing.stamp_letter, name="stamp_letter"),
    re_path(rf"{_ONE}/sellar/{_NOTE}/$", filing.stamp_letter, name="correct_stamp"),
    re_path(rf"{_ONE}/turnar/$", filing.route_letter, name="route_letter"),
    re_path(rf"{_ONE}/turnar/{_NOTE}/$", filing.route_letter, name="correct_routing"),
    re_path(rf"{_ONE}/anular/{_NOTE}/$", filing.strike_note, name="strike_note"),
    re_path(rf"{_ONE}/atender/{_NOTE}/$", filing.settle_routing, name="settle_routing"),
    re_path(rf"{_ONE}/escaneo/$", filing.attach_file, {"is_scan": True}, name="scan_letter"),
    re_path(rf"{_ONE}/anexar/$", filing.attach_file, name="annex_letter"),
    re_path(rf"{_ONE}/quitar/(?P<file_id>{PUBLIC_ID})/$", filing.remove_file, name="remove_letter_file"),
    re_path(rf"{_ONE}/publicar/$", reading.PAGES.publish, name="publish_letter"),
    re_path(rf"{_ONE}/retirar/$", reading.PAGES.withdraw, name="withdraw_letter"),
    re_path(rf"{_ONE}/cancelar/$", filing.void_letter, name="void_letter"),
    re_path(rf"{_ONE}/emitir/(?P<revision>[0-9]{{1,9}})/$", issuing.issue_letter, name="issue_letter"),
    re_path(rf"{_ONE}/a-firma/$", issuing.request_signature, name="sign_letter"),
    re_path(rf"{_ONE}/eliminar/$", reading.PAGES.delete, name="delete_letter"),
]
