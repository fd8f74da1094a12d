"""The examples of the documents and the notebook, as a reader would run them."""

from __future__ import annotations

import ast
import doctest
import json
import os
import re
import subprocess
import sys
from functools import partial
from pathlib import Path
from typing import Any

import pandas
import pytest
from conftest import DISTRIBUTION, FLIGHTS, ROOT

import hedgerow

pytestmark = pytest.mark.long


def _run(page: Path, names: dict[str, Any]) -> int:
    """Runs the examples of a page with these variables, and returns their number."""
    flags = doctest.ELLIPSIS | doctest.NORMALIZE_WHITESPACE
    # doctest would take the end of a fenced block for output
    text = page.read_text("utf-8").replace("\n```\n", "\n\n")
    examples = doctest.DocTestParser().get_doctest(text, {}, page.name, str(page), 0)
    examples.globs = names
    failed, tried = doctest.DocTestRunner(optionflags=flags).run(examples, clear_globs=False)
    assert failed == 0
    return tried


def test_guide_and_its_reference(
    db: hedgerow.Client, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("HEDGEROW_DISTRIBUTION", str(DISTRIBUTION))
    flights = db.create_graph("flights", FLIGHTS / "flights.pg")
    routes = pandas.read_csv(FLIGHTS / "flights-airport.csv")
    flights.load(
        {"Airport": pandas.read_csv(FLIGHTS / "airports.csv")},
        {"Route": routes.set_axis(["from", "to", "flights"], axis=1)},
    )

    names: dict[str, Any] = {}
    assert _run(ROOT / "docs/how-to/clients/python.md", names) > 20
    assert _run(ROOT / "docs/reference/python-client.md", names) > 40


def test_asyncio_guide(tmp_path: Path) -> None:
    """Each program has the output that follows it, and the right types."""
    page = (ROOT / "docs/how-to/clients/asyncio.md").read_text("utf-8")
    program = tmp_path / "guide.py"
    for code, output in re.findall(r"```python\n(.*?)```\n\n```text\n(.*?)```", page, re.S):
        program.write_text(code, "utf-8")
        environment = {**os.environ, "HEDGEROW_DISTRIBUTION": str(DISTRIBUTION)}
        run = partial(subprocess.check_output, cwd=tmp_path, env=environment, text=True)
        assert run([sys.executable, program]) == output
        run([sys.executable, "-m", "mypy", "--strict", "--cache-dir", "cache", program])
    assert program.exists()


def test_notebook(monkeypatch: pytest.MonkeyPatch) -> None:
    """Runs the cells in their order, and shows the last value of each like a notebook does."""
    monkeypatch.chdir(FLIGHTS)
    notebook = json.loads(Path("flights.ipynb").read_text("utf-8"))
    cells = ["".join(cell["source"]) for cell in notebook["cells"] if cell["cell_type"] == "code"]
    names: dict[str, Any] = {}
    shown = []
    for number, source in enumerate(cells, 1):
        code = ast.parse(source, f"cell {number}")
        last = code.body[-1]
        if isinstance(last, ast.Expr):
            code.body.pop()
        exec(compile(code, f"cell {number}", "exec"), names)
        if isinstance(last, ast.Expr):
            value = eval(compile(ast.Expression(last.value), f"cell {number}", "eval"), names)
            if value is not None:
                shown.append(value._repr_html_() if hasattr(value, "_repr_html_") else repr(value))

    assert "William B Hartsfield-Atlanta Intl" in shown[2]
    assert names["merged"].counts["Airport"].deleted == 1
