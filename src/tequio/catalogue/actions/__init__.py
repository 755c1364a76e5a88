"""Every change of datasets and their versions."""

from tequio.catalogue.actions.datasets import (
    WORKFLOW,
    change_dataset,
    draft_dataset,
    pass_on_dataset,
    set_catalogue_rules,
)
from tequio.catalogue.actions.keeping import keep_version
from tequio.catalogue.actions.versions import (
    describe_columns,
    discard_version,
    publish_version,
    restore_version,
    withdraw_version,
)
