"""Tests the client's `watch` here, because this environment has PyTorch."""

import copy
import json
import pickle
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import torch
from torch import Tensor, nn
from torch._subclasses.fake_tensor import FakeTensorMode
from torch.fx.experimental.proxy_tensor import make_fx
from torch.nn import functional
from trainyard.watch import Watcher, figures

Json = dict[str, Any]


class Reports(list[Json]):
    """The probe of each report, with its iteration and its figures by layer."""

    def __init__(self) -> None:
        self.watchers: list[Any] = []

    def watch(self, model: nn.Module, optimizer: Any = None) -> None:
        self.watchers.append(Watcher(model, optimizer, self._add))

    def _add(self, network: Json, probe: Json) -> None:
        size = len(json.dumps([network, probe], allow_nan=False))
        layers = {layer["layer"]: layer for layer in network["layers"]}
        self.append({**probe, "at": network["iteration"], "figures": layers, "bytes": size})


@pytest.fixture
def reports(caplog: pytest.LogCaptureFixture) -> Iterator[Reports]:
    torch.manual_seed(1)
    reports = Reports()
    yield reports
    for watcher in reports.watchers:
        watcher.close()
    assert not [it.message for it in caplog.get_records("call") if it.name == "trainyard"]
    assert not nn.modules.module._global_forward_hooks


