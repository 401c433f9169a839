import re
from pathlib import Path
from statistics import mean

import pytest

import public_tables

PAGE = Path(__file__).parents[1] / "README.md"
SECTION = PAGE.read_text(encoding="utf-8").split("\n## Tables\n")[1].split("\n## ")[0]
MEASURED = (
    "Chile Hawks Kershaw Weather polls_us_election_2016 epa2021 ESS9GB ESS10NO Schooling ncbirths"
    " HMDA wa_churn ais SaratogaHouses stackoverflow College"
)


def published() -> dict[str, list[float]]:
    """The scores of Trainyard, CatBoost, LightGBM and the linear model, by table."""
    plain = SECTION.replace("\N{MINUS SIGN}", "-").replace(" (development)", "")
    rows = re.findall(r"^\| (\S+) \| [\d,]* \|((?: -?\d\.\d+ \|){4})", plain, re.MULTILINE)
    return {name: [float(cell) for cell in cells.split("|")[:-1]] for name, cells in rows}


def test_no_measured_table_leaves_the_reported_group() -> None:
    reported = {table.name for table in public_tables.REPORTED}

    assert reported >= set(MEASURED.split())
    assert set(published()) == reported | {"**mean**"}


def test_the_published_means_and_the_lead_follow_from_all_rows() -> None:
    tables = published()
    stated = tables.pop("**mean**")
    means = [mean(scores) for scores in zip(*tables.values(), strict=True)]

    assert stated == pytest.approx(means, abs=0.0006)
    assert f"as good as CatBoost**: {means[0] - means[1]:.3f} ahead" in SECTION
