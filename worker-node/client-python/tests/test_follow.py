"""Unchanged scripts under `trainyard run`, with the real PyTorch and the real loggers."""

import base64
import json
import os
import subprocess
import sys
import textwrap
from pathlib import Path

import pytest
from conftest import PROGRAM
from scripts import logged, media
from test_torch_scripts import PYTHON, pytestmark

from trainyard.follow.arguments import of_words

__all__ = ["pytestmark"]

LOOPS = Path(__file__).parent / "unchanged" / "loops.py"
OFFLINE = {"HF_HUB_OFFLINE": "1", "WANDB_ERROR_REPORTING": "false", "GLOO_SOCKET_IFNAME": "lo"}


def execute(folder, *command, **environment):
    inherited = {name: value for name, value in os.environ.items() if "WANDB" not in name}
    inherited |= OFFLINE | {"HOME": str(folder), "OMP_NUM_THREADS": "1", "PYTHONPATH": ""}
    ended = subprocess.run(
        command, cwd=folder, env=inherited | environment, capture_output=True, text=True
    )
    assert ended.returncode == 0, ended.stderr
    return ended


def follow(cluster, folder, *command, options=(), **environment):
    """The runs of the command, oldest first, and the ended process."""
    before = set(cluster.runs().get("run_id", ()))
    ended = execute(folder, PROGRAM, "run", *options, "--", *command, **environment)
    new = [it for it in cluster.runs().run_id[::-1] if it not in before]
    return [cluster.run(it) for it in new], ended


def script(folder, source):
    (folder / "train.py").write_text(textwrap.dedent(source))
    return folder / "train.py"


def names(run):
    return set(run.metrics().name)


@pytest.fixture(scope="module")
def loops(cluster, tmp_path_factory):
    command = [PYTHON, LOOPS, "--lr=0.1", "--hub-token", "very-secret"]
    runs, ended = follow(
        cluster, tmp_path_factory.mktemp("loops"), *command, options=["--name=loops"]
    )
    printed = json.loads(ended.stdout.splitlines()[-1])
    assert "Trainyard:" not in ended.stderr
    return dict(zip(printed["losses"], runs, strict=True)), printed, command


def test_each_training_is_a_run_with_its_losses(loops):
    runs, printed, _ = loops

    for training, losses in printed["losses"].items():
        for name in {name for name, _ in losses}:
            stored = [value for _, value in logged(runs[training], name)]
            expected = [value for it, value in losses if it == name]
            assert stored == pytest.approx(expected, rel=1e-3), (training, name)
    assert [step for step, _ in logged(runs["unfrozen_later"], "auto/loss")] == [*range(1, 25)]
    assert [step for step, _ in logged(runs["wrapped"], "auto/loss")] == [*range(1, 13)]
    assert runs["divided"].details()["name"] == "loops-2"
    assert {run.details()["state"] for run in runs.values()} == {"SUCCEEDED"}


def test_weights_and_random_numbers_are_those_of_the_script_alone(loops, tmp_path):
    _, printed, command = loops

    assert json.loads(execute(tmp_path, *command).stdout.splitlines()[-1]) == printed


def test_the_run_has_the_arguments_the_pace_the_layers_and_the_packages(loops, tmp_path):
    runs, _, _ = loops
    plain = runs["plain"]

    assert plain.details()["script"]["config"] == {
        "lr": "0.1",
        "width": "16",
        "hub_token": "***",
        "auto/optimizer": "SGD",
        "auto/lr": "0.1",
    }
    assert names(plain) == {"auto/loss", "auto/lr", "auto/steps_per_second", "auto/data_wait"}
    assert logged(plain, "auto/lr")[0] == (1, 0.1)
    assert all(0 <= share <= 1 for _, share in logged(plain, "auto/data_wait"))
    assert set(plain.network().statistics.layer) == {"0", "1", "2", "3"}
    assert set(runs["compiled"].network().statistics.layer) >= {"0", "3"}
    assert set(runs["lightning"].network().statistics.layer) == {"body", "head"}
    assert "\ntorch==2." in plain.download("trainyard/packages.txt", tmp_path)[0].read_text()


def test_the_loss_that_the_script_logs_takes_precedence(loops):
    runs, _, _ = loops

    losses = {name: run.details()["script"]["summary"].get("loss") for name, run in runs.items()}

    assert (losses["plain"], losses["two_optimizers"]) == ("auto/loss", None)
    assert (losses["lightning"], losses["transformers"]) == ("train_loss", "train/loss")


def test_torchrun_gives_one_run(cluster, tmp_path):
    source = """
        import torch
        torch.distributed.init_process_group("gloo")
        model = torch.nn.parallel.DistributedDataParallel(torch.nn.Linear(2, 1))
        optimizer = torch.optim.SGD(model.parameters(), 0.1)
        for step in range(3):
            optimizer.zero_grad()
            (model(torch.ones(2)).sum() * 0 + step + 10 * torch.distributed.get_rank()).backward()
            optimizer.step()
        torch.distributed.destroy_process_group()
        """
    torchrun = [PYTHON, "-m", "torch.distributed.run", "--nproc-per-node=2"]
    loopback = ["--rdzv-backend=c10d", "--rdzv-endpoint=127.0.0.1:0", "--local-addr=127.0.0.1"]

    (run,), _ = follow(cluster, tmp_path, *torchrun, *loopback, script(tmp_path, source))

    assert logged(run, "auto/loss") == [(1, 0), (2, 1), (3, 2)]


