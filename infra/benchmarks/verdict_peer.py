"""The peer of verdict.py: reads a CSV file and fits one default model to its column `label`."""

import sys

import catboost
import pandas

if __name__ == "__main__":
    rows = pandas.read_csv(sys.argv[1])
    model = catboost.CatBoostClassifier(verbose=0, allow_writing_files=False)
    model.fit(rows.drop(columns="label"), rows["label"])
