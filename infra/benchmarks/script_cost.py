"""Measures how much longer the steps of a tiny MLP take under `trainyard run`.

It uses the Trainyard that runs, and adds runs to it. The script runs with and without it in turns.
"""

import argparse
import statistics
import subprocess
import sys

SCRIPT = """
import time, torch
torch.set_num_threads(1)
model = torch.nn.Sequential(torch.nn.Linear(16, 32), torch.nn.ReLU(), torch.nn.Linear(32, 4))
optimizer = torch.optim.Adam(model.parameters())
rows, labels = torch.randn(32, 16), torch.randint(4, (32,))
for steps in (1000, 10_000):
    start = time.perf_counter()
    for _ in range(steps):
        optimizer.zero_grad()
        torch.nn.functional.cross_entropy(model(rows), labels).backward()
        optimizer.step()
    print(time.perf_counter() - start)
"""


def seconds(*launcher: str) -> list[float]:
    command = [*launcher, sys.executable, "-c", SCRIPT]
    return list(map(float, subprocess.run(command, capture_output=True, check=True).stdout.split()))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="the file bin/trainyard")
    parser.add_argument("--repeats", type=int, default=5)
    options = parser.parse_args()
    rounds = [(seconds(), seconds(options.program, "run", "--")) for _ in range(options.repeats)]
    for part, name in enumerate(("The first 1,000", "The next 10,000")):
        plain, followed = (statistics.median(it[side][part] for it in rounds) for side in (0, 1))
        added = f"{1000 * (followed - plain):.0f} ms, {followed / plain - 1:.1%}"
        print(f"{name} steps, {plain:.2f} s: trainyard run adds {added}")


if __name__ == "__main__":
    main()
