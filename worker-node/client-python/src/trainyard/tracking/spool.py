"""The folder in which everything of one run waits for its receipt."""

from __future__ import annotations

import hashlib
import json
import os
import shutil
import sys
import threading
import uuid
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from ..rest import Json

# A segment is one report, which the master stores batch by batch.
_SEGMENT_BYTES = 990_000
_SEGMENT_BATCHES = 100

# A lock of POSIX keeps out other processes only, and ends when any descriptor of its file closes.
_held: dict[Path, object] = {}


class Spool:
    """Belongs to the process that has locked it. Its name is the run's idempotency key.

    `begin.json` and `end.json` are requests. `N.batches` has a line for each batch from number N
    on. `N-HASH.file` is the copy of a file, and `HASH.name` has its name. For any thread.
    """

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        # It stands in for `end.json`, for which a full disk has no room.
        self.end: Json | None = None
        self._lock_file = -1
        self._guard = threading.Lock()
        self._sequence = self._copies = 0
        self._open: Path | None = None
        self._open_bytes = 0

    @classmethod
    def create(cls, parent: Path, request: Json) -> Spool:
        spool = cls(parent / f"trainyard-{uuid.uuid4().hex}")
        spool.folder.mkdir(mode=0o700, parents=True)
        (spool.folder / "lock").touch()
        spool._lock()
        spool.write("begin", request)
        return spool

    @classmethod
    def abandoned(cls, parent: Path) -> Iterator[Spool]:
        """Locks, one after the other, the spools whose scripts have exited."""
        for begin in sorted(parent.glob(f"trainyard-{'[0-9a-f]' * 32}/begin.json")):
            spool = cls(begin.parent)
            try:
                spool._lock()
            except OSError:
                continue
            try:
                if begin.exists() and not spool.folder.is_symlink():
                    yield spool
            finally:
                spool._unlock()

    def write(self, name: str, request: Json) -> None:
        part = self.folder / f"{name}.part"
        part.write_text(json.dumps(request), encoding="ascii")
        part.replace(part.with_suffix(".json"))

    def read(self, name: str) -> Json | None:
        """None if it is missing, or if a power cut has left it incomplete."""
        try:
            request: Json = json.loads((self.folder / f"{name}.json").read_bytes())
        except (FileNotFoundError, ValueError):
            return None
        return request

    def append(self, fields: str) -> None:
        """Numbers a batch, given as the JSON between its braces."""
        with self._guard:
            sequence = self._sequence + 1
            line = f'{{"sequence":{sequence},{fields}}}\n'.encode("ascii")
            # Nothing may follow a line that a full disk has cut off.
            segment, self._open = self._open, None
            if (
                segment is None
                or self._open_bytes + len(line) > _SEGMENT_BYTES
                or sequence - int(segment.stem) >= _SEGMENT_BATCHES
            ):
                segment, self._open_bytes = self.folder / f"{sequence:012}.batches", 0
            self._sequence = sequence
            with segment.open("ab") as out:
                out.write(line)
            self._open, self._open_bytes = segment, self._open_bytes + len(line)

    def oldest_segment(self) -> Path | None:
        """It gets no further batches."""
        with self._guard:
            oldest = min(self.folder.glob("*.batches"), default=None)
            self._open = None if oldest == self._open else self._open
            return oldest

    def add_file(self, source: Path, name: str) -> None:
        """Replaces a copy with the same name that still waits."""
        key = hashlib.sha256(name.encode()).hexdigest()[:16]
        self._copies += 1
        part = self.folder / f"{self._copies:012}-{key}.part"
        earlier = list(self.folder.glob(f"*-{key}.file"))
        try:
            if not (named := self.folder / f"{key}.name").exists() or not named.stat().st_size:
                named.write_bytes(name.encode())
            shutil.copyfile(source, part)
            part.replace(part.with_suffix(".file"))
        finally:
            part.unlink(missing_ok=True)
        for copy in earlier:
            # Windows keeps a file that is being sent; the newer one follows it.
            with suppress(OSError):
                copy.unlink()

    def oldest_file(self) -> tuple[Path, str] | None:
        copy = min(self.folder.glob("*.file"), default=None)
        if copy is None:
            return None
        return copy, (self.folder / f"{copy.stem.split('-')[1]}.name").read_bytes().decode()

    def remove(self) -> None:
        (self.folder / "begin.json").unlink(missing_ok=True)
        self._unlock()
        shutil.rmtree(self.folder, ignore_errors=True)

    def _lock(self) -> None:
        """Unlike flock, neither kind of lock passes to the forked workers of a DataLoader."""
        if _held.setdefault(self.folder, self) is not self:
            raise BlockingIOError
        try:
            self._lock_file = os.open(self.folder / "lock", os.O_RDWR)
            if sys.platform == "win32":
                import msvcrt

                msvcrt.locking(self._lock_file, msvcrt.LK_NBLCK, 1)
            else:
                import fcntl

                fcntl.lockf(self._lock_file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except OSError:
            self._unlock()
            raise

    def _unlock(self) -> None:
        if self._lock_file >= 0:
            os.close(self._lock_file)
        self._lock_file = -1
        if _held.get(self.folder) is self:
            del _held[self.folder]
