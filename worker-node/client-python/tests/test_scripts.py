"""Scripts that report to the real master."""

import argparse
import base64
import io
import json
import logging
import math
import pickle
import signal
import subprocess
import sys

import numpy as np
import PIL.Image
import pytest
import scripts
from conftest import PROGRAM
from scripts import logged, until

import trainyard


def test_points_settings_and_files_arrive(cluster, tmp_path, monkeypatch, caplog):
    monkeypatch.chdir(tmp_path)
    caplog.set_level(logging.DEBUG)
    (tmp_path / "out").mkdir()
    weights = tmp_path / "out" / "ä b.pt"
    config = argparse.Namespace(lr=0.1, optimizer={"name": "sgd"})

    with trainyard.init("whole", config, ["a", "b"]) as run:
        run.log({"loss": np.float32(0.5), "val/right": np.array([3])})
        run.log({"loss": math.inf}, step=np.int64(10))
        run.log({"loss": True})
        for content in (b"old", b"new" * 100_000):
            weights.write_bytes(content)
            run.save(weights)
        weights.unlink()

    assert not [record for record in caplog.records if record.name.startswith("http")]
    stored = cluster.run("whole")
    assert (stored.id, stored.wait()) == (run.id, None)
    assert stored.details()["tags"] == ["a", "b"]
    assert stored.details()["script"]["config"] == {"lr": "0.1", "optimizer.name": "sgd"}
    assert logged(stored) == [(0, 0.5), (10, math.inf), (11, 1)]
    assert ["val/right", 0, 3] in stored.metrics().values.tolist()
    assert stored.files().values.tolist() == [["out/ä b.pt", 300_000]]
    assert [file.read_bytes() for file in stored.download(folder="back")] == [b"new" * 100_000]
    with pytest.raises(trainyard.TrainyardError, match="no file"):
        stored.download("other")


def test_mistakes_are_named_once_and_the_rest_arrives(cluster, capsys, tmp_path):
    with trainyard.init("x" * 81, {f"{n}": "😀" * 600 for n in range(600)}) as run:
        for step in range(2):
            run.log({"nothing": None, "row": np.zeros(2), "\x1b[2J": 1, "loss": 2}, step)
            run.log({"loss": 3}, step=-1)
            run.log(None)
            run.save(tmp_path / "missing")
        run.log({f"{n}" + "😀" * 100: n for n in range(600)})
        run.save(__file__, name="../outside")
    run.log({"loss": 4})

    said = capsys.readouterr().err
    for part in ('"nothing"', '"row"', "the step must", "500 metrics", "500 settings", "has ended"):
        assert said.count(part) == 1, said
    for part in ("neither its name", "missing is left out", "outside is left out", "[2J"):
        assert said.count(part) == 1, said
    assert "\x1b" not in said
    assert logged(cluster.run(run.id)) == [(0, 2), (1, 2)]


def test_init_alone_keeps_the_output_without_secrets(cluster, command, tmp_path):
    source = """
        import logging
        logging.basicConfig(level="INFO", format="%(message)s")
        trainyard.init("printing")
        print("\\x1b[31mred", sys.argv[-1], end="\\x1b[0m\\n")
        print("10 %\\r99 %")
        logging.info("logged")
        raise ValueError("no data")
        """
    launcher = ["sh", "-c", f'{sys.executable} "$0" --api-key very-secret']

    ended = scripts.run(tmp_path, source, launcher)

    assert "very-secret" in ended.stdout
    log = until(lambda: (text := command("logs", "printing")).count("no data") and text)
    for line in ("red ***", "99 %", "logged", "ValueError: no data"):
        assert f"{line}\n" in log
    assert "10 %" not in log


def test_pictures_texts_histograms_and_later_settings_arrive(cluster):
    noise = np.random.default_rng(0).integers(256, size=(3, 900, 900))

    with trainyard.init(config={"lr": 0.1}) as run:
        run.update_config({"lr": 0.2, "net": {"depth": 2}})
        pictures = [trainyard.Image(np.full((2, 5), 0.5), "grey"), trainyard.Image(noise)]
        run.log({"val": {"loss": 1, "samples": pictures}, "poem": "<b>a</b>"}, step=3)
        run.log({"weights": trainyard.Histogram([1, 1, 2, math.nan], bins=2)}, step=3)

    stored = cluster.run(run.id)
    grey, large = scripts.media(stored, "val/samples", 3)
    picture = PIL.Image.open(io.BytesIO(base64.b64decode(grey["data"])))
    assert (grey["caption"], picture.size, picture.getpixel((0, 0))) == ("grey", (5, 2), 128)
    assert 100_000 < len(base64.b64decode(large["data"])) <= 250_000
    assert scripts.media(stored, "poem", 3)[0]["text"] == "<b>a</b>"
    assert scripts.media(stored, "weights", 3)[0]["counts"] == [2, 1]
    assert logged(stored, "val/loss") == [(3, 1)]
    assert stored.details()["script"]["config"] == {"lr": "0.2", "net.depth": "2"}


