"""Answers new rows with AutoGluon's `medium` preset, for `tables.py --autogluon`.

It needs its own virtual environment, because AutoGluon does not allow this one's versions:
pip install 'autogluon.tabular[lightgbm,catboost]' xgboost-cpu
That leaves out its two networks, which need the extra `fastai`.
"""

import argparse
import tempfile

import pandas
from autogluon.tabular import TabularPredictor


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("given", help="a CSV file whose last column is the label")
    parser.add_argument("new")
    parser.add_argument("answers")
    parser.add_argument("seconds", type=float)
    parser.add_argument("--codes", nargs="*", default=[], help="numbers that are categories")
    options = parser.parse_args()
    codes = dict.fromkeys(options.codes, "category")
    given, new = (pandas.read_csv(file, dtype=codes) for file in (options.given, options.new))
    label = given.columns[-1]
    # AutoGluon would take whole numbers with few values for classes.
    kind = "regression" if pandas.api.types.is_numeric_dtype(given[label]) else None
    with tempfile.TemporaryDirectory() as folder:
        predictor = TabularPredictor(label, problem_type=kind, path=f"{folder}/model", verbosity=0)
        predictor.fit(given, presets="medium", time_limit=options.seconds)
        predictor.predict(new).rename("prediction").to_csv(options.answers, index=False)


if __name__ == "__main__":
    main()
