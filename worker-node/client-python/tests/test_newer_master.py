"""A master that answers with a kind of run, states and metrics that no version has."""

import pytest

from trainyard import Cluster, Run, RunFailedError

SCRIPT = {"runId": "s", "model": "SCRIPT", "reason": "It sleeps."}
ENDED = SCRIPT | {"state": "HIBERNATING", "result": {"hits_at": 0.5, "best_at": "step 7"}}


class Master:
    def watch(self, _route):
        yield SCRIPT | {"state": "RUNNING", "progress": {"step": 7}}
        yield ENDED

    def get(self, _route, **_query):
        return {"runs": [ENDED]}


def test_the_run_is_listed_as_it_is():
    row = Cluster(Master()).runs().iloc[0]

    assert list(row[["model", "state"]]) == ["SCRIPT", "HIBERNATING"]
    assert list(row[["result.hits_at", "result.best_at"]]) == [0.5, "step 7"]


def test_waiting_passes_its_progress_and_names_its_state():
    with pytest.raises(RunFailedError, match="It sleeps") as failure:
        Run(Master(), "s").wait(progress=False)

    assert failure.value.code == "HIBERNATING"
