from pathlib import Path

import pytest
import torch

from dataset import Split, read_export
from networks import MODELS, Layout
from training import Learner, Settings, fastest_threads, train

SETTINGS = Settings(epochs=8, batch_size=16, learning_rate=0.02, seed=1)


def layout_of(model: str) -> Layout:
    return Layout(model, 10, 10, 3, units=(16,), filters=(4,) if model == "cnn" else ())


@pytest.fixture(autouse=True)
def one_thread() -> None:
    torch.set_num_threads(1)


@pytest.mark.parametrize("model", MODELS)
def test_learns_to_tell_stripes_apart(model: str, stripes: Path) -> None:
    assert train(read_export(stripes), layout_of(model), SETTINGS).accuracy > 0.95


def test_reports_the_fastest_epoch(stripes: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    speeds = iter([5.0, 9.0, 7.0])
    monkeypatch.setattr(Learner, "learn_epoch", lambda *_: next(speeds))

    result = train(read_export(stripes), layout_of("mlp"), Settings(3, 16, 0.02, 1))

    assert result.images_per_second == 9


@pytest.mark.parametrize(("steps", "batches"), [(None, [16, 16, 16, 16, 16, 10]), (2, [16, 16])])
def test_an_epoch_has_all_items_unless_its_steps_are_limited(
    steps: int | None, batches: list[int], stripes: Path
) -> None:
    learner = Learner(layout_of("mlp"), SETTINGS)
    seen: list[int] = []
    learner.network.register_forward_pre_hook(lambda _, inputs: seen.append(len(inputs[0])))

    learner.learn_epoch(read_export(stripes).training, steps)

    assert seen == batches


def test_chooses_the_fastest_number_of_threads(monkeypatch: pytest.MonkeyPatch) -> None:
    speeds = {2: 5.0, 4: 9.0, 8: 7.0}
    chosen: list[int] = []
    monkeypatch.setattr(torch, "set_num_threads", chosen.append)
    monkeypatch.setattr(Learner, "learn_epoch", lambda *_: speeds[chosen[-1]])
    split = Split(torch.empty(0), torch.empty(0))

    assert fastest_threads([2, 4, 8], split, layout_of("mlp"), SETTINGS) == 4
