from django.db import migrations, models

STATES = [('draft', 'Draft'), ('published', 'Published'), ('withdrawn', 'Withdrawn')]


def name_states(apps, schema_editor):
    cycles, materials = (apps.get_model('training', name).objects for name in ('Cycle', 'Material'))
    if not (cycles.exists() or materials.exists()):  # a new database is built without the former columns
        return
    # Each row once: PostgreSQL alters no table in which a row was written twice by the same transaction.
    cycles.filter(is_public=True).update(state='published')
    public = materials.filter(is_public=True)
    public.filter(is_withdrawn=False).update(state='published')
    public.filter(is_withdrawn=True).update(state='withdrawn')


class Migration(migrations.Migration):

    dependencies = [('training', '0001_initial')]

    operations = [
        migrations.AddField('cycle', 'state', models.CharField(choices=STATES, default='draft', max_length=10)),
        migrations.AddField('material', 'state', models.CharField(choices=STATES, default='draft', max_length=10)),
        migrations.RunPython(name_states),
        migrations.RemoveField('cycle', 'is_public'),
        migrations.RemoveField('material', 'is_public'),
        migrations.RemoveField('material', 'is_withdrawn'),
    ]
