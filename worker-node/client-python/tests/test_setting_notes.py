"""What `wait` says about the settings of a run."""

import warnings

import pytest

from trainyard import Run


class Master:
    """Its run has a choice with the given code."""

    def __init__(self, code):
        self.choice = {"reason": "It says why.", "codedReasons": [{"code": code}]}

    def watch(self, _route):
        for state in ("QUEUED", "SUCCEEDED"):
            yield {"runId": "a", "state": state, "reason": "", "choice": self.choice}


@pytest.mark.parametrize(("code", "count"), [("SETTINGS_CHOSEN_AGAIN", 1), ("MIRRORS", 0)])
def test_only_a_note_about_the_settings_is_a_warning(code, count):
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        Run(Master(code), "a").wait(progress=False)

    assert [str(warning.message) for warning in caught] == ["It says why."] * count
