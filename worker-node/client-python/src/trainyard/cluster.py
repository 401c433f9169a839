"""The connection to a cluster."""

import warnings
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

import pandas as pd

from . import arrays, changes, frames, local, person, uploads
from .destination import destination
from .errors import RunFailedError, TrainyardError
from .model import Model
from .rest import Json, Rest, camel_case, path
from .run import Run
from .search import Search, script_of, text_of

_PAGE = 500
_WITHOUT_DOWNLOAD = ("CHOSE_WITHOUT_WEIGHTS", "CHOSE_STORED_ENCODER", "FORECASTER_MISSING")


def connect(
    address: str | None = None, token: str | None = None, *, patience: float = 120
) -> Cluster:
    """Connects to the cluster that the command line uses, or to `address`: an invitation, or a
    master with its `token`.

    If nothing runs here, the `trainyard` command starts what has your data: at first, the
    embedded mode.
    Later requests wait up to `patience` seconds for a cluster that is away or busy.
    """
    rest, _ = destination(address, token, patience)
    if rest.is_shared():
        rest.send("GET", path("me"), patience=0)
        return Cluster(rest)
    if not address and local.runs_other_mode():
        local.start()
    try:
        rest.send("HEAD", "/openapi.yaml", patience=0)
    except TrainyardError as error:
        if address or error.code != "MASTER_UNAVAILABLE" or not local.start():
            raise
        rest.send("HEAD", "/openapi.yaml", patience=0)
    return Cluster(rest)


