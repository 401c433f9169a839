"""Counts the near copies that Trainyard finds by their content in folders of classes.

It hides the names of the files. For an export of Roboflow, these tell how many there are.
"""

import argparse
import re
import tempfile
import zipfile
from pathlib import Path

from program import trainyard


def original(file: Path) -> str:
    return str(file).split(".rf.")[0]


def found(files: list[Path]) -> int:
    """A single class is cut in two, because a dataset needs two."""
    single = len({file.parent for file in files}) == 1
    middle = original(files[len(files) // 2])
    with tempfile.TemporaryDirectory() as scratch:
        hidden = Path(scratch, "hidden.zip")
        with zipfile.ZipFile(hidden, "w") as archive:
            for number, file in enumerate(files):
                label = original(file) < middle if single else file.parent.name
                archive.write(file, f"{label}/{number}{file.suffix}")
        printed = trainyard("dataset", "add", hidden, "--preview", "--json")
    trainyard("dataset", "discard", re.findall(r'"id" ?: ?"(.*?)"', printed)[0])
    count = re.search(r"([\d,]+) of [\d,]+ items are near copies", printed)
    return int(count[1].replace(",", "")) if count else 0


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folders", nargs="+", type=Path)
    for folder in parser.parse_args().folders:
        files = sorted(folder.glob("*/*.*"))
        named = len(files) - len({original(file) for file in files})
        print(f"{folder.name}: {len(files)} files, {named} copies by name, {found(files)} found")


if __name__ == "__main__":
    main()
