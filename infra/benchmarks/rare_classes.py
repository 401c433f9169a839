"""Compares `--class-weights balanced` with balanced CatBoost and logistic regression.

All get the same 70 % of tables with a rare class. Scores are the balanced accuracy on the others.
"""

import argparse

import pandas
from sklearn.metrics import balanced_accuracy_score

import public_tables
import table_peers
from public_tables import Split, Table
from tables import train_and_predict

SPLITS = 2
# The unseen tables were picked by the shares of their classes alone, and may choose no default.
GROUPS = {
    "development": [
        public_tables.TABLES[name] for name in ("attrition", "mlc_churn", "email", "hpc_data")
    ],
    "unseen": [
        public_tables.TABLES["HMDA"],
        public_tables.TABLES["Chile"],
        # The CoIL Challenge 2000 of Sentient Machine Research.
        Table("ISLR", "Caravan", "Purchase"),
        # Loans of the Lending Club in 2016.
        Table("modeldata", "lending_club", "Class"),
        # Stack Overflow's developer survey, by way of Julia Silge.
        Table("modeldata", "stackoverflow", "Remote"),
    ],
}


def ours(split: Split) -> pandas.Series:
    return train_and_predict(split, "--class-weights", "balanced").prediction


def peers(split: Split) -> dict[str, float]:
    columns, labels = table_peers.prepare(split), split.rows.iloc[:, -1]
    categories = list(columns.select_dtypes("category"))
    models = {
        "catboost": table_peers.catboost_model(False, categories).set_params(
            auto_class_weights="Balanced"
        ),
        "linear": table_peers.linear_model(False, categories).set_params(
            logisticregression__class_weight="balanced"
        ),
    }
    for model in models.values():
        model.fit(columns[: split.given], labels[: split.given])
    new = columns[split.given :]
    return {name: score(split, model.predict(new).ravel()) for name, model in models.items()}


def score(split: Split, answers: pandas.Series) -> float:
    return float(balanced_accuracy_score(split.truth, answers))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--group", choices=GROUPS, default="unseen")
    parser.add_argument("--no-peers", action="store_true", help="only measure Trainyard")
    options = parser.parse_args()
    names, scores = [], []
    for table in GROUPS[options.group]:
        for split in public_tables.splits(table, SPLITS):
            names.append(table.name)
            others = {} if options.no_peers else peers(split)
            scores.append({"trainyard": score(split, ours(split))} | others)
            print(split.key, *(f"{n}={v:.3f}" for n, v in scores[-1].items()), flush=True)
    means = pandas.DataFrame(scores, names).groupby(level=0, sort=False).mean()
    print(pandas.concat([means, means.mean().to_frame("mean").T]).round(3).to_string())


if __name__ == "__main__":
    main()
