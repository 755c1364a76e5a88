"""Which institutions and posts a directory holds, and what each change of them leaves."""

from functools import partial
from unittest.mock import Mock

from tequio.kit.canonical import hash_text
from tequio.people import actions, forms, lists, names, queries
from tequio.people.models import Merge, Post
from tequio.people.queries.findable import findable_directory
from tequio.people.tests.facts import stated, traced
from tequio.people.tests.rows import clone, day, listed, put, reread, saved, stored
from tests.refusals import denied, refused


def test_a_directory_has_the_current_posts_of_its_place_and_the_unlisted_for_its_keepers(world, other, here):
    post, culture = world.post, world.institutions.culture
    first = clone(post, institution=world.institutions.monitoring, title="Enlace", aliases=["Vínculo"], ends_on=day())
    private = [
        clone(post, title="Zona", is_listed=False),
        clone(post, institution=clone(culture, name="Taller", is_listed=False)),
    ]
    clone(post, title="Unido", merged_into=post)
    clone(post, institution=clone(culture, name="Unida", merged_into=culture))
    find = partial(queries.directory_of, world.jurisdiction, is_internal=False, on=day())
    assert find() == find(sort="post")[::-1] == find(on=day(1), shows_past=True) == [first, post]
    assert find(sector="academia") == find(text="vinculo observatorio") == [first]
    assert set(lists.DIRECTORY.rows()) == {first, post, other.post}
    assert set(queries.resolve_urns(one.urn for one in (post, *private))) == {post.urn}
    exported = actions.export_contacts(**here)
    assert (exported, traced(world.jurisdiction, "people.contacts-exported", "rows")) == ([first, post, *private], [4])
    assert [listed(lists.DIRECTORY, rows[1], "phones") for rows in (exported, find())] == [["81 0000 0000"], []]
    with denied("Only the coordination"):
        actions.export_contacts(**here | {"actor": world.liaison})
    phone = put(post.contacts.get(kind="phone"), is_public=True, ends_on=day())
    posts = partial(queries.posts_of, culture, public_only=True)
    assert [posts(on=day(n)).get().shown_contacts for n in (0, 1)] == [[phone], []]
    assert list(posts(is_internal=True)) == [post, private[0]]


def test_merged_ended_and_unlisted_institutions_are_offered_only_where_they_serve(world, other, client_of):
    place, culture, usual = (
        world.jurisdiction,
        put(world.institutions.culture, is_obliged=True),
        set(vars(world.institutions).values()),
    )
    merged, ended = (
        clone(culture, name="Unida", merged_into=culture),
        clone(culture, name="Extinta", short_name="EX", ended_on=day()),
    )
    unlisted = clone(culture, name="Taller", is_listed=False)
    assert set(lists.INSTITUTIONS.find(place)) == set(queries.institutions_of(place)) == usual | {ended}
    assert list(lists.OBLIGED.find(place)) == [culture]
    assert queries.institutions_of(place, sector="academia") == [world.institutions.monitoring]
    for form in (forms.InviteForm, forms.AllyForm):
        assert set(form(jurisdiction=place).institutions.values()) == usual | {unlisted}
    clone(world.post, title="Unido", merged_into=world.post)
    assert list(forms.AllyForm(jurisdiction=place).posts.values()) == [world.post]
    assert [set(queries.merge_choices_of(one)) for one in (culture, ended)] == [set(), usual]
    assert [one.title for one in findable_directory().read(one.urn for one in (merged, ended, unlisted))] == [
        "Extinta (EX)"
    ]
    assert set(findable_directory().under(place.urn)) == {one.urn for one in (*usual, merged, ended)}
    clone(world.post, institution=ended)
    known = queries.InstitutionNames(place)
    assert known.titles == sorted(one.name for one in (*usual, ended, unlisted))
    assert known.suggestions == [*sorted(one.name for one in (*usual, unlisted)), str(world.post)]
    assert (known.find("unida"), known.find_alike("Unida")) == (culture, [])
    assert queries.place_called(place.urn) == place
    assert client_of(other.coordination).get(unlisted.get_absolute_url()).status_code == 404


