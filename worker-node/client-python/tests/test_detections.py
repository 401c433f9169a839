from types import SimpleNamespace

import pytest
from PIL import Image

import trainyard
from trainyard import detections, predictions

BOX = {"label": "fish", "probability": 0.5, "xmin": 1, "ymin": 2, "xmax": 3, "ymax": 4.5}
ANSWERS = {
    "broken.png": {"error": "It is no picture."},
    "empty.png": {"objects": {"boxes": []}},
}


class Detector:
    """A master that finds two fish in most pictures."""

    def __init__(self):
        self.thresholds = []

    def get(self, route):
        return {"labels": ["fish"], "preparation": {"boxLabel": {"format": "CSV"}}}

    def send(self, method, route, params, files):
        self.thresholds.append(params.get("threshold"))
        found = [ANSWERS.get(name, {"objects": {"boxes": [BOX, BOX]}}) for _, (name, _) in files]
        return SimpleNamespace(json=lambda: {"predictions": found})


def test_a_folder_has_a_row_for_each_box(tmp_path):
    for name in ("broken.png", "empty.png", "reef.png", "annotations.csv"):
        (tmp_path / name).write_text("file,label")

    answers = predictions.predict(Detector(), "model", tmp_path, strict=False)

    named = answers.assign(file=[file.name for file in answers.file])
    assert named.to_csv(index=False).splitlines() == [
        "file,prediction,probability,xmin,ymin,xmax,ymax,notes",
        "broken.png,,,,,,,It is no picture.",
        "empty.png,,,,,,,",
        "reef.png,fish,0.5,1.0,2.0,3.0,4.5,",
        "reef.png,fish,0.5,1.0,2.0,3.0,4.5,",
    ]


def test_images_are_numbered_across_small_requests():
    master = Detector()

    answers = predictions.predict(master, "m", [Image.new("RGB", (4, 4))] * 9, False, threshold=0.2)

    assert list(answers.picture) == sorted([*range(9)] * 2)
    assert master.thresholds == [0.2, 0.2]


def test_rows_are_refused():
    with pytest.raises(trainyard.TrainyardError, match="takes pictures"):
        predictions.predict(Detector(), "model", [{"width": 1}], strict=False)


def test_a_coco_file_names_pictures_by_their_paths_in_the_folder(tmp_path):
    (tmp_path / "reef").mkdir()
    (tmp_path / "reef" / "a.png").write_text("")

    def send(method, route, params, files):
        return SimpleNamespace(content=[name for _, (name, _) in files])

    assert detections.as_coco(SimpleNamespace(send=send), "m", {}, tmp_path) == ["reef/a.png"]
