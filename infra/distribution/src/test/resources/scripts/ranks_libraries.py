"""Trains with each way to save traffic, and then with libraries that know nothing of Trainyard."""

import copy
import io

import lightning
import torch
import torch.distributed as dist
from _trainyard.ranks import methods
from accelerate import Accelerator
from torch import nn
from transformers import Trainer, TrainingArguments

accelerator = Accelerator()
rank = accelerator.process_index
torch.manual_seed(0)
X = torch.randn(1024, 64)


class Sum(lightning.LightningModule):
    def __init__(self):
        super().__init__()
        self.layers = nn.Sequential(nn.Linear(64, 64), nn.Linear(64, 1))

    def forward(self, x):
        return {"loss": (self.layers(x) - x.mean(1, keepdim=True)).square().mean()}

    def training_step(self, x):
        return self(x)

    def configure_optimizers(self):
        return torch.optim.SGD(self.parameters(), 0.03)


def is_shared(tensors):
    own = torch.cat([it.flatten() for it in tensors])
    return torch.equal(*accelerator.gather(own[None]))


def save_traffic(choice):
    methods.choose = lambda _: choice
    model = nn.parallel.DistributedDataParallel(Sum())
    optimizer = model.module.configure_optimizers()
    for step in range(203):
        model.train(step < 20)
        optimizer.zero_grad()
        model(X[(2 * step + rank) % 32 :: 32])["loss"].backward()
        optimizer.step()
    assert is_shared(model.parameters()) == (not choice.local_steps), choice
    assert is_shared(model.state_dict().values()), choice
    own = copy.deepcopy(model).module
    torch.save(model.module.layers, file := io.BytesIO())
    assert is_shared(torch.load(io.BytesIO(file.getvalue()), weights_only=False).parameters())
    assert all(map(torch.equal, own.parameters(), model.parameters())), "saving changes nothing"
    own.load_state_dict(model.module.state_dict())
    assert own(X)["loss"] < 1e-3, (choice, own(X))
    model.module.load_state_dict({"layers.1.bias": torch.zeros(1)}, strict=False)
    assert is_shared(model.state_dict().values()), choice


def overflow():
    rounder = methods.EightBits(dist.group.WORLD)
    assert not rounder.mean(torch.tensor([1.0, torch.inf if rank else 1.0])).isfinite().all()
    assert rounder.mean(torch.ones(2)).sub(1).abs().max() < 0.05


def with_accelerate():
    model = Sum()
    loader = torch.utils.data.DataLoader(X, 32)
    model, optimizer, loader = accelerator.prepare(model, model.configure_optimizers(), loader)
    assert len(loader) == 16
    for x in loader:
        accelerator.backward(model(x)["loss"])
        optimizer.step()
        optimizer.zero_grad()
    assert is_shared(model.parameters())


def with_lightning():
    with lightning.Fabric().rank_zero_first():
        pass
    trainer = lightning.Trainer(max_epochs=1, logger=False, enable_checkpointing=False)
    trainer.fit(model := Sum(), torch.utils.data.DataLoader(X, 32))
    assert trainer.global_step == 16 and is_shared(model.parameters())


def with_transformers():
    options = TrainingArguments(
        "out", per_device_train_batch_size=32, num_train_epochs=1, save_strategy="no", report_to=[]
    )
    trainer = Trainer(model := Sum(), options, train_dataset=[{"x": it} for it in X])
    assert trainer.train().global_step == 16 and is_shared(model.parameters())


def choices():
    def name(computing):
        return str(methods.choose(methods.Measured(computing, 0.5, 0.02, 1, 10**6, 10**4)))

    assert [name(it) for it in (10, 2, 0.3, 0.1)] == [
        "exact gradients",
        "gradients with 8 bits",
        "PowerSGD of rank 8",
        "15 local steps",
    ]


choices()
overflow()
for way in (
    methods.EIGHT_BITS,
    methods.POWER_SGD,
    methods.Choice("local steps", 10),
    methods.EXACT,
):
    save_traffic(way)
with_accelerate()
with_lightning()
with_transformers()
print("all have trained one model")
