"""Addresses of a place's privacy notice."""

from __future__ import annotations

from django.urls import path

from tequio.people.privacy import views

urlpatterns = [
    path("<slug:jurisdiction>/aviso-de-privacidad/", views.show_notice, name="privacy_notice"),
    path("<slug:jurisdiction>/aviso-de-privacidad/<int:number>/", views.show_notice, name="privacy_version"),
    path("<slug:jurisdiction>/aviso-de-privacidad/publicar/", views.write_notice, name="write_privacy_notice"),
]
