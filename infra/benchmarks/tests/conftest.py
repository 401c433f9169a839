import json
import random
from pathlib import Path
from zipfile import ZipFile

import pytest

SIDE = 10
CLASSES = 3


def _item(label: int, noise: random.Random) -> bytes:
    """A dark picture with a bright column whose place depends on the class."""
    pixels = (255 if i % SIDE == 3 * label + 1 else noise.randrange(40) for i in range(SIDE * SIDE))
    return label.to_bytes(2, "big") + bytes(pixels)


@pytest.fixture
def stripes(tmp_path: Path) -> Path:
    """An export with a dataset that every network learns in a few steps."""
    noise = random.Random(1)
    path = tmp_path / "stripes.zip"
    manifest: dict[str, object] = {"itemShape": [SIDE, SIDE], "classes": CLASSES}
    with ZipFile(path, "w") as export:
        for split, items in (("training", 90), ("validation", 6), ("test", 300)):
            chunk = b"".join(_item(i % CLASSES, noise) for i in range(items))
            export.writestr(f"blobs/{split}", chunk)
            manifest[split] = {"items": items, "chunks": [split]}
        export.writestr("blobs/manifest", json.dumps(manifest))
        export.writestr("trainyard.json", json.dumps({"datasets": ["manifest"]}))
    return path
