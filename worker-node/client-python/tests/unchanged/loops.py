"""Training loops of many shapes. Prints the losses that each should get, and the final state."""

import argparse
import gc
import json
import pickle
import weakref

import torch
from torch import nn
from torch.nn.functional import cross_entropy
from torch.utils.data import DataLoader, TensorDataset

STEPS = 12
parser = argparse.ArgumentParser()
parser.add_argument("--lr", type=float, default=0.05)
parser.add_argument("--width", type=int, default=16)
parser.add_argument("--hub-token")
options = parser.parse_args()
torch.manual_seed(0)
x = torch.randn(32 * STEPS, 4)
y = (x[:, 0] > 0).long()
sums = []


def build():
    layers = nn.Linear(4, options.width), nn.ReLU(), nn.Dropout(0.1), nn.Linear(options.width, 2)
    model = nn.Sequential(*layers)
    return model, torch.optim.SGD(model.parameters(), options.lr)


def batches():
    return DataLoader(TensorDataset(x, y), 32, shuffle=True)


def steps(model, optimizer):
    for inputs, labels in batches():
        optimizer.zero_grad()
        loss = cross_entropy(model(inputs), labels)
        loss.backward()
        optimizer.step()
        yield "auto/loss", loss.item()
    sums.append(sum(it.double().sum().item() for it in model.parameters()))


def plain():
    model, optimizer = build()
    yield from steps(model, optimizer)
    pickle.dumps((model, optimizer))
    reference = weakref.ref(model)
    del model, optimizer
    gc.collect()
    assert reference() is None


def accumulated(divided):
    model, optimizer = build()
    for inputs, labels in batches():
        parts = []
        for part in zip(inputs.chunk(4), labels.chunk(4), strict=True):
            loss = cross_entropy(model(part[0]), part[1], reduction="sum") / len(part[1])
            (loss / 4 if divided else loss).backward()
            parts.append(loss.item())
        optimizer.step()
        optimizer.zero_grad()
        yield "auto/loss", sum(parts) / 4


def adversarial():
    model, optimizer = build()
    for inputs, labels in batches():
        cross_entropy(model(inputs.requires_grad_()), labels).backward()
        model.zero_grad()
        loss = cross_entropy(model(inputs.detach() + 0.1 * inputs.grad.sign()), labels)
        torch.autograd.backward(loss)
        optimizer.step()
        yield "auto/loss", loss.item()


class Wrapper(torch.optim.Optimizer):
    def __init__(self, inner):
        super().__init__(inner.param_groups, {})
        self.inner = inner

    def step(self):
        self.inner.step()


def wrapped():
    model, optimizer = build()
    yield from steps(model, Wrapper(optimizer))


def mixed_precision():
    """The first steps overflow, so the scaler skips them."""
    model, optimizer = build()
    scaler = torch.amp.GradScaler("cpu", init_scale=2.0**20)
    for inputs, labels in batches():
        optimizer.zero_grad()
        with torch.autocast("cpu", torch.float16):
            loss = cross_entropy(model(inputs), labels)
        scale = scaler.get_scale()
        scaler.scale(loss).backward()
        scaler.step(optimizer)
        scaler.update()
        if scaler.get_scale() >= scale:
            yield "auto/loss", loss.item()


class Generator(nn.Linear):
    pass


class Critic(nn.Linear):
    pass


def two_optimizers():
    generator, critic = Generator(4, 4), Critic(4, 1)
    of_generator, of_critic = (torch.optim.Adam(it.parameters()) for it in (generator, critic))
    for inputs, _ in batches():
        fake = generator(torch.randn_like(inputs))
        critic.zero_grad()
        real_loss = critic(inputs).neg().sigmoid().mean()
        real_loss.backward()
        fake_loss = critic(fake.detach()).sigmoid().mean()
        fake_loss.backward()
        of_critic.step()
        generator.zero_grad()
        loss = critic(fake).neg().sigmoid().mean()
        loss.backward()
        of_generator.step()
        yield "auto/loss/Critic", real_loss.item() + fake_loss.item()
        yield "auto/loss/Generator", loss.item()


def unfrozen_later():
    model, _ = build()
    del _
    yield from steps(model, torch.optim.SGD(model[-1].parameters(), 0.1))
    yield from steps(model, torch.optim.Adam(model.parameters()))


def compiled():
    model, optimizer = build()
    yield from steps(torch.compile(model, backend="aot_eager", fullgraph=True), optimizer)


def compiled_step():
    model, optimizer = build()

    @torch.compile(backend="aot_eager")
    def step(inputs, labels):
        optimizer.zero_grad()
        loss = cross_entropy(model(inputs), labels)
        loss.backward()
        optimizer.step()
        return loss

    for batch in batches():
        yield "auto/loss", step(*batch).item()
    sums.append(sum(it.double().sum().item() for it in model.parameters()))


def lightning():
    import lightning

    losses = []

    class Classifier(lightning.LightningModule):
        def __init__(self):
            super().__init__()
            self.body, self.head = nn.Linear(4, 8), nn.Linear(8, 2)

        def training_step(self, batch):
            loss = cross_entropy(self.head(self.body(batch[0]).tanh()), batch[1])
            losses.append(loss.item())
            self.log("train_loss", loss)
            return loss

        def configure_optimizers(self):
            return torch.optim.SGD(self.parameters(), 0.1)

    quiet = {"enable_progress_bar": False, "enable_model_summary": False}
    trainer = lightning.Trainer(max_epochs=1, accelerator="cpu", log_every_n_steps=1, **quiet)
    trainer.fit(Classifier(), batches())
    yield from (("auto/loss", loss) for loss in losses)
    yield from (("train_loss", loss) for loss in losses)


def transformers():
    import transformers as it

    size = dict(hidden_size=8, intermediate_size=8, num_attention_heads=1, num_hidden_layers=1)  # noqa: C408
    model = it.BertForSequenceClassification(it.BertConfig(vocab_size=9, **size))
    items = [{"input_ids": torch.tensor([1, n % 9]), "labels": n % 2} for n in range(4 * STEPS)]
    arguments = it.TrainingArguments(
        "out",
        per_device_train_batch_size=2,
        gradient_accumulation_steps=2,
        num_train_epochs=1,
        logging_steps=1,
        save_strategy="no",
        use_cpu=True,
        report_to="tensorboard",
    )
    trainer = it.Trainer(model, arguments, train_dataset=items)
    trainer.train()
    losses = [entry["loss"] for entry in trainer.state.log_history if "loss" in entry]
    yield from ((name, loss) for name in ("auto/loss", "train/loss") for loss in losses)


trainings = {
    "plain": plain(),
    "divided": accumulated(True),
    "undivided": accumulated(False),
    "adversarial": adversarial(),
    "wrapped": wrapped(),
    "mixed_precision": mixed_precision(),
    "two_optimizers": two_optimizers(),
    "unfrozen_later": unfrozen_later(),
    "compiled": compiled(),
    "compiled_step": compiled_step(),
    "lightning": lightning(),
    "transformers": transformers(),
}
losses = {name: list(training) for name, training in trainings.items()}
print(json.dumps({"losses": losses, "weights": sums, "random": torch.rand(1).item()}))
