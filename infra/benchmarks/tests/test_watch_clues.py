"""Tests what `watch` measures of quiet mistakes. The master's tests judge these figures."""

import gc
import inspect
import weakref
from collections.abc import Callable
from typing import Any

import pytest
import torch
from test_watch import Net, Reports, loss_of, reports, train, watched
from torch import Tensor, nn
from torch.nn import functional
from trainyard.watch import Watcher

__all__ = ["reports"]


def clues(reports: Reports) -> Any:
    return reports[-1]["step"]["clues"]


def line_of(code: Any, text: str = "") -> str:
    lines, first = inspect.getsourcelines(code)
    return f"test_watch_clues.py:{first + next(i for i, it in enumerate(lines) if text in it)}"


def spread(output: Tensor, labels: Tensor) -> Tensor:
    return labels - output[:, :1]


@pytest.mark.filterwarnings("ignore:Using a target size")
@pytest.mark.parametrize(
    ("criterion", "size"),
    [
        (lambda p, y: functional.mse_loss(p[:, :1], y.float()), 32),
        (lambda p, y: functional.l1_loss(p[:, 0], y[:, None].float()), 32),
        (lambda p, y: spread(p, y).square().mean(), 32),
        (lambda p, y: -(p[:, 0] * y[:, None]).mean(), 32),
        (lambda p, y: functional.mse_loss(p[:, 0], y.float()), 0),
        (lambda p, y: (p[:, :1] - p[:, 0]).abs().mean(), 0),
        (lambda p, y: (p[:, :1] * (y == y[:, None])).mean(), 0),
    ],
)
def test_a_broadcast_is_told_from_a_loss_over_pairs(
    reports: Reports, criterion: Any, size: int
) -> None:
    train(*watched(reports), criterion=criterion)
    assert clues(reports)["loss"]["broadcast"] == size


def test_equal_outputs_do_not_make_one_loss_look_like_another(reports: Reports) -> None:
    last = nn.Linear(8, 1)
    nn.init.zeros_(last.weight)
    loss = {"criterion": lambda p, _: functional.binary_cross_entropy(p, torch.ones(32, 1))}
    train(*watched(reports, nn.Sequential(last, nn.Sigmoid())), steps=1, **loss)
    assert reports[-1]["step"]["output"] == {"function": "sigmoid"}


def test_a_relu_on_the_logits_is_found_with_its_line(reports: Reports) -> None:
    def criterion(output: Tensor, labels: Tensor) -> Tensor:
        logits = output.relu()
        return functional.nll_loss(logits.log_softmax(1), labels)

    model, optimizer = watched(reports)
    train(model, optimizer, 1)
    assert not clues(reports)["loss"]["rectified"]
    train(model, optimizer, 20, criterion=criterion)
    assert clues(reports)["loss"]["rectified"]
    assert clues(reports)["loss"]["place"] == line_of(criterion, "relu")
    reports.watchers[0].close()
    assert (torch.is_anomaly_enabled(), torch.is_anomaly_check_nan_enabled()) == (False, True)


@pytest.mark.parametrize(("target", "share"), [(-1.0, 1), (2.0, 0)])
def test_a_relu_must_reach_the_targets(reports: Reports, target: float, share: float) -> None:
    targets = torch.full((32, 3), target)
    train(*watched(reports), criterion=lambda p, _: functional.mse_loss(p.relu(), targets))
    assert clues(reports)["loss"]["unreachable"] == share


@pytest.mark.parametrize(("labels", "runs"), [([2] * 32, 1), ([2, 0] * 16, 32)])
def test_it_counts_the_runs_of_labels(reports: Reports, labels: list[int], runs: int) -> None:
    targets = torch.tensor(labels)
    train(*watched(reports), criterion=lambda p, _: functional.cross_entropy(p, targets))
    assert clues(reports)["loss"]["labels"] == {"items": 32, "classes": 3, "runs": runs, "first": 2}


@pytest.mark.parametrize("shift", [0, 1])
def test_targets_are_compared_with_the_tokens(reports: Reports, shift: int) -> None:
    model, optimizer = watched(reports, nn.Sequential(nn.Embedding(9, 4), nn.Linear(4, 9)))
    text = torch.randint(9, (4, 16))
    loss: Any = functional.cross_entropy(model(text).flatten(0, 1), text.roll(shift).flatten())
    loss.backward()
    optimizer.step()
    assert clues(reports)["loss"]["copiesInput"] == (shift == 0)


@pytest.mark.parametrize("mode", [torch.no_grad, torch.inference_mode])
@pytest.mark.parametrize("training", [False, True])
def test_a_validation_after_the_last_step_is_reported(
    reports: Reports, mode: Any, training: bool
) -> None:
    def evaluate() -> None:
        with mode():
            model(5 + 2 * torch.randn(500, 8))

    model, optimizer = watched(reports)
    train(model, optimizer, 10)
    model.train(training)
    evaluate()
    reports.watchers[0].close()
    seen = clues(reports)["validation"]
    assert (seen["named"], seen["pause"], seen["place"]) == (True, 10, line_of(evaluate, "model"))
    assert seen.get("active") == ("norm" if training else None)
    assert (seen["input"]["mean"], seen["input"]["deviation"]) == pytest.approx((5, 2), 0.05)


