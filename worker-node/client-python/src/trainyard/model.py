"""A trained model."""

import html
import os
from dataclasses import dataclass, fields
from pathlib import Path

import pandas as pd

from . import detections, explanation, frames, predictions, proposals, rows
from .estimate import Estimate
from .rest import Json, Rest, path


@dataclass(frozen=True, repr=False)
class Report:
    """The report of a model: one HTML page, which a notebook shows."""

    html: str

    def save(self, file: str | os.PathLike[str]) -> None:
        Path(file).write_text(self.html, encoding="utf-8")

    def __repr__(self) -> str:
        return "<Report: a notebook shows it, and .save(file) stores it>"

    def _repr_html_(self) -> str:
        # The frame keeps the page's styles out of the notebook.
        style = "width:100%;height:720px;border:0"
        return f'<iframe sandbox style="{style}" srcdoc="{html.escape(self.html)}"></iframe>'


class Model:
    """A model on the cluster. If its `name` is a model label, it follows that label."""

    def __init__(self, rest: Rest, name: str) -> None:
        self._rest = rest
        self._route = path("models", name)
        self.name = name

    def __repr__(self) -> str:
        return f"<Model {self.name}>"

    def details(self) -> Json:
        """The model as the REST API shows it."""
        return self._rest.get(self._route)

    @property
    def estimate(self) -> Estimate:
        """How good the model is on items that it has not learned."""
        assessment = self._assessment()
        given = assessment["estimate"] | {"verdict": assessment.get("verdict")}
        if "tags" in given:
            given |= given["tags"] | {"metric": "f1"}
        if boxes := given.get("boxes"):
            given |= {
                "metric": "mAP50",
                "recall": boxes["found"] / boxes["objects"],
                "precision": boxes["found"] / max(1, boxes["found"] + boxes["invented"]),
            }
        return Estimate(**{field.name: given.get(field.name) for field in fields(Estimate)})

    @property
    def findings(self) -> list[str]:
        """What limits the model and what would help, the most urgent first."""
        return [finding["text"] for finding in self._assessment().get("findings", [])]

    @property
    def classes(self) -> pd.DataFrame:
        """Precision and recall of each class or tag, a tag's threshold, and a detector's `ap50`."""
        return frames.of_records(self._assessment().get("classes", []))

    def predict(
        self,
        items: rows.Given | None = None,
        *,
        strict: bool = False,
        totals: bool = False,
        day_first: bool | None = None,
        threshold: float | None = None,
        encoding: str | None = None,
    ) -> pd.DataFrame:
        """Answers a frame, a table file, pictures, sounds or texts, as `trainyard predict -o` does.

        Rows can also be dicts, and pictures Pillow images or an array of one or many. Notes about
        the history of a forecast arrive as a `DataWarning`.

        A frame keeps its index and columns. With `strict`, a row with a missing or unusual cell
        gets no prediction; its `notes` say why. A forecast gives a new frame with its next
        times: from the end of a newer history, or without items from its own. With `totals`, it
        has one row for each series, with the sum over the horizon and its range. Tags are joined by
        "|", and each has a column such as `probability_red`; so has each of two classes.

        `day_first` says whether 03/04/2026 is in April. `attrs["notes"]` of the result has the
        notes about a table as a whole, such as how its dates were read. `encoding` names that of a
        table file, such as "windows-1250", if the detected one is wrong.

        A detector gives a row for each box whose probability reaches `threshold`, by default the
        model's own, with `xmin`, `ymin`, `xmax` and `ymax` in pixels of the upright picture. A
        picture without objects has one row of missing values.
        """
        return predictions.predict(
            self._rest, self._route, items, strict, totals, day_first, threshold, encoding
        )

    def save_coco(
        self, folder: str | Path, file: str | Path, threshold: float | None = None
    ) -> None:
        """Saves a detector's boxes for a folder of pictures, to correct in a labelling tool."""
        query = {"coco": True} if threshold is None else {"coco": True, "threshold": threshold}
        coco = detections.as_coco(self._rest, self._route, query, Path(folder).expanduser())
        Path(file).expanduser().write_bytes(coco)

    def propose(self, items: rows.Given) -> pd.DataFrame:
        """Proposes labels, the most doubtful first, for `Cluster.change`.

        A frame or texts come back with the label column and `doubt`, for `add`. Files and folders
        give the columns `file`, `item`, `label` and `doubt`, for `labels`.
        """
        return proposals.propose(self._rest, self._route, items)

    def explain(self, item: object, label: object = None) -> explanation.Explanation:
        """Which parts of one picture, or which words of one text or row, decide the answer.

        A picture is a path, a Pillow image, or the model's own pixels as an array of whole numbers.
        `label` names another class or tag to explain.
        """
        return explanation.explain(self._rest, self._route, item, label)

    def activations(self, item: object) -> dict[str, explanation.Floats]:
        """What each layer makes of one item, as arrays (channels or units, height, width, 1)."""
        return explanation.layers(
            explanation.post(self._rest, self._route, "activations", item, {})
        )

    def filters(self) -> dict[str, explanation.Floats]:
        """The filters that receive a picture, as arrays (filters, height, width, colours)."""
        return explanation.layers(self._rest.get(f"{self._route}/filters"))

    def train_again(self, dataset: str | None = None, *, progress: bool = True) -> Model:
        """Trains on the newest version of the dataset, or on this one, with the same settings.

        For another dataset, the cluster chooses again the settings that you have not given, and a
        warning names those that change.
        """
        from .run import Run  # which imports this module

        model = self.details()
        if dataset is None:
            versions = self._rest.get(path("datasets", model["datasetId"], "versions"))
            dataset = versions["datasets"][0]["id"]
        run = self._rest.create(path("runs", model["runId"], "clone"), {"dataset": dataset})
        return Run(self._rest, run["runId"]).wait(progress=progress)

    def improvement(self, since: Model | str | None = None) -> Json:
        """Whether this model is better than `since`, by default the one it was trained again from.

        `sentence` says it in words, and `outcome` is better, worse, withinNoise or unknown.
        """
        earlier = since.name if isinstance(since, Model) else since
        return self._rest.get(f"{self._route}/improvement", since=earlier)

    def label(self, label: str) -> None:
        """Gives the model a model label, such as "production", which any other model loses."""
        self._rest.send("PUT", path("models", self.name, "labels", label))

    def unlabel(self, label: str) -> None:
        self._rest.send("DELETE", path("models", self.name, "labels", label))

    def export(self, file: str | os.PathLike[str]) -> Path:
        """Saves a zip file with `model.onnx` and programs that use it."""
        return self._rest.save(f"{self._route}/onnx", Path(file))

    def report(self) -> Report:
        return Report(self._rest.send("GET", path("runs", self.details()["runId"], "report")).text)

    def _assessment(self) -> Json:
        assessment = self._rest.get(f"{self._route}/assessment", limit=1)
        return dict(assessment.get("atThreshold", assessment))
