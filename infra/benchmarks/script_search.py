"""Compares a search over a public script with the whole grid of the same options.

The script is makemore.py of github.com/karpathy/makemore, unchanged; it logs its test loss every
500 steps. Trainyard must run with two workers, and allow your scripts. The seed of makemore also
chooses its test words, so the noise between seeds includes that choice.
"""

import argparse
import json
import os
import statistics
from datetime import datetime
from typing import Any

from program import trainyard

STEPS_PER_VALUE = 500
GRID = {"learning-rate": "0.0001,0.0003,0.001,0.003,0.01", "n-embd2": "16,128"}
MAKEMORE_SEED = 3407


def search(space: dict[str, str], fixed: dict[str, Any], epochs: int, method: str) -> Any:
    """Returns the ended search, with its time in `seconds`."""
    options = [f"--set={name}={values}" for name, values in space.items()]
    options += ["--minimize=Loss/test", f"--epochs={epochs}", f"--method={method}", "--json"]
    command = ["python", "makemore.py", "--type=mlp", "--num-workers=0"]
    command += [f"--max-steps={epochs * STEPS_PER_VALUE + 1}"]
    command += [f"--{name}={value}" for name, value in fixed.items()]
    command += [f"--{name}={{{name}}}" for name in space]
    lines = trainyard("search", *options, "--env=OMP_NUM_THREADS=1", "--", *command)
    ended = json.loads(lines.splitlines()[-1])
    start, end = (datetime.fromisoformat(ended[key]) for key in ("submittedAt", "endedAt"))
    return ended | {"seconds": (end - start).total_seconds()}


def best_settings(ended: Any) -> Any:
    return next(it["settings"] for it in ended["trials"] if it["runId"] == ended["bestRunId"])


def describe(name: str, ended: Any) -> None:
    whole = sum(trial["state"] == "SUCCEEDED" for trial in ended["trials"])
    print(
        f"{name}: {ended['seconds']:.0f} s, {whole} of {ended['runs']} trials to their end, "
        f"{ended['epochsTrained']} values, loss {ended['bestValue']:.4f} {best_settings(ended)}",
        flush=True,
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", help="with makemore.py and names.txt")
    parser.add_argument("--epochs", type=int, default=6, help="of 500 steps each")
    parser.add_argument("--small", action="store_true", help="only two trials, to try it")
    arguments = parser.parse_args()
    os.chdir(arguments.folder)
    space = {"learning-rate": "0.0001,0.001"} if arguments.small else GRID
    grid = search(space, {}, arguments.epochs, "grid")
    describe("grid", grid)
    early = search(space, {}, arguments.epochs, "asha")
    describe("search", early)
    seeds = search({"seed": "1,2"}, best_settings(grid), arguments.epochs, "grid")
    losses = [grid["bestValue"], *(trial["value"] for trial in seeds["trials"])]
    print(f"seeds {MAKEMORE_SEED}, 1, 2: " + ", ".join(f"{loss:.4f}" for loss in losses))
    print(
        f"The search took {early['seconds'] / grid['seconds']:.0%} of the grid's time. Its loss "
        f"differs by {early['bestValue'] - grid['bestValue']:.4f}; the standard deviation "
        f"between seeds is {statistics.stdev(losses):.4f}."
    )


if __name__ == "__main__":
    main()
