"""The PyTorch side of `trainyard bench --peer`. Prints its result as one line of JSON."""

import json
from argparse import ArgumentParser, Namespace
from pathlib import Path
from time import perf_counter

import torch

import process
from dataset import read_export
from networks import MODELS, Layout, flop_per_item
from peak import peak_gflops
from training import Settings, fastest_threads, train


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
    training = commands.add_parser("train", help="train and test one network")
    training.add_argument("export", type=Path, help="a file of `trainyard export` with a dataset")
    training.add_argument("model", choices=MODELS)
    training.add_argument("--units", type=numbers, required=True, help="such as 512,256")
    training.add_argument("--filters", type=numbers, default=(), help="of a CNN, such as 32,64")
    training.add_argument("--threads", type=numbers, default=(1,), help="of several, the fastest")
    training.add_argument("--epochs", type=positive, default=1)
    training.add_argument("--steps", type=positive, help="the most batches in an epoch")
    training.add_argument("--batch-size", type=positive, default=128)
    training.add_argument("--learning-rate", type=float, default=0.001)
    training.add_argument("--seed", type=int, default=42)
    arguments = parser.parse_args()
    if arguments.command == "train" and (arguments.model == "cnn") != bool(arguments.filters):
        parser.error("a CNN needs --filters, and other models have none")
    return arguments


def measure_peak(arguments: Namespace) -> dict[str, object]:
    return {
        "oneThreadGflops": peak_gflops(1),
        "allThreadsGflops": peak_gflops(arguments.cores),
    }


def measure_training(arguments: Namespace) -> dict[str, object]:
    torch.set_num_threads(arguments.threads[0])
    start = perf_counter()
    data = read_export(arguments.export)
    reading_seconds = perf_counter() - start
    layout = Layout(
        arguments.model, data.rows, data.columns, data.classes, arguments.units, arguments.filters
    )
    settings = Settings(
        arguments.epochs,
        arguments.batch_size,
        arguments.learning_rate,
        arguments.seed,
        arguments.steps,
    )
    threads = fastest_threads(list(arguments.threads), data.training, layout, settings)
    torch.set_num_threads(threads)
    start = perf_counter()
    result = train(data, layout, settings)
    return {
        "version": torch.__version__.partition("+")[0],
        "threads": threads,
        "imagesPerSecond": result.images_per_second,
        "accuracy": result.accuracy,
        "testSeconds": result.test_seconds,
        "runSeconds": reading_seconds + perf_counter() - start,
        "parameters": result.parameters,
        "flopPerItem": flop_per_item(layout),
    }


def main() -> None:
    arguments = parse_arguments()
    if arguments.end_with_input:
        process.end_with_input()
    process.tune()
    measure = measure_peak if arguments.command == "peak" else measure_training
    print(json.dumps(measure(arguments)))


if __name__ == "__main__":
    main()
