"""Ten broken scripts of the first round, which has since changed a rule."""

from typing import Any

import torch
from torch import Tensor, nn
from torch.nn import functional

from .data import batches, mnist, script
from .models import SmallCnn, Transformer, fit, houses, sorted_digits


@script("NO_ZERO_GRAD")
def transformer_never_calls_zero_grad(run: Any) -> None:
    model = Transformer()
    optimizer = torch.optim.AdamW(model.parameters(), 2e-3)
    run.watch(model, optimizer)
    for tokens, targets in batches(*sorted_digits(), 150):
        loss: Any = functional.cross_entropy(model(tokens).flatten(0, 1), targets.flatten())
        optimizer.zero_grad  # noqa: B018
        loss.backward()
        nn.utils.clip_grad_norm_(model.parameters(), 1)
        optimizer.step()
        run.log({"train/loss": loss})


@script("LAYER_FROZEN")
def freezes_after_replacing_the_head(run: Any) -> None:
    model = SmallCnn()
    x, y = mnist()
    fit(None, model, torch.optim.Adam(model.parameters(), 3e-3), batches(x, y, 100))
    model.head = nn.Linear(64, 2)
    model.requires_grad_(False)
    model.conv2.requires_grad_(True)
    fit(run, model, torch.optim.Adam(model.parameters(), 1e-3), batches(x, y % 2, 150))


@script("LAYER_NOT_IN_OPTIMIZER")
def replaces_the_head_after_creating_the_optimizer(run: Any) -> None:
    model = SmallCnn()
    optimizer = torch.optim.SGD(model.parameters(), 0.03, momentum=0.9)
    model.head = nn.Linear(64, 5)
    x, y = mnist()
    fit(run, model, optimizer, batches(x, y // 2, 150))


class RowReader(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.gru = nn.GRU(28, 32, batch_first=True)
        self.out = nn.Linear(32, 10)

    def forward(self, pictures: Tensor) -> Any:
        _, state = self.gru(pictures[:, 0, ::2])
        return self.out(state[-1].detach())


@script("LAYER_DETACHED")
def detaches_the_state_of_a_gru(run: Any) -> None:
    model = RowReader()
    fit(run, model, torch.optim.Adam(model.parameters(), 5e-3), batches(*mnist(), 300))


@script("RATE_TOO_HIGH")
def regression_diverges(run: Any) -> None:
    model = nn.Sequential(
        nn.Linear(12, 64), nn.ELU(), nn.Linear(64, 64), nn.ELU(), nn.Linear(64, 1)
    )
    optimizer = torch.optim.SGD(model.parameters(), 0.9, momentum=0.9)
    fit(run, model, optimizer, batches(*houses(), 200), functional.mse_loss)


@script("RATE_TOO_LOW")
def lambda_schedule_returns_the_rate_and_not_a_factor(run: Any) -> None:
    model = Transformer()
    optimizer = torch.optim.AdamW(model.parameters(), 2e-3)
    schedule = torch.optim.lr_scheduler.LambdaLR(optimizer, lambda step: 2e-3 * min(1, step / 20))
    fit(run, model, optimizer, batches(*sorted_digits(), 150), after_step=schedule.step)


@script("OUTPUT_MISFITS_LOSS")
def sigmoid_before_the_loss_with_logits(run: Any) -> None:
    x, prices = houses()
    model = nn.Sequential(nn.Linear(12, 40), nn.GELU(), nn.Linear(40, 1), nn.Sigmoid())
    optimizer = torch.optim.RMSprop(model.parameters(), 3e-3)
    fit(run, model, optimizer, batches(x, (prices > 0).float(), 300), nn.BCEWithLogitsLoss())


@script("INPUTS_UNSCALED")
def columns_keep_their_units(run: Any) -> None:
    x, prices = houses()
    units = torch.tensor([900.0, 30, 1, 1, 1, 5000, 1, 1, 2, 1, 1, 10])
    model = nn.Sequential(nn.Linear(12, 64), nn.ReLU(), nn.Linear(64, 1))
    optimizer = torch.optim.SGD(model.parameters(), 0.01)
    fit(run, model, optimizer, batches((x + 3) * units, prices, 200), functional.mse_loss)


@script("EVAL_MODE")
def stays_in_evaluation_mode_after_the_first_epoch(run: Any) -> None:
    model = SmallCnn(norm=True).train()
    optimizer = torch.optim.Adam(model.parameters(), 2e-3)
    run.watch(model, optimizer)
    test_x, test_y = mnist("t10k")
    for epoch in range(4):
        losses = []
        for x, y in batches(*mnist(), 40):
            optimizer.zero_grad()
            loss: Any = functional.cross_entropy(model(x), y)
            loss.backward()
            optimizer.step()
            losses.append(loss.item())
        model.eval()
        with torch.no_grad():
            held_out = functional.cross_entropy(model(test_x[:300]), test_y[:300])
        run.log({"train_loss": sum(losses) / len(losses), "val_loss": held_out}, step=epoch)


@script("OVERFITTING")
def wide_network_on_few_noisy_rows_without_watch(run: Any) -> None:
    x, prices = houses()
    y = (prices[:, 0] + 0.7 * torch.randn(len(x)) > 0).long()
    model = nn.Sequential(nn.Linear(12, 256), nn.ReLU(), nn.Linear(256, 2))
    optimizer = torch.optim.Adam(model.parameters(), 3e-3)
    for epoch in range(150):
        optimizer.zero_grad()
        loss: Any = functional.cross_entropy(model(x[:150]), y[:150])
        loss.backward()
        optimizer.step()
        held_out = functional.cross_entropy(model(x[-500:]), y[-500:])
        run.log({"Loss/train": loss, "Loss/test": held_out}, step=epoch)
