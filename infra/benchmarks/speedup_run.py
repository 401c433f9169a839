"""Times one command on computers that are already slowed, and says what it has cost."""

import json
import os
import re
import subprocess
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

from computers import Computer, Room
from speedup_cluster import cached_bytes
from speedup_watch import Watch

POLL_SECONDS = 0.5


class Outcome(NamedTuple):
    """The seconds of a stopped run are extrapolated, and it has no accuracy."""

    seconds: float | None
    accuracy: float | None = None
    extrapolated: bool = False

    def __str__(self) -> str:
        if self.seconds is None:
            return "stopped too early to extrapolate"
        if self.extrapolated:
            return f"about {self.seconds:.1f} s, extrapolated, without the test"
        return f"{self.seconds:.1f} s" + (f", {self.accuracy:.2%} right" if self.accuracy else "")


def time_command(
    room: Room, arguments: list[str], folder: Path, goes_on: Callable[[Watch], bool]
) -> Outcome:
    """The folder gets the command's output, and the run with its log."""
    host, printed = room.computers[0], folder / "command.jsonl"
    for worker in host.workers():
        Path(f"/proc/{worker}/clear_refs").write_text("5")
    cached = [cached_bytes(guest) for guest in room.computers[1:]]
    before = _processor_seconds(room)
    watch, run_id = Watch(room), None
    with printed.open("w") as output:
        command = host.trainyard_command(*arguments, "--json")
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output)
    while _still_runs(process, POLL_SECONDS * room.clock.factor) and goes_on(watch):
        host.workers()
        run_id = run_id or (_run_id(printed) if arguments[0] == "train" else None)
        if run_id and (progress := host.get(f"runs/{run_id}").get("progress")):
            watch.see(progress)
    seconds, status = watch.seconds, process.poll()
    _print_costs(watch, cached, before)
    room.lift_limits()
    process.kill()
    process.wait()
    view = _keep_run(host, run_id or _run_id(printed), folder) if arguments[0] == "train" else {}
    if status is None:
        return Outcome(watch.extrapolated(), extrapolated=True)
    if status != 0:
        raise RuntimeError(f"the command has ended with {status}: {view.get('reason')}")
    return Outcome(seconds, view["result"]["testAccuracy"] if view else None)


def _still_runs(process: subprocess.Popen[bytes], real_seconds: float) -> bool:
    with suppress(subprocess.TimeoutExpired):
        process.wait(real_seconds)
    return process.returncode is None


def _run_id(printed: Path) -> str | None:
    found = re.search(r'"runId": ?"([^"]+)"', printed.read_text())
    return found[1] if found else None


def _keep_run(host: Computer, run_id: str | None, folder: Path) -> dict[str, Any]:
    if not run_id:
        return {}
    view: dict[str, Any] = host.get(f"runs/{run_id}")
    (folder / "run.json").write_text(json.dumps(view, indent=1))
    if result := view.get("result"):
        phases = ", ".join(f"{name} {spent:.1f}" for name, spent in result["seconds"].items())
        shares = [f"{each['computer']} {each['share']:.1%}" for each in result.get("computers", [])]
        print(f"  epochs: {result['epochs']}; seconds of the phases: {phases}")
        print(f"  shares: {', '.join(shares) or 'the owner did all'}")
    elif not view.get("endedAt"):
        host.trainyard("cancel", run_id)
    print(f"  owner: {view.get('worker')}; attempts: {view['attempt']}")
    (folder / "run.log").write_text(host.trainyard("logs", run_id))
    return view


def _print_costs(watch: Watch, cached: list[int], before: dict[str, float]) -> None:
    host, *guests = watch.room.computers
    used = {name: now - before[name] for name, now in _processor_seconds(watch.room).items()}
    data = [(cached_bytes(guest) - old) / 1e6 for guest, old in zip(guests, cached, strict=True)]
    sent, received = watch.megabytes(1)
    print(
        f"  host: sent {sent:.1f} MB, about {sum(data):.1f} of them data; received {received:.1f}"
    )
    for guest, megabytes in zip(guests, data, strict=True):
        helped = "was not seen in a round"
        if first := watch.first_help.get(guest.name):
            helped = f"first helped at {first.seconds:.1f} s with {first.megabytes:.1f} MB"
        print(f"  {guest.name}: {helped}; has {megabytes:.1f} MB of new data")
    print(f"  peak memory of the host's worker: {sum(map(_peak_megabytes, host.workers())):.0f} MB")
    spent = ", ".join(f"{name} {seconds:.0f}" for name, seconds in used.items())
    print(f"  processor seconds, of {2 * watch.seconds:.0f} for each computer: {spent}")


def _processor_seconds(room: Room) -> dict[str, float]:
    used = {each.name: each.quota.used_seconds() for each in room.computers}
    used["services"] = room.computers[0].services.used_seconds()
    user, nice, system, _, _, interrupts, soft = map(
        int, Path("/proc/stat").read_text().split()[1:8]
    )
    machine = (user + nice + system + interrupts + soft) / os.sysconf("SC_CLK_TCK")
    return {**used, "the rest of this machine": machine - sum(used.values())}


def _peak_megabytes(process: int) -> float:
    status = Path(f"/proc/{process}/status").read_text()
    return int(re.findall(r"VmHWM:\s*(\d+)", status)[0]) * 1024 / 1e6
