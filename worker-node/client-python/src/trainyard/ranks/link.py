"""The connection of this process with the hub in the master.

Requests and answers are numbered, and are sent again after a failure of the network.
docs/contribute/ranks.md has the format.
"""

from __future__ import annotations

import hashlib
import http.client
import os
import socket
import struct
import sys
import threading
import time
import traceback
import uuid
from collections import deque
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import timedelta
from typing import NoReturn
from urllib.parse import urlencode, urlsplit

PIECE_BYTES = 128 * 1024
_REQUEST = struct.Struct("<qqqIIBB58sqqi")
_ANSWER = struct.Struct("<qi")
_REFUSAL = -1
_PATIENCE_SECONDS = 60
_USUAL_TIMEOUT_SECONDS = 1800
# The master takes this exit code for a loss, and not for an error of the script.
_LOST = 75


@dataclass
class Transfer:
    """What one rank gives to a meeting at the hub, and gets from it.

    `members` and `readers` have a bit for each rank. The source and each target have `size` bytes.
    """

    what: str
    members: int
    readers: int
    size: int
    source: memoryview | None
    targets: Sequence[memoryview]
    operation: int = 0
    kind: int = 0
    piece: int = PIECE_BYTES


@dataclass
class _Call:
    done: Callable[[], None]
    unanswered: int


@dataclass
class _Channel:
    """Has a window of its own, so that a message that nobody receives yet holds up no other."""

    id: int
    room: int
    waiting: deque[_Piece] = field(default_factory=deque)


@dataclass
class _Piece:
    channel: _Channel
    call: _Call
    transfer: Transfer
    start: int

    def of(self, whole: memoryview) -> memoryview:
        return whole[self.start : self.start + self.transfer.piece]


class _Times:
    """How long this rank has trained and waited, from its first step to its latest."""

    def __init__(self) -> None:
        self.paused = False
        self.blocked = 0.0
        self.microseconds = (0, 0)
        self._first: tuple[float, float] | None = None

    def step(self) -> None:
        if self.paused:
            return
        now = time.monotonic()
        self._first = self._first or (now, self.blocked)
        began, blocked = self._first
        self.microseconds = (int(1e6 * (now - began)), int(1e6 * (self.blocked - blocked)))


times = _Times()
_link: Link | None = None


def address() -> str:
    """Empty if the script uses its own back end."""
    return os.environ.get("TRAINYARD_HUB", "")


def connect(rank: int) -> None:
    global _link
    _link = _link or Link(rank)


def allow(timeout: timedelta) -> None:
    assert _link is not None
    _link.allow(min(int(timeout.total_seconds()), 2**31 - 1))


def announce_end(rank: int) -> None:
    """The master cannot see that one of the ranks of a worker has ended, and others would wait."""
    _reach({"rank": rank, "process": "ended"}).close()


def is_unused() -> bool:
    return _link is not None and not _link.has_carried_data


def submit(name: str, window: int, transfers: Sequence[Transfer], done: Callable[[], None]) -> None:
    """Calls `done` on a thread of its own, where it may wait for further transfers."""
    assert _link is not None
    _link.submit(name, window, transfers, done)


