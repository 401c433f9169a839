"""A detector in PyTorch: a head like that of FCOS on three blocks of the frozen DINOv2-small."""

import random
from typing import Any

import numpy as np
import torch
from PIL import Image
from torch import Tensor, nn
from torch.nn import functional
from torchvision.ops import batched_nms, box_iou, generalized_box_iou_loss
from transformers import Dinov2Model

from box_sets import Box, Picture

PATCH, BLOCKS, COMPONENTS, CHANNELS, EPOCHS = 14, (4, 8, 12), 384, 64, 15
MEAN, DEVIATION = torch.tensor([0.485, 0.456, 0.406]), torch.tensor([0.229, 0.224, 0.225])


class Head(nn.Module):
    def __init__(self, classes: int) -> None:
        super().__init__()
        self.first = nn.Sequential(nn.Dropout2d(0.1), nn.Conv2d(COMPONENTS, CHANNELS, 1))
        self.blocks = nn.ModuleList(
            nn.Sequential(
                nn.GroupNorm(8, CHANNELS),
                nn.ReLU(),
                nn.Conv2d(CHANNELS, CHANNELS, 3, padding=dilation, dilation=dilation),
            )
            for dilation in (1, 2, 4)
        )
        self.last = nn.Sequential(
            nn.GroupNorm(8, CHANNELS), nn.ReLU(), nn.Conv2d(CHANNELS, 4 * (classes + 4), 1)
        )

    def forward(self, tokens: Tensor) -> tuple[Tensor, Tensor, Tensor]:
        """Returns each place's position, logits and box, in fractions of the picture."""
        hidden = self.first(tokens[None].permute(0, 3, 1, 2))
        for block in self.blocks:
            hidden = hidden + block(hidden)
        outputs = functional.pixel_shuffle(self.last(hidden), 2)[0].permute(1, 2, 0)
        rows, columns = outputs.shape[:2]
        size = torch.tensor([columns, rows])
        places = torch.cartesian_prod(torch.arange(rows), torch.arange(columns)).flip(1)
        places, outputs = (places + 0.5) / size, outputs.flatten(0, 1)
        distances = (outputs[:, -4:] + 0.7).clamp(max=6).exp() / size.repeat(2)
        boxes = torch.cat([places - distances[:, :2], places + distances[:, 2:]], 1)
        return places, outputs[:, :-4] - 4.6, boxes


@torch.no_grad()
def encode(encoder: Any, picture: Picture, side: int) -> Tensor:
    image = Image.open(picture.file)
    image.draft("RGB", (side, side))
    columns, rows = (round(length * side / max(image.size) / PATCH) for length in image.size)
    scaled = image.convert("RGB").resize((columns * PATCH, rows * PATCH), Image.Resampling.BICUBIC)
    pixels = (torch.from_numpy(np.array(scaled)) / 255 - MEAN) / DEVIATION
    states = encoder(pixels.permute(2, 0, 1)[None], output_hidden_states=True).hidden_states
    return torch.cat([states[block][0, 1:] for block in BLOCKS], 1).view(rows, columns, -1).half()


def reduce(maps: list[Tensor], training: list[int]) -> list[Tensor]:
    """Standardises the channels, and keeps their principal components."""
    sample = torch.cat([maps[i].flatten(0, 1)[::8] for i in training]).float()
    mean, deviation = sample.mean(0), sample.std(0)
    _, vectors = torch.linalg.eigh(((sample - mean) / deviation).T.cov())
    return [(tokens.float() - mean) / deviation @ vectors[:, -COMPONENTS:] for tokens in maps]


def loss(places: Tensor, logits: Tensor, boxes: Tensor, labels: Tensor, wanted: Tensor) -> Tensor:
    quality, box_loss, count = torch.zeros_like(logits), torch.zeros(()), 1
    if len(wanted):
        quarters = ((wanted[:, 2:] - wanted[:, :2]) / 4).maximum(places[0])
        centres = (wanted[:, :2] + wanted[:, 2:]) / 2
        distance, owners = ((places[:, None] - centres).abs() / quarters).amax(2).min(1)
        near = (distance <= 1).nonzero()[:, 0]
        owners, count = owners[near], max(1, len(near))
        overlaps = box_iou(boxes[near].detach(), wanted)
        quality[near, labels[owners]] = overlaps[range(len(near)), owners]
        box_loss = generalized_box_iou_loss(boxes[near], wanted[owners], "sum")
    entropy = functional.binary_cross_entropy_with_logits(logits, quality, reduction="none")
    return ((entropy * (logits.sigmoid() - quality).square()).sum() + 2 * box_loss) / count


def train(pictures: list[Picture], maps: list[Tensor], classes: list[str]) -> Head:
    head = Head(len(classes))
    optimizer = torch.optim.AdamW(head.parameters())
    schedule = torch.optim.lr_scheduler.OneCycleLR(optimizer, 0.002, EPOCHS * len(maps))
    targets = [
        (
            torch.tensor([classes.index(box.label) for box in picture.boxes], dtype=torch.long),
            torch.tensor([box.corners for box in picture.boxes]).view(-1, 4) / _size(picture),
        )
        for picture in pictures
    ]
    for epoch in range(EPOCHS):
        for i in random.Random(epoch).sample(range(len(maps)), len(maps)):
            optimizer.zero_grad()
            places, logits, boxes = head(maps[i])
            torch.autograd.backward(loss(places, logits, boxes, *targets[i]))
            optimizer.step()
            schedule.step()
    return head.eval()


def _size(picture: Picture) -> Tensor:
    return torch.tensor(Image.open(picture.file).size).repeat(2)


@torch.no_grad()
def detect(head: Head, picture: Picture, tokens: Tensor, classes: list[str]) -> list[Box]:
    _, logits, boxes = head(tokens)
    scores, best = logits.sigmoid().flatten().topk(min(2000, logits.numel()))
    scores, best = scores[scores >= 0.01], best[scores >= 0.01]
    labels, boxes = best % len(classes), boxes[best // len(classes)].clamp(0, 1) * _size(picture)
    kept = batched_nms(boxes, scores, labels, 0.5)
    return [Box(classes[labels[i]], boxes[i].tolist(), float(scores[i])) for i in kept]


def answers(pictures: list[Picture], maps: list[Tensor]) -> list[list[Box]]:
    """Trains on the split train, and returns the boxes of the other pictures."""
    torch.manual_seed(0)
    classes = sorted({box.label for picture in pictures for box in picture.boxes})
    training = [i for i, picture in enumerate(pictures) if picture.split == "train"]
    maps = reduce(maps, training)
    head = train([pictures[i] for i in training], [maps[i] for i in training], classes)
    return [
        detect(head, picture, tokens, classes)
        for picture, tokens in zip(pictures, maps, strict=True)
        if picture.split != "train"
    ]


def run(pictures: list[Picture], side: int) -> list[list[Box]]:
    encoder = Dinov2Model.from_pretrained("facebook/dinov2-small").eval()
    return answers(pictures, [encode(encoder, picture, side) for picture in pictures])
