"""Forecasts with the publisher's code of Chronos-2, as a reference for Trainyard's graph.

Reads a request from each line of the input, and prints its answer in a line. Both are JSON.

A request has `files` (the path of the weights) and `groups`. Each group has `past` and `horizon`,
two numbers of steps, and `members`: the series and then its inputs, which are longer than `past` if
they are known in advance. The answer has `medians`, and the processor `seconds` on one thread.
"""

import json
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

import numpy as np
import torch
from chronos import Chronos2Pipeline

# What differs from the library's defaults in the publisher's config.json.
CONFIG = {
    "model_type": "t5",
    "architectures": ["Chronos2Model"],
    "d_model": 768,
    "d_ff": 3072,
    "num_heads": 12,
    "num_layers": 12,
    "chronos_config": {
        "context_length": 8192,
        "input_patch_size": 16,
        "input_patch_stride": 16,
        "output_patch_size": 16,
        "max_output_patches": 64,
        "quantiles": [0.01, *(i / 20 for i in range(1, 20)), 0.99],
        "use_arcsinh": True,
        "use_reg_token": True,
    },
}


def median(pipeline: Any, group: dict[str, Any]) -> Any:
    target, *inputs = (np.array(member, dtype=np.float32) for member in group["members"])
    past = group["past"]
    task = {
        "target": target,
        "past_covariates": {str(i): x[:past] for i, x in enumerate(inputs)},
        "future_covariates": {str(i): x[past:] for i, x in enumerate(inputs) if len(x) > past},
    }
    quantiles, _ = pipeline.predict_quantiles([task], group["horizon"], quantile_levels=[0.5])
    return quantiles[0].flatten().tolist()


def answer(request: dict[str, Any]) -> dict[str, Any]:
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "config.json").write_text(json.dumps(CONFIG))
        Path(folder, "model.safetensors").symlink_to(Path(request["files"][0]).resolve())
        pipeline = Chronos2Pipeline.from_pretrained(folder)
    median(pipeline, request["groups"][0])  # The first pass allocates memory and chooses kernels.
    start = time.process_time()
    medians = [median(pipeline, group) for group in request["groups"]]
    return {"medians": medians, "seconds": time.process_time() - start}


if __name__ == "__main__":
    torch.set_num_threads(1)
    for line in sys.stdin.buffer:
        print(json.dumps(answer(json.loads(line))), flush=True)
