"""What `train` does after the master could not fetch the weights of an encoder."""

import pytest

from trainyard import Cluster, RunFailedError


class Master:
    """Its first run fails without weights, and its next choice has the given reason."""

    def __init__(self, next_reason, newest="v1"):
        self.next_reason = next_reason
        self.newest = newest
        self.dataset = None
        self.runs = 0

    def create(self, _route, body):
        self.dataset = body["dataset"]
        self.runs += 1
        return {"runId": f"run-{self.runs}"}

    def watch(self, _route):
        error = {"code": "WEIGHTS_UNAVAILABLE", "message": "No way."}
        state = "FAILED" if self.runs == 1 else "SUCCEEDED"
        yield {"runId": f"run-{self.runs}", "state": state, "reason": "", "error": error}

    def get(self, route):
        choice = {"codedReasons": [{"code": self.next_reason}]}
        return {
            "/api/v1/datasets/photos/defaults": {"recommended": {"choice": choice}},
            "/api/v1/datasets/photos": {"id": self.newest},
            "/api/v1/runs/run-1": {"datasetId": "v1"},
        }[route]


@pytest.mark.parametrize(("newest", "dataset"), [("v1", "photos"), ("v2", "v1")])
def test_without_a_way_to_the_hub_a_weaker_model_of_the_same_version_follows(newest, dataset):
    master = Master("CHOSE_WITHOUT_WEIGHTS", newest)

    with pytest.warns(UserWarning, match="No way. A run with a weaker model follows"):
        Cluster(master).train(dataset="photos", progress=False)

    assert (master.runs, master.dataset) == (2, dataset)


@pytest.mark.parametrize(
    ("next_reason", "settings"),
    [("CHOSE_PHOTO_ENCODER", {}), ("CHOSE_WITHOUT_WEIGHTS", {"encoder": "resnet18"})],
)
def test_a_busy_hub_or_a_named_encoder_gives_no_other_model(next_reason, settings):
    master = Master(next_reason)

    with pytest.raises(RunFailedError, match="No way"):
        Cluster(master).train(dataset="photos", progress=False, **settings)

    assert master.runs == 1
