"""The benchmarks run in no check: at least what they import must be there."""

import os
import subprocess
import sys

import pytest

from benchmarks.__main__ import OTHERS, ROOT


@pytest.mark.slow
def test_each_benchmark_loads_without_a_site(tmp_path):
    load = "; ".join(f"import benchmarks.{one}" for one in OTHERS.values())
    given = {name: value for name, value in os.environ.items() if not name.startswith(("DJANGO_", "TEQUIO_"))}

    done = subprocess.run([sys.executable, "-c", load], cwd=ROOT, env=given | {"TEQUIO_HOME": str(tmp_path)})

    assert done.returncode == 0