def test_each_change_of_a_name_is_kept_stated_once_and_told_to_the_rooms_above(here, by, monkeypatch):
    monkeypatch.setattr(queries.linkers, "_fillers", [link := Mock()])
    said = {
        "name": "Archivo",
        "short_name": "AG",
        "sector": "autonomous",
        "branch": "judicial",
        "is_obliged": True,
        "aliases": ["Acervo"],
    }
    made = actions.add_institution(**said, is_listed=False, **here)
    assert stored(made, said) == said
    actions.change_institution(institution=made, **said | {"sector": "media"}, **by)
    actions.list_institution(institution=made, **by)
    assert stated("people.institution-added", "institution", "title", "sector")[-1] == (made.urn, "Archivo", "media")
    for _twice in range(2):
        actions.change_institution(institution=made, **said | {"name": "ARCHIVO", "is_obliged": False}, **by)
    assert stated("people.institution-changed", "title", "title_before", "sector") == [
        ("ARCHIVO", "Archivo", "autonomous")
    ]
    actions.keep_alias(institution=made, alias="Fondo", **by)
    assert (saved(made, "is_obliged", "aliases"), link.call_count) == ((False, ["Acervo", "Fondo"]), 5)
    put(made, is_listed=False)
    actions.add_institution(name="Archivo", sector="media", **here)
    assert saved(made, "is_listed", "aliases") == (True, ["AG", "Acervo", "Fondo"])


def test_a_post_and_its_contacts_are_corrected_on_their_pages(world, client_of):
    chief, post, phone = (
        client_of(world.coordination),
        world.post,
        put(world.post.contacts.get(kind="phone"), is_public=True),
    )
    for first in (day(), day(-1)):
        chief.post(
            f"/nl/puestos/{post.public_id}/editar/",
            {"level": "Mando", "starts_on": first, "ends_on": day(), "aliases": "Titular\n\nTitular"},
        )
        assert saved(post, "level", "starts_on", "ends_on", "aliases") == ("Mando", first, day(), ["Titular"])
    assert listed(lists.DIRECTORY, reread(post), "since", "until") == (day(-1), day())
    chief.post(f"/nl/contactos/{phone.pk}/termina/", {"ends_on": day(1)})
    chief.post(f"/nl/contactos/{phone.pk}/publicar/", {"is_public": "0"})
    assert saved(phone, "ends_on", "is_public") == (day(1), False)
    assert traced(post, "people.contacts-kept", "added", "kinds") == [(3, ["email", "name", "phone"])]
    assert forms.ContactForm({"kind": "phone", "value": "81"}).is_valid()
    assert "Persona de Prueba" in chief.post("/nl/directorio/interno/").text


def test_a_liaison_or_a_public_ally_makes_its_institution_public(world, by):
    _, culture, second, third, _ = (put(one, is_listed=False) for one in vars(world.institutions).values())
    for _twice in range(2):
        named = actions.name_transparency_liaison(institution=culture, post=world.post, **by)
    assert stated("people.transparency-liaison-named", "institution", "post") == [(culture.urn, world.post.urn)]
    assert listed(lists.INSTITUTIONS, reread(named), "is_listed", "transparency_post") == (True, world.post.urn)
    said = {"institution": second, "unit": "Archivo", "shares": "Fondos", "interest": "low", "note": "Llamar"}
    ally = actions.keep_ally(**said, **by)
    assert (stored(ally, said), saved(second, "is_listed"), queries.resolve_urns([ally.urn])) == (said, False, {})
    for _twice in range(2):
        actions.publish_ally(ally=ally, is_public=True, **by)
    for unit in ("Archivo", ""):
        actions.keep_ally(ally=ally, **said | {"institution": third, "unit": unit}, **by)
    assert [saved(one, "is_listed") for one in (second, third)] == [True, True]
    assert stated("people.ally-listed", "institution", "unit_sha256") == [
        (second.urn, hash_text("Archivo")),
        (third.urn, hash_text("Archivo")),
        (third.urn, None),
    ]


def test_a_removal_takes_its_own_posts_and_is_stated_only_of_what_was_public(world, by):
    public, private = (
        clone(world.institutions.culture, name=name, is_listed=is_listed)
        for name, is_listed in (("Archivo", True), ("Taller", False))
    )
    post = clone(world.post, institution=public)
    clone(post, title="Unido", merged_into=post)
    put(public, transparency_post=post)
    for gone in (clone(post, institution=private), clone(post, title="Otro", is_listed=False)):
        actions.remove_post(post=gone, **by)
        assert reread(gone) is None
    for gone in (public, private):
        actions.remove_institution(institution=gone, **by)
        assert reread(gone) is None
    assert (stated("people.institution-removed", "institution"), stated("people.post-removed")) == ([public.urn], [])
    assert Post.objects.get() == world.post


