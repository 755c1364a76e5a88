from django.db import migrations, models


def lift_suspensions(apps, schema_editor):
    """Any of them may come from a fault of the sender."""
    apps.get_model('jobs', 'SuspendedAddress').objects.using(schema_editor.connection.alias).delete()


class Migration(migrations.Migration):

    dependencies = [
        ('jobs', '0002_suspended_addresses'),
    ]

    operations = [
        migrations.AddField(
            model_name='suspendedaddress',
            name='code',
            field=models.CharField(blank=True, default='', max_length=16),
        ),
        migrations.AddField(
            model_name='suspendedaddress',
            name='has_other_mail_left',
            field=models.BooleanField(default=False),
        ),
        migrations.AddField(
            model_name='suspendedaddress',
            name='status',
            field=models.CharField(choices=[('new', 'New'), ('doubted', 'Doubted'), ('final', 'Final')], default='final', max_length=8),
        ),
        migrations.RunPython(lift_suspensions, migrations.RunPython.noop),
    ]
