"""Plants six faults in trainings, and counts how often the first finding names the fault.

It then counts the warnings that default runs get, and follows each finding's advice.
Limits may be chosen on the group `development`, whose data and seeds `reported` does not share.
"""

import argparse
import gzip
import json
import math
import subprocess
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, NamedTuple

import numpy
import pandas
from PIL import Image

import public_tables
from program import trainyard

FAULTS = {
    "low rate": {"LEARNING_RATE_TOO_LOW"},
    "high rate": {"LEARNING_RATE_TOO_HIGH", "DIVERGED"},
    "dead units": {"DEAD_UNITS"},
    "vanishing": {"VANISHING_GRADIENTS"},
    "overfitting": {"OVERFITTING", "OVERFITTING_NUMBERS", "VALIDATION_LOSS_RISES"},
    "too short": {"TOO_FEW_EPOCHS", "TOO_FEW_ITERATIONS", "ENDS_TOO_EARLY"},
}
WARNINGS = set().union(*FAULTS.values())
WRONG_LABELS = 0.3
# Starting a command takes as long as most of these runs, so several overlap.
COMMANDS = ThreadPoolExecutor(4)


class Group(NamedTuple):
    seed: int
    mnist_part: str
    planted_tables: tuple[str, str]
    default_tables: str


GROUPS = {
    "development": Group(
        100,
        "train",
        ("olive", "concrete"),
        "attrition BEPS biopsy brca OJ olive penguins Pima.tr2 SwissLabor Auto Carseats concrete"
        " Hitters Gestation",
    ),
    "reported": Group(
        200,
        "t10k",
        ("Weather", "epa2021"),
        "Chile Hawks Kershaw Weather epa2021 ESS9GB ESS10NO Schooling ncbirths HMDA ais"
        " SaratogaHouses College polls_us_election_2016",
    ),
}


class Run(NamedTuple):
    """A run that has diverged has no estimate, and its error in place of the findings."""

    id: str
    codes: list[str]
    live_codes: set[str]
    remedy: dict[str, Any]
    error: float


def layers(*parts: tuple[str, int]) -> tuple[str, str]:
    return "--layers", ", ".join(text for text, count in parts for _ in range(count))


def plantings(fault: str, kind: str) -> list[tuple[str, ...]]:
    """Returns the options of four runs, which differ in the fault's strength and in the network."""
    small = layers(("dense 64, relu", 2))
    other = layers(("conv 8, relu, maxpool 2", 2)) if kind == "pictures" else ("--units", "48")
    wide = layers(("dense 32, relu" if kind == "recordings" else "dense 128, relu", 2))
    long = ("--keep", "last", "--weight-decay", "0", "--epochs")
    options: dict[str, list[tuple[str, ...]]] = {
        "low rate": [
            ("--learning-rate", "2e-5", *small),
            ("--learning-rate", "1e-6"),
            ("--learning-rate", "1e-5", *other),
            ("--learning-rate", "1e-4", "--optimizer", "sgd", *small),
        ],
        "high rate": [
            ("--learning-rate", "0.2", *small),
            ("--learning-rate", "1"),
            ("--learning-rate", "0.5", *other),
            ("--learning-rate", "2", "--optimizer", "sgd", *small),
        ],
        "dead units": [
            layers(("dense 1, relu", 6)),
            layers(("dense 2, relu", 16)),
            layers(("dense 3, relu", 40)),
            layers(("dense 16, relu", 1), ("dense 1, relu", 8), ("dense 16, relu", 1)),
        ],
        "vanishing": [
            layers(("dense 32, sigmoid", 8)),
            layers(("dense 16, sigmoid", 12)),
            ("--optimizer", "sgd", "--learning-rate", "0.01", *layers(("dense 64, sigmoid", 5))),
            layers(("dense 64, sigmoid", 10)),
        ],
        "overfitting": [
            (*long, "60", *wide),
            (*long, "100", *small),
            (*long, "120", *wide),
            (*long, "80", "--learning-rate", "0.003", *small),
        ],
        "too short": [
            ("--epochs", "1", *small),
            ("--epochs", "1", "--batch-size", "128"),
            ("--epochs", "2", "--batch-size", "128", *other),
            ("--epochs", "3", "--batch-size", "128", *small),
        ],
    }
    return options[fault]


