from pathlib import Path

import pytest
import torch

from dataset import read_export
from muon import Muon, orthogonalize
from networks import Layout, count_parameters
from presets import WIDTHS, Preset, Whiten
from training import Settings, augmented, train


@pytest.fixture(autouse=True)
def one_thread_and_a_seed() -> None:
    torch.set_num_threads(1)
    torch.manual_seed(1)


def test_resnet_8_has_projections_with_batch_norm_and_no_biases() -> None:
    filters = 9 * (3 * 16 + 2 * 16 * 16 + 16 * 32 + 32 * 32 + 32 * 64 + 64 * 64)
    projections = 16 * 32 + 32 * 64
    norms = 4 * 3 * (16 + 32 + 64)

    assert count_parameters(Preset("resnet-8", 3, 10)) == filters + projections + norms + 650


@pytest.mark.parametrize("shape", [(28, 28, 1), (32, 32, 3)])
@pytest.mark.parametrize("name", WIDTHS)
def test_every_layer_writes_channels_last(name: str, shape: tuple[int, int, int]) -> None:
    network = Preset(name, shape[2], 10)
    orders = []
    for layer in network.layers:
        layer.register_forward_hook(lambda _, __, output: orders.append(output.stride(1)))

    network(torch.rand(2, *shape).squeeze(3))

    assert set(orders) == {1}


def test_whitened_patches_have_no_mean_and_no_correlation() -> None:
    images = torch.rand(50, 3, 8, 8).cumsum(1).cumsum(3) / 4
    whiten = Whiten(3)

    whiten.fit(images)

    outputs, negatives = whiten(images).transpose(0, 1).flatten(1).chunk(2)
    assert torch.allclose(outputs.cov(), torch.eye(12), atol=0.05)
    assert outputs.mean(1).abs().max() < 0.001
    assert torch.allclose(outputs, -negatives)


@pytest.mark.parametrize("shape", [(8, 30), (30, 8)])
def test_orthogonalizing_brings_the_singular_values_near_1(shape: tuple[int, int]) -> None:
    values = torch.linalg.svdvals(orthogonalize(100 * torch.randn(shape)))

    assert values.tolist() == pytest.approx([1] * 8, abs=0.35)


def test_muon_rescales_the_filters_and_steps_at_eight_times_the_rate() -> None:
    weights, gradient = torch.full((4, 1, 3, 3), 5.0), torch.randn(4, 1, 3, 3)
    weights.grad = gradient.clone()

    Muon([weights]).step(0.01)

    expected = 1 / 3 - 0.08 * orthogonalize(gradient.flatten(1))
    assert torch.allclose(weights.flatten(1), expected, atol=1e-5)


@pytest.mark.parametrize(
    ("schedule", "shares"),
    [("linear", [0.5, 1, 1, 0.75, 0.5, 0.25]), ("cosine", [0.5, 1, 1, 0.854, 0.5, 0.146])],
)
def test_the_rate_rises_and_falls_as_in_trainyard(schedule: str, shares: list[float]) -> None:
    settings = Settings(3, 16, 1.0, 1, schedule=schedule, warmup_epochs=1)

    assert [settings.rate(step, 2) for step in range(6)] == pytest.approx(shares, abs=0.001)


def test_a_picture_is_mirrored_in_every_second_epoch() -> None:
    images, batch = torch.rand(3, 4, 5, 3), torch.tensor([2, 1])
    settings = Settings(2, 2, 1.0, 1, mirror=True)

    first, second = (augmented(images, batch, settings, epoch) for epoch in range(2))

    assert torch.equal(first, torch.stack((images[2], images[1].flip(1))))
    assert torch.equal(second, first.flip(2))


def test_a_shift_moves_a_picture_by_up_to_its_share_of_the_side() -> None:
    images = torch.zeros(1, 10, 10)
    images[0, 5, 5] = 1

    moved = augmented(images, torch.zeros(400).long(), Settings(1, 1, 1.0, 1, shift=0.2), 0)

    places = {tuple(place) for place in moved.nonzero()[:, 1:].tolist()}
    assert places == {(row, column) for row in range(3, 8) for column in range(3, 8)}


@pytest.mark.parametrize("name", ["convnet-small", "resnet-8"])
def test_a_preset_learns_stripes_with_muon(name: str, stripes: Path) -> None:
    settings = Settings(6, 15, 0.01, 1, optimizer="muon", schedule="linear", label_smoothing=0.1)

    result = train(read_export(stripes), Layout("cnn", 10, 10, 3, (), preset=name), settings)

    assert result.accuracy > 0.95
