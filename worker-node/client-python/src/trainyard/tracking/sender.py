"""Sends a spool to the master."""

import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import httpx

from ..errors import AccessError, TrainyardError
from ..rest import Json, Rest, is_passing, path
from .messages import Messages
from .spool import Spool

_HEARTBEAT_SECONDS = 3
_TIMEOUT = httpx.Timeout(30, connect=5)
_UPLOAD_TIMEOUT = httpx.Timeout(1800, connect=5, write=60)
_CANNOT_RESUME = ("RUN_NOT_FOUND", "ILLEGAL_TRANSITION", "INVALID_REQUEST")
_JSON = {"Content-Type": "application/json"}


class Sender:
    """Removes from the spool what the master has stored, or will never store.

    `report` and `upload` make at most one request each, return whether more can follow at once,
    and raise if it must be repeated. Each can have a thread of its own.
    """

    def __init__(self, spool: Spool, messages: Messages, heard: Callable[[Json], None]) -> None:
        self._spool = spool
        self._messages = messages
        self._heard = heard
        self._stored = 0
        self._faulty: Path | None = None
        self._heartbeat = 0.0
        self._attempt: Json = {}
        self.run: Json = {}
        self.has_begun = self.done = False

    def report(self, rest: Rest) -> bool:
        if not self.has_begun:
            self.run, self.has_begun = self._begin(rest), True
            return True
        # It is read first, because nothing is added after it.
        end = self._spool.end or self._spool.read("end")
        if segment := self._spool.oldest_segment():
            return self._send_segment(rest, segment)
        if end and not self._spool.oldest_file():
            ended = self._send(rest, "POST", "end", json=end)
            self._heard((ended or {}).get("script", {}).get("summary", {}))
            self._spool.remove()
            self.done = True
        elif time.monotonic() >= self._heartbeat:
            self._send_batches(rest, [])
        return False

    def upload(self, rest: Rest) -> bool:
        waiting = self._spool.oldest_file() if self.run else None
        if waiting is None:
            return False
        copy, name = waiting
        try:
            content = copy.open("rb")
        except FileNotFoundError:
            # A newer copy has just replaced it.
            return True
        with content:
            request = {"params": {"name": name}, "content": content, "timeout": _UPLOAD_TIMEOUT}
            binary = {"Content-Type": "application/octet-stream"}
            self._send(rest, "PUT", "file", f"The file {name}", headers=binary, **request)
        copy.unlink(missing_ok=True)
        return True

    def _begin(self, rest: Rest) -> Json:
        def send(body: Json, **query: str) -> Json:
            key = {"Idempotency-Key": self._spool.folder.name}
            run: Json = rest.send(
                "POST", path("scripts"), json=body, params=query, headers=key, timeout=_TIMEOUT
            ).json()
            return run

        request = self._spool.read("begin") or {"script": {"command": ["python"]}}
        if resume := request.pop("resume", None):
            try:
                run = send({"script": request["script"]}, run=resume)
            except TrainyardError as error:
                if error.code not in _CANNOT_RESUME or self._attempt:
                    raise
                self._spool.write("begin", request)
                self._messages.say(f"A new run begins instead of {resume}: {error.detail}")
            else:
                self._attempt = {"attempt": run["attempt"]}
                # A name, or "last", may mean another run by the time that this is sent again.
                self._spool.write("begin", request | {"resume": run["runId"]})
                return run
        try:
            return send(request)
        except TrainyardError as error:
            if error.field not in ("name", "tags"):
                raise
            run = send({"script": request["script"]})
            self._messages.say(f"The run gets neither its name nor its tags: {error.detail}")
            return run

    def _send_segment(self, rest: Rest, segment: Path) -> bool:
        # What follows the last line break is a batch that was never completed.
        batches = segment.read_bytes().split(b"\n")[:-1]
        first = int(segment.stem)
        start = max(first, self._stored + 1)
        # After a refusal they go one by one, so that only the faulty batch is lost.
        sent = batches[start - first :][: 1 if segment == self._faulty else None]
        if not sent:
            segment.unlink()
        elif self._send_batches(rest, sent):
            return self._stored >= start + len(sent) - 1
        elif len(sent) == 1:
            self._stored = start
        else:
            self._faulty = segment
        return True

    def _send_batches(self, rest: Rest, batches: list[bytes]) -> bool:
        report = b'{"batches":[' + b",".join(batches) + b"]}"
        receipt = self._send(rest, "POST", "batches", content=report, headers=_JSON)
        self._heartbeat = time.monotonic() + _HEARTBEAT_SECONDS
        if receipt is not None:
            self._stored = receipt["sequence"]
            self._heard(receipt)
        return receipt is not None

    def _send(
        self, rest: Rest, method: str, route: str, what: str = "A report", **request: Any
    ) -> Json | None:
        """None if the master refuses it for good."""
        target = path("runs", self.run["runId"], route)
        request.setdefault("timeout", _TIMEOUT)
        request["params"] = request.get("params", {}) | self._attempt
        try:
            answer: Json = rest.send(method, target, **request).json()
        except TrainyardError as error:
            no_room = route == "file" and error.code == "INSUFFICIENT_STORAGE"
            can_be_mended = isinstance(error, AccessError) or error.code == "UPGRADE_NEEDED"
            if can_be_mended or (is_passing(error) and not no_room):
                raise
            self._messages.say(f"{what} is left out: {error.detail}")
            return None
        return answer
