"""Verdicts as JUnit XML, which build servers show: a suite for each table, a case for each finding.

A finding that fails the check is a `failure`, a file that is refused an `error`; what else was found passes, and says
itself in `system-out`. The first case of a suite tells whether the table was read, so that a clean one counts too.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Sequence
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from tequio.kit.tongue import ENGLISH, Tongue
from tequio.tables.checked import Verdict
from tequio.tables.finding import Finding, Severity
from tequio.tables.reports import plain


def render(verdicts: Sequence[Verdict], failing: Collection[Severity], tongue: Tongue = ENGLISH) -> bytes:
    """Return the report; `failing` are the severities that fail."""
    root = Element("testsuites", name="tequio data check")
    root.extend([_make_suite(one, failing, tongue) for one in verdicts])
    _count_cases(root)
    indent(root)
    return bytes(tostring(root, encoding="utf-8", xml_declaration=True)) + b"\n"


def _make_suite(verdict: Verdict, failing: Collection[Severity], tongue: Tongue) -> Element:
    name = _xml_text(verdict.name)
    suite = Element("testsuite", name=name)
    about = {"classname": name, "file": _xml_text(str(verdict.file)), "time": "0"}
    reading = SubElement(suite, "testcase", about, name="read")
    seen = Counter[str]()
    for finding in verdict.findings:
        if verdict.refusal and finding.severity is Severity.ERROR:
            _tell_fault(reading, "error", finding, tongue)
            continue
        label = f"{finding.code}: {finding.column}" if finding.column else finding.code
        seen[label] += 1  # of two cases with one name, GitLab shows one
        label += f" ({seen[label]})" if seen[label] > 1 else ""
        case = SubElement(suite, "testcase", about, name=_xml_text(label))
        if finding.severity in failing:
            _tell_fault(case, "failure", finding, tongue)
        else:
            SubElement(case, "system-out").text = _finding_text(finding, tongue)
    _count_cases(suite)
    suite.set("skipped", "0")
    return suite


def _tell_fault(case: Element, tag: str, finding: Finding, tongue: Tongue) -> None:
    fault = SubElement(case, tag, type=finding.code, message=_xml_text(finding.say(tongue)))
    fault.text = _finding_text(finding, tongue)


def _finding_text(finding: Finding, tongue: Tongue) -> str:
    return "\n".join(map(_xml_text, plain.spell_finding(finding, tongue)))


def _count_cases(element: Element) -> None:
    for name, tag in (("tests", "testcase"), ("failures", "failure"), ("errors", "error")):
        element.set(name, str(len(element.findall(f".//{tag}"))))
    element.set("time", "0")


def _xml_text(text: str) -> str:
    """Spell out what XML 1.0 cannot hold, even escaped: controls, lone surrogates, U+FFFE and U+FFFF."""
    return "".join(
        f"\\u{ord(one):04x}" if one < " " or "\ud800" <= one <= "\udfff" or one in "\ufffe\uffff" else one
        for one in text
    )
