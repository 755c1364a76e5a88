"""Every paper has a letterhead."""

import ast

import pytest

from tests.house.sources import nobody, own_modules, place, sample


def find_bare(module):
    """Yield each paper that is made without a letterhead."""
    imported = {
        one.name
        for node in module.nodes
        if isinstance(node, ast.ImportFrom) and node.module in ("tequio.paper.writing", "tequio.paper.diploma")
        for one in node.names
    }
    for node in module.nodes:
        called = ast.unparse(node.func) if isinstance(node, ast.Call) else ""
        is_paper = called == "writing.Paper" or called in imported & {"Paper", "Diploma"}
        if is_paper and "letterhead" not in {one.arg for one in node.keywords}:
            yield place(module, node, "makes a paper without a letterhead: use people.queries.make_letterhead")


def test_no_paper_lacks_one():
    # The demo's samples stand for what somebody else wrote, and `paper` only sets what it is given.
    nobody(one for module in own_modules() if not {"demo", "paper"} & set(module.parts) for one in find_bare(module))


@pytest.mark.parametrize("source", ["writing.Paper('a')", "from tequio.paper.writing import Paper\nPaper('a')"])
def test_a_bare_paper_is_found(source):
    assert list(find_bare(sample(source)))
