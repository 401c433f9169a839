"""Watches whether a second simulated computer helps throughout a long run, and after outages."""

import argparse
import itertools
import json
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

from computers import Computer, Room
from speedup_cluster import hosted, start_guests
from speedup_options import LINKS

OUTAGE_SECONDS = 20
RETURN_GOAL_SECONDS = 20
PATIENCE_SECONDS = 300


@dataclass(frozen=True)
class WatchedRun:
    host: Computer
    run_id: str

    def is_shared(self) -> bool:
        """Whether the owner has used a result of the guest in its latest rounds."""
        view = self.host.get(f"runs/{self.run_id}")
        workers = (view.get("progress") or {}).get("workers") or {}
        return len(workers.get("speeds", [])) > 1

    def seconds_until_shared(self) -> float:
        start = time.monotonic()
        while not self.is_shared():
            if time.monotonic() - start > PATIENCE_SECONDS:
                raise TimeoutError("the guest does not help")
            time.sleep(1)
        return time.monotonic() - start

    def watch(self, seconds: float) -> list[bool]:
        """One sample of is_shared for about each second."""
        end = time.monotonic() + seconds
        samples = []
        while time.monotonic() < end:
            samples.append(self.is_shared())
            time.sleep(1)
        return samples


def longest_gap(samples: list[bool]) -> int:
    gaps = (len(list(same)) for shared, same in itertools.groupby(samples) if not shared)
    return max(gaps, default=0)


def endure(room: Room, model: str, options: argparse.Namespace) -> bool:
    host, guest = room.computers
    submitted = host.trainyard("train", model, "--epochs", "1000", "--detach", "--json")
    run = WatchedRun(host, json.loads(submitted.splitlines()[-1])["runId"])
    run.seconds_until_shared()
    samples = run.watch(60 * options.minutes)
    share = sum(samples) / max(1, len(samples))
    print(f"{model}: helped {share:.1%} of the time, longest gap {longest_gap(samples)} s")
    returns = []
    for _ in range(options.cuts):
        room.medium.set_lost(guest.number, True)
        run.watch(OUTAGE_SECONDS)
        room.medium.set_lost(guest.number, False)
        returns.append(run.seconds_until_shared())
        print(f"{model}: back {returns[-1]:.0f} s after an outage", flush=True)
        run.watch(3)
    for line in host.trainyard("logs", run.run_id).splitlines():
        if "help" in line:
            print(line, flush=True)
    host.trainyard("cancel", run.run_id)
    return max([longest_gap(samples), *returns]) <= RETURN_GOAL_SECONDS


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("models", nargs="+", choices=["mlp", "cnn", "lstm"])
    parser.add_argument("--minutes", type=float, default=10, help="without an outage")
    parser.add_argument("--cuts", type=int, default=0, help="outages of 20 s afterwards")
    parser.add_argument("--link", choices=["cable", "wifi"], default="wifi")
    parser.add_argument("--busy-loops", type=int, default=0, help="on each computer")
    options = parser.parse_args()
    with (
        tempfile.TemporaryDirectory(prefix="ty") as folder,
        hosted(Path(folder), 2) as room,
        ExitStack() as loops,
    ):
        start_guests(room.computers[0], room.computers[1:])
        room.medium.set_link(LINKS[options.link])
        for computer in room.computers * options.busy_loops:
            loop = subprocess.Popen(computer.command("sh", "-c", "while :; do :; done"))
            loops.enter_context(loop)
            loops.callback(loop.kill)
        passed = [endure(room, model, options) for model in options.models]
    sys.exit(0 if all(passed) else 1)


if __name__ == "__main__":
    main()