WITHOUT_OPTIMIZER = """
    import torch
    weight = torch.zeros(1, requires_grad=True)
    for step in range(60):
        (weight + step).backward()
    """


def test_a_script_without_an_optimizer_has_a_curve_unless_that_is_turned_off(cluster, tmp_path):
    file = script(tmp_path, WITHOUT_OPTIMIZER)

    (followed,), _ = follow(cluster, tmp_path, PYTHON, file)
    (alone,), _ = follow(cluster, tmp_path, PYTHON, file, options=["--no-auto"])

    assert logged(followed, "auto/loss") == [(step + 1, step) for step in range(60)]
    assert alone.metrics().empty


def test_the_users_own_sitecustomize_still_runs(cluster, tmp_path):
    (tmp_path / "sitecustomize.py").write_text("WHOSE = 'mine'")
    source = "import sitecustomize, sys; print(sitecustomize.WHOSE, '_trainyard' in sys.modules)"

    _, ended = follow(cluster, tmp_path, sys.executable, "-c", source, PYTHONPATH=str(tmp_path))

    assert ended.stdout == "mine True\n"


@pytest.mark.parametrize("package", ["torch.utils.tensorboard", "tensorboardX"])
def test_tensorboard_arrives_and_keeps_its_files(cluster, tmp_path, package):
    source = f"""
        import numpy as np
        from {package} import SummaryWriter
        for rate in (0.5, 0.25):
            with SummaryWriter(f"runs/{{rate}}") as train, SummaryWriter("runs/val") as val:
                if rate == 0.25:
                    train.add_scalars("error", {{"top1": 3}}, 1)
                for step in range(2):
                    val.add_scalar("loss", 7, step)
                    train.add_scalar("loss", rate + step, step)
                train.add_image("sample", np.zeros((3, 4, 4)), 1)
                train.add_text("note", "<b>text</b>", 1)
                train.add_histogram("weights", np.arange(10), 1)
                train.add_hparams({{"rate": rate}}, {{"score": 2}})
        """

    runs, _ = follow(cluster, tmp_path, PYTHON, script(tmp_path, source))

    assert [logged(run) for run in runs] == [[(0, 0.5), (1, 1.5)], [(0, 0.25), (1, 1.25)]]
    assert [run.details()["script"]["config"]["rate"] for run in runs] == ["0.5", "0.25"]
    assert names(runs[1]) == {"loss", "val/loss", "error/top1", "score"}
    assert media(runs[1], "note", 1)[0]["text"] == "<b>text</b>"
    assert base64.b64decode(media(runs[1], "sample", 1)[0]["data"]).startswith(b"\x89PNG")
    assert sum(media(runs[1], "weights", 1)[0]["counts"]) == 10
    assert list(tmp_path.glob("runs/0.5/events.out.tfevents.*"))


def test_weights_and_biases_needs_no_account_and_keeps_its_own_record(cluster, tmp_path):
    source = """
        import numpy as np, wandb
        wandb.login()
        for name in ("first-wandb", "second-wandb"):
            run = wandb.init(project="p", name=name, config={"net": {"depth": 2}}, tags=["t"])
            wandb.config.update({"lr": 0.1})
            wandb.config.seed = 3
            wandb.define_metric("by/*", step_metric="epoch")
            wandb.log({"loss": 1}, commit=False)
            wandb.log({"val": {"loss": 2}})
            run.log({"loss": 3, "epoch": 40, "by/score": 4})
            picture = wandb.Image(np.zeros((4, 4, 3), np.uint8), caption="black")
            run.log({"loss": 5, "samples": [picture] * 2, "h": wandb.Histogram([1, 2])}, step=10)
            run.summary["best"] = 6
            wandb.finish(exit_code=int(name == "second-wandb"))
        """

    (first, second), _ = follow(cluster, tmp_path, PYTHON, script(tmp_path, source))

    assert (first.details()["name"], second.details()["state"]) == ("first-wandb", "FAILED")
    assert second.details()["script"]["config"] == {"net.depth": "2", "lr": "0.1", "seed": "3"}
    assert {name: logged(second, name) for name in names(second)} == {
        "loss": [(0, 1), (1, 3), (10, 5)],
        "val/loss": [(0, 2)],
        "by/score": [(40, 4)],
        "best": [(10, 6)],
    }
    assert [it["caption"] for it in media(second, "samples", 10)] == ["black"] * 2
    assert sum(media(second, "h", 10)[0]["counts"]) == 2
    assert len(list(tmp_path.glob("wandb/offline-run-*"))) == 2


def test_arguments_are_read_without_argparse():
    words = [
        "config.py",
        "--max-iters=5",
        "--lr",
        "-0.1",
        "--fast",
        "+model.depth=2",
        "-b",
        "1",
        "2",
    ]

    assert of_words(words) == {
        "max_iters": "5",
        "lr": "-0.1",
        "fast": "True",
        "model.depth": "2",
        "b": "1 2",
    }