class Cluster:
    """Trains models, and finds runs, searches and models. `connect` creates it."""

    def __init__(self, rest: Rest) -> None:
        self._rest = rest

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, *_: object) -> None:
        self._rest.close()

    def train(
        self, data: arrays.Trainable | None = None, *, progress: bool = True, **settings: Any
    ) -> Model:
        """Trains on a frame, a file, a folder, or the stored `dataset`, and returns the model.

        An array of pictures or rows, or a list of Pillow images, takes its labels as `label=y`,
        and test data as `test=(x_test, y_test)`.

        The settings are the options of `trainyard train`, such as `label="price"`,
        `time="30m"`, `learning_rate=0.01` or `units=[64, 32]`. Without `model="mlp"`, `"cnn"` or
        `"lstm"`, the cluster chooses. `layers` is a text such as `"conv 32, relu, maxpool 2"`, or
        a list with a text for each layer.
        """
        model, request = self._request(data, settings)
        first = self._submit(model, request)
        try:
            return first.wait(progress=progress)
        except RunFailedError as failure:
            chosen = model == "auto" and "encoder" not in request
            if not (failure.code == "WEIGHTS_UNAVAILABLE" and chosen and self._falls_back(request)):
                raise
            warnings.warn(f"{failure.detail} A run with a weaker model follows.", stacklevel=2)
        # While the first run waited for its download, the name may have got a later version.
        used = first.details()["datasetId"]
        if self._rest.get(path("datasets", request["dataset"]))["id"] != used:
            request["dataset"] = used
        return self._submit(model, request).wait(progress=progress)

    def submit(self, data: arrays.Trainable | None = None, **settings: Any) -> Run:
        """Like `train`, but returns as soon as the run is in the queue."""
        return self._submit(*self._request(data, settings))

    def layers(self, data: arrays.Trainable | None = None, **settings: Any) -> pd.DataFrame:
        """The layers that `train` would train with the same arguments. Nothing is trained.

        `attrs` has the total `parameters`, the `expected_seconds` of the run, and the hidden
        `layers` as a text. Settings that do not fit the data raise the same error as in `train`.
        """
        model, request = self._request(data, settings)
        preview = self._rest.send("POST", path("networks", model, "preview"), json=request).json()
        if problem := preview.get("problem"):
            raise TrainyardError(problem["code"], problem["detail"], problem.get("field"))
        table = frames.of_records(preview["table"])
        for name in ("layers", "parameters", "expected_seconds"):
            table.attrs[name] = preview[camel_case(name)]
        return table

    def start_search(
        self, data: arrays.Trainable | None = None, *, space: Mapping[str, str], **settings: Any
    ) -> Search:
        """Submits a search, such as `space={"learning_rate": "0.001..0.03"}, runs=10`."""
        body: Json = {key: settings.pop(key) for key in ("runs", "minutes") if key in settings}
        if "method" in settings:
            body["method"] = settings.pop("method").upper()
        body["model"], body["run"] = self._request(data, settings)
        body["space"] = {camel_case(name): values for name, values in space.items()}
        return Search(self._rest, self._rest.create(path("searches"), body)["searchId"])

    def search_script(
        self,
        run: Run | str,
        space: Mapping[str, str | Iterable[object]],
        command: Sequence[str] | None = None,
        *,
        maximize: str | None = None,
        minimize: str | None = None,
        epochs: int | None = None,
        runs: int | None = None,
        minutes: int | None = None,
        method: str = "asha",
        name: str | None = None,
        seed: int | None = None,
    ) -> Search:
        """Searches the arguments of a script, with the folder of a run that you have queued.

        `space` has ranges or options, as in `{"lr": "0.001..0.1", "batch": [32, 64]}`. `command`
        has `{lr}` where that value belongs; by default, `--lr {lr}` is added to the run's command.
        `epochs` is how often the script logs the metric. `wait` returns the best run.
        """
        if (maximize is None) == (minimize is None):
            raise ValueError("Give either maximize or minimize, with the name of a metric.")
        details = (self.run(run) if isinstance(run, str) else run).details()
        goal = {"metric": maximize or minimize, "maximize": minimize is None, "values": epochs}
        script: Json = {"script": script_of(details, space, command), "name": name}
        body = {
            "script": {"script": script, "from": details["runId"], "goal": goal, "seed": seed},
            "space": {key: text_of(values) for key, values in space.items()},
            "runs": runs,
            "minutes": minutes,
            "method": method.upper(),
        }
        return Search(self._rest, self._rest.create(path("searches"), body)["searchId"])

    def change(
        self,
        dataset: str,
        *,
        corrections: uploads.Given | None = None,
        add: changes.Added | None = None,
        labels: uploads.Given | None = None,
        rename: Mapping[Any, Any] | None = None,
        note: str | None = None,
        onto_newest: bool = False,
    ) -> str:
        """Makes a new version as `trainyard dataset change` does, and returns its name, `photos@2`.

        `corrections` and `labels` are frames or CSV files. `add` is a frame with the label column,
        or files and folders.
        """
        wanted = changes.Changes(self._rest, dataset, rename or {})
        if corrections is not None:
            wanted.correct(corrections)
        if labels is not None:
            wanted.add_labelled(labels)
        return wanted.save(add, note, onto_newest)

    def versions(self, dataset: str) -> pd.DataFrame:
        """The versions of a dataset and what has changed, newest first."""
        found = self._rest.get(path("datasets", dataset, "versions"))["datasets"]
        return frames.of_records([{"version": {"number": 1}} | row for row in found])

    def run(self, name: str) -> Run:
        """The run with this id or name."""
        return Run(self._rest, self._rest.get(path("runs", name))["runId"])

    def search(self, name: str) -> Search:
        """The search with this id or name."""
        return Search(self._rest, self._rest.get(path("searches", name))["searchId"])

    def model(self, name: str) -> Model:
        """The model with this model label, or that of the run with this id or name."""
        self._rest.get(path("models", name, "inputs"))
        return Model(self._rest, name)

    @property
    def me(self) -> person.Person:
        """Who you are in this cluster."""
        return person.caller(self._rest)

    def runs(
        self,
        *,
        sort: str | None = None,
        reverse: bool = False,
        project: str | None = None,
        where: str | Sequence[str] = (),
        mine: bool = False,
        **filters: Any,
    ) -> pd.DataFrame:
        """All runs, newest first, or sorted by a setting or metric, as in `sort="best:val/f1"`.

        `where` takes conditions such as `"lr<0.1"`. The other filters are those of REST, such as
        `state` and `tag`. A script has the model "script", and its settings in columns such as
        `config.lr`. Each metric has the columns `last.NAME`, `min.NAME` and `max.NAME`.
        """
        conditions = [where] if isinstance(where, str) else list(where)
        asked = {"sort": sort, "reverse": reverse or None, "project": project, "where": conditions}
        script: Json = {"model": "script", "dataset": None, "hyperparameters": {}}
        listed = self._all_runs(filters | asked)
        return self._frame([run | script if "script" in run else run for run in listed], mine)

    def models(self, *, mine: bool = False) -> pd.DataFrame:
        return self._frame(self._all("models", {}), mine)

    def searches(self, *, mine: bool = False) -> pd.DataFrame:
        return self._frame(self._rest.get(path("searches"))["searches"], mine)

    def datasets(self, *, mine: bool = False) -> pd.DataFrame:
        return self._frame(self._rest.get(path("datasets"))["datasets"], mine)

    def _frame(self, records: list[Json], mine: bool) -> pd.DataFrame:
        """Has the column `submitted_by` unless everything is the host's."""
        if mine:
            caller = person.submitter(self._rest)
            records = [record for record in records if record.get("submittedBy") == caller]
        if any("submittedBy" in record for record in records):
            records = [r | {"submittedBy": r.get("submittedBy", "host")} for r in records]
        configs = [record.get("script", {}).pop("config", {}) for record in records]
        metrics = frames.of_metrics([record.pop("metrics", {}) for record in records])
        settings = frames.of_settings(configs).add_prefix("config.")
        return frames.of_records(records).join(settings).join(metrics)

    def _all_runs(self, filters: Json) -> list[Json]:
        """A run that changes places between two pages comes twice, and hides another one."""
        found: dict[str, Json] = {}
        for _ in range(3):
            listed = self._all("runs", filters)
            latest = {run["runId"]: run for run in listed}
            found = latest | {key: run for key, run in found.items() if key not in latest}
            if len(found) >= len(listed):
                break
        return list(found.values())

    def _all(self, kind: str, filters: Json) -> list[Json]:
        records: list[Json] = []
        while True:
            page = self._rest.get(path(kind), limit=_PAGE, offset=len(records), **filters)[kind]
            records += page
            if len(page) < _PAGE:
                return records

    def _request(self, data: arrays.Trainable | None, settings: Json) -> tuple[str, Json]:
        given = {name: value for name, value in settings.items() if value is not None}
        reading = {name: given.pop(name) for name in uploads.OPTIONS if name in given}
        if data is not None:
            with arrays.packed(data, reading) as (packed, options):
                given["dataset"] = uploads.add(self._rest, packed, given.get("dataset"), options)
        elif reading or "dataset" not in given:
            sentence = "Give a frame, a file or a folder, or only the name of a stored dataset."
            raise TrainyardError("INVALID_REQUEST", sentence)
        model = given.pop("model", "auto")
        return model, {camel_case(name): value for name, value in given.items()}

    def _falls_back(self, request: Json) -> bool:
        """Behind a firewall that drops requests, only a failed download shows that it must."""
        defaults = self._rest.get(path("datasets", request["dataset"], "defaults"))
        reasons = defaults["recommended"]["choice"]["codedReasons"]
        return any(reason["code"] in _WITHOUT_DOWNLOAD for reason in reasons)

    def _submit(self, model: str, request: Json) -> Run:
        return Run(self._rest, self._rest.create(f"/send_task/{model}", request)["runId"])
