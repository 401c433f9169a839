"""Compares Trainyard's models of sounds with logistic regression on the same encoder.

Usage: sounds.py SET...

Each SET has the folders `train` and `new`, both with a folder of clips for each class. The peer
takes the mean token of all four layers of whisper-tiny, standardised, for the first 10 s of a clip,
which ffmpeg decodes. Where Trainyard answers a long clip in windows, their surest answer counts.
"""

import argparse
import json
import subprocess
import tempfile
import time
from pathlib import Path
from typing import Any

import numpy
import pandas
import torch
import transformers
from sklearn.linear_model import LogisticRegression
from sklearn.pipeline import make_pipeline
from sklearn.preprocessing import StandardScaler

from embeddings import SAMPLE_RATE, clip_states
from program import trainyard


def clips(folder: Path) -> list[Path]:
    return sorted(file for file in folder.glob("*/*") if file.is_file())


def decoded(file: Path) -> Any:
    options = ["-t", "10", "-ac", "1", "-ar", str(SAMPLE_RATE), "-f", "f32le", "-"]
    raw = subprocess.check_output(["ffmpeg", "-v", "error", "-nostdin", "-i", file, *options])
    return numpy.frombuffer(raw, "<f4")


def peer(folder: Path) -> float:
    encoder = transformers.AutoModel.from_pretrained("openai/whisper-tiny").encoder.eval()

    def table(files: list[Path]) -> tuple[Any, list[str]]:
        with torch.inference_mode():
            states = (clip_states(encoder, decoded(file)) for file in files)
            rows = [torch.cat([layer.mean(0) for layer in layers]) for layers in states]
        return torch.stack(rows).numpy(), [file.parent.name for file in files]

    model = make_pipeline(StandardScaler(), LogisticRegression(max_iter=1000))
    model.fit(*table(clips(folder / "train")))
    return float(model.score(*table(clips(folder / "new"))))


def own(folder: Path, options: list[str]) -> dict[str, float]:
    start = time.monotonic()
    printed = trainyard("train", folder / "train", *options, "--yes", "--json")
    seconds = time.monotonic() - start
    result = next(e for e in map(json.loads, printed.splitlines()) if e["event"] == "result")
    with tempfile.TemporaryDirectory() as scratch:
        output = Path(scratch, "answers.csv")
        trainyard("predict", result["runId"], folder / "new", "-o", output)
        windows = pandas.read_csv(
            output, encoding="utf-8-sig", dtype={"label": str, "prediction": str}
        )
    answers = windows.sort_values("probability", na_position="first").groupby("file").last()
    right = (answers.prediction == answers.label).sum()
    return {"trainyard": right / len(clips(folder / "new")), "seconds": seconds}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("sets", nargs="+", type=Path, metavar="SET")
    parser.add_argument("--encoder", help="for trainyard train, without the peer; none: spectrum")
    options = parser.parse_args()
    for folder in options.sets:
        figures = own(folder, ["--encoder", options.encoder] if options.encoder else [])
        if not options.encoder:
            figures["peer"] = peer(folder)
        print(folder.name, *(f"{name}={value:.3f}" for name, value in figures.items()), flush=True)


if __name__ == "__main__":
    main()
