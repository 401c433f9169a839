"""Simulates labelling in the order of `trainyard model propose`, and in other orders.

Each DATA is a folder with a folder of photos for each class, a CSV file with the columns `text` and
`label`, the folder of MNIST, or the name of a table in public_tables.py. The features are computed
once, and logistic regression stands in for Trainyard's model. A third of the items is for the test.
"""

import argparse
import gzip
import random
from collections.abc import Callable
from pathlib import Path
from typing import Any

import numpy as np
import pandas
import torch
import transformers
from PIL import Image
from sklearn.linear_model import LogisticRegression
from sklearn.preprocessing import StandardScaler

import accuracy
import public_tables

TEXT_ENCODER = "sentence-transformers/all-MiniLM-L6-v2"
MAX_ITEMS = 3000
COUNTS = range(40, 201, 20)

# The doubt of each item, from its probabilities in ascending order.
Doubt = Callable[[Any], Any]
ORDERS: dict[str, Doubt] = {
    "random": lambda p: np.zeros(len(p)),  # the pool is shuffled
    "margin": lambda p: p[:, -2] - p[:, -1],
    "least confidence": lambda p: -p[:, -1],
    "entropy": lambda p: -(p * np.log(p + 1e-12)).sum(axis=1),
}


@torch.inference_mode()
def embeddings(data: Path) -> tuple[Any, Any]:
    items = accuracy.read(data)
    items = random.Random(0).sample(items, min(len(items), MAX_ITEMS))
    name = accuracy.PHOTO_ENCODER if data.is_dir() else TEXT_ENCODER
    prepare = transformers.AutoProcessor.from_pretrained(name)
    encoder = transformers.AutoModel.from_pretrained(name).eval()

    def embed(content: str) -> Any:
        if data.is_dir():
            pixels = prepare(Image.open(content).convert("RGB"), return_tensors="pt")
            return encoder(**pixels).pooler_output[0].numpy()
        tokens = prepare(content, truncation=True, return_tensors="pt")
        return encoder(**tokens).last_hidden_state[0].mean(0).numpy()

    features = StandardScaler().fit_transform([embed(item.content) for item in items])
    return features, np.array([item.label for item in items])


def digits(folder: Path) -> tuple[Any, Any]:
    def read(name: str, header: int) -> Any:
        return np.frombuffer(gzip.decompress((folder / name).read_bytes()), np.uint8, offset=header)

    pixels = read("train-images-idx3-ubyte.gz", 16).reshape(-1, 28 * 28)
    return pixels[:MAX_ITEMS] / 255, read("train-labels-idx1-ubyte.gz", 8)[:MAX_ITEMS]


def table(name: str) -> tuple[Any, Any]:
    rows = public_tables.load(next(t for t in public_tables.DEVELOPMENT if t.name == name)).dropna()
    rows = rows.sample(min(len(rows), MAX_ITEMS), random_state=0)
    columns = pandas.get_dummies(rows.iloc[:, :-1])
    return StandardScaler().fit_transform(columns), rows.iloc[:, -1].to_numpy(str)


def load(data: Path) -> tuple[Any, Any]:
    if not data.exists():
        return table(data.name)
    return digits(data) if (data / "train-labels-idx1-ubyte.gz").exists() else embeddings(data)


def curve(features: Any, labels: Any, doubt: Doubt, seed: int) -> list[float]:
    """The accuracy at each of COUNTS. All orders start from the same labels."""
    shuffled = np.random.default_rng(seed).permutation(len(labels))
    test, pool = np.split(shuffled, [len(labels) // 3])
    known, pool = np.split(pool, [COUNTS.start])
    scores = []
    for _ in COUNTS:
        head = LogisticRegression(max_iter=1000).fit(features[known], labels[known])
        scores.append(head.score(features[test], labels[test]))
        doubts = doubt(np.sort(head.predict_proba(features[pool])))
        chosen = np.argsort(-doubts, kind="stable")[: COUNTS.step]
        known, pool = np.append(known, pool[chosen]), np.delete(pool, chosen)
    return scores


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("data", nargs="+", type=Path)
    parser.add_argument("--seeds", type=int, default=20)
    options = parser.parse_args()
    for data in options.data:
        features, labels = load(data)
        print(
            f"{data.name}: {len(labels)} items, {len(set(labels))} classes; labels {list(COUNTS)}"
        )
        means = {
            name: np.mean([curve(features, labels, doubt, s) for s in range(options.seeds)], axis=0)
            for name, doubt in ORDERS.items()
        }
        for name, mean in means.items():
            enough = (n for n, x in zip(COUNTS, mean, strict=True) if x >= means["random"][-1])
            scores = " ".join(f"{100 * score:.1f}" for score in mean)
            print(f"  {name:17}{scores}  needs {next(enough, 'more')}", flush=True)


if __name__ == "__main__":
    main()
