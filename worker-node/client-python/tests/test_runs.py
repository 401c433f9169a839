import pickle
import re
import signal
import subprocess
import sys
from pathlib import Path

import nbformat
import pytest
from nbclient import NotebookClient
from samples import houses, two_kinds

import trainyard

pytestmark = pytest.mark.filterwarnings("ignore::trainyard.DataWarning")


def test_runs_and_metrics_are_frames(cluster, prices):
    run = cluster.runs(q="prices", state="succeeded").set_index("run_id").loc[prices.name]
    epochs = cluster.run(prices.name).metrics()

    assert run["result.estimate.value"] == prices.estimate.value
    assert run.ended_at > run.submitted_at
    assert list(epochs.epoch)[-1] == 32
    assert epochs.train_loss.iloc[-1] < epochs.train_loss.iloc[0]
    assert "loss" in cluster.run(prices.name).metrics(per="iteration")
    assert prices.name in set(cluster.models().run_id)


def test_the_network_of_a_run_is_frames(cluster, prices):
    run = cluster.run(prices.name)
    network = run.network()
    gradients = network.statistics.pivot(index="iteration", columns="layer", values="gradient")

    assert network.layers.name.iloc[-1] == "output"
    assert set(gradients.columns) <= set(network.layers.name)
    assert len(gradients) > 1
    assert (gradients["output"] > 0).all()
    assert not run.metrics(per="iteration").columns.str.startswith("network").any()
    assert "effect" not in run.changes()


def test_a_network_without_samples_still_has_the_columns():
    network = trainyard.Network.of({"layers": [], "samples": [], "findings": []})

    assert network.statistics.dead_share.empty


def test_a_model_label_and_the_report(cluster, prices):
    prices.label("from-python")
    report = cluster.model("from-python").report()
    prices.unlabel("from-python")

    assert "price" in report.html
    assert report._repr_html_().count("<") == 2
    with pytest.raises(trainyard.TrainyardError) as refusal:
        cluster.model("from-python")
    assert refusal.value.code == "MODEL_NOT_FOUND"


def test_a_time_takes_the_place_of_the_epochs(cluster, prices):
    model = cluster.train(dataset="python-houses", time="2s", folds=1, trees=False)

    run = cluster.run(model.name).details()
    assert run["hyperparameters"]["time"] == "2s"
    assert "not repeatable" in run["choice"]["reason"]


def test_a_refusal_has_the_code_and_sentence_of_the_master(cluster, prices):
    with pytest.raises(trainyard.TrainyardError) as refusal:
        cluster.train(dataset="python-houses", epochs=0)

    error = pickle.loads(pickle.dumps(refusal.value))
    assert (error.code, error.field) == ("INVALID_HYPERPARAMETER", "epochs")
    assert "from 1 to" in error.detail


def test_layers_are_previewed_from_a_list_and_refused_at_the_wrong_one(cluster, prices):
    table = cluster.layers(dataset="python-houses", model="mlp", layers=["dense 7", "tanh"])

    assert table.attrs["layers"] == "dense 7, tanh"
    assert table.attrs["parameters"] == table.parameters.sum()
    assert table.parameters.iloc[-1] == 7 + 1
    with pytest.raises(trainyard.TrainyardError, match="Layer 2") as refusal:
        cluster.layers(dataset="python-houses", model="mlp", layers="dense 7, conv 8")
    assert refusal.value.field == "layers"


def test_changed_data_gets_the_next_name(cluster, tmp_path):
    names = []
    for count in (60, 70, 70):
        two_kinds("a", "b", count).to_csv(tmp_path / "changing.csv", index=False)
        run = cluster.submit(tmp_path / "changing.csv", label="kind", epochs=1, folds=1)
        names.append(run.details()["dataset"])

    assert names == ["changing", "changing-2", "changing-2"]


def test_a_column_that_gives_the_label_away_is_a_warning(cluster):
    frame = two_kinds("a", "b", 200).assign(result=lambda rows: rows.kind + "!")

    with pytest.warns(trainyard.DataWarning, match="result") as warned:
        cluster.submit(frame, label="kind", epochs=1, folds=1)

    assert warned[0].filename == __file__


def test_the_label_can_be_in_the_index(cluster):
    frame = two_kinds("a", "b").set_index("kind")

    assert cluster.train(frame, label="kind", folds=1, epochs=32).estimate.value > 0.7


def test_a_search(cluster, prices):
    space = {"learning_rate": "0.01,0.04"}
    search = cluster.start_search(dataset="python-houses", space=space, method="grid", epochs=2)

    best = search.wait()

    trials = cluster.search(search.id).trials()
    assert sorted(trials["settings.learning_rate"]) == [0.01, 0.04]
    assert best.name == trials.run_id[trials.validation_error.idxmin()]
    assert search.id in set(cluster.searches().search_id)
    conclusion = search.conclusion()
    assert str(conclusion).endswith(f", run {conclusion.model.name}.")


def test_an_interruption_leaves_the_run_alive(cluster, prices):
    # A program that starts in the background inherits that it ignores the signal.
    program = "import signal; signal.signal(signal.SIGINT, signal.default_int_handler); "
    # The bar shows in notebooks, which the client knows by this module.
    program += "import ipykernel, trainyard; trainyard.connect().train(dataset='python-houses', "
    program += "epochs=10000, units=[1024, 1024], folds=1)"
    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True}
    with subprocess.Popen([sys.executable, "-c", program], **pipes) as process:
        try:
            assert any("epoch" in line for line in process.stdout)
            process.send_signal(signal.SIGINT)
            said = process.communicate(timeout=60)[1]
        finally:
            process.kill()

    run = cluster.run(re.search(r'cluster\.run\("(\w+)"\)\.wait\(\)', said)[1])
    assert run.details()["state"] == "RUNNING"
    run.cancel()
    with pytest.raises(trainyard.RunFailedError) as failure:
        run.wait()
    assert failure.value.code == "CANCELLED"


def test_the_example_notebook(cluster, tmp_path):
    notebook = nbformat.read(Path(__file__).parents[1] / "examples/houses.ipynb", as_version=4)

    NotebookClient(notebook, timeout=600, resources={"metadata": {"path": tmp_path}}).execute()

    outputs = str([cell.get("outputs") for cell in notebook.cells])
    assert all(part in outputs for part in ("100 %", "Always guessing", "<iframe"))
    assert (tmp_path / "houses.zip").exists()


def test_equal_column_names_are_refused(cluster):
    with pytest.raises(trainyard.TrainyardError, match="its own name"):
        cluster.train(houses().rename(columns={"garden": "area"}), label="price")
