"""Splits a copy of jekhor/aerial-cars-dataset into a YOLO folder for detection.py.

Neighbouring frames of a flight are nearly equal, so the last third of each flight is for the test.
"""

import argparse
import itertools
import re
import shutil
from pathlib import Path


def flight(picture: Path) -> str:
    return re.sub(r"\d+$", "", picture.stem)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("source", type=Path)
    parser.add_argument("folder", type=Path)
    options = parser.parse_args()
    files = sorted(options.source.iterdir(), key=lambda file: (flight(file), file.stem.zfill(40)))
    pictures = [file for file in files if file.suffix.lower() in (".jpg", ".png")]
    for _, group in itertools.groupby(pictures, flight):
        frames = list(group)
        for index, picture in enumerate(frames):
            split = options.folder / ("train" if index < len(frames) * 2 / 3 else "test")
            for part, file in (("images", picture), ("labels", picture.with_suffix(".txt"))):
                (split / part).mkdir(parents=True, exist_ok=True)
                shutil.copy(file, split / part)
    names = (options.source / "aerial.names").read_text().split()
    (options.folder / "data.yaml").write_text(f"names: {names}\n")


if __name__ == "__main__":
    main()
