"""Every zip that is read passes the one guard."""

import ast

import pytest

from tests.house.sources import nobody, own_modules, place, sample

OPENERS = {"ZipFile", "load_workbook", "unpack_archive"}


def find_unguarded(module):
    for node in module.nodes:
        if isinstance(node, ast.Call) and getattr(node.func, "attr", getattr(node.func, "id", "")) in OPENERS:
            is_written = [ast.unparse(one) for one in node.args[1:2]] == ["'w'"]
            if not is_written:
                yield place(module, node, "opens a zip: use kit.zips.GuardedZip")


def test_no_zip_is_read_without_the_guard():
    # It repacks what it has just written itself.
    writer = ("paper", "editable", "word_file")
    nobody(one for module in own_modules() if module.parts != writer for one in find_unguarded(module))


@pytest.mark.parametrize("source", ["zipfile.ZipFile(file)", "ZipFile(file, 'r')", "load_workbook(file)"])
def test_an_unguarded_reader_is_found(source):
    assert list(find_unguarded(sample(source)))