def test_a_pass_in_each_step_has_no_pause(reports: Reports) -> None:
    model, optimizer = watched(reports)
    for _ in range(40):
        with torch.no_grad():
            loss_of(model)
        train(model, optimizer, 1)
    seen = [it["step"]["clues"].get("validation") for it in reports]
    assert max(it["pause"] for it in seen if it) == 1


class AlwaysDrops(nn.Sequential):
    def forward(self, x: Tensor) -> Any:
        return functional.dropout(self[0](x))


class Drops(nn.Sequential):
    def forward(self, x: Tensor) -> Any:
        return functional.dropout(self[0](x), training=self.training) + torch.randn(3)


@pytest.mark.parametrize(("kind", "active"), [(AlwaysDrops, "AlwaysDrops"), (Drops, None)])
def test_a_dropout_must_follow_the_mode(reports: Reports, kind: Any, active: str | None) -> None:
    model, optimizer = watched(reports, kind(nn.Linear(8, 3)))
    train(model, optimizer)
    loss_of(model.eval())
    reports.watchers[0].close()
    assert clues(reports)["validation"].get("active") == active


class Blocks(nn.Module):
    def __init__(self, container: Callable[[list[nn.Module]], Any]) -> None:
        super().__init__()
        self.blocks = container([nn.Linear(8, 8)])
        self.head = nn.Linear(8, 3)

    def forward(self, x: Tensor) -> Any:
        return self.head(self.blocks[0](x))


@pytest.mark.parametrize("container", [list, nn.ModuleList])
def test_layers_in_a_plain_list_are_found_with_their_line(reports: Reports, container: Any) -> None:
    train(*watched(reports, Blocks(container)))
    found = {"attribute": "Blocks.blocks", "place": line_of(Blocks, "self.blocks =")}
    assert clues(reports).get("unlisted") == (found if container is list else None)


def test_a_scheduler_has_its_steps_and_its_span(reports: Reports) -> None:
    model, optimizer = watched(reports)
    scheduler = torch.optim.lr_scheduler.StepLR(optimizer, 5, gamma=0.5)
    for _ in range(4):
        train(model, optimizer, 1)
        scheduler.step()
    seen = clues(reports)["schedule"]
    assert (seen["scheduler"], seen["steps"], seen["span"]) == ("StepLR", reports[-1]["at"] - 1, 50)


@pytest.mark.parametrize(("kind", "shrinks"), [("Adam", True), ("AdamW", False)])
def test_a_decay_is_compared_with_the_gradient(reports: Reports, kind: str, shrinks: bool) -> None:
    model = Net()
    optimizer = getattr(torch.optim, kind)(model.parameters(), 0.01, weight_decay=0.5)
    reports.watch(model, optimizer)
    train(model, optimizer, 40)
    seen = clues(reports)["decay"]
    assert (seen["coupled"], seen["share"] > 0.5, seen["size"] < 0.7) == (shrinks,) * 3


def test_equal_units_and_trained_weights_are_seen(reports: Reports) -> None:
    model = nn.Sequential(nn.Linear(8, 8), nn.Linear(8, 3))
    for weight in model.parameters():
        nn.init.ones_(weight)
    train(*watched(reports, model))
    assert (clues(reports)["equalUnits"], clues(reports)["continued"]) == ("0", True)
    train(*watched(reports))
    assert (clues(reports).get("equalUnits"), clues(reports)["continued"]) == (None, False)


def test_a_compiled_step_gets_no_further_graphs(reports: Reports) -> None:
    def count(watches: bool) -> int:
        graphs: list[Any] = []
        model = Net()
        optimizer = torch.optim.SGD(model.parameters())
        if watches:
            reports.watch(model, optimizer)

        def backend(graph: Any, _inputs: Any) -> Any:
            graphs.append(graph)
            return graph

        @torch.compile(backend=backend)
        def step() -> None:
            loss_of(model).backward()
            with torch.no_grad():
                loss_of(model)

        try:
            for _ in range(9):
                step()
                optimizer.step()
                model.eval().train()
        finally:
            torch.compiler.reset()
            torch._dynamo.utils.counters.clear()
        return len(graphs)

    assert count(watches=True) == count(watches=False)


def test_a_closed_watcher_leaves_nothing_behind() -> None:
    functions = (
        nn.Module.train,
        torch.no_grad.__enter__,
        vars(torch.autograd)["_engine_run_backward"],
    )
    model = Net()
    watcher = Watcher(model, None, lambda *_: None)
    train(model, torch.optim.SGD(model.parameters()))
    watcher.close()
    layer = weakref.ref(model.first)
    del model
    gc.collect()
    assert layer() is None
    assert functions == (
        nn.Module.train,
        torch.no_grad.__enter__,
        vars(torch.autograd)["_engine_run_backward"],
    )