class Net(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.head = nn.Linear(16, 3)
        self.relu = nn.ReLU(inplace=True)
        self.first = nn.Linear(8, 16)
        self.norm = nn.BatchNorm1d(16)
        self.second = nn.Linear(16, 16)
        self.drop = nn.Dropout(0.1)

    def forward(self, x: Tensor) -> Any:
        return self.head(self.drop(self.relu(self.second(self.relu(self.norm(self.first(x)))))))


def loss_of(model: Any, criterion: Any = functional.cross_entropy) -> Any:
    x = torch.randn(32, 8)
    return criterion(model(x), x[:, :3].argmax(1))


def train(model: Any, optimizer: Any, steps: int = 3, **loss: Any) -> None:
    for _ in range(steps):
        optimizer.zero_grad()
        loss_of(model, **loss).backward()
        optimizer.step()


def watched(reports: Reports, model: nn.Module | None = None) -> tuple[Any, Any]:
    model = Net() if model is None else model
    optimizer = torch.optim.SGD(model.parameters(), 0.1)
    reports.watch(model, optimizer)
    return model, optimizer


def test_weights_and_random_state_keep_their_bits(reports: Reports) -> None:
    states = []
    for watches in (False, True):
        torch.manual_seed(2)
        model = Net()
        optimizer = torch.optim.Adam(model.parameters())
        if watches:
            reports.watch(model, optimizer)
        train(model, optimizer, 30)
        states.append([*model.state_dict().values(), torch.get_rng_state()])
    assert len(reports) >= 5
    assert all(map(torch.equal, *states, strict=True))


def test_rows_follow_the_calls_and_have_the_figures_of_the_step(reports: Reports) -> None:
    model, optimizer = watched(reports)
    before = model.second.weight.detach().clone()
    train(model, optimizer, 1)
    names = ["first", "norm", "relu", "second", "relu#2", "drop", "head"]
    assert [it["name"] for it in reports[0]["layers"]] == names
    assert (reports[0]["inputShape"], reports[0]["layers"][-1]["kind"]) == ([8], "output")
    second, gradient = reports[0]["figures"]["second"], model.second.weight.grad
    assert second["gradient"] == pytest.approx(float(gradient.square().mean().sqrt()), 0.01)
    assert second["updateRatio"] == pytest.approx(float(gradient.norm() / before.norm()) / 10, 0.01)
    assert 1000 <= sum(second["weights"]["perMille"]) <= 1020
    assert reports[0]["figures"]["norm"]["activationDeviation"] == 1


@pytest.mark.parametrize("activation", [nn.ReLU(), nn.Identity()])
def test_dead_units_show_also_before_a_functional_relu(reports: Reports, activation: Any) -> None:
    first = nn.Linear(8, 16)
    nn.init.constant_(first.bias[:12], -50)
    model, optimizer = watched(reports, nn.Sequential(first, activation, nn.Linear(16, 3)))
    train(lambda x: model[2](functional.relu(activation(first(x)))), optimizer)
    shares = [it["deadShare"] for it in reports[-1]["figures"].values() if "deadShare" in it]
    assert shares == [0.75]


@pytest.mark.parametrize(
    ("loop", "seen"),
    [
        ("zero backward step", (True, 1, 1, False)),
        ("backward step zero", (True, 1, 1, False)),
        ("zero" + " backward" * 40 + " step", (True, 40, 1, False)),
        ("backward step", (True, 1, 0, False)),
        ("backward zero step", (True, 1, 1, True)),
        ("zero step", (True, 0, 0, False)),
        ("zero backward " * 11, (False, 32, 32, False)),
    ],
    ids=lambda value: str(value)[:24],
)
def test_it_counts_what_a_loop_does(reports: Reports, loop: str, seen: tuple[Any, ...]) -> None:
    model, optimizer = watched(reports)
    actions: dict[str, Callable[[], None]] = {
        "zero": optimizer.zero_grad,
        "backward": lambda: loss_of(model).backward(),
        "step": optimizer.step,
    }
    for action in loop.split() * 3:
        actions[action]()
    keys = ("stepped", "backwardPasses", "freshPasses", "gradientsLost")
    assert tuple(reports[-1]["step"][key] for key in keys) == seen


def test_it_finds_the_optimizer_and_follows_closures_and_a_successor(reports: Reports) -> None:
    model = Net()
    reports.watch(model)

    def closure() -> Any:
        model.zero_grad()
        loss_of(model).backward()

    for optimizer in (torch.optim.SGD(model.parameters()), torch.optim.Adam(model.parameters())):
        for _ in range(20):
            optimizer.step(closure)
    train(model, optimizer, 1)
    assert [reports[it]["step"]["optimizer"] for it in (0, -1)] == ["SGD", "Adam"]
    assert reports[1]["figures"]["first"]["gradient"] > 0
    assert not reports[1]["step"]["idle"]


@pytest.mark.parametrize("fused", [False, True])
def test_gradients_are_unscaled(reports: Reports, fused: bool) -> None:
    model = Net()
    optimizer = torch.optim.Adam(model.parameters(), fused=fused)
    reports.watch(model, optimizer)
    scaler = torch.amp.GradScaler("cpu")
    with torch.autocast("cpu", torch.bfloat16):
        loss = loss_of(model)
    scaler.scale(loss).backward()
    scaler.step(optimizer)
    assert 1e-3 < reports[0]["figures"]["head"]["gradient"] < 1
    assert reports[0]["step"]["output"]["loss"] == "cross_entropy"


def test_idle_layers_have_their_reasons(reports: Reports) -> None:
    model = nn.Sequential(*(nn.Linear(8, 8) for _ in range(4)))
    nn.init.normal_(model[0].requires_grad_(False).get_parameter("weight"))
    optimizer = torch.optim.SGD([*model[1].parameters(), *model[3].parameters()])
    reports.watch(model, optimizer)
    train(lambda x: model[2:](model[:2](x).detach()), optimizer)
    assert [tuple(it.values()) for it in reports[-1]["step"]["idle"]] == [
        ("0", "frozen", False),
        ("1", "no_gradient", True),
        ("2", "not_in_optimizer", True),
    ]


def one_hot(criterion: Any) -> Any:
    return lambda output, labels: criterion(output, functional.one_hot(labels, 3).float())


@pytest.mark.parametrize(
    ("last", "criterion", "seen"),
    [
        (nn.Softmax(1), functional.cross_entropy, ("softmax", "cross_entropy", None)),
        (nn.Softmax(1), one_hot(functional.mse_loss), ("softmax", None, None)),
        (nn.Softmax(1), lambda p, y: functional.nll_loss(p.log(), y), ("softmax", None, None)),
        (nn.LogSoftmax(1), functional.nll_loss, ("log_softmax", "nll_loss", True)),
        (nn.Identity(), functional.nll_loss, (None, "nll_loss", False)),
        (nn.Identity(), one_hot(functional.l1_loss), (None, None, None)),
        (nn.Sigmoid(), one_hot(nn.BCELoss()), ("sigmoid", None, None)),
        (nn.Sigmoid(), one_hot(nn.BCEWithLogitsLoss()), ("sigmoid", "binary_cross_entropy", None)),
    ],
)
def test_the_gradient_shows_the_loss(
    reports: Reports, last: nn.Module, criterion: Any, seen: tuple[Any, ...]
) -> None:
    train(*watched(reports, nn.Sequential(Net(), last)), criterion=criterion)
    output = reports[-1]["step"].get("output", {})
    assert tuple(map(output.get, ("function", "loss", "logProbabilities"))) == seen


def test_only_a_batch_of_several_labels_is_compared_with_guessing(reports: Reports) -> None:
    model, optimizer = watched(reports)
    train(model, optimizer, 1)
    train(model, optimizer, 1, criterion=lambda scores, y: functional.cross_entropy(scores, 0 * y))
    shares = [it["step"]["output"].get("shareOfGuessing") for it in reports]
    assert shares == [pytest.approx(1, abs=0.15), None]


def test_a_validation_is_no_training_in_evaluation_mode(reports: Reports) -> None:
    model, optimizer = watched(reports)
    model.eval()(torch.full((32, 8), 99.0))
    train(model.train(), optimizer, 1)
    train(model.eval(), optimizer, 1)
    assert [it["step"].get("evaluating") for it in reports] == [None, "norm"]
    assert abs(reports[0]["step"]["input"]["mean"]) < 1


def test_copies_of_a_watched_model_know_nothing_of_it(reports: Reports) -> None:
    model, optimizer = watched(reports)
    assert b"trainyard" not in pickle.dumps((model, optimizer))
    twin = copy.deepcopy(model)
    train(twin, torch.optim.SGD(twin.parameters()))
    assert not reports


@pytest.mark.filterwarnings("error:Using `torch.compile")
@pytest.mark.parametrize("watches_first", [False, True])
def test_a_model_is_not_compiled_again_and_again(reports: Reports, watches_first: bool) -> None:
    graphs: list[Any] = []

    def backend(graph: Any, _inputs: Any) -> Any:
        graphs.append(graph)
        return graph

    model = Net()
    optimizer = watched(reports, model)[1] if watches_first else None
    compiled: Any = torch.compile(model, backend=backend, fullgraph=True)
    try:
        train(compiled, optimizer or watched(reports, compiled)[1], 12)
    finally:
        torch.compiler.reset()
        torch._dynamo.utils.counters.clear()
    assert len(graphs) == 1
    assert reports[-1]["figures"]["first"]["gradient"] > 0


def graph_size(module: Any) -> int:
    return len(list(module.graph.nodes))


def with_fake_tensors(model: Any, x: Tensor) -> Any:
    with FakeTensorMode(allow_non_fake_inputs=True):
        return model(x).shape


TRANSFORMS: dict[str, Callable[[Any, Tensor], Any]] = {
    "export": lambda model, x: graph_size(torch.export.export(model, (x,))),
    "strict export": lambda model, x: graph_size(torch.export.export(model, (x,), strict=True)),
    "fx": lambda model, x: graph_size(torch.fx.symbolic_trace(model)),
    "make_fx": lambda model, x: graph_size(make_fx(model)(x)),
    "fake": with_fake_tensors,
    "vmap": lambda model, x: torch.vmap(torch.func.jacrev(model))(x).tolist(),
}


@pytest.mark.parametrize("name", TRANSFORMS)
def test_a_watched_model_is_traced_as_any_other(reports: Reports, name: str) -> None:
    model, x = nn.Sequential(nn.Linear(8, 4), nn.ReLU(), nn.Linear(4, 3)), torch.randn(32, 8)
    try:
        _, optimizer = watched(reports, model)
        while_watched = TRANSFORMS[name](model, x)
        twin = copy.deepcopy(model)
        train(model, optimizer, 1)
        reports.watchers[0].close()
        assert while_watched == TRANSFORMS[name](twin, x)
    finally:
        torch.compiler.reset()
        torch._dynamo.utils.counters.clear()
    assert reports[0]["figures"]["0"]["gradient"] > 0


def test_distributed_data_parallel_is_unwrapped(reports: Reports, tmp_path: Path) -> None:
    torch.distributed.init_process_group("gloo", (tmp_path / "s").as_uri(), world_size=1, rank=0)
    try:
        train(*watched(reports, nn.parallel.DistributedDataParallel(Net())))
    finally:
        torch.distributed.destroy_process_group()
    assert reports[-1]["figures"]["first"].keys() >= {"gradient", "activationMean"}


def test_unusual_layers_are_measured(reports: Reports) -> None:
    words, lstm = nn.Embedding(9, 8, sparse=True), nn.LSTM(8, 8, batch_first=True)
    block, head = nn.TransformerEncoderLayer(8, 2, 16, batch_first=True), nn.LazyLinear(3)
    _, optimizer = watched(reports, nn.ModuleList([words, lstm, block, head]))

    def forward(x: Tensor) -> Any:
        steps = lstm(words((x > 0).long()))[0]
        return head(torch.utils.checkpoint.checkpoint(block, steps, use_reentrant=False).mean(1))

    train(forward, optimizer)
    for name in ("0", "1", "2.self_attn", "2.self_attn.out_proj", "3"):
        assert reports[-1]["figures"][name]["gradient"] > 0
    assert not reports[-1]["step"]["idle"]


def test_a_large_model_fits_into_a_batch(reports: Reports) -> None:
    model = nn.ModuleDict({f"{'long' * 50}{i}": nn.Linear(8, 8) for i in range(700)})
    train(lambda x: sum(it(x) for it in model.values()), watched(reports, model)[1], 1)
    assert len(reports[0]["figures"]) == 300
    assert reports[0]["bytes"] < 300_000


def test_nan_is_reported_as_json(reports: Reports) -> None:
    model, optimizer = watched(reports)
    train(lambda x: model(x * torch.nan), optimizer)
    assert reports[-1]["step"]["input"]["mean"] == "NaN"


def test_a_failure_ends_only_the_watching(caplog: pytest.LogCaptureFixture) -> None:
    model = Net()
    watcher = Watcher(model, None, lambda network, probe: 1 / 0)
    train(model, torch.optim.SGD(model.parameters()))
    watcher.close()
    assert ["ZeroDivisionError" in it for it in caplog.messages] == [True]


def test_an_older_pytorch_is_left_without_hooks(monkeypatch: pytest.MonkeyPatch) -> None:
    model = Net()
    optimizer = torch.optim.SGD(model.parameters())
    hooks = sys.modules["torch.optim.optimizer"]._global_optimizer_pre_hooks
    before = dict(hooks)
    monkeypatch.delattr(torch.compiler, "is_compiling")
    with pytest.raises(AttributeError):
        Watcher(model, optimizer, print)
    assert hooks == before
    assert not nn.modules.module._global_forward_hooks


def test_nothing_is_measured_while_a_cuda_graph_is_captured(
    reports: Reports, monkeypatch: pytest.MonkeyPatch
) -> None:
    model, optimizer = watched(reports)
    with monkeypatch.context() as cuda:
        cuda.setattr(torch.cuda, "is_initialized", lambda: True)
        cuda.setattr(torch.cuda, "is_current_stream_capturing", lambda: True)
        loss_of(model).backward()
    train(model, optimizer, 1)
    assert reports[0]["step"]["backwardPasses"] == 1


def test_large_tensors_are_not_copied() -> None:
    plain = torch.randn(16, 32, 48, 40).bfloat16()
    plain[:4] = 0
    tensor = plain.contiguous(memory_format=torch.channels_last)
    with torch.autograd.profiler.profile(profile_memory=True) as profile:
        sample = figures.sample(tensor, 1000)
        size, silent = figures.root_mean_square([tensor]), figures.silent_share([tensor])
    assert 0 < max(it.cpu_memory_usage for it in profile.function_events) < tensor.nbytes / 10
    assert torch.equal(sample, figures.sample(plain, 1000))
    assert (float(size), float(silent)) == pytest.approx((0.75**0.5, 0.25), rel=0.01)
