"""A cgroup of version 1 or 2, which limits and counts the processor time of its processes."""

import os
import signal
import time
from contextlib import suppress
from pathlib import Path

CGROUPS = Path("/sys/fs/cgroup")
# Two ticks of the kernel. For a computer of two cores, a period is then 4 ms of its own time.
SLICE_MICROSECONDS = 8000
# Within its quota, a computer goes before the other programs of this machine.
LIMITED_WEIGHT = 20


class Quota:
    def __init__(self, name: str, unlimited_weight: int = 1) -> None:
        self._unlimited_weight = unlimited_weight
        self._unified = not (CGROUPS / "cpu").exists()
        roots = [CGROUPS] if self._unified else [CGROUPS / "cpu", CGROUPS / "cpuacct"]
        self._folders = list(dict.fromkeys(root.resolve() / name for root in roots))
        for folder in self._folders:
            folder.mkdir()
        self.limit(None)

    def prefix(self) -> list[str]:
        """The beginning of a command that runs in this cgroup."""
        enter = "".join(f"echo $$ >{folder}/cgroup.procs; " for folder in self._folders)
        return ["sh", "-ec", enter + 'exec "$@"', "sh"]

    def adopt(self, process: int) -> None:
        for folder in self._folders:
            (folder / "cgroup.procs").write_text(str(process))

    def processes(self) -> list[int]:
        return [int(line) for line in (self._folders[0] / "cgroup.procs").read_text().split()]

    def limit(self, cores: float | None) -> None:
        period = round(SLICE_MICROSECONDS / (cores or 1))
        weight = LIMITED_WEIGHT if cores else self._unlimited_weight
        settings: dict[str, object] = {
            "cpu.cfs_period_us": period,
            "cpu.cfs_quota_us": SLICE_MICROSECONDS if cores else -1,
            "cpu.shares": 1024 * weight,
        }
        if self._unified:
            quota = SLICE_MICROSECONDS if cores else "max"
            settings = {"cpu.max": f"{quota} {period}", "cpu.weight": 100 * weight}
        for name, value in settings.items():
            (self._folders[0] / name).write_text(str(value))

    def used_seconds(self) -> float:
        if self._unified:
            return int((self._folders[0] / "cpu.stat").read_text().split()[1]) / 1e6
        return int((self._folders[-1] / "cpuacct.usage").read_text()) / 1e9

    def remove(self) -> None:
        """Kills what is left in it."""
        while processes := self.processes():
            for process in processes:
                with suppress(ProcessLookupError):
                    os.kill(process, signal.SIGKILL)
            time.sleep(0.2)
        for folder in self._folders:
            folder.rmdir()
