import json
from pathlib import Path
from zipfile import ZipFile

import pytest
import torch

from dataset import read_export


def write_export(path: Path, item_shape: list[int], **fields: int) -> Path:
    manifest = {
        "itemShape": item_shape,
        "classes": 300,
        "training": {"items": 3, "chunks": ["b", "a"]},
        "validation": {"items": 1, "chunks": ["c"]},
        "test": {"items": 1, "chunks": ["a"]},
        **fields,
    }
    with ZipFile(path, "w") as export:
        export.writestr("blobs/a", bytes([1, 2, 0, 51, 102, 153, 204, 255]))
        export.writestr("blobs/b", bytes([0, 7, *[0] * 6, 0, 200, *[255] * 6]))
        export.writestr("blobs/c", bytes([0, 9, *[0] * 6]))
        export.writestr("blobs/manifest", json.dumps(manifest))
        export.writestr("trainyard.json", json.dumps({"datasets": ["manifest"]}))
    return path


def test_reads_the_labels_of_each_split_in_the_order_of_its_chunks(tmp_path: Path) -> None:
    dataset = read_export(write_export(tmp_path / "export.zip", [2, 3]))

    assert dataset.training.labels.tolist() == [7, 200, 258]
    assert dataset.validation.labels.tolist() == [9]
    assert dataset.test.labels.tolist() == [258]


def test_reads_pixels_row_by_row_from_zero_to_one(tmp_path: Path) -> None:
    dataset = read_export(write_export(tmp_path / "export.zip", [2, 3]))

    assert (dataset.rows, dataset.columns, dataset.classes) == (2, 3, 300)
    torch.testing.assert_close(dataset.test.images, torch.tensor([[[0, 0.2, 0.4], [0.6, 0.8, 1]]]))


def test_reads_the_colours_of_a_pixel_side_by_side(tmp_path: Path) -> None:
    dataset = read_export(write_export(tmp_path / "export.zip", [1, 2, 3]))

    assert (dataset.rows, dataset.columns, dataset.channels) == (1, 2, 3)
    torch.testing.assert_close(dataset.test.images[0, 0, 1], torch.tensor([0.6, 0.8, 1]))


def test_rejects_rows_of_a_table(tmp_path: Path) -> None:
    with pytest.raises(ValueError, match="does not consist of pictures"):
        read_export(write_export(tmp_path / "export.zip", [6]))


def test_rejects_labels_that_are_floats(tmp_path: Path) -> None:
    with pytest.raises(ValueError, match="are numbers, not classes"):
        read_export(write_export(tmp_path / "export.zip", [2, 3], labelFloats=1))
