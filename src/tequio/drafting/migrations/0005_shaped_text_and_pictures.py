from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('drafting', '0004_drafts_that_were_withdrawn'),
    ]

    operations = [
        migrations.AddField(
            model_name='draft',
            name='pictures',
            field=models.JSONField(blank=True, default=dict),
        ),
        migrations.AddField(
            model_name='wording',
            name='shaped',
            field=models.TextField(blank=True, default=''),
        ),
        migrations.AlterField(
            model_name='wording',
            name='style',
            field=models.CharField(choices=[('heading', 'Heading'), ('subheading', 'Subheading'), ('minor', 'Heading of the third level'), ('text', 'Paragraph'), ('item', 'Item of a list'), ('step', 'Numbered item'), ('row', 'Row of a table'), ('exercise', 'Exercise'), ('picture', 'Picture')], default='text', max_length=12),
        ),
    ]
