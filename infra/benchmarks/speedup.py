"""Times whole runs on simulated computers of two cores, which share one link. Needs root.

All times are those of the simulated computers. Arguments after -- go to `trainyard train`.
"""

import argparse
import itertools
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass
from pathlib import Path

import speedup_cluster as cluster
import speedup_faults as faults
from computers import Room
from speedup_cases import CASES, ENCODED_CASES, command, dataset_of, store_data, warm_up_command
from speedup_curve import Point, show
from speedup_options import LINKS, parse
from speedup_run import Outcome, time_command
from speedup_warm_up import cancel_open_runs, load_on_each, train_on_each
from speedup_watch import Watch

PEER_CASES = ("cnn", "lstm", "mlp", "fashion", "cifar")


@dataclass(frozen=True)
class Trial:
    """Each has a newly started cluster, so that none inherits data in memory from another."""

    case: str
    count: int
    link: str
    seed: int
    options: argparse.Namespace

    @property
    def newcomers(self) -> int:
        return faults.NEWCOMERS if self.options.churn and self.count > 1 else 0

    @property
    def cores(self) -> float:
        """Of each computer, and of the host's services. One thread can use at most one."""
        return float(min(1, self.options.cores / (self.count + 1)))

    def __str__(self) -> str:
        return "-".join(filter(None, (self.case, str(self.count), self.link, f"seed{self.seed}")))


def measure(trial: Trial) -> Outcome:
    folder = trial.options.keep / f"{time.strftime('%H%M%S')}-{trial}"
    folder.mkdir(parents=True)
    _announce(f"{trial}: starts the host")
    try:
        with cluster.hosted(trial.options.homes, trial.count + trial.newcomers) as room:
            arguments = prepare(room, trial)
            room.slow_down(trial.cores, LINKS.get(trial.link))
            scale = f"{trial.cores:.3f} cores each, factor {room.clock.factor:.3g}"
            _announce(f"{trial}: trainyard {' '.join(arguments)}; {scale}")
            outcome = run(room, trial, arguments, folder)
            _announce(f"{trial}: {outcome}")
            return outcome
    finally:
        for home in trial.options.homes.iterdir():
            for log in cluster.log_files(home):
                shutil.move(log, folder / f"{home.name}-{log.name}")
        _announce(f"{trial}: stopped; the logs are in {folder}")


def _announce(text: str) -> None:
    print(f"{time.strftime('%H:%M:%S')} {text}")


def prepare(room: Room, trial: Trial) -> list[str]:
    """Returns the command to time."""
    options, (host, *guests) = trial.options, room.computers
    cancel_open_runs(host)
    _announce(f"{trial}: stores the data")
    store_data(host, trial.case, options)
    if not options.cached:
        for guest in guests:
            cluster.forget_data(guest)
    _announce(f"{trial}: starts the guests")
    # Many computers on few cores need longer timeouts, and spend less on heartbeats with them.
    room.clock.slow_down(max(1, trial.count / 4))
    cluster.start_guests(host, guests[: trial.count - 1])
    if not options.cold:
        _announce(f"{trial}: warms up")
        train_on_each(host, trial.count, warm_up_command(host, trial.case, options))
    arguments = command(host, trial.case, options)
    if options.cached and trial.count > 1 and trial.case not in ENCODED_CASES:
        load_on_each(host, trial.count, ["train", "mlp", "--dataset", dataset_of(arguments)])
    host.workers()
    return [*arguments, "--seed", str(trial.seed), *options.arguments]


def run(room: Room, trial: Trial, arguments: list[str], folder: Path) -> Outcome:
    options = trial.options
    if trial.count > 1 and (options.churn or options.slow_guest):
        faults.slow_first_guest(room)
    with ThreadPoolExecutor() as threads:
        churn = faults.Churn(threads)

        def goes_on(watch: Watch) -> bool:
            if trial.link == "outage":
                faults.outage(watch)
            if trial.newcomers:
                churn(watch)
            if trial.count == 1 and options.extrapolate and watch.progress.get("epoch", 0) > 1:
                return False
            return bool(watch.seconds < options.stop_after)

        outcome = time_command(room, arguments, folder, goes_on)
        for failure in churn.failures():
            print(f"  a guest's command has failed: {failure}")
        return outcome


def measure_peer(trial: Trial, accuracy: float | None) -> None:
    """PyTorch keeps the real clock, and divides by the factor. Each rank has the data."""
    options = trial.options
    export = options.homes / "peer.zip"
    export.unlink(missing_ok=True)
    with cluster.hosted(options.homes, trial.count) as room:
        host = room.computers[0]
        store_data(host, trial.case, options)
        dataset = dataset_of(command(host, trial.case, options))
        host.trainyard("export", "--dataset", dataset, "-o", export)
        host.trainyard("down")
        room.slow_down(trial.cores, LINKS.get(trial.link))
        model = "convnet-large" if trial.case == "cifar" else CASES[trial.case].split()[1]
        group = f"GLOO_SOCKET_IFNAME=wire MASTER_ADDR={host.address} MASTER_PORT=29500"
        peer = [*group.split(), f"WORLD_SIZE={trial.count}", sys.executable]
        peer += map(str, (Path(__file__).with_name("ddp.py"), export, model))
        peer += (str(room.clock.factor), str(accuracy or 0))
        ranks = [
            subprocess.Popen(each.command(f"RANK={rank}", *peer))
            for rank, each in enumerate(room.computers)
        ]
        if {rank.wait() for rank in ranks} != {0}:
            raise RuntimeError("PyTorch has failed")


def compare(options: argparse.Namespace) -> None:
    points = [Point(options.cases[0], "", 1, *options.baseline)] if options.baseline else []
    for case, count in itertools.product(options.cases, options.computers):
        for link in options.links if count > 1 else [""]:
            accuracy = None
            for seed in range(options.seeds):
                outcome = measure(Trial(case, count, link, options.first_seed + seed, options))
                accuracy = outcome.accuracy
                if outcome.seconds:
                    points.append(Point(case, link, count, outcome.seconds, *outcome[1:]))
                    with (options.keep / "results.jsonl").open("a") as results:
                        print(json.dumps(asdict(points[-1])), file=results)
            if options.peer and count > 1 and case in PEER_CASES:
                measure_peer(Trial(case, count, link, 1, options), accuracy)
    show(points, options.svg)


def main() -> None:
    options = parse(__doc__)
    sys.stdout = os.fdopen(sys.stdout.fileno(), "w", buffering=1, closefd=False)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with tempfile.TemporaryDirectory(prefix="ty") as folder:
        options.homes = (options.homes or Path(folder, "homes")).resolve()
        options.keep = options.keep or Path(folder, "logs")
        options.homes.mkdir(parents=True, exist_ok=True)
        compare(options)


if __name__ == "__main__":
    main()
