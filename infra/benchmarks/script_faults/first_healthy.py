"""Ten healthy scripts of the first round, which has since changed a rule."""

from typing import Any

import torch
from torch import Tensor, nn
from torch.nn import functional
from torch.optim import lr_scheduler

from .data import batches, mnist, script
from .models import SmallCnn, Transformer, fit, houses, sorted_digits


@script()
def transformer_with_warmup_and_cosine(run: Any) -> None:
    model = Transformer()
    optimizer = torch.optim.AdamW(model.parameters(), 3e-3)
    parts = [
        lr_scheduler.LinearLR(optimizer, 1e-4, total_iters=100),
        lr_scheduler.CosineAnnealingLR(optimizer, 250),
    ]
    schedule = lr_scheduler.SequentialLR(optimizer, parts, [100])
    fit(run, model, optimizer, batches(*sorted_digits(), 350), after_step=schedule.step)


@script()
def fine_tuning_with_frozen_layers(run: Any) -> None:
    model = SmallCnn(norm=True)
    x, y = mnist()
    fit(None, model, torch.optim.Adam(model.parameters(), 3e-3), batches(x[y < 5], y[y < 5], 150))
    model.requires_grad_(False)
    model.head = nn.Linear(64, 5)
    optimizer = torch.optim.Adam(model.head.parameters(), 5e-3)
    fit(run, model, optimizer, batches(x[y >= 5], y[y >= 5] - 5, 200))


@script()
def accumulated_gradients_with_a_scaler(run: Any) -> None:
    model = SmallCnn()
    optimizer = torch.optim.Adam(model.parameters(), 3e-3)
    scaler = torch.amp.GradScaler("cpu", init_scale=2.0**20)
    run.watch(model, optimizer)
    for number, (x, y) in enumerate(batches(*mnist(), 480, size=8), 1):
        loss = functional.cross_entropy(model(x), y) / 4
        scaled: Any = scaler.scale(loss)
        scaled.backward()
        if number % 4 == 0:
            scaler.step(optimizer)
            scaler.update()
            optimizer.zero_grad(set_to_none=False)
        run.log({"loss": loss, "loss_scale": scaler.get_scale()})


@script()
def noisy_regression_with_one_cycle(run: Any) -> None:
    x, prices = houses()
    model = nn.Sequential(
        nn.Linear(12, 48), nn.Tanh(), nn.Linear(48, 48), nn.Tanh(), nn.Linear(48, 1)
    )
    optimizer = torch.optim.SGD(model.parameters(), 0.01, momentum=0.9)
    schedule = lr_scheduler.OneCycleLR(optimizer, 0.03, total_steps=800)
    noisy = prices + 0.7 * torch.randn_like(prices)
    fit(run, model, optimizer, batches(x, noisy, 800), functional.huber_loss, schedule.step)


@script()
def gan(run: Any) -> None:
    maker = nn.Sequential(nn.Linear(4, 32), nn.ReLU(), nn.Linear(32, 2))
    critic = nn.Sequential(nn.Linear(2, 32), nn.LeakyReLU(0.2), nn.Linear(32, 1))
    makes, judges = (torch.optim.Adam(it.parameters(), 2e-3, (0.5, 0.99)) for it in (maker, critic))
    run.watch(nn.ModuleDict({"maker": maker, "critic": critic}), judges)
    criterion, real = nn.BCEWithLogitsLoss(), torch.ones(64, 1)
    for _ in range(500):
        points, fakes = torch.randn(64, 2) * 0.5 + 2, maker(torch.randn(64, 4))
        judges.zero_grad()
        d_loss = criterion(critic(points), real) + criterion(critic(fakes.detach()), 1 - real)
        d_loss.backward()
        judges.step()
        makes.zero_grad()
        g_loss = criterion(critic(fakes), real)
        g_loss.backward()
        makes.step()
        run.log({"d_loss": d_loss, "g_loss": g_loss})


@script()
def autoencoder_with_a_sigmoid(run: Any) -> None:
    x = mnist()[0].flatten(1)
    model = nn.Sequential(nn.Linear(784, 32), nn.ReLU(), nn.Linear(32, 784), nn.Sigmoid())
    fit(run, model, torch.optim.Adam(model.parameters(), 2e-3), batches(x, x, 400), nn.BCELoss())


class LastRow(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.lstm = nn.LSTM(56, 40, batch_first=True)
        self.out = nn.Linear(40, 10)

    def forward(self, pictures: Tensor) -> Tensor:
        return functional.log_softmax(self.out(self.lstm(pictures.view(-1, 14, 56))[0][:, -1]), 1)


@script()
def lstm_with_log_softmax(run: Any) -> None:
    model = LastRow()
    optimizer = torch.optim.RMSprop(model.parameters(), 0.01)
    fit(run, model, optimizer, batches(*mnist(), 320), functional.nll_loss)


@script()
def rare_class_in_a_table(run: Any) -> None:
    x, prices = houses()
    rare = (prices + 0.3 * torch.randn_like(prices) > 1.7).float()
    model = nn.Sequential(nn.BatchNorm1d(12), nn.Linear(12, 32), nn.SiLU(), nn.Linear(32, 1))
    optimizer = torch.optim.AdamW(model.parameters(), 3e-3)
    fit(run, model, optimizer, batches(100 * x + 500, rare, 500, 64), nn.BCEWithLogitsLoss())


@script()
def epochs_with_validation_and_label_smoothing(run: Any) -> None:
    model = SmallCnn(norm=True)
    optimizer = torch.optim.SGD(model.parameters(), 0.05, 0.9, weight_decay=5e-4, nesterov=True)
    schedule = lr_scheduler.MultiStepLR(optimizer, [5, 8])
    criterion = nn.CrossEntropyLoss(label_smoothing=0.1)
    test_x, test_y = mnist("t10k")
    run.watch(model)
    for epoch in range(10):
        model.eval()
        run.log({"val_loss": criterion(model(test_x[:200]), test_y[:200])}, step=epoch)
        model.train()
        total = 0.0
        for x, y in batches(*mnist(), 32):
            loss = criterion(model(x), y)
            loss.backward()
            optimizer.step()
            model.zero_grad()
            total += loss.item()
        schedule.step()
        run.log({"train_loss": total / 32, "lr": schedule.get_last_lr()[0]}, step=epoch)


@script()
def updates_its_weights_by_hand(run: Any) -> None:
    model = nn.Sequential(nn.Flatten(), nn.Linear(784, 10))
    run.watch(model)
    for x, y in batches(*mnist(), 400):
        model.zero_grad()
        loss: Any = functional.cross_entropy(model(x), y)
        loss.backward()
        with torch.no_grad():
            for parameter in model.parameters():
                assert parameter.grad is not None
                parameter.sub_(0.2 * parameter.grad)
        run.log({"loss": loss})
