"""Compares the default gradient with the exact one, on stored datasets of pictures.

Both train in turns with the same seeds. The speed is that of all epochs.
"""

import argparse
import json

import pandas

from program import trainyard


def train(dataset: str, model: str, seed: int, gradient: str) -> dict[str, float]:
    settings = ["--seed", str(seed), "--gradient", gradient]
    trainyard("train", model, "--dataset", dataset, *settings)
    result: dict[str, float] = json.loads(trainyard("show", "last", "--json"))["result"]
    return result


def compare(dataset: str, model: str, seed: int) -> dict[str, float]:
    auto, exact = (train(dataset, model, seed, gradient) for gradient in ("auto", "exact"))
    return {
        "accuracy": 100 * auto["testAccuracy"],
        "exact_accuracy": 100 * exact["testAccuracy"],
        "loss_ratio": auto["testLoss"] / exact["testLoss"],
        "speed_ratio": auto["imagesPerSecond"] / exact["imagesPerSecond"],
    }


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("datasets", nargs="+")
    parser.add_argument("--models", nargs="+", default=["mlp", "cnn", "lstm"])
    parser.add_argument("--seeds", type=int, default=5)
    options = parser.parse_args()
    for dataset in options.datasets:
        for model in options.models:
            pairs = pandas.DataFrame(compare(dataset, model, seed) for seed in range(options.seeds))
            means = pairs.mean()
            means["standard_error"] = (pairs.accuracy - pairs.exact_accuracy).sem()
            print(dataset, model, means.round(2).to_dict(), flush=True)


if __name__ == "__main__":
    main()
