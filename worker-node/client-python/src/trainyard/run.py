"""One training."""

import re
import time
import warnings
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pandas as pd

from . import frames
from .errors import RunFailedError, TrainyardError
from .model import Model
from .network import Network
from .progress import Step, follow
from .rest import Json, Rest, path

_LEADS_OUTSIDE = re.compile(r"[\\:]|(^|/)[. ]*(/|$)")


class Run:
    """A run on the cluster. It goes on whatever happens to this program."""

    def __init__(self, rest: Rest, run_id: str) -> None:
        self._rest = rest
        self._route = path("runs", run_id)
        self.id = run_id

    def __repr__(self) -> str:
        return f"<Run {self.id}>"

    def details(self) -> Json:
        """The run as the REST API shows it: state, settings, progress and result."""
        return self._rest.get(self._route)

    def wait(self, *, progress: bool = True) -> Model | Any:
        """Returns the model when the run has succeeded; raises RunFailedError if it has not.

        The run of a script has no model, and returns None.
        """
        way_back = f'The run goes on. Get it back with: cluster.run("{self.id}").wait()'
        ended = follow(_with_notes(self._rest.watch(self._route)), _step, way_back, progress)
        if ended["state"] != "SUCCEEDED":
            error = ended.get("error") or {"code": ended["state"], "message": ended["reason"]}
            raise RunFailedError(error["code"], error["message"])
        return None if "script" in ended else Model(self._rest, self.id)

    def metrics(self, per: str = "epoch", *, attempt: int | None = None) -> pd.DataFrame:
        """The loss, score and speed of each "epoch", or of each reported "iteration".

        For a script, it is the `name`, `step` and `value` of up to 1,000 logged values for each
        name, among them the extremes, or with "iteration" of all that was logged. With `attempt`,
        it is all that this attempt has logged, also what a resume has replaced.
        """
        if per not in ("epoch", "iteration"):
            raise ValueError(f'per must be "epoch" or "iteration", not {per!r}.')
        if "script" in self.details():
            return self._series() if per == "epoch" and attempt is None else self._points(attempt)
        # All epochs come with any number of points.
        points = 10 if per == "epoch" and attempt is None else None
        history = self._rest.get(f"{self._route}/metrics", points=points, attempt=attempt)
        rows = [metric for metric in history["metrics"] if metric.pop("type") == per]
        for row in rows:
            # As columns they would be almost empty; `network` has them.
            row.pop("network", None)
            row.pop("findings", None)
        return frames.of_records(rows)

    def files(self) -> pd.DataFrame:
        """The `name` and the `bytes` of the files that a script has kept."""
        return pd.DataFrame(self._files(), columns=["name", "bytes"])

    def download(self, name: str | None = None, folder: str | Path = ".") -> list[Path]:
        """Saves this file of a script, or all of them, under their names in the folder."""
        chosen = [file for file in self._files() if name in (None, file["name"])]
        if name is not None and not chosen:
            raise TrainyardError("NOT_FOUND", f'The run has no file "{name}".')
        for file in chosen:
            if _LEADS_OUTSIDE.search(file["name"]):
                raise TrainyardError("INVALID_REQUEST", f"{file['name']!r} leaves the folder.")
            target = Path(folder, file["name"])
            target.parent.mkdir(parents=True, exist_ok=True)
            self._rest.download(f"{self._route}/file", target, file["id"], name=file["name"])
        return [Path(folder, file["name"]) for file in chosen]

    def network(self) -> Network:
        """The layers of the network, their statistics so far, and what keeps it from learning."""
        return Network.of(self._rest.get(f"{self._route}/network"))

    def changes(self) -> Json:
        """What has changed since the run that this one comes from, and whether that helped."""
        return self._rest.get(f"{self._route}/changes")

    def pause(self) -> None:
        self._rest.send("POST", f"{self._route}/pause")

    def resume(self, *arguments: object, from_attempt: int | None = None) -> None:
        """Resumes a paused run, or starts a queued script that has ended again with its files.

        `arguments` are added to the script's command. `from_attempt` goes back to the files and
        the curve of an earlier attempt.
        """
        body = {"arguments": [str(it) for it in arguments] or None, "fromAttempt": from_attempt}
        while True:
            try:
                self._rest.create(f"{self._route}/resume", body)
                return
            except TrainyardError as error:
                if error.reason != "SCRIPT_FILES_ARRIVING":
                    raise
                time.sleep(0.5)

    def stop(self) -> None:
        """End the training now and keep the model, which `wait()` then returns."""
        self._rest.send("POST", f"{self._route}/stop")

    def cancel(self) -> None:
        self._rest.send("POST", f"{self._route}/cancel")

    def _files(self) -> list[Json]:
        files: list[Json] = self.details().get("script", {}).get("files", [])
        return files

    def _series(self) -> pd.DataFrame:
        rows = [
            (curve["name"], step, float(value))
            for curve in self._rest.get(f"{self._route}/series")["curves"]
            for step, value in zip(curve["steps"], curve["values"], strict=True)
        ]
        return pd.DataFrame(rows, columns=["name", "step", "value"])

    def _points(self, attempt: int | None) -> pd.DataFrame:
        rows = [
            (name, point["step"], float(value), point["at"])
            for metric in self._rest.get(f"{self._route}/metrics", attempt=attempt)["metrics"]
            for point in metric.get("script", {}).get("points", ())
            for name, value in point["values"].items()
        ]
        table = pd.DataFrame(rows, columns=["name", "step", "value", "time"])
        return table.assign(time=pd.to_datetime(table["time"], unit="ms", utc=True))


def _step(run: Json) -> Step:
    progress = run.get("progress")
    if run["state"] == "RUNNING" and "script" in run:
        return f"run {run['runId']}: step {run['script']['summary']['step']}. {run['reason']}", 0, 0
    if run["state"] != "RUNNING" or not progress:
        return f"run {run['runId']}: {run['reason']}", int(run["state"] == "SUCCEEDED"), 1
    if encoding := progress.get("encoding"):
        return f"run {run['runId']}: encoding", encoding["items"], encoding["totalItems"]
    text = f"run {run['runId']}: epoch {progress['epoch']} of {progress['epochs']}"
    if "loss" in progress:
        text += f", loss {float(progress['loss']):.4f}"
    return text, progress["iteration"], progress["totalIterations"]


def _with_notes(states: Iterator[Json]) -> Iterator[Json]:
    """Warns once if the cluster has chosen settings again, or if a setting has no effect."""
    for number, run in enumerate(states):
        choice = run.get("choice") or {"codedReasons": []}
        codes = [reason["code"] for reason in choice["codedReasons"]]
        if number == 0 and any(code.startswith("SETTINGS_") for code in codes):
            warnings.warn(choice["reason"], stacklevel=4)
        yield run
