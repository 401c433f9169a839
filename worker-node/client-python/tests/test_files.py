import numpy as np
import pandas as pd
import pytest

import trainyard
from trainyard import frames, uploads


@pytest.mark.parametrize("kind", ["float64", "float32", "Float64", "category", "object"])
def test_a_cell_does_not_depend_on_the_other_rows(kind, tmp_path):
    frames.write(
        pd.DataFrame({"a": pd.Series([1.0, 1.5, np.nan, np.inf], dtype=kind)}), tmp_path / "f"
    )

    assert (tmp_path / "f").read_text("utf-8-sig").split() == ['"a"', '"1"', '"1.5"', '""', '""']


def test_times(tmp_path):
    noon = pd.Timestamp("2026-03-04 12:00", tz="Europe/Berlin")
    row = {("when", "day"): noon, "month": pd.Period("2026-03"), "took": pd.Timedelta("90s")}
    frames.write(pd.DataFrame([row]), tmp_path / "f")

    assert (tmp_path / "f").read_text("utf-8-sig").splitlines() == [
        '"when.day","month","took"',
        '"2026-03-04 11:00:00","2026-03-01 00:00:00","90"',
    ]


def test_times_keep_their_fractions(tmp_path):
    times = pd.to_datetime(["2026-03-04 12:00:00.02", None], utc=True)
    frames.write(pd.DataFrame({"at": times, "row": [1, 2]}), tmp_path / "f")

    rows = (tmp_path / "f").read_text("utf-8-sig").splitlines()
    assert rows[1:] == ['"2026-03-04 12:00:00.020000",1', '"",2']


def test_links_are_followed_only_within_the_folder(tmp_path):
    photos = tmp_path / "photos"
    (photos / ".store").mkdir(parents=True)
    (photos / ".store/1.png").touch()
    (photos / "cats").symlink_to(photos / ".store")
    (photos / "loop").symlink_to(photos)

    assert uploads.files_in(photos) == [photos / "cats/1.png"]
    (photos / "dogs").symlink_to(tmp_path)
    with pytest.raises(trainyard.TrainyardError, match="outside"):
        uploads.files_in(photos)
