"""Import contracts for what stands inside a room: its steps, and the subjects into which a large one is cut."""

from __future__ import annotations

from grimp import ImportGraph
from importlinter.contracts.layers import Layer, LayersContract, ModuleTail
from importlinter.domain.contract import ContractCheck
from importlinter.domain.imports import ModuleExpression

from tests.house.sources import subjects

# The steps in which a room sums up its subjects; of its own steps, no other may know them.
SUMS = frozenset({"urls", "cli", "api", "reactions", "slots", "menu", "personal", "demo"})


class Staircase(LayersContract):
    """Layers whose containers are the folders with an `apps.py`, and their subjects: a new one is held at once."""

    type_name = "staircase"

    def check(self, graph: ImportGraph, verbose: bool) -> ContractCheck:
        """Find the rooms and the subjects, and check each."""
        rooms = {one for one in graph.find_children("tequio") if f"{one}.apps" in graph.modules} - {"tequio.config"}
        self.subjects = {f"tequio.{room}.{one}" for room, found in subjects().items() for one in found}
        self.containers = [ModuleExpression(one) for one in sorted(rooms | self.subjects)]
        return super().check(graph, verbose)

    def _get_undeclared_modules(self, graph: ImportGraph, containers: set[str]) -> set[str]:
        return super()._get_undeclared_modules(graph, containers) - self.subjects


class Subjects(LayersContract):
    """Layers of the subjects of one room: they stand upon its own steps, and only its sums stand upon them."""

    type_name = "subjects"

    def check(self, graph: ImportGraph, verbose: bool) -> ContractCheck:
        """Lay the room's own steps around its subjects, and check."""
        for one in graph.modules:
            if ".tests" in one:  # their worlds tell of all subjects at once
                graph.remove_module(one)
        (room,) = self.containers
        named = {tail.name for layer in self.layers for tail in layer.module_tails}
        own = {one.rpartition(".")[2] for one in graph.find_children(room.expression)} - named
        above, below = ({ModuleTail(one) for one in found} for found in (own & SUMS, own - SUMS))
        self.layers = [Layer(above), *self.layers, Layer(below, is_independent=False)]
        return super().check(graph, verbose)
