import struct

import pandas as pd
import pytest
from samples import two_kinds

from trainyard import TrainyardError, changes, edited

pytestmark = pytest.mark.filterwarnings("ignore::trainyard.DataWarning")


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-be", "cp1252"])
@pytest.mark.parametrize("delimiter", ",;\t")
def test_a_table_is_read_as_spreadsheets_save_it(tmp_path, encoding, delimiter):
    text = 'Checked\r\nFile#Label \r\n#\r\n"a,b;c.jpg"#Käse\r\n2.jpg#\'=x\r\n'
    (tmp_path / "t.csv").write_bytes(text.replace("#", delimiter).encode(encoding))

    rows, _ = edited.rows(tmp_path / "t.csv")

    assert rows == [{"file": "a,b;c.jpg", "label": "Käse"}, {"file": "2.jpg", "label": "=x"}]


def test_the_loop_on_a_frame(cluster):
    rows = two_kinds("small", "large", 160)
    first = cluster.train(rows[:120], label="kind", dataset="python-loop", progress=False)

    proposed = first.propose(rows[120:].drop(columns="kind"))
    assert proposed.doubt.is_monotonic_decreasing
    assert (proposed.kind == rows.kind[proposed.index]).mean() > 0.8

    corrections = pd.DataFrame({"line": [2, 3], "action": ["leave out", "confirm"]})
    checked = proposed[:10].assign(kind=rows.kind)
    name = cluster.change("python-loop", corrections=corrections, add=checked, note="more")
    assert name == "python-loop@2"
    versions = cluster.versions("python-loop")
    assert list(versions["version.number"]) == [2, 1]
    assert versions["version.changes.added"][0] == 10
    assert versions["version.changes.left_out"][0] == 1

    second = first.train_again(progress=False)
    assert second.details()["datasetId"] == versions.id[0]
    assert second.improvement()["sharedItems"] == 119
    assert second.improvement(first) == second.improvement()

    with pytest.raises(TrainyardError, match="onto_newest=True") as conflict:
        cluster.change("python-loop@1", rename={"small": "tiny"})
    assert conflict.value.code == "VERSION_CONFLICT"
    assert cluster.change("python-loop@1", rename={"small": "tiny"}, onto_newest=True).endswith("3")


def grey(file, level):
    file.parent.mkdir(parents=True, exist_ok=True)
    header = struct.pack("<2sI4xIIiiHH24x", b"BM", 246, 54, 40, 8, 8, 1, 24)
    file.write_bytes(header + bytes([level] * 192))


def test_pictures_are_added_by_folders_and_by_proposals(cluster, tmp_path):
    for level in range(20):
        grey(tmp_path / f"greys/dark/{level}.bmp", level)
        grey(tmp_path / f"greys/light/{level}.bmp", 255 - level)
    grey(tmp_path / "more/middle/1.bmp", 128)
    grey(tmp_path / "more/Light/1.bmp", 220)
    grey(tmp_path / "unsorted/1.bmp", 30)
    model = cluster.train(tmp_path / "greys", model="mlp", encoder="none", progress=False)

    with pytest.raises(TrainyardError, match="has no label"):
        cluster.change("greys", add=tmp_path / "unsorted")
    cluster.change("greys", add=tmp_path / "more", labels=model.propose(tmp_path / "unsorted"))

    newest = cluster.versions("greys").iloc[0]
    assert (newest["labels"], newest["class_items"]) == (["dark", "light", "middle"], [21, 21, 1])


def box(name, content):
    return struct.pack(">I4s", 8 + len(content), name) + content


def movie(*kinds):
    tracks = (box(b"trak", box(b"mdia", box(b"hdlr", bytes(8) + kind))) for kind in kinds)
    return box(b"ftyp", b"isom") + box(b"mdat", bytes(99)) + box(b"moov", b"".join(tracks))


def test_voice_memos_are_items_and_videos_are_not(tmp_path):
    files = {"a.qta": b"", "b.MP4": movie(b"soun"), "c.mp4": movie(b"soun", b"vide"), "d.jpg": b""}
    for name, content in (files | {"e.mp4": movie(b"soun")[:-3]}).items():
        (tmp_path / name).write_bytes(content)

    assert sorted(file.name for file in changes.items_in(tmp_path)) == ["a.qta", "b.MP4", "d.jpg"]
