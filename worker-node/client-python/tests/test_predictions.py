import zipfile

import numpy as np
import onnxruntime
import pandas as pd
import pytest
from PIL import Image
from samples import houses, two_kinds

import trainyard
from trainyard.rows import as_items

pytestmark = pytest.mark.filterwarnings("ignore::trainyard.DataWarning")


def test_a_frame_keeps_its_index_and_types(prices):
    new = houses(40, seed=2).drop(columns="price").iloc[[5, 5, 3, 39]]

    answers = prices.predict(new)

    pd.testing.assert_frame_equal(answers[new.columns], new)
    assert list(answers.columns[4:]) == ["prediction", "low", "high", "unfamiliar", "notes"]
    assert (answers.low < answers.prediction).all()
    assert (answers.prediction < answers.high).all()
    assert set(answers.notes) == {""}


def test_rows_in_other_forms_get_the_answers_of_their_frame(prices):
    new = houses(3, seed=2).drop(columns="price")
    expected = list(prices.predict(new).prediction)

    for rows in (new.to_dict("records"), new.to_dict("list"), (row for _, row in new.iterrows())):
        assert list(prices.predict(rows).prediction) == expected
    for row in (new.iloc[1], new.iloc[1].to_dict()):
        assert list(prices.predict(row).prediction) == pytest.approx(expected[1:2])
    assert len(prices.propose(new.to_dict("records"))) == 3


@pytest.mark.parametrize("rows", [np.ones((2, 4)), [[80, 10]], [80, 10], 80, ["a", None]])
def test_cells_without_names_are_refused(prices, rows):
    with pytest.raises(trainyard.TrainyardError, match="Give a data frame"):
        prices.predict(rows)


def test_a_series_of_texts_is_no_row():
    inputs = {"preparation": {"texts": [{"name": "review"}]}}

    assert as_items(pd.Series(["good", "bad"], index=["a", "b"]), inputs) == ["good", "bad"]


def test_a_series_of_named_pixels_is_a_row():
    inputs = {"preparation": {"fit": "PAD", "table": {"pictures": ["pixel0", "pixel1"]}}}

    rows = as_items(pd.Series({"label": 7, "pixel0": 0, "pixel1": 255}), inputs)

    assert rows.to_dict("records") == [{"label": 7, "pixel0": 0, "pixel1": 255}]


def test_the_model_has_learned_from_categories_truth_values_and_dates(prices):
    base = houses(1, seed=5).assign(area=100.0, district=10, garden=False)
    base["sold"] = pd.Timestamp("2020-06-01")
    later = base.assign(sold=pd.Timestamp("2024-06-01"))
    rows = pd.concat([base, base.assign(district=20), base.assign(garden=True), later])

    plain, *others = prices.predict(rows).prediction

    assert [other - plain for other in others] == pytest.approx([90_000, 50_000, 58_440], rel=0.3)
    assert prices.estimate.metric == "error"
    assert str(prices.estimate).startswith("Expect to be off by about ")
    assert str(prices.estimate) in prices.report().html
    assert prices.estimate.value < prices.estimate.baseline / 4


@pytest.mark.parametrize("gap", [None, np.nan, pd.NA, pd.NaT])
def test_a_row_of_gaps_keeps_its_place(prices, gap):
    new = houses(3).drop(columns="price").astype(object)
    new.iloc[1] = gap

    answers = prices.predict(new)

    assert [bool(notes) for notes in answers.notes] == [False, True, False]
    assert answers.prediction.notna().all()
    assert list(prices.predict(new, strict=True).prediction.isna()) == [False, True, False]


def test_a_file_gets_the_answers_of_the_command_line(prices, command, tmp_path):
    new = houses(5, seed=3).drop(columns="price").assign(sold="2021-02-03", notes="mine")
    new.to_csv(tmp_path / "new.csv", index=False)
    command("predict", prices.name, tmp_path / "new.csv", "-o", tmp_path / "answers.csv")
    expected = pd.read_csv(tmp_path / "answers.csv")

    for answers in (prices.predict(tmp_path / "new.csv"), prices.predict(new)):
        assert list(answers.columns) == list(expected.columns)
        assert list(answers.prediction) == list(expected.prediction)
        assert list(answers.area) == list(expected.area)


