"""Judges Trainyard's detector beside one in PyTorch. Needs Linux, and a TRAINYARD_HOME of its own.

A FOLDER has one of the layouts of box_sets.py, with the splits train and test, and perhaps val.
pycocotools scores the answers of both programs for all pictures outside the split train.
"""

import argparse
import csv
import json
import re
import shutil
import tempfile
import time
from pathlib import Path

import box_sets
import detection_peer
import process
from box_sets import Box, Picture
from program import trainyard

OWN_COLUMNS = "size | mAP50 | mAP50:95 | seconds | worker's peak, MB | verdict - pycocotools"
PEER_COLUMNS = "PyTorch's mAP50 | mAP50:95 | seconds"


def predict(pictures: list[Picture]) -> list[list[Box]]:
    answers: list[list[Box]] = [[] for _ in pictures]
    with tempfile.TemporaryDirectory() as folder:
        for index, picture in enumerate(pictures):
            shutil.copy(picture.file, Path(folder, f"{index}{picture.file.suffix}"))
        table = Path(folder, "answers.csv")
        trainyard("predict", "last", folder, "--threshold=0.01", "-o", table)
        for row in csv.DictReader(table.read_text(encoding="utf-8-sig").splitlines()):
            if row["prediction"]:
                corners = [float(row[key]) for key in box_sets.CORNERS]
                box = Box(row["prediction"], corners, float(row["probability"]))
                answers[int(Path(row["file"]).stem)].append(box)
    return answers


def peak_megabytes() -> float:
    services = json.loads(trainyard("status", "--json"))["services"]
    pid = next(service["pid"] for service in services if service["kind"] == "worker")
    return int(re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())[0]) / 976.6


def own_cells(folder: Path, held_out: list[Picture], arguments: list[str]) -> str:
    """The time runs from the folder to the verdict, and includes the start of a worker."""
    trainyard("down")
    trainyard("encoder", "fetch", "dinov2-small")
    start = time.monotonic()
    trainyard("train", folder, "--yes", *arguments)
    seconds, megabytes = time.monotonic() - start, peak_megabytes()
    run = json.loads(trainyard("show", "last", "--json"))
    stored = json.loads(trainyard("dataset", "list", "--json"))["datasets"]
    rows, columns, _ = next(view for view in stored if view["id"] == run["datasetId"])["itemShape"]
    answers = predict(held_out)
    map50, map50to95 = box_sets.mean_average_precision(held_out, answers)
    tested = [i for i, picture in enumerate(held_out) if picture.split == "test"]
    reference, _ = box_sets.mean_average_precision(
        [held_out[i] for i in tested], [answers[i] for i in tested]
    )
    difference = run["result"]["estimate"]["value"] - reference
    costs = f"{seconds:.0f} | {megabytes:.0f} | {difference:.4f}"
    return f"{rows} x {columns} | {map50:.3f} | {map50to95:.3f} | {costs}"


def peer_cells(folder: Path, held_out: list[Picture], side: int) -> str:
    """The time lacks the start of Python and PyTorch."""
    start = time.monotonic()
    answers = detection_peer.run(box_sets.read(folder), side)
    map50, map50to95 = box_sets.mean_average_precision(held_out, answers)
    return f"{map50:.3f} | {map50to95:.3f} | {time.monotonic() - start:.0f}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, epilog="Other options go to train.")
    parser.add_argument("folder", type=Path)
    parser.add_argument("--only", choices=["trainyard", "peer"])
    parser.add_argument("--side", type=int, default=392, help="the peer's longer side")
    options, arguments = parser.parse_known_args()
    held_out = [picture for picture in box_sets.read(options.folder) if picture.split != "train"]
    if options.only != "peer":
        try:
            print(OWN_COLUMNS, own_cells(options.folder, held_out, arguments), sep="\n", flush=True)
        finally:
            trainyard("down")
    if options.only != "trainyard":
        process.tune()
        print(PEER_COLUMNS, peer_cells(options.folder, held_out, options.side), sep="\n")


if __name__ == "__main__":
    main()
