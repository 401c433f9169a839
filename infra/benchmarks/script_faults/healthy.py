"""Ten healthy scripts that were written after the present rules."""

from typing import Any

import torch
import transformers
from torch import Tensor, nn
from torch.nn import functional

from .data import batches, mnist, script
from .models import Residual, SmallCnn, fit, houses, sorted_digits, waves


@script()
def gpt_with_linear_warmup(run: Any) -> None:
    sizes = {"vocab_size": 10, "n_positions": 12, "n_embd": 32, "n_layer": 2, "n_head": 2}
    model = transformers.GPT2LMHeadModel(transformers.GPT2Config(**sizes))
    optimizer = torch.optim.AdamW(model.parameters(), 3e-3)
    schedule = transformers.get_linear_schedule_with_warmup(optimizer, 40, 320)
    run.watch(model, optimizer)
    for digits, ordered in batches(*sorted_digits(), 320, size=16):
        text = torch.cat([digits, ordered], 1)
        loss = model(input_ids=text, labels=text).loss
        loss.backward()
        norm = nn.utils.clip_grad_norm_(model.parameters(), 1)
        optimizer.step()
        schedule.step()
        optimizer.zero_grad()
        run.log({"loss": loss, "grad_norm": norm, "learning_rate": schedule.get_last_lr()[0]})


class Adapted(nn.Module):
    def __init__(self, frozen: nn.Linear) -> None:
        super().__init__()
        self.frozen = frozen
        self.down = nn.Linear(frozen.in_features, 4, bias=False)
        self.up = nn.Linear(4, frozen.out_features, bias=False)
        nn.init.zeros_(self.up.weight)

    def forward(self, x: Tensor) -> Any:
        return self.frozen(x) + self.up(self.down(x))


@script()
def lora_for_mirrored_digits(run: Any) -> None:
    model: Any = SmallCnn()
    x, y = mnist()
    fit(None, model, torch.optim.Adam(model.parameters(), 2e-3), batches(x, y, 200))
    model.requires_grad_(False)
    model.hidden, model.head = Adapted(model.hidden), Adapted(model.head)
    optimizer = torch.optim.AdamW([it for it in model.parameters() if it.requires_grad], 3e-3)
    fit(run, model, optimizer, batches(x.flip(3), y, 250))


@script()
def head_first_and_then_all_layers(run: Any) -> None:
    model = Residual()
    x, y = mnist()
    fit(None, model, torch.optim.SGD(model.parameters(), 0.05, 0.9), batches(x, y, 120))
    model.head = nn.Linear(model.head.in_features, 3)
    fit(run, model, torch.optim.Adam(model.head.parameters(), 3e-3), batches(x, y % 3, 80))
    optimizer = torch.optim.Adam(model.parameters(), 1e-4)
    for pictures, labels in batches(x, y % 3, 100):
        optimizer.zero_grad()
        loss: Any = functional.cross_entropy(model(pictures), labels)
        loss.backward()
        optimizer.step()
        run.log({"loss": loss})


@script()
def accumulates_fifty_small_batches(run: Any) -> None:
    model = nn.Sequential(nn.Flatten(), nn.Linear(784, 24), nn.ReLU(), nn.Linear(24, 10))
    optimizer = torch.optim.Adam(model.parameters(), 5e-3)
    run.watch(model, optimizer)
    for _ in range(60):
        optimizer.zero_grad()
        losses: list[Any] = []
        for x, y in batches(*mnist(), 50, size=2):
            losses.append(functional.cross_entropy(model(x), y) / 50)
            losses[-1].backward()
        optimizer.step()
        run.log({"loss": sum(losses)})