class Data(NamedTuple):
    """Stores the datasets of a group. With `noisy`, they are small and have wrong labels."""

    group: Group
    folder: Path
    mnist: Path

    def store(self, file: Path, *options: str) -> str:
        trainyard("dataset", "add", file, "--name", file.stem, *options)
        return file.stem

    def labels(self, true: Any, noisy: bool) -> Any:
        random = numpy.random.default_rng(self.group.seed)
        wrong = random.random(len(true)) < (WRONG_LABELS if noisy else 0)
        return numpy.where(wrong, random.permutation(true), true)

    def table(self, name: str, noisy: bool = False) -> str:
        table = public_tables.TABLES[name]
        rows = public_tables.load(table).sample(frac=1, random_state=self.group.seed)
        rows = rows.head(500 if noisy else 1000)
        file = self.folder / f"{name}-{len(rows)}-{noisy}.csv".lower().replace(".tr", "-tr")
        rows.assign(**{table.label: self.labels(rows[table.label], noisy)}).to_csv(
            file, index=False
        )
        return self.store(file, "--label", table.label)

    def pictures(self, count: int, noisy: bool = False) -> str:
        def read(kind: str, header: int) -> Any:
            file = self.mnist / f"{self.group.mnist_part}-{kind}-ubyte.gz"
            return numpy.frombuffer(gzip.decompress(file.read_bytes())[header:], numpy.uint8)

        images = read("images-idx3", 16).reshape(-1, 28, 28)
        folder = self.folder / f"digits-{self.group.seed}-{count}"
        for i, label in enumerate(self.labels(read("labels-idx1", 8)[:count], noisy)):
            (folder / str(label)).mkdir(parents=True, exist_ok=True)
            Image.fromarray(images[i]).save(folder / str(label) / f"{i}.png")
        return self.store(folder)

    def recordings(self, count: int, noisy: bool = False) -> str:
        """Waves of four frequencies in noise."""
        random = numpy.random.default_rng(self.group.seed + count)
        file = self.folder / f"waves-{self.group.seed}-{count}.ts"
        lines = ["@problemName waves", "@classLabel true 0 1 2 3", "@data"]
        for i, label in enumerate(self.labels(numpy.arange(count) % 4, noisy)):
            angles = numpy.linspace(0, 2 * math.pi * (3 + i % 4), 60) + random.uniform(0, 7)
            values = numpy.sin(angles) + random.normal(0, 1, 60)
            lines.append(",".join(f"{value:.3f}" for value in values) + f":{label}")
        file.write_text("\n".join(lines), encoding="utf-8")
        return self.store(file)


def follow(*command: str) -> Run:
    try:
        printed = trainyard(*command, "--json")
    except subprocess.CalledProcessError as failed:
        if b"DIVERGED" not in failed.stdout:
            raise
        printed = failed.stdout.decode()
    events = [json.loads(line) for line in printed.splitlines()]
    points = [event for event in events if event["event"] == "metric"]
    live = {finding["code"] for point in points for finding in point.get("findings", [])}
    result = next((event for event in events if event["event"] == "result"), None)
    if result is None:
        return Run("", ["DIVERGED"], live, {}, math.inf)
    findings, estimate = result.get("findings", []), result["estimate"]
    error = 1 - estimate["value"] if estimate["metric"] == "accuracy" else estimate["value"]
    remedy = findings[0]["remedy"] if findings else {}
    codes = [finding["code"] for finding in findings]
    return Run(result["runId"], codes, live, remedy, error)


def apply_remedy(run: Run) -> Run | None:
    request = run.remedy.get("request", {})
    if run.remedy.get("action") == "continue":
        return follow("continue", run.id, "--epochs", str(request["epochs"]))
    if run.remedy.get("action") == "clone":
        return follow("clone", run.id, *(f"--set={key}={value}" for key, value in request.items()))
    return None


