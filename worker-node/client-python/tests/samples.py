import numpy as np
import pandas as pd


def houses(count=300, seed=1):
    """Each of the columns, which have the types of pandas, has a say in the price."""
    random = np.random.default_rng(seed)
    frame = pd.DataFrame(
        {
            "area": random.uniform(30, 200, count).round(1),
            "district": pd.Categorical(random.choice([10, 20, 30], count)),
            "garden": pd.array(random.random(count) < 0.5, dtype="boolean"),
            "sold": pd.Timestamp("2020-01-01", tz="Europe/Berlin")
            + pd.to_timedelta(random.integers(0, 2000, count), unit="D"),
        },
        index=pd.Index([f"house {number}" for number in range(count)], name="house"),
    )
    frame["price"] = (
        1000 * frame.area
        + 90_000 * (frame.district == 20)
        + 50_000 * frame.garden.astype(int)
        + 40 * (frame.sold - frame.sold.min()).dt.days
    ).round()
    return frame


def two_kinds(first, second, count=80):
    size = np.random.default_rng(2).uniform(0, 1, count)
    noise = np.random.default_rng(3).uniform(0, 1, count)
    kind = [second if value > 0.5 else first for value in size]
    return pd.DataFrame({"size": size, "noise": noise, "kind": kind})
