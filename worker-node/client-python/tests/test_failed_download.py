"""What `train` does after the master could not fetch the weights of an encoder."""

import pytest

from trainyard import Cluster, RunFailedError


class Master:
    """Its first run fails without weights, and its next choice has the given reason."""

    def __init__(self, next_reason):
        self.next_reason = next_reason
        self.runs = 0

    def create(self, _route, _body):
        self.runs += 1
        return {"runId": f"run-{self.runs}"}

    def watch(self, _route):
        error = {"code": "WEIGHTS_UNAVAILABLE", "message": "No way."}
        state = "FAILED" if self.runs == 1 else "SUCCEEDED"
        yield {"runId": f"run-{self.runs}", "state": state, "reason": "", "error": error}

    def get(self, route):
        assert route == "/api/v1/datasets/photos/defaults"
        return {"recommended": {"choice": {"codedReasons": [{"code": self.next_reason}]}}}


def test_without_a_way_to_the_hub_a_weaker_model_follows_with_a_warning():
    master = Master("CHOSE_WITHOUT_WEIGHTS")

    with pytest.warns(UserWarning, match="No way. A run with a weaker model follows"):
        Cluster(master).train(dataset="photos", progress=False)

    assert master.runs == 2


@pytest.mark.parametrize(
    ("next_reason", "settings"),
    [("CHOSE_PHOTO_ENCODER", {}), ("CHOSE_WITHOUT_WEIGHTS", {"encoder": "resnet18"})],
)
def test_a_busy_hub_or_a_named_encoder_gives_no_other_model(next_reason, settings):
    master = Master(next_reason)

    with pytest.raises(RunFailedError, match="No way"):
        Cluster(master).train(dataset="photos", progress=False, **settings)

    assert master.runs == 1
