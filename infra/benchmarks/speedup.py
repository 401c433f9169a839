"""Times whole runs on one simulated computer, and with the help of others that have joined it."""

import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from statistics import median
from threading import Timer

import pandas as pd

from computers import Computer, simulated
from speedup_cases import CASES, command, store_data

LINKS = {"cable": None, "wifi": 30, "slow": 2, "outage": 30}
# With the link "outage", the guests lose their Wi-Fi between these seconds of a run.
OUTAGE = (15, 25)


@dataclass(frozen=True)
class Measurement:
    seconds: float
    accuracy: float = 0


def measure(host: Computer, case: str, label: str, seed: int, epochs: int | None) -> Measurement:
    arguments = command(host, case, epochs) + (["--workers", "1"] if label == "alone" else [])
    start = time.monotonic()
    printed = host.trainyard(*arguments, "--seed", str(seed), "--json")
    seconds = time.monotonic() - start
    details, accuracy = "", 0.0
    if case != "search":
        run = json.loads(printed.splitlines()[-1])["runId"]
        view = json.loads(host.trainyard("show", run, "--json"))
        result = view["result"]
        accuracy = result["testAccuracy"]
        phases = {phase: round(spent, 1) for phase, spent in result["seconds"].items()}
        details = f"(command {seconds:.1f} s) {accuracy} {phases} {result.get('computers')}"
        start, end = (pd.Timestamp(view[at]).timestamp() for at in ("submittedAt", "endedAt"))
        seconds = end - start
    print(f"{case}, {label}, seed {seed}: {seconds:.1f} s {details}", flush=True)
    return Measurement(seconds, accuracy)


def plan_outage(guests: list[Computer]) -> None:
    for guest in guests:
        Timer(OUTAGE[0], guest.disconnect).start()
        Timer(OUTAGE[1], guest.connect, [LINKS["outage"]]).start()


def warm_up(host: Computer, case: str) -> None:
    """Afterwards, each computer has the dataset or the encoder, and compiled code."""
    host.trainyard(*command(host, "short" if case == "search" else case, epochs=1, photos=100))


def join(host: Computer, guests: list[Computer]) -> None:
    with ThreadPoolExecutor() as threads:
        joins = []
        for guest in guests:
            printed = host.trainyard("up", "--share", "--detach")
            invitation = re.findall(r"trainyard join (\S+) (\S+)", printed)[0]
            name = f"--name=laptop{guest.number}"
            joins.append(threads.submit(guest.trainyard, "join", *invitation, name))
        for joined in joins:
            joined.result()


def measure_peer(computers: list[Computer], case: str, accuracy: float) -> None:
    host, arguments = computers[0], CASES[case].split()
    dataset = "fashion" if case == "fashion" else "mnist"
    export = host.folder / f"{dataset}.zip"
    if not export.exists():
        host.trainyard("export", "--dataset", dataset, "-o", export)
    group = f"GLOO_SOCKET_IFNAME=wire MASTER_ADDR={host.address} MASTER_PORT=29500"
    program = Path(__file__).with_name("ddp.py")
    peer = (sys.executable, str(program), str(export), arguments[1], str(accuracy))
    ranks = [
        subprocess.Popen(
            each.command(*group.split(), f"WORLD_SIZE={len(computers)}", f"RANK={rank}", *peer)
        )
        for rank, each in enumerate(computers)
    ]
    if {rank.wait() for rank in ranks} != {0}:
        raise RuntimeError("PyTorch has failed")


def compare(computers: list[Computer], options: argparse.Namespace) -> None:
    host, *guests = computers

    def medians(case: str, label: str) -> Measurement:
        for computer, part in zip(computers, options.cores, strict=True):
            computer.limit(part)
        runs = []
        for seed in range(options.seeds):
            if label == "outage":
                plan_outage(guests)
            runs.append(measure(host, case, label, seed + 1, options.epochs))
        return Measurement(median(r.seconds for r in runs), median(r.accuracy for r in runs))

    def lift_limits() -> None:
        for computer in computers:
            computer.limit(1)
            computer.connect(None)

    def prepare(case: str) -> None:
        lift_limits()
        warm_up(host, case)

    host.trainyard("up", "--share", "--detach")
    for case in options.cases:
        store_data(host, case, options)
    # Nothing keeps trials from a computer that has joined, and even idle guests slow down a host
    # with a part of a core. Other cases are timed in turns.
    early = {}
    for case in options.cases:
        if case == "search" or options.cores[0] < 1:
            prepare(case)
            early[case] = medians(case, "alone")
    lift_limits()
    join(host, guests)
    for case in options.cases:
        prepare(case)
        alone = early.get(case) or medians(case, "alone")
        for link in options.links:
            for guest in guests:
                guest.connect(LINKS[link])
            shared = medians(case, link)
            print(f"speed-up of {case}, {link}: {alone.seconds / shared.seconds:.2f}", flush=True)
            if options.peer and case in ("cnn", "lstm", "mlp", "fashion"):
                measure_peer(computers, case, shared.accuracy)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("cases", nargs="+", choices=CASES)
    parser.add_argument("--links", nargs="+", choices=LINKS, default=["cable", "wifi"])
    parser.add_argument("--cores", nargs="+", type=float, default=[1, 1], help="of each, up to 1")
    parser.add_argument("--seeds", type=int, default=1)
    parser.add_argument("--peer", action="store_true", help="also time PyTorch")
    parser.add_argument("--pictures", type=Path, help="for cifar: a folder with train and test")
    parser.add_argument("--epochs", type=int, help="for cifar, and for cases that name theirs")
    options = parser.parse_args()
    if "cifar" in options.cases and not options.pictures:
        parser.error("the case cifar needs --pictures FOLDER")
    if {"photos", "boxes"} & set(options.cases) and "TRAINYARD_WEIGHTS_DIR" not in os.environ:
        parser.error(
            "the simulated computers have no internet: set TRAINYARD_WEIGHTS_DIR to the FOLDER of "
            "`trainyard encoder fetch dinov2-small --to FOLDER`"
        )
    with (
        tempfile.TemporaryDirectory(prefix="ty") as folder,
        simulated(Path(folder), len(options.cores)) as computers,
    ):
        compare(computers, options)


if __name__ == "__main__":
    main()
