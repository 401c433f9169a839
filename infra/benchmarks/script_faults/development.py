"""One loop with switches. The limits of the rules were checked on it, so it measures nothing."""

import functools
from typing import Any

import torch
from torch import nn

from .data import SCRIPTS, batches, mnist


def train(run: Any, fault: str = "", rate: float = 1e-3, depth: int = 2, sgd: bool = False) -> None:
    x, y = mnist()
    x = nn.functional.avg_pool2d(x, 2).flatten(1) * (255 if fault == "pixels" else 1)
    y = y[torch.randperm(len(y))] if fault == "labels" else y
    layers: list[nn.Module] = []
    for inputs in [196] + [48] * (depth - 1):
        layers += [nn.Linear(inputs, 48), nn.Sigmoid() if fault == "sigmoid" else nn.ReLU()]
    model = nn.Sequential(*layers, nn.Dropout(0.1), nn.Linear(48, 10))
    if fault == "softmax":
        model.append(nn.Softmax(1))
    if fault == "bias":
        nn.init.constant_(model.get_parameter("2.bias"), -3)
    model[0].requires_grad_(fault != "frozen")
    kind = torch.optim.SGD if sgd else torch.optim.Adam
    optimizer = kind(model[2 if fault == "forgotten" else 0 :].parameters(), rate)
    scheduler = torch.optim.lr_scheduler.StepLR(optimizer, 10, 0.1 if fault == "decay" else 1)
    model.train(fault != "eval")
    run.watch(model, optimizer)
    items = 60 if fault == "few" else 9000
    for step, (inputs_, labels) in enumerate(batches(x[:items], y[:items], 400)):
        if fault != "zero_grad":
            optimizer.zero_grad()
        loss: Any = nn.functional.cross_entropy(model(inputs_), labels)
        if fault != "backward":
            loss.backward()
        if fault != "step":
            optimizer.step()
            scheduler.step()
        run.log({"loss": loss}, step=step)
        if step % 20 == 19:
            with torch.no_grad():
                run.log({"val_loss": nn.functional.cross_entropy(model(x[9000:]), y[9000:])}, step)


_CASES: list[tuple[str | None, dict[str, Any]]] = [
    ("NO_ZERO_GRAD", {"fault": "zero_grad"}),
    ("NO_BACKWARD", {"fault": "backward"}),
    ("NO_STEP", {"fault": "step"}),
    ("LAYER_FROZEN", {"fault": "frozen"}),
    ("LAYER_NOT_IN_OPTIMIZER", {"fault": "forgotten"}),
    ("OUTPUT_MISFITS_LOSS", {"fault": "softmax"}),
    ("EVAL_MODE", {"fault": "eval"}),
    ("INPUTS_UNSCALED", {"fault": "pixels"}),
    ("RATE_TOO_HIGH", {"rate": 0.3}),
    ("RATE_TOO_HIGH", {"rate": 0.1}),
    ("RATE_TOO_HIGH", {"rate": 5, "sgd": True}),
    ("RATE_TOO_HIGH", {"rate": 100, "sgd": True}),
    ("RATE_TOO_LOW", {"rate": 1e-5}),
    ("RATE_TOO_LOW", {"rate": 1e-3, "sgd": True}),
    ("RATE_DECAYED", {"fault": "decay"}),
    ("DEAD_UNITS", {"fault": "bias"}),
    ("VANISHING_GRADIENTS", {"fault": "sigmoid", "depth": 8}),
    ("VANISHING_GRADIENTS", {"fault": "sigmoid", "depth": 5, "rate": 0.1, "sgd": True}),
    ("OVERFITTING", {"fault": "few"}),
    ("NOT_LEARNING", {"fault": "labels"}),
    (None, {}),
    (None, {"rate": 0.01}),
    (None, {"rate": 2e-4}),
    (None, {"depth": 6}),
    (None, {"rate": 0.3, "sgd": True}),
    (None, {"rate": 0.05, "sgd": True}),
    (None, {"fault": "sigmoid", "depth": 3, "rate": 0.01}),
]
SCRIPTS["development"] = [
    (str(settings), functools.partial(train, **settings), cause) for cause, settings in _CASES
]