@pytest.mark.parametrize("classes", [(False, True), (3, 7), ("=low", "007")])
def test_classes_come_back_as_they_went(cluster, classes):
    model = cluster.train(two_kinds(*classes), label="kind", folds=1, epochs=32)

    answers = model.predict(pd.DataFrame({"noise": 0.5, "size": [0.1, 0.9]}))

    assert tuple(answers.prediction) == classes
    assert type(answers.prediction.tolist()[0]) is type(classes[0])
    assert answers.probability.between(0.5, 1).all()
    assert list(answers[f"probability_{classes[1]}"] > 0.5) == [False, True]


def test_recordings_get_one_answer_each(cluster):
    steps = np.arange(40)
    waves = [
        pd.DataFrame({"id": n, "time": steps, "x": np.sin(steps * pace + n), "kind": kind})
        for n, (kind, pace) in enumerate([("slow", 0.2), ("fast", 0.9)] * 20)
    ]
    model = cluster.train(pd.concat(waves[2:]), label="kind", as_="series", id_column="id", folds=1)

    answers = model.predict(pd.concat(waves[:2]).drop(columns="kind"))

    assert list(answers.prediction) == ["slow", "fast"]


def test_a_folder_of_pictures(cluster, tmp_path):
    random = np.random.default_rng(1)
    for name, brightness in (("dark", 0), ("light", 150)):
        (tmp_path / "shades" / name).mkdir(parents=True)
        for number in range(30):
            pixels = random.integers(brightness, brightness + 100, (12, 12), dtype=np.uint8)
            Image.fromarray(pixels).save(tmp_path / "shades" / name / f"{number}.png")

    model = cluster.train(tmp_path / "shades", model="cnn", units=[32], epochs=40, folds=1)
    answers = model.predict(tmp_path / "shades")

    assert list(answers.columns[:3]) == ["file", "prediction", "probability"]
    assert list(answers.prediction) == [file.parent.name for file in answers.file]
    assert len(answers) == 60


def test_texts(cluster):
    things = ["kettle", "lamp", "chair", "phone", "radio", "table", "clock", "heater"]
    moods = {"good": "I love the {} and would buy it {}", "bad": "The {} broke at once, never {}"}
    rows = [
        (text.format(thing, end), mood)
        for mood, text in moods.items()
        for thing in things
        for end in ("again", "for my friends", "next year", 'as a "gift",\nreally')
    ]
    frame = pd.DataFrame(rows, columns=["review", "mood"])
    model = cluster.train(frame, label="mood", encoder="none", folds=1)

    answers = model.predict(["I love the sofa", "# The sofa broke at once"])
    words = model.explain("My sofa broke").words

    assert list(answers.prediction) == ["good", "bad"]
    assert words.word[words.effect.idxmax()] == "broke"


def test_the_export_answers_alike(cluster, tmp_path):
    model = cluster.train(two_kinds("a", "b"), label="kind", folds=1, epochs=8)
    with zipfile.ZipFile(model.export(tmp_path / "model.zip")) as archive:
        session = onnxruntime.InferenceSession(archive.read("model.onnx"))

    cells = {"size": np.array([[0.6]]), "noise": np.array([[0.2]])}
    label, probabilities = session.run(["label", "probabilities"], cells)

    answer = model.predict(pd.DataFrame({"size": [0.6], "noise": [0.2]})).iloc[0]
    assert label[0] == answer.prediction
    assert probabilities.max() == pytest.approx(answer.probability, abs=1e-3)


def test_the_order_of_day_and_month_can_be_given(prices):
    row = houses(1, seed=5).drop(columns="price")
    unclear = row.assign(sold="01/12/2022")

    for day_first, meaning in ((True, "2022-12-01"), (False, "2022-01-12")):
        expected = prices.predict(row.assign(sold=meaning)).prediction
        assert prices.predict(unclear, day_first=day_first).prediction.equals(expected)
    assert "01/12/2022 was read as" in prices.predict(unclear).attrs["notes"][0]


def test_refuses_dates_that_a_spreadsheet_has_swapped(prices):
    converted = ["2022-04-08", "2022-04-04", "2022-06-06"]
    left = ["23/06/2022", "14/07/2022", "30/08/2022"]
    rows = houses(6).assign(sold=converted + left)

    with pytest.raises(trainyard.TrainyardError, match="probably means 2022-08-04"):
        prices.predict(rows)
