import pytest
import torch
from torch.utils.flop_counter import FlopCounterMode

from networks import Cnn, Layout, build, count_parameters, flop_per_item

MLP = Layout("mlp", 28, 28, 10, units=(512, 256))
CNN = Layout("cnn", 28, 28, 10, units=(128,), filters=(32, 64))
LSTM = Layout("lstm", 28, 28, 10, units=(128,))


# The numbers are those of ModelType.mnistParameters.
@pytest.mark.parametrize(("layout", "parameters"), [(MLP, 535_818), (CNN, 225_034), (LSTM, 81_674)])
def test_has_as_many_parameters_as_the_network_of_trainyard(
    layout: Layout, parameters: int
) -> None:
    assert count_parameters(build(layout)) == parameters


def test_every_layer_of_the_cnn_writes_channels_last() -> None:
    features = torch.rand(4, 1, 28, 28)
    for layer in Cnn(CNN).convolutions:
        features = layer(features)

        assert features.is_contiguous(memory_format=torch.channels_last)


@pytest.mark.parametrize("layout", [MLP, LSTM, Layout("lstm", 28, 20, 10, units=(64, 32))])
def test_counts_the_operations_that_pytorch_counts(
    layout: Layout, monkeypatch: pytest.MonkeyPatch
) -> None:
    # The counter does not see into oneDNN's LSTM.
    monkeypatch.setattr(torch.backends.mkldnn, "enabled", False)
    with FlopCounterMode(display=False) as counter:
        build(layout)(torch.rand(1, layout.rows, layout.columns)).sum().backward()

    # PyTorch needs no gradient of the LSTM's state before the first row.
    assert flop_per_item(layout) == pytest.approx(counter.get_total_flops(), rel=0.02)