def planted(data: Data, faults: list[str]) -> Iterator[tuple[str, str, tuple[str, ...]]]:
    datasets = {
        noisy: {
            "table": [data.table(name, noisy) for name in data.group.planted_tables],
            "pictures": [data.pictures(500 if noisy else 1200, noisy)],
            "recordings": [data.recordings(160 if noisy else 200, noisy)],
        }
        for noisy in {fault == "overfitting" for fault in faults}
    }
    for fault in faults:
        for kind, names in datasets[fault == "overfitting"].items():
            for i, options in enumerate(plantings(fault, kind)):
                # A named model type has no trees, which would hide the fault in the score.
                model = "cnn" if any("conv" in option for option in options) else "mlp"
                seed = data.group.seed + 10 * list(FAULTS).index(fault) + i
                given = ("--dataset", names[i % len(names)], "--folds", "1", "--seed", str(seed))
                epochs = () if "--epochs" in options else ("--epochs", "15")
                yield fault, kind, ("train", model, *given, *epochs, *options)


def default_runs(data: Data) -> Iterator[tuple[str, Run]]:
    names = [data.table(name) for name in data.group.default_tables.split()]
    names += [data.pictures(count) for count in (300, 800, 2000)]
    names += [data.recordings(count) for count in (60, 120, 240)]
    seed = str(data.group.seed)
    return COMMANDS.map(
        lambda name: (name, follow("train", "--dataset", name, "--seed", seed)), names
    )


def print_sums(rows: list[dict[str, Any]]) -> None:
    if rows:
        print(pandas.DataFrame(rows).groupby("fault", sort=False).sum().to_string(), flush=True)


def report_faults(data: Data, faults: list[str]) -> list[tuple[str, Run]]:
    """Returns the runs whose first finding names their fault."""
    cases = list(planted(data, faults))
    runs = COMMANDS.map(lambda case: follow(*case[2]), cases)
    rows, named = [], []
    for (fault, kind, _), run in zip(cases, runs, strict=True):
        print(fault, kind, run.id, *run.codes, f"error {run.error:.3g}", sep=", ", flush=True)
        first = bool(FAULTS[fault] & set(run.codes[:1]))
        live = bool(FAULTS[fault] & run.live_codes)
        rows.append({"fault": fault, "runs": 1, "named first": first, "named live": live})
        if first:
            named.append((fault, run))
    print_sums(rows)
    return named


def report_advice(named: list[tuple[str, Run]]) -> None:
    rows = []
    mended = COMMANDS.map(apply_remedy, [run for _, run in named])
    for (fault, run), after in zip(named, mended, strict=True):
        if after:
            print(fault, run.id, f"error {run.error:.3g} -> {after.error:.3g}", flush=True)
            rows.append({"fault": fault, "advice followed": 1, "helped": after.error < run.error})
    print_sums(rows)


def report_defaults(data: Data) -> None:
    warnings = {name: WARNINGS & {*run.codes, *run.live_codes} for name, run in default_runs(data)}
    warned = {name: sorted(codes) for name, codes in warnings.items() if codes}
    print(f"{len(warned)} of {len(warnings)} default runs have a warning:", warned, flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("mnist", type=Path, help="a folder with the four IDX files of MNIST")
    parser.add_argument("--group", choices=GROUPS, default="reported")
    parser.add_argument("--only", nargs="+", choices=[*FAULTS, "defaults"])
    parser.add_argument("--seed", type=int, help="replaces the group's seed")
    options = parser.parse_args()
    group = GROUPS[options.group]
    if options.seed is not None:
        group = group._replace(seed=options.seed)
    wanted = options.only or [*FAULTS, "defaults"]
    with tempfile.TemporaryDirectory() as folder:
        data = Data(group, Path(folder), options.mnist)
        named = report_faults(data, [fault for fault in FAULTS if fault in wanted])
        if "defaults" in wanted:
            report_defaults(data)
        report_advice(named)


if __name__ == "__main__":
    main()
