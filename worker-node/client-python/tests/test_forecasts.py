import numpy as np
import pandas as pd
import pytest

import trainyard
from trainyard import frames, uploads

pytestmark = pytest.mark.filterwarnings("ignore::trainyard.DataWarning")


def visitors(days):
    dates = pd.date_range("2024-01-01", periods=days)
    noise = np.random.default_rng(1).normal(0, 2, days)
    return pd.DataFrame({"visitors": 100 + 50 * (dates.day_of_week == 5) + noise}, index=dates)


def test_a_frame_of_dates_gives_a_frame_of_the_next_days(cluster):
    model = cluster.train(visitors(140), horizon=7, dataset="python-visitors", encoder="none")

    own = model.predict()
    newer = model.predict(visitors(150))

    assert list(own.columns) == ["time", "prediction", "low", "high"]
    assert list(own.time) == list(visitors(147).index[-7:])
    assert list(newer.time) == list(visitors(157).index[-7:])
    assert np.abs(newer.prediction.to_numpy() - visitors(157).visitors[-7:].to_numpy()).max() < 15
    assert "over the next 7 days" in str(model.estimate)

    total = model.predict(totals=True).iloc[0]
    assert (total["from"], total["to"]) == (own.time.iloc[0], own.time.iloc[-1])
    assert total.prediction == pytest.approx(own.prediction.sum(), rel=1e-3)
    assert own.low.sum() < total.low < total.prediction < total.high < own.high.sum()


def receipts(first, last):
    days = pd.date_range(first, last)
    return pd.DataFrame({"till": "a", "total_price": 2.5}, index=days.repeat(2 + days.day_of_week))


def test_receipts_are_counted_by_week_and_newer_ones_in_the_same_way(cluster):
    rows = receipts("2024-01-01", "2024-10-01")
    with pytest.warns(trainyard.DataWarning, match="2024-09-30, seems to be unfinished"):
        model = cluster.train(
            rows, every="week", combine="count", dataset="python-receipts", encoder="none"
        )

    own = model.predict()
    newer = model.predict(receipts("2024-09-30", "2024-10-15"))

    assert list(own.time[:2]) == list(pd.to_datetime(["2024-09-30", "2024-10-07"]))
    assert newer.time[0] == pd.Timestamp("2024-10-14")
    assert np.abs(newer.prediction - 35).max() < 1
    with pytest.warns(trainyard.DataWarning, match="2024-10-14, seems to be unfinished") as warned:
        model.predict(receipts("2024-09-30", "2024-10-15"))
    assert warned[0].filename == __file__


def test_the_master_checks_how_rows_become_series(cluster):
    with pytest.raises(trainyard.TrainyardError, match="keepPartial must be true or false"):
        cluster.train(visitors(30), missing="zero", keep_partial="perhaps")


def test_a_plan_gives_the_coming_promotions(cluster):
    days = visitors(147).assign(promotion=np.random.default_rng(2).integers(0, 2, 147))
    days["visitors"] += 80 * days.promotion

    model = cluster.train(
        days[:140], plan=days[140:][["promotion"]], horizon=7, dataset="python-plan", encoder="none"
    )

    assert np.abs(model.predict().prediction.to_numpy() - days.visitors[140:].to_numpy()).max() < 30


def test_holidays_are_a_country_and_dates_in_any_form():
    given = ["GB", pd.date_range("2026-08-03", periods=2), {"2026-06-15": "Fair, first day"}]

    assert uploads._fields("sales.csv", {"holidays": given}) == {
        "holidays": "GB,2026-08-03,2026-08-04,2026-06-15=Fair first day"
    }


def test_times_keep_their_own_clock():
    berlin = visitors(3).tz_localize("Europe/Berlin")

    for frame in (berlin, berlin.rename_axis("time").reset_index()):
        assert list(frames.with_times(frame).time) == list(visitors(3).index)


def test_other_models_need_items(prices):
    with pytest.raises(trainyard.TrainyardError, match="Only a forecast"):
        prices.predict()
