"""Prints speedup.py's results.jsonl files as a table, and draws them."""

import argparse
import json
from collections import defaultdict
from dataclasses import dataclass
from pathlib import Path
from statistics import median

from speedup_options import LINKS

WIDTH, LEFT, LONGEST_BAR, TOP, ROW = 680, 110, 390, 42, 34
STYLE = "text{font:14px sans-serif;fill:#222}.bar{fill:#2563eb}"


@dataclass(frozen=True)
class Point:
    case: str
    link: str
    computers: int
    seconds: float
    accuracy: float | None = None
    extrapolated: bool = False

    @property
    def label(self) -> str:
        return f"{'about ' * self.extrapolated}{self.seconds:.0f} s"

    @property
    def percent(self) -> str:
        return f"{100 * self.accuracy:.1f} %" if self.accuracy else ""


def medians(points: list[Point]) -> list[Point]:
    """Joins the seeds."""
    groups = defaultdict(list)
    for point in points:
        groups[point.case, point.computers, point.link].append(point)
    return [
        Point(
            *(case, link, computers, median(point.seconds for point in group)),
            median([point.accuracy for point in group if point.accuracy] or [0]) or None,
            any(point.extrapolated for point in group),
        )
        for (case, computers, link), group in sorted(groups.items())
    ]


def speed_up(point: Point, points: list[Point]) -> float | None:
    alone = [each for each in points if each.case == point.case and each.computers == 1]
    return alone[0].seconds / point.seconds if alone else None


def table(points: list[Point]) -> str:
    rows = ["| case | computers | link | time | speed-up | accuracy |", "|---" * 6 + "|"]
    for point in points:
        gain = speed_up(point, points)
        cells = (point.case, str(point.computers), point.link, point.label)
        rows.append(f"| {' | '.join((*cells, f'{gain:.2f}' if gain else '', point.percent))} |")
    return "\n".join(rows)


def picture(points: list[Point]) -> str:
    """A bar with the time and the accuracy for each number of computers, in one set-up."""
    links = {point.link for point in points if point.computers > 1}
    if len(links) != 1 or len({point.case for point in points}) != 1:
        raise ValueError("a picture needs one case, and several computers on one link")
    megabits = LINKS[links.pop()]
    link = f"{megabits} Mbit/s" if megabits else "a cable"
    parts = [f'<style>{STYLE}</style><rect width="100%" height="100%" fill="#fff"/>']
    parts.append(_text(12, 26, f"Time to the verdict, on simulated computers that share {link}"))
    for row, point in enumerate(points):
        y = TOP + row * ROW
        width = round(LONGEST_BAR * point.seconds / max(each.seconds for each in points))
        right = f", {point.percent} right" if point.accuracy else ""
        parts += [
            _text(12, y + 17, f"{point.computers} computer{'s' * (point.computers > 1)}"),
            f'<rect class="bar" x="{LEFT}" y="{y}" width="{width}" height="24"/>',
            _text(LEFT + width + 8, y + 17, point.label + right),
        ]
    height = TOP + len(points) * ROW + 6
    size = f'width="{WIDTH}" height="{height}" viewBox="0 0 {WIDTH} {height}"'
    return "\n".join([f'<svg xmlns="http://www.w3.org/2000/svg" {size}>', *parts, "</svg>\n"])


def _text(x: int, y: int, text: str) -> str:
    return f'<text x="{x}" y="{y}">{text}</text>'


def show(points: list[Point], svg: Path | None) -> None:
    print(table(medians(points)))
    if svg:
        svg.write_text(picture(medians(points)))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("results", nargs="+", type=Path)
    parser.add_argument("--svg", type=Path)
    options = parser.parse_args()
    lines = [line for file in options.results for line in file.read_text().splitlines()]
    show([Point(**json.loads(line)) for line in lines], options.svg)


if __name__ == "__main__":
    main()
