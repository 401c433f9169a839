"""Computes embeddings with the publishers' code, as a reference for Trainyard's encoders.

Reads a request from each line of the input, and prints its answer in a line. Both are JSON.

A request has `encoder`, `files` (the paths of the weights and the tokenizer), and either `texts`,
`clips` (lists of samples), or `pictures` (paths) with the `rows` and `columns` to which they are
scaled. The answer has `embeddings`, and `seconds`, the processor time that they took on one thread.
If `warm` is false, that time includes the warm-up, and the answer takes half the work.
"""

import json
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import numpy as np
import timm
import torch
import transformers
from PIL import Image
from safetensors.torch import load_file

PICTURES_IN_BATCH = 4
TEXTS_IN_BATCH = 32
SAMPLE_RATE = 16_000
LOG_MEL: Any = transformers.WhisperFeatureExtractor()
IMAGENET_MEANS = torch.tensor([0.485, 0.456, 0.406]).view(3, 1, 1)
IMAGENET_DEVIATIONS = torch.tensor([0.229, 0.224, 0.225]).view(3, 1, 1)

# What differs from the library's defaults in each publisher's config.json.
MINILM = {
    "model_type": "bert",
    "hidden_size": 384,
    "intermediate_size": 1536,
    "num_attention_heads": 12,
}
CONFIGS = {
    "dinov2-small": {
        "model_type": "dinov2",
        "hidden_size": 384,
        "num_attention_heads": 6,
        "image_size": 518,
        "patch_size": 14,
    },
    "minilm": MINILM | {"num_hidden_layers": 6},
    "multilingual-minilm": MINILM | {"vocab_size": 250037},
    "whisper-tiny": {"model_type": "whisper"},
}
MAX_TOKENS = {"minilm": 256, "multilingual-minilm": 128}

Request = dict[str, Any]
Computation = Callable[[], torch.Tensor]


def load_model(encoder: str, weights: Path) -> Any:
    if encoder == "resnet18":
        model = timm.create_model("resnet18.a1_in1k")
        model.load_state_dict(load_file(weights))
        model.reset_classifier(0)
        return model.eval().to(memory_format=torch.channels_last)
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "config.json").write_text(json.dumps(CONFIGS[encoder]))
        Path(folder, "model.safetensors").symlink_to(weights.resolve())
        return transformers.AutoModel.from_pretrained(folder).eval()


def normalised(picture: Image.Image, rows: int, columns: int) -> torch.Tensor:
    scaled = picture.resize((columns, rows), Image.Resampling.BICUBIC)
    pixels = torch.from_numpy(np.array(scaled)).permute(2, 0, 1) / 255
    return (pixels - IMAGENET_MEANS) / IMAGENET_DEVIATIONS


def of_pictures(model: Any, request: Request) -> Computation:
    pictures = [Image.open(path).convert("RGB") for path in request["pictures"]]

    def compute() -> torch.Tensor:
        pixels = torch.stack([normalised(p, request["rows"], request["columns"]) for p in pictures])
        outputs = [model(batch) for batch in torch.split(pixels, PICTURES_IN_BATCH)]
        return torch.cat([getattr(output, "pooler_output", output) for output in outputs])

    return compute


def of_texts(model: Any, request: Request) -> Computation:
    tokenizer = transformers.PreTrainedTokenizerFast(tokenizer_file=request["files"][1])
    texts = request["texts"]

    def mean_states(batch: list[str]) -> torch.Tensor:
        tokens = tokenizer(
            batch,
            padding=True,
            truncation=True,
            max_length=MAX_TOKENS[request["encoder"]],
            return_tensors="pt",
        )
        mask = tokens["attention_mask"].unsqueeze(-1)
        means: torch.Tensor = (model(**tokens).last_hidden_state * mask).sum(1) / mask.sum(1)
        return means

    def compute() -> torch.Tensor:
        # Sorted by length, as sentence-transformers does to save padding.
        order = torch.tensor([len(text) for text in texts]).argsort()
        batches = torch.split(order, TEXTS_IN_BATCH)
        means = [mean_states([texts[i] for i in batch]) for batch in batches]
        return torch.cat(means)[order.argsort()]

    return compute


def clip_states(encoder: Any, clip: Any) -> list[torch.Tensor]:
    """The tokens after each layer. The encoder's own `forward` insists on 30 s."""
    bands = LOG_MEL(clip, sampling_rate=SAMPLE_RATE, padding="longest", return_tensors="pt")
    gelu = torch.nn.functional.gelu
    state = gelu(encoder.conv2(gelu(encoder.conv1(bands.input_features)))).permute(0, 2, 1)
    state = state + encoder.embed_positions.weight[: state.shape[1]]
    states = []
    for layer in encoder.layers:
        state = layer(state, None)
        states.append(state[0])
    return [*states[:-1], encoder.layer_norm(states[-1])]


def of_clips(model: Any, request: Request) -> Computation:
    encoder = model.encoder
    norms = [layer.self_attn_layer_norm for layer in encoder.layers[1:]] + [torch.nn.Identity()]

    def embedding(item: list[float]) -> torch.Tensor:
        clip = np.array(item[: max(SAMPLE_RATE // 10, len(np.trim_zeros(item, "b")))])
        states = clip_states(encoder, clip / np.abs(clip).max())
        means = torch.stack([norm(s).mean(0) for norm, s in zip(norms, states, strict=True)])
        return torch.nn.functional.normalize(means).flatten()

    return lambda: torch.stack([embedding(item) for item in request["clips"]])


def answer(request: Request) -> dict[str, Any]:
    model = load_model(request["encoder"], Path(request["files"][0]))
    kinds = {"texts": of_texts, "pictures": of_pictures, "clips": of_clips}
    compute = next(of(model, request) for kind, of in kinds.items() if kind in request)
    with torch.inference_mode():
        if request.get("warm", True):
            compute()  # The first pass allocates memory and chooses kernels.
        start = time.process_time()
        embeddings = compute()
        seconds = time.process_time() - start
    return {"embeddings": embeddings.tolist(), "seconds": seconds}


if __name__ == "__main__":
    torch.set_num_threads(1)
    for line in sys.stdin.buffer:
        print(json.dumps(answer(json.loads(line))), flush=True)
