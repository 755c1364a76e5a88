"""Every change of datasets and their versions."""

from tequio.catalogue.actions.datasets import (
    change_dataset,
    delete_dataset,
    draft_dataset,
    pass_on_dataset,
    restore_dataset,
    set_catalogue_rules,
    withdraw_dataset,
)
from tequio.catalogue.actions.keeping import keep_version
from tequio.catalogue.actions.versions import describe_columns, discard_version, publish_version, withdraw_version
