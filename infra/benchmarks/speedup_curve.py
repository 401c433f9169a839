"""Prints the curve of speedup.py's results.jsonl files as a table, and draws it."""

import argparse
import json
from collections import defaultdict
from dataclasses import dataclass
from pathlib import Path
from statistics import median

from speedup_options import LINKS

WIDTH, HEIGHT, LEFT, RIGHT, TOP, BOTTOM = 640, 315, 40, 580, 50, 255
STYLE = (
    "text{font:13px sans-serif;fill:#333;text-anchor:middle}line{stroke:#ddd}"
    "polyline{fill:none;stroke:#2563eb;stroke-width:2}circle{fill:#2563eb}"
)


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
    """The speed-up over the number of computers, for one case."""
    sizes, gains = [each.computers for each in points], [speed_up(p, points) or 0 for p in points]
    if len(set(sizes)) != len(sizes) or len(sizes) < 2 or not all(gains):
        raise ValueError("a picture needs one case, each size once, and the time of one computer")
    top = int(max(gains)) + 1
    xs = [LEFT + 30 + (RIGHT - LEFT - 30) * (size - 1) / (max(sizes) - 1) for size in sizes]
    ys = [BOTTOM - (BOTTOM - TOP) * gain / top for gain in gains]
    parts = [f'<style>{STYLE}</style><rect width="100%" height="100%" fill="#fff"/>']
    parts.append(_text(WIDTH / 2, 22, "Speed-up, with the time to the verdict and the accuracy"))
    for gain in range(top + 1):
        y = BOTTOM - (BOTTOM - TOP) * gain / top
        parts.append(f'<line x1="{LEFT}" x2="{WIDTH - 20}" y1="{y:.0f}" y2="{y:.0f}"/>')
        parts.append(_text(LEFT - 15, y + 4, str(gain)))
    corners = " ".join(f"{x:.0f},{y:.0f}" for x, y in zip(xs, ys, strict=True))
    parts.append(f'<polyline points="{corners}"/>')
    for point, x, y in zip(points, xs, ys, strict=True):
        parts.append(f'<circle cx="{x:.0f}" cy="{y:.0f}" r="4"/>')
        parts += [_text(x - 6, y - 28, point.label), _text(x - 6, y - 13, point.percent)]
        parts.append(_text(x, BOTTOM + 18, str(point.computers)))
        if megabits := LINKS.get(point.link):
            parts.append(_text(x, BOTTOM + 34, f"{megabits} Mbit/s"))
    parts.append(_text(WIDTH / 2, HEIGHT - 8, "computers"))
    size = f'width="{WIDTH}" height="{HEIGHT}" viewBox="0 0 {WIDTH} {HEIGHT}"'
    return "\n".join([f'<svg xmlns="http://www.w3.org/2000/svg" {size}>', *parts, "</svg>\n"])


def _text(x: float, y: float, text: str) -> str:
    return f'<text x="{x:.0f}" y="{y:.0f}">{text}</text>'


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
