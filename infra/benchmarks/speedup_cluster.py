"""Starts and stops Trainyard on simulated computers. Their homes may come from an earlier start."""

import re
import shutil
import subprocess
import time
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

from computers import Computer, Room, simulated

PATIENCE_SECONDS = 600
# More Java programs that start at once would exceed their timeouts on two cores.
STARTS_AT_ONCE = 3


@contextmanager
def hosted(homes: Path, count: int) -> Iterator[Room]:
    """Only the host runs at first."""
    with simulated(homes, count) as room:
        try:
            room.computers[0].trainyard("up", "--share", "--detach", "--workers=1")
            yield room
        finally:
            room.lift_limits()
            # What does not stop in time is killed with its cgroup.
            for group in (room.computers[1:], room.computers[:1]):
                in_parallel(_stop, [each for each in group if each.services.processes()], count)


def start_guests(host: Computer, guests: list[Computer]) -> None:
    in_parallel(lambda guest: start_guest(host, guest), guests, STARTS_AT_ONCE)
    wait_until_idle(host, 1 + len(guests))


def start_guest(host: Computer, guest: Computer) -> None:
    """It joins, unless it has joined before."""
    if has_joined(guest):
        guest.trainyard("up", "--detach", "--workers=1")
    else:
        printed = host.trainyard("up", "--share", "--detach")
        invitation = re.findall(r"trainyard join (\S+) (\S+)", printed)[0]
        guest.trainyard("join", *invitation, f"--name={guest.name}", "--workers=1")


def has_joined(guest: Computer) -> bool:
    return (guest.home / "joined").exists()


def forget_data(guest: Computer) -> None:
    """The guest must not be running."""
    if (guest.home / "joined/chunks").exists():
        shutil.rmtree(guest.home / "joined/chunks")


def cached_bytes(guest: Computer) -> int:
    files = (guest.home / "joined/chunks").rglob("*")
    return sum(file.stat().st_size for file in files if file.is_file())


def log_files(home: Path) -> list[Path]:
    patterns = ("supervisor.log", "box-*/log/*", "joined/supervisor.log", "joined/box-*/log/*")
    return [file for pattern in patterns for file in home.glob(pattern)]


def wait_until_idle(host: Computer, count: int) -> None:
    def idle() -> bool:
        workers = [each for each in host.get("workers")["workers"] if each["status"] == "UP"]
        return sum(w["freeSlots"] > 0 and not w.get("helpedRunId") for w in workers) >= count

    wait_until(idle, f"{count} idle workers")


def wait_until(condition: Callable[[], bool], what: str) -> None:
    end = time.monotonic() + PATIENCE_SECONDS
    while not condition():
        if time.monotonic() > end:
            raise TimeoutError(f"waited {PATIENCE_SECONDS} s for {what}")
        time.sleep(1)


def in_parallel[Item, Result](
    action: Callable[[Item], Result], items: Iterable[Item], threads: int
) -> list[Result]:
    with ThreadPoolExecutor(threads) as pool:
        return list(pool.map(action, items))


def _stop(computer: Computer) -> None:
    command = ["timeout", "30", *computer.trainyard_command("down")]
    subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, check=False)
