"""What happens to the guests during a run. Each scenario is called again and again."""

from concurrent.futures import Future, ThreadPoolExecutor

from computers import SIMULATED_CORES, Computer, Room
from speedup_cluster import start_guest
from speedup_watch import Watch

# With the link "outage", the guests lose their Wi-Fi between these seconds of a run.
OUTAGE = (15, 25)
LEAVERS = 3
NEWCOMERS = 2
LEAVING_AT = 0.4
JOINING_AT = 0.5


def outage(watch: Watch) -> None:
    for guest in watch.room.computers[1:]:
        watch.room.medium.set_lost(guest.number, OUTAGE[0] <= watch.seconds < OUTAGE[1])


def slow_first_guest(room: Room) -> None:
    room.computers[1].quota.limit(SIMULATED_CORES / room.clock.factor / 3)


class Churn:
    """The last computers of the room join midway, and the three before them leave."""

    def __init__(self, threads: ThreadPoolExecutor) -> None:
        self._threads = threads
        self._left: list[Future[str]] = []
        self._joined: list[Future[None]] = []

    def __call__(self, watch: Watch) -> None:
        computers = watch.room.computers
        if watch.done >= LEAVING_AT and not self._left:
            self._leave(watch, *computers[-NEWCOMERS - LEAVERS : -NEWCOMERS])
        if watch.done >= JOINING_AT and not self._joined:
            for guest in computers[-NEWCOMERS:]:
                print(f"  {watch.seconds:6.1f} s: {guest.name} starts")
                self._joined.append(self._threads.submit(start_guest, computers[0], guest))

    def failures(self) -> list[BaseException]:
        """Waits for the commands of the guests."""
        errors = [each.exception() for each in self._left] + [
            each.exception() for each in self._joined
        ]
        return [error for error in errors if error]

    def _leave(self, watch: Watch, stopping: Computer, *lost: Computer) -> None:
        print(f"  {watch.seconds:6.1f} s: {stopping.name} stops")
        self._left.append(self._threads.submit(stopping.trainyard, "down"))
        for guest in lost:
            print(f"  {watch.seconds:6.1f} s: {guest.name} loses its link")
            watch.room.medium.set_lost(guest.number, True)
