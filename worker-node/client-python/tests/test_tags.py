import numpy as np
import pandas as pd
import pyarrow as pa
import pytest

from trainyard import frames


def things(rows, seed):
    frame = pd.DataFrame(np.random.default_rng(seed).normal(size=(rows, 2)), columns=["x", "z"])
    tags = [
        ["-red"] * (x > 0) + ["big, old"] * (z > 0) for x, z in zip(frame.x, frame.z, strict=True)
    ]
    return frame.assign(kinds=tags)


@pytest.mark.parametrize(
    "column",
    [
        [["a", "b"], []],
        [{"b", "a"}, set()],
        [np.array(["a", "b"]), np.array([])],
        pd.array([["a", "b"], []], dtype=pd.ArrowDtype(pa.list_(pa.string()))),
    ],
)
def test_all_kinds_of_lists_are_written_alike(column, tmp_path):
    frames.write(pd.DataFrame({"tags": column}), tmp_path / "rows.csv")

    assert list(pd.read_csv(tmp_path / "rows.csv").tags) == ["['a', 'b']", "[]"]


def test_lists_are_learned_as_tags(cluster):
    table = pa.Table.from_pandas(things(400, 1))
    model = cluster.train(table, label="kinds", predict="tags", folds=1, progress=False)
    new = pd.DataFrame({"x": [1.5, -1.5, None], "z": [1.5, -1.5, 0], "kinds": [["-red"], [], []]})

    answers = model.predict(new, strict=True)

    assert list(answers.prediction[:2]) == ["-red|big, old", ""]
    assert pd.isna(answers.prediction[2])
    assert answers["probability_-red"][0] > 0.5 > answers["probability_big, old"][1]
    assert model.estimate.metric == "f1"
    assert min(model.estimate.precision, model.estimate.recall) > 0.8
    assert list(model.classes.dropna(subset="threshold").name) == ["-red", "big, old"]
