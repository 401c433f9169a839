import os
import shutil
import subprocess
import sys
import time
from pathlib import Path
from xml.etree import ElementTree

import pytest

from slow_clock import SlowClock
from speedup_curve import Point, medians, picture, table
from speedup_watch import Sample, extrapolated_seconds

CURVE = [
    Point("cifar", "fast", 10, 80, 0.84),
    Point("cifar", "fast", 10, 100, 0.85),
    Point("cifar", "fast", 10, 300, 0.86),
    Point("cifar", "", 1, 500, extrapolated=True),
]
TIMED_WAIT = """
import select, time
start = time.monotonic()
select.poll().poll(10)
print(time.monotonic() - start, time.monotonic())
"""


def test_the_table_compares_the_median_of_the_seeds_with_one_computer() -> None:
    assert table(medians(CURVE)).splitlines()[2:] == [
        "| cifar | 1 |  | about 500 s | 1.00 |  |",
        "| cifar | 10 | fast | 100 s | 5.00 | 85.0 % |",
    ]


def test_the_bars_of_the_picture_are_as_long_as_the_times() -> None:
    svg = ElementTree.fromstring(picture(medians(CURVE)))

    one, ten = svg.findall("{*}rect[@class='bar']")
    assert int(one.attrib["width"]) == 5 * int(ten.attrib["width"])
    assert "100 s, 85.0 % right" in svg.itertext()


def test_a_picture_shows_one_link() -> None:
    with pytest.raises(ValueError, match="one link"):
        picture([Point("cifar", "wifi", 2, 300), Point("cifar", "fast", 4, 200)])


def test_an_extrapolation_ignores_the_slow_beginning() -> None:
    samples = [Sample(10, 1), Sample(20, 2), Sample(30, 100), Sample(31, 150), Sample(32, 200)]

    assert extrapolated_seconds(samples, 1000) == 48
    assert extrapolated_seconds(samples[:2], 1000) is None


@pytest.mark.skipif(sys.platform != "linux" or not shutil.which("cc"), reason="needs Linux and cc")
def test_a_program_shares_the_slow_clock_and_waits_by_it(tmp_path: Path) -> None:
    clock = SlowClock(tmp_path)
    clock.slow_down(10)
    before, real_before = clock.now(), time.monotonic()

    environment = {**os.environ, **clock.environment}
    printed = subprocess.check_output([sys.executable, "-c", TIMED_WAIT], env=environment)

    waited, its_time = map(float, printed.split())
    assert waited >= 0.01
    assert time.monotonic() - real_before >= 0.1
    assert before < its_time < clock.now()
