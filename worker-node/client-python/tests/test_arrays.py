import gzip
import io
import pickle
import struct

import numpy as np
import pandas as pd
import pytest
from PIL import Image

import trainyard
from trainyard import arrays, images

pytestmark = pytest.mark.filterwarnings("ignore::trainyard.DataWarning")
QUICK = {"model": "mlp", "units": [16], "epochs": 30, "folds": 1, "progress": False}


def bars(count, seed=1):
    """Pictures of 12 by 10 pixels, with a bright upper (0) or lower (1) half."""
    labels = np.arange(count) % 2
    pictures = np.random.default_rng(seed).integers(0, 100, (count, 12, 10), dtype=np.uint8)
    pictures[labels == 0, :6] += 150
    pictures[labels == 1, 6:] += 150
    return pictures, labels


@pytest.fixture(scope="module")
def halves(cluster):
    x, y = bars(80)
    return cluster.train(x, label=y, test=bars(20, seed=2), dataset="python-halves", **QUICK)


@pytest.mark.parametrize(
    "form",
    [
        lambda x: x,
        lambda x: (x / 255).astype("float32")[:, None],
        lambda x: np.stack([x] * 3, axis=-1),
        lambda x: np.asfortranarray(x.astype(">i8")),
        lambda x: x.reshape(len(x), -1),
        list,
        lambda x: [Image.fromarray(picture) for picture in x],
    ],
)
def test_each_form_of_the_same_pictures_gets_the_same_answers(halves, form):
    x, y = bars(6, seed=3)

    answers = halves.predict(form(x))

    assert list(answers.columns[:2]) == ["prediction", "probability"]
    assert list(answers.prediction) == list(y)
    assert list(answers.probability) == list(halves.predict(x).probability)
    assert list(halves.predict(form(x)[1]).prediction) == [1]


def test_a_picture_is_explained_and_seen_in_the_layers(halves, tmp_path):
    picture = bars(1, seed=3)[0][0]
    Image.fromarray(picture).save(tmp_path / "up.png")

    looks = halves.explain(picture)
    opposite = halves.explain(tmp_path / "up.png", label=1)

    assert looks.label == "0"
    assert looks.heat_map[:7].mean() > 0 > opposite.heat_map[:7].mean()
    assert (np.asarray(Image.open(io.BytesIO(looks.png)).convert("L")) == picture).all()
    assert halves.filters()["dense1"].shape == (16, 12, 10, 1)
    assert halves.activations(Image.fromarray(picture))["output"].argmax() == 0


def test_the_test_data_is_used(halves):
    assert halves.estimate.items == 20


def test_normalised_pictures_are_refused(halves):
    with pytest.raises(trainyard.TrainyardError, match="without normalisation"):
        halves.predict(bars(2)[0] / 127.5 - 1)


def test_pillow_images_of_different_sizes(cluster):
    x, y = bars(60)
    given = [Image.fromarray(picture).resize((10 + n % 3, 12)) for n, picture in enumerate(x)]
    names = np.array(["up", "down"])[y]

    model = cluster.train(given, label=list(names), dataset="python-images", **QUICK)

    assert list(model.predict(given[:4]).prediction) == list(names[:4])


def test_rows_of_features_are_a_table(cluster):
    x = np.random.default_rng(1).uniform(-1, 1, (200, 3))

    model = cluster.train(x, label=x[:, 1] > 0, dataset="python-features", **QUICK)

    assert list(model.predict(np.array([[0, 0.8, 0], [0, -0.8, 0]])).prediction) == [True, False]
    assert list(model.predict([0, 0.8, 0]).prediction) == [True]
    with pytest.raises(trainyard.TrainyardError, match="rows of 3 values"):
        model.predict(np.ones((2, 4)))


def test_the_folder_of_torchvision(cluster, tmp_path):
    x, y = bars(60)
    raw = tmp_path / "Halves/raw"
    raw.mkdir(parents=True)
    header = struct.pack(">IIII", 2051, *x.shape)
    (raw / "train-images-idx3-ubyte.gz").write_bytes(gzip.compress(header + x.tobytes()))
    (raw / "train-labels-idx1-ubyte").write_bytes(struct.pack(">II", 2049, 60) + bytes(list(y)))

    model = cluster.train(raw.parent, **QUICK)

    assert list(model.predict(x[:4]).prediction) == list(y[:4])


def test_a_pickle_is_named(cluster, tmp_path):
    (tmp_path / "data_batch_1").write_bytes(pickle.dumps({"labels": [1]}, 2))

    with pytest.raises(trainyard.TrainyardError, match="data_batch_1 is a Python pickle"):
        cluster.train(tmp_path / "data_batch_1")


@pytest.mark.parametrize(
    ("data", "options", "words"),
    [
        (np.ones((4, 8, 8)), {}, "one label for each item"),
        (np.ones((4, 8, 8)), {"label": "kind"}, "one label for each item"),
        (np.ones((4, 8, 8)), {"label": [1, 2]}, "2 labels for 4 items"),
        (np.ones((2, 8, 8)), {"label": [1, 2], "test": np.ones((2, 8, 8))}, "x_test, y_test"),
        (np.ones((2, 8, 8), object), {"label": [1, 2]}, "Python objects"),
        (np.ones((2, 3)), {"label": np.eye(2)}, "argmax"),
        (np.ones(2), {"label": [1, 2]}, "reshape"),
        ([np.ones((8, 8)), np.ones((9, 9))], {"label": [1, 2]}, "different sizes"),
        ({"a": [1, 2]}, {"label": "a"}, "Give a frame"),
        ([Image.new("F", (8, 8))], {"label": [1]}, "mode F"),
    ],
)
def test_what_cannot_be_packed_is_explained(data, options, words):
    with pytest.raises(trainyard.TrainyardError, match=words), arrays.packed(data, options):
        pass


@pytest.mark.parametrize(
    ("labels", "stored"),
    [(pd.Series(["a", None]), ["a", ""]), ([1.5, None], [1.5, np.nan]), ([2, 1], [2, 1])],
)
def test_labels_need_no_pickle(labels, stored):
    with arrays.packed(np.ones((2, 8, 8)), {"label": labels}) as (file, _), np.load(file) as npz:
        np.testing.assert_array_equal(npz["label"], stored)


def test_a_frame_takes_separate_labels_by_position():
    labels = pd.Series([7, 8], index=[1, 0], name="kind", dtype="category")

    with arrays.packed(pd.DataFrame({"a": [1, 2]}), {"label": labels}) as (frame, options):
        assert frame.to_dict("list") == {"a": [1, 2], "kind": [7, 8]}
        assert frame.kind.dtype == "category"
        assert options == {"label": "kind"}


def test_separate_labels_never_replace_another_column():
    sales = pd.DataFrame({"sales": [1, 2]})

    with arrays.packed(sales, {"label": sales.sales}) as (frame, _):
        assert frame.equals(sales)
    with pytest.raises(trainyard.TrainyardError, match='another column "sales"'):
        arrays.packed(sales, {"label": sales.sales + 1}).__enter__()


def test_a_photo_is_turned_upright(tmp_path):
    exif = Image.Exif()
    exif[0x0112] = 6
    Image.new("CMYK", (20, 10)).save(tmp_path / "photo.jpg", exif=exif)

    with Image.open(tmp_path / "photo.jpg") as photo:
        [file] = images.save([photo], tmp_path / "saved")

    with Image.open(file) as saved:
        assert (saved.size, saved.mode) == ((10, 20), "RGB")
