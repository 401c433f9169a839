"""Compares the model that `trainyard train` chooses with a peer, on items that neither has seen.

Each DATA is a folder with a folder of photos for each class, or a CSV file with the columns `text`
and `label`. The peer for photos is DINOv2-small with logistic regression; that for texts is TF-IDF
of words and character n-grams with a linear SVM. It learns from all items that Trainyard is given.
"""

import argparse
import csv
import os
import random
import shutil
import subprocess
import tempfile
import time
from collections import Counter
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

import torch
import transformers
from PIL import Image
from sklearn.feature_extraction.text import TfidfVectorizer
from sklearn.linear_model import LogisticRegression
from sklearn.pipeline import make_pipeline, make_union
from sklearn.svm import LinearSVC

PHOTO_ENCODER = "facebook/dinov2-small"


class Item(NamedTuple):
    content: str  # a text, or the path of a photo
    label: str


class Kind(NamedTuple):
    """How the items of one kind are saved for Trainyard, and how the peer classifies them."""

    save: Callable[[list[Item], Path], Path]
    peer: Callable[[list[Item], list[Item]], list[str]]


def read(data: Path) -> list[Item]:
    if data.is_dir():
        return [Item(str(photo), photo.parent.name) for photo in sorted(data.glob("*/*.jp*g"))]
    with data.open(encoding="utf-8", newline="") as file:
        return [Item(row["text"], row["label"]) for row in csv.DictReader(file)]


def split(items: list[Item], per_class: int, new: int, seed: int) -> tuple[list[Item], list[Item]]:
    """Draws the given items, and as many new ones of each class as there are, up to their share."""
    given: list[Item] = []
    unseen: list[Item] = []
    new_per_class = new // len({item.label for item in items})
    seen: Counter[str] = Counter()
    for item in random.Random(seed).sample(items, len(items)):
        seen[item.label] += 1
        if seen[item.label] <= per_class + new_per_class:
            (given if seen[item.label] <= per_class else unseen).append(item)
    return given, unseen


def save_photos(items: list[Item], folder: Path) -> Path:
    for number, item in enumerate(items):
        (folder / item.label).mkdir(parents=True, exist_ok=True)
        shutil.copy(item.content, folder / item.label / f"{number}.jpg")
    return folder


def save_texts(items: list[Item], stem: Path) -> Path:
    table = stem.with_suffix(".csv")
    with table.open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows([("text", "label"), *items])
    return table


def photo_peer(given: list[Item], unseen: list[Item]) -> list[str]:
    prepare = transformers.AutoImageProcessor.from_pretrained(PHOTO_ENCODER)
    encoder = transformers.AutoModel.from_pretrained(PHOTO_ENCODER).eval()

    @torch.inference_mode()
    def embed(item: Item) -> list[float]:
        pixels = prepare(Image.open(item.content).convert("RGB"), return_tensors="pt")
        embedding: list[float] = encoder(**pixels).pooler_output[0].tolist()
        return embedding

    head = LogisticRegression(max_iter=1000)
    head.fit([embed(item) for item in given], [item.label for item in given])
    return list(head.predict([embed(item) for item in unseen]))


def text_peer(given: list[Item], unseen: list[Item]) -> list[str]:
    words = TfidfVectorizer(ngram_range=(1, 2), sublinear_tf=True)
    letters = TfidfVectorizer(analyzer="char_wb", ngram_range=(2, 5), sublinear_tf=True)
    model = make_pipeline(make_union(words, letters), LinearSVC())
    model.fit([item.content for item in given], [item.label for item in given])
    return list(model.predict([item.content for item in unseen]))


def trainyard(*arguments: str | Path) -> None:
    program = os.environ.get("TRAINYARD", "trainyard")
    subprocess.run([program, *arguments], check=True, stdout=subprocess.DEVNULL)


def share_right(answers: Path) -> float:
    with answers.open(encoding="utf-8-sig", newline="") as file:
        rows = list(csv.DictReader(file))
    labels = [Path(row["file"]).parent.name if "file" in row else row["label"] for row in rows]
    return sum(row["prediction"] == label for row, label in zip(rows, labels, strict=True)) / len(
        rows
    )


def compare(data: Path, options: argparse.Namespace, folder: Path) -> str:
    kind = Kind(save_photos, photo_peer) if data.is_dir() else Kind(save_texts, text_peer)
    given, unseen = split(read(data), options.per_class, options.new, options.seed)
    dataset = kind.save(given, folder / f"{data.stem}-{options.per_class}-{options.seed}")
    start = time.monotonic()
    trainyard("train", dataset, "--yes")
    seconds = time.monotonic() - start
    answers = folder / "answers.csv"
    trainyard("predict", "last", kind.save(unseen, folder / "new"), "-o", answers)
    peers = kind.peer(given, unseen)
    peer = sum(answer == item.label for answer, item in zip(peers, unseen, strict=True))
    return (
        f"| {data.stem} | {len({item.label for item in given})} | {len(given)} | {len(unseen)} "
        f"| {100 * share_right(answers):.1f} | {100 * peer / len(unseen):.1f} | {seconds:.0f} |"
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("data", metavar="DATA", type=Path, nargs="+")
    parser.add_argument("--per-class", type=int, default=30, help="given items of each class")
    parser.add_argument("--new", type=int, default=600, help="at most so many new items")
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    print("| data | classes | given | new | Trainyard, % | peer, % | seconds to the model |")
    for data in options.data:
        with tempfile.TemporaryDirectory() as folder:
            print(compare(data, options, Path(folder)), flush=True)


if __name__ == "__main__":
    main()
