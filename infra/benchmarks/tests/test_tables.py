import json
from pathlib import Path

import pandas
import pytest

import public_tables
import table_peers
import tables
from public_tables import Split, Table


def shops() -> Split:
    """Sales that only the hour and the shop's code explain."""
    times = pandas.date_range("2024-03-01", periods=240, freq="h")
    rows = pandas.DataFrame(
        {"time": times.astype(str), "shop": [1, 2, 3] * 80, "pool": ["yes", None] * 120}
    )
    rows["sales"] = times.hour + 20 * (rows.shop % 2)
    return Split(Table("", "shops", "sales", dates=("time",), codes=("shop",)), 0, rows, 168)


def outcome(table: str, truth: list[str], peer: float) -> tables.Outcome:
    answers = pandas.DataFrame(
        {"prediction": "a", "probability": 0.95, "unfamiliar": "no", "truth": truth}
    )
    figures = tables.judge(answers, {"low": 0.9, "high": 1}) | {"seconds": 6}
    return tables.Outcome(table, figures, {"catboost": peer}, answers)


def test_peers_get_the_parts_of_dates_that_vary_and_codes_as_categories() -> None:
    columns = table_peers.prepare(shops())
    assert list(columns) == [
        "time_day",
        "time_day_of_week",
        "time_hour",
        "time_seconds",
        "shop",
        "pool",
    ]
    assert list(columns.select_dtypes("category")) == ["shop", "pool"]
    assert list(columns.pool[:2]) == ["yes", "(gap)"]


def test_scores_are_measured_once_and_kept_beside_others(tmp_path: Path) -> None:
    file = tmp_path / "peers.json"
    file.write_text(json.dumps({"shops/168/1": {"linear": 0.5}}))
    measured = table_peers.scores(shops(), file)
    assert list(measured) == ["catboost", "lightgbm", "linear"]
    assert min(measured.values()) > 0.9
    assert table_peers.scores(shops()._replace(seed=1), file) == {"linear": 0.5}
    assert json.loads(file.read_text())["shops/168/0"] == measured


def test_a_table_counts_once_however_often_it_is_split() -> None:
    twice = outcome("small", ["a", "a"], peer=0.8)
    assert tables.report([twice, twice, outcome("large", ["a", "b"], peer=0.6)])[1:] == [
        "lead over catboost: +0.0500, ahead on 1 of 2 tables, worst -0.100 on large",
        "the estimate held in 2 of 3 splits",
        "calibration error over 6 rows: 0.117",
        "seconds to train: median 6.0, most 6.0",
    ]


def test_a_peer_is_compared_only_where_it_answered(tmp_path: Path) -> None:
    failed = tables.autogluon_score(shops(), ["false"], tmp_path / "answers.csv")
    outcomes = [outcome("small", ["a", "b"], failed), outcome("small", ["a", "a"], 0.8)]
    assert tables.report(outcomes)[1].startswith("lead over catboost: +0.2000")
    assert tables.report(outcomes[:1])[1] == "catboost has no scores"


def test_the_estimate_of_a_number_is_its_mean_error() -> None:
    answers = pandas.DataFrame(
        {"prediction": 2, "low": 1, "high": 3, "unfamiliar": "no", "truth": [1, 7]}
    )
    figures = tables.judge(answers, {"low": 2.9, "high": 3.1})
    assert (figures["in_range"], figures["estimate_held"]) == (0.5, 1)


def test_development_leaves_out_the_reported_third() -> None:
    chosen = tables.chosen(tables.parse(["--group", "development"]))
    assert chosen == {"development": public_tables.DEVELOPMENT}
    assert not {t.name for t in chosen["development"]} & {t.name for t in public_tables.REPORTED}
    assert 2 * len(public_tables.REPORTED) >= len(public_tables.DEVELOPMENT)


@pytest.mark.parametrize("table", [*public_tables.DEVELOPMENT, *public_tables.REPORTED])
def test_the_named_columns_exist(table: Table) -> None:
    rows = public_tables.load(table)
    assert rows.columns[-1] == table.label
    assert {*table.dates, *table.codes} <= set(rows)
