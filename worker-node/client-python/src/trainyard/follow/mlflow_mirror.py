"""Gives the run a copy of what MLflow records in a destination of the user's own.

Each recording call is repeated with MLflow's own client for the relay, which converts it.
"""

from __future__ import annotations

import functools
import importlib
import inspect
import os
import sys
from collections.abc import Callable
from types import ModuleType
from typing import Any

from ..tracking import origin

_PROCESS = "mlflow.trainyard.process"
_OF_RUNS = (
    "log_metric",
    "log_param",
    "log_batch",
    "log_inputs",
    "set_tag",
    "delete_tag",
    "log_artifact",
    "log_artifacts",
    "_log_artifact_async",
    "update_run",
    "set_terminated",
)
_OF_MODELS = ("log_model_artifact", "log_model_artifacts")


def attach(module: ModuleType) -> None:
    """Call it once, right after `mlflow` has been imported. Neither it nor the copies raise."""
    relay = os.environ.get("TRAINYARD_RUN_URL")
    if not relay:
        return
    mirror = _Mirror(relay)
    try:
        mirror.install(module)
    except Exception as error:
        mirror.give_up(error)


def _copy_id(run_id: str) -> str:
    """MLflow caches where the files of a run go by its id, so the copy needs another."""
    return f"copy-{run_id}"


class _Mirror:
    def __init__(self, relay: str) -> None:
        self._relay = relay
        self._failed = False
        self._models: dict[str, str] = {}
        self._client: Any = None
        self._plain: dict[str, Callable[..., Any]] = {}

    def install(self, mlflow: ModuleType) -> None:
        service = importlib.import_module("mlflow.tracking._tracking_service.client")
        kind = service.TrackingServiceClient
        for name in ("create_run", "create_logged_model", *_OF_RUNS, *_OF_MODELS):
            # Older versions of MLflow lack some.
            if original := getattr(kind, name, None):
                # Without the decorator that reports each call to MLflow's makers.
                self._plain[name] = inspect.unwrap(original)
                setattr(kind, name, self._repeating(name, original))
        self._client = kind(self._relay)
        self._client._log_url = lambda _run_id: None
        _respect_save_dir(mlflow.MlflowClient, self._relay)

    def _repeating(self, name: str, original: Callable[..., Any]) -> Callable[..., Any]:
        signature = inspect.signature(original)

        @functools.wraps(original)
        def call(client: Any, *args: Any, **kwargs: Any) -> Any:
            if name == "create_run" and self._is_relay(client):
                bound = signature.bind(client, *args, **kwargs)
                tags = bound.arguments.get("tags") or {}
                bound.arguments["tags"] = {**tags, _PROCESS: origin.process()}
                args, kwargs = bound.args[1:], bound.kwargs
            result = original(client, *args, **kwargs)
            try:
                if self._copies(client):
                    given = dict(signature.bind(client, *args, **kwargs).arguments)
                    self._repeat(name, given.pop("self"), given, result)
            except Exception as error:
                self.give_up(error)
            return result

        return call

    def _is_relay(self, client: Any) -> bool:
        return str(client.tracking_uri).rstrip("/") == self._relay

    def _copies(self, client: Any) -> bool:
        return not (self._is_relay(client) or self._failed) and os.environ.get("RANK", "0") == "0"

    def _repeat(self, name: str, client: Any, given: dict[str, Any], result: Any) -> None:
        if "synchronous" in given:
            given["synchronous"] = True
        if name == "create_run":
            # The relay begins a run for an id that it does not know, whichever process names it.
            tag = importlib.import_module("mlflow.entities").RunTag
            tags = {**result.data.tags, "mlflow.runName": result.info.run_name}
            tags[_PROCESS] = origin.process()
            pairs = [tag(key, value) for key, value in tags.items() if value is not None]
            self._send("log_batch", run_id=_copy_id(result.info.run_id), tags=pairs)
        elif name in _OF_RUNS:
            self._send(name, **{**given, "run_id": _copy_id(given["run_id"])})
        elif name in _OF_MODELS:
            self._send(name, **{**given, "model_id": self._model(client, given["model_id"])})

    def _model(self, client: Any, model_id: str) -> str:
        if model_id not in self._models:
            model = client.get_logged_model(model_id)
            run_id = _copy_id(model.source_run_id) if model.source_run_id else None
            copy = self._send(
                "create_logged_model", experiment_id="0", name=model.name, source_run_id=run_id
            )
            self._models[model_id] = copy.model_id
        return self._models[model_id]

    def _send(self, call: str, /, **arguments: Any) -> Any:
        return self._plain[call](self._client, **arguments)

    def give_up(self, error: Exception) -> None:
        """MLflow retries for minutes, so a relay that has failed is not asked again."""
        if not self._failed and sys.stderr:
            reason = repr(error).replace(self._relay.rpartition("/")[2], "***")
            print(f"trainyard: The run gets no more of MLflow's data: {reason}", file=sys.stderr)
        self._failed = True


def _respect_save_dir(kind: Any, relay: str) -> None:
    """Lightning prefers MLFLOW_TRACKING_URI to a `save_dir`, but only we have set that variable.

    Its logger imports MLflow while it is being constructed, too late for a patch of the logger.
    """
    original = kind.__init__

    @functools.wraps(original)
    def init(client: Any, tracking_uri: Any = None, *args: Any, **kwargs: Any) -> None:
        caller = sys._getframe(1)
        if tracking_uri == relay and caller.f_globals.get("__name__", "").endswith(
            ("lightning.pytorch.loggers.mlflow", "pytorch_lightning.loggers.mlflow")
        ):
            folder = caller.f_locals.get("save_dir")
            if folder not in (None, "./mlruns"):
                tracking_uri = caller.f_locals["self"]._tracking_uri = f"file:{folder}"
        original(client, tracking_uri, *args, **kwargs)

    kind.__init__ = init
