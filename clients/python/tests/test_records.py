"""Rows and values that were taken out of a frame of pandas."""

from __future__ import annotations

from typing import Any

import pandas
import pytest
from test_frames import KINDS, TYPED
from test_interchange import new

import hedgerow


@KINDS
def test_missing_values_of_pandas_are_null_outside_a_frame(
    db: hedgerow.Client, schema: str | None
) -> None:
    graph = new(db, schema)
    row = {"id": 1, "n": pandas.NA, "at": pandas.NaT}
    assert graph.query("RETURN $row", {"row": row}).scalar() == {"id": 1, "n": None, "at": None}
    graph.load({"T": [row]})
    assert graph.query("MATCH (t:T) RETURN properties(t)").scalar() == {"id": 1}
    with pytest.raises(hedgerow.InvalidDataError):
        graph.load({"T": [{"id": pandas.NA}]})


def test_load_says_how_to_pass_a_frame(db: hedgerow.Client) -> None:
    graph = new(db, TYPED)
    frame: Any = pandas.DataFrame({"id": [1, 2], "x": [0.5, None]})
    with pytest.raises(hedgerow.InvalidRequestError, match="pass them by name"):
        graph.load(frame)
    with pytest.raises(hedgerow.InvalidRequestError, match="NaN or infinite: use None"):
        graph.load({"T": frame.to_dict("records")})