@script()
def forecast_with_a_plateau_schedule(run: Any) -> None:
    x, y = waves()
    model = nn.Sequential(nn.Conv1d(1, 12, 7), nn.GELU(), nn.Flatten(), nn.Linear(216, 1))
    optimizer = torch.optim.Adam(model.parameters(), 5e-3)
    schedule = torch.optim.lr_scheduler.ReduceLROnPlateau(optimizer, patience=2)
    run.watch(model, optimizer)
    for step, (past, future) in enumerate(batches(x[500:], y[500:], 900)):
        optimizer.zero_grad()
        loss: Any = functional.mse_loss(model(past), future)
        loss.backward()
        optimizer.step()
        run.log({"train/loss": loss}, step=step)
        if step % 30 == 29:
            with torch.no_grad():
                held_out = functional.mse_loss(model(x[:500]), y[:500])
            schedule.step(held_out)
            run.log({"valid/loss": held_out}, step=step)


@script()
def variational_autoencoder(run: Any) -> None:
    encoder = nn.Sequential(nn.Linear(784, 48), nn.ReLU(), nn.Linear(48, 8))
    decoder = nn.Sequential(nn.Linear(4, 48), nn.ReLU(), nn.Linear(48, 784))
    model = nn.ModuleList([encoder, decoder])
    optimizer = torch.optim.Adam(model.parameters(), 2e-3)
    run.watch(model, optimizer)
    for x, _ in batches(*mnist(), 350):
        pixels = x.flatten(1).round()
        mean, log_variance = encoder(pixels).chunk(2, 1)
        logits = decoder(mean + torch.randn_like(mean) * (log_variance / 2).exp())
        wrong = functional.binary_cross_entropy_with_logits(logits, pixels, reduction="sum")
        divergence = (mean.square() + log_variance.exp() - log_variance - 1).sum() / 2
        optimizer.zero_grad()
        (wrong + divergence).backward()
        optimizer.step()
        run.log({"kl_loss": divergence, "recon_loss": wrong, "total_loss": wrong + divergence})


@script()
def policy_gradient_for_a_bandit(run: Any) -> None:
    policy = nn.Sequential(nn.Linear(12, 32), nn.Tanh(), nn.Linear(32, 3), nn.Softmax(1))
    optimizer = torch.optim.Adam(policy.parameters(), 5e-3)
    run.watch(policy, optimizer)
    for states, _ in batches(*houses(), 400, size=64):
        chances = policy(states)
        actions = torch.multinomial(chances, 1)
        rewards = states.gather(1, actions)
        loss = -(chances.gather(1, actions).log() * (rewards - rewards.mean())).mean()
        optimizer.zero_grad()
        loss.backward()
        optimizer.step()
        run.log({"policy_loss": loss, "reward": rewards.mean()})


@script()
def contrastive_pairs_through_one_encoder(run: Any) -> None:
    encoder = nn.Sequential(nn.Flatten(), nn.Linear(784, 40), nn.ReLU(), nn.Linear(40, 16))
    optimizer = torch.optim.AdamW(encoder.parameters(), 2e-3)
    run.watch(encoder, optimizer)
    for x, _ in batches(*mnist(), 320):
        one, other = (functional.normalize(encoder(functional.dropout(x, 0.5))) for _ in range(2))
        loss: Any = functional.cross_entropy(10 * one @ other.T, torch.arange(len(x)))
        optimizer.zero_grad()
        loss.backward()
        optimizer.step()
        run.log({"contrastive_loss": loss})


@script()
def segmentation_of_noisy_digits(run: Any) -> None:
    x = mnist()[0][:2000]
    model = nn.Sequential(
        nn.Conv2d(1, 6, 4, 2, 1), nn.GroupNorm(2, 6), nn.ReLU(), nn.ConvTranspose2d(6, 2, 4, 2, 1)
    )
    data = batches(x + 0.4 * torch.randn_like(x), (x[:, 0] > 0.5).long(), 300, size=8)
    fit(run, model, torch.optim.Adam(model.parameters(), 0.01), data, functional.cross_entropy)


@script()
def resumes_a_trained_network(run: Any) -> None:
    model = SmallCnn(norm=True)
    optimizer = torch.optim.Adam(model.parameters(), 2e-3)
    fit(None, model, optimizer, batches(*mnist(), 500))
    optimizer.param_groups[0]["lr"] = 1e-4
    fit(run, model, optimizer, batches(*mnist(), 320))
