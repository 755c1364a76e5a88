"""Addresses of the words that changed."""

from __future__ import annotations

from django.urls import path

from tequio.people.terms import views

urlpatterns = [
    path("<slug:jurisdiction>/palabras/", views.show_terms, name="terms"),
    path("<slug:jurisdiction>/palabras/<slug:term>/", views.set_term_day, name="set_term_day"),
]
