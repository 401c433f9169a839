"""A search for good hyperparameters."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

import pandas as pd

from . import frames
from .errors import RunFailedError
from .model import Model
from .progress import Step, follow
from .rest import Json, Rest, path
from .run import Run


@dataclass(frozen=True)
class Conclusion:
    """Whether a search has beaten the default run, and the `model` to use.

    `outcome` is "better", "worse" or "withinNoise". `print` shows the sentence.
    """

    outcome: str
    sentence: str
    model: Model

    def __str__(self) -> str:
        return self.sentence


class Search:
    """A search on the cluster. It goes on whatever happens to this program."""

    def __init__(self, rest: Rest, search_id: str) -> None:
        self._rest = rest
        self._route = path("searches", search_id)
        self.id = search_id

    def __repr__(self) -> str:
        return f"<Search {self.id}>"

    def wait(self, *, progress: bool = True) -> Model | Any:
        """Returns the model of the best trial when the search has ended, or the `Run` of a script.

        See `conclusion`, too.
        """
        way_back = f'The search goes on. Get it back with: cluster.search("{self.id}").wait()'
        ended = follow(self._rest.watch(self._route), _step, way_back, progress)
        if "bestRunId" not in ended:
            raise RunFailedError(ended["state"], ended["reason"])
        return (Run if "script" in ended else Model)(self._rest, ended["bestRunId"])

    def conclusion(self) -> Conclusion | None:
        """None until the search has finished, and if there is no default run to compare with."""
        found = self._rest.get(self._route).get("conclusion")
        if found is None:
            return None
        return Conclusion(found["outcome"], found["sentence"], Model(self._rest, found["useRunId"]))

    def trials(self) -> pd.DataFrame:
        """A row for each trial, with its settings and scores."""
        return frames.of_records(self._rest.get(self._route)["trials"])

    def cancel(self) -> None:
        self._rest.send("POST", f"{self._route}/cancel")


def script_of(run: Json, names: Iterable[str], command: Sequence[str] | None) -> Json:
    """The script of a run with the command for its trials. The master adds the run's folder."""
    if "script" not in run:
        raise ValueError("This run is no script. For a model, use start_search.")
    if isinstance(command, str):
        raise TypeError('The command is a list of words, such as ["python", "train.py"].')
    if command is None:
        added = [word for name in names for word in (f"--{name}", f"{{{name}}}")]
        # The arguments of a resume often name a checkpoint, which a trial does not have.
        words = run["script"]["spec"]["command"]
        of_resume = run["script"].get("resumed", {}).get("addedArguments", 0)
        command = words[: max(1, len(words) - of_resume)] + added
    return {"command": list(command)}


def text_of(values: str | Iterable[object]) -> str:
    if isinstance(values, str):
        return values
    options = [str(value) for value in values]
    if any("," in option for option in options):
        raise ValueError("An option cannot contain a comma, which separates the options.")
    return ",".join(options)


def _step(search: Json) -> Step:
    text = f"search {search['searchId']}: {search['endedTrials']} of {search['runs']} trials"
    return text, search["endedTrials"], search["runs"]
