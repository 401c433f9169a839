"""The PyTorch side of `trainyard bench --peer`. Prints its result as one line of JSON."""

import json
from argparse import ArgumentParser, Namespace
from dataclasses import fields
from pathlib import Path
from time import perf_counter

import torch

import process
from dataset import Dataset, read_export
from networks import MODELS, Layout, flop_per_item
from peak import peak_gflops
from presets import WIDTHS
from training import OPTIMIZERS, SCHEDULES, Settings, fastest_threads, train


def positive(text: str) -> int:
    if int(text) < 1:
        raise ValueError(text)
    return int(text)


def numbers(text: str) -> tuple[int, ...]:
    return tuple(positive(part) for part in text.split(","))


def parse_arguments() -> Namespace:
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--end-with-input", action="store_true", help="end when stdin is closed")
    commands = parser.add_subparsers(dest="command", required=True)
    peak = commands.add_parser("peak", help="measure the peak of the matrix product")
    peak.add_argument("--cores", type=positive, required=True)
    network = ArgumentParser(add_help=False)
    network.add_argument("export", type=Path, help="a file of `trainyard export` with a dataset")
    network.add_argument("model", choices=MODELS)
    layers = network.add_mutually_exclusive_group(required=True)
    layers.add_argument("--layers", choices=WIDTHS, help="the preset of a CNN")
    layers.add_argument("--units", type=numbers, default=(), help="such as 512,256")
    network.add_argument("--filters", type=numbers, default=(), help="of a CNN, such as 32,64")
    network.add_argument("--epochs", type=positive, default=1)
    network.add_argument("--steps", type=positive, help="the most batches in an epoch")
    network.add_argument("--batch-size", type=positive, default=128)
    network.add_argument("--learning-rate", type=float, default=0.001)
    network.add_argument("--seed", type=int, default=42)
    network.add_argument("--optimizer", choices=OPTIMIZERS, default="adam")
    network.add_argument("--schedule", choices=SCHEDULES, default="constant")
    for option in ("--weight-decay", "--warmup-epochs", "--label-smoothing", "--shift"):
        network.add_argument(option, type=float, default=0)
    network.add_argument("--mirror", type=json.loads, choices=(True, False), default=False)
    trials = commands.add_parser("threads", parents=[network], help="find the fastest threads")
    trials.add_argument("--among", type=numbers, required=True, help="such as 1,2,4")
    training = commands.add_parser("train", parents=[network], help="train and test one network")
    training.add_argument("--threads", type=positive, default=1)
    arguments = parser.parse_args()
    if arguments.command != "peak":
        if (arguments.model == "cnn") != bool(arguments.filters or arguments.layers):
            parser.error("a CNN needs --filters or --layers, and other models have neither")
        if arguments.optimizer == "muon" and not arguments.layers:
            parser.error("muon needs --layers")
    return arguments


def measure_peak(arguments: Namespace) -> dict[str, object]:
    return {
        "oneThreadGflops": peak_gflops(1),
        "allThreadsGflops": peak_gflops(arguments.cores),
    }


def describe(arguments: Namespace, data: Dataset) -> tuple[Layout, Settings]:
    layers = (arguments.units, arguments.filters, arguments.layers)
    layout = Layout(arguments.model, data.rows, data.columns, data.classes, *layers, data.channels)
    return layout, Settings(*(getattr(arguments, field.name) for field in fields(Settings)))


def measure_threads(arguments: Namespace) -> dict[str, object]:
    data = read_export(arguments.export)
    layout, settings = describe(arguments, data)
    return {"threads": fastest_threads(list(arguments.among), data.training, layout, settings)}


def measure_training(arguments: Namespace) -> dict[str, object]:
    torch.set_num_threads(arguments.threads)
    start = perf_counter()
    data = read_export(arguments.export)
    layout, settings = describe(arguments, data)
    result = train(data, layout, settings)
    return {
        "version": torch.__version__.partition("+")[0],
        "threads": arguments.threads,
        "imagesPerSecond": result.images_per_second,
        "accuracy": result.accuracy,
        "testSeconds": result.test_seconds,
        "runSeconds": perf_counter() - start,
        "parameters": result.parameters,
        "flopPerItem": flop_per_item(layout),
    }


def main() -> None:
    arguments = parse_arguments()
    if arguments.end_with_input:
        process.end_with_input()
    process.tune()
    commands = {"peak": measure_peak, "threads": measure_threads, "train": measure_training}
    print(json.dumps(commands[arguments.command](arguments)))


if __name__ == "__main__":
    main()
