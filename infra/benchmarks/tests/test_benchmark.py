import json
import subprocess
import sys
from pathlib import Path

import pytest
import torch

import benchmark

PROGRAM = [sys.executable, str(Path(__file__).parent.parent / "benchmark.py")]
TIMEOUT_SECONDS = 120


def test_prints_the_fields_that_the_bench_reads(stripes: Path) -> None:
    arguments = ["train", str(stripes), "mlp", "--units", "16", "--learning-rate", "0.05"]

    output = subprocess.check_output([*PROGRAM, *arguments, "--epochs=20"], timeout=TIMEOUT_SECONDS)

    result = json.loads(output)
    assert result.pop("version").startswith("2.")
    assert result.pop("imagesPerSecond") > 0
    assert result.pop("runSeconds") > result.pop("testSeconds") > 0
    assert result == {
        "threads": 1,
        "accuracy": pytest.approx(1, abs=0.05),
        "parameters": 101 * 16 + 17 * 3,
        "flopPerItem": 4 * 100 * 16 + 6 * 16 * 3,
    }


def test_prints_the_fastest_number_of_threads(
    stripes: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    arguments = ["threads", "--among=1,2", str(stripes), "mlp", "--units", "16"]
    monkeypatch.setattr(sys, "argv", ["benchmark.py", *arguments])
    # The tuning and the number of threads would stay for the other tests.
    monkeypatch.setattr("process.tune", lambda: None)
    threads = torch.get_num_threads()

    try:
        benchmark.main()
    finally:
        torch.set_num_threads(threads)

    assert json.loads(capsys.readouterr().out) in ({"threads": 1}, {"threads": 2})


def test_ends_when_its_input_is_closed(stripes: Path) -> None:
    endless = ["train", str(stripes), "mlp", "--units", "16", "--epochs", "1000000000"]

    ended = subprocess.run(
        [*PROGRAM, "--end-with-input", *endless],
        input=b"",
        capture_output=True,
        timeout=TIMEOUT_SECONDS,
    )

    assert (ended.returncode, ended.stdout) == (1, b"")
    assert b"Traceback" not in ended.stderr
