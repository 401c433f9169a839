"""Keeps sending, whatever happens to the cluster."""

import tempfile
import threading
import time
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

from ..errors import TrainyardError
from ..rest import Json, Rest, is_passing
from .messages import Messages, background
from .sender import Sender
from .spool import Spool

_PAUSE_SECONDS = 0.25
_LONGEST_PAUSE_SECONDS = 2
_KILLED = {"state": "FAILED", "reason": "The script has stopped without a reason, as if killed."}


class Delivery:
    """Sends the spool of this run, and those that earlier scripts have left in `spools`.

    Files have a thread of their own, so that the charts go on during a long upload.
    """

    def __init__(
        self, spool: Spool, connect: Callable[[], Rest], messages: Messages, spools: Path
    ) -> None:
        self._spool = spool
        self._spools = spools
        self._connect = connect
        self._messages = messages
        self.sender = Sender(spool, messages, self._hear)
        self._resumes = "resume" in (spool.read("begin") or {})
        self.cancelled = False
        self._contact = time.monotonic()
        self._refused = self._upload_fails = False
        self._due = threading.Event()
        self._file_due = threading.Event()
        self._begun = threading.Event()
        # All start now, because Python starts no thread while it exits.
        self._reports = background("reports", lambda: self._repeat(self._report, self._due))
        background("files", lambda: self._repeat(self._upload, self._file_due))
        self._earlier = background("earlier", self._deliver_earlier)

    @property
    def id(self) -> str | None:
        return self.sender.run.get("runId")

    def earlier_steps(self, patience: float) -> Json:
        """Waits for the highest steps of the run that this script continues."""
        if not self._begun.wait(patience):
            self._messages.say("The last step of the run is unknown, so pass step to each log.")
        steps: Json = self.sender.run.get("script", {}).get("resumed", {}).get("steps", {})
        return steps

    def append(self, fields: str) -> None:
        self._spool.append(fields)
        self._due.set()

    def add_file(self, source: Path, name: str) -> None:
        self._spool.add_file(source, name)
        self._file_due.set()

    def end(self, end: Json) -> None:
        self._spool.write("end", end)

    def wait(self, end: Json, patience: float, most: float) -> None:
        """Waits for `most` seconds, but only until the cluster has been away for `patience`."""
        self._spool.end = end
        self._due.set()
        start = time.monotonic()
        try:
            for thread in (self._reports, self._earlier):
                while thread.is_alive() and (waited := time.monotonic() - start) < most:
                    away = self._refused or time.monotonic() - self._contact > patience
                    if waited > _LONGEST_PAUSE_SECONDS:
                        if away:
                            return
                        self._messages.say("Sending the rest. Ctrl+C leaves it for later.")
                    thread.join(_PAUSE_SECONDS)
        finally:
            if not self.sender.done:
                self._messages.say(
                    f"The rest of this run waits in {self._spool.folder}."
                    " The next trainyard.init on this computer sends it."
                    if self._spool.folder.parent == self._spools
                    else "The rest of this run could not be sent.",
                    "unsent",
                )

    def _repeat(self, send: Callable[[Rest], bool], due: threading.Event) -> None:
        pause = _PAUSE_SECONDS
        with closing(self._connect()) as rest:
            while not self.sender.done:
                due.clear()
                try:
                    if not send(rest) and not self.sender.done:
                        due.wait(_PAUSE_SECONDS)
                    pause = _PAUSE_SECONDS
                except Exception as error:
                    self._explain(error)
                    # A master that was restarted needs the command again, to mask its secrets.
                    self.sender.has_begun = False
                    time.sleep(pause)
                    pause = min(2 * pause, _LONGEST_PAUSE_SECONDS)

    def _report(self, rest: Rest) -> bool:
        if self._resumes and not self._begun.is_set():
            # The run must have its end, and takes nothing from its earlier attempt afterwards.
            self._deliver_abandoned(rest)
        more = self.sender.report(rest)
        if not self._begun.is_set():
            self._messages.say(f"This is run {self.sender.run.get('name') or self.id}.")
            self._hear({})
            self._begun.set()
        return more

    def _upload(self, rest: Rest) -> bool:
        try:
            sent = self.sender.upload(rest)
        except Exception:
            self._upload_fails = True
            raise
        self._upload_fails = False
        if sent:
            self._due.set()
        return sent

    def _hear(self, answer: Json) -> None:
        if not self._upload_fails:
            self._contact, self._refused = time.monotonic(), False
        for notice in answer.get("notices", ()):
            self._messages.say(notice)
        for finding in answer.get("findings", ()):
            self._messages.say(finding["text"], finding["code"])
        if answer.get("state") == "CANCELLED":
            self._messages.say("The run was cancelled. The script goes on.", "cancelled")
            self.cancelled = True

    def _explain(self, error: Exception) -> None:
        known = isinstance(error, TrainyardError)
        self._refused = isinstance(error, TrainyardError) and not is_passing(error)
        reason = error.detail if isinstance(error, TrainyardError) else f"{error!r}."
        topic = reason if self._refused else "away" if known else type(error).__name__
        self._messages.say(f"{reason} Points are kept, and sent later.", topic)

    def _deliver_earlier(self) -> None:
        self._remove_stale()
        self._begun.wait()
        with closing(self._connect()) as rest:
            self._deliver_abandoned(rest)

    def _deliver_abandoned(self, rest: Rest) -> None:
        for spool in Spool.abandoned(self._spools):
            try:
                self._deliver(spool, rest)
            except Exception as error:
                if isinstance(error, TrainyardError) and error.code == "IDEMPOTENCY_CONFLICT":
                    # Its run was removed, or has been resumed again.
                    spool.remove()
                elif isinstance(error, TrainyardError) and is_passing(error) and self.id is None:
                    raise
                else:
                    self._messages.say(f"An earlier run stays in {spool.folder}: {error}")

    def _remove_stale(self) -> None:
        """Nobody can send a spool in the temporary folder once its script is gone."""
        try:
            for spool in Spool.abandoned(Path(tempfile.gettempdir())):
                spool.remove()
        except OSError as error:
            self._messages.say(f"What an earlier script has left cannot be removed: {error}.")

    def _deliver(self, spool: Spool, rest: Rest) -> None:
        def hear(_answer: Json) -> None:
            self._hear({})

        if spool.read("end") is None:
            spool.write("end", _KILLED)
        sender = Sender(spool, self._messages, hear)
        while not sender.done:
            if not (sender.report(rest) or sender.upload(rest) or sender.done):
                time.sleep(_PAUSE_SECONDS)
        name = sender.run.get("name") or sender.run["runId"]
        self._messages.say(f"The rest of the earlier run {name} is sent.")
