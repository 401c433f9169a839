"""Simulates computers on this one: each has a network namespace, a quota and a home of its own.

Needs root on Linux, a C compiler, curl and iproute2. No packet leaves the namespaces.
"""

import json
import os
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from medium import Medium
from quota import Quota
from slow_clock import SlowClock

SIMULATED_CORES = 2
MIN_RETRANSMISSION_MILLIS = 200
# Without quotas, guests that start would starve the services, time out, and connect again.
SERVICES_WEIGHT = 64
COMPUTER_WEIGHT = 8


def run(command: str) -> None:
    subprocess.run(command.split(), check=True, stdout=subprocess.DEVNULL)


@dataclass(frozen=True)
class Computer:
    """Number 1 is the host. All that it starts runs in `services`, until a worker is moved."""

    number: int
    namespace: str
    folder: Path
    clock: SlowClock
    quota: Quota
    services: Quota

    @property
    def name(self) -> str:
        return "host" if self.number == 1 else f"laptop{self.number}"

    @property
    def home(self) -> Path:
        return self.folder / self.name

    @property
    def address(self) -> str:
        return f"10.77.0.{self.number}"

    def command(self, *arguments: str | Path) -> list[str | Path]:
        return [*self.quota.prefix(), "ip", "netns", "exec", self.namespace, "env", *arguments]

    def trainyard_command(self, *arguments: str | Path) -> list[str | Path]:
        settings = {"HOME": self.home, "THREADS": 1, "WRITE_ARCHIVES": "false"}
        return [
            *(*self.services.prefix(), "ip", "netns", "exec", self.namespace),
            *("env", "-u", "TRAINYARD_PORTS", "-u", "TRAINYARD"),
            *(f"TRAINYARD_{name}={value}" for name, value in settings.items()),
            *(f"{name}={value}" for name, value in self.clock.environment.items()),
            *(os.environ.get("TRAINYARD", "trainyard"), *arguments),
        ]

    def trainyard(self, *arguments: str | Path) -> str:
        command = self.trainyard_command(*arguments)
        return subprocess.check_output(command, stdin=subprocess.DEVNULL, text=True)

    def get(self, route: str) -> Any:
        """Asks the host's master, for far less processor time than a command takes."""
        curl = ("curl", "-sSf", "--noproxy", "*", "--max-time", "60", "--retry", "3")
        request = ("-H", f"@{self.home}/auth-header", f"http://127.0.0.1:5000/api/v1/{route}")
        inside = ("ip", "netns", "exec", self.namespace)
        return json.loads(subprocess.check_output([*inside, *curl, *request]))

    def workers(self) -> list[int]:
        """Their process ids. It also moves the host's workers into their own quota."""
        for process in filter(_is_worker, self.services.processes()):
            self.quota.adopt(process)
        return list(filter(_is_worker, self.quota.processes()))


@dataclass(frozen=True)
class Room:
    computers: list[Computer]
    medium: Medium
    clock: SlowClock

    def slow_down(self, cores: float, megabits: float | None) -> None:
        """Each computer gets these cores. Link and timers are slowed until they seem to be two."""
        self._set(cores, megabits, SIMULATED_CORES / cores)

    def lift_limits(self) -> None:
        self._set(None, None, 1)
        for computer in self.computers:
            self.medium.set_lost(computer.number, False)

    def _set(self, cores: float | None, megabits: float | None, factor: float) -> None:
        self.clock.slow_down(factor)
        self.medium.set_link(megabits, factor)
        for computer in self.computers:
            _route(computer, factor)
            computer.quota.limit(cores)
            computer.services.limit(cores)


@contextmanager
def simulated(homes: Path, count: int) -> Iterator[Room]:
    """Everything runs at full speed at first. At the end, whatever still runs is killed."""
    with ExitStack() as cleanup:
        scratch = Path(cleanup.enter_context(tempfile.TemporaryDirectory(prefix="ty")))
        clock = SlowClock(scratch)
        computers = [
            _add(number, f"{scratch.name}-{number}", homes, clock, cleanup)
            for number in range(1, count + 1)
        ]
        medium = Medium(scratch, [computer.namespace for computer in computers], cleanup)
        yield Room(computers, medium, clock)


def _add(number: int, name: str, homes: Path, clock: SlowClock, cleanup: ExitStack) -> Computer:
    run(f"ip netns add {name}")
    cleanup.callback(run, f"ip netns delete {name}")
    quota = services = Quota(name, COMPUTER_WEIGHT)
    cleanup.callback(quota.remove)
    if number == 1:
        services = Quota(f"{name}-services", SERVICES_WEIGHT)
        cleanup.callback(services.remove)
    computer = Computer(number, name, homes, clock, quota, services)
    run(f"ip -n {name} tuntap add wire mode tap")
    run(f"ip -n {name} link set wire address 02:00:00:00:00:{number:02x} txqueuelen 10000 up")
    run(f"ip -n {name} address add {computer.address}/24 dev wire noprefixroute")
    run(f"ip -n {name} link set lo up")
    _route(computer, 1)
    return computer


def _route(computer: Computer, factor: float) -> None:
    """The kernel's clock is not slowed. Reno reads none, unlike CUBIC and BBR."""
    tcp = f"congctl reno rto_min {round(MIN_RETRANSMISSION_MILLIS * factor)}ms"
    run(f"ip -n {computer.namespace} route replace 10.77.0.0/24 dev wire {tcp}")


def _is_worker(process: int) -> bool:
    with suppress(FileNotFoundError, ProcessLookupError):
        return b"\0--role\0worker" in Path(f"/proc/{process}/cmdline").read_bytes()
    return False
