"""Writes a YOLO folder of generated pictures, to measure how detection.py grows with their number.

The pictures are narrow strips. With `--resize 448x448`, items and maps have their usual size, but
the encoder skips the padding, so that its constant time for each picture hides nothing else.
"""

import argparse
import random
from pathlib import Path

from PIL import Image, ImageDraw

COLUMNS, ROWS, SIDE = 448, 28, 24
COLOURS = ["red", "green", "blue"]


def write(split: Path, number: int) -> None:
    chance = random.Random(number)
    noise = chance.randbytes(3 * COLUMNS * ROWS)
    picture, lines = Image.frombytes("RGB", (COLUMNS, ROWS), noise), []
    for left in chance.sample(range(0, COLUMNS - SIDE, SIDE + 6), 6):
        label = chance.randrange(len(COLOURS))
        ImageDraw.Draw(picture).ellipse((left, 2, left + SIDE, 2 + SIDE), COLOURS[label])
        lines.append(f"{label} {(left + SIDE / 2) / COLUMNS} 0.5 {SIDE / COLUMNS} {SIDE / ROWS}\n")
    for part in ("images", "labels"):
        (split / part).mkdir(parents=True, exist_ok=True)
    picture.save(split / f"images/{number}.jpg")
    (split / f"labels/{number}.txt").write_text("".join(lines))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("pictures", type=int)
    options = parser.parse_args()
    for number in range(options.pictures):
        write(options.folder / {0: "test", 1: "valid"}.get(number % 10, "train"), number)
    (options.folder / "data.yaml").write_text(f"names: {COLOURS}\n")


if __name__ == "__main__":
    main()
