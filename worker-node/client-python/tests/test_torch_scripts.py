"""Scripts with the real PyTorch, which is too large for the client's own environment."""

import os
import sys
from pathlib import Path

import pytest
import scripts
from scripts import logged

CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
PYTHON = os.environ.get("TRAINYARD_TEST_PYTHON") or CACHE / "trainyard/pytorch-benchmark/bin/python"

pytestmark = pytest.mark.skipif(not os.path.exists(PYTHON), reason="run infra/benchmarks/check")


def test_tensors_watch_and_the_workers_of_a_data_loader(cluster, tmp_path):
    source = """
        assert "torch" not in sys.modules or __name__ != "__main__"
        import torch, weakref
        from torch.utils.data import DataLoader, Dataset

        run = trainyard.init("tensors")

        class Items(Dataset):
            def __len__(self):
                return 1

            def __getitem__(self, index):
                run.log({"loss": -1})
                return index

        if __name__ == "__main__":
            loss = torch.ones(1, requires_grad=True).bfloat16() * 2
            run.log({"loss": loss}, step=torch.tensor(3))
            run.log({"loss": loss.add_(1)})
            reference = weakref.ref(loss)
            del loss
            assert reference() is None
            model = torch.nn.Linear(2, 1)
            optimizer = torch.optim.SGD(model.parameters(), 0.1)
            for _ in range(2):
                run.watch(model, optimizer)
                model(torch.ones(3, 2)).sum().backward()
                optimizer.step()
            assert len(sys.modules["torch.optim.optimizer"]._global_optimizer_pre_hooks) == 1
            for way in ("fork", "spawn"):
                list(DataLoader(Items(), num_workers=1, multiprocessing_context=way))
        """

    ended = scripts.run(tmp_path, source, [PYTHON])

    assert ended.returncode == 0, ended.stderr
    assert len(cluster.runs(q="tensors")) == 1
    assert logged(cluster.run("tensors")) == [(3, 2), (4, 3)]
    assert list(cluster.run("tensors").network().statistics.iteration) == [1, 2]


def test_two_ranks_make_one_run_and_rank_0_never_waits_for_the_others(cluster, tmp_path):
    source = """
        import torch
        from torch.distributed import fsdp, tensor

        # The ranks share the imports, which torchrun would repeat for itself and for each of them.
        import torch._dynamo
        child = os.fork()
        os.environ["RANK"] = os.environ["LOCAL_RANK"] = "0" if child else "1"
        store = f"file://{os.path.abspath('store')}"
        torch.distributed.init_process_group("gloo", store, world_size=2, rank=0 if child else 1)
        mesh = tensor.init_device_mesh("cpu", (2,))
        model = torch.nn.Sequential(torch.nn.Linear(8, 16), torch.nn.ReLU(), torch.nn.Linear(16, 2))
        optimizer = torch.optim.SGD(fsdp.fully_shard(model, mesh=mesh).parameters(), 0.1)
        rank = mesh.get_rank()
        with trainyard.init("two-ranks") as run:
            run.watch(model, optimizer)
            for _ in range(4):
                optimizer.zero_grad()
                model(torch.randn(32, 8)).square().mean().backward()
                optimizer.step()
            spread = model[0].weight.sum()
            whole = spread.redistribute(placements=[tensor.Replicate()]) * 0 + 7
            run.log({"loss": rank + 1, f"rank{rank}/whole": whole, "spread": spread})
            run.save(__file__)
        torch.distributed.barrier()
        torch.distributed.destroy_process_group()
        assert not child or os.waitpid(child, 0)[1] == 0
        """
    interface = "lo0" if sys.platform == "darwin" else "lo"

    ended = scripts.run(
        tmp_path, source, [PYTHON], GLOO_SOCKET_IFNAME=interface, OMP_NUM_THREADS="1"
    )

    assert ended.returncode == 0, ended.stderr
    assert list(cluster.runs(q="two-ranks").state) == ["SUCCEEDED"]
    stored = cluster.run("two-ranks")
    assert stored.metrics().values.tolist() == [["loss", 0, 1], ["rank0/whole", 0, 7]]
    assert '"spread" is left out: all ranks' in ended.stderr
    assert ended.stderr.count("leaves out loss, rank1/whole") == 1
    assert list(stored.network().statistics.query("layer == '0'").gradient > 0) == [True] * 3
