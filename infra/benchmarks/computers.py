"""Simulates computers on this one: each has a network namespace, a core and a home of its own.

Needs root on Linux, and Debian's iproute2, vde-switch and vde-wirefilter. No packet leaves the
namespaces.
"""

import os
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path

CGROUPS = Path("/sys/fs/cgroup")
PERIOD_MICROSECONDS = 20_000


def run(command: str) -> None:
    subprocess.run(command.split(), check=True, stdout=subprocess.DEVNULL)


@dataclass(frozen=True)
class Computer:
    """Number 1 has the cluster. The name of the folder is that of the switches' namespace."""

    folder: Path
    number: int

    @property
    def name(self) -> str:
        return f"{self.folder.name}-{self.number}"

    @property
    def address(self) -> str:
        return f"10.77.0.{self.number}"

    @property
    def cgroup(self) -> Path:
        return (CGROUPS / "cpu" if (CGROUPS / "cpu").exists() else CGROUPS) / self.name

    def command(self, *arguments: str | Path) -> list[str | Path]:
        cores = sorted(os.sched_getaffinity(0))
        core = cores[(self.number - 1) % len(cores)]
        return [
            *("sh", "-ec", 'echo $$ >"$0"; exec "$@"', self.cgroup / "cgroup.procs"),
            *("ip", "netns", "exec", self.name, "taskset", "-c", str(core)),
            *("env", f"TRAINYARD_HOME={self.folder / self.name}", *arguments),
        ]

    def trainyard(self, *arguments: str | Path) -> str:
        command = self.command(os.environ.get("TRAINYARD", "trainyard"), *arguments)
        return subprocess.check_output(command, stdin=subprocess.DEVNULL, text=True)

    def limit(self, part_of_core: float) -> None:
        quota = round(part_of_core * PERIOD_MICROSECONDS) if part_of_core < 1 else None
        if (self.cgroup / "cpu.max").exists():
            (self.cgroup / "cpu.max").write_text(f"{quota or 'max'} {PERIOD_MICROSECONDS}")
        else:
            (self.cgroup / "cpu.cfs_period_us").write_text(str(PERIOD_MICROSECONDS))
            (self.cgroup / "cpu.cfs_quota_us").write_text(str(quota or -1))

    def connect(self, megabits: int | None) -> None:
        """None is a cable. Other links have this rate and a delay of 7 to 13 ms, each way."""
        switches, port = self.folder.name, f"port{self.number}"
        run(f"ip -n {switches} link set {port} master {'far' if megabits else 'near'} up")
        queue = f"tbf rate {megabits}mbit burst 16kb latency 100ms" if megabits else "pfifo"
        run(f"tc -n {switches} qdisc replace dev {port} root {queue}")
        run(f"tc -n {self.name} qdisc replace dev wire root {queue}")

    def disconnect(self) -> None:
        """Packets get lost, and nothing tells the computer so."""
        run(f"ip -n {self.folder.name} link set port{self.number} nomaster")


@contextmanager
def simulated(folder: Path, count: int) -> Iterator[list[Computer]]:
    with ExitStack() as cleanup:
        _add_switches(folder, cleanup)
        yield [_add(Computer(folder, number + 1), cleanup) for number in range(count)]


def _add_switches(folder: Path, cleanup: ExitStack) -> None:
    """Two bridges with a delay between them. Unlike netem, wirefilter works on every kernel."""
    inside = f"ip netns exec {folder.name}"
    run(f"ip netns add {folder.name}")
    cleanup.callback(run, f"ip netns delete {folder.name}")
    for side in ("near", "far"):
        run(f"{inside} ip link add {side} up type bridge")
        run(f"{inside} ip tuntap add tap{side} mode tap")
        run(f"{inside} ip link set tap{side} master {side} up")
    run(f"{inside} vde_switch --daemon --hub --tap tapfar --sock {folder}/hub -p {folder}/pid")
    cleanup.callback(lambda: run(f"kill {(folder / 'pid').read_text()}"))
    delay = f"{inside} wirefilter -v {folder}/hub:tap://tapnear -d 10+3"
    process = subprocess.Popen(delay.split(), stdin=subprocess.PIPE, stdout=subprocess.DEVNULL)
    cleanup.enter_context(process)
    cleanup.callback(process.terminate)


def _add(computer: Computer, cleanup: ExitStack) -> Computer:
    computer.cgroup.mkdir()
    cleanup.callback(computer.cgroup.rmdir)
    run(f"ip netns add {computer.name}")
    cleanup.callback(run, f"ip netns delete {computer.name}")
    ip = f"ip -n {computer.name}"
    run(f"{ip} link add wire up type veth peer port{computer.number} netns {computer.folder.name}")
    run(f"{ip} address add {computer.address}/24 dev wire")
    run(f"{ip} link set lo up")
    computer.connect(None)
    cleanup.callback(computer.trainyard, "down")
    cleanup.callback(computer.limit, 1)
    return computer
