"""The arguments of a script, as its settings."""

from __future__ import annotations

import functools
import re
import sys
from typing import Any

_parsed: dict[str, Any] = {}


def attach(argparse: Any) -> None:
    """Only the parser knows the defaults."""
    original = argparse.ArgumentParser.parse_known_args

    @functools.wraps(original)
    def parse_known_args(self: Any, args: Any = None, namespace: Any = None) -> Any:
        result = original(self, args, namespace)
        if args is None or (isinstance(args, list) and args == sys.argv[1:]):
            found = getattr(result[0], "__dict__", {})
            _parsed.update({name: value for name, value in found.items() if not callable(value)})
            _parsed.update(of_words(result[1]))
        return result

    argparse.ArgumentParser.parse_known_args = parse_known_args


def settings() -> dict[str, Any]:
    return _parsed or of_words(sys.argv[1:])


def of_words(words: list[str]) -> dict[str, str]:
    """Reads `--name value`, `--name=value`, `--flag`, and `name=value` as Hydra has it."""
    found: dict[str, list[str]] = {}
    current: list[str] = []
    for word in words:
        if pair := re.fullmatch(r"(?:--?|\+*)([A-Za-z_][\w./-]*)=(.*)", word, re.DOTALL):
            found[pair[1]], current = [pair[2]], []
        elif option := re.fullmatch(r"--?([A-Za-z_][\w.-]*)", word):
            current = found[option[1]] = []
        else:
            current.append(word)
    return {name.replace("-", "_"): " ".join(it) if it else "True" for name, it in found.items()}
