"""Compares `trainyard train --fine-tune` with the default, and with the same LoRA in PyTorch."""

import argparse
import json
import shutil
import tempfile
import time
from pathlib import Path
from typing import Any

import pandas as pd
import torch
import transformers
from sklearn.linear_model import LogisticRegression
from torch import Tensor, nn

from lora import SplitEncoder
from program import trainyard

EPOCHS, BATCH, RATE = 3, 16, 0.001


def read(source: Path) -> pd.DataFrame:
    """In a fixed random order. The text of a picture is its path."""
    if source.is_file():
        return pd.read_csv(source).sample(frac=1, random_state=0)
    files = sorted(source.glob("*/*"))
    table = pd.DataFrame({"text": map(str, files), "label": [file.parent.name for file in files]})
    return table.sample(frac=1, random_state=0)


def store(splits: dict[str, pd.DataFrame], pictures: bool, name: str) -> None:
    with tempfile.TemporaryDirectory() as folder:
        for split, table in splits.items():
            if not pictures:
                table.to_csv(Path(folder, f"{split}.csv"), index=False)
                continue
            for file, label in table.values:
                Path(folder, split, label).mkdir(parents=True, exist_ok=True)
                shutil.copy(file, Path(folder, split, label))
        tables = [f"{folder}/train.csv", "--test", f"{folder}/test.csv", "--label", "label"]
        trainyard("dataset", "add", *([folder] if pictures else tables), "--name", name)


def train(dataset: str, *options: str) -> str:
    printed = trainyard("train", "--dataset", dataset, *options, "--json")
    run = json.loads(printed.splitlines()[-1])["runId"]
    result = json.loads(trainyard("show", run, "--json"))["result"]
    findings = [(found["code"], found["values"]) for found in result.get("findings", [])]
    return f"{result['testAccuracy']:.1%}, {result['seconds']['train']:.0f} s, {findings}"


def batches(tokens: list[Tensor]) -> list[list[int]]:
    """Of items with similar lengths, which saves padding."""
    order = sorted(torch.randperm(len(tokens)).tolist(), key=lambda item: len(tokens[item]))
    cut = [order[first : first + BATCH] for first in range(0, len(order), BATCH)]
    return [cut[index] for index in torch.randperm(len(cut)).tolist()]


@torch.no_grad()
def embed(encoder: SplitEncoder, tokens: list[Tensor]) -> Tensor:
    cut = batches(tokens)
    rows = torch.cat([encoder.tail([tokens[item] for item in batch]) for batch in cut])
    return rows[torch.tensor([item for batch in cut for item in batch]).argsort()]


def linear_head(embeddings: Tensor, labels: Tensor) -> nn.Module:
    """For three or more classes, on standardised embeddings."""
    scaling = nn.BatchNorm1d(embeddings.shape[1], affine=False, momentum=1)
    fitted = LogisticRegression(C=0.01, max_iter=500).fit(scaling(embeddings), labels)
    layer = nn.Linear(*fitted.coef_.T.shape)
    layer.load_state_dict({"weight": Tensor(fitted.coef_), "bias": Tensor(fitted.intercept_)})
    return nn.Sequential(scaling, layer).eval()


def tune(encoder: SplitEncoder, head: nn.Module, tokens: list[Tensor], labels: Tensor) -> None:
    learning = [*head.parameters(), *encoder.adapters]
    optimizer = torch.optim.AdamW(learning, RATE)
    steps = [batch for _ in range(EPOCHS) for batch in batches(tokens)]
    rates = transformers.get_cosine_schedule_with_warmup(optimizer, len(steps) // 10, len(steps))
    for batch in steps:
        outputs = head(encoder.tail([tokens[item] for item in batch]))
        loss: Any = nn.functional.cross_entropy(outputs, labels[batch])
        optimizer.zero_grad()
        loss.backward()
        nn.utils.clip_grad_norm_(learning, 1)
        optimizer.step()
        rates.step()


def peer(encoder: SplitEncoder, learned: pd.DataFrame, test: pd.DataFrame) -> str:
    """As in Trainyard, the time is that of the trunk and the epochs."""
    codes, names = pd.factorize(learned.label)
    start = time.monotonic()
    tokens = [encoder.trunk(item) for item in learned.text]
    of_trunk = time.monotonic() - start
    head = linear_head(embed(encoder, tokens), torch.tensor(codes))
    start = time.monotonic()
    tune(encoder, head, tokens, torch.tensor(codes))
    seconds = of_trunk + time.monotonic() - start
    answers = head(embed(encoder, [encoder.trunk(item) for item in test.text])).argmax(1)
    return f"{(names[answers.numpy()] == test.label).mean():.1%}, {seconds:.0f} s"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("source", type=Path, help="a table of text and label, or class folders")
    parser.add_argument("--items", nargs=2, type=int, default=[2000, 1000], help="train and test")
    parser.add_argument("--per-class", type=int, help="train on only so many of each class")
    parser.add_argument("--peer", nargs="+", metavar="FILE", help="PyTorch with these weights")
    options = parser.parse_args()
    table, pictures = read(options.source), options.source.is_dir()
    test, learned = table[: options.items[1]], table[options.items[1] : sum(options.items)]
    learned = learned.groupby("label").head(options.per_class or len(learned))
    name = f"{options.source.stem}-{len(learned)}"
    if options.peer:
        torch.manual_seed(0)
        encoder = SplitEncoder("dinov2-small" if pictures else "minilm", options.peer)
        # Trainyard keeps a tenth for validation.
        print(name, "PyTorch:", peer(encoder, learned[len(learned) // 10 :], test))
        return
    store({"train": learned, "test": test}, pictures, name)
    print(name, "default:", train(name), flush=True)
    print(name, "fine-tuned:", train(name, "--fine-tune"))


if __name__ == "__main__":
    main()
