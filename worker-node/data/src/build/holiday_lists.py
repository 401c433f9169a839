"""Writes the lists that replace Jollyday's outdated calendars. Needs `pip install holidays`.

Stored models depend on these dates, so changed lists need a new Holidays.EDITION beside the old.
The version of the package is also named in installer/src/notices/inside.json.
"""

import re
from pathlib import Path

import holidays

FOLDER = Path(__file__).parents[1] / "main/resources/io/trainyard/data/extension/forecast/holiday"
# Hong Kong's general holidays are "optional" there.
CATEGORIES = {"HK": ("public", "optional"), "JP": None, "MU": None, "SG": None}

for country, categories in CATEGORIES.items():
    days = holidays.country_holidays(
        country, years=range(2005, 2051), categories=categories, language="en_US"
    )
    dates: dict[str, list[str]] = {}
    for day in sorted(days):
        name = days.get_list(day)[0].replace(" (estimated)", "")
        name = "Substitute day" if re.search("observed|Substitute", name) else name
        dates.setdefault(name, []).append(str(day))
    lines = [
        f"# From the package holidays {holidays.__version__} (MIT), by holiday_lists.py"
    ]
    lines += [f"{name}={' '.join(its)}" for name, its in dates.items()]
    (FOLDER / f"{country}.txt").write_text("\n".join(lines) + "\n", encoding="utf-8")
