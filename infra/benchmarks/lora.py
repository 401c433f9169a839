"""An encoder with LoRA in PyTorch, on the publishers' code.

As a program, it is the reference for Trainyard's gradients. A request is like those of
embeddings.py, with the `units` of the head's layers and the flat `parameters`. The answer has the
`gradient` of half the sum of the squared outputs.
"""

import json
import sys
from itertools import pairwise
from pathlib import Path
from typing import Any

import torch
import transformers
from PIL import Image
from torch import Tensor, nn

from embeddings import MAX_TOKENS, Request, load_model, normalised

RANK, SCALE, WIDTH, FROZEN_BLOCKS = 8, 2, 384, 8


class Adapted(nn.Module):
    def __init__(self, frozen: nn.Linear) -> None:
        super().__init__()
        bound = frozen.in_features**-0.5
        self.down = nn.Parameter(torch.empty(RANK, frozen.in_features).uniform_(-bound, bound))
        self.up = nn.Parameter(torch.zeros(RANK, frozen.out_features))
        self.frozen = frozen

    def forward(self, rows: Tensor) -> Any:
        return self.frozen(rows) + SCALE * (rows @ self.down.T) @ self.up


class SplitEncoder:
    """A frozen trunk, and a tail with adapters."""

    def __init__(self, name: str, files: list[str]) -> None:
        self.name = name
        self.model = load_model(name, Path(files[0])).requires_grad_(False)
        self.of_texts = name in MAX_TOKENS
        if self.of_texts:
            self.tokenizer = transformers.PreTrainedTokenizerFast(tokenizer_file=files[1])
        self.blocks = self.model.encoder.layer[0 if self.of_texts else FROZEN_BLOCKS :]
        for path, layer in list(self.blocks.named_modules()):
            if isinstance(layer, nn.Linear):
                self.blocks.set_submodule(path, Adapted(layer))
        self.adapters = [p for p in self.blocks.parameters() if p.requires_grad]

    @torch.no_grad()
    def trunk(self, item: str, rows: int = 224, columns: int = 224) -> Any:
        """Takes a text, or the path of a picture."""
        if self.of_texts:
            tokens = self.tokenizer(item, truncation=True, max_length=MAX_TOKENS[self.name])
            return torch.tensor(tokens["input_ids"])
        pixels = normalised(Image.open(item).convert("RGB"), rows, columns)
        state = self.model.embeddings(pixels[None])
        return nn.Sequential(*self.model.encoder.layer[:FROZEN_BLOCKS])(state)[0]

    def tail(self, items: list[Tensor]) -> Any:
        if not self.of_texts:
            return self.model.layernorm(nn.Sequential(*self.blocks)(torch.stack(items))[:, 0])
        ids = nn.utils.rnn.pad_sequence(items, batch_first=True, padding_value=-1)
        mask = ids >= 0
        states = self.model(ids.clamp(min=0), attention_mask=mask).last_hidden_state
        return (states * mask[..., None]).sum(1) / mask.sum(1, keepdim=True)


def gradient(request: Request) -> dict[str, Any]:
    encoder = SplitEncoder(request["encoder"], request["files"])
    head = nn.ModuleList(nn.Linear(*sizes) for sizes in pairwise(request["units"]))
    learning = [*head.parameters(), *encoder.adapters]
    nn.utils.vector_to_parameters(torch.tensor(request["parameters"]), learning)
    parts = [torch.tensor(request["numbers"])]
    for column in request["items"]:
        tokens = [encoder.trunk(item, *request["sides"]) for item in column]
        parts.append(nn.functional.normalize(encoder.tail(tokens)) * WIDTH**0.5)
    outputs = head[0](torch.cat(parts, 1))
    for layer in head[1:]:
        outputs = layer(outputs.relu())
    flat = nn.utils.parameters_to_vector(torch.autograd.grad(outputs.square().sum() / 2, learning))
    return {"gradient": flat.tolist()}


if __name__ == "__main__":
    torch.set_num_threads(1)
    for line in sys.stdin.buffer:
        print(json.dumps(gradient(json.loads(line))), flush=True)
