"""A search for good hyperparameters."""

from dataclasses import dataclass

import pandas as pd

from . import frames
from .errors import RunFailedError
from .model import Model
from .progress import Step, follow
from .rest import Json, Rest, path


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

    def wait(self, *, progress: bool = True) -> Model:
        """Returns the model of the best trial when the search has ended. See `conclusion`, too."""
        way_back = f'The search goes on. Get it back with: cluster.search("{self.id}").wait()'
        ended = follow(self._rest.watch(self._route), _step, way_back, progress)
        if "bestRunId" not in ended:
            raise RunFailedError(ended["state"], ended["reason"])
        return Model(self._rest, ended["bestRunId"])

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


def _step(search: Json) -> Step:
    text = f"search {search['searchId']}: {search['endedTrials']} of {search['runs']} trials"
    return text, search["endedTrials"], search["runs"]
