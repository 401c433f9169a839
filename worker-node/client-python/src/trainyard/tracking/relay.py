"""Reports to the relay of `trainyard run`, which does the spooling and resending."""

from __future__ import annotations

import http.client
import json
import os
from contextlib import closing
from pathlib import Path
from typing import Any
from urllib.parse import urlencode, urlsplit

from . import origin
from .messages import Messages
from .values import Json

_TIMEOUT_SECONDS = 60


class RefusedError(ValueError):
    """The relay would refuse the same request again."""


def address() -> str:
    """Empty unless `trainyard run` has started this script."""
    return os.environ.get("TRAINYARD_RUN_URL", "").rstrip("/")


class Relay:
    """One sender of a training. If `source` has joined that training before, a new one begins."""

    cancelled = False

    def __init__(
        self, source: str, labels: Json, messages: Messages, project: str | None = None
    ) -> None:
        self._url = urlsplit(address())
        self._messages = messages
        self._sequence = 0
        route = "scripts?" + urlencode({"source": source, "process": origin.process()})
        request = {"script": {"command": origin.command(), "project": origin.project_name(project)}}
        try:
            run = self._send("POST", route, json.dumps(request | labels))
        except RefusedError as error:
            run = self._send("POST", route, json.dumps(request))
            messages.say(f"The run gets neither its name nor its tags: {error}")
        self._run = f"runs/{run['runId']}/"
        self.id: str | None = run.get("id")
        self.steps: Json = run.get("steps", {})

    def append(self, fields: str) -> None:
        """A batch that is repeated after an OSError has the same number, so it counts once."""
        receipt = self.post(
            "batches", f'{{"batches":[{{"sequence":{self._sequence + 1},{fields}}}]}}'
        )
        self._sequence += 1
        self.id = receipt.get("id", self.id)

    def add_file(self, source: Path, name: str) -> None:
        with source.open("rb") as content:
            self.put(name, content)

    def put(self, name: str, content: Any) -> None:
        self._send("PUT", f"{self._run}file?{urlencode({'name': name})}", content)

    def end(self, end: Json) -> None:
        self.id = self.post("end", json.dumps(end)).get("id", self.id)

    def wait(self, end: Json, patience: float, most: float) -> None:
        """The relay has stored everything when it has answered."""

    def post(self, route: str, body: str) -> Json:
        try:
            return self._send("POST", self._run + route, body)
        except RefusedError as error:
            self._messages.say(f"A report is left out: {error}")
            return {}

    def _send(self, method: str, route: str, body: Any) -> Json:
        connection = http.client.HTTPConnection(self._url.netloc, timeout=_TIMEOUT_SECONDS)
        with closing(connection):
            try:
                connection.request(method, f"{self._url.path}/api/v1/{route}", body)
                response = connection.getresponse()
                answer: Json = json.loads(response.read())
            except (http.client.HTTPException, ValueError) as error:
                raise ConnectionError(f"the answer of the relay is incomplete: {error}") from error
        if response.status != http.client.OK:
            raise RefusedError(answer["detail"])
        return answer
