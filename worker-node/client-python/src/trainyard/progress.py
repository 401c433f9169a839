"""The progress bar of a run or a search."""

import sys
from collections.abc import Callable, Iterator

from tqdm import tqdm

from .rest import Json

Step = tuple[str, int, int]
"""What happens, how much of it is done, and its total; 0 if that is unknown."""


def follow(views: Iterator[Json], step: Callable[[Json], Step], way_back: str, shown: bool) -> Json:
    """Returns the last view. An interruption says `way_back`, and cancels nothing."""
    in_notebook = "ipykernel" in sys.modules
    # Jupyter paints standard error red.
    stream = sys.stdout if in_notebook else sys.stderr
    hidden = not (shown and (in_notebook or stream.isatty()))
    layout = "{percentage:3.0f} % |{bar:20}| {elapsed} {desc}"
    try:
        with tqdm(total=1, file=stream, disable=hidden, bar_format=layout) as bar:
            for view in views:
                text, done, total = step(view)
                bar.n = done / total if total else 0
                # Names come from other users, and must not steer the terminal.
                bar.set_description_str("".join(filter(str.isprintable, text)))
            return view
    except BaseException:
        print(way_back, file=sys.stderr)
        raise