def test_a_cancel_is_shown_and_stops_nothing(cluster, capsys):
    with trainyard.init() as run:
        cluster.run(until(lambda: run.id)).cancel()
        until(lambda: run.log({"other": 0}) or run.cancelled)
        run.log({"loss": 1}, step=5)

    assert capsys.readouterr().err.count("cancelled") == 1
    assert cluster.run(run.id).details()["state"] == "CANCELLED"
    assert logged(cluster.run(run.id)) == [(5, 1)]


def test_a_long_curve_keeps_its_extremes(cluster, command):
    for name, steps in (("short-curve", 500), ("long-curve", 20_000)):
        with trainyard.init(name) as run:
            for step in range(steps):
                run.log({"loss": {100: 50, 300: 0.01}.get(step, 1)})

    curve = cluster.run("long-curve").metrics()
    compared = json.loads(command("compare", "short-curve", "long-curve", "--json"))

    assert curve.query("value != 1")[["step", "value"]].values.tolist() == [[100, 50], [300, 0.01]]
    assert (len(curve) <= 1000, curve.step.iloc[-1]) == (True, 19_999)
    figures = {"best": 0.01, "last": 1, "min": 0.01, "max": 50}
    assert [outcome["trainLoss"] for outcome in compared["outcomes"]] == [figures] * 2


def test_a_list_of_runs_has_the_settings_of_the_script(cluster):
    with trainyard.init(config={"lr": 0.3, "netName": "vit"}, tags=["listed"]) as run:
        run.save(__file__, "test.py")

    row = cluster.runs(tag="listed").iloc[0].dropna()

    assert row.filter(regex="^(model|dataset|hyperparameters|config)").to_dict() == {
        "model": "script",
        "config.lr": 0.3,
        "config.netName": "vit",
    }


def test_runs_are_sorted_and_filtered_by_any_metric_within_a_project(cluster):
    for rate, values in {0.1: (0.5, 0.7), 0.2: (0.9, 0.6), 0.3: (0.1, 0.8)}.items():
        with trainyard.init(config={"lr": rate}, project="sorted runs") as run:
            for value in values:
                run.log({"val/F1": value, "loss": 1 - value})

    def rates(**query):
        return list(cluster.runs(project="sorted runs", **query)["config.lr"])

    assert rates(sort="val/F1") == rates(sort="loss") == [0.3, 0.1, 0.2]
    assert rates(sort="best:val/F1", reverse=True, where="lr>=2e-1") == [0.3, 0.2]
    best = cluster.runs(project="sorted runs", sort="best:loss").iloc[0]
    assert (best["max.val/F1"], best["last.val/F1"]) == (0.9, 0.6)
    assert best["min.loss"] == pytest.approx(0.1)


def test_a_disk_that_stays_full_does_not_keep_the_script(cluster, tmp_path):
    source = """
        import resource
        with trainyard.init("full-disk", patience=1) as run:
            resource.setrlimit(resource.RLIMIT_FSIZE, (0, 0))
            for _ in range(3):
                run.log({"loss": 1})
        """

    ended = scripts.run(tmp_path, source, PYTHONDONTWRITEBYTECODE="1")

    assert "lacks up to 3 of its last points" in ended.stderr
    assert (ended.returncode, cluster.run("full-disk").details()["state"]) == (0, "SUCCEEDED")


def test_the_commit_is_kept(cluster, tmp_path):
    (tmp_path / "train.py").touch()
    git = ["git", "-C", tmp_path, "-c", "user.name=a", "-c", "user.email=a@example.org"]
    for command in (["init"], ["add", "."], ["commit", "-m", "a"], ["rev-parse", "HEAD"]):
        commit = subprocess.run([*git, *command], check=True, capture_output=True, text=True).stdout

    scripts.run(tmp_path, "trainyard.init('committed')")

    spec = cluster.run("committed").details()["script"]["spec"]
    assert spec["commit"] == f"{commit.strip()}-dirty"
    assert spec["command"][-1].endswith("train.py")


