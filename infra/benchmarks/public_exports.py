"""The files that exports.py measures on, as shops and agencies give them out.

They were picked by their descriptions and first lines, and are only for reporting. Only rossmann
has shaped a default, that of closed days. Each address names a commit of a public copy.
"""

import urllib.parse
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import pandas

import public_series
from public_series import Split

MAX_STORES = 10


class Export(NamedTuple):
    """How an expert would read a file. Trainyard learns only the label and the horizon."""

    name: str
    address: str
    time: str
    dates: str
    step: str
    horizon: int
    # None counts the rows.
    label: str | None
    receipts: bool = False
    store: str | None = None
    known: tuple[str, ...] = ()
    # The known column that is 0 on days without sales.
    opened: str | None = None


EXPORTS = [
    # The Bread Basket, a bakery in Edinburgh: one row for each item sold.
    Export(
        "bakery",
        "AnandSuresh2309/Market-Basket-Analysis/6d9a0c0e0b35a7a322c9e52b897d4a27bc93ed96"
        "/BreadBasket_DMS.csv",
        *("Date", "%d-%m-%Y", "D", 14, None),
        receipts=True,
    ),
    # "Coffee Sales" on Kaggle: the receipts of a vending machine.
    Export(
        "coffee",
        "Imadittyaa/coffee-sales/4d274fdbfb150f310ad75b4fb5daca4a05223ac2/index_1.csv",
        *("date", "%m/%d/%Y", "D", 14, "money"),
        receipts=True,
    ),
    # "Rossmann Store Sales" on Kaggle: drugstores with their promotions.
    Export(
        "rossmann",
        "hahdawg/gbmclass/03c61bdc1ca32381aea20de8be64ecec4079d7c5/rossmann.csv",
        *("date", "%Y-%m-%d", "D", 14, "sales"),
        store="store",
        known=("open", "promo", "schoolholiday"),
        opened="open",
    ),
    # The weekly sales of Walmart's stores, from Kaggle.
    Export(
        "walmart",
        "Aesthete-aman/Walmart/5227d7b306a50fceb0cec71a403696914d68b661/Walmart_Store_sales.csv",
        *("Date", "%d-%m-%Y", "W-FRI", 8, "Weekly_Sales"),
        store="Store",
        known=("Holiday_Flag",),
    ),
    # The daily boardings of the Chicago Transit Authority, from the city's data portal.
    Export(
        "transit",
        "monicaz2/subway-passenger-forecasting/a802431f8c3b41c6e04ead0f78b8c88892ee518f"
        "/CTA_-_Ridership_-_Daily_Boarding_Totals.csv",
        *("service_date", "%m/%d/%Y", "D", 14, "total_rides"),
    ),
    # The retail sales of the US Census Bureau, as FRED gives them out.
    Export(
        "retail",
        "MuradAladdinzade/RetailSales/cb7eaad58629605ed727fdb654e685fe037da329/RSXFSN.csv",
        *("DATE", "%Y-%m-%d", "MS", 12, "RSXFSN"),
    ),
]


def cells(export: Export, folder: Path) -> pandas.DataFrame:
    """As they are written, with their times as the index. Downloads what the folder lacks."""
    file = folder / export.address.rsplit("/", 1)[1]
    if not file.exists():
        address = "https://raw.githubusercontent.com/" + urllib.parse.quote(export.address)
        with urllib.request.urlopen(address, timeout=60) as answer:
            content = answer.read()
        folder.mkdir(parents=True, exist_ok=True)
        file.write_bytes(content)
    rows = pandas.read_csv(file, dtype=str, keep_default_na=False, encoding="utf-8-sig")
    if export.store:
        rows = rows[rows[export.store].isin(rows[export.store].unique()[:MAX_STORES])]
    return rows.set_axis(pandas.to_datetime(rows[export.time], format=export.dates).to_numpy())


def prepared(export: Export, rows: pandas.DataFrame) -> pandas.DataFrame:
    """One row for each series and step."""
    values = rows[list(export.known)].astype(float)
    values["value"] = rows[export.label].astype(float) if export.label else 1.0
    values["series"] = rows[export.store] if export.store else export.name
    by_series = values.rename_axis("time").groupby("series")[["value", *export.known]]
    steps = by_series.resample(export.step)
    return (steps.sum() if export.receipts else steps.mean()).reset_index()


def splits(export: Export, rows: pandas.DataFrame) -> Iterator[Split]:
    series = prepared(export, rows)
    return public_series.splits(
        public_series.Source(export.name, export.step, export.horizon, lambda _: series)
    )


def before(export: Export, rows: pandas.DataFrame, split: Split) -> pandas.DataFrame:
    """The file at the origin. The coming rows have only what is known in advance."""
    origin, end = split.new.time.min(), split.new.time.max()
    past = rows[(rows.index >= split.given.time.min()) & (rows.index < origin)]
    if not export.known:
        return past
    coming = rows[(rows.index >= origin) & (rows.index <= end)]
    return pandas.concat([past, coming[[export.store, export.time, *export.known]]])
