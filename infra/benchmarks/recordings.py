"""Compares `trainyard train` and `trainyard train lstm` with MiniRocket on public recordings.

A set is a folder NAME with NAME_TRAIN.ts and NAME_TEST.ts, as the UCR and UEA archives have them.
All models get the training file, use their defaults, and are judged on the test file.
"""

import argparse
import json
import math
import tempfile
import time
from pathlib import Path
from typing import Any, NamedTuple

import numpy
import pandas

from program import trainyard

MODELS = {"default": (), "lstm": ("lstm",)}
TIMED_SIZES = ((500, 150), (5000, 150), (500, 1500))


class Recordings(NamedTuple):
    values: list[Any]
    labels: list[str]


def read(file: Path) -> Recordings:
    """Reads a .ts file without time stamps and gaps."""
    lines = file.read_text(encoding="utf-8").split("@data")[1].strip().splitlines()
    cells = [line.strip().split(":") for line in lines]
    values = [numpy.array([part.split(",") for part in row[:-1]], dtype=float) for row in cells]
    return Recordings(values, [row[-1] for row in cells])


def stretched(recordings: Recordings, steps: int) -> Any:
    def channel(values: Any) -> Any:
        return numpy.interp(numpy.linspace(0, len(values) - 1, steps), range(len(values)), values)

    return numpy.array([[channel(values) for values in item] for item in recordings.values])


def peer_answers(training: Recordings, test: Recordings) -> list[str]:
    # Importing it takes long, and the times do not need it.
    from aeon.classification.convolution_based import MiniRocketClassifier

    steps = max(item.shape[1] for item in training.values)
    model = MiniRocketClassifier(random_state=0)
    model.fit(stretched(training, steps), numpy.array(training.labels))
    return list(model.predict(stretched(test, steps)))


def train(file: Path, model: str, *options: str | Path) -> str:
    printed = trainyard("train", *MODELS[model], file, *options, "--yes", "--json")
    events = map(json.loads, printed.splitlines())
    return str(next(event for event in events if event["event"] == "result")["runId"])


def accuracy(answers: list[str], test: Recordings) -> float:
    return sum(a == b for a, b in zip(answers, test.labels, strict=True)) / len(answers)


def measure(source: Path, models: list[str], folder: Path) -> dict[str, float]:
    given, new = (source / f"{source.name}_{split}.ts" for split in ("TRAIN", "TEST"))
    test = read(new)
    figures = {"minirocket": accuracy(peer_answers(read(given), test), test)}
    for model in models:
        output = folder / f"{source.name}-{model}.csv"
        trainyard("predict", train(given, model, "--test", new), new, "-o", output)
        answers = pandas.read_csv(output, encoding="utf-8-sig", dtype=str)
        figures[model] = accuracy(list(answers.prediction), test)
        figures[f"{model} unfamiliar"] = (answers.get("unfamiliar") == "yes").mean()
    return figures


def write_waves(file: Path, count: int, steps: int) -> None:
    """Three classes of noisy waves. They are new each time, so no embeddings are stored yet."""
    random = numpy.random.default_rng()
    with file.open("w", encoding="utf-8") as out:
        out.write("@problemName waves\n@classLabel true 0 1 2\n@data\n")
        for i in range(count):
            angles = numpy.linspace(0, 2 * math.pi * (4 + i % 3), steps) + random.uniform(0, 7)
            values = numpy.sin(angles) + random.normal(0, 1, steps)
            out.write(",".join(f"{value:.4f}" for value in values) + f":{i % 3}\n")


def report_times(model: str, folder: Path) -> None:
    seconds: list[float] = []
    for count, steps in TIMED_SIZES:
        file = folder / f"waves-{model}-{count}-{steps}.ts"
        write_waves(file, count, steps)
        start = time.monotonic()
        train(file, model)
        seconds.append(time.monotonic() - start)
        factor = seconds[-1] / seconds[0]
        print(f"{model}, {count} x {steps}: {seconds[-1]:.1f} s ({factor:.1f} times)", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("sets", nargs="*", type=Path, help="folders of sets")
    parser.add_argument("--models", nargs="+", choices=MODELS, default=list(MODELS))
    parser.add_argument("--times", action="store_true", help="time from a file to the model")
    options = parser.parse_args()
    figures = {}
    with tempfile.TemporaryDirectory() as folder:
        for source in options.sets:
            figures[source.name] = measure(source, options.models, Path(folder))
            print(source.name, figures[source.name], flush=True)
        for model in options.models if options.times else []:
            report_times(model, Path(folder))
    if figures:
        sets = pandas.DataFrame(figures).T
        print(pandas.concat([sets, sets.mean().to_frame("mean").T]).round(3).to_string())


if __name__ == "__main__":
    main()