def test_parting_gives_back_only_what_the_merge_moved(world, other, by, at):
    kept = put(world.institutions.culture, aliases=["Artes"], is_obliged=False)
    merged = clone(kept, name="Casa", aliases=["ARTES"], is_obliged=True)
    post = clone(world.post, institution=merged)
    follower = clone(post, title="Unido", merged_into=post)
    clone(put(world.post.contacts.get(kind="phone"), is_public=True, ends_on=day()), post=post)
    put(world.post, is_listed=False)
    actions.merge_institutions(kept=kept, merged=merged, **by)
    assert (saved(kept, "aliases", "is_obliged"), saved(world.post, "is_listed")) == ((["Artes", "Casa"], True), True)
    assert saved(follower, "institution", "merged_into") == (merged, world.post)
    assert stated("people.institutions-merged", "kept", "merged", "merged_title") == [(kept.urn, merged.urn, "Casa")]
    assert not queries.merges_of(other.jurisdiction)
    actions.part_institutions(merge=queries.merges_of(world.jurisdiction).get(), **by)
    assert (saved(kept, "aliases"), saved(post, "merged_into"), saved(follower, "merged_into")) == (
        ["Artes"],
        None,
        post,
    )
    assert list(post.contacts.values_list("kind", "is_public", "ends_on")) == [("phone", True, day())]
    assert saved(kept, "is_obliged") is False
    assert stated("people.institutions-parted", "kept", "merged") == [(kept.urn, merged.urn)]
    assert not queries.merges_of(world.jurisdiction)


def test_what_ended_or_was_merged_into_a_third_is_neither_merged_nor_parted(world, by):
    bodies = [clone(world.institutions.culture, name=one) for one in "ABC"]
    posts = [clone(world.post, title=one) for one in "ABC"]
    ended = clone(bodies[0], name="D", ended_on=day())
    for kept, merged in ((ended, bodies[0]), (bodies[0], ended)):
        with refused("public succession", "merged"):
            actions.merge_institutions(kept=kept, merged=merged, **by)
    for merge, part, (first, second, third) in (
        (actions.merge_institutions, actions.part_institutions, bodies),
        (actions.merge_posts, actions.part_posts, posts),
    ):
        with refused("Choose another", "merged"):
            merge(kept=first, merged=first, **by)
        merge(kept=second, merged=first, **by)
        with refused("already merged", "merged"):
            merge(kept=first, merged=third, **by)
        merge(kept=third, merged=second, **by)
        with refused("merged into a third"):
            part(merge=Merge.objects.all()[1], **by)
        part(merge=Merge.objects.first(), **by)
        assert Merge.objects.first().undone_at == by["at"]
    actions.merge_institutions(kept=ended, merged=put(bodies[2], is_listed=False), **by)
    assert actions.part_institutions(merge=Merge.objects.first(), **by) == bodies[2]


def test_only_current_names_of_one_place_or_institution_are_suggested_as_one(world, other):
    culture = world.institutions.culture
    short, post = clone(culture, name="Cultura"), clone(world.post, title="Direcciones")
    clone(culture, name="Sría. de Cultura", merged_into=culture)
    clone(culture, name="Secretaría de Culturas", ended_on=day())
    clone(post, title="Dirección.", merged_into=post)
    clone(post, institution=short)
    assert [
        (one.kept, one.merged, one.is_post, one.is_likely) for one in queries.suggestions_of(world.jurisdiction)
    ] == [(culture, short, False, True), (world.post, post, True, False)]


def test_a_post_is_read_beside_its_institution(world, other):
    culture = put(world.institutions.culture, short_name="Cultura")
    put(world.post, aliases=["Cifras"])
    known = queries.InstitutionNames(world.jurisdiction)
    for name in (
        "Jefa de Archivo, Cultura",
        "Cultura (Jefa de Archivo)",
        "Jefa de Archivo de la Secretaría de Cultura",
    ):
        assert known.split_post(name) == ("Jefa de Archivo", culture)
    assert (known.split_post("Cifras - Cultura"), known.find_posts("direccion")) == (("Cifras", culture), [world.post])
    assert known.split_post("Cifras, Observatorio del Plan") is None
    for name in (
        "Regidora de Cultura",
        "Observatorio del Plan, Cultura",
        "Juana Pérez Domínguez, Cultura",
        "Museos de la Secretaría de Cultura",
    ):
        assert known.split_name(name) == []


def test_names_tell_a_shortening_a_post_and_a_person():
    assert names.is_shortened("Dir. de Obras", "Dirección de Obras")
    assert not names.is_shortened("Ayuntamiento", "Secretaría del Ayuntamiento")
    assert not names.is_shortened("Obras", "Obras Públicas")
    assert (names.likeness("Agua y Drenaje", "Drenaje y Agua"), names.likeness("de", "la")) == (1, 0)
    assert names.key("Lic. Comisionada", is_titled=True) == "comisionada"
    assert [
        names.names_post(one) for one in ("Jefa de Archivo", "Jefatura de Archivo", "Contralora Vecinal, A.C.")
    ] == [True, False, False]
    assert names.names_person("Secretaría de Cultura (Juana Pérez Domínguez)")
    assert not names.names_person("Hospital Dr. Juan Pérez Domínguez")
