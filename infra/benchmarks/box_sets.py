"""Reads public sets with boxes independently of Trainyard, and scores answers with pycocotools."""

import contextlib
import csv
import io
import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple
from xml.etree import ElementTree

import yaml
from PIL import Image
from pycocotools.coco import COCO
from pycocotools.cocoeval import COCOeval

CORNERS = ("xmin", "ymin", "xmax", "ymax")


class Box(NamedTuple):
    """Its corners are xmin, ymin, xmax and ymax in pixels."""

    label: str
    corners: list[float]
    probability: float = 1


class Picture(NamedTuple):
    file: Path
    split: str
    boxes: list[Box]


def read(folder: Path) -> list[Picture]:
    """The splits are train, val and test. Boxes without an area are left out."""
    layouts = (list(layout(folder)) for layout in (_voc, _label_img, _tables, _coco, _yolo))
    pictures = next(found for found in layouts if found)
    return [
        Picture(file, split.replace("valid", "val"), [box for box in boxes if _area(box) > 0])
        for file, split, boxes in pictures
    ]


def _area(box: Box) -> float:
    xmin, ymin, xmax, ymax = box.corners
    return max(0, xmax - xmin) * max(0, ymax - ymin)


def _voc(folder: Path) -> Iterator[Picture]:
    for split in ("train", "val", "test"):
        for listing in folder.glob(f"**/ImageSets/Main/{split}.txt"):
            root = listing.parents[2]
            for name in listing.read_text().split():
                objects = ElementTree.parse(root / f"Annotations/{name}.xml").findall("object")
                boxes = [_voc_box(element) for element in objects]
                yield Picture(root / f"JPEGImages/{name}.jpg", split, boxes)


def _label_img(folder: Path) -> Iterator[Picture]:
    for file in sorted(folder.glob("**/t*/*.xml")):
        picture = next(other for other in file.parent.glob(f"{file.stem}.*") if other != file)
        boxes = [_voc_box(element) for element in ElementTree.parse(file).findall("object")]
        yield Picture(picture, file.parent.name, boxes)


def _tables(folder: Path) -> Iterator[Picture]:
    for file in sorted(folder.glob("data/*_labels.csv")):
        boxes: dict[str, list[Box]] = {}
        for row in csv.DictReader(file.read_text().splitlines()):
            box = Box(row["class"], [float(row[key]) for key in CORNERS])
            boxes.setdefault(row["filename"], []).append(box)
        for name, own in boxes.items():
            yield Picture(folder / "images" / name, file.name.split("_")[0], own)


def _voc_box(element: ElementTree.Element) -> Box:
    corners = [float(element.findtext(f"bndbox/{key}", "")) for key in CORNERS]
    return Box(element.findtext("name", ""), corners)


def _coco(folder: Path) -> Iterator[Picture]:
    for file in sorted(folder.glob("**/_annotations.coco.json")):
        coco = json.loads(file.read_text())
        names = {category["id"]: category["name"] for category in coco["categories"]}
        boxes: dict[int, list[Box]] = {image["id"]: [] for image in coco["images"]}
        for note in coco["annotations"]:
            x, y, width, height = note["bbox"]
            box = Box(names[note["category_id"]], [x, y, x + width, y + height])
            boxes[note["image_id"]].append(box)
        for image in coco["images"]:
            yield Picture(file.with_name(image["file_name"]), file.parent.name, boxes[image["id"]])


def _yolo(folder: Path) -> Iterator[Picture]:
    names = yaml.safe_load(next(folder.glob("**/data.yaml")).read_text())["names"]
    for file in sorted(folder.glob("**/images/*.*")):
        columns, rows = Image.open(file).size
        lines = (file.parents[1] / f"labels/{file.stem}.txt").read_text().splitlines()
        boxes = []
        for label, x, y, w, h in (map(float, line.split()) for line in lines):
            corners = [(x - w / 2) * columns, (y - h / 2) * rows]
            corners += [(x + w / 2) * columns, (y + h / 2) * rows]
            boxes.append(Box(names[int(label)], corners))
        yield Picture(file, file.parents[1].name, boxes)


def mean_average_precision(pictures: list[Picture], answers: list[list[Box]]) -> list[float]:
    """Returns the mAP50 and the mAP50:95."""
    labels = sorted({box.label for picture in pictures for box in picture.boxes})
    with contextlib.redirect_stdout(io.StringIO()):
        truth = _dataset([picture.boxes for picture in pictures], labels)
        evaluation = COCOeval(truth, _dataset(answers, labels), "bbox")
        evaluation.evaluate()
        evaluation.accumulate()
        evaluation.summarize()
    return [evaluation.stats[1], evaluation.stats[0]]


def _dataset(pictures: list[list[Box]], labels: list[str]) -> Any:
    notes: list[dict[str, Any]] = []
    for image, boxes in enumerate(pictures):
        for box in (box for box in boxes if box.label in labels):
            xmin, ymin, xmax, ymax = box.corners
            notes.append(
                {"id": len(notes) + 1, "image_id": image, "category_id": labels.index(box.label)}
                | {"bbox": [xmin, ymin, xmax - xmin, ymax - ymin], "area": _area(box)}
                | {"iscrowd": 0, "score": box.probability}
            )
    coco = COCO()
    coco.dataset = {
        "images": [{"id": image} for image in range(len(pictures))],
        "categories": [{"id": label} for label in range(len(labels))],
        "annotations": notes,
    }
    coco.createIndex()
    return coco
