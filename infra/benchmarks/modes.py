"""Compares the embedded mode with the local cluster, on the same data and in one run. Needs Linux.

It measures the embedded mode, moves the data into a cluster, and measures that. The Python
that runs it needs pandas and CatBoost.
"""

import argparse
import json
import os
import statistics
import tempfile
import time
from pathlib import Path
from typing import Any

import verdict
from program import trainyard

SECONDS_UNTIL_IDLE = 120
SECONDS_OF_IDLE = 30


def seconds(*commands: list[str | Path]) -> float:
    start = time.monotonic()
    for command in commands:
        trainyard(*command)
    return time.monotonic() - start


def from_stopped(*commands: list[str | Path]) -> float:
    trainyard("down")
    return seconds(*commands)


def processor_seconds(pids: list[int]) -> float:
    fields = [Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split() for pid in pids]
    return sum(int(stat[11]) + int(stat[12]) for stat in fields) / os.sysconf("SC_CLK_TCK")


def idle(home: Path) -> dict[str, float]:
    time.sleep(SECONDS_UNTIL_IDLE)
    status = json.loads(trainyard("status", "--json"))
    pids = [service["pid"] for service in status["services"] if service["pid"]]
    pids.append(json.loads((home / "supervisor.json").read_text())["process"]["pid"])
    before = processor_seconds(pids)
    time.sleep(SECONDS_OF_IDLE)
    return {
        "idle: MB": status["cluster"]["memoryBytes"] / 1e6,
        "idle: % of a core": 100 * (processor_seconds(pids) - before) / SECONDS_OF_IDLE,
    }


def speeds(report: dict[str, Any]) -> dict[str, float]:
    delivery = report["metricDelivery"]
    return {f"{run['model']}: images/s": run["imagesPerSecond"] for run in report["trainings"]} | {
        "a metric reaches a client: median ms": delivery["medianMillis"],
        "a metric reaches a client: 99 % ms": delivery["p99Millis"],
    }


def measure(home: Path, tables: Path, with_speeds: bool) -> dict[str, float]:
    figures = verdict.measure(tables)
    figures["stopped to the list of models: s"] = statistics.median(
        from_stopped(["start"], ["model", "list"]) for _ in range(verdict.TURNS)
    )
    # The idle figures are those after work.
    verdict.trainyard_seconds(verdict.write_table(tables))
    figures |= idle(home)
    return figures | (speeds(json.loads(trainyard("bench", "--json"))) if with_speeds else {})


def report(embedded: dict[str, float], cluster: dict[str, float]) -> list[str]:
    return [f"{'':40}{'embedded':>10}{'cluster':>10}{'ratio':>8}"] + [
        f"{name:40}{value:10.2f}{cluster[name]:10.2f}{value / cluster[name]:8.2f}"
        for name, value in embedded.items()
    ]


def compare_modes(home: Path, tables: Path, with_speeds: bool) -> list[str]:
    embedded = measure(home, tables, with_speeds)
    print(embedded, flush=True)
    print(f"moved into a cluster in {seconds(['up', '--detach']):.0f} s", flush=True)
    return report(embedded, measure(home, tables, with_speeds))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--home", type=Path, help="a home of the embedded mode; its data is moved")
    parser.add_argument("--no-speeds", action="store_true", help="leave out the runs on MNIST")
    parser.add_argument(
        "--only-verdict",
        action="store_true",
        help="only the times to the verdict beside CatBoost's, in the embedded mode; moves no data",
    )
    parser.add_argument("--columns", type=int, default=verdict.COLUMNS, help="for --only-verdict")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as scratch:
        home = (options.home or Path(scratch, "home")).resolve()
        os.environ["TRAINYARD_HOME"] = str(home)
        try:
            if options.only_verdict:
                figures = verdict.measure(Path(scratch), options.columns)
                lines = [f"{name:40}{value:10.2f}" for name, value in figures.items()]
            else:
                lines = compare_modes(home, Path(scratch), not options.no_speeds)
        finally:
            trainyard("down")
    print(*lines, sep="\n")


if __name__ == "__main__":
    main()
