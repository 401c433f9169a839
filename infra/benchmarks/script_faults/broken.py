"""Ten broken scripts that were written after the present rules."""

from typing import Any

import torch
from torch import Tensor, nn
from torch.nn import functional

from .data import batches, mnist, script
from .models import Residual, SmallCnn, Transformer, fit, houses, sorted_digits, waves


@script("NO_ZERO_GRAD")
def clears_the_gradients_once_an_epoch(run: Any) -> None:
    model = Residual()
    optimizer = torch.optim.SGD(model.parameters(), 0.02)
    run.watch(model, optimizer)
    for _ in range(4):
        optimizer.zero_grad()
        for x, y in batches(*mnist(), 45):
            loss: Any = functional.cross_entropy(model(x), y)
            loss.backward()
            optimizer.step()
            run.log({"batch_loss": loss})


@script("GRADIENTS_LOST")
def clears_the_gradients_before_the_step(run: Any) -> None:
    model = nn.Sequential(nn.Conv1d(1, 8, 5), nn.ReLU(), nn.Flatten(), nn.Linear(160, 1))
    optimizer = torch.optim.Adagrad(model.parameters(), 0.05)
    run.watch(model, optimizer)
    for x, y in batches(*waves(), 200):
        loss: Any = functional.l1_loss(model(x), y)
        loss.backward()
        optimizer.zero_grad()
        optimizer.step()
        run.log({"l1_loss": loss})


@script("NO_BACKWARD")
def wraps_the_loss_in_a_new_tensor(run: Any) -> None:
    def criterion(output: Tensor, target: Tensor) -> Tensor:
        return torch.tensor((output - target).square().mean().item(), requires_grad=True)

    model = nn.Sequential(nn.Linear(12, 30), nn.Softplus(), nn.Linear(30, 1))
    fit(run, model, torch.optim.NAdam(model.parameters()), batches(*houses(), 200), criterion)


@script("NO_STEP")
def accumulates_with_a_condition_that_never_holds(run: Any) -> None:
    model = Transformer()
    optimizer = torch.optim.AdamW(model.parameters())
    run.watch(model, optimizer)
    for number, (x, y) in enumerate(batches(*sorted_digits(), 120, size=16)):
        loss: Any = functional.cross_entropy(model(x).transpose(1, 2), y) / 4
        loss.backward()
        if number + 1 % 4 == 0:
            optimizer.step()
            optimizer.zero_grad()
        run.log({"loss": loss})


@script("LAYER_FROZEN")
def freezes_a_backbone_whose_weights_were_not_loaded(run: Any) -> None:
    model = Residual()
    saved = {f"module.{name}": value for name, value in Residual().state_dict().items()}
    model.load_state_dict(saved, strict=False)
    for name, parameter in model.named_parameters():
        parameter.requires_grad = name.startswith("head")
    fit(run, model, torch.optim.Adam(model.head.parameters(), 3e-3), batches(*mnist(), 150))


@script("RATE_TOO_HIGH")
def transformer_with_the_rate_of_sgd(run: Any) -> None:
    model = Transformer()
    fit(run, model, torch.optim.Adam(model.parameters(), 0.1), batches(*sorted_digits(), 200))


@script("RATE_DECAYED")
def steps_an_exponential_schedule_for_each_batch(run: Any) -> None:
    model = SmallCnn()
    optimizer = torch.optim.SGD(model.parameters(), 0.05, 0.9)
    schedule = torch.optim.lr_scheduler.ExponentialLR(optimizer, 0.9)
    fit(run, model, optimizer, batches(*mnist(), 350), after_step=schedule.step)


@script("RATE_TOO_LOW")
def regression_with_a_tiny_rate(run: Any) -> None:
    model = nn.Sequential(nn.Flatten(), nn.Linear(24, 50), nn.ReLU(), nn.Linear(50, 1))
    optimizer = torch.optim.SGD(model.parameters(), 1e-6, 0.9)
    fit(run, model, optimizer, batches(*waves(), 400), functional.mse_loss)


class Deep(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.layers = nn.ModuleList(nn.Linear(12 if i == 0 else 20, 20) for i in range(10))
        self.out = nn.Linear(20, 1)

    def forward(self, x: Tensor) -> Any:
        for layer in self.layers:
            x = torch.sigmoid(layer(x))
        return self.out(x)


@script("VANISHING_GRADIENTS")
def ten_functional_sigmoids(run: Any) -> None:
    model = Deep()
    optimizer = torch.optim.SGD(model.parameters(), 0.05)
    fit(run, model, optimizer, batches(*houses(), 400), functional.mse_loss)


@script("INPUTS_NOT_FINITE")
def a_few_rows_have_missing_values(run: Any) -> None:
    x, prices = houses()
    x[torch.rand(len(x)) < 0.003, 4] = torch.nan
    model = nn.Sequential(nn.Linear(12, 30), nn.ReLU(), nn.Dropout(0.1), nn.Linear(30, 1))
    fit(run, model, torch.optim.Adam(model.parameters()), batches(x, prices, 300), nn.MSELoss())