class Link:
    def __init__(self, rank: int) -> None:
        self._identity = {
            "rank": rank,
            "process": uuid.uuid4().hex,
        }
        self._timeout = _USUAL_TIMEOUT_SECONDS
        self._changed = threading.Condition()
        self._channels: dict[str, _Channel] = {}
        self._unanswered: dict[int, _Piece] = {}
        self._unsent: deque[int] = deque()
        self._numbered = self._received = self._calls = 0
        self._submitted = 0.0
        self.has_carried_data = False
        self._socket = self._connect()
        for work in (self._send, self._receive):
            threading.Thread(target=_fatal, args=[work], name="trainyard-link", daemon=True).start()

    def allow(self, seconds: int) -> None:
        """The hub learns of a longer timeout when this connects again."""
        if seconds > self._timeout:
            self._timeout = seconds
            with suppress(OSError):
                self._socket.shutdown(socket.SHUT_RDWR)

    def submit(
        self, name: str, window: int, transfers: Sequence[Transfer], done: Callable[[], None]
    ) -> None:
        starts = [(it, at) for it in transfers for at in range(0, max(1, it.size), it.piece)]
        call = _Call(done, len(starts))
        with self._changed:
            channel = self._channels.setdefault(name, _Channel(_hash(name), window))
            channel.waiting.extend(_Piece(channel, call, it, at) for it, at in starts)
            self._calls += 1
            self.has_carried_data |= any(it.size for it in transfers)
            self._submitted = time.monotonic()
            self._release(channel)

    def _release(self, channel: _Channel) -> None:
        while channel.room and channel.waiting:
            channel.room -= 1
            self._numbered += 1
            self._unanswered[self._numbered] = channel.waiting.popleft()
            self._unsent.append(self._numbered)
            self._changed.notify()

    def _send(self) -> None:
        while True:
            with self._changed:
                self._changed.wait_for(lambda: self._unsent)
                number, connection = self._unsent.popleft(), self._socket
                piece = self._unanswered.get(number)
            # After a failure, the receiving thread connects again, and has all of it sent again.
            with suppress(OSError):
                if piece:
                    connection.sendall(self._request(number, piece))

    def _request(self, number: int, piece: _Piece) -> bytes:
        it = piece.transfer
        data = b"" if it.source is None else piece.of(it.source)
        meeting = (piece.channel.id, it.members, it.readers, it.operation, it.kind)
        head = (number, self._received, *meeting, it.what.encode(), *times.microseconds, len(data))
        return _REQUEST.pack(*head) + data

    def _receive(self) -> None:
        while True:
            try:
                self._take_answer()
            except OSError:
                _close(self._socket)
                connection = self._connect()
                with self._changed:
                    self._socket, self._unsent = connection, deque(self._unanswered)
                    self._changed.notify()

    def _take_answer(self) -> None:
        number, size = _ANSWER.unpack(_read(self._socket, memoryview(bytearray(_ANSWER.size))))
        if number == _REFUSAL:
            _give_up(str(_read(self._socket, memoryview(bytearray(size))), "utf-8"))
        piece = self._unanswered[number]
        targets = [piece.of(it) for it in piece.transfer.targets]
        if size != sum(map(len, targets)):
            _give_up(f"The ranks disagree about the sizes in {piece.transfer.what}.")
        for target in targets:
            _read(self._socket, target)
        with self._changed:
            del self._unanswered[number]
            self._received += 1
            piece.channel.room += 1
            self._release(piece.channel)
            self._count(piece.call)

    def _count(self, call: _Call) -> None:
        call.unanswered -= 1
        if not call.unanswered:
            self._calls -= 1
            if not self._calls:
                # Until its last call, a backward pass has gone on beside the earlier ones.
                times.blocked += time.monotonic() - self._submitted
            threading.Thread(target=_fatal, args=[call.done], daemon=True).start()

    def _connect(self) -> socket.socket:
        return _reach(self._identity | {"received": self._received, "timeout": self._timeout})


def _reach(hello: dict[str, object]) -> socket.socket:
    end = time.monotonic() + _PATIENCE_SECONDS
    while True:
        try:
            return _open(urlencode(hello))
        except (OSError, http.client.HTTPException) as error:
            if time.monotonic() > end:
                _give_up(f"The master has not answered for {_PATIENCE_SECONDS} s: {error}", _LOST)
        time.sleep(0.25)


def _open(query: str) -> socket.socket:
    hub = urlsplit(address())
    connection = http.client.HTTPConnection(str(hub.hostname), hub.port, timeout=10)
    upgrade = {"Connection": "Upgrade", "Upgrade": "trainyard-ranks"}
    try:
        connection.request(
            "GET", f"{hub.path}?{query}", headers=upgrade | {"X-Ticket": str(hub.username)}
        )
        # The answers follow at once, so nothing may be read ahead.
        head = b""
        while not head.endswith(b"\r\n\r\n"):
            head += _read(connection.sock, memoryview(bytearray(1)))
    except BaseException:
        connection.close()
        raise
    if head.split()[1] != b"101":
        _give_up("The master was restarted, or the run has ended.", _LOST)
    opened: socket.socket = connection.sock
    opened.settimeout(None)
    return opened


def _read(connection: socket.socket, target: memoryview) -> memoryview:
    rest = target
    while rest:
        count = connection.recv_into(rest)
        if not count:
            raise ConnectionError("the connection was closed")
        rest = rest[count:]
    return target


def _close(connection: socket.socket) -> None:
    """Also wakes the thread that sends."""
    with connection, suppress(OSError):
        connection.shutdown(socket.SHUT_RDWR)


def _hash(name: str) -> int:
    return int.from_bytes(hashlib.sha256(name.encode()).digest()[:8], "little", signed=True)


def _fatal(work: Callable[[], None]) -> None:
    try:
        work()
    except Exception as error:
        _give_up(f"The exchange with the other ranks has failed: {error!r}")


def _give_up(reason: str, code: int = 1) -> NoReturn:
    """Ends the process as NCCL does, because the script waits in native code."""
    frame = sys._current_frames().get(threading.main_thread().ident or 0)
    stack = "".join(traceback.format_stack(frame)) if frame else ""
    print(f"The script was here:\n{stack}{reason}", file=sys.stderr, flush=True)
    os._exit(code)
