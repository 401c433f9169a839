"""Follows a run in the time of the simulated computers."""

from dataclasses import dataclass, field
from typing import Any, NamedTuple

from computers import Room

REPORT_REAL_SECONDS = 30


class Sample(NamedTuple):
    seconds: float
    iteration: int


class FirstHelp(NamedTuple):
    seconds: float
    megabytes: float


def extrapolated_seconds(samples: list[Sample], total_iterations: int) -> float | None:
    """When the training would end at the speed of the later half of the samples."""
    if len(samples) < 3:
        return None
    middle, last = samples[(len(samples) - 1) // 2], samples[-1]
    speed = (last.iteration - middle.iteration) / (last.seconds - middle.seconds)
    return last.seconds + (total_iterations - last.iteration) / speed if speed > 0 else None


@dataclass
class Watch:
    """It counts seconds and bytes from its creation."""

    room: Room
    progress: dict[str, Any] = field(default_factory=dict)
    samples: list[Sample] = field(default_factory=list)
    first_help: dict[str, FirstHelp] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self._start = self.room.clock.now()
        self._traffic = [self.room.medium.traffic(each.number) for each in self.room.computers]
        self._reported: tuple[float, object] = (0, None)

    @property
    def seconds(self) -> float:
        return self.room.clock.now() - self._start

    @property
    def done(self) -> float:
        return float(
            self.progress.get("iteration", 0) / (self.progress.get("totalIterations") or 1)
        )

    def megabytes(self, number: int) -> tuple[float, float]:
        """What this computer has sent and received."""
        before, now = self._traffic[number - 1], self.room.medium.traffic(number)
        return (now.sent - before.sent) / 1e6, (now.received - before.received) / 1e6

    def extrapolated(self) -> float | None:
        return extrapolated_seconds(self.samples, self.progress.get("totalIterations", 0))

    def see(self, progress: dict[str, Any]) -> None:
        self.progress = progress
        if progress["iteration"] != (self.samples[-1].iteration if self.samples else 0):
            self.samples.append(Sample(self.seconds, progress["iteration"]))
        speeds = (progress.get("workers") or {}).get("speeds", [])
        working = [speed["worker"] for speed in speeds if speed["imagesPerSecond"] > 0]
        for guest in self.room.computers[1:]:
            if any(worker.startswith(f"{guest.name}-") for worker in working):
                first = FirstHelp(self.seconds, self.megabytes(guest.number)[1])
                self.first_help.setdefault(guest.name, first)
        self._report(len(working) or 1)

    def _report(self, workers: int) -> None:
        now, state = self.progress, (self.progress["epoch"], self.progress["phase"], workers)
        quiet = (self.seconds - self._reported[0]) * self.room.clock.factor
        if state != self._reported[1] or quiet > REPORT_REAL_SECONDS:
            self._reported = (self.seconds, state)
            sent, received = self.megabytes(1)
            end = self.extrapolated()
            print(
                f"  {self.seconds:6.1f} s: {now['phase'].lower()}, epoch {now['epoch']}"
                f"/{now['epochs']}, {self.done:.0%}, loss {now.get('loss') or 0:.3f}, "
                f"{now.get('imagesPerSecond') or 0:.0f} items/s, {workers} working, "
                f"host sent {sent:.1f} MB and received {received:.1f}"
                + (f", would end at {end:.0f} s" if end else "")
            )