def test_inside_trainyard_run_there_is_one_run(cluster, tmp_path):
    source = """
        with trainyard.init("relayed", {"lr": 0.1}) as run:
            run.log({"loss": 1})
            run.save(__file__)
            raise ValueError("no data")
        """
    before = len(cluster.runs())

    ended = scripts.run(tmp_path, source, [PROGRAM, "run", "--", sys.executable])

    assert len(cluster.runs()) == before + 1, ended.stderr
    stored = cluster.run("relayed")
    assert "ValueError: no data" in stored.details()["reason"]
    assert stored.details()["script"]["config"] == {"lr": "0.1"}
    assert (logged(stored), list(stored.files().name)) == ([(0, 1)], ["train.py"])


def test_inside_trainyard_run_a_refused_tag_loses_no_points(cluster, tmp_path):
    source = "trainyard.init(tags=['long' * 20]).log({'loss': 1})"
    launcher = [PROGRAM, "run", "--name", "long-tag", "--", sys.executable]

    ended = scripts.run(tmp_path, source, launcher)

    assert "neither its name nor its tags" in ended.stderr
    assert logged(cluster.run("long-tag")) == [(0, 1)]


def test_a_copy_of_a_run_does_nothing(cluster):
    with trainyard.init() as run:
        with pickle.loads(pickle.dumps(run)) as copy:
            copy.log({"loss": 1})
        run.log({"loss": 2})

    assert logged(cluster.run(run.id)) == [(0, 2)]


def test_the_next_script_sends_what_dead_scripts_have_left(cluster, tmp_path):
    home = tmp_path / "home"
    source = """
        import time
        run = trainyard.init(os.environ["NAME"], patience=0)
        run.log({"loss": 1})
        run.save(__file__)
        spool = run._outlet._spool.folder
        while not any(b'"loss"' in file.read_bytes() for file in spool.glob("*.batches")):
            time.sleep(0.02)
        print(flush=True)
        sys.exit(sys.stdin.read())
        """
    away = {"TRAINYARD_HOME": str(home)}
    exited = scripts.run(tmp_path, source, NAME="exited", **away)
    with scripts.start(tmp_path, source, NAME="killed", **away) as killed:
        killed.stdout.readline()
        killed.kill()
    with scripts.start(tmp_path, source, NAME="alive", **away) as alive:
        alive.stdout.readline()
        alive.send_signal(signal.SIGSTOP)
        for name in ("cluster.json", "token"):
            (home / name).write_bytes((trainyard.local.home() / name).read_bytes())

        following = scripts.run(tmp_path, "trainyard.init()", **away)

        alive.kill()

    assert "The next trainyard.init" in exited.stderr
    assert following.stderr.count("earlier run") == 2, following.stderr
    for name, code in (("exited", 1), ("killed", None)):
        stored = cluster.run(name)
        assert stored.details()["state"] == "FAILED"
        assert stored.details()["script"].get("exitCode") == code
        assert (logged(stored), list(stored.files().name)) == ([(0, 1)], ["train.py"])
    assert cluster.runs(q="alive").empty
    assert len(list(home.glob("spool/*/*"))) == 1


def test_init_continues_a_run_and_the_replaced_points_stay_readable(cluster, capsys):
    with trainyard.init("in-parts") as first:
        for step in range(5):
            first.log({"loss": 1}, step)
    with trainyard.init(resume="in-parts") as second:
        second.log({"counted": 2})
        second.log({"loss": 2}, step=3)
    with trainyard.init(resume="no-such-run") as other:
        other.log({"loss": 3})

    stored = cluster.run(first.id)
    assert second.id == first.id != other.id
    assert logged(stored) == [(0, 1), (1, 1), (2, 1), (3, 2)]
    assert logged(stored, "counted") == [(5, 2)]
    assert list(stored.metrics(attempt=1).step) == [0, 1, 2, 3, 4]
    assert logged(cluster.run(other.id)) == [(0, 3)]
    assert "A new run begins instead of no-such-run" in capsys.readouterr().err
    with pytest.raises(trainyard.TrainyardError, match="run --resume"):
        stored.resume()


def test_init_first_ends_the_run_of_a_killed_script_and_keeps_its_project(cluster):
    killed = """
import os, time, trainyard
run = trainyard.init("killed-part", project="chosen")
while run.id is None:
    time.sleep(0.01)
print(run.id, flush=True)
os._exit(1)
"""
    result = subprocess.run([sys.executable, "-c", killed], capture_output=True, text=True)
    with trainyard.init(resume="killed-part", patience=60) as second:
        second.log({"loss": 1})

    assert second.id == result.stdout.strip()
    assert list(cluster.runs(project="chosen").name) == ["killed-part"]
